# --- workers, and the other stacks without a master

read -ra kubectl <<< "${KVORUM_KUBECTL:-kubectl}"

kube() { "${kubectl[@]}" --request-timeout=15s "$@" 9>&-; }
# @cordons@

# same_cluster: whether the current kubectl context has this cluster's CA.
same_cluster() {
  local known
  known=$("${kubectl[@]}" config view --minify --flatten -o 'jsonpath={.clusters[0].cluster.certificate-authority-data}') || return 1
  is_same_ca "$(< "$ca")" "$(base64 -d <<< "$known")"
}

apply_other_stack() {
  local has_changes changes stopping=''
  plan_stack
  save_planned_machines
  [ "$mode" = apply ] || return 0
  if [ -n "$has_changes" ]; then
    read_plan
    if plans '"create"\]' @type@; then created=yes; fi
    confirm_destruction "$(list_machines destroys)"
    if [[ -n $target_groups && $id = "${stacks[0]%% *}" ]]; then limit_targets; fi
    stopping=$(list_machines stops)
  fi
  if [ -n "$stopping" ] && can_drain "$stopping"; then
    stop_one_at_a_time "$stopping"
    plan_stack > /dev/null
  fi
  if [ -n "$has_changes" ]; then apply_plan; fi
  if grep -q '^@type@ ' <<< "$resources" && same_cluster 2> /dev/null; then finish_earlier_stops "$hosts"; fi
}

# confirm_destruction HOSTS: prompts, unless --destroy or the program has named them.
confirm_destruction() {
  local name unconfirmed=()
  for name in $1; do
    [[ "${destroy//_/-} " = *" $name "* ]] || unconfirmed+=("$name")
  done
  [ ${#unconfirmed[@]} != 0 ] || return 0
  [ -t 0 ] || fail "this would destroy the machine of ${unconfirmed[*]}. If their nodes have left the cluster, confirm with:$(printf ' --destroy %s' "${unconfirmed[@]}")"
  echo "This destroys the machine of ${unconfirmed[*]}. Their nodes must have left the cluster."
  ask_to_type yes || fail 'nothing was destroyed'
}

# can_drain HOSTS: a single worker may also stop without kubectl. Several need it, because Terraform would stop them all at once.
can_drain() {
  local problem
  if ! command -v "${kubectl[0]}" > /dev/null; then
    problem="${kubectl[0]} is missing. Install it, or set KVORUM_KUBECTL"
  elif ! same_cluster; then
    problem='kubectl is not connected to this cluster. Switch to the context of this cluster'
  else
    return 0
  fi
  [[ $1 != *' '*' ' ]] || fail "workers are drained, and stop one at a time, but $problem"
  echo "warning: $1stops without a drain: $problem" >&2
  return 1
}

# stop_one_at_a_time HOSTS
stop_one_at_a_time() {
  local host has_node others
  for host in $1; do
    others=" $hosts "
    others=${others/ $host / }
    wait_for_workers "$others"
    # The Pods of this host need the other nodes.
    finish_earlier_stops "$others"
    has_node=$(kube get node "$host" --ignore-not-found -o name) || fail "kubectl does not answer, so $host cannot be drained"
    # Pods on a stopped machine would never finish their eviction.
    if [[ -n $has_node && -z $(describe_stopped "$host") ]]; then drain "$host"; fi
    plan_stack -target="@type@.${host//-/_}" > /dev/null
    echo "$host changes"
    apply_plan 1
    if [ -n "$has_node" ]; then put_back "$host"; fi
  done
}

# find_unready_node HOST...: prints the first one whose node is not Ready. Hosts without a node are skipped.
find_unready_node() {
  local nodes host
  nodes=$(kube get nodes -o 'jsonpath={range .items[*]}{.metadata.name}={.status.conditions[?(@.type=="Ready")].status} {end}') || return 1
  for host; do
    case " $nodes" in
      *" $host=True "*) ;;
      *" $host="*) echo "$host" && return ;;
    esac
  done
}

# are_nodes_ready HOST...: if not, sets `missing` to what the script waits for.
are_nodes_ready() {
  missing=$(find_unready_node "$@") || missing='kubectl, which does not answer'
  [ -z "$missing" ]
}

# wait_for_workers HOSTS
wait_for_workers() {
  local missing names
  read -ra names <<< "$1"
  are_nodes_ready ${names[@]+"${names[@]}"} && return
  reject_stopped "$1" 'workers change one at a time, while all others are Ready'
  echo "waiting for $missing: workers change one at a time, while all others are Ready"
  with_progress 'all workers to be Ready' poll are_nodes_ready ${names[@]+"${names[@]}"} ||
    fail "timed out after $limit s waiting for $missing. Check it, and run this again"
}

# drain HOST
drain() {
  cordon "$1" || fail "kubectl does not answer, so $1 cannot be drained"
  echo "draining $1"
  with_progress "the drain of $1" kube drain "$1" --ignore-daemonsets --delete-emptydir-data "--timeout=$((limit > 0 ? limit : 1))s" && return
  uncordon "$1"
  fail "$1 cannot be drained, so its machine was not stopped. Fix the cause above, and run this again"
}

# uncordon HOST: leaves a cordon of the operator in place.
uncordon() {
  local own
  own=$(list_own_cordons) || return 1
  if grep -qxF -- "$1" <<< "$own"; then kube uncordon "$1"; fi
}

read_heartbeat() { kube --namespace kube-node-lease get lease "$1" -o 'jsonpath={.spec.renewTime}' 2> /dev/null; }

# is_back HOST: a node is still Ready for a while after its machine has stopped, so its kubelet must also have renewed the lease.
is_back() {
  local now
  now=$(read_heartbeat "$1") || return 1
  first_heartbeat=${first_heartbeat:-$now}
  [ "$now" != "$first_heartbeat" ] && are_nodes_ready "$1"
}

# put_back HOST: waits for the node of a machine that has started, and uncordons it.
put_back() {
  local first_heartbeat='' missing
  echo "waiting until $1 is Ready"
  with_progress "$1 to be Ready" poll is_back "$1" || fail "timed out after $limit s waiting for $1. Check it, and run this again"
  uncordon "$1" || fail "$1 cannot be uncordoned. Run this again"
}

# finish_earlier_stops HOSTS: a run that has failed or was killed may have left a node cordoned.
finish_earlier_stops() {
  local host own
  own=$(list_own_cordons 2> /dev/null) || return 0
  for host in $own; do
    [[ " $1 " = *" $host "* ]] || continue
    reject_stopped "$host" "an earlier run has drained $host"
    put_back "$host"
  done
}
