# --- interrupted runs

# One line for each of the cluster's resources: its stack, its address, and how to find it in the cloud. That is the type of a data
# source, its name, and a template for the ID.
# shellcheck disable=SC2016 # Terraform fills in the templates
lookups=@lookups@
# Exists from the start of an apply until its success. It lists the resources that the apply updates, and those that it creates
# and that did not exist before.
unfinished=kvorum-unfinished.txt
lookup_file=kvorum_lookup.tf
# The stacks in which prepare_stack has found a tainted resource.
tainted_stacks=''
BUSY='creating|provisioning|starting|stopping|restarting|updating|deleting'

list_tainted() { awk '/"instances":\[\{"status":"tainted"/ { print $1 "." $2 }' <<< "$resources"; }
list_creations() { list_changes '"create"|"delete","create"' | cut -d '"' -f 1 || true; }

# find_strays ADDRESSES: prints the address and the ID of those that the cloud has, and the state of the current stack does not.
find_strays() {
  local targets found state resource cloud_id
  planned=yes
  awk -v id="$id" -v wanted=" ${1//$'\n'/ } " '$1 == id && index(wanted, " " $2 " ") {
    template = $0
    sub(/^[^ ]+ [^ ]+ [^ ]+ [^ ]+ /, "", template)
    printf "data \"%s\" \"kvorum_%d\" {\n  name = \"%s\"\n  lifecycle {\n    postcondition {\n", $3, NR, $4
    printf "      condition = self.id == \"\"\n      error_message = \"kvorum found %s %s\"\n    }\n  }\n}\n", $2, template
  }' <<< "$lookups" > "$folder/$id/$lookup_file"
  mapfile -t targets < <(awk -F '"' '/^data / { print "-target=data." $2 "." $4 }' "$folder/$id/$lookup_file")
  # A missing resource fails the plan, which then has no outputs. So those that exist are reported as errors, too.
  [ ${#targets[@]} = 0 ] || found=$(in_stack "$id" plan -input=false -json -lock=false "${targets[@]}" |
    sed -n 's/.*"detail":"kvorum found \([^"]*\)".*/\1/p' | sort) || true
  rm -f "$folder/$id/$lookup_file"
  [ -n "${found-}" ] || return 0
  state=$(in_stack "$id" state pull) || fail "the state of $id cannot be read"
  while read -r resource cloud_id; do
    [[ $state = *"\"id\": \"${cloud_id#*:}\""* ]] || echo "$resource $cloud_id"
  done <<< "$found"
}

# note_creations: runs before an apply. Terraform may be killed before it has saved what it has created. The next run takes that over,
# so it must be certain that it was not there before.
note_creations() {
  local changes creations strays
  read_plan
  creations=$(list_creations)
  strays=$(find_strays "$creations") || exit
  [ -z "$strays" ] || fail "the cloud already has these resources, but the state of $id does not:"$'\n'"$strays"$'\n'"Nothing was" \
    "changed in $id. If an interrupted run in another checkout has created them, run: $0 --import $id"$'\n'"If they belong to" \
    'another cluster, give this one another name or folder. Delete what a former cluster or a retired master has left'
  # An update gives a security rule a new ID.
  printf '%s\n' "$creations" "$(list_changes '"update"' | cut -d '"' -f 1)" >> "$folder/$id/$unfinished"
}

# recover_stack: makes the state of the current stack match what an interrupted run has done in the cloud. It deletes nothing there.
recover_stack() {
  local resource tainted
  [[ -e $folder/$id/$unfinished || "$tainted_stacks " = *" $id "* || -n $imports || $(list_saved_machines) =~ \ (stopped|$BUSY)\  ]] || return 0
  resources=$(read_state "$id") || fail "the state of $id cannot be read"
  tainted=$(list_tainted)
  # Terraform would replace what it has stopped waiting for. That may have started since, and have data.
  for resource in $tainted; do
    in_locked_stack "$id" untaint -no-color "$resource" > /dev/null || fail "$resource cannot be untainted in $id"
    echo "An earlier run has not seen the creation of $resource finish. It is kept."
  done
  import_strays
  wait_for_operations
  # The state has only the ID of what was tainted, and a plan without changes would not save the rest.
  [ -z "$tainted" ] || in_locked_stack "$id" apply -input=false -no-color -refresh-only -auto-approve > /dev/null || fail "$id cannot be refreshed"
  rm -f "$folder/$id/$unfinished"
  if [[ $mode = apply && -z $replace$erase ]]; then finish_restarts; fi
}

import_strays() {
  local has_changes changes creations='' strays resource cloud_id
  if [ -n "$imports" ]; then
    plan_stack > /dev/null
    read_plan
    creations=$(list_creations)
  elif [ -e "$folder/$id/$unfinished" ]; then
    creations=$(< "$folder/$id/$unfinished")
  fi
  strays=$(find_strays "$creations") || exit
  [ -n "$strays" ] || return 0
  while read -r resource cloud_id; do
    # Its name was free for the new one, so the one in the state is gone.
    if grep -q "^${resource/./ } " <<< "$resources"; then
      in_locked_stack "$id" state rm "$resource" > /dev/null || fail "the former $resource cannot be removed from the state of $id"
    fi
    in_locked_stack "$id" import -input=false -no-color "$resource" "$cloud_id" > /dev/null || fail "$resource ($cloud_id) cannot be imported into $id"
    echo "An earlier run has created $resource ($cloud_id). It is added to the state."
  done <<< "$strays"
}

# is_settled: whether the cloud has finished with the machines and disks of the current stack. Otherwise sets `busy`.
is_settled() {
  refresh_stack
  busy=$(awk "/^(@type@|@disk@) .*\"status\":\"($BUSY)\"/"' { printf " %s.%s", $1, $2 }' <<< "$resources")
  [ -z "$busy" ]
}

wait_for_operations() {
  local busy
  is_settled && return
  echo "waiting for the cloud to finish with$busy"
  with_progress 'the cloud' poll is_settled || fail "the cloud has not finished with$busy for $limit s. Check its operations, and run this again"
}

# plans_stop HOST OPTION...: whether a plan for only its machine stops it, and destroys nothing.
plans_stop() {
  local has_changes changes
  plan_stack "-target=@type@.${1//-/_}" "${@:2}" > /dev/null
  read_plan
  [ "$(list_machines stops)" = "$1 " ] && ! plans "$DELETION"
}

# finish_restarts: the provider stops a machine, changes it, and starts it. If only the start is missing, a plan has nothing to do. But
# the state still has the old values, so a plan without a refresh repeats all three.
finish_restarts() {
  local host
  for host in $(list_saved_machines | awk '$6 == "stopped" { print $2 }'); do
    if plans_stop "$host" || ! plans_stop "$host" -refresh=false; then continue; fi
    echo "An earlier run has left $host stopped. It is started."
    apply_plan 1
    if [ "$address" != - ] && has_run; then wait_for "$address" "$host was started"; fi
  done
}

# can_show_plan: a run that only plans repairs nothing, and Terraform refuses a plan that replaces a protected resource.
can_show_plan() {
  [[ -e $folder/$id/$unfinished || "$tainted_stacks " = *" $id "* ]] || return 0
  echo "An earlier run has not finished $id. The next one keeps what that has created."
  [[ "$tainted_stacks " != *" $id "* || $id = "${stacks[0]%% *}" ]]
}
