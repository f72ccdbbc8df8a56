# Reads a field of dhctl's provider configuration, which is YAML inside a Secret. kubectl parses both.
configured() {
  @kubectl@ -n kube-system get secret d8-provider-cluster-configuration -o 'jsonpath={.data.cloud-provider-cluster-configuration\.yaml}' |
    base64 -d | @kubectl@ patch --local --filename=- --type=merge --patch={} -o 'jsonpath={@path@}'
}

# Despite its name, minPerZone is the total. dhctl prefers the number in the old Secret, so both have to agree.
migrated_replicas() {
  find_class master
  if [ "$class" != / ]; then
    replicas=$(kube get nodegroup master -o 'jsonpath={.spec.cloudInstances.minPerZone} {.spec.cloudInstances.maxPerZone}')
    if [ "$replicas" != '@count@ @count@' ]; then echo "no: minPerZone and maxPerZone of the NodeGroup master are $replicas" && return; fi
    old=$(kube -n kube-system get secret d8-provider-cluster-configuration --ignore-not-found -o name)
    if [ -z "$old" ]; then echo yes && return; fi
  fi
}

migrated_image() {
  find_class master
  if [ "$class" != / ]; then
    spec=$(kube get "$class" -o 'jsonpath={.spec}')
    # @has_fields@
    return
  fi
}

# Checks that the JSON in `spec` contains all the given fields.
has_fields() {
  for field in @fields@; do
    if [[ $spec != *"$field"[,\}]* ]]; then echo "no: the instance class does not have $field" && return; fi
  done
  echo yes
}

migrated_zones() {
  find_class master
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
  if [ "$replicas" != @count@ ]; then echo "no: replicas is $replicas" && return; fi
  # @has_instance_class@
}
# An earlier run may have made half of the edit, so the planned masters may already differ.
interact_set_replicas() {
  # shellcheck disable=SC2317 # edit_settings calls it
  edit_replicas() {
    # @migrated@
    edit_secret @patch@
  }
  edit_settings "$planned_machines" edit_replicas
}
edit_migrated_replicas() {
  find_class master
  if [ "$class" != / ]; then
    # @patches@
    old=$(kube -n kube-system get secret d8-provider-cluster-configuration --ignore-not-found -o name)
    if [ -z "$old" ]; then return; fi
  fi
}
patch_object() {
  kube patch @object@ --type=merge --patch=@patch@
}

has_instance_class() {
  spec=$(@configured@)
  if [ -z "$spec" ]; then return 1; fi
  # @has_fields@
}

# The new image is set
is_set_image() {
  # @migrated@
  # @has_instance_class@
  return
}
interact_set_image() {
  # shellcheck disable=SC2317 # edit_settings calls it
  edit_image() {
    # @migrated@
    edit_secret @patch@
  }
  edit_settings '' edit_image
}
edit_migrated_image() {
  find_class master
  if [ "$class" != / ]; then
    # @patches@
    return
  fi
}

# One converge creates all new masters without a prompt. If it was interrupted, the next step must not start it again.
converge_planned() {
  read -ra names <<< "$planned_machines"
  converge_machines "$2" "${names[@]}"
}
# An interrupted run leaves at most one master unfinished. If several differ, --since was too early, or something else has changed them.
converge_last_master() {
  allow_differences "$planned_machines"
  if [[ $differences = *$'\n'* ]]; then
    stop_change 20 "$(tell 'dhctl would replace several masters at once, without the checks of this runbook. If old machines were counted as new, pass a later --since. Otherwise revert what has changed them:')"$'\n'"$differences"
  fi
  # @converge_planned@
}
converge_host() {
  converge_machines "$2" "$1"
}
converge_old_machine() {
  allow_differences "$planned_machines"
  if ! differs "$1"; then
    stop_change 20 "$(tell 'dhctl would not replace %s. Set the new image first, or pass an earlier --since.' "$1")"
  fi
  converge_machines "$2" "$1"
}
# A repair must not wait until dhctl can check every machine, or until unrelated differences are resolved.
converge_lost_master() {
  has_node() { [ -n "$(kube get node "$1" --ignore-not-found -o name)" ]; }
  if has_node "$1"; then return; fi
  wait_while other_dhctl
  show_hint "$2"
  read_answer "$(tell '      Press Enter once the machine and its disk are deleted:')" <&7 || give_up 30 "$(tell 'It was not confirmed.')"
  start_converge
  has_node "$1" || stop_unfinished "$1"
}

# dhctl has nothing left to change
is_converged() {
  if [ -z "$is_interactive" ]; then echo 'yes: not checked. Run dhctl terraform check yourself' && return; fi
  answer test -z "${differences-unknown}"
}

# The new machine is a master. Another master is queried first, because an interrupted converge may have left no machine to log in to.
is_come_back_by_converge() {
  joined=$(@is_master@
)
  if [ "$joined" != yes ]; then echo "$joined" && return; fi
  # @unless_old@
  echo yes
}

# Skips a check that was only needed before a master got its new machine. A later master may be missing by now.
unless_rebuilt() {
  if [ "$(run_check come_back_by_converge @name@)" = yes ]; then echo yes && return; fi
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
  has_left=$(on serving << 'HOST'
list=$(members)
case $list in *", $its_name, "*) ;; *) echo yes ;; esac
HOST
  )
  if [ "$has_left" != yes ]; then echo "no: it is still an etcd member" && return; fi
  node=$(kube get node "$1" --ignore-not-found -o name)
  if [ -z "$node" ]; then echo yes; else echo "no: its Node object still exists"; fi
}

# The old machine has left etcd
is_give_up_by_converge() {
  echo "no: it is still the old machine"
}

# Allows a step only while the lost master's kubelet does not report its status.
unless_kubelet_reports() {
  result=$(@question@
)
  if [ "$result" = yes ]; then echo yes && return; fi
  kubelet=$(kube get node "$dead" --ignore-not-found -o 'jsonpath={.status.conditions[?(@.type=="Ready")].status}')
  case $kubelet in
    "" | Unknown) echo "$result" ;;
    *) echo "the kubelet of $dead reports. If that is the old machine, take its power away" >&2 && return 1 ;;
  esac
}
