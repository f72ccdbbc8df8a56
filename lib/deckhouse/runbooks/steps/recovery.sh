not_arbiter() {
  if [ "$survivor" = @arbiter@ ]; then refuse '@arbiter@ has the newest data but no API server. Power a master on to restore quorum, or name a reachable master with --survivor. If both are lost permanently: back-up-arbiter.sh'; fi
}

# The other reachable masters are stopped
is_fence_static_masters() {
  on "$1" << 'HOST'
if runs_etcd || systemctl --quiet is-active kubelet; then echo no && return; fi
# Deckhouse may have cleaned the host in the meantime.
if [ ! -e /var/lib/bashible ]; then echo yes && return; fi
if [ ! -e /etc/systemd/system/kubelet.service.d/99-kvorum-fence.conf ]; then echo no && return; fi
containers=$(crictl ps --quiet)
answer test -z "$containers"
HOST
}
do_fence_static_masters() {
  on "$1" << 'HOST'
systemctl disable --now bashible.timer bashible.service kubelet
# Other units start a disabled kubelet at the next boot. Unlike a mask, these conditions end when the host is cleaned or etcd is put back.
mkdir -p /etc/kubernetes/stopped /etc/systemd/system/kubelet.service.d
printf '%s\n' '[Unit]' 'ConditionPathExists=|!/etc/kubernetes/stopped' 'ConditionPathExists=|/etc/kubernetes/manifests/etcd.yaml' \
  > /etc/systemd/system/kubelet.service.d/99-kvorum-fence.conf
systemctl daemon-reload
for pod in etcd kube-apiserver kube-controller-manager kube-scheduler; do
  if [ -e "/etc/kubernetes/manifests/$pod.yaml" ]; then mv "/etc/kubernetes/manifests/$pod.yaml" /etc/kubernetes/stopped/; fi
done
# Containers keep running without a kubelet, and one of them may be the Deckhouse leader.
crictl ps --quiet | xargs --no-run-if-empty --max-args=1 --max-procs=20 crictl stop --timeout=10
HOST
}

# The API servers are running
is_start_static_api() {
  on "$1" << 'HOST'
readyz=$(kubectl --server="https://$address:6443" --request-timeout=5s get --raw /readyz 2>&1 || true)
answer test "$readyz" = ok
HOST
}
