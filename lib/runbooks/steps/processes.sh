# The API servers on these masters are stopped
is_stop_api() {
  on "$1" << 'HOST'
# Do not stop a master whose data is already restored.
if [ -n "${restored-}" ] && [ -e "$restored" ]; then echo yes && return; fi
if runs '(^|/)kube-(apiserver|controller-manager|scheduler) '; then echo no; else echo yes; fi
HOST
}
do_stop_api() {
  on "$1" << 'HOST'
# @stop@
HOST
}

# The API servers are running
is_start_api() {
  on "$1" << 'HOST'
answer curl --silent --fail --insecure --max-time 5 --output /dev/null "https://$address:6443/readyz"
HOST
}
do_start_api() {
  on "$1" << 'HOST'
for pod in kube-apiserver kube-controller-manager kube-scheduler; do
  if [ -e "/etc/kubernetes/stopped/$pod.yaml" ]; then mv "/etc/kubernetes/stopped/$pod.yaml" /etc/kubernetes/manifests/; fi
done
# The kubelet looks for manifests every 20 seconds, and when it starts.
systemctl restart kubelet
HOST
}

# etcd is stopped
is_stop_etcd() {
  on "$1" << 'HOST'
if [ -n "${restored-}" ] && [ -e "$restored" ]; then echo yes && return; fi
if runs_etcd; then echo no; else echo yes; fi
HOST
}
do_stop_etcd() {
  on "$1" << 'HOST'
# @stop@
HOST
}

do_stop_etcd_unit() {
  on "$1" << 'HOST'
systemctl stop @unit@
HOST
}

# etcd is running and accepts writes
is_start_etcd() {
  on "$1" << 'HOST'
if ! runs_etcd; then echo "no: it does not run" && return; fi
if serves "$address"; then echo yes; else echo "no: it does not accept writes yet"; fi
HOST
}
do_start_etcd() {
  on "$1" << 'HOST'
for pod in etcd; do
  if [ -e "/etc/kubernetes/stopped/$pod.yaml" ]; then mv "/etc/kubernetes/stopped/$pod.yaml" /etc/kubernetes/manifests/; fi
done
# The kubelet looks for manifests every 20 seconds, and when it starts.
systemctl restart kubelet
HOST
}

do_start_etcd_unit() {
  on "$1" << 'HOST'
systemctl start --no-block @unit@
HOST
}

# The host has rebooted
is_reboot() {
  age=$(($(date +%s) - since))
  on "$1" << 'HOST'
running=$(ps -o etimes= -p 1)
if [ "$running" -lt "$age" ]; then echo yes; else echo no; fi
HOST
}
do_reboot() {
  on "$1" << 'HOST'
# @hand_over@
systemd-run --quiet --on-active=1s systemctl reboot
HOST
}

stop_static_pods() {
  mkdir -p /etc/kubernetes/stopped
  # @move_copies@
  for pod in @pods@; do
    if [ -e "/etc/kubernetes/manifests/$pod.yaml" ]; then mv "/etc/kubernetes/manifests/$pod.yaml" /etc/kubernetes/stopped/; fi
  done
  # The kubelet notices within 20 seconds. But if it has not reached an API server since it started, it stops nothing.
  for ((half_seconds = 0; half_seconds <= 90; half_seconds++)); do
    pids=$(pgrep -f '@processes@') || break
    for pid in $pids; do
      case $half_seconds in 70) kill "$pid" || true ;; 90) kill -KILL "$pid" || true ;; esac
    done
    # @while_waiting@
    sleep 0.5
  done
}

end_closed_api_server() {
  # An API server that has closed its port only waits for its watches, for up to a minute. Its last requests get 3 seconds.
  if ! listeners=$(ss -Hlntp) || [[ $listeners = *'"kube-apiserver"'* ]]; then open_at=$half_seconds; fi
  if [ $((half_seconds - ${open_at:-0})) = 7 ]; then
    for closed in $(pgrep -x kube-apiserver); do kill -KILL "$closed" || true; done
  fi
}

# Lines for a host: moves copies of manifests away, so that a stopped component cannot start from one.
move_copies() {
  mkdir -p /var/lib/kvorum/before-repair
  # @copies@
  for file in ${copies[@]+"${copies[@]}"}; do mv "$file" "/var/lib/kvorum/before-repair/${file##*/}-$(date +%s)"; done
}

# Sets copies. The kubelet runs every file in that folder, and may choose either of two files for one Pod.
find_copies() {
  copies=()
  for file in /etc/kubernetes/manifests/*; do
    case ${file##*/} in etcd.yaml | kube-apiserver.yaml | kube-controller-manager.yaml | kube-scheduler.yaml) continue ;; esac
    if [[ ${file##*/} =~ ^(etcd|kube-apiserver|kube-controller-manager|kube-scheduler)\.yaml ]] ||
      grep -q -E '^  name: (etcd|kube-apiserver|kube-controller-manager|kube-scheduler)$' "$file"; then
      copies+=("$file")
    fi
  done
}
