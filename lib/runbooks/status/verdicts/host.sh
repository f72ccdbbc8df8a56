# --- what the answers of a host mean

# The state of each master: `reachable`, `unreachable`, `unknown`, or `repairable` if it has a local problem.
# A repairable master recovers once that problem is fixed, so it must not be replaced.
declare -A state=()
check_master() {
  local last=''
  if [ -s "$work/ssh-$host" ]; then last=$(ssh_error "$host"); fi
  state[$host]=unknown
  if ! address_of "$host" > /dev/null; then
    found address-unknown "$RANK_UNCHECKED" unknown "$host" 'its address is unknown. Check that kubectl points to this cluster and works: %s' "$(kubectl_command "get nodes")"
  elif [ -z "${answers[$host reached]-}" ]; then
    ssh_errors[$host]=${last:-$(tell 'no output from ssh')}
    if is_refused "$last"; then
      found master-unchecked "$RANK_UNCHECKED" unknown '' '%s could not be checked: %s. The machine may be fine. Check your SSH key, your network and KVORUM_SSH. Try %s' "$host" "$last" "$(at "$host" true)"
    else
      state[$host]=unreachable
    fi
  elif [ -n "${answers[$host wrong-host]-}" ]; then
    found wrong-host "$RANK_UNCHECKED" unknown "$host" '%s' "${answers[$host wrong-host]}"
  elif [ -z "${answers[$host end]-}" ]; then
    found response-truncated "$RANK_UNCHECKED" unknown '' 'the response from %s was cut off%s. Run again: %s' "$host" "${last:+: $last}" "$status_command"
  else
    state[$host]=reachable
    # Nothing on a new machine can be repaired. check_etcd advises replacing the master.
    if [ -n "${answers[$host blank]-}" ]; then return; fi
    check_host_basics
    check_manifest
    check_programs
# @verdict@
  fi
}

# Disk, clock, certificates and stray manifests: each can stop the whole control plane of a host.
check_host_basics() {
  local days=${answers[$host days-without-cas]-${answers[$host days]-}} copies=${answers[$host copies]-} seconds file day
  check_space
  if [ -n "${clock_offset[$host]-}" ]; then
    state[$host]=repairable
    if [ "${clock_offset[$host]}" -gt 0 ]; then
      found clock-skew "$RANK_CLOCK" problem "$host" 'its clock is %s s ahead of the others. Correct it and check that time synchronization is running: %s' "${clock_offset[$host]}" "$(at "$host" "date -s @\$($time_command)" '"')"
    else
      found clock-skew "$RANK_CLOCK" problem "$host" 'its clock is %s s behind the others. Correct it and check that time synchronization is running: %s' "${clock_offset[$host]#-}" "$(at "$host" "date -s @\$($time_command)" '"')"
    fi
    # Expiry dates cannot be checked against a wrong clock.
    return
  fi
  if [ -n "${answers[$host ca-expires]-}" ]; then
    while read -r seconds file day; do check_ca "$seconds" "$file" "$day"; done < <(lines_of "$host" ca-expires)
  fi
  if [ -n "${answers[$host expired]-}" ]; then
    state[$host]=repairable
    read -r file day <<< "${answers[$host expired]}"
    found certificate-expired "$RANK_EXPIRED_CERTIFICATE" problem "$host" '%s expired on %s. %s' "$file" "$day" "$(unless_ca_expired renewal)"
  elif [ -z "$days" ]; then
    found certificates-unchecked "$RANK_UNCHECKED" unknown '' 'cannot read certificate expiry dates on %s. Is openssl installed? Check with %s' "$host" "$(at "$host" 'ls -l @pki@')"
  elif [ "$days" -lt 30 ]; then
    found certificate-expiring "$RANK_RUNNING_OUT" problem "$host" 'a certificate expires in %s days. %s' "$days" "$(renewal)"
  fi
  if [ -n "$copies" ]; then
    found stray-manifest "$RANK_STRAY_MANIFEST" problem "$host" 'the kubelet also runs the manifest %s. If it is a stray copy, move it away: %s' "$copies" "$(repair "mv $copies /root/")"
  fi
}

# unless_ca_expired COMMAND...: runs the command that prints the advice for an expired certificate. No renewal helps before the CA's.
unless_ca_expired() {
  if [ -e "$folder/deliver-ca.sh" ] && grep -qE '^(-|renewed )' <<< "$(lines_of "$host" ca-expires; echo; lines_of "$host" ca-differs)"; then
    tell 'It is renewed when the renewed CA is delivered: %s' "$(as_command 'npx kvorum apply')"
  else
    "$@"
  fi
}

# check_ca SECONDS_LEFT FILE EXPIRY
check_ca() {
  local seconds=$1 file=$2 day=$3 advice severity=note
  if [ -e "$folder/deliver-ca.sh" ]; then
    advice=$(tell 'Sign its certificate in your secrets again, with the same key and subject. Then deliver it: %s' "$(as_command 'npx kvorum apply')")
  else
    advice=$(tell 'Sign its certificate again, with the same key and subject. Put it on all hosts and into all kubeconfigs, and restart what reads it.')
  fi
  if [ "$seconds" -lt 0 ]; then
    state[$host]=repairable
    found ca-expired "$RANK_EXPIRED_CERTIFICATE" problem "$host" 'the CA %s expired on %s. %s' "$file" "$day" "$advice"
  else
    if [ "$seconds" -lt $((30 * 86400)) ]; then severity=problem; fi
    found ca-expiring "$RANK_RUNNING_OUT" "$severity" "$host" 'the CA %s expires in %s days. %s' "$file" $((seconds / 86400)) "$advice"
  fi
}

check_space() {
  local place=${answers[$host full]-} size file
  if [[ -n $place${answers[$host no-inodes]-}${answers[$host unwritable]-} && -n ${state[$host]-} ]]; then state[$host]=repairable; fi
  if [ -n "$place" ]; then
    if [ -n "${answers[$host largest-file]-}" ]; then
      read -r size file <<< "${answers[$host largest-file]}"
      found disk-full "$RANK_DISK" problem "$host" 'the disk of %s is full. %s MB is used by %s, which is not etcd data. Copy it elsewhere if you need it, then remove it, and etcd will recover: %s' "$place" "$size" "$file" "$(at "$host" "rm -r $file")"
    elif [ -n "${answers[$host own-disk]-}" ] && [ -n "${answers[$host unused]-}" ]; then
      found disk-full "$RANK_DISK" problem "$host" 'the disk of %s is full and has only etcd files. Do not remove them. More than half of the database is unused space: %s' "$place" "$(runbook free-space '' "$(tell 'Compact and defragment etcd')")"
    elif [ -n "${answers[$host own-disk]-}" ]; then
      found disk-full "$RANK_DISK" problem "$host" 'the disk of %s is full and has only etcd files. Do not remove them: only a larger disk helps. It needs the etcd quota (--quota-backend-bytes, default 2 GB) plus 1 GB. etcd then recovers automatically. Check with %s' "$place" "$(at "$host" "df -h $place")"
    else
      found disk-full "$RANK_DISK" problem "$host" 'the disk of %s is full. Old journals are safe to delete. Then remove other unneeded files, and the host will recover: %s' "$place" "$(as_command "$(at "$host" "journalctl --vacuum-size=100M; du -xah $place") | sort -h | tail")"
    fi
  elif [ -n "${answers[$host no-inodes]-}" ]; then
    place=${answers[$host no-inodes]}
    found inodes-exhausted "$RANK_DISK" problem "$host" 'the filesystem of %s has no free inodes. Find the directory with the most files, and remove those that are not needed: %s' "$place" "$(as_command "$(at "$host" "du -x --inodes ${answers[$host no-inodes-mount]-$place}") | sort -n | tail")"
  elif [ -n "${answers[$host unwritable]-}" ]; then
    place=${answers[$host unwritable]}
    found filesystem-read-only "$RANK_DISK" problem "$host" '%s is read-only. If the kernel log shows disk errors, replace the disk. Otherwise make it writable: %s' "$place" "$(at "$host" "${answers[$host make-writable]-}")"
  elif [ -n "${answers[$host low-space]-}" ]; then
    read -r size place <<< "${answers[$host low-space]}"
    found disk-low "$RANK_RUNNING_OUT" problem "$host" 'only %s MB are left for %s. Check with %s' "$size" "$place" "$(as_command "$(at "$host" 'du -xh --max-depth=3 /var') | sort -h | tail")"
  elif [ -z "${answers[$host space]-}" ]; then
    found disk-unchecked "$RANK_UNCHECKED" unknown '' 'cannot read the free disk space on %s. Check with %s' "$host" "$(at "$host" df)"
  fi
}

# A member with a broken manifest still has its data, so the machine need not be replaced.
check_manifest() {
  local last=${answers[$host last-error-etcd]-}
  if [ "${state[$host]}" = reachable ] && [ -n "${answers[$host stopped-etcd]-}" ] && ! is_starting etcd && [[ $last = *manifests/* || $last = *flag* ]]; then
    state[$host]=repairable
    found etcd-misconfigured "$RANK_ETCD_BLOCKED" problem "$host" 'etcd is not running: %s. Fix its manifest or unit file: %s' "$last" "$(put_back etcd)"
  fi
}

# All programs except etcd and the API server, whose diagnosis depends on the other masters.
check_programs() {
  local program
  if [ -n "${answers[$host programs]-}" ]; then found processes-unchecked "$RANK_UNCHECKED" unknown '' 'cannot list the processes on %s. Check with %s' "$host" "$(at "$host" 'ps aux')"; fi
  if [ -n "${answers[$host kubelet-expired]-}" ]; then
    if [ -n "${answers[$host stopped-kubelet]-}" ]; then state[$host]=repairable; fi
    found kubelet-certificate-expired "$RANK_MASTER_KUBELET" problem "$host" 'its kubelet certificate expired on %s. %s' "${answers[$host kubelet-expired]}" "$(unless_ca_expired renewal)"
  elif [ -n "${answers[$host stopped-kubelet]-}${answers[$host runtime]-}" ]; then
    state[$host]=repairable
    found kubelet-down "$RANK_MASTER_KUBELET" problem "$host" '%s' "$(describe_stopped_kubelet)"
  fi
  for program in haproxy keepalived; do
    if [ -n "${answers[$host stopped-$program]-}" ]; then
      found balancer-down "$RANK_MASTER_SERVICES" problem "$host" '%s is not running%s. If its config is broken, restore the planned one: %s' "$program" "$(error_suffix "$program")" "$(repair "systemctl status $program")"
    fi
  done
  # The controller manager and the scheduler exit if the local API server is down.
  if [ "${state[$host]}" = repairable ] || [ "${answers[$host api]-}" = silent ]; then return; fi
  for program in kube-controller-manager kube-scheduler; do
    if [ -z "${answers[$host stopped-$program]-}" ]; then continue; fi
    if is_starting "$program"; then report_starting "$program" && continue; fi
    if [[ ${answers[$host last-error-$program]-} = *[Ll]eaderelection' lost'* && ${answers[$host quiet-$program]:-0} -lt 360 ]]; then
      found component-lost-etcd "$RANK_RETRIED" problem "$host" '%s exited because it could not write to etcd. It restarts automatically within five minutes: %s' "$program" "$status_command"
      continue
    fi
    if was_killed "$program"; then continue; fi
    found component-down "$RANK_MASTER_SERVICES" problem "$host" '%s is not running%s. If its manifest is broken or missing, restore the planned one: %s' "$program" "$(error_suffix "$program")" "$(put_back "$program")"
  done
}
# was_killed PROGRAM: reports a program that has stopped without logging an error, and that the kubelet has not yet restarted.
was_killed() {
  [[ -z ${answers[$host last-error-$1]-}${answers[$host crashes-$1]-} && ${answers[$host quiet-$1]:-360} -lt 360 ]] &&
    found component-restarting "$RANK_COMPONENT_STATE" problem "$host" '%s has stopped without logging an error. Its last log line is %s s old. The kubelet restarts it within five minutes. Then check again: %s' "$1" "${answers[$host quiet-$1]}" "$status_command"
}
# The kubelet writes these files itself, so restoring the delivered ones does not help.
CHECKPOINT_ERROR='checkpoint file [\\"]*(/var/lib/kubelet/(cpu|memory)_manager_state)'
# Why the kubelet or the container runtime of the host does not run, and what to do.
describe_stopped_kubelet() {
  local unit=${answers[$host runtime]-kubelet} what
  if [ "$unit" = kubelet ]; then what=$(tell 'the kubelet is not running%s' "$(error_suffix kubelet)"); else what=$(tell '%s is not running%s' "$unit" "$(error_suffix "$unit")"); fi
  if [[ $unit = kubelet && ${answers[$host last-error-kubelet]-} =~ $CHECKPOINT_ERROR ]]; then
    tell '%s. Drain the node first if its Pods have CPUs or memory of their own. Move that file away: %s' "$what" "$(at "$host" "mv ${BASH_REMATCH[1]} /root/; systemctl restart kubelet")"
  elif [ -n "${answers[$host crashes-$unit]-}" ]; then
    tell '%s. It fails at every start, so a restart will not help. Restore its files: %s' "$what" "$(restore_host)"
  elif [ -n "${answers[$host masked-$unit]-}" ]; then
    tell '%s. Start it: %s' "$what" "$(at "$host" "systemctl unmask $unit; systemctl enable --now $unit")"
  else
    tell '%s. Start it: %s' "$what" "$(at "$host" "systemctl restart $unit")"
  fi
}

check_api() {
  if [ "${state[$host]}" != reachable ] || [ "${answers[$host api]-}" != silent ] || [ "${answers[$host etcd]-}" = silent ]; then return; fi
  if is_starting kube-apiserver; then report_starting kube-apiserver && return; fi
  if [[ ${answers[$host last-error-kube-apiserver]-} = *'audit policy'* ]]; then
    found audit-policy-invalid "$RANK_API_SERVER" problem "$host" 'the API server rejects its audit policy%s. %s' "$(error_suffix kube-apiserver)" "$(runbook repair-api-server "--master $host" "$(at "$host" 'grep audit-policy-file /etc/kubernetes/manifests/kube-apiserver.yaml')")"
  elif [ -n "${answers[$host stopped-kube-apiserver]-}" ]; then
    if was_killed kube-apiserver; then return; fi
    found api-server-down "$RANK_API_SERVER" problem "$host" 'the API server is not running%s. If its manifest is broken or missing, restore the planned one: %s' "$(error_suffix kube-apiserver)" "$(put_back kube-apiserver)"
  elif [ -n "$slowest" ]; then
    found api-server-waiting "$RANK_SYMPTOM" problem "$host" 'the API server is not ready%s. It may be waiting for etcd. Check again when etcd is healthy: %s' "$(error_suffix kube-apiserver)" "$status_command"
  elif is_young kube-apiserver || [ "${answers[$host age-kube-apiserver]:-20}" -lt 20 ]; then
    report_starting kube-apiserver
  else
    found api-server-not-ready "$RANK_API_SERVER" problem "$host" 'the API server is not ready%s. %s' "${answers[$host failing-checks]:+ (${answers[$host failing-checks]})}$(error_suffix kube-apiserver)" \
      "$(restart_or kube-apiserver 'pkill -KILL -x kube-apiserver' "$(put_back kube-apiserver)")"
  fi
}

# Every master connects to every master. A port counts only if its own host can connect to it, which shows that a program listens there.
declare -A blocked=()
check_connections() {
  local other port reason ports last_reason failures=()
  for host in $masters; do
    if [ -z "${answers[$host end]-}" ] || [ -n "${answers[$host blank]-}" ] || awk '$1 == "connects" && $4 != "ok" { exit 1 }' "$work/$host"; then continue; fi
    for other in $masters; do
      ports=''
      while read -r port reason; do
        if [ "$other" = "$host" ] || ! grep -q "^connects $(address_of "$other") $port ok" "$work/$other"; then continue; fi
        # A TLS error of a host with a known problem says nothing about the network.
        if [[ $reason = TLS* && ${state[$host]}/${state[$other]} != reachable/reachable ]]; then continue; fi
        ports+=", $port" last_reason=$reason blocked[$host]=yes blocked[$other]=yes
      done < <(lines_of "$host" "connects $(address_of "$other" || echo -)" | grep -v ' ok$' | sort -n || true)
      if [ -n "$ports" ]; then failures+=("$host|$other|${ports#, } ($last_reason)"); fi
    done
  done
  if [ "${#failures[@]}" != 0 ]; then report_blocked_ports "${failures[@]}"; fi
}
# report_blocked_ports FAILURE...: one firewall rule or route breaks several connections, so they are one finding.
report_blocked_ports() {
  local sources targets ports summary='' involved
  while IFS='|' read -r sources targets ports; do
    summary+="; $(tell '%s cannot connect to %s on port %s' "$sources" "$targets" "$ports")"
  done < <(group_failures "$@")
  mapfile -t involved < <(hosts_by_failures "$@")
  found port-blocked "$RANK_BLOCKED_PORT" problem '' '%s, although a program listens there. %s' "${summary#; }" "$(unblock_or_inspect "${involved[@]}")"
}

# Each clock is compared with the median. With two masters, this machine's clock breaks the tie.
declare -A clock_offset=() ssh_errors=()
check_clocks() {
  local clock asked answered all median ahead limit
  time_command='date +%s'
  all=$(for host in $masters; do
    clock=${answers[$host clock]-}
    read -r asked answered <<< "${answers[$host asked]-}"
    if [ -n "$clock" ]; then echo "$((clock - (asked + answered) / 2)) $((answered - asked + 5)) $host"; fi
  done)
  case $(($(wc -l <<< "$all"))) in
    1) return ;;
    2) all+=$'\n0 5 -' ;;
  esac
  read -r median _ host <<< "$(sort -n <<< "$all" | awk '{ all[NR] = $0 } END { print all[int((NR + 1) / 2)] }')"
  # This machine's clock disagrees with the median, so the repair takes the time from a master.
  if [ "${median#-}" -gt 30 ]; then time_command=$(at "$host" 'date +%s'); fi
  while read -r ahead limit host; do
    ahead=$((ahead - median))
    if [ "${ahead#-}" -gt "$limit" ]; then clock_offset[$host]=$ahead; fi
  done <<< "$all"
}

# The repairs that depend on the platform.
# @renewal@
