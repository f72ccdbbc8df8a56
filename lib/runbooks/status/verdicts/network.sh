# --- the Pod network, Services and DNS

has_object() { grep -qx "object $1" "$work/$admin_master"; }

# The DaemonSets of kube-proxy and the Pod network: role, namespace, name, desired and ready Pods, and their labels, each after a comma.
network_daemon_sets() {
  local namespace name rest role
  while read -r namespace name rest; do
    case $namespace/$name in
      *windows*) continue ;;
      */kube-proxy | */d8-kube-proxy) role=proxy ;;
      */*flannel*) role=flannel ;;
      d8-cni-*/agent | d8-cni-*/simple-bridge | */cilium | */calico-node | */canal | */weave-net | */kube-router | */antrea-agent | */kube-ovn-cni) role=other ;;
      *) continue ;;
    esac
    echo "$role $namespace $name $rest"
  done < <(if [ -n "$admin_master" ]; then lines_of "$admin_master" daemon-set | sort -s -k 3,3nr; fi)
}

network=''
check_pod_network() {
  local role namespace name desired ready unready all planned=0 wanted proxy=''
  all=$(grep -c '^node ' "$work/$admin_master" || true) unready=$(lines_of "$admin_master" node | grep -vc '^[^|]*|True|' || true)
  planned=$(lines_of "$admin_master" node | cut -d '|' -f 1 | grep -cxFf <(tr ' ' '\n' <<< "$masters $workers") || true)
  while read -r role namespace name desired ready _; do
    case $role in
      proxy) proxy=yes ;;
      flannel) network=${network:-flannel} ;;
      other) network=other ;;
    esac
    # Another Pod network may have replaced it, and a DaemonSet for another architecture has no nodes.
    if [ "$desired" = 0 ] && [[ $network = other || $network$name = flannel*flannel-ds-* ]]; then continue; fi
    # Other DaemonSets may share the nodes among them.
    case $name in kube-proxy | flannel | kube-flannel-ds) wanted=$planned ;; *) wanted=$((all < 2 ? all : 2)) ;; esac
    # Nodes that are not Ready have been reported.
    if [ $((desired - ready)) -gt "$unready" ] || { [ "$desired" -lt "$wanted" ] && [ "$(count_running_pods)" -lt "$wanted" ]; }; then
      found daemon-set-not-ready "$RANK_CLUSTER_SERVICES" problem '' 'the DaemonSet %s has ready Pods on %s of %s nodes. See why: %s. If it was changed: %s' "$namespace/$name" "$ready" "$all" \
        "$(kubectl_command "-n $namespace get pods -o wide")" "$(restore_addon "$name" "$(kubectl_command "-n $namespace rollout undo daemonset $name")")"
      set_subject "$namespace/$name"
    fi
  done < <(network_daemon_sets)
  # Other Pod networks can replace kube-proxy.
  if [[ -z $proxy && $network != other ]] && { has_object ConfigMap/kube-proxy || [ -n "${answers[$admin_master has-kube-proxy]-}" ]; }; then
    found kube-proxy-missing "$RANK_CLUSTER_SERVICES" problem '' 'the DaemonSet kube-proxy is missing, so changes of Services have no effect. Create it again: %s' "$(restore_addon kube-proxy "$(by_hand)")"
  fi
  if [[ -z $network && -n ${answers[$admin_master flannel-node]-} ]]; then
    found flannel-missing "$RANK_CLUSTER_SERVICES" problem '' 'the nodes use flannel, but its DaemonSet is missing. Create it again: %s' "$(restore_addon network "$(by_hand)")"
  elif [ -z "$network" ]; then
    found pod-network-unchecked "$RANK_ADDON_UNCHECKED" note '' 'the Pod network was not checked, because no DaemonSet of a known one exists. If it was deleted: %s' "$(restore_addon network "$(kubectl_command "get daemonsets -A")")"
  fi
}

# The status of a DaemonSet may leave out a Node that was registered again, although its Pod still runs.
count_running_pods() {
  shared="$shared namespace" on "$admin_master" 2> /dev/null << 'HOST' | grep -cxE "$name-[a-z0-9]{5}" || true
kubectl "--server=https://$address:6443" --request-timeout=8s -n "$namespace" get pods --field-selector=status.phase=Running -o 'go-template={{range .items}}{{.metadata.name}}{{"\n"}}{{end}}'
HOST
}

check_dns() {
  local places name node failing=() restart
  restart=$(unless_addon_stuck coredns "$(kubectl_command "-n kube-system rollout restart deployment -l k8s-app=kube-dns")")
  places=$(lines_of "$admin_master" dns-pod | awk '$4 == "True" { print $2 }' | sort -u | xargs)
  if ! grep -q '^dns-pod ' "$work/$admin_master" && ! has_object ConfigMap/coredns && [[ -z ${answers[$admin_master has-coredns]-} || ${answers[$admin_master dns]-ok} = ok ]]; then
    found dns-unchecked "$RANK_ADDON_UNCHECKED" note '' 'DNS was not checked, because the cluster has no CoreDNS. See %s' "$(kubectl_command "-n kube-system get pods")"
    return
  elif [ -z "$places" ]; then
    found dns-down "$RANK_CLUSTER_SERVICES" problem '' 'no DNS Pod is ready, so Pods cannot resolve names. See why: %s. If CoreDNS was changed or deleted: %s' \
      "$(kubectl_command "-n kube-system logs -l k8s-app=kube-dns --tail=5")" "$(restore_addon coredns "$restart")"
    return
  fi
  for host in $masters $workers; do
    if [ "${answers[$host dns]-ok}" != ok ] && is_ready "$host"; then failing+=("$host"); fi
  done
  if [ "${#failing[@]}" != 0 ]; then report_dns; fi
  while read -r name node _; do
    if ! is_ready "$node"; then continue; fi
    found dns-pod-not-ready "$RANK_SYMPTOM" problem '' 'the DNS Pod %s on %s is not ready. If it is more than two minutes old, see why: %s. If CoreDNS was changed: %s' "$name" "$node" \
      "$(kubectl_command "-n kube-system describe pod $name")" "$(restore_addon coredns "$restart")"
    return
  done < <(lines_of "$admin_master" dns-pod | grep -v ' True$')
  if [[ $places != *' '* ]] && [ "$(grep -c '^node [^|]*|True|' "$work/$admin_master")" -gt 1 ]; then
    found dns-on-one-node "$RANK_RISK" note '' 'all DNS Pods are on %s. If it fails, names do not resolve for six minutes. Spread them: %s' "$places" "$restart"
  fi
}
# Querying each DNS Pod directly shows whether the problem is in the Service, the Pod network or CoreDNS.
report_dns() {
  local shared="$shared dns_pods" dns_pods node result silent failures=()
  # The port is the Pod's own, because the Service may be what is broken.
  dns_pods=$(awk '
    $1 == "dns-pod" && $5 == "True" { names[++count] = $2; places[$2] = $3 "," $4 }
    $1 == "dns-port" && !ports[$2] { ports[$2] = $3 }
    END { for (i = 1; i <= count; i++) print places[names[i]] "," ports[names[i]] }' "$work/$admin_master")
  for host in "${failing[@]}"; do ask_dns_pods "$host" & done
  wait
  for host in "${failing[@]}"; do
    silent='' result=$(lines_of "$host" direct | grep -v -e ' ok' -e ' timeout$' | tail -n 1 || true)
    while read -r node _; do silent=$node; done < <(lines_of "$host" direct | grep ' timeout$' || true)
    if [ -n "$result" ]; then
      found dns-answer-wrong "$RANK_CLUSTER_SERVICES" problem '' 'CoreDNS answers %s for the name kubernetes.default. Check its Corefile and its rights, or restore it: %s' "${result#* }" "$(restore_addon coredns "$(kubectl_command "-n kube-system edit configmap coredns")")"
    elif [ "${state[${silent:--}]-}" = unreachable ]; then
      # That master has been reported.
      continue
    elif [ "$silent" = "$host" ] && ! grep -qs '^direct .* ok' "$work"/*; then
      found dns-not-answering "$RANK_NODE" problem '' 'no DNS Pod answers, not even on its own node. %s' \
        "$(unblock_or "$(tell 'Check for a NetworkPolicy in kube-system, or restore CoreDNS: %s' "$(restore_addon coredns "$(kubectl_command "-n kube-system edit configmap coredns")")")" "$host")"
    elif [ -n "$silent" ]; then
      failures+=("$host|$silent")
    elif ! grep -qE '^backend kube-system/(d8-)?kube-dns ' "$work/$admin_master"; then
      found dns-service-missing "$RANK_CLUSTER_SERVICES" problem '' 'the DNS Pods answer, but the Service kube-dns is missing or selects none of them. Restore it: %s' "$(restore_addon coredns "$(kubectl_command "-n kube-system describe service kube-dns")")"
    elif ! grep -qsx 'dns ok' "$work"/*; then
      found dns-service-down "$RANK_CLUSTER_SERVICES" problem '' 'the DNS Pods answer, but the DNS Service at %s answers no node. If %s shows another address or port: %s. Otherwise restore kube-proxy: %s' "${answers[$host dns-address]}" \
        "$(kubectl_command "-n kube-system get service kube-dns -o yaml")" "$(restore_addon coredns "$(by_hand)")" "$(restore_addon kube-proxy "$(restart_network "$host")")"
    else
      found dns-service-unreachable "$RANK_CLUSTER_SERVICES" problem "$host" 'it can reach the DNS Pods, but not the DNS Service at %s. %s' "${answers[$host dns-address]}" "$(repair_pod_network "$host")"
    fi
  done
  if [ "${#failures[@]}" != 0 ]; then report_pod_network "${failures[@]}"; fi
}
# report_pod_network FAILURE...: one broken node makes every other node fail to reach its DNS Pod, so they are one finding.
report_pod_network() {
  local sources targets affected='' summary='' involved
  while IFS='|' read -r sources targets; do
    affected+=", $sources" summary+="; $(tell '%s cannot reach the DNS Pod on %s' "$sources" "$targets")"
  done < <(group_failures "$@")
  mapfile -t involved < <(hosts_by_failures "$@")
  found pod-network-broken "$RANK_CLUSTER_SERVICES" problem "${affected#, }" 'the Pod network is broken: %s. %s' "${summary#; }" "$(repair_pod_network "${involved[@]:0:2}")"
}
ask_dns_pods() {
  with_functions ask_host "$1" << 'HOST'
for pod in $dns_pods; do
  IFS=, read -r node pod_address port <<< "$pod"
  result=$(resolve "$pod_address" "$port")
  if [[ $result != ok* ]]; then result=$(resolve "$pod_address" "$port"); fi
  echo "direct $node $result"
done
HOST
}

# Whether a Ready node could start a Pod, and whether that Pod would reach the Services.
check_node_network() {
  local error program package pod rank=$RANK_NODE count=${#finding_ids[@]} cause=${answers[$host lacks-program]-}
  if [[ ${answers[$host failed-pull]-} = sandbox* ]]; then cause=pull; fi
  if [ -n "${answers[$host lacks-program]-}" ]; then
    read -r program package <<< "${answers[$host lacks-program]}"
    found pod-binary-missing "$RANK_NODE" problem "$host" 'it cannot start Pods, because the program %s is missing or damaged. Install it again: %s' "$program" \
      "$(if [ -n "$package" ]; then at "$host" "apt-get install --reinstall -y $package"; else restore_host; fi)"
  fi
  if [ "$network" = flannel ]; then check_flannel_node; fi
  read -r pod error <<< "${answers[$host no-sandbox]-}"
  if is_network_error "$error"; then
    rank=$RANK_SYMPTOM
    if [ "${#finding_ids[@]}" != "$count" ]; then cause=network; fi
  fi
  if [[ -n $pod && (-z $cause || -n $verified) ]] && is_waiting "$pod"; then
    found pod-start-failed "$rank" problem "$host" 'it cannot start the Pod %s: %s. If other Pods do not start there either, restore its files: %s' "$pod" "$error" "$(restore_host)"
  fi
  # Any problem of the API or the network would also cause the findings below.
  if has_problem_before "$RANK_SYMPTOM" || { [ -z "$verified" ] && is_any_api_young; }; then return; fi
  for program in kube-proxy coredns flannel; do
    if ! has_failed "cannot-watch-$program"; then continue; fi
    found api-watch-failed "$RANK_DEGRADED" problem "$host" '%s cannot read from the API, so it misses changes: %s. %s' "$program" "$error" \
      "$(unblock_or "$(tell 'Restore it: %s' "$(restore_addon "$program" "$(restart_network "$host")")")" "$host")"
    set_subject "$program"
  done
  if [ -n "${answers[$host api-service]-}" ]; then
    found api-unreachable-from-pods "$RANK_DEGRADED" problem "$host" 'its Pods cannot reach the API at %s, which leads to %s. %s' "${answers[$host api-service]}" "$(lines_of "$admin_master" 'backend default/kubernetes' | xargs)" "$(repair_pod_network "$host")"
  elif [ -n "${answers[$host large-packets]-}" ]; then
    found mtu-mismatch "$RANK_DEGRADED" problem "$host" 'small packets reach Pods, but large ones are lost. %s' "$(repair_mtu)"
  elif [[ -n ${answers[$host pod-dns]-} && $network = flannel ]]; then
    found dns-unreachable-from-pods "$RANK_DEGRADED" problem "$host" 'the host can use the DNS Service, but its Pods cannot. %s' "$(repair_pod_network "$host")"
  elif [ -n "${answers[$host pod-dns]-}" ]; then
    found dns-unreachable-from-pods "$RANK_OBSERVATION" note "$host" 'the host can use the DNS Service, but its Pods cannot. If no network policy forbids it: %s' "$(restart_network "$host")"
  fi
}
check_flannel_node() {
  local stale=${answers[$host stale-bridge]-}
  if [ -n "${answers[$host other-network]-}" ]; then
    found cni-config-unplanned "$RANK_NODE" problem "$host" 'new Pods get their network from %s, and not from flannel. Move it away: %s' "${answers[$host other-network]}" "$(at "$host" "mv ${answers[$host other-network]} /root/")"
    return
  fi
  if [ -n "${answers[$host flannel-lacks]-}" ]; then
    found flannel-file-missing "$RANK_NODE" problem "$host" 'it cannot start Pods, because %s is missing or damaged. flannel writes it when its Pod starts: %s' "${answers[$host flannel-lacks]}" "$(restart_network "$host")"
  fi
  if [ -n "$stale" ]; then
    found bridge-address-stale "$RANK_NODE" problem "$host" 'it cannot start Pods, because the bridge cni0 has %s, which is not its address in the Pod network. Remove it: %s' "$stale" \
      "$(runbook repair-host "--node $host" "$(at "$host" "ip address del $stale dev cni0")")"
  fi
  if [ -n "${answers[$host no-pod-addresses]-}" ]; then
    found pod-addresses-exhausted "$RANK_NODE" problem "$host" 'it cannot start Pods, because all %s addresses of its subnet are reserved. Release those of Pods that are gone: %s' "${answers[$host no-pod-addresses]}" \
      "$(at "$host" 'ls /run/containerd/io.containerd.runtime.v2.task/k8s.io | grep -LFf - /var/lib/cni/networks/*/[0-9]* | xargs -r rm')"
  fi
}
is_any_api_young() {
  local host
  for host in $masters; do
    if is_young kube-apiserver; then return 0; fi
  done
  return 1
}
# repair_pod_network NODE...
repair_pod_network() {
  local node
  for node; do
    if [ -n "${firewalled[$node]-}" ]; then tell 'Correct the firewall of %s first, then check again: %s' "$node" "$status_command" && return; fi
  done
  unblock_or "$(tell 'Restart the network Pods: %s. If that does not help within a minute, restore their settings: %s' "$(restart_network "$@")" \
    "$(restore_addon network "$(kubectl_command "get networkpolicies -A")")")" "$@"
}
repair_mtu() {
  local one involved
  read -ra involved <<< "$({ echo "$host" && lines_of "$admin_master" dns-pod | awk '$4 == "True" { print $2 }'; } | awk '!seen[$0]++ && ++count <= 3' | xargs)"
  unblock_or "$(tell 'The MTU must be the same on all nodes, and leave 50 bytes for a tunnel. Compare: %s' \
    "$(as_command "$(for one in "${involved[@]}"; do printf '%s; ' "$(at "$one" 'grep . /sys/class/net/*/mtu')"; done)$status_command")")" "${involved[@]}"
}
# restart_network NODE...: the command that deletes the Pods of kube-proxy and of the Pod network on these nodes. If none is known, it lists the Pods.
restart_network() {
  local node namespace desired labels commands=''
  if withhold_if_rejected "$ADMISSION_ERRORS|forbidden"; then return; fi
  for node in $(printf '%s\n' "$@" | uniq); do
    while read -r _ namespace _ desired _ labels; do
      if [[ $desired != 0 && -n $labels ]]; then commands+="; $own_kubectl delete pods -n $namespace --field-selector=spec.nodeName=$node -l ${labels#,}"; fi
    done < <(network_daemon_sets)
  done
  : "${commands:=$own_kubectl get pods -A --field-selector=spec.nodeName=$1}"
  unless_stuck host-network "$(as_command "${commands#; }")" "$*"
}
