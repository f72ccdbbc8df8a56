# --- masters that are lost, slow or cut off

# Members wait for each other, so that one slow disk is felt on all. API servers are silent now and then, too. It explains a member that
# is silent, but no broken file: while all members answer, it comes after those.
check_speed() {
  local slow=() most=0 seconds rank=73
  slowest=''
  for host in $masters; do
    if [ "${said[$host etcd]-silent}" = silent ]; then rank=57; fi
    if [ -z "${said[$host slow]-}" ]; then continue; fi
    slow+=("$host")
    if [ "${said[$host slow]}" -gt "$most" ]; then most=${said[$host slow]} slowest=$host; fi
  done
  if [ -z "$slowest" ]; then return; fi
  printf -v seconds '%d.%02d' $((most / 1000)) $((most % 1000 / 10))
  if [ "${#slow[@]}" = 1 ]; then
    found etcd-slow "$rank" 4 "$slowest" 'etcd takes %s s to respond or write. Is the disk slow or the host overloaded? Check with %s' "$seconds" "$(at "$slowest" 'vmstat 1 5')"
  else
    found etcd-slow "$rank" 4 '' 'etcd is slow on %s: it takes up to %s s to respond or write. Do their disks share storage? Is a host overloaded? Check with %s' "${slow[*]}" "$seconds" "$(at "$slowest" 'vmstat 1 5')"
  fi
}

# Whether etcd has its majority decides what a lost master needs.
check_etcd() {
  local gone=() broken=() waits=() given_up=() others='' lost whole=${#state[@]}
  serving=''
  for host in $masters; do
    if [ -n "${said[$host empty]-}" ]; then others=yes && continue; fi
    case ${state[$host]}/${said[$host etcd]-} in
      */leader | */member) serving=yes safe+=("$host") && continue ;;
      answers/) serving=yes && continue ;;
    esac
    if is_given_up; then given_up+=("$host") && continue; fi
    case ${state[$host]}/${said[$host etcd]-} in
      gone/*) gone+=("$host") ;;
      answers/silent)
        if [ -n "${said[$host read-only]-}${said[$host blank]-}" ]; then
          broken+=("$host")
        elif [ -n "${said[$host stopped-etcd]-}" ] && ! starts etcd; then
          broken+=("$host")
        else
          waits+=("$host")
        fi
        ;;
      *) others=yes ;;
    esac
  done
  lost=$((${#gone[@]} + ${#broken[@]}))
  if [ -z "$serving$others" ] && [ $((lost * 2)) -ge "$whole" ]; then
    check_lost_majority
    return
  fi
  for host in "${given_up[@]}"; do
    found etcd-member-removed 60 4 "$host" 'this master is no longer an etcd member. With its old disk it could form the old cluster again, so keep it powered off until the runbook asks for the host. %s' "$(for_good)"
  done
  for host in "${gone[@]}"; do
    found master-unreachable 60 5 '' '%s does not answer: %s. If it is off, power it on and it will recover within five minutes. %s' "$host" "${why[$host]}" "$(for_good "$(tell 'Lost permanently?') ")"
  done
  for host in "${broken[@]}"; do found etcd-down 60 4 "$host" '%s %s' "$(why_broken)" "$(for_good)"; done
  # Without a majority the others wait for those that are lost.
  if [ -z "$serving" ] && { [ -n "$others" ] || [ "$lost" != 0 ]; }; then return; fi
  for host in "${waits[@]}"; do
    if [ -n "${said[$host stopped-etcd]-}" ]; then wait_for etcd && continue; fi
    # The cause has been reported.
    if [ -n "${blocked[$host]-}" ]; then continue; fi
    if is_young etcd; then wait_for etcd && continue; fi
    found etcd-hung 62 4 "$host" 'etcd is running but does not answer%s. %s' "$(words etcd)" "$(restart_or etcd 'pkill -KILL -x etcd' "$(put_back etcd)")"
  done
}
# knows MASTER OTHER: whether the etcd of a master has the other one among its members.
knows() {
  case " ${said[$1 members]-} " in *" $(address_of "$2") "*) ;; *) return 1 ;; esac
}
# is_given_up: whether the masters that work have gone on without the host, as after recover-quorum. Members that are known by names and not by
# addresses cannot be compared.
is_given_up() {
  local other
  for other in $masters; do
    if [ -z "${said[$other empty]-}" ] && knows "$other" "$other" && ! knows "$other" "$host"; then return 0; fi
  done
  return 1
}
# why_broken: why etcd is not running on the host, and the question that decides.
why_broken() {
  local last=${said[$host words-etcd]-}
  if [ -n "${said[$host blank]-}" ]; then
    tell 'this host is a new machine, without the files and the data of a master.'
  elif [ -n "${said[$host read-only]-}" ]; then
    tell 'etcd is not running because %s is read-only. The kernel does this when a disk fails. Reboot the host once. If it is still read-only, replace the disk or the machine.' "${said[$host read-only]}"
  elif [ -n "${said[$host runbook-stopped-etcd]-}" ]; then
    tell 'etcd is not running: %s. If that runbook did not finish, run the same command again. If the runbook was recover-quorum and it finished, replace this master.' "$last"
  else
    tell 'etcd is not running%s. Is its data or disk damaged?' "$(words etcd)"
  fi
}
# for_good [QUESTION]: what to do about a host that does not come back. Nobody gives one up before etcd works without it.
for_good() {
  local question=${1-} several='@may_lose_more@' also='' other
  # Where several may be lost, the runbook has to know all of them.
  if [ -n "$several" ]; then
    for other in "${gone[@]}" "${broken[@]}"; do
      if [ "$other" != "$host" ]; then also="$also,$other"; fi
    done
  fi
  if [ -n "$also" ]; then question="$(tell 'Are this master and %s lost permanently?' "${also#,}") "; fi
  if [ -z "$serving" ]; then
    tell 'Check again when the others are healthy: %s' ./status.sh
  elif [ "$host" = '@arbiter@' ]; then
    echo "$(where_data_is)$question$(runbook replace-arbiter '' "$(by_hand)")"
  else
    echo "$(where_data_is)$question$(runbook replace-master "--dead $host${also:+ --lost ${also#,}}" "$(by_hand)")"
  fi
}
# The evidence for giving up the host: the other members that have a quorum, and the data.
where_data_is() {
  local other keepers=() revision=''
  for other in "${safe[@]}"; do
    if [ "$other" != "$host" ]; then keepers+=("$other") revision=${said[$other revision]-?}; fi
  done
  if [ "${#keepers[@]}" != 0 ]; then echo "$(tell 'The data is safe on %s (revision %s).' "${keepers[*]}" "$revision") "; fi
}
# The advice to replace the host, for a problem that is found after check_etcd, or before it has run.
replace_master() {
  local other gone=() broken=() safe=() serving=''
  for other in $masters; do
    if [ "$other" = "$host" ] || [ -n "${said[$other empty]-}" ]; then continue; fi
    case ${said[$other etcd]-}/${said[$other api]-} in leader/* | member/*) safe+=("$other") serving=yes ;; /ready) serving=yes ;; esac
  done
  # The host may be the one that keeps the quorum.
  if [ "${#safe[@]}" != 0 ] && [ $((${#safe[@]} * 2)) -le "$(wc -w <<< "$masters")" ]; then serving=''; fi
  if [ "$masters" = "$host" ]; then by_hand; else for_good; fi
}
by_hand() { tell 'Follow the documentation of your release'; }
# restore_backup [INSTALLER]: the commands that restore the newest backup. The installer first sets up empty masters.
restore_backup() {
  local snapshot commands
  snapshot=$(last_backup)
  if [ -e "$folder/fetch-backup.sh" ]; then
    printf '%s ' "$(tell '%s downloads the newest off-cluster copy, and prints its path, SNAPSHOT.' "$(runbook_command fetch-backup)")"
    if [ -n "$snapshot" ]; then printf '%s ' "$(tell 'Use %s instead if that is newer.' "$snapshot")"; fi
    snapshot=SNAPSHOT
  fi
  if [ -z "${1-}" ]; then runbook_command restore-cluster "--snapshot ${snapshot:-FILE}" && return; fi
  commands="../$1 --create-cluster $masters && $(runbook_command restore-cluster "--snapshot ${snapshot:-SNAPSHOT}") && ./status.sh"
  tell '%s in the project folder installs the masters and restores the data. Without Node: %s' "npx kvorum restore ${snapshot:-SNAPSHOT}" "$commands"
}
restore_on_new_masters() { restore_backup '@installer@'; }
check_lost_majority() {
  local what='' left='' newest=0 readable='' last cure all=4
  last=$(last_backup)
  if [ "${#gone[@]}" != 0 ]; then all=5; fi
  if [ "${#gone[@]}" = "$whole" ]; then
    host=${gone[0]}
    found all-masters-unreachable 60 5 '' 'no master answers: %s. Check your own network. If they are off, power them on and the cluster will recover within five minutes. If they are lost permanently, set up new ones, then %s' "${why[$host]}" "$(restore_on_new_masters)"
    return
  fi
  # The data of a running member with the newest ones are kept, before those of one that does not run. Nothing can be restored to a failed disk.
  for host in "${waits[@]}" "${broken[@]}"; do
    if [ "$host" = '@arbiter@' ] || [ -n "${said[$host blank]-}" ]; then continue; fi
    if [ -n "${said[$host read-only]-}" ]; then readable=$host && continue; fi
    if [ -z "$left" ] || [ "${said[$host progress]:-0}" -gt "$newest" ]; then left=$host newest=${said[$host progress]:-0}; fi
  done
  if [ -z "$left$readable" ] && [ "${#waits[@]}" = 0 ]; then
    found etcd-data-lost 60 "$all" '' 'no master that answers has etcd data. If you can, power on another one. If all are lost permanently: %s' "$(restore_on_new_masters)"
    return
  fi
  if [ "$whole" = 1 ] && [ -n "$left" ]; then
    host=$left
    # Where only the log is damaged, the database is newer than any backup.
    if [ -z "$last" ] || [[ ${said[$host words-etcd]-} =~ walpb|wal:|WAL ]]; then
      cure=$(tell 'Its database may still be readable, but may lack the last writes. Save it: %s. Then %s' "$(at "$host" 'cat @data_dir@/member/snap/db') > etcd.db" "$(runbook_command restore-cluster '--snapshot etcd.db')")
    else
      cure=$(restore_backup)
    fi
    found etcd-down 60 4 "$host" '%s %s' "$(why_broken)" "$cure"
    return
  fi
  for host in "${gone[@]}"; do what="$what, $(tell '%s does not answer (%s)' "$host" "${why[$host]}")"; done
  for host in "${broken[@]}"; do what="$what, $(tell 'etcd is not running on %s%s' "$host" "$(words etcd)")"; done
  if [ -n "$left" ] && [ "${#broken[@]}" = 0 ]; then
    cure="$(tell 'All lost permanently?') $(runbook recover-quorum '' "$(by_hand)")"
  elif [ -n "$left" ]; then
    cure="$(tell 'All lost permanently, and can you accept losing the last writes?') $(runbook recover-quorum "--survivor $left" "$(by_hand)")"
  elif [ "${#waits[@]}" != 0 ]; then
    cure="$(tell 'All lost permanently?') $(runbook back-up-arbiter '' "$(by_hand)")"
  else
    cure=$(tell 'All lost permanently? The disk of %s can still be read. Save its data: %s. Then set up new masters, and %s' "$readable" "$(at "$readable" "cat ${said[$readable read-only]}/member/snap/db") > etcd.db" "$(runbook_command restore-cluster '--snapshot etcd.db')")
  fi
  found quorum-lost 60 "$all" '' 'etcd has no quorum: %s. If you can, power on or repair one of them, and the cluster will recover within five minutes. %s' "${what#, }" "$cure"
}

# Whether the host reaches the other members, or the other API servers.
check_peers() {
  local order=${said[$host order]-} other
  if [ -z "${said[$host end]-}" ] || [ "${said[$host etcd]-}" = silent ]; then return; fi
  if [ -n "${said[$host silent-member]-}" ]; then
    # A problem on that host itself is already reported.
    for other in $masters; do
      if [ "${said[$host silent-member]}" = "$(address_of "$other")" ] && [ "${state[$other]}" = answers ] && [ "${said[$other etcd]-}" != silent ]; then
        cut_off etcd
      fi
    done
  elif [ -n "${said[$host silent-api]-}" ]; then
    other=${said[$host silent-api]}
    if [ "${state[$other]-}" = answers ] && [ "${said[$other api]-}" = ready ]; then cut_off "$(tell 'API server')"; fi
  else
    case $order in
      yes | slow | 'no: '*) ;;
      *) found peers-unchecked 10 5 '' '%s did not report the state of the masters. Run again: %s' "$host" ./status.sh ;;
    esac
  fi
}
# cut_off WHAT: the host does not reach something on another one that works.
cut_off() {
  if [ -z "$slowest${blocked[$host]-}" ]; then
    found peer-unreachable 66 4 '' '%s cannot reach the %s on %s, which is running. %s' "$host" "$1" "$other" "$(unblock_or_inspect "$host" "$other")"
  fi
}
