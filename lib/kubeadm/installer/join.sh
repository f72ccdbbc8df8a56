# --- new hosts

# The items that the installer leaves out on new hosts.
not_yet=("${join_units[@]/#/unit }")
# The kubeconfig with which hosts join. It contains a bootstrap token.
discovery=

install() { run_installer "$1" install "${not_yet[@]/#/--skip=}"; }

# join_cluster SECONDS DISCOVERY: runs on a host. It prints each new failure of kubeadm, and returns 124 when the time is up.
join_cluster() {
  local discovery=$2 unit failure shown='' next_look=0 is_overdue=false error shown_error='' next_error=45
  print_failure() {
    local units
    # @print_join_failure@
  }
  # @print_kubelet_error@
  # @start_join@
  while [ ! -e /var/lib/kvorum/member ]; do
    if ((SECONDS >= next_look)); then
      failure=$(print_failure || true) next_look=$((SECONDS + 2))
      # Times and process IDs do not make it another failure.
      if [[ -n $failure && ${failure//[0-9]/} != "$shown" ]]; then
        printf '%s\n' 'kubeadm has failed, and is tried again until you fix the cause:' "$failure"
        shown=${failure//[0-9]/}
      fi
    fi
    # Every kubelet logs errors in its first seconds.
    if ((SECONDS >= next_error)); then
      error=$(print_kubelet_error || true) next_error=$((SECONDS + 30))
      if [[ -n $error && ${error//[0-9]/} != "$shown_error" ]]; then echo "it is still joining; $error" && shown_error=${error//[0-9]/}; fi
    fi
    # With a long --wait, kubeadm may not fail for an hour.
    if ((SECONDS > 300)) && [ -z "$shown" ] && ! $is_overdue; then
      echo 'kubeadm is still running. Its log ends with:'
      journalctl --unit kvorum-init --unit kvorum-join --unit kubelet --lines 8 --output cat --no-pager | sed 's/^/  /' || true
      is_overdue=true
    fi
    if ((SECONDS > $1)); then
      [ -n "$shown" ] || journalctl --unit kvorum-init --unit kvorum-join --lines 8 --output cat --no-pager
      echo "it has not joined within $1 s, and keeps trying. Its log: journalctl --unit kvorum-init --unit kvorum-join" >&2
      return 124
    fi
    sleep 0.5
  done
  rm -f /etc/kvorum/discovery.conf
}

# raise_kubeadm_timeouts SECONDS FILE...: runs on a host that has not joined. kubeadm has no flag for its time limits.
raise_kubeadm_timeouts() {
  local file limits="timeouts: {controlPlaneComponentHealthCheck: $1s, kubeletHealthCheck: $1s, etcdAPICall: $1s, tlsBootstrap: $1s}"
  for file in "${@:2}"; do
    if [ -e "$file" ]; then sed -i -E "/^timeouts: /d; /^kind: (Init|Join)Configuration\$/a $limits" "$file"; fi
  done
}

join() {
  # kubeadm's own limits are at most five minutes.
  if ((${KVORUM_WAIT:-0} > 300)); then call "$1" raise_kubeadm_timeouts "$KVORUM_WAIT" "${kubeadm_files[@]}"; fi
  call "$1" join_cluster "$join_seconds" "$discovery" | show_now "$1"
}

# create_discovery MINUTES: runs on a master. The token expires even if this script is killed.
create_discovery() {
  export KUBECONFIG=/etc/kubernetes/admin.conf
  # @print_discovery@
}

# delete_token [ID [all]]: runs on a master. The default is the program's token, which `kubeadm init` has created. With `all`, it
# also deletes the tokens of interrupted runs.
delete_token() {
  local id=${1:-$(sed -n 's/^ *- token: "\{0,1\}\([a-z0-9]\{6\}\)\..*/\1/p' /etc/kvorum/token.yaml)}
  local kube=(kubectl --kubeconfig=/etc/kubernetes/admin.conf --namespace kube-system) others=()
  if [ "${2:-}" = all ]; then
    read -ra others <<< "$("${kube[@]}" get secrets --field-selector type=bootstrap.kubernetes.io/token \
      --output "jsonpath={.items[?(@.data.description=='$(printf apply.sh | base64)')].metadata.name}")"
  fi
  "${kube[@]}" delete secret "bootstrap-token-$id" "${others[@]}" --ignore-not-found > /dev/null
}

# unset_resolver_path: runs on a master. `kubeadm init` stores the first master's file of systemd-resolved for all kubelets, and a
# host without that service could start no Pod. Without the line, kubeadm finds the right file on each host.
unset_resolver_path() {
  local kube=(kubectl --kubeconfig=/etc/kubernetes/admin.conf --namespace kube-system) config
  local line='^ *resolvConf: /run/systemd/resolve/resolv.conf$'
  config=$("${kube[@]}" get configmap kubelet-config --output yaml)
  if grep -q "$line" <<< "$config"; then grep -v "$line" <<< "$config" | "${kube[@]}" replace --filename - > /dev/null; fi
}

# prepare_resolver HOST...: changes the cluster's kubelet settings only if one of these new hosts needs it.
prepare_resolver() {
  local host
  ! $sets_resolver_path || return 0
  for host; do
    [ "$(fact "$host" systemd-resolved)" = absent ] || continue
    retry call "$control" unset_resolver_path || fail "$control: cannot change the ConfigMap kubelet-config for $host. See $(runbook_command status runbooks)"
    return
  done
}

install_hosts() {
  run_step install installed "$@"
  validate_installed_hosts "$@"
}

# set_data_aside: runs on a master.
set_data_aside() {
  # @set_data_aside@
  sync
}

move_data() {
  local helpers=("${ETCD_DISK_FUNCTIONS[@]}")
  call "$1" set_data_aside
}

# join_hosts HOST...: installs them in parallel, and joins the masters one at a time, then the workers.
join_hosts() {
  local host token new_workers=() scope=own
  clean_reset_hosts "$@"
  for host; do
    if [ -n "$(fact "$host" kept-data)" ]; then run_step move_data 'the earlier etcd data is in /var/lib/etcd-old' "$host"; fi
  done
  if $has_installer; then install_hosts "$@"; fi
  if [ -z "$control" ]; then
    create_cluster "$@"
    shift
  fi
  [ $# != 0 ] || return 0
  prepare_resolver "$@"
  discovery=$(call "$control" create_discovery $((60 + $# + ${KVORUM_WAIT:-0} / 60))) || true
  [[ $discovery =~ token:\ ([a-z0-9]{6})\.[a-z0-9]{16} ]] || fail "$control: cannot create a bootstrap token. See $(runbook_command status runbooks)"
  token=${BASH_REMATCH[1]}
  for host; do
    if is_master "$host"; then run_step join joined "$host"; else new_workers+=("$host"); fi
  done
  run_step join joined "${new_workers[@]}"
  # Another run may be joining the hosts that this one leaves out.
  if [ ${#selected[@]} = ${#hosts[@]} ]; then scope=all; fi
  retry call "$control" delete_token "$token" "$scope" || echo "warning: the bootstrap token $token is valid until it expires"
}

# retry COMMAND...: the API can be briefly unavailable after etcd has gained a member.
retry() { "$@" 2> /dev/null || { sleep 5 && "$@"; }; }

# A cluster that began with one host has both CoreDNS Pods there, and losing it would take DNS down for minutes.
spread_coredns() {
  local nodes
  # In other clusters, the second Pod waits for a second node.
  if [ "${selected[*]}" = "${masters[0]}" ] && ((${#hosts[@]} > 1)); then return; fi
  kube --namespace kube-system rollout status deployment/coredns "--timeout=${ready_seconds}s" > /dev/null || return
  nodes=$(kube --namespace kube-system get pods --selector k8s-app=kube-dns --output 'jsonpath={range .items[*]}{.spec.nodeName}{"\n"}{end}') || return
  ((${#hosts[@]} > 1 && $(sort -u <<< "$nodes" | wc -l) == 1)) || return 0
  kube --namespace kube-system rollout restart deployment/coredns > /dev/null &&
    kube --namespace kube-system rollout status deployment/coredns "--timeout=${ready_seconds}s" > /dev/null
}

# wait_for_nodes HOST...
wait_for_nodes() {
  local error deadline=$((SECONDS + ready_seconds))
  # kubeadm join can end before the kubelet has registered its Node, and kubectl does not wait for a missing object.
  until error=$(kube wait --for=condition=Ready "--timeout=${ready_seconds}s" "${@/#/node/}" 2>&1 > /dev/null); do
    if [[ $error != *'(NotFound)'* ]] || ((SECONDS > deadline)); then
      echo "$error" >&2
      [[ $error != *'timed out'* && $error != *'(NotFound)'* ]] || time_out "Not all nodes became Ready within $ready_seconds s: see BOOT.md."
      fail 'Not all nodes became Ready: see BOOT.md.'
    fi
    sleep 1
  done
}

# wait_until_ready HOST...
wait_until_ready() {
  if ! $has_network; then
    echo 'The hosts have joined. They become Ready once you have installed a Pod network.'
    return
  fi
  with_progress 'the nodes to become Ready' wait_for_nodes "$@"
  # A Pod on a worker that is down would hold up the rollout until it is evicted.
  if $has_coredns && [ ${#skipped[@]} = 0 ] && ! with_progress CoreDNS spread_coredns; then
    kube --namespace kube-system get pods --selector k8s-app=kube-dns --output wide >&2 || true
    kube --namespace kube-system logs --selector k8s-app=kube-dns --tail 2 --prefix >&2 || true
    time_out "CoreDNS did not become ready within $ready_seconds s: see BOOT.md."
  fi
  echo "The nodes are Ready ($SECONDS s)."
  [ -n "${KVORUM_RUN_FOLDER-}" ] || echo 'BOOT.md has the next steps.'
}
