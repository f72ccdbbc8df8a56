# --- what the answers of a host mean

# What has its reason on the host itself is `explained`: it comes back when that is fixed.
declare -A state=()
check_master() {
  local last=''
  if [ -s "$work/ssh-$host" ]; then last=$(last_of_ssh "$host"); fi
  state[$host]=unknown
  if ! address_of "$host" > /dev/null; then
    found address-unknown 10 5 "$host" 'its address is unknown. Check that kubectl points to this cluster and works: %s' "$own_kubectl get nodes"
  elif [ -z "${said[$host reached]-}" ]; then
    why[$host]=${last:-$(tell 'no output from ssh')}
    if is_refused "$last"; then
      found master-unchecked 10 5 '' '%s could not be checked: %s. The machine may be fine. Check your SSH key, your network and KVORUM_SSH. Try %s' "$host" "$last" "$(at "$host" true)"
    else
      state[$host]=gone
    fi
  elif [ -n "${said[$host stranger]-}" ]; then
    found wrong-host 10 5 "$host" '%s' "${said[$host stranger]}"
  elif [ -z "${said[$host end]-}" ]; then
    found response-truncated 10 5 '' 'the response from %s was cut off%s. Run again: %s' "$host" "${last:+: $last}" ./status.sh
  else
    state[$host]=answers
    # Nothing on a new machine can be repaired. check_etcd advises replacing the master.
    if [ -n "${said[$host blank]-}" ]; then return; fi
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
      found clock-skew 30 4 "$host" 'its clock is %s s ahead of the others. Correct it and check that time synchronization is running: %s' "${off[$host]}" "$(at "$host" "date -s @\$($right_time)" '"')"
    else
      found clock-skew 30 4 "$host" 'its clock is %s s behind the others. Correct it and check that time synchronization is running: %s' "${off[$host]#-}" "$(at "$host" "date -s @\$($right_time)" '"')"
    fi
    # By such a clock nobody can tell which certificates have expired.
    return
  fi
  if [ -n "${said[$host ended]-}" ]; then
    state[$host]=explained
    read -r file day <<< "${said[$host ended]}"
    found certificate-expired 40 4 "$host" '%s expired on %s. %s' "$file" "$day" "$(renewal)"
  elif [ -z "$days" ]; then
    found certificates-unchecked 10 5 '' 'cannot read certificate expiry dates on %s. Is openssl installed? Check with %s' "$host" "$(at "$host" 'ls -l @pki@')"
  elif [ "$days" -lt 30 ]; then
    found certificate-expiring 80 4 "$host" 'a certificate expires in %s days. %s' "$days" "$(renewal)"
  fi
  if [ -n "$copies" ]; then
    found stray-manifest 50 4 "$host" 'the kubelet also runs the manifest %s. If it is a stray copy, move it away: %s' "$copies" "$(repair "mv $copies /root/")"
  fi
}

check_space() {
  local place=${said[$host full]-} size file
  if [[ -n $place${said[$host no-inodes]-}${said[$host unwritable]-} && -n ${state[$host]-} ]]; then state[$host]=explained; fi
  if [ -n "$place" ]; then
    if [ -n "${said[$host beside]-}" ]; then
      read -r size file <<< "${said[$host beside]}"
      found disk-full 20 4 "$host" 'the disk of %s is full. %s MB is used by %s, which is not etcd data. Copy it elsewhere if you need it, then remove it, and etcd will recover: %s' "$place" "$size" "$file" "$(at "$host" "rm -r $file")"
    elif [ -n "${said[$host alone]-}" ] && [ -n "${said[$host unused]-}" ]; then
      found disk-full 20 4 "$host" 'the disk of %s is full and has only etcd files. Do not remove them. More than half of the database is unused space: %s' "$place" "$(runbook free-space '' "$(tell 'Compact and defragment etcd')")"
    elif [ -n "${said[$host alone]-}" ]; then
      found disk-full 20 4 "$host" 'the disk of %s is full and has only etcd files. Do not remove them: only a larger disk helps. It needs the etcd quota (--quota-backend-bytes, default 2 GB) plus 1 GB. etcd then recovers automatically. Check with %s' "$place" "$(at "$host" "df -h $place")"
    else
      found disk-full 20 4 "$host" 'the disk of %s is full. Old journals are safe to delete. Then remove other unneeded files, and the host will recover: %s' "$place" "$(at "$host" "journalctl --vacuum-size=100M; du -xah $place") | sort -h | tail"
    fi
  elif [ -n "${said[$host no-inodes]-}" ]; then
    place=${said[$host no-inodes]}
    found inodes-exhausted 20 4 "$host" 'the filesystem of %s has no free inodes. Find the directory with the most files, and remove those that are not needed: %s' "$place" "$(at "$host" "du -x --inodes ${said[$host no-inodes-mount]-$place}") | sort -n | tail"
  elif [ -n "${said[$host unwritable]-}" ]; then
    place=${said[$host unwritable]}
    found filesystem-read-only 20 4 "$host" '%s is read-only. If the kernel log shows disk errors, replace the disk. Otherwise make it writable: %s' "$place" "$(at "$host" "${said[$host make-writable]-}")"
  elif [ -n "${said[$host little]-}" ]; then
    read -r size place <<< "${said[$host little]}"
    found disk-low 80 4 "$host" 'only %s MB are left for %s. Check with %s' "$size" "$place" "$(at "$host" 'du -xh --max-depth=3 /var') | sort -h | tail"
  elif [ -z "${said[$host space]-}" ]; then
    found disk-unchecked 10 5 '' 'cannot read the free disk space on %s. Check with %s' "$host" "$(at "$host" df)"
  fi
}

# An etcd whose manifest is broken has its data, and needs no other machine.
check_manifest() {
  local last=${said[$host words-etcd]-}
  if [ "${state[$host]}" = answers ] && [ -n "${said[$host stopped-etcd]-}" ] && ! starts etcd && [[ $last = *manifests/* || $last = *flag* ]]; then
    state[$host]=explained
    found etcd-misconfigured 55 4 "$host" 'etcd is not running: %s. Fix its manifest or unit file: %s' "$last" "$(put_back etcd)"
  fi
}

# The programs that serve nobody else, and those that do not depend on etcd.
check_programs() {
  local program
  if [ -n "${said[$host programs]-}" ]; then found processes-unchecked 10 5 '' 'cannot list the processes on %s. Check with %s' "$host" "$(at "$host" 'ps aux')"; fi
  if [ -n "${said[$host kubelet-ended]-}" ]; then
    if [ -n "${said[$host stopped-kubelet]-}" ]; then state[$host]=explained; fi
    found kubelet-certificate-expired 45 4 "$host" 'its kubelet certificate expired on %s. %s' "${said[$host kubelet-ended]}" "$(renewal)"
  elif [ -n "${said[$host stopped-kubelet]-}${said[$host runtime]-}" ]; then
    state[$host]=explained
    found kubelet-down 45 4 "$host" '%s' "$(why_no_kubelet)"
  fi
  for program in haproxy keepalived; do
    if [ -n "${said[$host stopped-$program]-}" ]; then
      found balancer-down 70 4 "$host" '%s is not running%s. If its config is broken, restore the planned one: %s' "$program" "$(words "$program")" "$(repair "systemctl status $program")"
    fi
  done
  # Without an API server on their own host they end, too.
  if [ "${state[$host]}" = explained ] || [ "${said[$host api]-}" = silent ]; then return; fi
  for program in kube-controller-manager kube-scheduler; do
    if [ -z "${said[$host stopped-$program]-}" ]; then continue; fi
    if starts "$program"; then wait_for "$program" && continue; fi
    if [[ ${said[$host words-$program]-} = *[Ll]eaderelection' lost'* && ${said[$host quiet-$program]:-0} -lt 360 ]]; then
      found component-lost-etcd 85 4 "$host" '%s exited because it could not write to etcd. It restarts automatically within five minutes: %s' "$program" ./status.sh
      continue
    fi
    if was_killed "$program"; then continue; fi
    found component-down 70 4 "$host" '%s is not running%s. If its manifest is broken or missing, restore the planned one: %s' "$program" "$(words "$program")" "$(put_back "$program")"
  done
}
# was_killed PROGRAM: reports a program that has exited without an error, and that the kubelet has not yet restarted.
was_killed() {
  [[ -z ${said[$host words-$1]-}${said[$host crashes-$1]-} && ${said[$host quiet-$1]:-360} -lt 360 ]] &&
    found component-restarting 62 4 "$host" '%s ended %s s ago without an error. The kubelet restarts it within five minutes. Then check again: %s' "$1" "${said[$host quiet-$1]}" ./status.sh
}
# Why the kubelet or the container runtime of the host does not run, and what to do.
why_no_kubelet() {
  local unit=${said[$host runtime]-kubelet} what
  if [ "$unit" = kubelet ]; then what=$(tell 'the kubelet is not running%s' "$(words kubelet)"); else what=$(tell '%s is not running%s' "$unit" "$(words "$unit")"); fi
  if [ -n "${said[$host crashes-$unit]-}" ]; then
    tell '%s. It fails at every start, so a restart will not help. Restore its files: %s' "$what" "$(restore_host)"
  elif [ -n "${said[$host masked-$unit]-}" ]; then
    tell '%s. Start it: %s' "$what" "$(at "$host" "systemctl unmask $unit; systemctl enable --now $unit")"
  else
    tell '%s. Start it: %s' "$what" "$(at "$host" "systemctl restart $unit")"
  fi
}

check_api() {
  if [ "${state[$host]}" != answers ] || [ "${said[$host api]-}" != silent ] || [ "${said[$host etcd]-}" = silent ]; then return; fi
  if starts kube-apiserver; then wait_for kube-apiserver && return; fi
  if [[ ${said[$host words-kube-apiserver]-} = *'audit policy'* ]]; then
    found audit-policy-invalid 65 4 "$host" 'the API server rejects its audit policy%s. %s' "$(words kube-apiserver)" "$(runbook repair-api-server "--master $host" "$(at "$host" 'grep audit-policy-file /etc/kubernetes/manifests/kube-apiserver.yaml')")"
  elif [ -n "${said[$host stopped-kube-apiserver]-}" ]; then
    if was_killed kube-apiserver; then return; fi
    found api-server-down 65 4 "$host" 'the API server is not running%s. If its manifest is broken or missing, restore the planned one: %s' "$(words kube-apiserver)" "$(put_back kube-apiserver)"
  elif [ -n "$slowest" ]; then
    found api-server-waiting 74 4 "$host" 'the API server is not ready%s. It may be waiting for etcd. Check again when etcd is healthy: %s' "$(words kube-apiserver)" ./status.sh
  elif is_young kube-apiserver || [ "${said[$host age-kube-apiserver]:-20}" -lt 20 ]; then
    wait_for kube-apiserver
  else
    found api-server-not-ready 65 4 "$host" 'the API server is not ready%s. %s' "${said[$host failing-checks]:+ (${said[$host failing-checks]})}$(words kube-apiserver)" \
      "$(restart_or kube-apiserver 'pkill -KILL -x kube-apiserver' "$(put_back kube-apiserver)")"
  fi
}

# Every master connects to every master. A port counts only if its own host can connect to it, which shows that a program listens there.
declare -A blocked=()
check_connections() {
  local other port reason pair
  declare -A ports=() reasons=()
  for host in $masters; do
    if [ -z "${said[$host end]-}" ] || [ -n "${said[$host blank]-}" ] || awk '$1 == "connects" && $4 != "ok" { exit 1 }' "$work/$host"; then continue; fi
    for other in $masters; do
      while read -r port reason; do
        if [ "$other" = "$host" ] || ! grep -q "^connects $(address_of "$other") $port ok" "$work/$other"; then continue; fi
        # A TLS error of a host with a known problem says nothing about the network.
        if [[ $reason = TLS* && ${state[$host]}${state[$other]} != answersanswers ]]; then continue; fi
        ports[$host $other]+=", $port" reasons[$host $other]=$reason blocked[$host]=yes blocked[$other]=yes
      done < <(lines_of "$host" "connects $(address_of "$other" || echo -)" | grep -v ' ok$' | sort -n || true)
    done
  done
  for pair in "${!ports[@]}"; do echo "$pair"; done | sort > "$work/blocked"
  while read -r host other; do
    found port-blocked 52 4 '' '%s cannot connect to %s on port %s (%s), although a program listens there. %s' \
      "$host" "$other" "${ports[$host $other]#, }" "${reasons[$host $other]}" "$(unblock_or_inspect "$host" "$other")"
  done < "$work/blocked"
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
  case $(($(wc -l <<< "$all"))) in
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

# The repairs that depend on the platform.
# @renewal@
