# --- what etcd reports about its members and its space

# Every member reports the same list and alarms. The output merges the duplicates.
check_members() {
  local alarms=${answers[$host alarms]-} size quota unused other
  if [ -z "${answers[$host end]-}" ] || [ "${answers[$host etcd]-}" = silent ] || [ -n "${answers[$host empty]-}" ]; then return; fi
  check_member_list
  case $alarms in
    *NOSPACE*) found etcd-quota-exceeded "$RANK_ETCD_BLOCKED" problem '' 'etcd has no space left and rejects writes. %s' "$(runbook free-space '' "$(tell 'Compact and defragment etcd')")" ;;
    *"memberID:${answers[$host member-id]-} alarm:CORRUPT"*)
      found etcd-member-corrupt "$RANK_ETCD_BLOCKED" problem "$host" 'etcd has found the data of this member corrupt, and rejects writes. Stop the member and clear the alarm: %s. Then replace it. %s' \
        "$(as_command "$(at "$host" '@stop_etcd@') && $(etcdctl_elsewhere 'alarm disarm')")" "$(replace_master)"
      ;;
    *[a-zA-Z]*)
      if ! is_alarm_of_a_master; then found etcd-alarm-stale "$RANK_ETCD_BLOCKED" problem '' 'etcd has an alarm that names none of the masters that answer: %s. If that member was replaced, clear it: %s' "$alarms" "$(etcdctl_at "${in_quorum[0]-$host}" 'alarm disarm')"; fi
      ;;
  esac
  read -r size quota <<< "${answers[$host size]-}" || true
  if [ -n "$quota" ] && [ $((size * 5)) -gt $((quota * 4)) ] && [[ $alarms != *NOSPACE* ]]; then
    found etcd-quota-low "$RANK_RUNNING_OUT" problem "$host" 'etcd uses %s MB of its %s MB quota. %s' "$size" "$quota" "$(runbook free-space '' "$(tell 'Compact and defragment etcd')")"
  elif [[ -n ${answers[$host unused-space]-} && -z ${answers[$host full]-} && $alarms != *NOSPACE* ]]; then
    read -r size unused <<< "${answers[$host unused-space]}"
    found etcd-mostly-unused "$RANK_OBSERVATION" note "$host" 'the etcd database has %s MB, and %s percent of it is unused. A new member copies all of it, and may time out. Shrink it: %s' "$size" "$unused" \
      "$(runbook free-space '' "$(tell 'Compact and defragment etcd')")"
  fi
}
is_alarm_of_a_master() {
  local other
  for other in $masters; do
    if [[ $alarms = *"memberID:${answers[$other member-id]-} "* ]]; then return 0; fi
  done
  return 1
}
# etcdctl_at HOST ARGUMENTS: the command that runs etcdctl against the member of a host.
etcdctl_at() {
  at "$1" "${answers[$1 etcdctl]:-etcdctl} --endpoints=https://$(address_of "$1"):@port@ @credentials@ $2"
}
# etcdctl_elsewhere ARGUMENTS: the same command for another host's member, if there is one.
etcdctl_elsewhere() {
  local other
  for other in "${in_quorum[@]}"; do
    if [ "$other" != "$host" ]; then etcdctl_at "$other" "$1" && return; fi
  done
  etcdctl_at "$host" "$1"
}
# The members that are not planned, do not vote, or have never started.
check_member_list() {
  local id status name url is_learner place other planned what
  declare -A master_at=()
  for other in $masters; do master_at[$(address_of "$other" || echo -)]=$other; done
  while IFS=, read -r id status name url _ is_learner; do
    place=${url# https://} name=${name# }
    place=${place%:*}
    planned=${master_at[${place:-none}]-}
    if [[ -n $planned && $planned = "$name" && $status$is_learner$url = " started false https://$place:@peer_port@" ]]; then continue; fi
    if [[ -n $name && -n ${answers[$name end]-} && -z $lock_holder$unfinished && " $masters " = *" $name "* && $place != *[a-z]* ]] && has_wrong_url; then continue; fi
    case $status$is_learner in
      ' started false') what=$(tell 'a voting member') ;;
      ' started true') what=$(tell 'a learner, which does not vote and keeps other masters from joining') ;;
      *true) what=$(tell 'a learner that has never started, and keeps other masters from joining') ;;
      *) what=$(tell 'a voting member that has never started, and counts against the quorum') ;;
    esac
    if [[ -n $planned && $status$is_learner = ' started false' ]]; then continue; fi
    if [ -n "$lock_holder$unfinished" ]; then
      found etcd-member-changing "$RANK_DEGRADED" problem '' 'etcd member %s at %s is %s. %s has not finished: let it finish, or run it again' "$id" "$place" "$what" "${lock_holder:-$unfinished}"
    elif [ -n "$planned" ]; then
      found etcd-member-joining "$RANK_DEGRADED" problem "$planned" 'its etcd member is %s. If it is joining, wait two minutes. Otherwise: %s' "$what" "$(for_host "$planned" replace_master)"
    elif [ -n "$name" ] && grep -q "^node $name|True|" "$work/$host"; then
      found etcd-member-on-unplanned-node "$RANK_DEGRADED" problem '' 'etcd has a member on the node %s, which is not a master in your program. Add it to the program, or remove it: %s' "$name" "$(runbook scale-masters '' "$(remove_member)")"
    else
      found etcd-member-unplanned "$RANK_UNPLANNED_MEMBER" problem '' 'etcd member %s at %s is not in your program. It is %s. %s' "$id" "$place" "$what" "$(for_host '' describe_surviving_data)$(tell 'Remove it: %s' "$(remove_member)")"
    fi
    set_subject "$id"
  done < <(lines_of "$host" member)
}
wrong_url=''
# A master keeps its data and its vote if only its address in the member list is wrong.
has_wrong_url() {
  local address right
  address=$(address_of "$name") && right=https://$address:@peer_port@
  # A program may name a host by a DNS name that the certificates lack.
  if [[ $address = *[a-z]* || ${url# } = "$right" || ${answers[$name member-id]:+$(printf %x "${answers[$name member-id]}")} != "$id" ]]; then return 1; fi
  grep -qx "connects $address @peer_port@ ok" "$work/$name" || return 1
  # One member is changed at a time.
  if [ "${wrong_url:=$name}" != "$name" ]; then return; fi
  found etcd-peer-url-wrong "$RANK_ETCD_PEER_URL" problem "$name" 'the other etcd members look for it at %s, and would lose it at its next restart. Correct that: %s' "${url# }" "$(etcdctl_at "${in_quorum[0]-$host}" "member update $id --peer-urls=$right")"
}
remove_member() { runbook remove-etcd-member "--id $id" "$(etcdctl_at "${in_quorum[0]-$host}" "member remove $id")"; }
