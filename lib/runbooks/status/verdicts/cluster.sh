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
# ask_cluster: asks the first master that has administrator access about the objects of the cluster. It sets `admin_master` to that master.
ask_cluster() {
  local shared="$shared is_pod_rejected ready_workers" is_pod_rejected='' ready_workers ready=() early
  for host in $masters; do
    if [[ ${answers[$host admin]-} = ok && -z ${answers[$host empty]-}${answers[$host wrong-host]-} ]]; then admin_master=$host && break; fi
  done
  if [ -z "$admin_master" ]; then return; fi
  if [ "${answers[$admin_master pod]-ok}" != ok ]; then is_pod_rejected=yes; fi
  for name in $workers; do
    if [ "${#ready[@]}" -lt 10 ] && grep -q "^node $name|True|" "$work/$admin_master"; then ready+=("$name"); fi
  done
  ready_workers=${ready[*]-} early=$(lines_of "$admin_master" early)
  # shellcheck disable=SC2086 # one word for each worker
  if [[ $early = *$'\nend yes' && -z $is_pod_rejected && $ready_workers = "$(sample_workers $workers)" ]]; then
    printf '%s\n' "$early" >> "$work/$admin_master"
  else
    with_functions ask_host "$admin_master" <<< "$cluster_questions"
  fi
  load_answers "$admin_master"
}

check_cluster() {
  local error key node
  if [ -z "$admin_master" ]; then
    if ! has_problem; then found client-requests-unchecked "$RANK_UNCHECKED" unknown '' 'no master has tried the requests of clients. Run again: %s' "$status_command"; fi
    return
  fi
  host=$admin_master
  for key in listed-objects listed-system listed-backends listed-dns-pods listed-pending-pods listed-rights; do
    if [ "${answers[$host $key]-}" = ok ]; then continue; fi
    # With another problem, that one is the likely cause.
    if ! has_problem; then found objects-unchecked "$RANK_UNCHECKED" unknown '' 'the objects of the cluster could not be checked: %s. Run again: %s' "${answers[$host $key]-$(ssh_error "$host")}" "$status_command"; fi
    return
  done
  if has_failed others; then report_write "$(tell 'objects cannot be created')" ok; fi
  while read -r node error; do
    # A worker that this script cannot reach may be out of the masters' reach on purpose, too.
    if [[ $error != ok && -n ${answers[$node end]-} && -z ${answers[$node stopped-kubelet]-} ]]; then report_kubelet_request "$node"; fi
  done < <(lines_of "$host" worker-logs)
  check_webhooks
  check_rights
  check_replacements
  check_controllers
  check_pod_network
  for host in $masters $workers; do check_firewall; done
  check_dns
  for host in $masters $workers; do
    if [ -n "${answers[$host end]-}" ] && is_ready "$host"; then check_node_network; fi
  done
}
is_ready() { grep -q "^node $1|True|" "$work/$admin_master"; }

check_rights() {
  local owner user request
  while read -r owner user request; do
    case $owner in
      # Only kubeadm needs these rights, and its own checks report them.
      bootstrap | approval | rotation) ;;
      built-in) found default-role-changed "$RANK_PERMISSIONS" problem '' '%s may no longer %s. %s' "$user" "$request" "$(restore_default_roles)" ;;
      *)
        found addon-forbidden "$RANK_PERMISSIONS" problem '' '%s may no longer %s, so it misses changes, and fails at its next start. Restore its rights: %s' "$owner" "$request" "$(restore_addon "$owner" "$(by_hand)")"
        set_subject "$owner"
        ;;
    esac
  done < <(lines_of "$admin_master" denied | awk '!seen[$1]++')
}

check_replacements() {
  local namespace=kube-system name=''
  host=$admin_master
  # Missing rights of the controller have been reported.
  if ! has_failed replacement || [[ $error = *'cannot create resource'* ]]; then return; fi
  if [[ $error =~ pods\ \"([a-z0-9-]+)\.([a-z0-9.-]+)\" ]]; then namespace=${BASH_REMATCH[1]} name=${BASH_REMATCH[2]}; fi
  if [[ -n $name && $error = *'service account'* ]]; then
    found addon-service-account-missing "$RANK_PERMISSIONS" problem '' 'the Pods of %s could not be replaced: %s. Restore it: %s' "$name" "$error" "$(restore_addon "$name" "$(by_hand)")"
    set_subject "$name"
  else
    report_write "$(tell 'the Pods of DNS or the network could not be replaced')" failed "$namespace"
  fi
}

# The findings that a changed object can cause, and that do not name it.
UNEXPLAINED=' request-throttled request-forbidden webhook-hung namespace-rejected component-forbidden default-role-changed controller-lease-expired
  controller-stuck daemon-set-not-ready dns-down dns-pod-not-ready dns-answer-wrong dns-not-answering dns-service-down api-watch-failed '
# A recent change is a likely cause of those. If another problem comes first, that one is more likely.
show_recent_changes() {
  local minutes manager object namespace changes='' newest='' index first=''
  if [ -z "$admin_master" ] || [ "$code" != 4 ] || grep -qs '^differs ' "$work"/*; then return; fi
  for index in ${findings_by_rank[first_problem_rank]}; do
    if [ "${finding_severities[index]}" != note ]; then : "${first:=${finding_ids[index]}}"; fi
  done
  if [[ $UNEXPLAINED != *" $first"[[:space:]]* ]]; then return; fi
  with_functions ask_host "$admin_master" << 'HOST'
# @recent_changes@
HOST
  while read -r minutes manager object namespace; do
    changes+=", $(tell '%s by %s %s min ago' "$object" "$manager" "$minutes")"
    : "${newest:=${namespace:+-n $namespace }$object}"
  done < <(lines_of "$admin_master" recent-change)
  if [ -n "$newest" ]; then found recent-changes "$RANK_POSSIBLE_CAUSE" note '' 'the latest changes that affect the whole cluster are %s. If no other advice helps, check them: %s' "${changes#, }" "$(kubectl_command "get $newest -o yaml")"; fi
}

check_webhooks() {
  local kind name policy service
  while read -r kind name _ policy service; do
    if [[ $policy != Fail || $service = - || -n ${reported[$kind $name]-} ]] || grep -q "^backend $service " "$work/$admin_master"; then continue; fi
    reported["$kind $name"]=yes
    found webhook-unavailable "$RANK_CONTROLLERS" problem '' 'the %s %s rejects the requests that it covers, because its Service %s has no ready Pod. %s' "$kind" "$name" "$service" "$(advise_deletion "${kind,,}" "$name")"
  done < <(lines_of "$admin_master" webhook)
}

check_controllers() {
  local program age holder runners name waiting
  for program in kube-controller-manager kube-scheduler; do
    runners=()
    for host in $masters; do
      if [[ ${state[$host]}/${answers[$host api]-} = reachable/ready && -z ${answers[$host stopped-$program]-} ]]; then runners+=("$host"); fi
    done
    if [ "${#runners[@]}" = 0 ]; then continue; fi
    read -r age holder <<< "${answers[$admin_master lease-$program]-}"
    host=${runners[0]}
    for name in "${runners[@]}"; do
      if [ "${name%%.*}" = "${holder%%.*}" ]; then host=$name; fi
    done
    if [ -z "$age" ] || [ "${age#-}" -gt 60 ]; then
      if has_problem_before "$RANK_CONTROLLERS"; then continue; fi
      found controller-lease-expired "$RANK_CONTROLLERS" problem '' 'no %s is active: its lease was last renewed %s s ago, by %s. Delete the lease, so that a master takes it within a minute: %s. If none does: %s' "$program" "${age:-?}" "${holder:--}" \
        "$(kubectl_command "-n kube-system delete lease $program")" "$(restore_manifest "$program")"
      set_subject "$program"
      continue
    fi
    if [ "$program" = kube-scheduler ]; then
      waiting=$(lines_of "$admin_master" unscheduled | awk -v before="${answers[$admin_master two-minutes-ago]-}" '$1 < before && !seen++ { print "Pod", $2 }')
    else
      waiting=$(lines_of "$admin_master" unobserved | awk 'NR == 1 { print "Deployment", $1 }')
    fi
    if [ -n "$waiting" ] && ! has_problem_before "$RANK_CONTROLLERS"; then
      found controller-stuck "$RANK_CONTROLLERS" problem '' '%s on %s holds the lease, but has not handled the %s. Restart it: %s. If that does not help within two minutes: %s' "$program" "$holder" "$waiting" \
        "$(at "$host" "pkill -KILL -x ${program:0:15}")" "$(restore_manifest "$program")"
      set_subject "$program"
    fi
  done
  name=$(lines_of "$admin_master" cordoned-node | xargs)
  if [ -n "$name" ] && [ -z "$lock_holder$unfinished" ]; then
    # Masters usually have a taint, so they do not count as a place for Pods while there are workers.
    waiting=$(lines_of "$admin_master" open-node | grep -vxF -e "${masters// /$'\n'}" || true)
    if [[ -z $waiting && -n $workers ]] || ! grep -q '^open-node ' "$work/$admin_master"; then
      found all-workers-cordoned "$RANK_SCHEDULING" problem '' 'no worker accepts new Pods, because these nodes are cordoned: %s. %s' "$name" "$(kubectl_command "uncordon $name")"
    else
      found nodes-cordoned "$RANK_CORDONED" note '' 'these nodes are cordoned: %s. If their maintenance is over: %s' "$name" "$(kubectl_command "uncordon $name")"
    fi
  fi
}
