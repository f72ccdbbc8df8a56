#!/bin/sh
# Sets the permissions and owners that the CIS Kubernetes Benchmark requires. It runs before each start of the kubelet, because
# kubeadm and packages write these files again.
set -u

for file in /var/lib/kubelet/config.yaml /etc/systemd/system/kubelet.service /usr/lib/systemd/system/kubelet.service \
  /etc/systemd/system/kubelet.service.d/10-kubeadm.conf /usr/lib/systemd/system/kubelet.service.d/10-kubeadm.conf; do
  # A file in a read-only /usr cannot be changed.
  if [ -f "$file" ] && [ -w "$file" ] && [ "$(stat -L -c %a "$file")" != 600 ]; then chmod 600 "$file"; fi
done

etcd_data=${1:-}
[ -n "$etcd_data" ] || exit 0
# On a joining master, the kubelet starts before kubeadm creates the directory.
mkdir -p "$etcd_data"
chmod 700 "$etcd_data"
# With the feature gate RootlessControlPlane, etcd runs as a user of kubeadm, who must remain the owner.
[ "$(stat -L -c %u "$etcd_data")" = 0 ] || exit 0
getent passwd etcd > /dev/null || systemd-sysusers --inline "u etcd - etcd $etcd_data"
chown etcd:etcd "$etcd_data"
