#!/usr/bin/env bash
# @title@
#
#   apply.sh [--create-cluster] [--check] [--accept-host-keys] [--wait SECONDS] [HOST...]
#
# It checks all hosts before it changes any. It installs new hosts in parallel, and joins them: masters one at a time, then the
# workers. Then it updates the hosts that have joined earlier: `maxUnavailable` workers at a time, then the masters one at a time.
# Like `kvorum apply`, it locks the masters against other runs.
# You can interrupt it and run it again. Hosts without an installer are only checked and joined.
# A worker that does not answer is skipped, unless you name it or create the cluster. The exit code is then 1.
#
#   HOST...              only these hosts
#   --create-cluster     create the cluster, if every master answers and has no etcd data; or finish creating it
#   --set-data-aside     move the data that a new master finds on its etcd disk to /var/lib/etcd-old
#   --check              only check, and list what would change
#   --list-changes       only list what differs on the hosts that have joined, for programs: the fields are separated by tabs
#   --check-hosts        only check each host, whatever the state of the cluster
#   --check-boot         only check that each host has booted: its sshd answers
#   --check-host-keys    only check the SSH keys of the hosts, and ask about new ones
#   --accept-host-keys   trust the SSH keys of new hosts without asking. KVORUM_ACCEPT_HOST_KEYS=1 does the same
#   --wait SECONDS       how long a host may take to boot (300), join (900), become Ready (600), or work after an update (180).
#                        KVORUM_WAIT does the same
#   --runbook-step NAME  for runbooks: join, balancers, repair, checks, images, kubeadm or kubelet
#   --print-cleanup      for runbooks: only print the script that cleans a host which leaves the cluster
#
# It logs in with the program's `login`, and needs root or sudo without a password. KVORUM_SSH replaces that login, for example
# KVORUM_SSH='ssh -l ops -J jump.example.org'.
#
# Exit codes: 0 done, 1 a check or a step failed, 64 invalid arguments.
set -euo pipefail
((BASH_VERSINFO[0] * 100 + BASH_VERSINFO[1] >= 404)) || { echo 'apply.sh needs bash 4.4 or later' >&2 && exit 1; }

declare -A address
# @config@

hosts=("${masters[@]}" "${workers[@]}")
binaries=("$binary_directory/"{kubeadm,kubelet,kubectl})
host_path=$binary_directory:/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin
work=$(mktemp -d)
trap 'jobs -p | xargs kill 2> /dev/null || true; rm -rf "$work"' EXIT

# run_installer HOST MODE OPTION...
run_installer() { on "$@" ${KVORUM_WAIT:+"--wait=$KVORUM_WAIT"} < "hosts/$1/install.sh"; }

# @includes@

# --- the run

parse_arguments() {
  selected=() names_hosts=true only_check=false may_create=false sets_data_aside=false action=apply runbook_step=
  while [ $# != 0 ]; do
    case $1 in
      --create-cluster)
        [ "$phase" != steady ] || reject "the program has phase: 'steady', so its cluster exists. For a new cluster, remove \`phase\`"
        may_create=true
        ;;
      --set-data-aside) sets_data_aside=true ;;
      --check) only_check=true ;;
      --list-changes)
        $has_installer || reject '--list-changes is only for hosts with an installer'
        action=list_changes
        ;;
      --print-cleanup)
        $has_installer || reject '--print-cleanup is only for hosts with an installer'
        action=print_cleanup
        ;;
      --check-hosts) action=check_hosts ;;
      --check-host-keys) action=check_host_keys ;;
      --check-boot) action=check_boot ;;
      --accept-host-keys) export KVORUM_ACCEPT_HOST_KEYS=1 ;;
      --wait)
        export KVORUM_WAIT=${2:-nothing}
        [ $# = 1 ] || shift
        ;;
      --runbook-step)
        $has_installer || reject '--runbook-step is only for hosts with an installer'
        contains "${2:-}" "${RUNBOOK_STEPS[@]}" || reject "--runbook-step needs one of: ${RUNBOOK_STEPS[*]}"
        runbook_step=$2 action=step_$2
        shift
        ;;
      -h | --help) sed -n '2,/^set /s/^# \{0,1\}//p' "$0" && exit ;;
      *)
        contains "$1" "${hosts[@]}" || reject "unknown host or option: $1. The hosts are ${hosts[*]}"
        is_selected "$1" || selected+=("$1")
        ;;
    esac
    shift
  done
  [[ ${KVORUM_WAIT:-1} =~ ^[1-9][0-9]{0,8}$ ]] || reject "--wait and KVORUM_WAIT need a whole number of seconds, not $KVORUM_WAIT"
  join_seconds=${KVORUM_WAIT:-900} ready_seconds=${KVORUM_WAIT:-600} healthy_seconds=${KVORUM_WAIT:-180}
  [ "$boot_seconds" = 0 ] || boot_seconds=${KVORUM_WAIT:-$boot_seconds}
  [[ ${#selected[@]} != 0 || -z $runbook_step || $runbook_step = balancers ]] || reject "the step $runbook_step needs a host"
  [ ${#selected[@]} != 0 ] || selected=("${hosts[@]}") names_hosts=false
}

check_host_keys() {
  boot_seconds=0
  verify_host_keys "${selected[@]}"
}

check_hosts() {
  local host unchecked=() members=()
  for host in "${selected[@]}"; do is_validated "$host" || unchecked+=("$host"); done
  [ ${#unchecked[@]} != 0 ] || return 0
  check_host_keys
  inspect_hosts "${selected[@]}"
  skip_silent_workers
  # A runbook checks the hosts that it adds, and removes what an earlier installation has left.
  if [ -n "$(pending_runbooks)" ]; then
    for host in "${selected[@]}"; do
      if check_reachable "$host" && [ "${state[$host]}" = member ]; then members+=("$host"); fi
    done
    if pending_runbooks | grep -qx upgrade-kubernetes; then validate_once "${members[@]}"; fi
  else
    for host in "${selected[@]}"; do check_state "$host"; done
    validate_once "${selected[@]}"
  fi
  stop_on_problems
  fail_if_skipped
}

check_boot() {
  local silent
  in_parallel connect "${selected[@]}"
  silent=$(silent_hosts "${selected[@]}")
  [ -z "$silent" ] || fail "No answer over SSH from: ${silent//$'\n'/ }"
}

# show_updates HOST...: hosts with the same changes share one list.
show_updates() {
  local host list lists=()
  local -A hosts_with=()
  for host; do
    list='  the rest of an interrupted run'
    if [ -s "$work/$host.items" ]; then list=$(sed 's/^/  /' "$work/$host.items"); fi
    if [ -z "${hosts_with[$list]-}" ]; then lists+=("$list"); fi
    hosts_with[$list]+=", $host"
  done
  for list in "${lists[@]}"; do printf 'To update on %s:\n%s\n' "${hosts_with[$list]#, }" "$list"; done
}

apply() {
  local host used=() reachable=() members=() new=() changed=() verdict='Checks passed. '
  for host in "${hosts[@]}"; do
    if is_selected "$host" || is_master "$host"; then used+=("$host"); fi
  done
  verify_host_keys "${used[@]}"
  for host in "${masters[@]}"; do
    if succeeded connect "$host"; then reachable+=("${address[$host]}"); fi
  done
  $only_check || lock_like_apply "${reachable[@]}"
  inspect_hosts "${used[@]}"
  skip_silent_workers
  for host in "${used[@]}"; do
    is_selected "$host" || continue
    check_state "$host"
    case ${state[$host]} in
      member) members+=("$host") ;;
      empty | joining) new+=("$host") ;;
    esac
  done
  validate_once "${selected[@]}"
  check_cluster
  [ ${#new[@]} = 0 ] || check_version_for_join
  if $has_installer; then
    check_new_logins "${new[@]}"
    plan_updates "${members[@]}"
  fi
  stop_on_problems

  # `kvorum apply` has already shown the result of --check.
  if [ -n "${KVORUM_RUN_FOLDER-}" ] && ! $only_check; then verdict=''; fi
  [ ${#new[@]} = 0 ] || echo "${verdict}To install and join: ${new[*]}"
  show_updates "${changed[@]}"
  [ "${#new[@]}${#changed[@]}" != 00 ] || echo "All ${skipped:+other }hosts are up to date."
  $only_check || change_hosts
  fail_if_skipped
}

# Joins the hosts in `new`, and updates those in `changed`.
change_hosts() {
  if $is_creating && [ "$phase" = none ] && [ -n "$control" ]; then apply_network; fi
  [ ${#new[@]} = 0 ] || join_hosts "${new[@]}"
  [ ${#changed[@]} = 0 ] || update_members
  if $is_creating; then
    finish_creation
  elif [ ${#new[@]} != 0 ]; then
    wait_until_ready "${new[@]}"
  fi
}

parse_arguments "$@"
cd "$(dirname "$0")/$cluster_directory"
read_logins .
# Otherwise each of the logins that run in parallel would look for the routes.
if [[ -n $has_routes && $action != print_cleanup ]]; then find_login "${address[${masters[0]}]}"; fi
grep -q 'BEGIN CERTIFICATE' ca.crt || fail 'This output is a preview, with placeholders for secrets. Run the real synth.'
# Programs read the output of these actions.
if [[ $action = list_changes || -n $runbook_step ]]; then is_quiet=true; fi
"$action"
