# --- a new cluster
#
# Without a phase, a machine config can only join. A drop-in makes the first master's unit run `kubeadm init` instead, also after
# a reboot. It stays until all masters have joined, and so tells the next run that the creation is unfinished.

# add_init_files SCRIPT PATH CONFIGURATION: runs on the first master.
add_init_files() {
  local drop_in=/etc/systemd/system/kvorum-join.service.d/create.conf
  put() { (umask "$1" && printf '%s\n' "${@:3}" > "$2.new") && sync "$2.new" && mv "$2.new" "$2"; }
  if [ ! -e "$drop_in" ] && [ -e /etc/systemd/system/kvorum-join.service ]; then systemctl stop kvorum-join.service; fi
  put 022 /etc/kvorum/init.sh "$1"
  put 077 "$2" "$3"
  mkdir -p "${drop_in%/*}"
  put 022 "$drop_in" '[Service]' ExecStart= 'ExecStart=/bin/sh /etc/kvorum/init.sh'
  systemctl daemon-reload
}

# remove_init_files PATH: runs on the first master.
remove_init_files() {
  rm -f /etc/kvorum/init.sh "$1" /etc/systemd/system/kvorum-join.service.d/create.conf
  systemctl daemon-reload
}

init() {
  [ "$phase" != none ] || call "$1" add_init_files "$(< create/init.sh)" "$init_file" "$(< create/init.yaml)"
  join "$1"
}

# stop_waiting: runs on a host without an installer, whose unit starts at boot. All such hosts would join at once, but etcd adds one
# member at a time.
stop_waiting() { compgen -G '/var/lib/kvorum/begun-*' > /dev/null || systemctl stop kvorum-join.service; }
pause() { call "$1" stop_waiting; }

# start_pulling_control_plane OPTION...: runs on a master. Nothing waits for these units, because a join pulls whatever is missing.
start_pulling_control_plane() { systemd-run --quiet --collect --no-block "$(command -v kubeadm)" config images pull "$@"; }

# start_pulling IMAGE...: runs on a worker, which needs only some of the images that kubeadm would pull.
start_pulling() {
  local image pull=(ctr --namespace k8s.io images pull --hosts-dir /etc/containerd/certs.d)
  if command -v crictl > /dev/null; then pull=(crictl pull); fi
  for image; do systemd-run --quiet --collect --no-block --property=StandardOutput=null "$(command -v "${pull[0]}")" "${pull[@]:1}" "$image"; done
}

pull_images() {
  local in_time=(timeout 60)
  if is_master "$1"; then call "$1" start_pulling_control_plane "${pull_options[@]}"; else call "$1" start_pulling "${worker_images[@]}"; fi
}

# create_cluster FIRST_MASTER OTHER_HOST...
create_cluster() {
  local pulling=''
  $has_installer || run_step pause 'waits for its turn' "${@:2}"
  if $pulls_images; then
    is_quiet=true in_parallel pull_images "${@:2}" &
    pulling=$!
  fi
  run_step init 'created the cluster' "$1"
  # Without an argument, this would also wait for the connections that hold the masters' locks.
  [ -z "$pulling" ] || wait "$pulling" || true
  control=$1
  [ "$phase" != none ] || apply_network
}

# apply_manifest PATH TEXT: runs on a master. The CRDs of some Pod networks are too large for client-side apply.
apply_manifest() { kubectl --kubeconfig=/etc/kubernetes/admin.conf apply --server-side --force-conflicts "--filename=${1:--}" <<< "$2" > /dev/null; }

apply_network() {
  local manifest=
  $has_network || return 0
  [ -n "$network_path" ] || manifest=$(< create/network.yaml)
  with_progress 'the Pod network to be applied' retry call "$control" apply_manifest "$network_path" "$manifest" ||
    fail "$control: cannot apply the manifest of the Pod network. Fix the cause, and run the same command again."
}

# An earlier run may have been interrupted before these steps.
finish_creation() {
  local host
  $accept_joins || retry call "$control" delete_token || fail "$control: cannot delete the bootstrap token. Run the same command again."
  wait_until_ready "${selected[@]}"
  [ "$phase" = none ] || return 0
  for host in "${masters[@]}"; do
    is_selected "$host" || [ "${state[$host]}" = member ] || return 0
  done
  call "${masters[0]}" remove_init_files "$init_file"
}
