/**
 * A command for a stock host. Its output changes when a file of the cluster is written, a package is installed, or a service
 * or a container restarts.
 */
export const PRINT_STATE = [
  'find /etc /opt /usr/local /var/lib/kvorum /var/lib/kubelet/config.yaml /var/lib/dpkg/status ! -type d -printf "%p %C@\\n" | sort',
  'systemctl show --property Id,InvocationID,ExecReload containerd kubelet haproxy keepalived',
  'pgrep --list-name "^(etcd|kube-apiserver|haproxy)$" || true',
].join('; ');
