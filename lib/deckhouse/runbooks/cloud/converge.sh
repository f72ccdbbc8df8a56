# The masters as dhctl is told of them. It is YAML inside of a Secret, and kubectl reads both.
configured() {
  @kubectl@ -n kube-system get secret d8-provider-cluster-configuration -o 'jsonpath={.data.cloud-provider-cluster-configuration\.yaml}' |
    base64 -d | @kubectl@ patch --local --filename=- --type=merge --patch={} -o 'jsonpath={@path@}'
}

# From 1.78 on: sets class to the masters' instance class, if the provider has moved to a ModuleConfig. The old Secret may remain.
find_class() {
  class=$(kube get nodegroup master -o 'jsonpath={.spec.cloudInstances.classReference.kind}/{.spec.cloudInstances.classReference.name}')
}

# Despite its name, minPerZone is the total. dhctl prefers the number in the old Secret, so both have to agree.
migrated_replicas() {
  # @find_class@
  if [ "$class" != / ]; then
    replicas=$(kube get nodegroup master -o 'jsonpath={.spec.cloudInstances.minPerZone} {.spec.cloudInstances.maxPerZone}')
    if [ "$replicas" != '@count@ @count@' ]; then echo "no: minPerZone and maxPerZone of the NodeGroup master are $replicas" && return; fi
    old=$(kube -n kube-system get secret d8-provider-cluster-configuration --ignore-not-found -o name)
    if [ -z "$old" ]; then echo yes && return; fi
  fi
}

migrated_image() {
  # @find_class@
  if [ "$class" != / ]; then
    spec=$(kube get "$class" -o 'jsonpath={.spec}')
    case $spec in *'"@image@"'*) echo yes ;; *) echo "no: $class has a different image" ;; esac
    return
  fi
}

migrated_zones() {
  # @find_class@
  if [ "$class" != / ]; then
    zones=$(kube get nodegroup master -o 'jsonpath={.spec.cloudInstances.zones}')
    if [ -z "$zones" ]; then zones=$(kube get moduleconfig cloud-provider-yandex -o 'jsonpath={.spec.settings.nodes.parameters.zones}'); fi
  fi
}

# The number of masters is set to {count}
is_set_replicas() {
  # @migrated@
  replicas=$(@configured@)
  if [ -z "$replicas" ]; then return 1; fi
  if [ "$replicas" = @count@ ]; then echo yes; else echo "no: replicas is $replicas"; fi
}

# The new image is set
is_set_image() {
  # @migrated@
  class=$(@configured@)
  if [ -z "$class" ]; then return 1; fi
  case $class in *'"@image@"'*) echo yes ;; *) echo "no: a different image is set" ;; esac
}

# Another member is the etcd leader
is_hand_over() {
  on "$1" << 'HOST'
if leads; then echo no; else echo yes; fi
HOST
}
do_hand_over() {
  on "$1" << 'HOST'
# @hand_over@
HOST
}

# The master has left etcd, and its node is gone
is_leave_by_converge() {
  left=$(on serving << 'HOST'
list=$(members)
case $list in *", $its_name, "*) ;; *) echo yes ;; esac
HOST
  )
  if [ "$left" != yes ]; then echo "no: it is still an etcd member" && return; fi
  node=$(kube get node "$1" --ignore-not-found -o name)
  if [ -z "$node" ]; then echo yes; else echo "no: its Node object still exists"; fi
}

# The old machine has left etcd
is_give_up_by_converge() {
  echo "no: it is still the old machine"
}

# Does a step only while the kubelet of the lost master is silent.
unless_kubelet_reports() {
  said=$(@question@
)
  if [ "$said" = yes ]; then echo yes && return; fi
  kubelet=$(kube get node "$dead" --ignore-not-found -o 'jsonpath={.status.conditions[?(@.type=="Ready")].status}')
  case $kubelet in
    "" | Unknown) echo "$said" ;;
    *) echo "the kubelet of $dead reports. If that is the old machine, take its power away" >&2 && return 1 ;;
  esac
}
