# --- what the answers mean

folder=$(dirname "$0")
code=0
# found RANK CODE HOST TEXT VALUE...: a line of the verdict about a host, or about the cluster. It ends with what to do. The lowest rank is done
# first: it may be the reason of the others.
found() {
  local rank=$1 about=${3:+$3: }
  if [ "$code" != 5 ] && [ "$2" != 0 ]; then code=$2; fi
  shift 3
  echo "$rank ! $about$(tell "$@")" >> "$work/findings"
}
# runbook NAME ARGUMENTS OTHERWISE: the command of a runbook if it lies here, or what to do without it.
runbook() {
  if [ -e "$folder/$1.sh" ]; then echo "./$1.sh${2:+ $2}"; else echo "$3"; fi
}
# at HOST COMMAND [QUOTE]: as somebody types it who reaches the hosts in the same way as this script. In double quotes, $(...) runs here.
at() {
  local quote=${3:-"'"} command=$2 escaped="'\\''"
  if [ "$quote" = "'" ]; then command=${command//"$quote"/"$escaped"}; fi
  echo "${KVORUM_SSH:-ssh} $(address_of "$1" || echo "$1") $quote${said[$1 root]-}$command$quote"
}
# words PROGRAM: what it said last on the host.
words() {
  local last=${said[$host words-$1]-}
  echo "${last:+: $last}"
}
# last_of_ssh HOST: why nobody reaches it.
last_of_ssh() {
  grep -v '^ *$' "$work/ssh-$1" | tail -n 1 | sed -E -e 's/\r//' -e 's/^ssh: connect to host [^ ]+( port [0-9]+)?: //' -e 's/\.$//' || true
}
# is_refused SAID: whether the host may well work, and does not let us in.
is_refused() {
  case $1 in
    *denied* | *'erification failed'* | *resolve* | *sudo:* | *'not found'* | wrong-host:*) ;;
    *) return 1 ;;
  esac
}
# starts PROGRAM: whether a program that does not run was to start less than a minute ago. Waiting fixes neither a manifest that the kubelet
# cannot read nor a damaged log.
starts() {
  [ -n "${said[$host starting-$1]-}" ] && [[ ! ${said[$host words-$1]-} =~ manifests/|crc\ mismatch|failed\ to\ read\ WAL ]]
}
# wait_for PROGRAM
wait_for() {
  found 62 4 "$host" '%s has been starting for %s s. Wait a minute and check again: %s' "$1" "${said[$host starting-$1]}" ./status.sh
}

# What has its reason on the host itself is `explained`: it comes back when that is fixed.
declare -A state=()
check_master() {
  local last
  last=$(last_of_ssh "$host")
  state[$host]=unknown
  if ! address_of "$host" > /dev/null; then
    found 10 5 "$host" 'its address is unknown. Check that kubectl points to this cluster and works: %s' "${KVORUM_KUBECTL:-kubectl} get nodes"
  elif [ -z "${said[$host reached]-}" ]; then
    why[$host]=${last:-$(tell 'no output from ssh')}
    if is_refused "$last"; then
      found 10 5 '' '%s could not be checked: %s. The machine may be fine. Check your SSH key, your network and KVORUM_SSH. Try %s' "$host" "$last" "$(at "$host" true)"
    else
      state[$host]=gone
    fi
  elif [ -n "${said[$host stranger]-}" ]; then
    found 10 5 "$host" '%s' "${said[$host stranger]}"
  elif [ -z "${said[$host end]-}" ]; then
    found 10 5 '' 'the response from %s was cut off%s. Run again: %s' "$host" "${last:+: $last}" ./status.sh
  else
    state[$host]=answers
    check_reasons
    check_manifest
    check_programs
# @verdict@
  fi
}

# What can stop everything on a host, and is fixed there.
check_reasons() {
  local days=${said[$host days]-} copies=${said[$host copies]-} file day
  check_space
  if [ -n "${off[$host]-}" ]; then
    state[$host]=explained
    if [ "${off[$host]}" -gt 0 ]; then
      found 30 4 "$host" 'its clock is %s s ahead of the others. Correct it and check that time synchronization is running: %s' "${off[$host]}" "$(at "$host" "date -s @\$($right_time)" '"')"
    else
      found 30 4 "$host" 'its clock is %s s behind the others. Correct it and check that time synchronization is running: %s' "${off[$host]#-}" "$(at "$host" "date -s @\$($right_time)" '"')"
    fi
    # By such a clock nobody can tell which certificates have expired.
    return
  fi
  if [ -n "${said[$host ended]-}" ]; then
    state[$host]=explained
    read -r file day <<< "${said[$host ended]}"
    found 40 4 "$host" '%s expired on %s. %s' "$file" "$day" "$(renewal)"
  elif [ -z "$days" ]; then
    found 10 5 '' 'cannot read certificate expiry dates on %s. Is openssl installed? Check with %s' "$host" "$(at "$host" 'ls -l @pki@')"
  elif [ "$days" -lt 30 ]; then
    found 80 4 "$host" 'a certificate expires in %s days. %s' "$days" "$(renewal)"
  fi
  if [ -n "$copies" ]; then
    found 50 4 "$host" 'the kubelet also runs the manifest %s. If it is a stray copy, move it away: %s' "$copies" "$(repair "mv $copies /root/")"
  fi
}

check_space() {
  local place=${said[$host full]-} size file
  if [ -n "$place" ]; then
    state[$host]=explained
    if [ -n "${said[$host beside]-}" ]; then
      read -r size file <<< "${said[$host beside]}"
      found 20 4 "$host" 'the disk of %s is full. %s MB is used by %s, which is not etcd data. Copy it elsewhere if you need it, then remove it, and etcd will recover: %s' "$place" "$size" "$file" "$(at "$host" "rm -r $file")"
    elif [ -n "${said[$host alone]-}" ] && [ -n "${said[$host unused]-}" ]; then
      found 20 4 "$host" 'the disk of %s is full and has only etcd files. Do not remove them. More than half of the database is unused space: %s' "$place" "$(runbook free-space '' "$(tell 'Compact and defragment etcd')")"
    elif [ -n "${said[$host alone]-}" ]; then
      found 20 4 "$host" 'the disk of %s is full and has only etcd files. Do not remove them: only a larger disk helps. It needs the etcd quota (--quota-backend-bytes, default 2 GB) plus 1 GB. etcd then recovers automatically. Check with %s' "$place" "$(at "$host" "df -h $place")"
    else
      found 20 4 "$host" 'the disk of %s is full. Old journals are safe to delete. Then remove other unneeded files, and the host will recover: %s' "$place" "$(at "$host" "journalctl --vacuum-size=100M; du -xah $place") | sort -h | tail"
    fi
  elif [ -n "${said[$host little]-}" ]; then
    read -r size place <<< "${said[$host little]}"
    found 80 4 "$host" 'only %s MB are left for %s. Check with %s' "$size" "$place" "$(at "$host" 'du -xh --max-depth=3 /var') | sort -h | tail"
  elif [ -z "${said[$host space]-}" ]; then
    found 10 5 '' 'cannot read the free disk space on %s. Check with %s' "$host" "$(at "$host" df)"
  fi
}

# An etcd whose manifest is broken has its data, and needs no other machine.
check_manifest() {
  local last=${said[$host words-etcd]-}
  if [ "${state[$host]}" = answers ] && [ -n "${said[$host stopped-etcd]-}" ] && ! starts etcd && [[ $last = *manifests/* || $last = *flag* ]]; then
    state[$host]=explained
    found 55 4 "$host" 'etcd is not running: %s. Fix its manifest or unit file: %s' "$last" "$(put_back etcd)"
  fi
}

# The programs that serve nobody else, and those that do not depend on etcd.
check_programs() {
  local program
  if [ -n "${said[$host programs]-}" ]; then found 10 5 '' 'cannot list the processes on %s. Check with %s' "$host" "$(at "$host" 'ps aux')"; fi
  if [ -n "${said[$host kubelet-ended]-}" ]; then
    if [ -n "${said[$host stopped-kubelet]-}" ]; then state[$host]=explained; fi
    found 45 4 "$host" 'its kubelet certificate expired on %s. %s' "${said[$host kubelet-ended]}" "$(renewal)"
  elif [ -n "${said[$host stopped-kubelet]-}" ]; then
    state[$host]=explained
    found 45 4 "$host" 'the kubelet is not running%s. Start it: %s' "$(words kubelet)" "$(at "$host" 'systemctl restart kubelet')"
  fi
  for program in haproxy keepalived; do
    if [ -n "${said[$host stopped-$program]-}" ]; then
      found 70 4 "$host" '%s is not running%s. If its config is broken, restore the planned one: %s' "$program" "$(words "$program")" "$(repair "systemctl status $program")"
    fi
  done
  # Without an API server on their own host they end, too.
  if [ "${state[$host]}" = explained ] || [ "${said[$host api]-}" = silent ]; then return; fi
  for program in kube-controller-manager kube-scheduler; do
    if [ -z "${said[$host stopped-$program]-}" ]; then continue; fi
    if starts "$program"; then wait_for "$program" && continue; fi
    if [[ ${said[$host words-$program]-} = *[Ll]eaderelection' lost'* ]]; then
      found 85 4 "$host" '%s exited because it could not write to etcd. It restarts automatically within five minutes: %s' "$program" ./status.sh
      continue
    fi
    found 70 4 "$host" '%s is not running%s. If its manifest is broken or missing, restore the planned one: %s' "$program" "$(words "$program")" "$(put_back "$program")"
  done
}
# repair COMMAND: what puts the files of the host back as they are planned, or else what shows the broken one.
repair() {
  runbook repair-host "--node $host" "$(at "$host" "$1")"
}

check_api() {
  if [ "${state[$host]}" != answers ] || [ "${said[$host api]-}" != silent ] || [ "${said[$host etcd]-}" = silent ]; then return; fi
  if starts kube-apiserver; then wait_for kube-apiserver && return; fi
  if [[ ${said[$host words-kube-apiserver]-} = *'audit policy'* ]]; then
    found 65 4 "$host" 'the API server rejects its audit policy%s. %s' "$(words kube-apiserver)" "$(runbook repair-api-server "--master $host" "$(at "$host" 'grep audit-policy-file /etc/kubernetes/manifests/kube-apiserver.yaml')")"
  elif [ -n "${said[$host stopped-kube-apiserver]-}" ]; then
    found 65 4 "$host" 'the API server is not running%s. If its manifest is broken or missing, restore the planned one: %s' "$(words kube-apiserver)" "$(put_back kube-apiserver)"
  elif [ -n "$slowest" ]; then
    found 74 4 "$host" 'the API server is not ready%s. It may be waiting for etcd. Check again when etcd is healthy: %s' "$(words kube-apiserver)" ./status.sh
  else
    found 65 4 "$host" 'the API server is not ready%s. It recovers automatically: wait a minute, then %s' "$(words kube-apiserver)" ./status.sh
  fi
}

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
    found "$rank" 4 "$slowest" 'etcd takes %s s to respond or write. Is the disk slow or the host overloaded? Check with %s' "$seconds" "$(at "$slowest" 'vmstat 1 5')"
  else
    found "$rank" 4 '' 'etcd is slow on %s: it takes up to %s s to respond or write. Do their disks share storage? Is a host overloaded? Check with %s' "${slow[*]}" "$seconds" "$(at "$slowest" 'vmstat 1 5')"
  fi
}

# Whether etcd has its majority decides what a lost master needs.
check_etcd() {
  local gone=() broken=() waits=() given_up=() others='' lost whole=${#state[@]}
  serving=''
  if two_clusters; then return; fi
  for host in $masters; do
    case ${state[$host]}/${said[$host etcd]-} in
      */leader | */member | answers/) serving=yes && continue ;;
    esac
    if is_given_up; then given_up+=("$host") && continue; fi
    case ${state[$host]}/${said[$host etcd]-} in
      gone/*) gone+=("$host") ;;
      answers/silent)
        if [ -n "${said[$host read-only]-}" ]; then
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
    found 60 4 "$host" 'this master is no longer an etcd member. With its old disk it could form the old cluster again: keep it powered off until prompted by %s' "$(for_good)"
  done
  for host in "${gone[@]}"; do
    found 60 5 '' '%s does not answer: %s. If it is off, power it on and it will recover. %s' "$host" "${why[$host]}" "$(for_good "$(tell 'Lost permanently?') ")"
  done
  for host in "${broken[@]}"; do found 60 4 "$host" '%s %s' "$(why_broken)" "$(for_good)"; done
  # Without a majority the others wait for those that are lost.
  if [ -z "$serving" ] && { [ -n "$others" ] || [ "$lost" != 0 ]; }; then return; fi
  for host in "${waits[@]}"; do
    if [ -n "${said[$host stopped-etcd]-}" ]; then wait_for etcd && continue; fi
    found 62 4 "$host" 'etcd is running but does not answer%s. It recovers automatically: wait a minute, then %s' "$(words etcd)" ./status.sh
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
    if knows "$other" "$other" && ! knows "$other" "$host"; then return 0; fi
  done
  return 1
}
# two_clusters: after recover-quorum, two masters with their old disks are the old cluster, and both clusters take writes.
two_clusters() {
  local one other
  for one in $masters; do
    for other in $masters; do
      if [ "${said[$one members]-}" = "${said[$other members]-}" ]; then continue; fi
      if knows "$one" "$one" && knows "$other" "$other" && ! knows "$one" "$other" && ! knows "$other" "$one"; then
        found 20 4 '' 'split brain: %s and %s belong to different etcd clusters, and both accept writes. Power off every master except the one that recover-quorum kept, then %s' "$one" "$other" ./status.sh
        return
      fi
    done
  done
  return 1
}
# why_broken: why etcd is not running on the host, and the question that decides.
why_broken() {
  local last=${said[$host words-etcd]-}
  if [ -n "${said[$host read-only]-}" ]; then
    tell 'etcd is not running because %s is read-only. The kernel does this when a disk fails. Reboot the host once. If it is still read-only, replace the disk or the machine and run:' "${said[$host read-only]}"
  elif [ -n "${said[$host runbook-stopped-etcd]-}" ]; then
    tell 'etcd is not running: %s. If that runbook did not finish, run the same command again. If the runbook was recover-quorum and it finished, run:' "$last"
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
    echo "$question$(runbook replace-arbiter '' "$(by_hand)")"
  else
    echo "$question$(runbook replace-master "--dead $host${also:+ --lost ${also#,}}" "$(by_hand)")"
  fi
}
by_hand() { tell 'Follow the documentation of your release'; }
check_lost_majority() {
  local what='' left='' newest=0 readable='' last cure all=4
  last=$(last_backup)
  if [ "${#gone[@]}" != 0 ]; then all=5; fi
  if [ "${#gone[@]}" = "$whole" ]; then
    host=${gone[0]}
    found 60 5 '' 'no master answers: %s. Check your own network. If they are off, power them on and the cluster will recover. If they are lost permanently, set up new ones, then %s' "${why[$host]}" "./restore-cluster.sh --snapshot ${last:-FILE}"
    return
  fi
  # The data of a running member with the newest ones are kept, before those of one that does not run. Nothing can be restored to a failed disk.
  for host in "${waits[@]}" "${broken[@]}"; do
    if [ "$host" = '@arbiter@' ]; then continue; fi
    if [ -n "${said[$host read-only]-}" ]; then readable=$host && continue; fi
    if [ -z "$left" ] || [ "${said[$host progress]:-0}" -gt "$newest" ]; then left=$host newest=${said[$host progress]:-0}; fi
  done
  if [ "$whole" = 1 ] && [ -n "$left" ]; then
    host=$left
    # Where only the log is damaged, the database is newer than any backup.
    if [ -z "$last" ] || [[ ${said[$host words-etcd]-} =~ walpb|wal:|WAL ]]; then
      cure=$(tell 'Its database may still be readable, but may lack the last writes. Save it: %s. Then %s' "$(at "$host" 'cat @data_dir@/member/snap/db') > etcd.db" './restore-cluster.sh --snapshot etcd.db')
    else
      cure="./restore-cluster.sh --snapshot $last"
    fi
    found 60 4 "$host" '%s %s' "$(why_broken)" "$cure"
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
    cure=$(tell 'All lost permanently? The disk of %s can still be read. Save its data: %s. Then set up new masters, and %s' "$readable" "$(at "$readable" "cat ${said[$readable read-only]}/member/snap/db") > etcd.db" './restore-cluster.sh --snapshot etcd.db')
  fi
  found 60 "$all" '' 'etcd has no quorum: %s. If you can, power on or repair one of them, and the cluster will recover. %s' "${what#, }" "$cure"
}
last_backup() {
  find "$backups" -name etcd.db 2> /dev/null | sort | tail -n 1 || true
}

# What etcd says of its members and of itself. Each master says the same.
check_members() {
  local order=${said[$host order]-} alarms=${said[$host alarms]-} size quota other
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
      yes | slow) ;;
      'no: '*) found 75 4 '' '%s. If a runbook is running, wait for it to finish. If one was interrupted, run it again' "${order#no: }" ;;
      *) found 10 5 '' '%s did not report the state of the masters. Run again: %s' "$host" ./status.sh ;;
    esac
  fi
  case $alarms in
    *NOSPACE*) found 55 4 '' 'etcd has no space left and rejects writes. %s' "$(runbook free-space '' "$(tell 'Compact and defragment etcd')")" ;;
    *[a-zA-Z]*) found 55 4 '' 'etcd: %s. One member has inconsistent data. Find its name with %s' "$alarms" "$(at "$host" 'journalctl -b | grep -i corrupt')" ;;
  esac
  read -r size quota <<< "${said[$host size]-}" || true
  if [ -n "$quota" ] && [ $((size * 5)) -gt $((quota * 4)) ] && [[ $alarms != *NOSPACE* ]]; then
    found 80 4 "$host" 'etcd uses %s MB of its %s MB quota. %s' "$size" "$quota" "$(runbook free-space '' "$(tell 'Compact and defragment etcd')")"
  fi
}
# cut_off WHAT: the host does not reach something on another one that works.
cut_off() {
  if [ -z "$slowest" ]; then
    found 66 4 '' '%s cannot reach the %s on %s, which is running. Check the network between them: %s' "$host" "$1" "$other" "$(at "$host" "ping -c 3 $(address_of "$other")")"
  fi
}

# A clock is compared with most of the others, and with that of this machine where there are only two.
declare -A off=() why=()
check_clocks() {
  local clock asked answered all usual ahead limit
  right_time='date +%s'
  all=$(for host in $masters; do
    clock=${said[$host clock]-}
    read -r asked answered <<< "${said[$host asked]-}"
    if [ -n "$clock" ]; then echo "$((clock - (asked + answered) / 2)) $((answered - asked + 5)) $host"; fi
  done)
  case $(wc -l <<< "$all") in
    1) return ;;
    2) all+=$'\n0 5 -' ;;
  esac
  read -r usual _ host <<< "$(sort -n <<< "$all" | awk '{ all[NR] = $0 } END { print all[int((NR + 1) / 2)] }')"
  # Then it is the clock of this machine that is wrong.
  if [ "${usual#-}" -gt 30 ]; then right_time=$(at "$host" 'date +%s'); fi
  while read -r ahead limit host; do
    ahead=$((ahead - usual))
    if [ "${ahead#-}" -gt "$limit" ]; then off[$host]=$ahead; fi
  done <<< "$all"
}

# A missing backup is a hint: the cluster works without one.
check_backup() {
  local last made='' place=$HOSTNAME age
  last=$(last_backup)
  if [ -n "$last" ]; then made=$(date -r "$last" +%s); fi
  for host in $masters; do
    read -r age file <<< "${said[$host backup]-}" || true
    if [ "${age:-0}" -gt "${made:-0}" ]; then made=$age last=$file place=$host; fi
  done
  if [ -n "$made" ]; then
    printf -v age '%(%s)T' -1
    age=$(((age - made) / 3600))
    if [ "$age" -lt 48 ]; then
      tell 'last backup: %s hours ago, %s on %s' "$age" "$last" "$place"
    else
      tell 'last backup: %s days ago, %s on %s' "$((age / 24))" "$last" "$place"
    fi
  fi
  if [ -z "$serving" ] || [ ! -e "$folder/back-up.sh" ]; then return; fi
  # @missing_keys@
  file=$(last_backup)
  if [ -e "${file%/*}/kubernetes.tar" ] && [ -n "$(missing_keys "${file%/*}")" ]; then
    found 90 0 '' 'the last backup on this machine lacks keys: %s. Make a new one: %s' "$(missing_keys "${file%/*}")" ./back-up.sh
    return
  fi
  if [ -z "$made" ]; then
    found 90 0 '' 'there is no backup, neither on this machine nor on a master. Make one: %s' ./back-up.sh
  elif [ "$age" -ge 168 ]; then
    found 90 0 '' 'the last backup is %s days old. Make one: %s' "$((age / 24))" ./back-up.sh
  fi
}

# A run that was ended goes on where it was. Until then the cluster is between two states.
check_runs() {
  local journal name given
  for journal in "$folder"/*.journal; do
    if [ ! -e "$journal" ]; then continue; fi
    name=$(basename "$journal" .journal)
    if awk '/^END / { open = 0 } $2 == "begins" && $3 !~ /^(tools|backup|prepare|keys)$/ { open = 1 } END { exit !open }' "$journal"; then
      # Journals of earlier releases do not have the options.
      given=$(awk -v name="$name" '$2 == name { $1 = $2 = $3 = ""; given = $0 } END { sub(/^ +/, "", given); print given }' "$journal")
      found 5 0 '' '%s was started and has not finished. If it is running in another terminal, let it finish. Otherwise resume with the same command: %s' "$name" "./$name.sh${given:+ $given}"
    fi
  done
}

# renewal: what to do about the certificates of the host. put_back PROGRAM: what starts it as it is planned.
# @renewal@
