#!/bin/bash
# Edits the manifests of a master by hand, and leaves kubeadm-config as it is.
set -euo pipefail
cd /etc/kubernetes
mv manifests/{etcd,kube-apiserver,kube-scheduler}.yaml .
while pgrep -x 'etcd|kube-apiserver' > /dev/null; do sleep 0.5; done

# Only the volume follows the data, as after a restore by hand.
mkdir -p /data
mv /var/lib/etcd /data/etcd
sed -i -e 's|^\( *path:\) /var/lib/etcd$|\1 /data/etcd|' -e '/^    - etcd$/a\    - --quota-backend-bytes=4294967296' etcd.yaml
sed -i -e '/^    - kube-apiserver$/a\    - "--encryption-provider-config=/keys/encryption.yaml" # for the audit' \
  -e '/^    - kube-apiserver$/a\    - --service-node-port-range=20000-32767' \
  -e '/^    volumeMounts:$/a\    - {name: keys, mountPath: /keys, readOnly: true}' \
  -e '/^  volumes:$/a\  - {name: keys, hostPath: {path: /etc/kubernetes/keys, type: DirectoryOrCreate}}' kube-apiserver.yaml
sed -i 's/--bind-address=127.0.0.1/--bind-address=0.0.0.0/' kube-scheduler.yaml

mv {etcd,kube-apiserver,kube-scheduler}.yaml manifests/
until curl -fsk -m 5 -o /dev/null https://127.0.0.1:6443/readyz; do sleep 1; done
