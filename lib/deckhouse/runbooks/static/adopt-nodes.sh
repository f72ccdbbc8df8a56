# Skips the step if Deckhouse already manages the machine.
unless_adopted() {
  phase=$(kube get staticinstance "$1" --ignore-not-found -o 'jsonpath={.status.currentStatus.phase}')
  if [ "$phase" = Running ]; then echo yes && return; fi
}

# The node can be adopted
is_can_be_adopted() {
  phase=$(kube get staticinstance "$1" --ignore-not-found -o 'jsonpath={.status.currentStatus.phase}')
  if [ "$phase" = Running ]; then echo yes && return; fi
  instance=$(kube get staticinstances -o "jsonpath={.items[?(@.status.nodeRef.name==\"$1\")].metadata.name}")
  if [ "${instance:-$1}" != "$1" ]; then echo "no: its StaticInstance is named $instance, which differs from the node name" && return; fi
  node_machine_id=$(kube get node "$1" -o 'jsonpath={.status.nodeInfo.machineID}')
  host_machine_id=$(on "$1" << 'HOST'
cat /etc/machine-id
HOST
  )
  if [ "$host_machine_id" != "$node_machine_id" ]; then echo "no: another machine answers at $its_address" && return; fi
  found=$(kube get sshcredentials "$credentials" --ignore-not-found -o name)
  if [ -z "$found" ]; then echo "no: apply the SSHCredentials $credentials" && return; fi
  ready=$(kube get node "$1" -o 'jsonpath={.status.conditions[?(@.type=="Ready")].status}')
  if [ "$ready" != True ]; then echo "no: the node is not Ready" && return; fi
  provider=$(kube get node "$1" -o 'jsonpath={.spec.providerID}')
  if [ -z "$provider" ]; then echo "no: the node has no providerID, so Deckhouse would not find it" && return; fi
  instance=$(kube get staticinstance "$1" --ignore-not-found -o name)
  if [ -n "$instance" ]; then
    saved_uid=$(kube get staticinstance "$1" -o 'jsonpath={.metadata.annotations.kvorum/node-uid}')
    if [ -n "$saved_uid" ]; then echo yes; else echo "no: a StaticInstance of its name waits for a new machine: delete that StaticInstance"; fi
    return
  fi
  group=$(kube get node "$1" -o 'jsonpath={.metadata.labels.node\.deckhouse\.io/group}')
  count=$(kube get nodegroup "$group" -o 'jsonpath={.spec.staticInstances.count}')
  labels=$(kube get nodegroup "$group" -o 'jsonpath={.spec.staticInstances.labelSelector.matchLabels}' | tr -d '{}"' | tr : =)
  phases=$(kube get staticinstances --selector="$labels" \
    -o 'jsonpath={range .items[*]}{.metadata.name} {.status.currentStatus.phase}{"\n"}{end}')
  used=$(awk -v own="$1" '$1 != own && /Running|Bootstrapping|Cleaning/ { n++ } END { print n + 0 }' <<< "$phases")
  rules=$(kube get nodegroup "$group" -o 'jsonpath={.spec.staticInstances.labelSelector.matchExpressions}')
  if [ -n "$rules" ]; then echo "no: the group $group selects its machines by expressions, not by labels" && return; fi
  if [ "${count:-0}" -gt "$used" ]; then echo "no: the group $group waits for another machine: its count is $count, but it has only $used" && return; fi
  echo yes
}

# The group selects its machines by a label
is_group_has_selector() {
  phase=$(kube get staticinstance "$1" --ignore-not-found -o 'jsonpath={.status.currentStatus.phase}')
  if [ "$phase" = Running ]; then echo yes && return; fi
  group=$(kube get node "$1" -o 'jsonpath={.metadata.labels.node\.deckhouse\.io/group}')
  count=$(kube get nodegroup "$group" -o 'jsonpath={.spec.staticInstances.count}')
  labels=$(kube get nodegroup "$group" -o 'jsonpath={.spec.staticInstances.labelSelector.matchLabels}' | tr -d '{}"' | tr : =)
  phases=$(kube get staticinstances --selector="$labels" \
    -o 'jsonpath={range .items[*]}{.metadata.name} {.status.currentStatus.phase}{"\n"}{end}')
  used=$(awk -v own="$1" '$1 != own && /Running|Bootstrapping|Cleaning/ { n++ } END { print n + 0 }' <<< "$phases")
  if [ -n "$labels" ] || [ "${count:-0}" -gt 0 ]; then echo yes; else echo no; fi
}
do_group_has_selector() {
  # Only if the group has neither a selector nor a count.
  group=$(kube get node "$1" -o 'jsonpath={.metadata.labels.node\.deckhouse\.io/group}')
  selector="{\"matchLabels\":{\"node-group\":\"$group\"}}"
  kube patch nodegroup "$group" --type=merge --patch="{\"spec\":{\"staticInstances\":{\"labelSelector\":$selector}}}"
}

# The node has a StaticInstance
is_announce_node() {
  instance=$(kube get staticinstance "$1" --ignore-not-found -o name)
  answer test -n "$instance"
}
do_announce_node() {
  group=$(kube get node "$1" -o 'jsonpath={.metadata.labels.node\.deckhouse\.io/group}')
  uid=$(kube get node "$1" -o 'jsonpath={.metadata.uid}')
  labels=$(kube get nodegroup "$group" -o 'jsonpath={.spec.staticInstances.labelSelector.matchLabels}')
  if [ -z "$labels" ]; then labels='{}'; fi
  kube create --filename=- << END
apiVersion: deckhouse.io/v1alpha1
kind: StaticInstance
metadata: {name: '$its_name', labels: $labels, annotations: {static.node.deckhouse.io/skip-bootstrap-phase: '', kvorum/node-uid: '$uid'}}
spec: {address: $its_address, credentialsRef: {apiVersion: deckhouse.io/v1alpha1, kind: SSHCredentials, name: '$credentials'}}
END
}

# The group count includes the node
is_make_room() {
  phase=$(kube get staticinstance "$1" --ignore-not-found -o 'jsonpath={.status.currentStatus.phase}')
  if [ "$phase" = Running ]; then echo yes && return; fi
  group=$(kube get node "$1" -o 'jsonpath={.metadata.labels.node\.deckhouse\.io/group}')
  count=$(kube get nodegroup "$group" -o 'jsonpath={.spec.staticInstances.count}')
  labels=$(kube get nodegroup "$group" -o 'jsonpath={.spec.staticInstances.labelSelector.matchLabels}' | tr -d '{}"' | tr : =)
  phases=$(kube get staticinstances --selector="$labels" \
    -o 'jsonpath={range .items[*]}{.metadata.name} {.status.currentStatus.phase}{"\n"}{end}')
  used=$(awk -v own="$1" '$1 != own && /Running|Bootstrapping|Cleaning/ { n++ } END { print n + 0 }' <<< "$phases")
  answer test "${count:-0}" -gt "$used"
}
do_make_room() {
  group=$(kube get node "$1" -o 'jsonpath={.metadata.labels.node\.deckhouse\.io/group}')
  count=$(kube get nodegroup "$group" -o 'jsonpath={.spec.staticInstances.count}')
  labels=$(kube get nodegroup "$group" -o 'jsonpath={.spec.staticInstances.labelSelector.matchLabels}' | tr -d '{}"' | tr : =)
  phases=$(kube get staticinstances --selector="$labels" \
    -o 'jsonpath={range .items[*]}{.metadata.name} {.status.currentStatus.phase}{"\n"}{end}')
  used=$(awk -v own="$1" '$1 != own && /Running|Bootstrapping|Cleaning/ { n++ } END { print n + 0 }' <<< "$phases")
  kube patch nodegroup "$group" --type=merge --patch="{\"spec\":{\"staticInstances\":{\"count\":$((used + 1))}}}"
}

# Deckhouse manages the machine, and the node is the same object as before
is_is_adopted() {
  phase=$(kube get staticinstance "$1" --ignore-not-found -o 'jsonpath={.status.currentStatus.phase}')
  if [ "$phase" != Running ]; then echo "no: its StaticInstance is ${phase:-new}" && return; fi
  saved_uid=$(kube get staticinstance "$1" -o 'jsonpath={.metadata.annotations.kvorum/node-uid}')
  uid=$(kube get node "$1" -o 'jsonpath={.metadata.uid}')
  if [ "$uid" != "${saved_uid:-$uid}" ]; then echo "no: the Node object was recreated" && return; fi
  labels=$(kube get node "$1" -o 'jsonpath={.metadata.labels}')
  case " $masters " in
    *" $1 "*) if [[ $labels != *node-role.kubernetes.io/control-plane* ]]; then echo "no: it has lost the role of a master" && return; fi ;;
  esac
  echo yes
}
