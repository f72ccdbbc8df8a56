# --- hosts

# Installations have no time limit, but checks do.
in_time=()
lock_options=(-o StrictHostKeyChecking=yes)

# on HOST ARGUMENT...: runs the bash script on standard input as root.
on() {
  local arguments=
  [ $# = 1 ] || arguments=$(printf ' %q' "${@:2}")
  run_ssh "${address[$1]}" "if [ \"\$(id -u)\" = 0 ]; then exec bash -s --$arguments; else exec sudo -n bash -s --$arguments; fi" \
    -o StrictHostKeyChecking=yes
}

# call HOST FUNCTION ARGUMENT...: runs a function of this script on a host. The arguments travel on standard input, too.
# A caller names the other functions that it needs in `helpers`.
call() {
  printf '%s\n' "$(declare -f {ignore,with}_login_proxy "$2" ${helpers[@]+"${helpers[@]}"})" \
    "set -euo pipefail; export PATH=$host_path LC_ALL=C; ignore_login_proxy" "$(printf '%q ' "${@:2}")< /dev/null" | on "$1"
}

run_kubectl() { kubectl --kubeconfig=/etc/kubernetes/admin.conf "$@"; }
# kube ARGUMENT...: runs kubectl on a master that is a member.
kube() { call "$control" run_kubectl "$@"; }

# in_parallel FUNCTION HOST...: each call prints to $work/HOST.FUNCTION, and leaves its exit code in $work/HOST.FUNCTION.code.
in_parallel() {
  local host claims running=() step_name=$1 step_hosts=("${@:2}")
  [ $# != 1 ] || return 0
  for host in "${@:2}"; do [ ! -e "$work/$host.$1.code" ] || rm "$work/$host.$1.code"; done
  claims=$(mktemp -d "$work/claims.XXXXXX")
  while ((${#running[@]} < MAX_PARALLEL && ${#running[@]} < $# - 1)); do
    call_unclaimed "$claims" "$@" < /dev/null &
    running+=($!)
  done
  with_progress "the step \"$1\"" wait "${running[@]}"
}

is_quiet=false
# print_progress SUBJECT SECONDS: during `in_parallel`, it also names the hosts that have not finished.
print_progress() {
  local host pending=()
  ! $is_quiet || return 0
  for host in "${step_hosts[@]}"; do [ -s "$work/$host.$step_name.code" ] || pending+=("$host"); done
  if ((${#pending[@]} > 5)); then pending=("${#pending[@]} hosts"); fi
  echo "Waiting for $1${pending:+ on ${pending[*]}} ($2 s)"
}

# call_unclaimed FOLDER FUNCTION HOST...: a process takes the next host that no other has taken, so a slow host holds up no others.
# With `stops_at_failure` it takes none after a failure, so a step that fails everywhere ends after ten hosts.
call_unclaimed() {
  local host code
  set +e
  for host in "${@:3}"; do
    if [ -e "$1/$host" ] || ! mkdir "$1/$host" 2> /dev/null; then continue; fi
    (set -e && "$2" "$host") > "$work/$host.$2" 2>&1
    code=$?
    echo "$code" > "$work/$host.$2.code"
    [ "$code" = 0 ] || ! ${stops_at_failure:-false} || return 0
  done
}

# A step's output is shown only if it fails. This descriptor is for messages that cannot wait.
exec {terminal}>&1
# show_now HOST: prints standard input. A runbook logs this script's output, and passes its terminal in KVORUM_TERMINAL_FD.
show_now() {
  local line
  while IFS= read -r line; do
    echo "$1: $line" >&"$terminal"
    if [ -n "${KVORUM_TERMINAL_FD-}" ]; then echo "      $1: $line" 1>&"$KVORUM_TERMINAL_FD"; fi
  done
}

succeeded() { [ "$(< "$work/$2.$1.code")" = 0 ]; }
# last_line FUNCTION HOST: why the call failed.
last_line() { ssh_reason "$(< "$work/$2.$1.code")" "$(< "$work/$2.$1")" "${address[$2]}"; }

# run_step FUNCTION DONE HOST...: runs a step on hosts in parallel, and stops if it failed on one. The exit code 124 is a timeout.
run_step() {
  local host failed=() late=() causes='' stops_at_failure=true
  in_parallel "$1" "${@:3}"
  for host in "${@:3}"; do
    [ -e "$work/$host.$1.code" ] || continue
    if succeeded "$1" "$host"; then echo "$host: $2 ($SECONDS s)" && continue; fi
    sed "s/^/$host: /" "$work/$host.$1" >&2
    case $(< "$work/$host.$1.code") in
      124) late+=("$host") ;;
      # The output ends with whatever the step was doing, and ssh may add nothing to it.
      255) failed+=("$host") causes+=" The SSH connection to $host has failed: check that the host is running and reachable." ;;
      *) failed+=("$host") ;;
    esac
  done
  [ ${#failed[@]} = 0 ] || fail "The step \"$1\" failed on ${failed[*]}${late:+, and timed out on ${late[*]}}.$causes Fix the cause, and run the same command again."
  [ ${#late[@]} = 0 ] || time_out "The step \"$1\" timed out on ${late[*]}."
}

time_out() { fail "$* Fix the cause, or allow more time with --wait SECONDS, and run the same command again."; }

connect() {
  local in_time=(timeout "$(answer_limit 60)")
  run_ssh "${address[$1]}" true -v -o "StrictHostKeyChecking=${2:-yes}"
}
# With a jump host, the last key is that of the target.
fingerprint() { tr -d '\r' | sed -n 's/.*Server host key: //p' | tail -n 1; }

# is_silent FUNCTION HOST: whether its sshd did not answer the last call. A machine that boots, or its jump host, also refuses connections.
is_silent() {
  ! succeeded "$1" "$2" || return 1
  [ "$(reachability "$(< "$work/$2.$1.code")" "$(< "$work/$2.$1")" "${address[$2]}")" = unreachable ] ||
    grep -qE 'Connection (refused|timed out|reset)|ssh: connect to host|connect failed' "$work/$2.$1"
}

# silent_hosts HOST...: those that did not answer the last `connect`.
silent_hosts() {
  local host
  for host; do
    if is_silent connect "$host"; then echo "$host"; fi
  done
}

# wait_for_boot HOST...
wait_for_boot() {
  local silent reported=''
  in_parallel connect "$@"
  while ((SECONDS < boot_seconds)) && silent=$(silent_hosts "$@") && [ -n "$silent" ]; do
    [ "$silent" = "$reported" ] || echo "Waiting for these hosts to boot: ${silent//$'\n'/ }"
    reported=$silent
    sleep 3
    in_parallel connect "$@"
  done
}

# verify_host_keys HOST...: shows the keys of unknown hosts, and records them once the operator agrees. A changed key stops the run.
verify_host_keys() {
  local host answer unknown=() behind=()
  with_progress 'the hosts to answer over SSH' wait_for_boot "$@"
  for host; do
    if succeeded connect "$host"; then continue; fi
    if grep -q 'REMOTE HOST IDENTIFICATION HAS CHANGED' "$work/$host.connect"; then problems+=("$host: $(last_line connect "$host")"); fi
    if grep -qE 'No [^ ]+ host key is known' "$work/$host.connect"; then
      unknown+=("$host")
    elif grep -q 'Host key verification failed' "$work/$host.connect"; then
      behind+=("$host")
    fi
  done
  stop_on_problems
  [ ${#unknown[@]} != 0 ] || return 0
  echo 'These hosts are new. Compare their keys with "ssh-keygen -lf /etc/ssh/ssh_host_ed25519_key.pub" on their consoles:'
  for host in "${unknown[@]}"; do echo "  $host ${address[$host]} $(fingerprint < "$work/$host.connect")"; done
  if [ "${KVORUM_ACCEPT_HOST_KEYS-}" != 1 ]; then
    [ -t 0 ] || fail 'Nothing was changed. Run this on a terminal, or with --accept-host-keys.'
    ask_yes_no 'Trust these keys?' || fail 'Nothing was changed.'
  fi
  for host in "${unknown[@]}"; do
    # A failed login is reported with the other problems.
    answer=$(connect "$host" accept-new 2>&1 < /dev/null | fingerprint || true)
    [ "$answer" = "$(fingerprint < "$work/$host.connect")" ] ||
      fail "$host: it now offers a different key from the one shown. Run: $(quote_words ssh-keygen -R "$(sed -n 's/.* host key is known for \([^ ]*\) .*/\1/p' "$work/$host.connect")")"
  done
  # In a cloud, their jump host is one of the masters that were unknown.
  if [[ -n $has_routes && ${#behind[@]} != 0 ]]; then verify_host_keys "${behind[@]}"; fi
}
