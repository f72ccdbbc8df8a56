# --- whether the cluster does what clients need

# ask_cluster: asks the first master that has administrator access about the objects of the cluster. It sets `usable` to that master.
ask_cluster() {
  local shared="$shared is_pod_rejected ready_workers" is_pod_rejected='' ready_workers
  for host in $masters; do
    if [[ ${said[$host admin]-} = ok && -z ${said[$host empty]-}${said[$host stranger]-} ]]; then usable=$host && break; fi
  done
  if [ -z "$usable" ]; then return; fi
  if [ "${said[$usable pod]-ok}" != ok ]; then is_pod_rejected=yes; fi
  # A sample is enough for a large cluster.
  ready_workers=$(for name in $workers; do
    if grep -q "^node $name|True|" "$work/$usable"; then echo "$name"; fi
  done | sed -n 1,10p)
  ask_host "$usable" << 'HOST'
# @cluster_questions@
HOST
  hear "$usable"
}

# has_failed WORD: whether a request from the host has failed. It sets `error`.
has_failed() {
  error=${said[$host $1]-ok}
  error=${error%.}
  [ "$error" != ok ]
}
check_clients() {
  local error program
  if [ "${state[$host]}" != answers ] || [ "${said[$host api]-}" != ready ] || [ -n "${said[$host empty]-}" ]; then return; fi
  if has_failed admin; then
    case $error in
      *x509* | *'tls: '*) found 64 4 "$host" 'its API server cannot be verified with admin.conf: %s. Restore its certificates: %s' "$error" "$(restore_host)" ;;
      *imeout* | *deadline* | *'oo many requests'*) report_request "$(tell 'the API server does not answer an administrator')" ;;
      *) found 64 4 "$host" 'administrator access with admin.conf fails: %s. Restore it: %s' "$error" "$(restore_admin)" ;;
    esac
    return
  fi
  if has_failed through-endpoint && [ -z "${said[$host stopped-haproxy]-}" ]; then
    found 71 4 "$host" 'its API server works, but a request through the endpoint %s fails: %s. %s' "${said[$host endpoint]-}" "$error" "$(repair 'systemctl status haproxy')"
  elif has_failed through-public && ! has_problem_before 72; then
    found 72 4 "$host" 'a request through the virtual address fails: %s. Check the network to the master that holds it, then: %s' "$error" "$(repair 'systemctl status keepalived')"
  fi
  if has_failed token; then report_request "$(tell 'a service account cannot authenticate')"; fi
  if has_failed secret; then report_request "$(tell 'Secrets cannot be read')"; fi
  if has_failed discovery; then report_discovery; fi
  if has_failed pod; then report_write "$(tell 'Pods cannot be created')" "${said[$usable copy]-ok}"; fi
  if has_failed logs && grep -q "^node $host|True|" "$work/$host" && grep -q "^connects $(address_of "$host") 10250 ok" "$work/$host"; then
    report_kubelet_request "$host"
  fi
  for program in kube-controller-manager kube-scheduler; do
    if ! has_failed "rejected-$program" || is_young kube-apiserver; then continue; fi
    case $error in
      *forbidden*) found 68 4 "$host" 'the API rejects requests of %s: %s. %s' "$program" "$error" "$(restore_default_roles)" ;;
      *) found 68 4 "$host" 'the API rejects requests of %s: %s. %s' "$program" "$error" "$(restore_host)" ;;
    esac
  done
}
# report_request WHAT: a request that depends only on the API server, its files and its default roles has failed with `error`.
report_request() {
  if [ -n "$slowest" ] || is_young kube-apiserver; then
    found 74 4 "$host" '%s: %s. etcd is slow, or the API server has just started. Check again in two minutes: %s' "$1" "$error" ./status.sh
  elif [[ $error = *imeout* || $error = *deadline* || $error = *'oo many requests'* || $error = *'ask again later'* ]]; then
    found 67 4 "$host" '%s: %s. Is a client flooding the API, or does a FlowSchema send requests to a priority level without capacity? Check with %s' "$1" "$error" \
      "$own_kubectl get flowschemas && $own_kubectl get --raw /debug/api_priority_and_fairness/dump_priority_levels"
  elif [[ $error = *orbidden* ]]; then
    found 67 4 "$host" '%s: %s. %s' "$1" "$error" "$(restore_default_roles)"
  elif [[ $error = *'"default" not found'* ]]; then
    found 76 4 '' '%s: %s. The controller manager creates it within a minute, if it works. Then check again: %s' "$1" "$error" ./status.sh
  else
    found 67 4 "$host" '%s: %s. Restore the files of its API server: %s' "$1" "$error" "$(restore_host)"
  fi
}
restore_default_roles() {
  tell 'Was a built-in role or binding changed? An API server restores them when it starts, except those with the annotation autoupdate=false: %s' \
    "$own_kubectl annotate clusterrole,clusterrolebinding -l kubernetes.io/bootstrapping=rbac-defaults --overwrite rbac.authorization.kubernetes.io/autoupdate=true > /dev/null && $(at "$usable" 'pkill -x kube-apiserver')"
}
# report_kubelet_request NODE: kubectl logs and exec need this request.
report_kubelet_request() {
  if [[ $error = *'dial tcp'* || $error = *imeout* || $error = *deadline* ]]; then
    found 77 4 "$1" 'the API server on %s cannot connect to its kubelet, so kubectl logs and exec fail: %s. Look on both hosts for a firewall rule or a route, and remove it: %s; %s' \
      "$host" "$error" "$(show_network "$1" "$host")" "$(show_network "$host" "$1")"
  elif [[ $error = *orbidden* ]]; then
    found 77 4 '' 'kubelets do not authorize the API server, so kubectl logs and exec fail: %s. Give its client certificate the role: %s' "$error" \
      "$own_kubectl create clusterrolebinding kube-apiserver-kubelet-client --clusterrole=system:kubelet-api-admin --user=kube-apiserver-kubelet-client"
  else
    found 77 4 "$1" 'the API server on %s and its kubelet do not accept each other, so kubectl logs and exec fail: %s. Restore its files: %s' "$host" "$error" "$(for_host "$1" restore_host)"
  fi
}
# set_aside KIND NAME [NAMESPACE]
set_aside() {
  local object="${3:+-n $3 }$1 $2"
  tell 'To go on without it, save and delete it (%s puts it back): %s' "kubectl create -f $2.yaml" \
    "$own_kubectl get $object -o yaml > $2.yaml && $own_kubectl delete $object"
}
report_discovery() {
  if [[ $error =~ APIs:\ ([a-z0-9.-]+)/([a-z0-9]+): ]]; then
    found 69 4 '' 'the API %s is unavailable, which stops namespace deletion and garbage collection. Repair the Service of its APIService. %s' \
      "${BASH_REMATCH[1]}/${BASH_REMATCH[2]}" "$(set_aside apiservice "${BASH_REMATCH[2]}.${BASH_REMATCH[1]}")"
  else
    report_request "$(tell 'API discovery fails')"
  fi
}
# report_write WHAT COPY: a dry run has failed with `error`. If the same write of a running Pod's copy is `ok`, a rejection may be intended.
declare -A reported=()
report_write() {
  local kind name namespace='' severity=4 rank=63
  if [[ $error =~ webhook\ \"([a-z0-9.-]+)\" ]]; then
    read -r kind name _ <<< "$(lines_of "$usable" webhook | awk -v name="${BASH_REMATCH[1]}" '$3 == name')"
  elif [[ $error =~ ValidatingAdmissionPolicy\ .*\ with\ binding\ \'([a-z0-9.-]+)\' ]]; then
    kind=ValidatingAdmissionPolicyBinding name=${BASH_REMATCH[1]}
  elif [[ $error =~ (exceeded|failed|for)\ quota:\ ([a-z0-9.-]+) ]]; then
    kind=ResourceQuota name=${BASH_REMATCH[2]} namespace=default
  elif [[ $error = *imeout* || $error = *deadline* ]] && [ -z "$slowest" ] && grep -q '^webhook ' "$work/$usable"; then
    found 63 4 '' '%s: %s. A webhook may hang. Find it in the log of the API server, then save and delete its configuration: %s' "$1" "$error" \
      "$own_kubectl -n kube-system logs kube-apiserver-$host | grep -i 'calling webhook' | tail"
    return
  elif [[ $error != *'is forbidden'* || $error = *'"default" not found'* ]]; then
    report_request "$1"
    return
  fi
  if [[ $2 = ok && $error != *'failed calling webhook'* ]]; then severity=0 rank=89; fi
  if [ -n "${reported[$kind $name]-}" ]; then return; fi
  reported[$kind $name]=yes
  if [ "$severity" = 0 ]; then
    found "$rank" 0 '' 'a policy rejects the test object of this script, so writing it was not checked: %s. If that is not intended, see %s' "$error" \
      "$own_kubectl get ${namespace:+-n $namespace }${kind:-limitranges} ${name:+$name }-o yaml"
  elif [ -n "$name" ]; then
    found "$rank" 4 '' '%s, because of the %s %s: %s. %s' "$1" "$kind" "$name" "$error" "$(set_aside "${kind,,}" "$name" "$namespace")"
  else
    found "$rank" 4 '' '%s: %s. Check the limits and labels of the namespace: %s' "$1" "$error" "$own_kubectl describe namespace default"
  fi
}

check_cluster() {
  local error word node
  if [ -z "$usable" ]; then
    if [ "$code" = 0 ]; then found 10 5 '' 'no master has tried the requests of clients. Run again: %s' ./status.sh; fi
    return
  fi
  host=$usable
  for word in lease webhook backend dns-pod daemon-set unscheduled open-node config-map; do
    if [ "${said[$host listed-$word]-}" = ok ]; then continue; fi
    # With another problem, that one is the likely cause.
    if [ "$code" = 0 ]; then found 10 5 '' 'the objects of the cluster could not be checked: %s. Run again: %s' "${said[$host listed-$word]-$(last_of_ssh "$host")}" ./status.sh; fi
    return
  done
  if has_failed others; then report_write "$(tell 'objects cannot be created')" ok; fi
  while read -r node error; do
    # A worker that this script cannot reach may be out of the masters' reach on purpose, too.
    if [[ $error != ok && -n ${said[$node end]-} && -z ${said[$node stopped-kubelet]-} ]]; then report_kubelet_request "$node"; fi
  done < <(lines_of "$host" worker-logs)
  check_webhooks
  check_controllers
  check_pod_network
  check_dns
}

check_webhooks() {
  local kind name policy service place
  while read -r kind name _ policy service; do
    if [[ $policy != Fail || $service = - || -n ${reported[$kind $name]-} ]] || grep -q "^backend $service " "$work/$usable"; then continue; fi
    reported[$kind $name]=yes
    found 69 4 '' 'the %s %s rejects the requests that it covers, because its Service %s has no ready Pod. %s' "$kind" "$name" "$service" "$(set_aside "${kind,,}" "$name")"
  done < <(lines_of "$usable" webhook)
}

check_controllers() {
  local program age holder runners name waiting
  for program in kube-controller-manager kube-scheduler; do
    runners=()
    for host in $masters; do
      if [[ ${state[$host]}/${said[$host api]-} = answers/ready && -z ${said[$host stopped-$program]-} ]]; then runners+=("$host"); fi
    done
    if [ "${#runners[@]}" = 0 ]; then continue; fi
    read -r age holder <<< "${said[$usable lease-$program]-}"
    host=${runners[0]}
    for name in "${runners[@]}"; do
      if [ "${name%%.*}" = "${holder%%.*}" ]; then host=$name; fi
    done
    if [ -z "$age" ] || [ "${age#-}" -gt 60 ]; then
      if has_problem_before 69; then continue; fi
      found 69 4 '' 'no %s is active: its lease was last renewed %s s ago, by %s. Delete the lease, so that a master takes it within a minute: %s. If none does: %s' "$program" "${age:-?}" "${holder:--}" \
        "$own_kubectl -n kube-system delete lease $program" "$(restore_manifest "$program")"
      continue
    fi
    if [ "$program" = kube-scheduler ]; then
      waiting=$(lines_of "$usable" unscheduled | awk -v before="${said[$usable two-minutes-ago]-}" '$1 < before && !seen++ { print "Pod", $2 }')
    else
      waiting=$(lines_of "$usable" unobserved | awk 'NR == 1 { print "Deployment", $1 }')
    fi
    if [ -n "$waiting" ] && ! has_problem_before 69; then
      found 69 4 '' '%s on %s holds the lease, but has not handled the %s. Restart it: %s. If that does not help within two minutes: %s' "$program" "$holder" "$waiting" \
        "$(at "$host" "pkill -KILL -x ${program:0:15}")" "$(restore_manifest "$program")"
    fi
  done
  name=$(lines_of "$usable" cordoned-node | xargs)
  if [ -n "$name" ] && [ -z "$lock_holder$unfinished" ]; then
    # Masters usually have a taint, so they do not count as a place for Pods while there are workers.
    waiting=$(lines_of "$usable" open-node | grep -vxF -e "${masters// /$'\n'}" || true)
    if [[ -z $waiting && -n $workers ]] || ! grep -q '^open-node ' "$work/$usable"; then
      found 76 4 '' 'no worker accepts new Pods, because these nodes are cordoned: %s. %s' "$name" "$own_kubectl uncordon $name"
    else
      found 91 0 '' 'these nodes are cordoned: %s. If their maintenance is over: %s' "$name" "$own_kubectl uncordon $name"
    fi
  fi
}

check_pod_network() {
  local namespace name desired ready unready all network='' proxy=''
  all=$(grep -c '^node ' "$work/$usable" || true) unready=$(lines_of "$usable" node | grep -vc '^[^|]*|True|' || true)
  while read -r namespace name desired ready; do
    case $namespace/$name in
      *windows*) continue ;;
      */kube-proxy | */d8-kube-proxy) proxy=yes ;;
      */*flannel*) network=${network:-flannel} ;;
      d8-cni-*/agent | d8-cni-*/simple-bridge | */cilium | */calico-node | */canal | */weave-net | */kube-router | */antrea-agent | */kube-ovn-cni) network=other ;;
      *) continue ;;
    esac
    # Nodes that are not Ready have been reported.
    if [ $((desired - ready)) -gt "$unready" ] || { [ "$desired" -lt 2 ] && [ "$desired" -lt "$all" ]; }; then
      found 73 4 '' 'the DaemonSet %s has ready Pods on %s of %s nodes. See why: %s. If it was changed: %s' "$namespace/$name" "$ready" "$all" \
        "$own_kubectl -n $namespace get pods -o wide" "$(restore_addon "$name" "$own_kubectl -n $namespace rollout undo daemonset $name")"
    fi
  done < <(lines_of "$usable" daemon-set)
  # Other Pod networks can replace kube-proxy.
  if [[ -z $proxy && $network != other ]] && grep -q '^config-map kube-proxy$' "$work/$usable"; then
    found 73 4 '' 'the DaemonSet kube-proxy is missing, so changes of Services have no effect. Create it again: %s' "$(restore_addon kube-proxy "$(by_hand)")"
  fi
  if [[ -z $network && -n ${said[$usable flannel-node]-} ]]; then
    found 73 4 '' 'the nodes use flannel, but its DaemonSet is missing. Create it again: %s' "$(restore_addon network "$(by_hand)")"
  elif [ -z "$network" ]; then
    found 93 0 '' 'the Pod network was not checked, because no DaemonSet of a known one exists. If it was deleted: %s' "$(restore_addon network "$own_kubectl get daemonsets -A")"
  fi
}

check_dns() {
  local places failing=() restart="$own_kubectl -n kube-system rollout restart deployment -l k8s-app=kube-dns"
  places=$(lines_of "$usable" dns-pod | awk '$4 == "True" { print $2 }' | sort -u | xargs)
  if ! grep -q -e '^dns-pod ' -e '^config-map coredns$' "$work/$usable"; then
    found 93 0 '' 'DNS was not checked, because the cluster has no CoreDNS. See %s' "$own_kubectl -n kube-system get pods"
  elif [ -z "$places" ]; then
    found 73 4 '' 'no DNS Pod is ready, so Pods cannot resolve names. See why: %s. If CoreDNS was changed or deleted: %s' \
      "$own_kubectl -n kube-system logs -l k8s-app=kube-dns --tail=5" "$(restore_addon coredns "$restart")"
  else
    for host in $masters $workers; do
      if [ "${said[$host dns]-ok}" != ok ] && grep -q "^node $host|True|" "$work/$usable"; then failing+=("$host"); fi
    done
    if [ "${#failing[@]}" != 0 ]; then report_dns; fi
    if [[ $places != *' '* ]] && [ "$(grep -c '^node [^|]*|True|' "$work/$usable")" -gt 1 ]; then
      found 88 0 '' 'all DNS Pods are on %s. If it fails, names do not resolve for six minutes. Spread them: %s' "$places" "$restart"
    fi
  fi
}
# Asking each DNS Pod directly tells the Service, the Pod network and CoreDNS apart.
report_dns() {
  local shared="$shared dns_pods" dns_pods node result silent
  dns_pods=$(lines_of "$usable" dns-pod | awk '$4 == "True" { print $2 "=" $3 }')
  for host in "${failing[@]}"; do ask_dns_pods "$host" & done
  wait
  for host in "${failing[@]}"; do
    silent='' result=$(lines_of "$host" direct | grep -v -e ' ok$' -e ' timeout$' | tail -n 1 || true)
    while read -r node _; do silent=$node; done < <(lines_of "$host" direct | grep ' timeout$' || true)
    if [ -n "$result" ]; then
      found 73 4 '' 'CoreDNS answers %s for the name kubernetes.default. Check its Corefile and its rights, or restore it: %s' "${result#* }" "$(restore_addon coredns "$own_kubectl -n kube-system edit configmap coredns")"
    elif [ -n "$silent" ]; then
      found 73 4 "$host" 'the DNS Pod on %s does not answer it, so the Pod network between them is broken. Remove any firewall rule or NetworkPolicy that blocks it: %s; %s; %s. If there is none, restart the network Pods: %s' \
        "$silent" "$(show_network "$host" "$silent")" "$(show_network "$silent" "$host")" "$own_kubectl -n kube-system get networkpolicies" "$(restart_network "$host" "$silent")"
    elif ! grep -qE '^backend kube-system/(d8-)?kube-dns ' "$work/$usable"; then
      found 73 4 '' 'the DNS Pods answer, but the Service kube-dns is missing or selects none of them. Restore it: %s' "$(restore_addon coredns "$own_kubectl -n kube-system describe service kube-dns")"
    else
      found 73 4 "$host" 'the DNS Pods answer it, but the DNS Service at %s does not. Compare that address and the ports with %s. If they are right, restart the network Pods: %s' \
        "${said[$host dns-address]}" "$own_kubectl -n kube-system get service kube-dns" "$(restart_network "$host")"
    fi
  done
}
ask_dns_pods() {
  ask_host "$1" << 'HOST'
set +e
exec 2> /dev/null
# @dns@
for pod in $dns_pods; do
  result=$(resolve "${pod#*=}")
  if [ "$result" != ok ]; then result=$(resolve "${pod#*=}"); fi
  echo "direct ${pod%=*} $result"
done
HOST
}
# restart_network NODE...: the command that deletes the Pods of kube-proxy and of the Pod network on these nodes.
restart_network() {
  local node commands=''
  for node; do
    commands+="; $own_kubectl delete pods -A --field-selector=spec.nodeName=$node -l 'k8s-app in (kube-proxy,flannel,cilium,calico-node)'"
  done
  echo "${commands#; }"
}
