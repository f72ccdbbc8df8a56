# The repairs that status.sh advises on a kubeadm cluster.

questions() {
  if [ -e /etc/kvorum/network.yaml ]; then echo 'has-network yes'; fi
  awk '/^[a-z]/ { key = $1 } $1 == "disabled:" && $2 == "true" { is_off[key] = 1 }
    END { if (NR && !is_off["dns:"]) print "has-coredns yes"; if (NR && !is_off["proxy:"]) print "has-kube-proxy yes" }' /var/lib/kvorum/delivered/ClusterConfiguration.yaml
}

# Nothing fails without these objects until a node joins, is upgraded, or renews its certificate.
check_kubeadm_objects() {
  if [ -n "$usable" ] && [ "${said[$usable listed-system]-}" = ok ]; then
    create='kubectl --kubeconfig=/etc/kubernetes/admin.conf -n kube-system create configmap'
    if ! has_object ConfigMap/kubeadm-config; then
      found kubeadm-config-map-missing 78 4 '' 'the ConfigMap %s is missing, so no node can join or be upgraded. Create it again, from the copy on a master or from a backup: %s' kubeadm-config \
        "$(at "$usable" "$create kubeadm-config --from-file=ClusterConfiguration=/var/lib/kvorum/delivered/ClusterConfiguration.yaml")"
    fi
    if ! has_object ConfigMap/kubelet-config; then
      found kubeadm-config-map-missing 78 4 '' 'the ConfigMap %s is missing, so no node can join or be upgraded. Create it again, from the copy on a master or from a backup: %s' kubelet-config \
        "$(at "$usable" "$create kubelet-config --from-file=kubelet=/var/lib/kubelet/config.yaml")"
    fi
    if grep -q '^denied rotation ' "$work/$usable"; then
      found kubelet-rotation-denied 78 4 '' 'kubelets cannot renew their certificates, because their requests are no longer approved. Allow it again: %s' \
        "$own_kubectl create clusterrolebinding kubeadm:node-certificate-rotation --clusterrole=system:certificates.k8s.io:certificatesigningrequests:selfnodeclient --group=system:nodes"
    fi
  fi
}

repairs() {
  restore_host() { repair 'journalctl -u kubelet -n 20'; }
  restore_manifest() { repair "cat /etc/kubernetes/manifests/$1.yaml" "--manifest $1"; }
  restore_admin() { runbook restore-admin-access '' "$(by_hand)"; }
  restore_addon() {
    local one
    if [[ $1 = coredns || $1 = kube-proxy ]]; then runbook restore-addon "--addon $1 --master $usable" "$2" && return; fi
    for one in $usable $masters; do
      if [ -n "${said[$one has-network]-}" ] || [ -e "$folder/../create/network.yaml" ]; then runbook restore-addon "--addon network --master $one" "$2" && return; fi
    done
    echo "$2"
  }
  issue_serving_certificate() {
    tell 'A master approves its request within two minutes. If none does, this shows why: %s' \
      "$(at "$usable" 'systemctl enable --now kvorum-approve-kubelets.timer; systemctl start kvorum-approve-kubelets; journalctl -u kvorum-approve-kubelets -n 5') && $own_kubectl get csr"
  }
  prevent_bootstrap() {
    tell 'This prevents it, and restarts its etcd: %s' "$(at "$host" 'sed -i "/^ *- etcd$/{p;s/etcd/--initial-cluster-state=existing/}" /etc/kubernetes/manifests/etcd.yaml')"
  }
}
