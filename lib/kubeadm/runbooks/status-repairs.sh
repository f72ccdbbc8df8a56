# The repairs that status.sh advises on a kubeadm cluster.

questions() {
  if [ -e /etc/kvorum/network.yaml ]; then echo 'has-network yes'; fi
}

repairs() {
  restore_host() { repair 'journalctl -u kubelet -n 20'; }
  restore_manifest() { repair "cat /etc/kubernetes/manifests/$1.yaml" "--manifest $1"; }
  restore_admin() { runbook restore-admin-access '' "$(by_hand)"; }
  restore_addon() {
    local one
    if [[ $1 = coredns || $1 = kube-proxy ]]; then runbook restore-addon "--addon $1 --master $usable" "$2" && return; fi
    for one in $masters; do
      if [ -n "${said[$one has-network]-}" ]; then runbook restore-addon "--addon network --master $one" "$2" && return; fi
    done
    echo "$2"
  }
  prevent_bootstrap() {
    tell 'This prevents it, and restarts its etcd: %s' "$(at "$host" 'sed -i "/^ *- etcd$/{p;s/etcd/--initial-cluster-state=existing/}" /etc/kubernetes/manifests/etcd.yaml')"
  }
}
