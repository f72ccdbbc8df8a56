# --- masters

read -ra reach <<< "${KVORUM_REACH:-}"
connect_seconds=5
# Why the last check of an API server could not be made. Empty if it was made.
silence=''

# lock_masters: a runbook may be waiting for --replace while `kvorum apply` has the locks, and KVORUM_REACH means that there is no SSH.
lock_masters() {
  local row id address hosts locked existing=() lock_options=()
  [[ $mode = apply && -z $replace${KVORUM_RUN_FOLDER-} && ${#reach[@]} = 0 && -n $(command -v "${ssh[0]}") ]] || return 0
  for row in "${stacks[@]}"; do
    read -r id address _ _ hosts <<< "$row"
    if [ "$address" = - ] || ! has_machine "$id"; then continue; fi
    # The way to a master leads through its public address.
    if [[ -n $has_routes && -z $(list_saved_machines) ]]; then in_each_stack refresh_stack "$row"; fi
    existing+=("${address%%,*}")
  done
  [ ${#existing[@]} != 0 ] || return 0
  lock_like_apply "${existing[@]}"
  [ -n "$locked" ] || echo 'warning: no master could be locked over SSH, so a run on another machine is not excluded' >&2
}

# is_ready ADDRESS: whether the API server there is ready, and has a certificate from this cluster's CA.
is_ready() {
  local one
  [ -r "$ca" ] || fail "$(show_path "$ca") is missing: name the certificate of the cluster's CA in KVORUM_CA"
  # A persistent SSH connection must not inherit the lock.
  for one in ${1//,/ }; do
    if ask_api_server "$one" 9>&-; then return; fi
  done
  return 1
}

# ask_api_server ADDRESS: the CA is piped, because curl may run elsewhere.
ask_api_server() {
  local errors status=0 request=(curl --silent --fail --output /dev/null --max-time 5 --cacert /dev/stdin "https://$1:6443/readyz")
  silence=''
  if [ ${#reach[@]} = 0 ] && needs_ssh "$1"; then
    # With OpenSSH, /dev/stdin may be a socket, which cannot be opened.
    errors=$(run_ssh "$1" "cat | ${request[*]} --noproxy $1" < "$ca" 2>&1) || status=$?
    if [[ $status != 255 && $status != 124 ]]; then return "$status"; fi
    silence=$(ssh_reason "$status" "$errors" "$1")
    # The login may fail where the API port is open.
  fi
  ${reach[@]+"${reach[@]}"} "${request[@]}" < "$ca" && return
  # No master may have answered only because it was booting, so the next check looks for a gateway again.
  if [[ ${#reach[@]} = 0 && -n $has_routes ]]; then expire_routes; fi
  return 1
}

# needs_ssh ADDRESS: whether the login shows that this machine is outside the masters' network.
needs_ssh() {
  find_login "$1"
  [[ -n $jump_host$jump_target${gateways-} || ${KVORUM_SSH-} = *[![:space:]]* ]]
}

# wait_for ADDRESS WHY: sets `waited` if it was not ready at once.
wait_for() {
  local url=https://${1//,/ or }:6443/readyz row
  is_ready "$1" && return
  waited=yes
  # Its machine may be stopped, or have another public address.
  for row in "${stacks[@]}"; do
    [[ ${row#* } = "$1 "* ]] || continue
    (in_each_stack refresh_stack "$row") || true
    reject_stopped "${row##* }" "$2"
  done
  if [[ $silence = *'host key is not known'* && -t 0 ]]; then (ssh_batch='' in_time=() && run_ssh "${1##*,}" true < /dev/null 9>&-) || true; fi
  echo "waiting for $url: $2"
  with_progress "$url" poll is_ready "$1" || fail "$url was not ready for $limit s: $2. ${silence:+SSH says: $silence. }Check the host, and run this again"
}

# wait_for_others: before the current master is changed, all others must be ready. Otherwise etcd could lose its quorum.
wait_for_others() {
  local row other at others=() waited=yes
  for row in "${stacks[@]}"; do
    read -r other at _ <<< "$row"
    if [ "$at" != - ] && [ "$other" != "$id" ] && has_machine "$other"; then others+=("$at"); fi
  done
  # One master may fail while the script waits for another, so repeat until a whole round needs no wait.
  while [ -n "$waited" ]; do
    waited=
    for at in $leaving; do
      wait_for "$at" "$id changes only while it is ready. If it has left the cluster, run kvorum accept, and synthesize again"
    done
    for at in ${others[@]+"${others[@]}"}; do
      wait_for "$at" "$id changes only while the other masters are ready"
    done
  done
}

apply_master() {
  local has_changes changes is_new='' was_ready=''
  plan_stack
  save_planned_machines
  if [ -z "$has_changes" ]; then
    [ "$mode" = apply ] || return 0
    reject_stopped "$hosts" "$id has not changed, but its master does not run"
    [ "$joins_at_boot" = no ] || wait_for "$address" "$id has not changed, and is not ready"
    grow_etcd_disk 0
    return
  fi
  read_plan
  if [ "$replaceable" = - ] && plans "$DELETION"; then
    fail "the plan of $id destroys a resource of a master. If that is intended, name the host in \`replacing\` in the program"
  fi
  [ "$mode" = apply ] || return 0
  if plans '"create"\]' @type@; then created=yes is_new=yes; fi
  # A machine that waits for hosts/apply.sh has no API server, and creating one does not affect etcd.
  if [[ $joins_at_boot = no && -n $is_new ]]; then apply_plan && return; fi
  if [ "$joins_at_boot" = yes ] || is_ready "$address"; then was_ready=yes; fi
  # The provider also starts a machine that an interrupted run has stopped.
  if [[ -n $(describe_stopped "$hosts") && -n $(list_machines stops) ]] && has_run; then was_ready=yes; fi
  wait_for_others
  apply_plan
  [ -z "$was_ready" ] || wait_for "$address" "$id was applied"
  if resizes_etcd_disk; then grow_etcd_disk 30; elif [ -z "$is_new" ]; then grow_etcd_disk 0; fi
}

# resizes_etcd_disk: whether `changes` has two sizes for it.
resizes_etcd_disk() { (($(list_changes '"update"\]' @disk@ | grep "^@disk@\.${hosts//-/_}_etcd\"" | grep -o '"size":[0-9]*' | sort -u | wc -l) > 1)); }

# grow_etcd_disk SECONDS: gives the filesystem the whole disk. With 0 seconds the disk has not changed in this run, but an interrupted
# run or the console may have enlarged it. A master that cannot be reached is then skipped.
grow_etcd_disk() {
  local output status=0 at=${address%%,*}
  if [[ $1 = 0 && (${#reach[@]} != 0 || -z $(command -v "${ssh[0]}")) ]]; then return; fi
  output=$(run_ssh "$at" "if [ \"\$(id -u)\" = 0 ]; then exec bash -s $1; else exec sudo -n bash -s $1; fi" 2>&1 9>&- << 'HOST'
# @grow@
HOST
  ) || status=$?
  if [ "$status" = 0 ]; then
    [ -z "$output" ] || echo "$hosts: $output"
  elif [[ $1 != 0 || ($status != 255 && $status != 124 && $output != *sudo:*) ]]; then
    fail "the filesystem on the etcd disk of $hosts cannot be grown: $(ssh_reason "$status" "$output" "$at"). Fix the cause, and run this again${reach[0]:+ without KVORUM_REACH}"
  fi
}

# replace_machine: recreates the machine of the host `$replace`. An empty ignore_changes would not override the original.
replace_machine() {
  local has_changes changes name=${replace//-/_} free='{"lifecycle": {"prevent_destroy": false, "ignore_changes": ["labels"]}}' disk=''
  local options=("-replace=@type@.$name")
  if [ "$address" = - ]; then
    options+=("-target=@type@.$name")
  elif is_ready "$address"; then
    fail "$replace is still a working master. Follow the runbook: it removes the master from the cluster first, and says when to run this"
  else
    disk=", \"@disk@\": {\"${name}_etcd\": $free}"
  fi
  planned=yes
  echo "{\"resource\": {\"@type@\": {\"$name\": $free}$disk}}" > "$folder/$id/$override"
  plan_stack "${options[@]}"
  read_plan
  # After the loss of all masters, the disk has the newest data.
  if [[ -n $is_lost && $address != *,* ]] && plans "$DELETION" @disk@; then
    fail "the program has a change that would delete the etcd disk of $replace. Nothing was changed. Revert that change, and run this again"
  fi
  [ "$mode" = apply ] || return 0
  save_planned_machines
  # A machine that does not run is no part of a quorum.
  if [[ $address != - && -z $is_lost && -z $(describe_stopped "$replace") ]] && ! plans '"create"\]' @type@; then wait_for_others; fi
  apply_plan
  created=yes
  echo "$replace has a new machine.$([ -n "$is_lost" ] || echo ' Continue with the runbook')"
}
