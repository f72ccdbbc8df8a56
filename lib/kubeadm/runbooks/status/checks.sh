# What status.sh asks a master: each line prints a word and its value.
questions() {
  if curl --silent --fail --insecure --max-time 5 --output /dev/null "https://$address:6443/readyz"; then
    echo 'api ready'
    # @ask_for_nodes@
  else
    echo 'api silent'
    unwell="$unwell kube-apiserver"
  fi
  look_for @programs@
}
ask_for_address() {
  ip -o address show to @address@ | awk '{ print "holds", $4, "dev", $2 }'
}

ask_for_token() {
  if [ -e /etc/systemd/system/timers.target.wants/kvorum-token.timer ]; then echo 'renews-token yes'; fi
}
check_token() {
  for host in $masters; do
    if [ -z "${said[$host renews-token]-}" ]; then continue; fi
    found bootstrap-token-renewed 90 0 "$host" 'it keeps the bootstrap token valid, although the program does not allow new nodes to join. Run: %s' "$(at "$host" 'systemctl disable --now kvorum-token.timer')"
  done
}

# Whether the API server of a master uses the members of the external etcd that the definition names.
check_servers() {
    servers=${said[$host servers]-}
    servers=${servers% }
    case $servers in
      '' | '@planned@') ;;
      *) found etcd-servers-differ 75 4 "$host" 'the API server uses %s, but other etcd members are listed in your program. %s' "$servers" "$(runbook change-etcd-servers '' "$(tell 'Check which are correct, and fix the program or the cluster')")" ;;
    esac
}

# Whether the nodes, their roles and their versions are those of the definition.
check_node_plan() {
    case "$version " in
      v@planned@' ' | v@planned@.* | ' ') ;;
      *) case " $masters " in *" $name "*) found kubernetes-version-differs 75 4 '' '%s runs Kubernetes %s, but %s is the version in your program. %s' "$name" "${version#v}" @planned@ "$(runbook upgrade-kubernetes '' "$(tell 'Was it upgraded by hand? Set the same version in your program')")" ;; esac ;;
    esac
    case "$labels/ $masters " in
      *" $name "*) ;;
      *node-role.kubernetes.io/control-plane*) found master-unplanned 75 4 '' '%s is a master in the cluster, but not in your program. %s' "$name" "$(runbook scale-masters '' "$(tell 'Was it added by hand? Add it to the program')")" ;;
    esac
}
check_missing() {
  for name in $masters @workers@; do
    if [ "${#nodes[@]}" = 0 ] || [ -n "${nodes[$name]-}" ] || [ "${state[$name]-answers}" != answers ] || [ -n "${said[$name blank]-}" ]; then continue; fi
    if [ -n "${said[$name joined]-}" ]; then
      found node-deleted 72 4 '' '%s has joined, but its Node is gone. Register it again, with its labels and taints: %s' "$name" "$(runbook repair-host "--node $name" "$(by_hand)")"
    else
      found node-not-registered 72 4 "$name" 'it is not registered as a node. %s' "$(@joins@)"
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
    found nodes-unlisted 89 0 '' 'these nodes are not in your program, so they are neither checked nor upgraded: %s. Add them as workers, with the addresses from: %s' "${unlisted#, }" "$own_kubectl get nodes -o wide"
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
    runbook remove-nodes "--node $host" "${KVORUM_KUBECTL:-kubectl} delete node $host"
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

# One master has the virtual address: with none nobody reaches the API by it, and with two some do not.
check_address() {
  # Without an API server nobody takes it: that is said already.
  holders=() silent=yes runs=''
  for host in $masters; do
    if [ "${said[$host api]-}" = ready ]; then silent=''; fi
  done
  for host in $masters; do
    if [ -z "${said[$host end]-}" ]; then silent=yes; fi
    if [ -n "${said[$host stopped-keepalived]-}" ]; then continue; fi
    runs=$host
    if [ -n "${said[$host holds]-}" ]; then holders+=("$host"); fi
  done
  for host in $workers; do
    if [ -z "${said[$host holds]-}" ]; then continue; fi
    found virtual-ip-on-worker 70 4 "$host" 'it has the address %s, which belongs to the masters. Remove it: %s' @address@ "$(at "$host" "ip address del ${said[$host holds]}")"
  done
  if [ "${#holders[@]}" -gt 1 ]; then
    found virtual-ip-duplicated 70 4 '' '%s hold the address %s at the same time. %s' "${holders[*]}" @address@ "$(unblock_or "$(
      tell 'Is VRRP blocked between them? If not, restarting keepalived removes an address that was left behind: %s' \
        "$(at "${holders[0]}" 'systemctl restart keepalived'); $(at "${holders[1]}" 'systemctl restart keepalived')")" "${holders[@]}")"
  elif [ "${#holders[@]}" = 0 ] && [ -n "$runs" ] && [ -z "$silent" ]; then
    found virtual-ip-unassigned 71 4 '' 'no master has the address %s. keepalived assigns it only where haproxy and an API server are healthy. If they are, run %s' @address@ "$(at "$runs" 'systemctl restart keepalived')"
  fi
}
