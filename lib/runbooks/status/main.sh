# --- the run

workers='@workers@' has_etcd='@has_etcd@' has_addresses_from_api='@has_addresses_from_api@'
is_other_cluster=''

check_context() {
  local message
  if [ -z "${kubectl_identity-}" ]; then return; fi
  # All scripts share this message, so its command is not tagged yet.
  message=$(describe_other_kubectl)
  message=${message/export /${COMMAND_TAG}export }$COMMAND_TAG
  if [ -n "$has_addresses_from_api" ]; then
    found wrong-cluster "$RANK_OTHER_CLUSTER" unknown '' '%s' "$message"
    is_other_cluster=yes
  else
    # All checks run on the hosts, but some repairs use this kubectl.
    found wrong-context "$RANK_DIFFERENCE" note '' '%s' "$message"
  fi
}

check_identities() {
  local has_own_master=''
  for host in $masters; do
    if is_other_identity "${answers[$host identity]-}"; then
      found wrong-cluster "$RANK_OTHER_HOST" unknown '' '%s' "$(describe_other_host "$host" "${answers[$host identity]}")"
    elif [ -n "${answers[$host identity]-}" ]; then
      has_own_master=yes
    fi
  done
  if [ "$code" != 0 ] && [ -z "$has_own_master" ]; then is_other_cluster=yes; fi
}

evaluate_answers() {
  # The runbook whose repair is verified still holds the lock, but has finished.
  if [ -n "$verified" ]; then lock_holder=''; fi
  # @find_stuck_nodes@
  check_runs
  check_clocks
  for host in $masters; do check_master; done
  # @check_pulls@
  check_speed
  check_connections
  # With two clusters, everything else is a consequence, and advice about it could harm the side that has the data.
  if [ -z "$has_etcd" ] || ! has_two_clusters; then
    check_etcd
    if [ -n "$has_etcd" ]; then check_etcd_data; fi
    for host in $masters; do
      check_peers
      check_api
    done
    # @afterwards@
    if [ -n "$has_etcd" ]; then check_bootstrap_flag; fi
  fi
  if [ -n "$has_etcd" ]; then check_scheduled_backups; fi
  check_backup
}

run_checks() {
  # @ask_kubectl@
  check_context
  # Findings about another cluster would lead to repairs of that cluster.
  if [ -n "$is_other_cluster" ]; then return; fi
  ask_all_hosts
  check_identities
  if [ -n "$is_other_cluster" ]; then return; fi
  # These questions need the first answers.
  if [ -n "$has_etcd" ]; then ask_hashes & fi
  # @ask_cluster@
  wait
  evaluate_answers
  name_findings_in_advice
}

work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
exec < /dev/null
if [ -n "$verified" ]; then
  verify_repair
else
  with_progress "$(tell 'Checking the cluster')" run_checks
  if [ "$format" = json ]; then print_json; else print_text; fi
  if [[ -n $report && -z $is_other_cluster ]]; then with_progress "$(tell 'Collecting the logs')" write_report; fi
fi
# With an unconditional exit, shellcheck would consider everything that with_progress calls unreachable.
if [ "$code" != 0 ]; then exit "$code"; fi
