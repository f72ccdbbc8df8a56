# Deckhouse releases the other machines
is_release_instance() {
  instance=$(kube get staticinstance "$1" --ignore-not-found -o name)
  if [ -z "$instance" ]; then echo yes && return; fi
  mark=$(kube get staticinstance "$1" --ignore-not-found -o 'jsonpath={.metadata.labels.node\.deckhouse\.io/allow-bootstrap}')
  answer test "$mark" = false
}
do_release_instance() {
  kube label staticinstance "$1" node.deckhouse.io/allow-bootstrap=false --overwrite
}

# Deckhouse releases the lost machine
is_release_lost_instance() {
  mark=$(kube get staticinstance "$1" --ignore-not-found -o 'jsonpath={.metadata.labels.node\.deckhouse\.io/allow-bootstrap}')
  if [ "$mark" = true ]; then echo yes && return; fi
  state=$(on serving << 'HOST'
member_state "$its_address"
HOST
  )
  if [ "$state" = voter ]; then echo yes && return; fi
  instance=$(kube get staticinstance "$1" --ignore-not-found -o name)
  if [ -z "$instance" ]; then echo yes && return; fi
  answer test "$mark" = false
}
do_release_lost_instance() {
  kube label staticinstance "$1" node.deckhouse.io/allow-bootstrap=false --overwrite
}

# The Node objects of the other machines are deleted
is_forget_lost_nodes() {
  node=$(kube get node "$1" --ignore-not-found -o name)
  answer test -z "$node"
}
do_forget_lost_nodes() {
  kube delete node "$1" --ignore-not-found --wait=false
}

# The node of the lost machine is deleted from the cluster
is_forget_lost_node() {
  mark=$(kube get staticinstance "$1" --ignore-not-found -o 'jsonpath={.metadata.labels.node\.deckhouse\.io/allow-bootstrap}')
  if [ "$mark" = true ]; then echo yes && return; fi
  state=$(on serving << 'HOST'
member_state "$its_address"
HOST
  )
  if [ "$state" = voter ]; then echo yes && return; fi
  node=$(kube get node "$1" --ignore-not-found -o name)
  answer test -z "$node"
}
do_forget_lost_node() {
  kube delete node "$1" --ignore-not-found --wait=false
}

# The machine has a pending StaticInstance
is_instance_waits() {
  mark=$(kube get staticinstance "$1" --ignore-not-found -o 'jsonpath={.metadata.labels.node\.deckhouse\.io/allow-bootstrap}')
  if [ "$mark" = true ]; then echo yes && return; fi
  state=$(on serving << 'HOST'
member_state "$its_address"
HOST
  )
  if [ "$state" = voter ]; then echo yes && return; fi
  phase=$(kube get staticinstance "$1" --ignore-not-found -o 'jsonpath={.status.currentStatus.phase}')
  case $mark/$phase in false/Pending) echo yes ;; *) echo "no: its StaticInstance is ${phase:-not there}" ;; esac
}

# The master group count includes the machine
is_group_has_room() {
  instances=$(kube get staticinstance "${managed[@]}" --ignore-not-found -o name)
  count=$(kube get nodegroup master -o 'jsonpath={.spec.staticInstances.count}')
  answer test "${count:-0}" -ge "$(wc -w <<< "$instances")"
}
do_group_has_room() {
  # Without a selector, the group would take any pending StaticInstance, such as a spare worker.
  selector=$(kube get nodegroup master -o 'jsonpath={.spec.staticInstances.labelSelector}')
  if [ -z "$selector" ]; then
    instances=$(kube get staticinstance "${managed[@]}" --ignore-not-found --output=name)
    for instance in $instances; do kube label "$instance" node-group=master --overwrite; done
    kube patch nodegroup master --type=merge --patch='{"spec":{"staticInstances":{"labelSelector":{"matchLabels":{"node-group":"master"}}}}}'
  fi
  # The count is the number of the masters' StaticInstances.
  count=$(kube get staticinstance "${managed[@]}" --ignore-not-found --output=name | wc -l)
  kube patch nodegroup master --type=merge --patch="{\"spec\":{\"staticInstances\":{\"count\":$count}}}"
}

do_take_in_again() {
  kube label staticinstance "$1" node.deckhouse.io/allow-bootstrap=true --overwrite
}

# The StaticInstance has no label left over from this runbook
is_remove_mark() {
  mark=$(kube get staticinstance "$1" --ignore-not-found -o 'jsonpath={.metadata.labels.node\.deckhouse\.io/allow-bootstrap}')
  answer test -z "$mark"
}
do_remove_mark() {
  kube label staticinstance "$1" node.deckhouse.io/allow-bootstrap-
}
