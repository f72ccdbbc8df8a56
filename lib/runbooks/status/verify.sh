# --- whether a repair has helped

# A finding is named as ID[@HOST,...][:SUBJECT]. Each advised runbook gets that name in --fixes, and passes it to --verify at its end.

# Matches a list of more than ten hosts. Such a finding is named without them, and must be gone from all.
MANY_HOSTS='(,[^,]*){10}'
# name_findings_in_advice: gives each advised runbook its --fixes. Findings that one command repairs share a name, so that it is advised once.
name_findings_in_advice() {
  local i advice key name keys=()
  declare -A hosts_by_key=()
  for i in "${!finding_ids[@]}"; do
    advice=${finding_messages[i]}${finding_alternatives[i]}
    if [[ $advice != *"$FIXES_TAG"* ]]; then continue; fi
    advice=${advice#*"$RUNBOOK_TAG"}
    key="${finding_ids[i]} ${finding_subjects[i]} ${advice%"$FIXES_TAG"*}"
    keys[i]=$key
    if [[ ! ${hosts_by_key[$key]-} =~ $MANY_HOSTS ]]; then hosts_by_key[$key]=$(add_name "${hosts_by_key[$key]-}" "${finding_places[i]}"); fi
  done
  for i in "${!keys[@]}"; do
    key=${keys[i]} name=${finding_ids[i]}
    if [[ -n ${hosts_by_key[$key]} && ! ${hosts_by_key[$key]} =~ $MANY_HOSTS ]]; then name+=@${hosts_by_key[$key]// /}; fi
    # Any other subject would need quotes.
    if [[ ${finding_subjects[i]} =~ ^[A-Za-z0-9._/-]+$ ]]; then name+=:${finding_subjects[i]}; fi
    finding_messages[i]=${finding_messages[i]//"$FIXES_TAG"/ --fixes $name}
    finding_actions[i]=${finding_actions[i]//"$FIXES_TAG"/ --fixes $name}
    finding_alternatives[i]=${finding_alternatives[i]//"$FIXES_TAG"/ --fixes $name}
  done
}

# parse_verified: a mistyped name must not pass for a finding that is gone.
parse_verified() {
  [[ $verified =~ ^([a-z-]+)(@([A-Za-z0-9.,_-]+))?(:(.+))?$ ]] || return 1
  verified_id=${BASH_REMATCH[1]} verified_hosts=${BASH_REMATCH[3]//,/ } verified_subject=${BASH_REMATCH[5]}
  for host in $verified_hosts; do
    if [[ " $masters $workers " != *" $host "* ]]; then return 1; fi
  done
  grep -qE "found $verified_id \"[$](RANK|rank)" "$0"
}
# is_on_verified_host INDEX: whether this finding names a host of the verified one.
is_on_verified_host() {
  local one
  for one in $verified_hosts; do
    if [[ ", ${finding_places[$1]}, " = *", $one, "* ]]; then return 0; fi
  done
  return 1
}
# is_verified_finding INDEX: whether this is the finding that was to be repaired.
is_verified_finding() {
  [[ ${finding_ids[$1]} = "$verified_id" && ${verified_subject:-${finding_subjects[$1]}} = "${finding_subjects[$1]}" ]] &&
    { [[ -z $verified_hosts || -z ${finding_places[$1]} ]] || is_on_verified_host "$1"; }
}
# leaves_result_open INDEX: whether this finding says that the verified one may not have been looked for.
leaves_result_open() {
  local id=${finding_ids[$1]} severity=${finding_severities[$1]}
  if [ -n "${finding_places[$1]}" ] && ! is_on_verified_host "$1"; then return 1; fi
  # A problem whose only advice is to check again, such as a component that is starting, may still turn into the verified one.
  [[ $severity = unknown || ($severity = problem && ${finding_actions[$1]} = "$status_command") ]] ||
    [[ ($id = *-unchecked && $verified_id = "${id%unchecked}"*) || "${findings_by_rank[RANK_SPLIT_BRAIN]-} " = *" $1 "* ]]
}
# is_fully_checked: most checks of a host run only if it answers, and its etcd, its API server and its node work.
is_fully_checked() {
  local node
  node=$(if [ -n "$admin_master" ]; then grep -m 1 "^node $host|" "$work/$admin_master" || true; fi)
  # A worker that was removed has nothing left to check.
  if [[ -z $node && " $masters " != *" $host "* && -z ${answers[$host reached]-} ]]; then return 0; fi
  [[ -n ${answers[$host end]-} && -z ${answers[$host blank]-} && ${state[$host]-reachable} = reachable && ${answers[$host record]-} != changing ]] &&
    [[ ${answers[$host etcd]-} != silent && ${answers[$host api]-} != silent && ${answers[$host admin]-ok} = ok && ${node:-|True|} = *'|True|'* ]]
}

# check_repair: returns 0 if the finding is gone, 4 if it remains, and 5 if that is unknown. It prints the findings that decide.
check_repair() {
  local i remaining=() open=() is_open=''
  with_progress "$(tell 'Checking the cluster')" run_checks
  for host in $verified_hosts; do
    if [ -z "$is_other_cluster" ] && ! is_fully_checked; then is_open=yes; fi
  done
  if [ -z "$serving" ]; then is_open=yes; fi
  for i in $(sorted_findings); do
    if is_verified_finding "$i"; then
      remaining+=("$i")
    elif leaves_result_open "$i"; then
      open+=("$i") is_open=yes
    elif [ "${finding_severities[i]}" != note ] && { [ -z "$serving" ] || is_on_verified_host "$i"; }; then
      open+=("$i")
    fi
  done
  if [ "${#remaining[@]}" != 0 ]; then
    for i in "${remaining[@]}"; do print_group "$i"; done
    return 4
  elif [ -n "$is_open" ]; then
    for i in "${open[@]}"; do print_group "$i"; done
    return 5
  fi
}

# verify_repair: repeats the checks until the finding is gone. Logs name an error for another minute, and Pods take time to start.
verify_repair() {
  local result limit deadline pause=5 is_first=yes
  if ! parse_verified; then
    tell '%s is not the name of a finding. Copy it from the advice of status, where it follows --fixes' "$verified" >&2
    exit 5
  fi
  limit=$(at_least 180) deadline=$((SECONDS + limit))
  while :; do
    # Each round has its own answers. In the condition of an `if`, bash would continue after a command that fails.
    set +e
    (set -e; work=$(mktemp -d "$work/round.XXXXXX") check_repair) > "$work/result"
    result=$?
    set -e
    if [ "$result" = 0 ]; then tell 'ok    fixed: status no longer finds %s' "$verified" && return; fi
    if [ "$SECONDS" -ge "$deadline" ]; then break; fi
    if [ -n "$is_first" ]; then tell '      waiting: %s is not known to be gone. Checking again for at most %s s' "$verified" "$limit"; fi
    sleep "$pause"
    is_first='' pause=$((pause < 30 ? pause * 2 : pause))
  done
  cat "$work/result"
  if [ "$result" = 4 ]; then
    code=4
    tell 'The repair has not helped: status still finds %s.' "$verified" >&2
  else
    code=5
    tell 'The repair is not confirmed: status could not check %s. Run %s' "$verified" "$(runbook_command status "$folder")" >&2
  fi
}
