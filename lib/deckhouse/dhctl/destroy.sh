# --- dhctl destroy

# It has a state of its own: dhctl has closed that of the installation, and copies the cluster's before it deletes the masters.

uid_query=(get namespace kube-system -o 'jsonpath={.metadata.uid}')
is_kubectl_of_cluster() { [[ -n $cluster_identity && $(kube "${uid_query[@]}" 2> /dev/null < /dev/null) = "$cluster_identity" ]]; }
# node_address TYPE
node_address() { kube get node "$target" -o "jsonpath={.status.addresses[?(@.type==\"$1\")].address}" 2> /dev/null < /dev/null || true; }

# Sets address to that of the first master.
find_master() {
  address=''
  if [ -z "$prefix" ]; then
    address=$target
  elif has_cached_work; then
    # dhctl finds its state by this address.
    address=$(< "$state/address")
  elif is_kubectl_of_cluster; then
    if [ -z "$bastion" ]; then address=$(node_address ExternalIP); fi
    address=${address:-$(node_address InternalIP)}
  fi
  address=${address:-$(sed -n "s/^$target //p" "$kept" 2> /dev/null || true)}
  address=${address%%[[:space:]]*}
  if [ -z "$address" ]; then fail "the address of $target is unknown. Point kubectl at the cluster, or write this line into $kept: $target ADDRESS"; fi
}

check_identity() {
  local uid
  uid=$(kubectl_on "$address" "${uid_query[@]}") || uid=''
  if [[ -z $uid || -z $cluster_identity ]]; then
    warn "cannot check that $address belongs to $cluster"
  elif is_other_identity "$uid"; then
    fail "$address belongs to another cluster: its identity is $uid, but the lock has $cluster_identity. Nothing was deleted"
  fi
}

# Sets version and repository to those of the running Deckhouse, which has updated itself since its installation.
find_running_release() {
  local answer running edition annotation='.metadata.annotations.core\.deckhouse\.io'
  local query=(-n d8-system get deployment deckhouse -o "jsonpath={$annotation/version} {$annotation/edition}")
  answer=$(kubectl_on "$address" "${query[@]}" || { is_kubectl_of_cluster && kube "${query[@]}" < /dev/null; }) || true
  read -r running edition <<< "$answer"
  if [[ $running != v1.* ]]; then
    fail "cannot read the running Deckhouse version on $address. Check \`login\`, or name the installer in KVORUM_INSTALLER_IMAGE. If the installation never finished, use --abort"
  fi
  version=$running
  if [[ -n $is_default_repository && -n $edition ]]; then repository=${repository%/*}/${edition,,}; fi
}

# Prints the workers that dhctl does not clean, and that may still be nodes.
list_remaining_workers() {
  local worker
  for worker in "${unmanaged_workers[@]}"; do
    case $(cleanup_state "$worker") in
      wiped) ;;
      remains) echo "  $worker" ;;
      *) echo "  $worker, which does not answer" ;;
    esac
  done
}

run_destroy() {
  local address answer workers login_name=$target
  find_master
  check_identity
  if [ -z "${KVORUM_INSTALLER_IMAGE-}" ] && ! has_cached_work; then find_running_release; fi
  choose_image
  if [[ -z $prefix && -n $bastion ]] && ! image_has @jump_host_key@; then
    warn "to clean several masters, this dhctl switches to its own SSH key, which the jump host $bastion may reject. Run this without a jump host if you can. On a master that dhctl does not reach, $clean_host"
  fi
  workers=$(list_remaining_workers)
  if [ -n "$workers" ]; then warn "dhctl does not clean these workers. First, on each of them, $clean_host:"$'\n'"$workers"; fi
  # The prompt of dhctl names no cluster.
  read -rp "This destroys $cluster at $address with all its data. Type its name to continue: " answer || true
  if [ "$answer" != "$cluster" ]; then fail 'that is not its name. Nothing was deleted'; fi
  mkdir -p "$state"
  echo "$address" > "$state/address"
  if [ -n "$prefix" ]; then flags+=("--ssh-host=$address"); fi
  run_dhctl destroy || true
}

destroy() {
  local workers
  if ! has_tombstone; then run_destroy; fi
  if ! has_tombstone; then fail "dhctl has not finished deleting. Run this again with --destroy and the same login: it continues from $state"; fi
  remove_container
  archive "$install_state"
  if [ -n "$prefix" ]; then rm -f "$kept"; fi
  archive "$state"
  workers=$(list_remaining_workers)
  if [ -n "$workers" ]; then
    fail "the control plane of $cluster is destroyed, but these workers may still run its Pods, with their data. On each of them, $clean_host:"$'\n'"$workers"
  fi
  echo "$cluster is destroyed."
}
