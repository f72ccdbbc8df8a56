# Shell functions for a master.
functions() {
  manifest=/etc/kubernetes/manifests/etcd.yaml
  # The etcdctl on the path may have been in the container of the previous etcd.
  member_serves() (
    PATH=$PATH:/proc/$(pgrep -o -x etcd || true)/root/usr/local/bin
    serves "$address"
  )
  api_server_is_ready() { curl --silent --fail --insecure --max-time 5 --output /dev/null "https://$address:6443/readyz"; }
  # The kubelet starts a new log with each attempt.
  has_exited_twice() {
    [ "$(find /var/log/pods/kube-system_etcd-*/etcd -name '*.log' -newer @previous@/stopped 2> /dev/null | wc -l)" -gt 1 ] && ! runs_etcd
  }
  # wait_until SECONDS CHECK [FAILURE]
  wait_until() {
    local deadline=$((SECONDS + $1))
    until "$2"; do
      if ((SECONDS >= deadline)) || "${3:-false}"; then return 1; fi
      sleep 1
    done
  }
  roll_back_member() {
    # The kubelet deletes the log with the Pod.
    (umask 077 && cat /var/log/pods/kube-system_etcd-*/etcd/*.log > @failed_log@ 2> /dev/null) || true
    stop_for_restart etcd
    set_manifest etcd @previous@/etcd.yaml
    put_back_manifests etcd kube-apiserver kube-controller-manager
    # Restarting the kubelet resets the back-off of crashing Pods.
    systemctl restart kubelet
    wait_until @return_seconds@ member_serves && rm -rf @previous@
  }
}

# Lines for a master: kubeadm writes the manifest to $new, and `differences` gets the names of the settings that change. The settings
# do not come from the ConfigMap, which cannot be written while etcd is full.
new_manifest() {
  new=/run/kvorum-etcd
  settings=$configuration
  rm -rf "$new"
  mkdir -p "$new"
  {
    printf '%s\n' "$settings"
# @this_host@
  } > "$new/kubeadm.conf"
  KUBEADM_INIT_DRYRUN_DIR=$new kubeadm init phase etcd local --dry-run --config="$new/kubeadm.conf" > /dev/null
  # kubeadm 1.31 writes it to a subfolder.
  find "$new" -mindepth 2 -name etcd.yaml -exec mv {} "$new" ';'
  # Only an upgrade changes the image. Without --initial-cluster-state, an etcd that loses its data starts a new cluster.
  image=$(awk '/^[ -]*image: .*etcd/ { print $NF; exit }' /etc/kubernetes/manifests/etcd.yaml)
  sed -i -e "/^ *image: /s|: .*|: $image|" -e '/--initial-cluster-state=/d' -e '/^ *- etcd$/{p;s/etcd/--initial-cluster-state=existing/;}' "$new/etcd.yaml"
  # @keep_accepted_edits@
  list_differences() (
# @define_comparison@
    list_settings "$new" | comm -3 - "$scratch/running" | sed 's/^\t//' | cut -f 1 | sort -u
  )
  differences=$(list_differences)
}

# The etcd member has the new settings
is_apply_etcd_settings() {
  on "$1" << 'HOST'
if [ -e @previous@ ]; then echo 'no: its last restart has not finished' && return; fi
# @new_manifest@
if [ -z "$differences" ]; then echo yes; else echo "no: ${differences//$'\n'/, }"; fi
HOST
}
do_apply_etcd_settings() {
  on "$1" << 'HOST'
# @stop_after_rollback@
# @new_manifest@
# @functions@
if [ -z "$differences" ]; then member_serves && rm -rf @previous@; return; fi
mkdir -p /var/lib/kvorum/manifests-before
if [[ $differences = *--data-dir* ]]; then fail_permanently "etcd on $host would start without its data, because its manifest has another --data-dir"; fi
quota=$(sed -n 's/^ *- --quota-backend-bytes=//p' "$new/etcd.yaml" | tail -n 1 | tr -d _)
size=$(etcdctl endpoint status -w json | sed 's/.*"dbSize":\([0-9]*\).*/\1/')
if ((${quota:-0} == 0)); then quota=@default_quota@; fi
if [[ $differences = *--quota-backend-bytes* ]] && ((quota > 0 && quota <= size)); then
  fail_permanently "etcd on $host has $size bytes, so it would reject all writes with a quota of $quota. Choose a larger quota, or run free-space first"
fi
# Without its member, an API server fails its requests, and delays the kubelet by 34 seconds. But it could not start again while etcd
# rejects writes.
stopped_api=kube-apiserver
if [[ $(etcdctl alarm list) = *NOSPACE* ]]; then stopped_api=''; fi
# @mark_unfinished@
# @hand_over@
# @restart_functions@
# @set_manifest@
cp -p "$manifest" /var/lib/kvorum/manifests-before/
install -D -m 600 "$manifest" @previous@/etcd.yaml
sync @previous@/etcd.yaml
if [ -n "$stopped_api" ]; then stop_for_restart kube-apiserver; fi
stop_for_restart etcd
touch @previous@/stopped
set_manifest etcd "$new/etcd.yaml"
put_back_manifests etcd
# @find_start_seconds@
if ! wait_until "$start_seconds" member_serves has_exited_twice; then
  failure="etcd on $host did not start with the new settings"
elif [ -n "$stopped_api" ] && ! { start_static_pods kube-apiserver && wait_until "$start_seconds" api_server_is_ready; }; then
  failure="the API server of $host did not become ready with the new settings of etcd"
else
  # An API server that was left running should have reconnected before the next member stops.
  wait_until 60 api_server_is_ready || true
  rm -rf @previous@ @rolled_back@
  return
fi
if roll_back_member && { [ -z "$stopped_api" ] || wait_until @return_seconds@ api_server_is_ready; }; then
  result='etcd was rolled back, and works again'
else
  result='etcd was rolled back, but the master does not work yet'
fi
fail_permanently "$failure. $result. Its log is in @failed_log@ there"
HOST
}

# No interrupted change keeps an etcd member down
is_roll_back_etcd() {
  # The next step reports a master that does not answer.
  on "$1" << 'HOST' || echo yes
if [ ! -e @previous@/etcd.yaml ]; then echo yes && return; fi
# @functions@
if [ -e /etc/kubernetes/manifests/kube-apiserver.yaml ] && member_serves; then echo yes; else echo no; fi
HOST
}
do_roll_back_etcd() {
  on "$1" << 'HOST'
# @restart_functions@
# @set_manifest@
# @functions@
roll_back_member
HOST
}
