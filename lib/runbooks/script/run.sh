# --- this run

# @prelude@
lock_command="$(declare -f take_lock)
if take_lock /run/kvorum.lock \"$$ $HOSTNAME $operation\"; then
  if [ ! -s /var/lib/kvorum/format ]; then mkdir -p /var/lib/kvorum; echo format @format@ > /var/lib/kvorum/format; fi
  echo held
  exec cat
fi
echo busy \$(cat /run/kvorum.lock)"

say() { printf '%s\n' "$*"; }
note() { printf '%s\n' "$*" >> "$journal"; }
# report TEXT: for the commands of a step. Prints on the terminal, and not only in the log.
report() {
  say "$*"
  say "      $*" >&8
}
# refuse REASON: stops before anything is changed, for example because an option is invalid.
# @refuse@
is_under_apply() { [ -n "${KVORUM_RUN_FOLDER-}" ]; }
# set_progress TEXT: what the script is waiting for. It is empty while the script waits for the operator.
set_progress() { printf '%s\n' "$1" > "$work/progress"; }
# print_progress SUBJECT SECONDS
print_progress() {
  local detail=''
  read -r detail 2> /dev/null < "$work/progress" || true
  if [ -z "$detail" ]; then return; fi
  tell 'wait  %s (%s s): %s' "$1" "$2" "$detail"
  if [ "$2" -ge 45 ] && declare -F "${diagnosis-}" > /dev/null; then "${diagnosis[@]}" 2> /dev/null | tr -d '\000-\011\013-\037' | sed 's/^/      /'; fi
}
# give_up CODE CAUSE: prints the step, the rollback, the cause and the next command. Then it calls the runbook's clean_up, if any.
give_up() {
  local code=$1 cause=$2
  # Under `kvorum apply`, one Ctrl-C arrives twice: from the terminal, and forwarded.
  trap '' INT
  set_progress '' || true
  # The errors of the last check usually explain the failure.
  cat "$work"/check-errors-* >> "$log" 2> /dev/null || true
  {
    say ''
    tell 'You are at: %s' "$current"
    if [ -s "$log" ]; then tell 'Command output: %s' "$log"; fi
    if [ -n "$changed" ]; then
      tell 'Stopped. Completed steps are kept: run the same command to resume.'
      tell 'Rollback: %s' "$rollback"
    elif is_unfinished "$journal"; then
      tell 'This run changed nothing, but an earlier one has begun its changes and has not finished. Its completed steps are kept.'
    else
      tell 'Nothing was changed.'
    fi
    say "$cause"
    if ! is_under_apply; then tell 'To try again, run: %s' "$own_command"; fi
  } >&2
  # status.sh advises another repair after one that has failed, but not after one that was interrupted.
  if [ -n "$changed" ] && [ "$code" = 20 ]; then note "$(date -u +%FT%TZ) fails" || true; fi
  if [ -z "$changed" ] && [ "$code" = 20 ]; then code=10; fi
  if declare -F clean_up > /dev/null; then clean_up >> "$log" 2>&1 || true; fi
  exit "$code"
}
# identify_hosts HOST...: stops if one belongs to another cluster, for example at another site with the same addresses.
identify_hosts() {
  local host why
  for host; do
    {
      status=0
      on "$host" > "$work/identity-$host" 2> "$work/login-errors-$host" <<< $'describe_wrong_host\nnewer_state\n'"$(identity_question)" || status=$?
      case $status/$(reachability_of "$host" "$status" "$work/login-errors-$host") in
        124/* | */unreachable) touch "$work/no-answer-$host" ;;
        */unknown) is_powered_off "$host" || say "warning: $host: $(failure_of "$host" "$status" "$work/login-errors-$host")" >&2 ;;
      esac
    } &
  done
  wait_for_jobs || true
  for host; do
    read -r why < "$work/identity-$host" || true
    if [ -n "$why" ]; then refuse "$host, at $(address_of "$host"): $why"; fi
  done
}
# lock_host HOST: keeps other runs off the host until this run and its last command have finished.
lock_host() {
  local lock=$work/lock-$1 begin=$SECONDS state pid machine what
  if [ -e "$work/no-answer-$1" ]; then return; fi
  while :; do
    : > "$lock"
    # The lock lives as long as its connection, which this shell keeps open and never writes to.
    exec {connection}> >({ in_time=() && remote "$1" "$lock_command" > "$lock" || echo gone >> "$lock"; } 2> /dev/null)
    until [ -s "$lock" ]; do sleep 0.05; done
    read -r state pid machine what < "$lock"
    if [ "$state" = held ]; then return; fi
    exec {connection}>&-
    # An unreachable host needs no lock.
    if [ "$state" != busy ]; then return; fi
    # Wait only for a killed run from this machine, whose last command may still be running on the host.
    if [ "$machine" != "$HOSTNAME" ] || kill -0 "$pid" 2> /dev/null; then
      refuse "another run is in progress on $1: $what, process $pid on $machine"
    fi
    if [ $((SECONDS - begin)) -gt "$(at_least 600)" ]; then refuse "a command from a killed run is still running on $1"; fi
    set_progress "$(tell 'waiting for the lock on %s' "$1")"
    sleep 0.5
  done
}
# parse_time TEXT: prints seconds since 1970. The date of macOS, which has -j, needs a complete time and its format.
parse_time() {
  local time=${1%Z} midnight='0000-00-00 00:00:00' flags=-j
  if ! date -j > /dev/null 2>&1; then
    date -d "$1" +%s # GNU only, with a fallback
    return
  fi
  if [ "$time" != "$1" ]; then flags=-ju; fi
  if [ "$1" = now ]; then date +%s && return; fi
  [ ${#time} -le ${#midnight} ] && date "$flags" -f '%Y-%m-%d %H:%M:%S' "${time/T/ }${midnight:${#time}}" +%s
}
# start_of_run: prints seconds since 1970. A run continues one that has begun its changes in the last 24 hours, and has not finished.
start_of_run() {
  local start oldest
  oldest=$(export TZ=UTC0 && printf '%(%FT%TZ)T' "$(($(date +%s) - 86400))")
  start=$(awk -v operation="$operation" -v oldest="$oldest" '
    $1 == "END" { start = has_begun = "" }
    $2 == operation && $1 >= oldest && (!has_begun || / --since /) { start = $1; has_begun = "" }
    $2 == "begins" && start && $3 !~ /@harmless_ids@/ { has_begun = 1 }
    END { if (has_begun) print start }
  ' "$journal" 2> /dev/null || true)
  if [ -z "$start" ]; then date +%s && return; fi
  tell 'Resuming the run that began at %s. To repeat its work, add: --since now' "$start" >&2
  parse_time "$start"
}
