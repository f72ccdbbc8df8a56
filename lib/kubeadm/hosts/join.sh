# shellcheck shell=sh
# The parts of init.sh and join.sh. Both scripts can be interrupted at any moment, and run again.

header() {
  # @purpose@.
  #
  # A unit of systemd runs it until it succeeds, and never again after that. Data of etcd are never removed here: this may be the
  # last host that has them.
  set -eu
  umask 022
  PATH=@programs@:$PATH
  export PATH

  # ready URL: whether the API server there is ready, and one of this cluster.
  ready() {
    curl --silent --fail --output /dev/null --max-time 5 --cacert @ca_file@ "$1/readyz"
  }

  # run_kubeadm COMMAND CONFIG [OPTION...]
  run_kubeadm() {
    command=$1
    config=$2
    shift 2
    kubeadm "$command" --config="$config" --ignore-preflight-errors="$known" "$@"
    # @after_kubeadm@
    # The host works without a record, too.
    [ ! -e @folder@/record.sh ] || bash @folder@/record.sh start || true
    touch @member_mark@
    sync
    # It contains the bootstrap token. A runbook that joins this host again brings a new one.
    rm -f @discovery_file@
  }

}

prepare() {

  mkdir -p @state@
  known=@ignored_checks@
  if [ -e @state@/begun-@command@ ]; then
    echo 'an earlier attempt did not finish: resuming it'
    systemctl stop kubelet.service
    # A power cut may have left any of them empty. kubeadm makes them again, from the cluster's CAs.
    find /etc/kubernetes -maxdepth 1 -name '*.conf' -delete
    find /etc/kubernetes/pki -type f ! -path @ca_file@ -delete
    rm -rf /var/lib/kubelet/pki
    known=$known,@retry_checks@
    # @old_data_branch@
  fi
  cp -R @seeds@/. /etc/kubernetes/pki/
  # @master_patches@
  touch @state@/begun-@command@
  sync

}

remove_etcd_patch() {
  # This patch is for a member that has data. The first one could not start with it.
  [ -d /var/lib/etcd/member/wal ] || rm -f @etcd_patch@
}

# `kubeadm join` sets the flag of the patch itself. `kubeadm init` cannot.
restart_first_member() {
  kubeadm init phase etcd local --config="$config"
  # kubeadm init has just restarted the kubelet, and one that is starting can miss a changed manifest.
  systemctl restart kubelet.service
  echo 'waiting for etcd to restart'
  # The cluster exists, so a slow restart is no reason to run kubeadm init again.
  deadline=$(($(date +%s) + 300))
  # The oldest process counts: a new etcd may start before the old one has freed its ports, and then exits.
  until pgrep -a -o -f '^etcd ' | grep -q -e --initial-cluster-state=existing && ready @url@; do
    [ "$(date +%s)" -lt "$deadline" ] || break
    sleep 1
  done
}

spread_coredns() {
  # One CoreDNS Pod waits for a second node. Otherwise both would start on the first one, and stay there.
  echo '@spread@' > @patches@/corednsdeployment-spread.json
}

reject_old_data() {
  echo 'there is etcd data in /var/lib/etcd from an earlier installation of this host. See BOOT.md' >&2
  exit 1
}

wait_for_api() {
  ready @url@ || echo 'waiting for @url@'
  until ready @url@; do sleep 2; done
}

# kubeadm would try the etcd member of this master's previous machine for minutes, and then give up.
wait_for_old_node() {

  # has_earlier_node: whether the cluster still counts an earlier machine of this name among its masters.
  has_earlier_node() {
    [ ! -e @state@/begun-join ] || return 1
    kubectl --kubeconfig=@discovery_file@ --request-timeout=10s get node @host@ --ignore-not-found --output=jsonpath='{.metadata.labels}' | grep -q node-role.kubernetes.io/control-plane
  }

  ! has_earlier_node || echo 'waiting until the cluster has no node @host@ any more: replace-master removes the node of the previous machine'
  while has_earlier_node; do sleep 5; done
}

join_existing_cluster() {
  # Where another API server answers, the cluster is there, and this host was rebuilt: it joins.
  [ ! -e @state@/begun-join ] || exec /bin/sh @folder@/join.sh
  if [ ! -e @state@/begun-init ]; then
    for round in 1 2 3; do
      for server in @servers@; do
        if ready "$server"; then
          echo "$server answers: this host joins the cluster"
          exec /bin/sh @folder@/join.sh
        fi
      done
      [ "$round" = 3 ] || sleep 2
    done
  fi
}
