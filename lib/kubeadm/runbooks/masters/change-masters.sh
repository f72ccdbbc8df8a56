# Ends a question with yes once the host is an etcd member.
unless_master() {
  state=$(on serving << 'HOST'
standing "$its_address"
HOST
  )
  if [ "$state" != absent ]; then echo yes && return; fi
}

# The node is drained
is_drain_worker() {
# @unless_master@
  node=$(kube get node "$1" --ignore-not-found -o name)
  if [ -z "$node" ]; then echo yes && return; fi
  owners='jsonpath={range .items[*]}{.metadata.ownerReferences[0].kind}/{.metadata.name}{"\n"}{end}'
  pods=$(kube get pods --all-namespaces --field-selector="spec.nodeName=$1,status.phase!=Succeeded,status.phase!=Failed" -o "$owners")
  left=$(grep -vE '^(Node|DaemonSet)/|^$' <<< "$pods" || true)
  cordoned=$(kube get node "$1" -o 'jsonpath={.spec.unschedulable}')
  if [ -z "$left" ] && [ "$cordoned" = true ]; then echo yes; else echo "no: ${left%%$'\n'*}"; fi
}
do_drain_worker() {
  kube drain "$1" --ignore-daemonsets --delete-emptydir-data --force --timeout=300s
}

# The host is no longer a worker
is_reset_worker() {
# @unless_master@
  on "$1" << 'HOST'
if [ -e /etc/kubernetes/kubelet.conf ]; then echo no; else echo yes; fi
HOST
}
do_reset_worker() {
  on "$1" << 'HOST'
kubeadm reset --force
HOST
}

# The host does not hold the API virtual IP
is_stop_balancer() {
  on "$1" << 'HOST'
if systemctl --quiet is-active keepalived; then echo no; else echo yes; fi
HOST
}
do_stop_balancer() {
  on "$1" << 'HOST'
if systemctl cat keepalived > /dev/null 2>&1; then systemctl disable --now keepalived; fi
HOST
}
