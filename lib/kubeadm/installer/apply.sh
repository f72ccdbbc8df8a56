#!/bin/bash
# @title@
#
#   ./apply.sh [--check] [--accept-host-keys] [HOST...]
#
# It checks all hosts, installs the new ones in parallel, and joins them: masters one at a time, then the workers. You can interrupt
# it and run it again. It does not change hosts that have already joined, but lists what differs on them.
#
#   HOST...              only these hosts
#   --check              only check, and change nothing
#   --accept-host-keys   trust the SSH keys of hosts that you have not connected to before, without asking
#
# It logs in with `ssh ADDRESS`, and needs root or sudo without a password. KVORUM_SSH sets another command, for example
# KVORUM_SSH='ssh -l ops -J jump.example.org'.
#
# Exit codes: 0 done, 1 a check or a step failed, 64 invalid arguments.
set -euo pipefail
((BASH_VERSINFO[0] * 100 + BASH_VERSINFO[1] >= 404)) || { echo 'apply.sh needs bash 4.4 or later' >&2 && exit 1; }
cd "$(dirname "$0")"

declare -a masters workers master_ports
declare -A address system
declare phase has_network has_coredns kubectl
# @config@

readonly MAX_CLOCK_SKEW=60 JOIN_SECONDS=900 READY_SECONDS=600 MAX_PARALLEL=20
readonly JOIN_UNITS=(kvorum-init.service kvorum-join.service kvorum-network.service)
read -ra ssh <<< "${KVORUM_SSH:-ssh}"
ssh+=(-o BatchMode=yes -o ConnectTimeout=10 -o ServerAliveInterval=10 -o ServerAliveCountMax=6)
declare -A state
problems=()
work=$(mktemp -d)
trap 'jobs -p | xargs kill 2> /dev/null || true; rm -rf "$work"' EXIT

fail() {
  echo "$*" >&2
  exit 1
}

# @inspect_host@

# --- SSH

# on HOST ARGUMENT...: runs the bash script on standard input as root.
on() {
  local arguments=
  [ $# = 1 ] || arguments=$(printf ' %q' "${@:2}")
  "${ssh[@]}" -o StrictHostKeyChecking=yes "${address[$1]}" \
    "if [ \"\$(id -u)\" = 0 ]; then exec bash -s --$arguments; else exec sudo -n bash -s --$arguments; fi"
}

# kube ARGUMENT...: runs kubectl on a master that is a member.
kube() {
  # shellcheck disable=SC2016 # the variables are for the host
  on "$control" "$kubectl" --kubeconfig=/etc/kubernetes/admin.conf "$@" <<< 'exec "$@" < /dev/null'
}

# in_parallel FUNCTION HOST...: each call prints to $work/HOST.FUNCTION, and leaves its exit code in $work/HOST.FUNCTION.code.
in_parallel() {
  local host running=0
  for host in "${@:2}"; do
    (
      set +e
      (set -e && "$1" "$host") > "$work/$host.$1" 2>&1 < /dev/null
      echo $? > "$work/$host.$1.code"
    ) &
    if ((++running % MAX_PARALLEL == 0)); then wait; fi
  done
  wait
}
succeeded() { [ "$(< "$work/$2.$1.code")" = 0 ]; }
last_line() { tr -d '\r' < "$work/$2.$1" | grep -v '^debug' | tail -n 1; }

connect() { "${ssh[@]}" -v -o "StrictHostKeyChecking=${2:-yes}" "${address[$1]}" true; }
# With a jump host, the last key is that of the target.
fingerprint() { tr -d '\r' | sed -n 's/.*Server host key: //p' | tail -n 1; }

# Shows the keys of unknown hosts, and records them once the operator agrees. A changed key stops the run.
verify_host_keys() {
  local host answer unknown=()
  in_parallel connect "${hosts[@]}"
  for host in "${hosts[@]}"; do
    if grep -q 'REMOTE HOST IDENTIFICATION HAS CHANGED' "$work/$host.connect"; then
      fail "$host: its SSH host key has changed. If you have reinstalled it, run: ssh-keygen -R ${address[$host]}"
    fi
    if ! succeeded connect "$host" && grep -qE 'No \S+ host key is known' "$work/$host.connect"; then unknown+=("$host"); fi
  done
  [ ${#unknown[@]} != 0 ] || return 0
  echo 'These hosts are new. Compare their keys with "ssh-keygen -lf /etc/ssh/ssh_host_ed25519_key.pub" on their consoles:'
  for host in "${unknown[@]}"; do echo "  $host ${address[$host]} $(fingerprint < "$work/$host.connect")"; done
  if ! $accept_host_keys; then
    [ -t 0 ] || fail 'Nothing was changed. Run this on a terminal, or with --accept-host-keys.'
    read -rp 'Trust these keys? [y/N] ' answer
    [[ $answer = [yY]* ]] || fail 'Nothing was changed.'
  fi
  for host in "${unknown[@]}"; do
    # A failed login is reported with the other problems.
    answer=$(connect "$host" accept-new 2>&1 < /dev/null | fingerprint || true)
    [ "$answer" = "$(fingerprint < "$work/$host.connect")" ] ||
      fail "$host: it now offers another key than the one shown. Run: ssh-keygen -R ${address[$host]}"
  done
}

# --- checks

is_master() { [[ " ${masters[*]} " = *" $1 "* ]]; }
is_selected() { [[ " ${selected[*]} " = *" $1 "* ]]; }

inspect() {
  local ports=(10250)
  if is_master "$1"; then ports+=("${master_ports[@]}"); fi
  echo "before $(date +%s)"
  on "$1" "${address[$1]}" "${system[$1]}" "${ports[@]}" <<< "$(declare -f inspect_host); inspect_host \"\$@\" < /dev/null"
  echo "after $(date +%s)"
}

# fact HOST NAME: what the inspection of a host printed under a name.
fact() { sed -n "s/^$2 //p" "$work/$1.inspect"; }

check_host() {
  local host=$1 line time
  state[$host]=$(fact "$host" state)
  succeeded inspect "$host" && [ -n "${state[$host]}" ] || state[$host]=unreachable
  if [[ ${state[$host]} = member || ${state[$host]} = joining ]] && [ "$(fact "$host" ca)" != "$ca" ]; then
    state[$host]=foreign
    problems+=("$host: it belongs to a cluster with another CA. Check its address, and the secrets of the program")
  fi
  is_selected "$host" || return 0
  if [ "${state[$host]}" = unreachable ]; then
    problems+=("$host: cannot run commands as root at ${address[$host]}: $(last_line inspect "$host")")
    return
  fi
  while read -r line; do problems+=("$host: $line"); done < <(fact "$host" problem)
  fact "$host" warning | sed "s/^/warning: $host: /"
  time=$(fact "$host" time)
  [[ $time =~ ^[0-9]+$ ]] || time=0
  if ((time < $(fact "$host" before) - MAX_CLOCK_SKEW || time > $(fact "$host" after) + MAX_CLOCK_SKEW)); then
    problems+=("$host: its clock differs from this machine's by more than $MAX_CLOCK_SKEW s, so certificates may be rejected")
  fi
}

# Only the first master creates a cluster, and only if no master can have one: an unreachable host is not an empty one.
check_cluster() {
  local host first=${masters[0]}
  control=
  for host in "${masters[@]}"; do
    if [ "${state[$host]}" = member ]; then control=${control:-$host}; fi
  done
  if [ "$phase" = bootstrap ] && [ "${state[$first]}" != member ]; then
    is_selected "$first" || [ -n "$control" ] || problems+=("no master has a cluster yet. Include $first, which creates it")
    is_selected "$first" || return 0
    for host in "${masters[@]:1}"; do
      case ${state[$host]} in
        empty) ;;
        member | joining) problems+=("$first would create a second cluster, because $host already has one. Set phase: 'steady'") ;;
        *) problems+=("$first cannot create the cluster while $host is ${state[$host]}: it may have the data of one") ;;
      esac
    done
  elif [ -z "$control" ]; then
    problems+=("no master that answers is a member of a cluster. For a new cluster, set phase: 'bootstrap'; otherwise see runbooks/README.md")
  elif [ "$phase" = steady ] && ! $are_named; then
    for host in "${masters[@]}"; do
      [ "${state[$host]}" != empty ] ||
        problems+=("$host: a master joins a running cluster through runbooks/replace-master.md or runbooks/scale-masters.md")
    done
  fi
}

# --- changes

install() { on "$1" install "${JOIN_UNITS[@]}" < "hosts/$1/install.sh"; }
compare() { on "$1" diff < "hosts/$1/install.sh"; }

report_differences() {
  local host
  in_parallel compare "$@"
  for host; do
    succeeded compare "$host" || fail "$host: cannot compare its files: $(last_line compare "$host")"
    grep -E '^(/|package )' "$work/$host.compare" > "$work/paths" || continue
    echo "$host: already a member, so these differences are NOT applied:"
    sed 's/^/  /' "$work/paths"
  done
}

# join_cluster SECONDS UNIT...: runs on a host. The units try until they succeed, also after a reboot.
join_cluster() {
  local unit
  for unit in "${@:2}"; do
    if [ -e "/etc/systemd/system/$unit" ]; then systemctl enable --quiet --now --no-block "$unit"; fi
  done
  while [ ! -e /var/lib/kvorum/member ]; do
    if ((SECONDS > $1)); then
      journalctl --unit kvorum-init --unit kvorum-join --lines 15 --output cat --no-pager
      return 1
    fi
    sleep 1
  done
}
join() { on "$1" "$JOIN_SECONDS" "${JOIN_UNITS[@]}" <<< "$(declare -f join_cluster); join_cluster \"\$@\" < /dev/null"; }

# run_step FUNCTION DONE HOST...: runs a step on hosts in parallel, and stops if it failed on one.
run_step() {
  local host failed=()
  in_parallel "$1" "${@:3}"
  for host in "${@:3}"; do
    if succeeded "$1" "$host"; then echo "$host: $2 ($SECONDS s)" && continue; fi
    sed "s/^/$host: /" "$work/$host.$1" >&2
    failed+=("$host")
  done
  [ ${#failed[@]} = 0 ] || fail "The step \"$1\" failed on ${failed[*]}. Fix the cause, and run apply.sh again."
}

# Both CoreDNS Pods start on the first node, and losing it would take DNS down for minutes.
spread_coredns() {
  local nodes
  kube --namespace kube-system rollout status deployment/coredns "--timeout=${READY_SECONDS}s" > /dev/null
  nodes=$(kube --namespace kube-system get pods --selector k8s-app=kube-dns --output 'jsonpath={range .items[*]}{.spec.nodeName}{"\n"}{end}')
  ((${#hosts[@]} > 1 && $(sort -u <<< "$nodes" | wc -l) == 1)) || return 0
  kube --namespace kube-system rollout restart deployment/coredns > /dev/null
  kube --namespace kube-system rollout status deployment/coredns "--timeout=${READY_SECONDS}s" > /dev/null
}

# --- the run

hosts=("${masters[@]}" "${workers[@]}")
selected=()
accept_host_keys=false
only_check=false
for argument; do
  case $argument in
    --check) only_check=true ;;
    --accept-host-keys) accept_host_keys=true ;;
    -h | --help) sed -n '2,/^set /s/^# \{0,1\}//p' "$(basename "$0")" && exit ;;
    *)
      [[ $argument != *' '* && " ${hosts[*]} " = *" $argument "* ]] || { echo "unknown host or option: $argument. The hosts are ${hosts[*]}" >&2 && exit 64; }
      selected+=("$argument")
      ;;
  esac
done
are_named=true
[ ${#selected[@]} != 0 ] || { selected=("${hosts[@]}") && are_named=false; }
grep -q 'BEGIN CERTIFICATE' ca.crt || fail 'This output is a preview, with placeholders for secrets. Run the real synth.'
ca=$(tr -d '[:space:]' < ca.crt | { sha256sum 2> /dev/null || shasum -a 256; } | cut -d ' ' -f 1)

verify_host_keys
in_parallel inspect "${hosts[@]}"
for host in "${hosts[@]}"; do check_host "$host"; done
check_cluster
if [ ${#problems[@]} != 0 ]; then
  printf 'error: %s\n' "${problems[@]}" >&2
  fail 'Nothing was changed.'
fi

members=() new_masters=() new_workers=()
for host in "${hosts[@]}"; do
  is_selected "$host" || continue
  if [ "${state[$host]}" = member ]; then members+=("$host"); elif is_master "$host"; then new_masters+=("$host"); else new_workers+=("$host"); fi
done
new=("${new_masters[@]}" "${new_workers[@]}")
[ ${#members[@]} = 0 ] || report_differences "${members[@]}"
if [ ${#new[@]} = 0 ]; then echo 'All hosts are members.'; else echo "Checks passed. To install and join: ${new[*]}"; fi
! $only_check || exit 0

if [ ${#new[@]} != 0 ]; then
  run_step install installed "${new[@]}"
  # The bootstrap token of a running cluster may have expired.
  [ -z "$control" ] || on "$control" <<< 'systemctl start kvorum-token.service' || fail "$control: cannot renew the bootstrap token"
  for host in "${new_masters[@]}"; do run_step join joined "$host"; done
  run_step join joined "${new_workers[@]}"
elif [ "$phase" = steady ]; then
  # While the cluster is being created, an earlier run may have been interrupted before the steps below.
  exit
fi
control=${control:-${masters[0]}}

if ! $has_network; then
  echo 'The hosts have joined. They become Ready once you have installed a Pod network.'
  exit
fi
# A member that is down is not this script's concern, unless the cluster is being created.
if [ "$phase" = bootstrap ]; then ready=("${selected[@]}"); else ready=("${new[@]}"); fi
kube wait --for=condition=Ready "--timeout=${READY_SECONDS}s" "${ready[@]/#/node/}" > /dev/null || fail 'Not all nodes became Ready: see BOOT.md.'
if $has_coredns; then spread_coredns || fail 'CoreDNS did not become ready: see BOOT.md.'; fi
echo "The nodes are Ready ($SECONDS s). BOOT.md has the next steps."
