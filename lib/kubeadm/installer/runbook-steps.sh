# --- steps of runbooks
#
# A runbook has checked the quorum and holds the lock, so these steps do neither. They check only the hosts that they use. With
# --check they print a line `HOST: ITEM` for each difference.

readonly RUNBOOK_STEPS=(join balancers repair checks images kubeadm kubelet)

deliver() { run_installer "$1" install "${selection[@]}"; }

# deliver_in_turn HOST...
deliver_in_turn() {
  local host
  stop_on_problems
  for host; do
    if $only_check; then sed "s/^/$host: /" "$work/$host.items"; else run_step deliver updated "$host"; fi
  done
}

# Stops unless the selected hosts are members.
require_members() {
  local host reason
  verify_host_keys "${selected[@]}"
  inspect_hosts "${selected[@]}"
  for host in "${selected[@]}"; do
    if ! check_reachable "$host" || [ "${state[$host]}" = member ]; then continue; fi
    reason='it is not a member of the cluster'
    [ -z "$(fact "$host" node)" ] || reason="the host at ${address[$host]} has joined as the node $(fact "$host" node)"
    problems+=("$host: $reason")
  done
  stop_on_problems
}

step_join() {
  local host used new=()
  verify_host_keys "${selected[@]}"
  mapfile -t used < <(printf '%s\n' "${masters[@]}" "${selected[@]}" | sort -u)
  inspect_hosts "${used[@]}"
  for host in "${selected[@]}"; do
    [ "${state[$host]}" = member ] || { check_state "$host" && new+=("$host"); }
  done
  validate_once "${new[@]}"
  [ ${#problems[@]} != 0 ] || check_new_logins "${new[@]}"
  [ -n "$control" ] || problems+=('no reachable master is a member of the cluster')
  check_version_for_join
  stop_on_problems
  if [ ${#new[@]} = 0 ] || $only_check; then return; fi
  # A master that its peers do not know yet would take the virtual IP, too. The step `balancers` starts that service.
  not_yet+=("${virtual_ip_items[@]}")
  join_hosts "${new[@]}"
}

# Tells the balancers and hosts files about the masters. That restarts nothing that etcd or an API server needs.
step_balancers() {
  local host members=() running=() stopped=()
  selection=("${endpoint_items[@]/#/--only=}" '--only=/etc/'{hosts,cloud/templates/\*})
  inspect_hosts "${selected[@]}"
  for host in "${selected[@]}"; do
    if [ "${state[$host]}" = member ]; then members+=("$host"); else echo "warning: $host is ${state[$host]}: run apply.sh once it is back" >&2; fi
  done
  compare_hosts "${members[@]}"
  for host in "${changed[@]}"; do
    if [ -z "$(fact "$host" virtual-ip)" ] && grep -qxFf <(printf '%s\n' "${virtual_ip_items[@]}") "$work/$host.items"; then
      stopped+=("$host")
    else
      running+=("$host")
    fi
  done
  deliver_in_turn "${running[@]}" "${stopped[@]}"
}

# has_damaged_binaries HOST: a host with another version is left alone, because a repair must not upgrade it, unless its record
# shows that one binary was replaced.
has_damaged_binaries() {
  ! pending_runbooks | grep -qx upgrade-kubernetes || return 1
  case $(fact "$1" kubeadm)/$(fact "$1" kubelet) in
    / | "$version"/ | /"$version") return 0 ;;
    "$version/$version") [ -z "$(fact "$1" kubectl)" ] || [ -n "$(fact "$1" binaries)" ] ;;
    "$version"/* | */"$version") [ -n "$(fact "$1" binaries)" ] ;;
    *) return 1 ;;
  esac
}

# Restores packages, files and services. Kubelet settings need the API, which may be down, so they are left to a plain run.
step_repair() {
  local host common=("${selection[@]}" "${protected[@]/#/--skip=}" '--skip=/etc/kvorum/'{patches/\*,kubelet-flags})
  require_members
  for host in "${selected[@]}"; do
    if has_damaged_binaries "$host"; then
      selection=("${binaries[@]/#/--only=}")
      if $only_check; then echo "$host: the Kubernetes binaries"; else run_step deliver 'binaries restored' "$host"; fi
    fi
    selection=("${common[@]}")
    compare_hosts "$host"
    deliver_in_turn "${changed[@]}"
  done
}

# Before an upgrade, the checks are already those of the new version.
step_checks() {
  require_members
  validate_once "${selected[@]}"
  stop_on_problems
}

# The images of the running version stay pinned until a plain run.
step_images() {
  selection=('--only='{'unit ',/etc/systemd/system/}kvorum-images.service "${image_archives[@]/#/--only=}")
  require_members
  compare_hosts "${selected[@]}"
  deliver_in_turn "${changed[@]}"
}

# upgrade_binaries NAME...: the runbook checks the versions, and restarts the kubelet.
upgrade_binaries() {
  require_members
  selection=("${@/#/--only=$binary_directory/}")
  $only_check || run_step deliver updated "${selected[@]}"
}
step_kubeadm() { upgrade_binaries kubeadm; }
step_kubelet() { upgrade_binaries kubelet kubectl; }
