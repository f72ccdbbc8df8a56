# Keeps a master's own static Pods and files while it leaves the cluster and joins again.

processes() {
  # The kubelet names a Pod's log folder and its cgroup after the Pod's UID. This needs neither the API nor crictl.
  kept_pod_processes() {
    local file logs
    for file in "$kept_pods"/*; do
      if ! read_extra_pod "$file"; then continue; fi
      for logs in /var/log/pods/*_"$pod_name-$host"_*; do
        if [ -d "$logs" ]; then grep -lsF "pod${logs##*_}" /proc/[0-9]*/cgroup | cut -d / -f 3 || true; fi
      done
    done
  }
}

stop_pods() {
  # Other static Pods, such as kube-vip, get time to stop: one that is killed leaves its virtual IP on the interface.
  for file in "$pod_folder"/*; do
    if read_extra_pod "$file"; then mkdir -p "$kept_pods" && mv "$file" "$kept_pods/"; fi
  done
  for ((attempt = 0; attempt < 20; attempt++)); do
    pids=$(kept_pod_processes)
    if [ -z "$pids" ]; then break; fi
    # A kubelet that has not reached an API server since it started stops nothing.
    if [ "$attempt" = 15 ]; then for pid in $pids; do kill "$pid" || true; done; fi
    sleep 2
  done
}

unless_pods_run() {
  for file in "$pod_folder"/*; do
    if read_extra_pod "$file"; then echo "no: it has the static Pod $pod_name" && return; fi
  done
  pids=$(kept_pod_processes)
  if [ -n "$pids" ]; then echo "no: a static Pod from $kept_pods is still running" && return; fi
}

save_files() {
  # kubeadm empties both folders. What it has not written itself is put back afterwards.
  rm -f "$kept_pods/.skipped"
  install -d -m 700 @kept_files@
  while IFS= read -r -d '' file; do
    if is_from_kubeadm "$file" || { [ "${file%/*}" = "$pod_folder" ] && read_pod "$file"; }; then continue; fi
    (cd / && cp -a --parents --remove-destination "${file#/}" @kept_files@)
  done < <(find -H "$pod_folder" @pki@ -mindepth 1 '(' -type f -o -type l ')' -print0 2> /dev/null)
  # Only `kubeadm init` writes this file, and kube-vip on the first master often mounts it.
  if [ -f /etc/kubernetes/super-admin.conf ] && grep -qs super-admin.conf "$kept_pods"/*; then
    (cd / && file=/etc/kubernetes/super-admin.conf && cp -a --parents "${file#/}" @kept_files@)
  fi
}

# Rename each file into place. Otherwise a second run could save a truncated file over the good copy.
restore_files() {
  while IFS= read -r -d '' file; do
    if [ -e "/$file" ] || [ -L "/$file" ]; then continue; fi
    rm -rf "/${file%/*}/.kvorum-part"
    cp -a "@kept_files@/$file" "/${file%/*}/.kvorum-part"
    mv "/${file%/*}/.kvorum-part" "/$file"
  done < <(find @kept_files@ -mindepth 1 -name .kvorum-part -prune -o -printf '%P\0')
  rm -r @kept_files@
}

obstacle() {
  # find_obstacle FILE: sets obstacle to why a kept Pod cannot start. The runtime would create a folder in the place of a missing file.
  find_obstacle() {
    local manifest=$1 path
    obstacle=''
    if [ -e "$pod_folder/${manifest##*/}" ]; then obstacle="$pod_folder has a file with its name" && return; fi
    if ! read_extra_pod "$manifest"; then obstacle='it is not a valid Pod' && return; fi
    for path in "${host_paths[@]}"; do
      if [ -e "${path:-/}" ]; then continue; fi
      if is_from_kubeadm "$path" || grep -qsF " $(encode "$path")/" "$kept_pods/.skipped"; then obstacle="it mounts $(encode "$path"), which is missing"; fi
    done
  }
}

# The other static Pods, such as kube-vip, are in place
is_start_extra_pods() {
  on "$1" << 'HOST'
# @functions@
left=''
for file in "$kept_pods"/*; do
  if [ ! -e "$file" ]; then continue; fi
  find_obstacle "$file"
  if [ -z "$obstacle" ]; then echo no && return; fi
  obstacle="$(encode "$file") was not started: $obstacle"
  # The operator has agreed to skip the other files, but was not asked about kubeadm's.
  if [[ $obstacle = *admin.conf,* ]]; then echo "no: $obstacle. Let the Pod mount an existing kubeconfig, such as /etc/kubernetes/admin.conf" && return; fi
  left+="$obstacle. "
done
echo "yes${left:+: ${left}Fix that, and move it to $pod_folder}"
HOST
}
do_start_extra_pods() {
  on "$1" << 'HOST'
# @functions@
for file in "$kept_pods"/*; do
  if [ ! -e "$file" ]; then continue; fi
  find_obstacle "$file"
  if [ -z "$obstacle" ]; then mv "$file" "$pod_folder/"; else echo "$(encode "$file") was not started: $obstacle"; fi
done
HOST
}
