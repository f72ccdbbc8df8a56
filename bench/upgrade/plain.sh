#!/bin/bash
# The benchmark's baseline: an upgrade as kubeadm's guide describes it, one host at a time, with no backup and no check of its own.
# usage: plain.sh MIRROR VERSION ETCD_TAG, where ETCD_TAG is the patch release that etcd needs before its next minor version.
set -euo pipefail
mirror=$1 version=$2 etcd_tag=$3
masters=(master-0 master-1 master-2)
patches=--patches=/etc/kvorum/patches

on() { ssh "$1" sudo bash -euc "$(printf %q "$2")"; }
download() { on "$1" "cd /usr/local/bin; curl -fsSo $2.new $mirror/v$version/bin/linux/amd64/$2; chmod +x $2.new; mv $2.new $2"; }

for host in "${masters[@]}"; do
  on "$host" "sed 's|/etcd:.*|/etcd:$etcd_tag|' /etc/kubernetes/manifests/etcd.yaml > /etc/kubernetes/etcd.new
    mv /etc/kubernetes/etcd.new /etc/kubernetes/manifests/etcd.yaml"
  # The Pod changes in the API only once the API server on its host works again.
  until kubectl -n kube-system wait "pod/etcd-$host" --timeout=5m \
    "--for=jsonpath={.status.containerStatuses[0].image}=registry.k8s.io/etcd:$etcd_tag"; do sleep 1; done
  echo "etcd on $host is done after $SECONDS s"
done

for host in "${masters[@]}" worker-0; do
  download "$host" kubeadm
  if [ "$host" = "${masters[0]}" ]; then
    on "$host" "kubeadm upgrade plan v$version && kubeadm upgrade apply v$version --yes $patches" > /dev/null
  else
    on "$host" "kubeadm upgrade node $patches" > /dev/null
  fi
  kubectl drain "$host" --ignore-daemonsets --delete-emptydir-data
  download "$host" kubelet
  download "$host" kubectl
  on "$host" 'systemctl daemon-reload && systemctl restart kubelet'
  kubectl wait "node/$host" --timeout=5m "--for=jsonpath={.status.nodeInfo.kubeletVersion}=v$version"
  kubectl wait "node/$host" --timeout=5m --for=condition=Ready
  # The new kubelet restarts the control plane.
  if [ "$host" != worker-0 ]; then
    on "$host" 'until kubectl --kubeconfig=/etc/kubernetes/kubelet.conf --request-timeout=5s get --raw /readyz; do sleep 1; done' > /dev/null
  fi
  kubectl uncordon "$host"
  echo "$host is done after $SECONDS s"
done
