# --- the targets of load balancers
#
# A target is the interface of a machine, but the groups are in the first stack, which is applied before the machines are created.
# So a group gets only the targets that exist, and is completed after the last stack.

# One line for each group: its address in the state, that of its load balancer, and the addresses of its targets.
target_groups=@target_groups@

# list_interfaces: prints the address and the subnet of each machine that the current stack has in the cloud.
list_interfaces() {
  has_machine "$id" || return 0
  refresh_stack
  sed -n '/"status":"deleting"/!s/^@type@ .*"ip_address":"\([^"]*\)".*"subnet_id":"\([^"]*\)".*/\1 \2/p' <<< "$resources"
}

# limit_targets OPTION...: if `changes` changes a group, plans the first stack again with these options, and without the missing targets.
limit_targets() {
  local changed interfaces group balancer addresses targets overrides=''
  changed=$(list_changes '"(create|update)"' | cut -d '"' -f 1 | grep -xF "$(cut -d ' ' -f 1 <<< "$target_groups")") || return 0
  interfaces=$(in_each_stack list_interfaces "${stacks[@]:1}") || exit
  while read -r group balancer addresses; do
    grep -qxF "$group" <<< "$changed" || continue
    targets=$(awk -v wanted=" $addresses " '
      index(wanted, " " $1 " ") { printf "%s{\"address\": \"%s\", \"subnet_id\": \"%s\"}", count++ ? ", " : "", $1, $2 }' <<< "$interfaces")
    if [ -n "$targets" ]; then
      add_override "$group" "{\"target\": [$targets]}"
    elif grep -q "^${group/./ } " <<< "$resources"; then
      add_override "$group" '{"lifecycle": {"ignore_changes": ["target"]}}'
    else
      add_override "$group" '{"count": 0}'
      add_override "$balancer" '{"dynamic": {"attached_target_group": {"for_each": [], "content": {}}}}'
      echo "$group is created after its machines."
    fi
  done <<< "$target_groups"
  echo "{\"resource\": [$overrides]}" > "$folder/$id/$override"
  plan_stack "$@" > /dev/null
  read_plan
}

# add_override ADDRESS JSON: adds to `overrides`.
add_override() { overrides+="${overrides:+, }{\"${1%%.*}\": {\"${1#*.}\": $2}}"; }

# update_targets: applies the load balancers of the first stack, and nothing else.
update_targets() {
  local has_changes changes own options
  own=$(cut -d ' ' -f 1,2 <<< "$target_groups" | tr ' ' '\n')
  read -ra options <<< "-target=${own//$'\n'/ -target=}"
  prepare_stack
  recover_stack
  plan_stack "${options[@]}" > /dev/null
  [ -n "$has_changes" ] || return 0
  read_plan
  if list_changes '"(create|update|delete)"' | cut -d '"' -f 1 | grep -vxF "$own" > /dev/null; then
    fail "the load balancers cannot get their targets, because $id has other changes. Run: $0 --only $id"
  fi
  save_planned_machines
  limit_targets "${options[@]}"
  plans '"(create|update)"' || return 0
  echo "== $id: the targets of the load balancers"
  apply_plan
}

# complete_targets: runs after the selected stacks. `kvorum apply` selects one at a time, and always ends with the last one.
complete_targets() {
  [[ -n $target_groups && $mode = apply ]] || return 0
  if [ -n "$replace" ]; then
    # The cloud may have dropped the target with the old machine. Running this again would replace the new one.
    planned=yes
    (in_each_stack update_targets "${stacks[0]}") || echo "warning: $replace may be missing from its load balancer. Run: $0 --only ${stacks[0]%% *}" >&2
  elif [[ ${selected[-1]} = "${stacks[-1]}" || ($created = yes && -z ${KVORUM_RUN_FOLDER-}) ]]; then
    in_each_stack update_targets "${stacks[0]}"
  fi
}
