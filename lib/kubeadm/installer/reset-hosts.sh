# --- hosts that have left a cluster

print_cleanup() {
  declare -f fail
  cat << 'CLEANUP'
# @cleanup@
CLEANUP
}

# forget_membership: runs on a host without an installer, which has to keep the files of its machine config.
forget_membership() {
  local unit link
  # @stop_joining@
  # @forget_pod_subnet@
  mkdir -p /etc/kubernetes/pki
  cp -R /etc/kvorum/pki/. /etc/kubernetes/pki/
  rm -f /var/lib/kvorum/{begun-*,member}
}

clean() { if $has_installer; then print_cleanup | on "$1"; else call "$1" forget_membership; fi; }

was_reset() { [ -n "$(fact "$1" reset)" ]; }

# clean_reset_hosts HOST...: `kubeadm reset` leaves the marks that keep a host from joining, and the bridge of its old Pod subnet.
clean_reset_hosts() {
  local host reset=()
  for host; do
    if was_reset "$host"; then reset+=("$host"); fi
  done
  run_step clean cleaned "${reset[@]}"
}
