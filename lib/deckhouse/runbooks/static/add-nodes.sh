# The cluster has the bootstrap script of the group
is_has_script() {
  secret=$(kube -n d8-cloud-instance-manager get secret "manual-bootstrap-for-$node_group" --ignore-not-found -o name)
  if [ -n "$secret" ]; then echo yes; else echo "no: apply the NodeGroup $node_group first"; fi
}

# The host is unused or already joining this cluster
is_free_host() {
  existing=$(kube get node "$node" --ignore-not-found -o name)
  if [ -n "$existing" ]; then echo yes && return; fi
  on "$1" << 'HOST'
own=$(uname -n)
if [ "${own%%.*}" != "${host%%.*}" ]; then echo "no: the hostname is $own, so the node would register under the wrong name" && return; fi
if [ -e /etc/kubernetes/kubelet.conf ] && [ ! -e /var/lib/kvorum/bootstrap.sh ]; then echo "no: the host is or was a node of a cluster"; else echo yes; fi
HOST
}

# The host has run the bootstrap script and joined the cluster
is_bootstrap_node() {
  existing=$(kube get node "$node" --ignore-not-found -o name)
  answer test -n "$existing"
}
do_bootstrap_node() {
  kube -n d8-cloud-instance-manager get secret "manual-bootstrap-for-$node_group" -o 'go-template={{index .data "bootstrap.sh" | base64decode}}' > "$work/bootstrap.sh"
  send "$work/bootstrap.sh" "$1" /var/lib/kvorum/bootstrap.sh
  on "$1" << 'HOST'
# A systemd unit keeps running if the SSH connection closes.
if ! systemctl --quiet is-active kvorum-bootstrap; then
  systemd-run --quiet --collect --unit=kvorum-bootstrap --uid=root bash /var/lib/kvorum/bootstrap.sh
fi
HOST
}

# The node is Ready, and the bootstrap script with its token is gone
is_node_added() {
  ready=$(kube get node "$node" -o 'jsonpath={.status.conditions[?(@.type=="Ready")].status}')
  on "$1" << 'HOST'
if [ -e /var/lib/kvorum/bootstrap.sh ]; then echo no; elif [ "$ready" = True ]; then echo yes; else echo "no: the node is not Ready"; fi
HOST
}
do_node_added() {
  on "$1" << 'HOST'
rm -f /var/lib/kvorum/bootstrap.sh
HOST
}
