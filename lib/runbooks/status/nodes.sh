# What status.sh asks and concludes about the nodes of a Kubernetes cluster.

# Lists the nodes through the host's own API server: name, Ready, DiskPressure, version, labels, taints, and the Ready message.
ask_for_nodes() {
  kubectl get nodes --server="https://$address:6443" --request-timeout=5s -o 'jsonpath={range .items[*]}node {.metadata.name}|{.status.conditions[?(@.type=="Ready")].status}|{.status.conditions[?(@.type=="DiskPressure")].status}|{.status.nodeInfo.kubeletVersion}|{.metadata.labels}|{range .spec.taints[*]}{.key}={.value}:{.effect} {end}|{.status.conditions[?(@.type=="Ready")].message}{"\n"}{end}'
}

check_nodes() {
  declare -A nodes=()
  api_master=''
  for host in $masters; do
    if [ "${answers[$host api]-}" = ready ]; then api_master=$host; fi
    if [ "${#nodes[@]}" != 0 ]; then continue; fi
    while IFS='|' read -r name node; do nodes[${name#node }]=$node; done < <(grep '^node .*|' "$work/$host")
  done
  if [ "${#nodes[@]}" = 0 ] && [ -n "$api_master" ] && ! has_problem_before "$RANK_API_SERVER"; then
    found nodes-unchecked "$RANK_UNCHECKED" unknown '' 'cannot list the nodes: kubectl fails on every master. See why: %s' "$(at "$api_master" 'kubectl --kubeconfig=/etc/kubernetes/admin.conf get nodes')"
  fi
  for name in "${!nodes[@]}"; do
    IFS='|' read -r ready pressure version labels taints reason <<< "${nodes[$name]}"
    # @of_each@
    case " $masters @workers@ " in *" $name "*) ;; *) continue ;; esac
    # A master's local problems have been reported.
    if [ "${state[$name]-reachable}" != reachable ] || [ -n "${answers[$name blank]-}" ]; then continue; fi
    if [ "$ready" != True ]; then
      host=$name
      check_unready
    elif [ "$pressure" = True ]; then
      found node-disk-pressure "$RANK_NODE" problem '' '%s is low on disk space and is evicting Pods. Check with %s' "$name" "$(as_command "$(at "$name" 'du -xh --max-depth=3 /var') | sort -h | tail")"
    elif [[ $taints =~ node\.kubernetes\.io/(memory|pid)-pressure ]]; then
      found node-resource-pressure "$RANK_NODE" problem '' '%s is low on memory or process IDs, and is evicting Pods. Find what uses them: %s' "$name" "$(as_command "$(at "$name" 'ps -eo rss,nlwp,comm --sort=-rss') | head")"
    elif [[ $taints = *node.kubernetes.io/network-unavailable* ]]; then
      found node-network-unavailable "$RANK_NODE" problem '' '%s accepts no Pods, because its network is marked as unavailable. The Pod network clears that when its Pod starts: %s' "$name" "$(restart_network "$name")"
    fi
  done
}

# A worker that is not Ready is reported with its reason by check_unready.
check_workers() {
  for host in @workers@; do
    if [[ ${nodes[$host]-} != True* ]]; then continue; fi
    if [ -z "${answers[$host end]-}" ]; then
      found worker-unchecked "$RANK_WORKER_UNCHECKED" note "$host" 'the host was not checked, because it cannot be reached over SSH. The node is Ready. To check it, give this machine access, then %s' "$status_command"
      continue
    fi
    check_space
    # Kubernetes notices only after a minute.
    if [ -n "${answers[$host stopped-kubelet]-}${answers[$host runtime]-}" ]; then found kubelet-down "$RANK_NODE" problem "$host" '%s' "$(describe_stopped_kubelet)"; fi
  done
  for host in @workers@; do
    if [ -z "${answers[$host end]-}" ]; then continue; fi
    # @worker_verdict@
  done
}

# Reports the first cause that explains why the host's node is not Ready.
unready() {
  is_etcd_degraded() {
    local one
    for one in $masters; do
      if [[ ${answers[$one alarms]-} = *NOSPACE* ]]; then return 0; fi
    done
    [ -n "$slowest" ]
  }
  check_unready() {
    local last='' error advice
    if [ -e "$work/ssh-$host" ]; then last=$(ssh_error "$host"); fi
    if [ -n "${answers[$host kubelet-expired]-}" ]; then
      found kubelet-certificate-expired "$RANK_NODE" problem '' '%s is not Ready: its kubelet certificate expired on %s. %s' "$host" "${answers[$host kubelet-expired]}" "$(unless_ca_expired runbook renew-kubelets "--node $host" "$(by_hand)")"
    elif [ -n "${answers[$host full]-}" ]; then
      found disk-full "$RANK_NODE" problem '' '%s is not Ready: its disk is full. Old journals are safe to delete. Then remove other unneeded files: %s' "$host" "$(as_command "$(at "$host" 'journalctl --vacuum-size=100M; du -xh --max-depth=3 /var') | sort -h | tail")"
    elif [ -n "${answers[$host no-inodes]-}${answers[$host unwritable]-}" ]; then
      check_space
    elif [ -n "${answers[$host stopped-haproxy]-}" ]; then
      found balancer-down "$RANK_NODE" problem '' '%s is not Ready: haproxy is not running%s. If its config is broken, restore the planned one: %s' "$host" "$(error_suffix haproxy)" "$(repair 'systemctl status haproxy')"
    elif [ -n "${answers[$host stopped-kubelet]-}${answers[$host runtime]-}" ]; then
      found kubelet-down "$RANK_NODE" problem '' '%s is not Ready: %s' "$host" "$(describe_stopped_kubelet)"
    elif [ -n "${answers[$host reached]-}" ] || [ ! -e "$work/ssh-$host" ]; then
      # Only Unknown can be caused by the control plane. False was reported by the kubelet itself.
      if [ "$ready" = Unknown ] && is_etcd_degraded; then
        found node-waiting-for-etcd "$RANK_SYMPTOM" problem "$host" 'not Ready. A kubelet cannot report status while etcd is slow or rejects writes. Check again when etcd is healthy: %s' "$status_command"
      elif [ "$ready" = Unknown ] && [ "${answers[$host age-kube-apiserver]:-120}" -lt 120 ]; then
        report_starting kube-apiserver
      elif [[ ${answers[$host last-error-kubelet]-} =~ denied\ (the\ )?request|failed\ calling\ webhook ]]; then
        error=${answers[$host last-error-kubelet]}
        report_write "$(tell 'kubelets cannot report their status')" failed
      elif [[ $reason = *NetworkPluginNotReady* ]]; then
        found node-network-not-ready "$RANK_NODE" problem '' '%s is not Ready: %s. The Pod network writes its configuration when its Pod starts: %s' "$host" "${reason%.}" "$(restart_network "$host")"
      else
        advice=$(restart_or kubelet 'systemctl restart kubelet' "$(restore_host)")
        if [ "$ready" = Unknown ]; then advice=$(unblock_or "$advice" "$host"); fi
        found node-not-ready "$RANK_NODE" problem '' '%s is not Ready: %s%s. %s' "$host" "${reason%.}" "$(error_suffix kubelet)" "$advice"
      fi
    elif ! address_of "$host" > /dev/null; then
      found node-not-ready "$RANK_NODE" problem '' '%s is not Ready: %s. If it is off, power it on and it will recover within five minutes. Lost permanently? %s' "$host" "${reason%.}" "$(lost_worker)"
    elif is_refused "$last"; then
      found node-not-ready "$RANK_NODE" problem '' '%s is not Ready and could not be checked: %s. Try %s' "$host" "$last" "$(at "$host" true)"
    else
      found worker-unreachable "$RANK_NODE" problem '' '%s is not Ready and does not answer: %s. If it is off, power it on and it will recover within five minutes. Lost permanently? %s' "$host" "$last" "$(lost_worker)"
    fi
  }
}

# The checks run on the masters, so they pass even if the local kubeconfig has expired. It may be for another cluster, so this is a note.
check_kubeconfig() {
  # @has_expired@
  "${in_time[@]}" "${kubectl[@]}" config view --raw --flatten --minify > "$work/own.conf" 2> /dev/null || true
  if [ -n "$api_master" ] && [ -z "${answers[$api_master expired]-}" ] && has_expired "$work/own.conf" 2> /dev/null; then
    found kubeconfig-expired "$RANK_RISK" note '' 'the certificate in your kubeconfig has expired. Copy the admin kubeconfig (full access) from a master: %s' \
      "$(as_command "(umask 077 && mkdir -p ~/.kvorum && $(at "$api_master" 'cat /etc/kubernetes/admin.conf') | sed 's#server: .*#server: https://$(address_of "$api_master"):6443#' > ~/.kvorum/$local_name.conf) && export KUBECONFIG=~/.kvorum/$local_name.conf")"
  fi
}
