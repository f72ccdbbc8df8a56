#!/bin/sh
# Makes the cluster prod on its first master, master-0.
#
# A unit of systemd runs it until it succeeds, and never again after that. Data of etcd are never removed here: this may be the
# last host that has them.
set -eu
umask 022
PATH=/usr/local/bin:$PATH
export PATH

# ready URL: whether the API server there is ready, and one of this cluster.
ready() {
  curl --silent --fail --output /dev/null --max-time 5 --cacert /etc/kubernetes/pki/ca.crt "$1/readyz"
}

# run_kubeadm COMMAND CONFIG [OPTION...]
run_kubeadm() {
  command=$1
  config=$2
  shift 2
  kubeadm "$command" --config="$config" --ignore-preflight-errors="$known" "$@"
  # An etcd without data must not start a new cluster.
  echo '[{"op": "add", "path": "/spec/containers/0/command/-", "value": "--initial-cluster-state=existing"}]' > /etc/kvorum/patches/etcd-existing+json.json
  kubeadm init phase etcd local --config="$config"
  # kubeadm init has just restarted the kubelet, and one that is starting can miss a changed manifest.
  systemctl restart kubelet.service
  echo 'waiting for etcd to restart'
  # The cluster exists, so a slow restart is no reason to run kubeadm init again.
  deadline=$(($(date +%s) + 300))
  # The oldest process counts: a new etcd may start before the old one has freed its ports, and then exits.
  until pgrep -a -o -f '^etcd ' | grep -q -e --initial-cluster-state=existing && ready https://10.10.0.10:6443; do
    [ "$(date +%s)" -lt "$deadline" ] || break
    sleep 1
  done
  # The host works without a record, too.
  [ ! -e /etc/kvorum/record.sh ] || bash /etc/kvorum/record.sh start || true
  touch /var/lib/kvorum/member
  sync
  # It contains the bootstrap token. A runbook that joins this host again brings a new one.
  rm -f /etc/kvorum/discovery.conf
}

# Where another API server answers, the cluster is there, and this host was rebuilt: it joins.
[ ! -e /var/lib/kvorum/begun-join ] || exec /bin/sh /etc/kvorum/join.sh
if [ ! -e /var/lib/kvorum/begun-init ]; then
  for round in 1 2 3; do
    for server in https://api.prod.example.org:7445 https://10.10.128.11:6443 https://10.10.192.12:6443; do
      if ready "$server"; then
        echo "$server answers: this host joins the cluster"
        exec /bin/sh /etc/kvorum/join.sh
      fi
    done
    [ "$round" = 3 ] || sleep 2
  done
fi

mkdir -p /var/lib/kvorum
known=FileAvailable--etc-kubernetes-pki-ca.crt
if [ -e /var/lib/kvorum/begun-init ]; then
  echo 'an earlier attempt did not finish: resuming it'
  systemctl stop kubelet.service
  # A power cut may have left any of them empty. kubeadm makes them again, from the cluster's CAs.
  find /etc/kubernetes -maxdepth 1 -name '*.conf' -delete
  find /etc/kubernetes/pki -type f ! -path /etc/kubernetes/pki/ca.crt -delete
  rm -rf /var/lib/kubelet/pki
  known=$known,Port-6443,Port-10257,Port-10259,Port-2379,Port-2380,Port-10250,FileAvailable--etc-kubernetes-manifests-kube-apiserver.yaml,FileAvailable--etc-kubernetes-manifests-kube-controller-manager.yaml,FileAvailable--etc-kubernetes-manifests-kube-scheduler.yaml,FileAvailable--etc-kubernetes-manifests-etcd.yaml,DirAvailable--var-lib-etcd
elif [ -e /var/lib/etcd/member ]; then
  echo 'there is etcd data in /var/lib/etcd from an earlier installation of this host. See BOOT.md' >&2
  exit 1
fi
cp -R /etc/kvorum/pki/. /etc/kubernetes/pki/
# This patch is for a member that has data. The first one could not start with it.
[ -d /var/lib/etcd/member/wal ] || rm -f /etc/kvorum/patches/etcd-existing+json.json
# One CoreDNS Pod waits for a second node. Otherwise both would start on the first one, and stay there.
echo '{"spec":{"template":{"spec":{"topologySpreadConstraints":[{"topologyKey":"kubernetes.io/hostname","maxSkew":1,"minDomains":2,"whenUnsatisfiable":"DoNotSchedule","nodeTaintsPolicy":"Honor","labelSelector":{"matchLabels":{"k8s-app":"kube-dns"}},"matchLabelKeys":["pod-template-hash"]}]}}}}' > /etc/kvorum/patches/corednsdeployment-spread.json
touch /var/lib/kvorum/begun-init
sync

run_kubeadm init /etc/kvorum/init.yaml --skip-token-print --skip-certificate-key-print
