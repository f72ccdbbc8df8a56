# The parts of status.sh for kubeadm. Each answer is a line with a key and its value.
questions() {
  if curl --silent --fail --insecure --max-time 5 --output /dev/null "https://$address:6443/readyz"; then
    echo 'api ready'
    # @ask_for_nodes@
  else
    echo 'api silent'
    unhealthy="$unhealthy kube-apiserver"
  fi
  look_for @programs@
}
ask_for_address() {
  ip -o address show to @address@ | awk '{ print "virtual-ip", $4, "dev", $2 }'
}

ask_for_token() {
  if [ -e /etc/systemd/system/timers.target.wants/kvorum-token.timer ]; then echo 'renews-token yes'; fi
}
check_token() {
  for host in $masters; do
    if [ -z "${answers[$host renews-token]-}" ]; then continue; fi
    found bootstrap-token-renewed "$RANK_HOUSEKEEPING" note "$host" 'it keeps the bootstrap token valid, although the program does not allow new nodes to join. Run: %s' "$(at "$host" 'systemctl disable --now kvorum-token.timer')"
  done
}

# Whether a master's API server uses the external etcd members that the program lists.
check_servers() {
    servers=${answers[$host servers]-}
    servers=${servers% }
    case $servers in
      '' | '@planned@') ;;
      *) found etcd-servers-differ "$RANK_DEGRADED" problem "$host" 'the API server uses %s, but other etcd members are listed in your program. %s' "$servers" "$(runbook change-etcd-servers '' "$(tell 'Check which are correct, and fix the program or the cluster')")" ;;
    esac
}

# Whether a node's role and version match the program.
check_node_plan() {
    case "$version " in
      v@planned@' ' | v@planned@.* | ' ') ;;
      *) case " $masters " in *" $name "*) found kubernetes-version-differs "$RANK_DEGRADED" problem '' '%s runs Kubernetes %s, but %s is the version in your program. %s' "$name" "${version#v}" @planned@ "$(runbook upgrade-kubernetes '' "$(tell 'Was it upgraded by hand? Set the same version in your program')")" ;; esac ;;
    esac
    case "$labels/ $masters " in
      *" $name "*) ;;
      *node-role.kubernetes.io/control-plane*) found master-unplanned "$RANK_DEGRADED" problem '' '%s is a master in the cluster, but not in your program. %s' "$name" "$(runbook scale-masters '' "$(tell 'Was it added by hand? Add it to the program')")" ;;
    esac
}
check_missing() {
  for name in $masters @workers@; do
    if [ "${#nodes[@]}" = 0 ] || [ -n "${nodes[$name]-}" ] || [ "${state[$name]-reachable}" != reachable ] || [ -n "${answers[$name blank]-}" ]; then continue; fi
    if [ -n "${answers[$name joined]-}" ]; then
      found node-deleted "$RANK_NODE" problem '' '%s has joined, but its Node is gone. Register it again, with its labels and taints: %s' "$name" "$(runbook repair-host "--node $name" "$(by_hand)")"
    else
      found node-not-registered "$RANK_NODE" problem "$name" 'it is not registered as a node%s. %s' "$(host=$name error_suffix kubelet)" "$(@joins@)"
    fi
  done
}
# A master that the program lacks has its own finding.
check_unlisted() {
  unlisted=''
  for name in $(printf '%s\n' "${!nodes[@]}" | sort); do
    IFS='|' read -r ready _ _ labels _ <<< "${nodes[$name]}"
    if [[ " $masters $workers " = *" $name "* || $labels = *node-role.kubernetes.io/control-plane* ]]; then continue; fi
    unlisted+=", $name"
    if [ "$ready" != True ]; then unlisted+=' (NotReady)'; fi
  done
  if [ -n "$unlisted" ]; then
    found nodes-unlisted "$RANK_OBSERVATION" note '' 'these nodes are not in your program, so they are neither checked nor upgraded: %s. Add them as workers, with the addresses from: %s' "${unlisted#, }" "$(kubectl_command "get nodes -o wide")"
  fi
}
joins_at_boot() {
  tell 'Is it powered on? It should join at boot. See why it does not: %s' "$(at "$name" "journalctl -u kvorum-join -n 20")"
}
joins_by_kubeadm() {
  tell 'Rejoin it with the command printed by: %s' "$(at "${masters%% *}" "kubeadm token create --print-join-command")"
}

# A new machine joins as the old one did.
lost_worker() {
  lost_worker() {
    runbook remove-nodes "--node $host" "$(kubectl_command "delete node $host")"
  }
}

renewal() {
  renewal() {
    runbook renew-certificates '' "$(tell 'Renew them: %s' "$(at "$host" 'kubeadm certs renew all@cert_dir@')")"
  }
  put_back() {
    repair "cat /etc/kubernetes/manifests/$1.yaml"
  }
}

# Exactly one master must have the virtual IP. With none, all clients fail, and with two, some do.
check_address() {
  # No master takes the address while all API servers are down, which has been reported.
  holders=() silent=yes runs=''
  for host in $masters; do
    if [ "${answers[$host api]-}" = ready ]; then silent=''; fi
  done
  for host in $masters; do
    if [ -z "${answers[$host end]-}" ]; then silent=yes; fi
    if [ -n "${answers[$host stopped-keepalived]-}" ]; then continue; fi
    runs=$host
    if [ -n "${answers[$host virtual-ip]-}" ]; then holders+=("$host"); fi
  done
  for host in $workers; do
    if [ -z "${answers[$host virtual-ip]-}" ]; then continue; fi
    found virtual-ip-on-worker "$RANK_MASTER_SERVICES" problem "$host" 'it has the address %s, which belongs to the masters. Remove it: %s' @address@ "$(at "$host" "ip address del ${answers[$host virtual-ip]}")"
  done
  if [ "${#holders[@]}" -gt 1 ]; then
    found virtual-ip-duplicated "$RANK_MASTER_SERVICES" problem '' '%s hold the address %s at the same time. %s' "${holders[*]}" @address@ "$(unblock_or "$(
      tell 'Is VRRP blocked between them? If not, restarting keepalived removes an address that was left behind: %s' \
        "$(as_command "$(at "${holders[0]}" 'systemctl restart keepalived'); $(at "${holders[1]}" 'systemctl restart keepalived')")")" "${holders[@]}")"
  elif [ "${#holders[@]}" = 0 ] && [ -n "$runs" ] && [ -z "$silent" ]; then
    found virtual-ip-unassigned "$RANK_NODE_PREREQUISITES" problem '' 'no master has the address %s. keepalived assigns it only where haproxy and an API server are healthy. If they are, run %s' @address@ "$(at "$runs" 'systemctl restart keepalived')"
  fi
}
