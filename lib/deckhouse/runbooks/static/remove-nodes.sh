# Skips the step if the host has no StaticInstance.
unless_managed() {
  instance=$(kube get staticinstance "$1" --ignore-not-found -o name)
  if [ -z "$instance" ]; then echo yes && return; fi
}

# The host is a worker
is_worker() {
  node=$(kube get node "$1" --ignore-not-found -o name)
  if [ -z "$node" ]; then echo yes && return; fi
  labels=$(kube get node "$1" -o 'jsonpath={.metadata.labels}')
  case $labels in *node-role.kubernetes.io/control-plane*) echo "no: it is a master" && return ;; esac
  instance=$(kube get staticinstances -o "jsonpath={.items[?(@.status.nodeRef.name==\"$1\")].metadata.name}")
  if [ "${instance:-$1}" != "$1" ]; then echo "no: its StaticInstance is named $instance, which differs from the node name" && return; fi
  # A host is unreachable while Deckhouse cleans it.
  phase=$(kube get staticinstance "$1" --ignore-not-found -o 'jsonpath={.status.currentStatus.phase}')
  if [ "$phase" = Cleaning ]; then echo yes && return; fi
  node_machine_id=$(kube get node "$1" -o 'jsonpath={.status.nodeInfo.machineID}')
  host_machine_id=$(on "$1" << 'HOST'
cat /etc/machine-id
HOST
  )
  if [ "$host_machine_id" != "$node_machine_id" ]; then echo "no: another machine answers at $its_address" && return; fi
  echo yes
}

# The new count of its group is noted in an annotation
is_note_group() {
  instance=$(kube get staticinstance "$1" --ignore-not-found -o name)
  if [ -z "$instance" ]; then echo yes && return; fi
  after=$(kube get staticinstance "$1" -o 'jsonpath={.metadata.annotations.kvorum/group-after}')
  read -r group count <<< "$after"
  if [ -z "$count" ]; then echo no && return; fi
  # The annotation may be from an abandoned run, and the group's count may have changed since.
  phase=$(kube get staticinstance "$1" --ignore-not-found -o 'jsonpath={.status.currentStatus.phase}')
  if [ "$phase" != Running ]; then echo yes && return; fi
  current_count=$(kube get nodegroup "$group" -o 'jsonpath={.spec.staticInstances.count}')
  answer test "$count" = "$((current_count - 1))"
}
do_note_group() {
  # Only if the host has a StaticInstance.
  group=$(kube get node "$1" --ignore-not-found -o 'jsonpath={.metadata.labels.node\.deckhouse\.io/group}')
  # The node of a lost machine may be gone.
  if [ -z "$group" ]; then group=$(kube get staticinstance "$1" -o 'jsonpath={.metadata.labels.node-group}'); fi
  if [ -z "$group" ]; then echo "its group is unknown: label its StaticInstance with node-group=NAME" >&2 && return 1; fi
  count=$(kube get nodegroup "$group" -o 'jsonpath={.spec.staticInstances.count}')
  kube annotate staticinstance "$1" kvorum/group-after="$group $((count - 1))" --overwrite
}

# Deckhouse has cleaned the host
is_give_back_worker() {
  instance=$(kube get staticinstance "$1" --ignore-not-found -o name)
  if [ -z "$instance" ]; then echo yes && return; fi
  node=$(kube get node "$1" --ignore-not-found -o name)
  instance=$(kube get staticinstance "$1" --ignore-not-found -o name)
  phase=$(kube get staticinstance "$1" --ignore-not-found -o 'jsonpath={.status.currentStatus.phase}')
  if [ -n "$instance" ] && [ "$phase" != Pending ]; then echo "no: its StaticInstance is $phase" && return; fi
  answer test -z "$node"
}
do_give_back_worker() {
  # Only if the host has a StaticInstance.
  kube label staticinstance "$1" node.deckhouse.io/allow-bootstrap=false --overwrite
}

# No file or service of the cluster is left on the host
is_clean_up_worker() {
  node=$(kube get node "$1" --ignore-not-found -o name)
  if [ -z "$node" ]; then echo yes && return; fi
  on "$1" << 'HOST'
if [ -e /var/lib/bashible ]; then echo "no: /var/lib/bashible still exists"; else echo yes; fi
HOST
}
do_clean_up_worker() {
  on "$1" << 'HOST'
# Only if the host had no StaticInstance.
# Deckhouse's cleanup script wipes the node and reboots it.
clean=/var/lib/bashible/cleanup_static_node.sh
if [ -e "$clean" ]; then bash "$clean" --yes-i-am-sane-and-i-understand-what-i-am-doing; fi
HOST
}

# The group count is lowered by one
is_lower_count() {
  instance=$(kube get staticinstance "$1" --ignore-not-found -o name)
  if [ -z "$instance" ]; then echo yes && return; fi
  after=$(kube get staticinstance "$1" -o 'jsonpath={.metadata.annotations.kvorum/group-after}')
  read -r group count <<< "$after"
  current_count=$(kube get nodegroup "$group" -o 'jsonpath={.spec.staticInstances.count}')
  answer test "$current_count" -le "$count"
}
do_lower_count() {
  after=$(kube get staticinstance "$1" -o 'jsonpath={.metadata.annotations.kvorum/group-after}')
  read -r group count <<< "$after"
  kube patch nodegroup "$group" --type=merge --patch="{\"spec\":{\"staticInstances\":{\"count\":$count}}}"
}

# The machine is no longer registered in Deckhouse
is_forget_worker_instance() {
  instance=$(kube get staticinstance "$1" --ignore-not-found -o name)
  answer test -z "$instance"
}
do_forget_worker_instance() {
  kube delete staticinstance "$1" --ignore-not-found
}
