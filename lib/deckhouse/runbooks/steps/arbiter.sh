# The host is a node, and not yet the arbiter
is_become_node() {
  state=$(on serving << 'HOST'
member_state "$its_address"
HOST
  )
  # Once the host is an etcd member, its group must keep the arbiter label.
  if [ "$state" != absent ]; then echo yes && return; fi
  phase=$(kube get staticinstance "$1" --ignore-not-found -o 'jsonpath={.status.currentStatus.phase}')
  if [ "$phase" != Running ]; then echo "no: its StaticInstance is ${phase:-new}" && return; fi
  ready=$(kube get node "$1" --ignore-not-found -o 'jsonpath={.status.conditions[?(@.type=="Ready")].status}')
  answer test "$ready" = True
}
do_become_node() {
  kube patch --local --filename=- --type=merge --patch='{"spec":{"nodeTemplate":{"labels":{"node.deckhouse.io/etcd-arbiter":null}}}}' --output=yaml < "$manifests"/*-NodeGroup-arbiter.yaml |
    kube apply --filename=-
  kube label staticinstance "$1" node.deckhouse.io/allow-bootstrap-
}

# The host is the etcd arbiter
is_name_arbiter() {
  on serving << 'HOST'
state=$(member_state "$its_address")
if [ "$state" != voter ]; then echo "no: its member is $state" && return; fi
node=$(kubectl get nodes -l node.deckhouse.io/etcd-arbiter -o name)
answer grep -qx "node/$its_name" <<< "$node"
HOST
}
do_name_arbiter() {
  kube apply --filename=- < "$manifests"/*-NodeGroup-arbiter.yaml
}

# The arbiter group count includes the node
is_arbiter_has_room() {
  count=$(kube get nodegroup arbiter -o 'jsonpath={.spec.staticInstances.count}')
  answer test "${count:-0}" -ge 1
}
do_arbiter_has_room() {
  # Without a selector, the group would take any pending StaticInstance, such as a spare worker.
  selector=$(kube get nodegroup arbiter -o 'jsonpath={.spec.staticInstances.labelSelector}')
  if [ -z "$selector" ]; then
    kube label staticinstance "$dead" node-group=arbiter --overwrite
    kube patch nodegroup arbiter --type=merge --patch='{"spec":{"staticInstances":{"labelSelector":{"matchLabels":{"node-group":"arbiter"}}}}}'
  fi
  kube patch nodegroup arbiter --type=merge --patch='{"spec":{"staticInstances":{"count":1}}}'
}

# The host is the etcd arbiter
is_take_in_arbiter_again() {
  phase=$(kube get staticinstance "$1" --ignore-not-found -o 'jsonpath={.status.currentStatus.phase}')
  if [ "$phase" != Running ]; then echo "no: its StaticInstance is ${phase:-new}" && return; fi
  on serving << 'HOST'
state=$(member_state "$its_address")
if [ "$state" != voter ]; then echo "no: its member is $state" && return; fi
node=$(kubectl get nodes -l node.deckhouse.io/etcd-arbiter -o name)
answer grep -qx "node/$its_name" <<< "$node"
HOST
}
do_take_in_arbiter_again() {
  kube label staticinstance "$1" node.deckhouse.io/allow-bootstrap=true --overwrite
}

# The arbiter has left etcd
is_dismiss_arbiter() {
  on serving << 'HOST'
state=$(member_state "$its_address")
answer test "$state" = absent
HOST
}
do_dismiss_arbiter() {
  on "$1" << 'HOST'
# @hand_over@
HOST
  # An admission policy lets only Deckhouse change this label.
  kube label node "$1" node.deckhouse.io/etcd-arbiter- node.deckhouse.io/group- \
    --as=system:serviceaccount:d8-system:deckhouse --as-group=system:masters
}

# Deckhouse will not replace the host
is_forget_arbiter() {
  instance=$(kube get staticinstance "$1" --ignore-not-found -o name)
  group=$(kube get nodegroup arbiter --ignore-not-found -o name)
  answer test -z "$instance$group"
}
do_forget_arbiter() {
  kube delete staticinstance "$1" --ignore-not-found
  kube delete nodegroup arbiter --ignore-not-found
}
