/** Prints the process of the etcd member. A scheduled backup may start a second etcd at any time, for its test restore. */
export const PRINT_ETCD = 'pgrep --oldest --list-name --exact etcd || true';

/**
 * A command for a stock host. Its output changes when a file of the cluster is written, a package is installed, or a service
 * or a container restarts.
 */
export const PRINT_STATE = [
  'find /etc /opt /usr/local /var/lib/kvorum /var/lib/kubelet/config.yaml /var/lib/dpkg/status ! -type d -printf "%p %C@\\n" | sort',
  'systemctl show --property Id,InvocationID,ExecReload containerd kubelet haproxy keepalived',
  'pgrep --list-name "^(kube-apiserver|haproxy)$" || true',
  PRINT_ETCD,
].join('; ');
