#!/bin/bash
# Prepares a stock host for kubeadm, as its owner would. Each host has the Pod subnet of its number, and static routes to the others.
# usage: prepare-host.sh ADDRESS GATEWAY PAUSE_IMAGE NUMBER...
set -euo pipefail
address=$1 gateway=$2 pause=$3
shift 3

cloud-init status --wait > /dev/null || [ $? = 2 ]
apt-get -qq update
DEBIAN_FRONTEND=noninteractive apt-get -qq install --no-install-recommends containerd containernetworking-plugins iptables conntrack
mkdir -p /etc/containerd/certs.d/_default /etc/cni/net.d
printf '[host."http://%s:5000"]\n' "$gateway" > /etc/containerd/certs.d/_default/hosts.toml
cat > /etc/containerd/config.toml << END
version = 2
[plugins."io.containerd.grpc.v1.cri"]
sandbox_image = "$pause"
cni.bin_dir = "/usr/lib/cni"
registry.config_path = "/etc/containerd/certs.d"
containerd.runtimes.runc = { runtime_type = "io.containerd.runc.v2", options = { SystemdCgroup = true } }
END

sysctl --quiet net.ipv4.ip_forward=1
cat > /etc/cni/net.d/10-routed.conflist << END
{ "cniVersion": "0.4.0", "name": "routed", "plugins": [
  { "type": "ptp", "ipam": { "type": "host-local", "subnet": "10.244.${address##*.}.0/24", "routes": [{ "dst": "0.0.0.0/0" }] } } ] }
END
for number; do
  if [ "$number" != "${address##*.}" ]; then ip route add "10.244.$number.0/24" via "${address%.*}.$number"; fi
done

cat > /etc/systemd/system/kubelet.service << 'END'
[Service]
EnvironmentFile=-/var/lib/kubelet/kubeadm-flags.env
ExecStart=/usr/bin/kubelet --config=/var/lib/kubelet/config.yaml --kubeconfig=/etc/kubernetes/kubelet.conf \
  --bootstrap-kubeconfig=/etc/kubernetes/bootstrap-kubelet.conf $KUBELET_KUBEADM_ARGS
Restart=always
RestartSec=10
[Install]
WantedBy=multi-user.target
END
systemctl restart containerd
systemctl enable kubelet
