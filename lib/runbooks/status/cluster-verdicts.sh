# --- whether the objects and controllers of the cluster work

IFS= read -r -d '' cluster_questions << 'HOST' || true
# @cluster_questions@
HOST
# sample_workers NAME...: a sample is enough for a large cluster.
sample_workers() { echo "${*:1:10}"; }
# early_questions HOST: in a healthy cluster the first master is the one to ask, so it gets these questions along with its own.
early_questions() {
  if [ "$1" != "${masters%% *}" ]; then return; fi
  # shellcheck disable=SC2086 # one word for each worker
  printf 'ask_early() {\nis_pod_rejected="" ready_workers=%q\n%s}\n' "$(sample_workers $workers)" "$cluster_questions"
}
# ask_cluster: asks the first master that has administrator access about the objects of the cluster. It sets `usable` to that master.
ask_cluster() {
  local shared="$shared is_pod_rejected ready_workers" is_pod_rejected='' ready_workers ready=() early
  for host in $masters; do
    if [[ ${said[$host admin]-} = ok && -z ${said[$host empty]-}${said[$host stranger]-} ]]; then usable=$host && break; fi
  done
  if [ -z "$usable" ]; then return; fi
  if [ "${said[$usable pod]-ok}" != ok ]; then is_pod_rejected=yes; fi
  for name in $workers; do
    if [ "${#ready[@]}" -lt 10 ] && grep -q "^node $name|True|" "$work/$usable"; then ready+=("$name"); fi
  done
  ready_workers=${ready[*]-} early=$(lines_of "$usable" early)
  # shellcheck disable=SC2086 # one word for each worker
  if [[ $early = *$'\nend yes' && -z $is_pod_rejected && $ready_workers = "$(sample_workers $workers)" ]]; then
    printf '%s\n' "$early" >> "$work/$usable"
  else
    ask_host "$usable" <<< "$cluster_questions"
  fi
  hear "$usable"
}

check_cluster() {
  local error word node
  if [ -z "$usable" ]; then
    if [ "$code" = 0 ]; then found client-requests-unchecked 10 5 '' 'no master has tried the requests of clients. Run again: %s' ./status.sh; fi
    return
  fi
  host=$usable
  for word in objects system backends dns-pods pending-pods rights; do
    if [ "${said[$host listed-$word]-}" = ok ]; then continue; fi
    # With another problem, that one is the likely cause.
    if [ "$code" = 0 ]; then found objects-unchecked 10 5 '' 'the objects of the cluster could not be checked: %s. Run again: %s' "${said[$host listed-$word]-$(last_of_ssh "$host")}" ./status.sh; fi
    return
  done
  if has_failed others; then report_write "$(tell 'objects cannot be created')" ok; fi
  while read -r node error; do
    # A worker that this script cannot reach may be out of the masters' reach on purpose, too.
    if [[ $error != ok && -n ${said[$node end]-} && -z ${said[$node stopped-kubelet]-} ]]; then report_kubelet_request "$node"; fi
  done < <(lines_of "$host" worker-logs)
  check_webhooks
  check_rights
  check_replacements
  check_controllers
  check_pod_network
  check_dns
  for host in $masters $workers; do
    if [ -n "${said[$host end]-}" ] && is_ready "$host"; then check_node_network; fi
  done
}
is_ready() { grep -q "^node $1|True|" "$work/$usable"; }

check_rights() {
  local owner user request
  while read -r owner user request; do
    case $owner in
      # It depends on the platform.
      rotation) ;;
      built-in) found default-role-changed 68 4 '' '%s may no longer %s. %s' "$user" "$request" "$(restore_default_roles)" ;;
      *) found addon-forbidden 68 4 '' '%s may no longer %s, so it misses changes, and fails at its next start. Restore its rights: %s' "$owner" "$request" "$(restore_addon "$owner" "$(by_hand)")" ;;
    esac
  done < <(lines_of "$usable" denied | awk '!seen[$1]++')
}

check_replacements() {
  local namespace=kube-system name=''
  host=$usable
  # Missing rights of the controller have been reported.
  if ! has_failed replacement || [[ $error = *'cannot create resource'* ]]; then return; fi
  if [[ $error =~ pods\ \"([a-z0-9-]+)\.([a-z0-9.-]+)\" ]]; then namespace=${BASH_REMATCH[1]} name=${BASH_REMATCH[2]}; fi
  if [[ -n $name && $error = *'service account'* ]]; then
    found addon-service-account-missing 68 4 '' 'the Pods of %s could not be replaced: %s. Restore it: %s' "$name" "$error" "$(restore_addon "$name" "$(by_hand)")"
  else
    report_write "$(tell 'the Pods of DNS or the network could not be replaced')" failed "$namespace"
  fi
}

# Whatever the problem is, a recent change is a likely cause. A master that is down, or a changed host, needs no such hint.
show_recent_changes() {
  local minutes manager object namespace changes='' newest=''
  if [ -z "$usable" ] || [ "$code" != 4 ] || has_problem_before 63 || grep -qs '^differs ' "$work"/*; then return; fi
  ask_host "$usable" << 'HOST'
# @recent_changes@
HOST
  while read -r minutes manager object namespace; do
    changes+=", $(tell '%s by %s %s min ago' "$object" "$manager" "$minutes")"
    : "${newest:=${namespace:+-n $namespace }$object}"
  done < <(lines_of "$usable" recent-change)
  if [ -n "$newest" ]; then found recent-changes 86 0 '' 'the latest changes that affect the whole cluster are %s. If no other advice helps, check them: %s' "${changes#, }" "$own_kubectl get $newest -o yaml"; fi
}

check_webhooks() {
  local kind name policy service
  while read -r kind name _ policy service; do
    if [[ $policy != Fail || $service = - || -n ${reported[$kind $name]-} ]] || grep -q "^backend $service " "$work/$usable"; then continue; fi
    reported["$kind $name"]=yes
    found webhook-unavailable 69 4 '' 'the %s %s rejects the requests that it covers, because its Service %s has no ready Pod. %s' "$kind" "$name" "$service" "$(set_aside "${kind,,}" "$name")"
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
      found controller-lease-expired 69 4 '' 'no %s is active: its lease was last renewed %s s ago, by %s. Delete the lease, so that a master takes it within a minute: %s. If none does: %s' "$program" "${age:-?}" "${holder:--}" \
        "$own_kubectl -n kube-system delete lease $program" "$(restore_manifest "$program")"
      continue
    fi
    if [ "$program" = kube-scheduler ]; then
      waiting=$(lines_of "$usable" unscheduled | awk -v before="${said[$usable two-minutes-ago]-}" '$1 < before && !seen++ { print "Pod", $2 }')
    else
      waiting=$(lines_of "$usable" unobserved | awk 'NR == 1 { print "Deployment", $1 }')
    fi
    if [ -n "$waiting" ] && ! has_problem_before 69; then
      found controller-stuck 69 4 '' '%s on %s holds the lease, but has not handled the %s. Restart it: %s. If that does not help within two minutes: %s' "$program" "$holder" "$waiting" \
        "$(at "$host" "pkill -KILL -x ${program:0:15}")" "$(restore_manifest "$program")"
    fi
  done
  name=$(lines_of "$usable" cordoned-node | xargs)
  if [ -n "$name" ] && [ -z "$lock_holder$unfinished" ]; then
    # Masters usually have a taint, so they do not count as a place for Pods while there are workers.
    waiting=$(lines_of "$usable" open-node | grep -vxF -e "${masters// /$'\n'}" || true)
    if [[ -z $waiting && -n $workers ]] || ! grep -q '^open-node ' "$work/$usable"; then
      found all-workers-cordoned 76 4 '' 'no worker accepts new Pods, because these nodes are cordoned: %s. %s' "$name" "$own_kubectl uncordon $name"
    else
      found nodes-cordoned 91 0 '' 'these nodes are cordoned: %s. If their maintenance is over: %s' "$name" "$own_kubectl uncordon $name"
    fi
  fi
}
