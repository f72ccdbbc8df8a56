# Functions for a host that stop and start the static Pods of its control plane. They count their attempts, so that every wait
# ends, even if the clock is set meanwhile.

# static_pod_pids POD: prints its processes. An etcd with other data is not the member.
static_pod_pids() {
  local flags=''
  if [ "$1" = etcd ]; then flags='.*--data-dir=@data_dir@( |$)'; fi
  pgrep -f "^([^ ]*/)?$1 $flags" || [ $? = 1 ]
}

# require_kubelet_certificate: fails if it has expired. Such a kubelet exits, and would start no stopped Pod again.
require_kubelet_certificate() {
  local pem=/var/lib/kubelet/pki/kubelet-client-current.pem
  if [ -e "$pem" ] && command -v openssl > /dev/null && ! openssl x509 -noout -checkend 0 -in "$pem" > /dev/null; then
    echo "the kubelet certificate of $host has expired, so its control plane could not start again. Run renew-certificates first" >&2
    return 1
  fi
}

# stop_static_pods POD...: moves their manifests to /etc/kubernetes/stopped, and waits a minute at most. They stay there if it fails.
stop_static_pods() {
  local pod pid pids running listeners half_seconds open_at=0
  for pod; do
    mkdir -p /etc/kubernetes/stopped
    if [ -e "/etc/kubernetes/manifests/$pod.yaml" ]; then mv "/etc/kubernetes/manifests/$pod.yaml" /etc/kubernetes/stopped/; fi
  done
  for ((half_seconds = 0; half_seconds < 120; half_seconds++)); do
    running=''
    for pod; do
      pids=$(static_pod_pids "$pod")
      for pid in $pids; do
        running+=" $pod"
        # The kubelet notices within 20 seconds. But if it has not reached an API server since it started, it stops nothing.
        case $half_seconds in 70) kill "$pid" || true ;; 100) kill -KILL "$pid" || true ;; esac
        if [ "$pod" != kube-apiserver ]; then continue; fi
        # An API server that has closed its port may wait a minute for its watches. Its last requests get 6 seconds.
        if ! listeners=$(ss -Hlntp) || [[ $listeners = *'"kube-apiserver"'* ]]; then open_at=$half_seconds; fi
        if [ $((half_seconds - open_at)) = 12 ]; then kill -KILL "$pid" || true; fi
      done
    done
    if [ -z "$running" ]; then return 0; fi
    sleep 0.5
  done
  echo "still running on $host after 60 seconds and SIGKILL:$running. See: journalctl -u kubelet" >&2
  return 1
}

# put_back_manifests POD...: lets the kubelet start them, without waiting for it.
put_back_manifests() {
  local pod
  for pod; do
    if [ -e "/etc/kubernetes/stopped/$pod.yaml" ]; then mv "/etc/kubernetes/stopped/$pod.yaml" /etc/kubernetes/manifests/; fi
  done
}

# start_static_pods POD...: starts them in this order, and waits two minutes at most for the process of each.
start_static_pods() {
  local pod half_seconds
  for pod; do
    put_back_manifests "$pod"
    for ((half_seconds = 0; half_seconds < 240; half_seconds++)); do
      if [ -n "$(static_pod_pids "$pod")" ]; then continue 2; fi
      # Restarting the kubelet resets the back-off of a Pod that has exited several times.
      if [ "$half_seconds" = 60 ]; then systemctl restart kubelet; fi
      sleep 0.5
    done
    echo "$pod has not started on $host within 120 seconds. See: journalctl -u kubelet" >&2
    return 1
  done
}

# stop_for_restart POD...: stops them, and puts their manifests back when this shell exits, whatever has failed by then. With
# the API server, it also restarts the controller manager. It stops nothing unless the kubelet can start it again.
stop_for_restart() {
  local also='' pod
  for pod; do
    if [ -z "$(static_pod_pids "$pod")" ]; then continue; fi
    require_kubelet_certificate || return
    if ! systemctl is-active --quiet kubelet; then
      echo "the kubelet on $host is not running, so $pod could not start again. See: journalctl -u kubelet" >&2
      return 1
    fi
  done
  # A controller manager can stay the leader while its API server restarts. Its watches may then return so late that it sees no
  # heartbeat, and marks every Node and its Pods as not ready.
  if [[ " $* " = *' kube-apiserver '* && " $* " != *' kube-controller-manager '* ]] &&
    [[ -e /etc/kubernetes/manifests/kube-controller-manager.yaml || -e /etc/kubernetes/stopped/kube-controller-manager.yaml ]]; then
    also=kube-controller-manager
  fi
  restarting_pods+=("$@" ${also:+"$also"})
  trap 'put_back_manifests "${restarting_pods[@]}"' EXIT
  stop_static_pods "$@" ${also:+"$also"}
  put_back_manifests ${also:+"$also"}
}

# set_manifest POD FILE: gives a stopped Pod the manifest with which it will start.
set_manifest() {
  install -m 600 "$2" "/etc/kubernetes/stopped/$1.next"
  sync "/etc/kubernetes/stopped/$1.next"
  mv "/etc/kubernetes/stopped/$1.next" "/etc/kubernetes/stopped/$1.yaml"
}
