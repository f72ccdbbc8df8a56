# How a host is told to join. apply.sh and the runbooks both use these lines.

# Runs on a master, and prints a kubeconfig with a new bootstrap token. Discovery by token alone fails in clusters that reject
# anonymous requests. It first restores the rights of new kubelets, as an upgrade of kubeadm does: without them a join waits for minutes.
print_discovery() {
  printf '%s\n' @bindings@ | while read -r _ name role group; do
    printf '%s\n' --- 'apiVersion: rbac.authorization.k8s.io/v1' 'kind: ClusterRoleBinding' "metadata: {name: '$name'}" \
      "roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: '$role'}" "subjects: [{apiGroup: rbac.authorization.k8s.io, kind: Group, name: '$group'}]"
  done | kubectl auth reconcile -f - > /dev/null
  token=$(kubeadm token create @token_options@)
  server=$(kubectl config view -o 'jsonpath={.clusters[0].cluster.server}')
  ca=$(base64 -w 0 @pki@/ca.crt)
  clusters="[{name: c, cluster: {server: \"$server\", certificate-authority-data: $ca}}]"
  users="[{name: u, user: {token: $token}}]"
  echo "{apiVersion: v1, kind: Config, clusters: $clusters, users: $users, contexts: [{name: x, context: {cluster: c, user: u}}], current-context: x}"
}

stop_joining() {
  for unit in kvorum-init kvorum-join; do if [ -e "/etc/systemd/system/$unit.service" ]; then systemctl stop "$unit"; fi; done
}

# Runs on the new host. `discovery` is that kubeconfig, or empty on the master that creates the cluster. The units try until they
# succeed, also after a reboot.
start_join() {
  if [ -e /var/lib/kvorum/member ]; then return; fi
  if [ -n "$discovery" ]; then
    (umask 077 && echo "$discovery" > /etc/kvorum/discovery.conf)
    # An attempt that has no credentials yet would wait for minutes with its old token.
    if [ ! -e /etc/kubernetes/kubelet.conf ] && [ ! -e /etc/kubernetes/bootstrap-kubelet.conf ]; then
      @stop_joining@
    fi
  fi
  for unit in kvorum-init kvorum-join kvorum-network; do
    if [ -e "/etc/systemd/system/$unit.service" ]; then systemctl enable --quiet --now --no-block "$unit.service"; fi
  done
}

# Runs on the new host, and prints how the last failed attempt ended, without the times of kubeadm's log lines. It prints nothing
# if no attempt has failed.
print_join_failure() {
  if [ -e /var/lib/kvorum/member ]; then return; fi
  units=(kvorum-init.service kvorum-join.service)
  [[ $(systemctl show --property NRestarts,SubState "${units[@]}") =~ NRestarts=[1-9]|SubState=auto-restart ]] || return 0
  journalctl --boot "${units[@]/#/--unit=}" --lines 200 --output cat --no-pager | awk '
    /Main process exited/ { end = count }
    !/^To see the stack trace|^$/ { sub(/^[IWEF][0-9]+ [0-9:.]+ +[0-9]+ /, ""); line[++count] = $0 }
    END { if (!end) end = count; for (i = end > 8 ? end - 7 : 1; i <= end; i++) print "  " line[i] }'
}

# Runs on the new host, and prints the kubelet's last error. kubeadm only says that the kubelet has not answered, and only after minutes.
# Without a certificate all requests fail, so an error about that comes first.
print_kubelet_error() {
  journalctl --unit=kubelet --since=-2min --output=cat | awk '
    /^E[0-9]+ / { sub(/^[^]]*\] /, ""); last = $0; if (/certificate signing request|signed certificate/) request = $0 }
    END { if (last) print "the last error of the kubelet: " (request ? request : last) }'
}
