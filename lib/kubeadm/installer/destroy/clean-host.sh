# Removes one host from a cluster that goes on. It takes no lock, because a runbook may hold it.
clean_host() {
  find_endpoint_units
  stop_volume_users
  stop_everything
  set_etcd_data_aside
  delete_cluster
}

# The program no longer says which role the host had, so its files do. Another keepalived keeps running.
find_endpoint_units() {
  local entry
  # shellcheck disable=SC2154 # the script's header sets it
  for entry in "${endpoint_files[@]}"; do
    if grep -qsxF "${entry#* }" /var/lib/kvorum/{installed,changed}-files; then endpoint_units+=("${entry%% *}"); fi
  done
}

# It may be the last copy, and so may the data that a restore has replaced.
set_etcd_data_aside() {
  local folder target
  for folder in /var/lib/etcd/{member,replaced-*}; do
    [ -e "$folder" ] || continue
    target=/var/lib/etcd-old/$(date +%s)-${folder##*/}
    mkdir -p "${target%/*}"
    mv --no-target-directory "$folder" "$target"
  done
}
