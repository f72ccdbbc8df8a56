# Ends a check with yes when the API has no such node. Its machine may be gone, too.
unless_gone() {
  node=$(kube get node "$1" --ignore-not-found -o name)
  if [ -z "$node" ]; then echo yes && return; fi
}

# The host is a worker
is_worker() {
# @unless_gone@
  labels=$(kube get node "$1" -o 'jsonpath={.metadata.labels}')
  case $labels in *node-role.kubernetes.io/control-plane*) echo "no: it is a master" && return ;; esac
  known=$(kube get node "$1" -o 'jsonpath={.status.nodeInfo.machineID}')
  here=$(on "$1" << 'HOST'
cat /etc/machine-id
HOST
  )
  if [ "$here" = "$known" ]; then echo yes; else echo "no: another machine answers at $its_address"; fi
}

# Lines for a host. They end a check with no after an interrupted cleanup.
unless_cleaned() {
  if [ -e @last_file@ ]; then echo no && return; fi
}

# The host is no longer a worker
is_leave() {
# @unless_done@
  on "$1" << 'HOST'
# @unless_cleaned@
if [ -e /etc/kubernetes/kubelet.conf ]; then echo no; else echo yes; fi
HOST
}
do_leave() {
  on "$1" << 'HOST'
kubeadm reset --force
HOST
}
