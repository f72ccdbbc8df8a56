find_kubeadm() {
  found=$(kubeadm version -o short || true)
}
find_kubelet() {
  found=$(kubelet --version || true)
  found=${found#* }
}

# The control plane on the host runs {version}
is_upgrade_cluster() {
  on "$1" << 'HOST'
for program in kube-apiserver kube-controller-manager kube-scheduler; do
  pid=$(pgrep -o -f "^$program ") || { echo "no: $program does not run" && return; }
  found=$("/proc/$pid/exe" --version)
  if [ "$found" != 'Kubernetes v@version@' ]; then echo "no: $program is ${found#* }" && return; fi
done
# The other masters take the version from here.
config=$(kubectl -n kube-system get configmap kubeadm-config -o 'jsonpath={.data.ClusterConfiguration}')
case $config in *"kubernetesVersion: v@version@"*) ;; *) echo "no: kubeadm-config has the old version" && return ;; esac
echo yes
HOST
}
do_upgrade_cluster() {
  on "$1" << 'HOST'
# @hand_over@
# @guard_etcd@
kubeadm upgrade apply v@version@ --yes@flags@
# @forget_programs@
HOST
}

# The control plane on the host runs {version}
is_upgrade_master() {
  on "$1" << 'HOST'
for program in kube-apiserver kube-controller-manager kube-scheduler; do
  pid=$(pgrep -o -f "^$program ") || { echo "no: $program does not run" && return; }
  found=$("/proc/$pid/exe" --version)
  if [ "$found" != 'Kubernetes v@version@' ]; then echo "no: $program is ${found#* }" && return; fi
done
echo yes
HOST
}
do_upgrade_master() {
  on "$1" << 'HOST'
# @hand_over@
# @guard_etcd@
kubeadm upgrade node@flags@
# @forget_programs@
HOST
}

forget_programs() {
  # Remove the copies of the old etcd binaries.
  rm -f /var/lib/kvorum/bin/etcd*
}

# Ends a check with yes if the kubelet has the new version.
unless_upgraded() {
  state=$(kube get node "$1" -o 'jsonpath={.status.nodeInfo.kubeletVersion} {.status.conditions[?(@.type=="Ready")].status}')
  if [ "${state% *}" = v@version@ ]; then echo 'yes: skipped: its kubelet has the new version' && return; fi
}

# The kubelet on the host runs {version}
is_restart_kubelet() {
  state=$(kube get node "$1" -o 'jsonpath={.status.nodeInfo.kubeletVersion} {.status.conditions[?(@.type=="Ready")].status}')
  if [ "$state" != 'v@version@ True' ]; then echo "no: the version and Ready status of the node are $state" && return; fi
  on "$1" << 'HOST'
# A new kubelet may recreate the static Pods, some seconds after its first report. The old ones must not pass the next health check.
running=$(ps -o etimes= -C kubelet | head -n 1 || true)
if ((${running:-0} >= 10)); then echo yes; else echo 'no: the kubelet may still restart the control plane'; fi
HOST
}
do_restart_kubelet() {
  on "$1" << 'HOST'
# @hand_over@
systemctl daemon-reload
systemctl restart kubelet
HOST
}

# The kubelet on the host runs {version}
is_upgrade_worker() {
  state=$(kube get node "$1" -o 'jsonpath={.status.nodeInfo.kubeletVersion} {.status.conditions[?(@.type=="Ready")].status}')
  if [ "$state" = 'v@version@ True' ]; then echo yes; else echo "no: the version and Ready status of the node are $state"; fi
}
do_upgrade_worker() {
  on "$1" << 'HOST'
kubeadm upgrade node@flags@
systemctl daemon-reload
systemctl restart kubelet
HOST
}
