# Ends a check with yes if the cluster has this node. Its owner may have joined it before the program listed it.
unless_node() {
  node=$(kube get node "$1" --ignore-not-found -o name)
  if [ -n "$node" ]; then echo yes && return; fi
}

# The host is prepared for Kubernetes {release}
is_prepared_worker() {
  # @unless_node@
  on "$1" << 'HOST'
if [ -e /etc/kubernetes/kubelet.conf ]; then
  echo "no: the host at $address is already a node, of another cluster or under another name. If it is unused, run kubeadm reset there" && return
fi
found=$(kubeadm version -o short 2> /dev/null || true)
if [[ $found != v@release@.* ]]; then echo "no: kubeadm is ${found:-not installed}" && return; fi
found=$(kubelet --version 2> /dev/null || true)
if [[ $found != *' v@release@.'* ]]; then echo "no: the kubelet is ${found:-not installed}" && return; fi
echo yes
HOST
}

is_registered() {
  # @unless_node@
  echo no
}
