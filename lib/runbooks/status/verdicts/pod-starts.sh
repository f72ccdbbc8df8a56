# --- nodes that cannot start Pods

# is_waiting POD: whether a Pod in the kubelet's log of the last minute may still not have started. The API may not know about a static Pod.
is_waiting() {
  [[ -z $admin_master || ${answers[$admin_master listed-pending-pods]-} != ok || $1 = *-"$host" ]] ||
    grep -qxF "pending $1" "$work/$admin_master" || grep -q "^dns-pod ${1#kube-system/} .* False$" "$work/$admin_master"
}
# is_network_error ERROR: whether only the Pod network has failed, which Pods with the host's network do not need.
is_network_error() { [[ $1 =~ network\ (for|sandbox) ]]; }
# Fills `stuck_nodes`, before any advice is given.
find_stuck_nodes() {
  local pod error program place
  for host in $masters $workers; do
    program=${answers[$host lacks-program]-} place=${answers[$host full]-}${answers[$host no-inodes]-}${answers[$host unwritable]-}
    pod=${answers[$host no-sandbox]-} error=${pod#* } pod=${pod%% *}
    if [ -n "$pod" ] && ! is_waiting "$pod"; then pod=''; fi
    if [[ $program =~ ^(runc|containerd-shim) || (-n $place && $place != '@data_dir@') ]] || { [ -n "$pod" ] && ! is_network_error "$error"; }; then
      stuck_nodes[$host]=any
    elif [ -n "$pod$program${answers[$host flannel-lacks]-}${answers[$host stale-bridge]-}${answers[$host no-pod-addresses]-}" ]; then
      stuck_nodes[$host]='pod-network'
    fi
  done
}

# Only the images that the cluster itself needs count: the sandbox of every Pod, the control plane, DNS and the Pod network.
check_pulls() {
  local kind pod image registry error advice rank=$RANK_NODE_PREREQUISITES
  if [ -z "${answers[$host failed-pull]-}" ]; then return; fi
  read -r kind pod image registry error <<< "${answers[$host failed-pull]}"
  # Without the API, an add-on can wait.
  if ! is_waiting "$pod" || [[ $kind != sandbox && $pod != *-"$host" && -z $admin_master ]]; then return; fi
  if [[ $pod = kube-system/*-"$host" && " $masters " = *" $host "* ]]; then
    rank=$RANK_MASTER_KUBELET
    if [ "${answers[$host etcd]-}" = silent ]; then state[$host]=repairable; fi
  fi
  advice=$(tell 'Check that the registry has the image, and that the host can reach it. The kubelet keeps trying, so then check again: %s' "$status_command")
  if [ "$kind" != sandbox ]; then advice=$(tell '%s. If the name of the image was changed: %s' "$advice" "$(restore_owner "${pod#*/}")"); fi
  found image-pull-failed "$rank" problem "$host" 'it cannot pull the image %s from %s, so the Pod %s does not start: %s. %s' "$image" "$registry" "$pod" "$error" "$(unblock_or "$advice" "$host")"
  set_subject "$image"
}
# restore_owner POD: the advice that restores its manifest or its add-on.
restore_owner() {
  case $1 in
    *-"$host") restore_manifest "${1%-"$host"}" ;;
    coredns-*) restore_addon coredns "$(by_hand)" ;;
    kube-proxy-*) restore_addon kube-proxy "$(by_hand)" ;;
    *) restore_addon network "$(by_hand)" ;;
  esac
}

# The reasons to reject a Pod that restoring its add-on does not end.
ADMISSION_ERRORS='webhook|quota|PodSecurity|ValidatingAdmissionPolicy'
# withhold_if_rejected PATTERN: if the API would reject new Pods of DNS or the network with such an error, it says so in place of the advice.
withhold_if_rejected() {
  [[ -n $admin_master && ${answers[$admin_master replacement]-ok} != ok && ${answers[$admin_master replacement]} =~ $1 ]] &&
    tell 'not yet, because that deletes running Pods, and the API rejects new ones. Fix that first, then check again: %s' "$status_command"
}
# unless_addon_stuck ADDON ADVICE: for advice that replaces all Pods of an add-on.
unless_addon_stuck() {
  local affected='' role='flannel|other'
  if withhold_if_rejected "$ADMISSION_ERRORS"; then return; fi
  if [ "${#stuck_nodes[@]}" = 0 ]; then echo "$2" && return; fi
  if [ "$1" = coredns ]; then
    unless_stuck pod-network "$2" "$(lines_of "$admin_master" dns-pod | awk '$3 != "-" { print $2 }')"
    return
  fi
  if [ "$1" = kube-proxy ]; then role=proxy; fi
  # A DaemonSet that is missing has no Pods to lose.
  if grep -qE "^($role) " <<< "$(network_daemon_sets)"; then affected=$(printf '%s\n' "${!stuck_nodes[@]}" | sort); fi
  unless_stuck host-network "$2" "$affected"
}
