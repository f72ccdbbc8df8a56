# What status.sh asks and concludes about the nodes of a Kubernetes cluster.

# Of its own API server, so that each answer is true of the host: name, Ready, DiskPressure, version, labels, taints, why it is not ready.
ask_for_nodes() {
  kubectl get nodes --server="https://$address:6443" --request-timeout=5s -o 'jsonpath={range .items[*]}node {.metadata.name}|{.status.conditions[?(@.type=="Ready")].status}|{.status.conditions[?(@.type=="DiskPressure")].status}|{.status.nodeInfo.kubeletVersion}|{.metadata.labels}|{range .spec.taints[*]}{.key}={.value}:{.effect} {end}|{.status.conditions[?(@.type=="Ready")].message}{"\n"}{end}'
}

check_nodes() {
  declare -A nodes=()
  answers=''
  for host in $masters; do
    if [ "${said[$host api]-}" = ready ]; then answers=$host; fi
    if [ "${#nodes[@]}" != 0 ]; then continue; fi
    while IFS='|' read -r name node; do nodes[${name#node }]=$node; done < <(grep '^node .*|' "$work/$host")
  done
  if [ "${#nodes[@]}" = 0 ] && [ -n "$answers" ] && ! has_problem_before 65; then
    found nodes-unchecked 10 5 '' 'cannot list the nodes: kubectl fails on every master. See why: %s' "$(at "$answers" 'kubectl --kubeconfig=/etc/kubernetes/admin.conf get nodes')"
  fi
  for name in "${!nodes[@]}"; do
    IFS='|' read -r ready pressure version labels taints reason <<< "${nodes[$name]}"
    # @of_each@
    case " $masters @workers@ " in *" $name "*) ;; *) continue ;; esac
    # What is wrong with a master itself was said before.
    if [ "${state[$name]-answers}" != answers ] || [ -n "${said[$name blank]-}" ]; then continue; fi
    if [ "$ready" != True ]; then
      host=$name
      check_unready
    elif [ "$pressure" = True ]; then
      found node-disk-pressure 72 4 '' '%s is low on disk space and is evicting Pods. Check with %s' "$name" "$(at "$name" 'du -xh --max-depth=3 /var') | sort -h | tail"
    elif [[ $taints =~ node\.kubernetes\.io/(memory|pid)-pressure ]]; then
      found node-resource-pressure 72 4 '' '%s is low on memory or process IDs, and is evicting Pods. Find what uses them: %s' "$name" "$(at "$name" 'ps -eo rss,nlwp,comm --sort=-rss') | head"
    elif [[ $taints = *node.kubernetes.io/network-unavailable* ]]; then
      found node-network-unavailable 72 4 '' '%s accepts no Pods, because its network is marked as unavailable. The Pod network clears that when its Pod starts: %s' "$name" "$(restart_network "$name")"
    fi
  done
}

# A worker that is not Ready is reported with its reason by check_unready.
check_workers() {
  for host in @workers@; do
    if [[ ${nodes[$host]-} != True* ]]; then continue; fi
    if [ -z "${said[$host end]-}" ]; then
      found worker-unchecked 94 0 "$host" 'the host was not checked, because it cannot be reached over SSH. The node is Ready. To check it, give this machine access, then %s' ./status.sh
      continue
    fi
    check_space
    # Kubernetes notices only after a minute.
    if [ -n "${said[$host stopped-kubelet]-}${said[$host runtime]-}" ]; then found kubelet-down 72 4 "$host" '%s' "$(why_no_kubelet)"; fi
  done
  for host in @workers@; do
    if [ -z "${said[$host end]-}" ]; then continue; fi
    # @worker_verdict@
  done
}

# Why the node of the host is not Ready: the first reason that is found there.
unready() {
  etcd_ails() {
    local one
    for one in $masters; do
      if [[ ${said[$one alarms]-} = *NOSPACE* ]]; then return 0; fi
    done
    [ -n "$slowest" ]
  }
  check_unready() {
    local last='' error advice
    if [ -e "$work/ssh-$host" ]; then last=$(last_of_ssh "$host"); fi
    if [ -n "${said[$host kubelet-ended]-}" ]; then
      found kubelet-certificate-expired 72 4 '' '%s is not Ready: its kubelet certificate expired on %s. %s' "$host" "${said[$host kubelet-ended]}" "$(runbook renew-kubelets "--node $host" "$(by_hand)")"
    elif [ -n "${said[$host full]-}" ]; then
      found disk-full 72 4 '' '%s is not Ready: its disk is full. Old journals are safe to delete. Then remove other unneeded files: %s' "$host" "$(at "$host" 'journalctl --vacuum-size=100M; du -xh --max-depth=3 /var') | sort -h | tail"
    elif [ -n "${said[$host no-inodes]-}${said[$host unwritable]-}" ]; then
      check_space
    elif [ -n "${said[$host stopped-haproxy]-}" ]; then
      found balancer-down 72 4 '' '%s is not Ready: haproxy is not running%s. If its config is broken, restore the planned one: %s' "$host" "$(words haproxy)" "$(repair 'systemctl status haproxy')"
    elif [ -n "${said[$host stopped-kubelet]-}${said[$host runtime]-}" ]; then
      found kubelet-down 72 4 '' '%s is not Ready: %s' "$host" "$(why_no_kubelet)"
    elif [ -n "${said[$host reached]-}" ] || [ ! -e "$work/ssh-$host" ]; then
      # A kubelet that says False has reported, and its reason is its own.
      if [ "$ready" = Unknown ] && etcd_ails; then
        found node-waiting-for-etcd 74 4 "$host" 'not Ready. A kubelet cannot report status while etcd is slow or rejects writes. Check again when etcd is healthy: %s' ./status.sh
      elif [ "$ready" = Unknown ] && [ "${said[$host age-kube-apiserver]:-120}" -lt 120 ]; then
        wait_for kube-apiserver
      elif [[ ${said[$host words-kubelet]-} =~ denied\ (the\ )?request|failed\ calling\ webhook ]]; then
        error=${said[$host words-kubelet]}
        report_write "$(tell 'kubelets cannot report their status')" failed
      elif [[ $reason = *NetworkPluginNotReady* ]]; then
        found node-network-not-ready 72 4 '' '%s is not Ready: %s. The Pod network writes its configuration when its Pod starts: %s' "$host" "${reason%.}" "$(restart_network "$host")"
      else
        advice=$(restart_or kubelet 'systemctl restart kubelet' "$(restore_host)")
        if [ "$ready" = Unknown ]; then advice=$(unblock_or "$advice" "$host"); fi
        found node-not-ready 72 4 '' '%s is not Ready: %s%s. %s' "$host" "${reason%.}" "$(words kubelet)" "$advice"
      fi
    elif ! address_of "$host" > /dev/null; then
      found node-not-ready 72 4 '' '%s is not Ready: %s. If it is off, power it on and it will recover within five minutes. Lost permanently? %s' "$host" "${reason%.}" "$(lost_worker)"
    elif is_refused "$last"; then
      found node-not-ready 72 4 '' '%s is not Ready and could not be checked: %s. Try %s' "$host" "$last" "$(at "$host" true)"
    else
      found worker-unreachable 72 4 '' '%s is not Ready and does not answer: %s. If it is off, power it on and it will recover within five minutes. Lost permanently? %s' "$host" "$last" "$(lost_worker)"
    fi
  }
}

# The cluster is asked on its masters, so it can be well while kubectl on this machine gets nothing. That is a hint: it may be meant for another cluster.
check_kubeconfig() {
  # @has_ended@
  "${in_time[@]}" "${kubectl[@]}" config view --raw --flatten --minify > "$work/own.conf" 2> /dev/null || true
  if [ -n "$answers" ] && [ -z "${said[$answers ended]-}" ] && has_ended "$work/own.conf" 2> /dev/null; then
    found kubeconfig-expired 88 0 '' 'the certificate in your kubeconfig has expired. Copy the admin kubeconfig (full access) from a master: %s' \
      "(umask 077 && mkdir -p ~/.kvorum && $(at "$answers" 'cat /etc/kubernetes/admin.conf') | sed 's#server: .*#server: https://$(address_of "$answers"):6443#' > ~/.kvorum/$local_name.conf) && export KUBECONFIG=~/.kvorum/$local_name.conf"
  fi
}
