# --- masters that are lost, slow or cut off

# Members wait for each other, so one slow disk slows all of them. That can explain a member that does not answer, but not a broken
# file, so the finding comes later if all members answer.
check_speed() {
  local slow=() most=0 seconds rank=$RANK_CLUSTER_SERVICES
  slowest=''
  for host in $masters; do
    if [ "${answers[$host etcd]-silent}" = silent ]; then rank=$RANK_ETCD_STALLED; fi
    if [ -z "${answers[$host slow]-}" ]; then continue; fi
    slow+=("$host")
    if [ "${answers[$host slow]}" -gt "$most" ]; then most=${answers[$host slow]} slowest=$host; fi
  done
  if [ -z "$slowest" ]; then return; fi
  printf -v seconds '%d.%02d' $((most / 1000)) $((most % 1000 / 10))
  if [ "${#slow[@]}" = 1 ]; then
    found etcd-slow "$rank" problem "$slowest" 'etcd takes %s s to respond or write. Is the disk slow or the host overloaded? Check with %s' "$seconds" "$(at "$slowest" 'vmstat 1 5')"
  else
    found etcd-slow "$rank" problem '' 'etcd is slow on %s: it takes up to %s s to respond or write. Do their disks share storage? Is a host overloaded? Check with %s' "${slow[*]}" "$seconds" "$(at "$slowest" 'vmstat 1 5')"
  fi
}

# The advice for a lost master depends on whether etcd has a quorum.
check_etcd() {
  local unreachable=() broken=() waiting=() removed=() others='' lost total=${#state[@]}
  serving=''
  for host in $masters; do
    if [ -n "${answers[$host empty]-}" ]; then others=yes && continue; fi
    case ${state[$host]}/${answers[$host etcd]-} in
      */leader | */member) serving=yes in_quorum+=("$host") && continue ;;
      reachable/) serving=yes && continue ;;
    esac
    if is_removed_member; then removed+=("$host") && continue; fi
    case ${state[$host]}/${answers[$host etcd]-} in
      unreachable/*) unreachable+=("$host") ;;
      reachable/silent)
        if [ -n "${answers[$host read-only]-}${answers[$host blank]-}" ]; then
          broken+=("$host")
        elif [ -n "${answers[$host stopped-etcd]-}" ] && ! is_starting etcd; then
          broken+=("$host")
        else
          waiting+=("$host")
        fi
        ;;
      *) others=yes ;;
    esac
  done
  lost=$((${#unreachable[@]} + ${#broken[@]}))
  if [ -z "$serving$others" ] && [ $((lost * 2)) -ge "$total" ]; then
    check_lost_majority
    return
  fi
  for host in "${removed[@]}"; do
    found etcd-member-removed "$RANK_LOST_MASTER" problem "$host" 'this master is no longer an etcd member. With its old disk it could form the old cluster again, so keep it powered off until the runbook asks for the host. %s' "$(advise_replacement)"
  done
  for host in "${unreachable[@]}"; do
    found master-unreachable "$RANK_LOST_MASTER" unknown '' '%s does not answer: %s. If it is off, power it on and it will recover within five minutes. %s' "$host" "${ssh_errors[$host]}" "$(advise_replacement "$(tell 'Lost permanently?') ")"
  done
  for host in "${broken[@]}"; do found etcd-down "$RANK_LOST_MASTER" problem "$host" '%s %s' "$(describe_stopped_etcd)" "$(advise_replacement)"; done
  # Without a quorum, the remaining members cannot answer, and need no finding of their own.
  if [ -z "$serving" ] && { [ -n "$others" ] || [ "$lost" != 0 ]; }; then return; fi
  for host in "${waiting[@]}"; do
    if [ -n "${answers[$host stopped-etcd]-}" ]; then report_starting etcd && continue; fi
    # The cause has been reported.
    if [ -n "${blocked[$host]-}" ]; then continue; fi
    if is_young etcd; then report_starting etcd && continue; fi
    found etcd-hung "$RANK_COMPONENT_STATE" problem "$host" 'etcd is running but does not answer%s. %s' "$(error_suffix etcd)" "$(restart_or etcd 'pkill -KILL -x etcd' "$(put_back etcd)")"
  done
}
# has_member MASTER OTHER: whether the first master's etcd member list includes the other.
has_member() {
  case " ${answers[$1 members]-} " in *" $(address_of "$2") "*) ;; *) return 1 ;; esac
}
# is_removed_member: whether the working masters no longer list the host as a member, as after recover-quorum.
# Members whose URLs have DNS names cannot be compared.
is_removed_member() {
  local other
  for other in $masters; do
    if [ -z "${answers[$other empty]-}" ] && has_member "$other" "$other" && ! has_member "$other" "$host"; then return 0; fi
  done
  return 1
}
# describe_stopped_etcd: why etcd is not running on the host, and what to check before replacing it.
describe_stopped_etcd() {
  local last=${answers[$host last-error-etcd]-}
  if [ -n "${answers[$host blank]-}" ]; then
    tell 'this host is a new machine, without the files and the data of a master.'
  elif [ -n "${answers[$host read-only]-}" ]; then
    tell 'etcd is not running because %s is read-only. The kernel does this when a disk fails. Reboot the host once. If it is still read-only, replace the disk or the machine.' "${answers[$host read-only]}"
  elif [ -n "${answers[$host runbook-stopped-etcd]-}" ]; then
    tell 'etcd is not running: %s. If that runbook did not finish, run the same command again. If the runbook was recover-quorum and it finished, replace this master.' "$last"
  else
    tell 'etcd is not running%s. Is its data or disk damaged?' "$(error_suffix etcd)"
  fi
}
# advise_replacement [QUESTION]: the advice for a permanently lost host. Replacing it is advised only if etcd works without it.
advise_replacement() {
  local question=${1-} several='@may_lose_more@' also='' other
  # If the cluster can survive several lost masters, the runbook needs all their names.
  if [ -n "$several" ]; then
    for other in "${unreachable[@]}" "${broken[@]}"; do
      if [ "$other" != "$host" ]; then also="$also,$other"; fi
    done
  fi
  if [ -n "$also" ]; then question="$(tell 'Are this master and %s lost permanently?' "${also#,}") "; fi
  if [ -z "$serving" ]; then
    tell 'Check again when the others are healthy: %s' "$status_command"
  elif [ "$host" = '@arbiter@' ]; then
    echo "$(describe_surviving_data)$question$(runbook replace-arbiter '' "$(by_hand)")"
  else
    echo "$(describe_surviving_data)$question$(runbook replace-master "--dead $host${also:+ --lost ${also#,}}" "$(by_hand)")"
  fi
}
# Shows that replacing the host is safe: the other members have a quorum and the data.
describe_surviving_data() {
  local other survivors=() revision=''
  for other in "${in_quorum[@]}"; do
    if [ "$other" != "$host" ]; then survivors+=("$other") revision=${answers[$other revision]-?}; fi
  done
  if [ "${#survivors[@]}" != 0 ]; then echo "$(tell 'The data is safe on %s (revision %s).' "${survivors[*]}" "$revision") "; fi
}
# The advice to replace the host, for a problem that is found after check_etcd, or before it has run.
replace_master() {
  local other unreachable=() broken=() in_quorum=() serving=''
  for other in $masters; do
    if [ "$other" = "$host" ] || [ -n "${answers[$other empty]-}" ]; then continue; fi
    case ${answers[$other etcd]-}/${answers[$other api]-} in leader/* | member/*) in_quorum+=("$other") serving=yes ;; /ready) serving=yes ;; esac
  done
  # The host may be the one that keeps the quorum.
  if [ "${#in_quorum[@]}" != 0 ] && [ $((${#in_quorum[@]} * 2)) -le "$(wc -w <<< "$masters")" ]; then serving=''; fi
  if [ "$masters" = "$host" ]; then by_hand; else advise_replacement; fi
}
by_hand() { tell 'Follow the documentation of your release'; }
# restore_backup [INSTALLER]: the commands that restore the newest backup. The installer first sets up empty masters.
restore_backup() {
  local snapshot commands
  snapshot=$(last_backup)
  if [ -e "$folder/fetch-backup.sh" ]; then
    printf '%s ' "$(tell '%s downloads the newest off-cluster copy, and prints its path, SNAPSHOT.' "$(plain_runbook fetch-backup)")"
    if [ -n "$snapshot" ]; then printf '%s ' "$(tell 'Use %s instead if that is newer.' "$snapshot")"; fi
    snapshot=SNAPSHOT
  fi
  if [ -z "${1-}" ]; then tagged_runbook restore-cluster "--snapshot ${snapshot:-FILE}" && return; fi
  # These must work without Node, so the tag is kept apart from the script's path.
  commands="${RUNBOOK_TAG}restore-cluster$RUNBOOK_TAG../$1 --create-cluster $masters && ./restore-cluster.sh --snapshot ${snapshot:-SNAPSHOT}$FIXES_TAG && ./status.sh"
  tell '%s in the project folder installs the masters and restores the data. Without Node: %s' "$(as_command "npx kvorum restore ${snapshot:-SNAPSHOT}")" "$(as_command "$commands")"
}
restore_on_new_masters() { restore_backup '@installer@'; }
check_lost_majority() {
  local what='' survivor='' newest=0 readable='' last advice severity=problem
  last=$(last_backup)
  if [ "${#unreachable[@]}" != 0 ]; then severity=unknown; fi
  if [ "${#unreachable[@]}" = "$total" ]; then
    host=${unreachable[0]}
    found all-masters-unreachable "$RANK_LOST_MASTER" unknown '' 'no master answers: %s. Check your own network. If they are off, power them on and the cluster will recover within five minutes. If they are lost permanently, set up new ones, then %s' "${ssh_errors[$host]}" "$(restore_on_new_masters)"
    return
  fi
  # Prefer the running member with the newest data to a stopped one. A host with a failed disk cannot be the survivor.
  for host in "${waiting[@]}" "${broken[@]}"; do
    if [ "$host" = '@arbiter@' ] || [ -n "${answers[$host blank]-}" ]; then continue; fi
    if [ -n "${answers[$host read-only]-}" ]; then readable=$host && continue; fi
    if [ -z "$survivor" ] || [ "${answers[$host progress]:-0}" -gt "$newest" ]; then survivor=$host newest=${answers[$host progress]:-0}; fi
  done
  if [ -z "$survivor$readable" ] && [ "${#waiting[@]}" = 0 ]; then
    for host in "${broken[@]}"; do
      if [ -z "${answers[$host kept-data]-}" ]; then continue; fi
      found etcd-data-lost "$RANK_LOST_MASTER" "$severity" '' 'the masters that answer are new machines, but the etcd disk of %s still has data. To recover from it, run: %s' "$host" "$(as_command 'npx kvorum restore --from-disk')"
      return
    done
    found etcd-data-lost "$RANK_LOST_MASTER" "$severity" '' 'no master that answers has etcd data. If you can, power on another one. If all are lost permanently: %s' "$(restore_on_new_masters)"
    return
  fi
  if [ "$total" = 1 ] && [ -n "$survivor" ]; then
    host=$survivor
    # If only the WAL is damaged, the database is newer than any backup.
    if [ -z "$last" ] || [[ ${answers[$host last-error-etcd]-} =~ walpb|wal:|WAL ]]; then
      advice=$(tell 'Its database may still be readable, but may lack the last writes. Save it: %s. Then %s' "$(as_command "$(at "$host" 'cat @data_dir@/member/snap/db') > etcd.db")" "$(tagged_runbook restore-cluster '--snapshot etcd.db')")
    else
      advice=$(restore_backup)
    fi
    found etcd-down "$RANK_LOST_MASTER" problem "$host" '%s %s' "$(describe_stopped_etcd)" "$advice"
    return
  fi
  for host in "${unreachable[@]}"; do what="$what, $(tell '%s does not answer (%s)' "$host" "${ssh_errors[$host]}")"; done
  for host in "${broken[@]}"; do what="$what, $(tell 'etcd is not running on %s%s' "$host" "$(error_suffix etcd)")"; done
  if [ -n "$survivor" ] && [ "${#broken[@]}" = 0 ]; then
    advice="$(tell 'All lost permanently?') $(runbook recover-quorum '' "$(by_hand)")"
  elif [ -n "$survivor" ]; then
    advice="$(tell 'All lost permanently, and can you accept losing the last writes?') $(runbook recover-quorum "--survivor $survivor" "$(by_hand)")"
  elif [ "${#waiting[@]}" != 0 ]; then
    # It only saves the data, for a new cluster.
    advice="$(tell 'All lost permanently?') $(if [ -e "$folder/back-up-arbiter.sh" ]; then plain_runbook back-up-arbiter; else by_hand; fi)"
  else
    advice=$(tell 'All lost permanently? The disk of %s can still be read. Save its data: %s. Then set up new masters, and %s' "$readable" "$(as_command "$(at "$readable" "cat ${answers[$readable read-only]}/member/snap/db") > etcd.db")" "$(tagged_runbook restore-cluster '--snapshot etcd.db')")
  fi
  found quorum-lost "$RANK_LOST_MASTER" "$severity" '' 'etcd has no quorum: %s. If you can, power on or repair one of them, and the cluster will recover within five minutes. %s' "${what#, }" "$advice"
}

# Whether the host reaches the other members, or the other API servers.
check_peers() {
  local order=${answers[$host peers]-} other
  if [ -z "${answers[$host end]-}" ] || [ "${answers[$host etcd]-}" = silent ]; then return; fi
  if [ -n "${answers[$host silent-member]-}" ]; then
    # A problem on that host itself is already reported.
    for other in $masters; do
      if [ "${answers[$host silent-member]}" = "$(address_of "$other")" ] && [ "${state[$other]}" = reachable ] && [ "${answers[$other etcd]-}" != silent ]; then
        report_unreachable_peer etcd
      fi
    done
  elif [ -n "${answers[$host silent-api]-}" ]; then
    other=${answers[$host silent-api]}
    if [ "${state[$other]-}" = reachable ] && [ "${answers[$other api]-}" = ready ]; then report_unreachable_peer "$(tell 'API server')"; fi
  else
    case $order in
      yes | slow | 'no: '*) ;;
      *) found peers-unchecked "$RANK_UNCHECKED" unknown '' '%s did not report the state of the masters. Run again: %s' "$host" "$status_command" ;;
    esac
  fi
}
# report_unreachable_peer COMPONENT: the host cannot reach a component that is running on `other`.
report_unreachable_peer() {
  if [ -z "$slowest${blocked[$host]-}" ]; then
    found peer-unreachable "$RANK_BETWEEN_MASTERS" problem '' '%s cannot reach the %s on %s, which is running. %s' "$host" "$1" "$other" "$(unblock_or_inspect "$host" "$other")"
  fi
}
