# --- whether hosts are fit for Kubernetes

readonly MAX_CLOCK_SKEW=60

examine() {
  local ports=(10250) in_time=(timeout 180) interface=
  if is_master "$1"; then ports+=("${master_ports[@]}") && interface=$virtual_ip_interface; fi
  {
    echo "before $(date +%s)"
    call "$1" examine_host "${state[$1]}" "${address[$1]}" "${system[$1]}" "$interface" "${ports[@]}"
    echo "after $(date +%s)"
  } > "$work/$1.findings"
}

# finding HOST NAME: what the examination of a host printed under a name.
finding() { sed -n "s/^$2 //p" "$work/$1.findings"; }

# validate_hosts HOST...: prints warnings, and adds to `problems`. It needs their states from `inspect_hosts`, and changes nothing.
validate_hosts() {
  local host line time reachable=()
  for host; do [ "${state[$host]}" = unreachable ] || reachable+=("$host"); done
  in_parallel examine "${reachable[@]}"
  for host in "${reachable[@]}"; do
    while read -r line; do problems+=("$host: $line"); done < <(finding "$host" problem)
    finding "$host" warning | sed "s/^/warning: $host: /"
    time=$(finding "$host" time)
    [[ $time =~ ^[0-9]+$ ]] || time=0
    if ((time < $(finding "$host" before) - MAX_CLOCK_SKEW || time > $(finding "$host" after) + MAX_CLOCK_SKEW)); then
      problems+=("$host: its clock differs from this machine's by more than $MAX_CLOCK_SKEW s, so certificates may be rejected")
    fi
    [ "${state[$host]}" = member ] || check_containerd "$host"
  done
}

# validate_installed_hosts HOST...: prints the warnings that only an installation reveals. apt does not know the version of containerd
# before its first update. It must also work if `validate_hosts` ran in an earlier process.
validate_installed_hosts() {
  in_parallel examine "$@"
  check_containerd "$@"
}

# check_containerd HOST...: warns once of each version that containerd does not list for this Kubernetes.
check_containerd() {
  local host found minimum
  [ ${#supported_containerd[@]} != 0 ] || return 0
  for host; do
    found=$(finding "$host" containerd)
    [[ $found =~ ^[0-9]+\.[0-9]+\.[0-9]+$ && ! -e $work/containerd-$found ]] || continue
    touch "$work/containerd-$found"
    for minimum in "${supported_containerd[@]}"; do
      if [ "${found%.*}" = "${minimum%.*}" ] && [ "${found##*.}" -ge "${minimum##*.}" ]; then continue 2; fi
    done
    echo "warning: $host: containerd $found is not listed for Kubernetes $version; ${supported_containerd[*]} and their later patches are." \
      'ContainerRuntime.containerdRelease() installs one of them'
  done
}
