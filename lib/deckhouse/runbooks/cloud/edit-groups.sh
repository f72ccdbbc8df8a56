# Functions that edit groups of machines. Fields and groups that the plan does not name stay as the cluster has them.
editing() {
  patch_locally() { kube patch --local --filename=- "--type=$1" "--patch=$2" -o "$3"; }
  # edit_group GROUP ENTRY [FIELD VALUE]...: edits `document`. ENTRY is added if the group is missing. Values are JSON, and null removes.
  edit_group() {
    local names number path=/masterNodeGroup operations=''
    if [ "$1" != master ]; then
      names=$(printf '%s\n' "$document" | patch_locally merge '{}' 'jsonpath={.nodeGroups[*].name}')
      number=$(tr ' ' '\n' <<< "$names" | grep -nxF -- "$1") || number=0
      path=/nodeGroups/$((${number%:*} - 1))
    fi
    if [ "$path" = /nodeGroups/-1 ]; then
      if [ "$2" = null ]; then return; fi
      if [ -z "$names" ]; then add_operation /nodeGroups '[]'; fi
      add_operation /nodeGroups/- "$2"
    elif [ "$2" = null ]; then
      operations=",{\"op\":\"remove\",\"path\":\"$path\"}"
    else
      while shift 2 && [ $# != 0 ]; do add_operation "$path/$1" "$2"; done
    fi
    document=$(printf '%s\n' "$document" | patch_locally json "[${operations#,}]" yaml)
  }
  # add_operation PATH VALUE: a field is set even before its removal, which would fail if it is missing.
  add_operation() {
    operations+=",{\"op\":\"add\",\"path\":\"$1\",\"value\":$2}"
    if [ "$2" = null ]; then operations+=",{\"op\":\"remove\",\"path\":\"$1\"}"; fi
  }
  # Sets `document` to the new provider configuration. It is empty if that needs no edit, or if a migration has replaced it.
  edit_document() {
    local stored
    document=''
    stored=$(kube -n kube-system get secret d8-provider-cluster-configuration --ignore-not-found -o name)
    if [[ -z $stored && -n $is_migrated ]]; then return; fi
    stored=$(read_secret | patch_locally merge '{}' yaml)
    document=$stored
    # @edits@
    if [ "$document" = "$stored" ]; then document=''; fi
  }
  is_migrated=''
}

editing_objects() {
  # compare_object OBJECT PATCH: prints the object's name if the patch would change it.
  compare_object() {
    local live patched
    live=$(kube get "$1" --ignore-not-found -o yaml)
    if [ -z "$live" ]; then echo "$1" && return; fi
    patched=$(patch_locally merge "$2" yaml <<< "$live")
    live=$(patch_locally merge '{}' yaml <<< "$live")
    if [ "$patched" != "$live" ]; then echo "$1"; fi
  }
  # write_object OBJECT PATCH: only the class of a new group can be missing.
  write_object() {
    local live
    live=$(kube get "$1" --ignore-not-found -o name)
    if [ -n "$live" ]; then
      kube patch "$1" --type=merge "--patch=$2"
    else
      printf '{"apiVersion":"deckhouse.io/v1","kind":"%s","metadata":{"name":"%s"},%s\n' "${1%/*}" "${1#*/}" "${2#\{}" | kube create --filename=-
    fi
  }
  # for_prerequisites FUNCTION: calls it for what new machines need. dhctl cannot check a NodeGroup whose count is ahead of that.
  for_prerequisites() {
    if [ -z "$is_migrated" ]; then return; fi
    # @prerequisites@
  }
  # for_objects FUNCTION: calls it for the other objects.
  for_objects() {
    if [ -z "$is_migrated" ]; then return; fi
    # @objects@
  }
  # require_own_class GROUP: an edit of a shared class would also change the machines of other groups.
  require_own_class() {
    local others
    find_class "$1"
    others=$(kube get nodegroups -o 'jsonpath={range .items[*]}{.metadata.name} {.spec.cloudInstances.classReference.name}{"\n"}{end}' |
      awk -v group="$1" -v class="${class#*/}" '$1 != group && $2 == class { printf " %s", $1 }')
    if [ -n "$others" ]; then refuse "$(tell 'the group %s shares %s with%s. Give it a class of its own first.' "$1" "$class" "$others")"; fi
  }
  if [ "$class" != / ]; then
    is_migrated=yes
    # @checks@
  fi
}
patch_class() {
  find_class @group@
  "$1" "$class" @patch@
}
patch_count() {
  # The NodeGroup of a removed group may be gone already.
  class=$(class_of @group@)
  if [ -n "$class" ]; then "$1" nodegroup/@group@ @patch@; fi
}
patch_addresses() {
  "$1" moduleconfig/cloud-provider-yandex @patch@
}

# The new settings of the machines are saved
is_set_groups() {
  # @compare_objects@
  edit_document
  answer test -z "$document"
}
compare_objects() {
  outdated=$(for_prerequisites compare_object; for_objects compare_object)
  if [ -n "$outdated" ]; then echo "no: ${outdated//$'\n'/ }" && return; fi
}
interact_set_groups() {
  # shellcheck disable=SC2317 # edit_settings calls it
  edit_groups() {
    # @write_objects@
    edit_document
    if [ -n "$document" ]; then printf '%s\n' "$document" | write_secret; fi
  }
  # @write_prerequisites@
  edit_settings "$planned_machines" edit_groups @resized@
}
write_prerequisites() {
  wait_while running_converger
  run_edit for_prerequisites write_object
}
write_objects() {
  for_objects write_object
}
