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
# answer COMMAND...: yes, when it succeeds.
answer() {
  if "$@"; then echo yes; else echo no; fi
}
# give_up CODE WHY: where this run is, what is safe, and the rollback. A runbook may have a clean_up.
give_up() {
  local code=$1
  shift
  # Under `kvorum apply`, one Ctrl-C arrives twice: from the terminal, and forwarded.
  trap '' INT
  # What a host said to the last question is the diagnosis.
  cat "$work"/said-* >> "$log" 2> /dev/null || true
  {
    say ''
    say "$*"
    tell 'You are at: %s' "$current"
    if [ -s "$log" ]; then tell 'Command output: %s' "$log"; fi
    if [ -z "$changed" ]; then
      tell 'Nothing was changed.'
    else
      tell 'Stopped. Completed steps are kept: run the same command to resume.'
      tell 'Rollback: %s' "$way_back"
    fi
  } >&2
  # status.sh advises another repair after one that has failed, but not after one that was interrupted.
  if [ -n "$changed" ] && [ "$code" = 20 ]; then note "$(date -u +%FT%TZ) fails" || true; fi
  if [ -z "$changed" ] && [ "$code" = 20 ]; then code=10; fi
  if declare -F clean_up > /dev/null; then clean_up >> "$log" 2>&1 || true; fi
  exit "$code"
}
# meet HOST...: the first question to them. Another cluster may have their addresses by now, such as that of another site.
meet() {
  local host why
  for host; do
    {
      status=0
      on "$host" > "$work/unfit-$host" 2> "$work/met-$host" <<< $'stranger\nnewer_state\n'"$(identity_question)" || status=$?
      case $status/$(reachability_of "$host" "$status" "$work/met-$host") in
        124/* | */unreachable) touch "$work/no-answer-$host" ;;
        */unknown) is_powered_off "$host" || say "warning: $host: $(failure_of "$host" "$status" "$work/met-$host")" >&2 ;;
      esac
    } &
  done
  wait_for_jobs || true
  for host; do
    read -r why < "$work/unfit-$host" || true
    if [ -n "$why" ]; then refuse "$host, at $(address_of "$host"): $why"; fi
  done
}
# hold HOST: lets no other run work on the host until this one has finished, and its last command with it.
hold() {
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
    # A host that does not answer is not worked on.
    if [ "$state" != busy ]; then return; fi
    # A run that was killed on this machine: its last command may still be at work there.
    if [ "$machine" != "$HOSTNAME" ] || kill -0 "$pid" 2> /dev/null; then
      refuse "another run is in progress on $1: $what, process $pid on $machine"
    fi
    if [ $((SECONDS - begin)) -gt "$(at_least 600)" ]; then refuse "a command from a killed run is still running on $1"; fi
    sleep 0.5
  done
}

# --- steps

# ask KIND HOST: yes, yes: REMARK, no, or no: REASON. Everything else is not an answer.
ask() {
  local answer status
  set +e
  answer=$(set -e; "is_$1" "$2" 2> "$work/said-$2")
  status=$?
  set -e
  case $answer in yes | 'yes: '* | no | 'no: '*) ;; *) status=$((status ? status : 1)) ;; esac
  if [ "$status" = 0 ]; then echo "$answer"; else echo "unclear: $(failure_of "$2" "$status" "$work/said-$2")"; fi
}
# look KIND HOST...: sets undone to the hosts on which it is not done, unclear to those that do not say, reason, and remark.
look() {
  local kind=$1 host answer started=0
  shift
  undone='' unclear='' reason='' remark=''
  for host; do
    ask "$kind" "$host" > "$work/answer-$host" &
    if ((++started % MAX_PARALLEL == 0)); then wait_for_jobs; fi
  done
  wait_for_jobs
  for host; do
    answer=$(cat "$work/answer-$host")
    case $answer in
      yes) ;;
      'yes: '*) remark=${answer#yes: } ;;
      no) undone="$undone $host" ;;
      'no: '*) undone="$undone $host" reason=${answer#no: } ;;
      *) unclear="$unclear $host" reason=${answer#unclear: } && rm -f "$work/serving" ;;
    esac
  done
}
# wait_for_jobs: fails when one of them has failed. The connections of the locks are none.
wait_for_jobs() {
  local job status=0
  for job in $(jobs -p); do wait "$job" || status=1; done
  return "$status"
}
# run KIND HOST...: does it on these hosts, in parallel unless its kind runs on one host at a time.
run() {
  local kind=$1 host job status=0 running=() in_time=()
  shift
  while [ $# != 0 ]; do
    for host in "${@:1:MAX_PARALLEL}"; do
      "do_$kind" "$host" >> "$log" 2>&1 &
      case " $in_turn " in *" $kind "*) wait "$!" || status=1; sleep 1 ;; *) running+=($!) ;; esac
      shift
    done
    # `jobs` no longer lists a job that has exited early, but `wait` still knows its exit code.
    for job in "${running[@]}"; do wait "$job" || status=1; done
    running=()
  done
  return "$status"
}
# confirm PHRASE: the operator types it, or the run ends.
confirm() {
  # kvorum restore asks before it installs the masters.
  if [ "${KVORUM_CONFIRMED-}" = "$1" ]; then return; fi
  ask_to_type "$1" "$(tell '      This cannot be undone. Type %s to continue:' "$1")" <&7 || give_up 30 "$(tell 'It was not confirmed.')"
}
# show_failure OUTPUT SECONDS_LEFT: reports a failed attempt. A failure that repeats is shown with its output, twice a minute.
show_failure() {
  # Times and process IDs do not make it another failure.
  if [ "${reason//[0-9]/}" != "${shown//[0-9]/}" ]; then
    tell '      it failed, retrying: %s' "$reason"
    shown=$reason repeats=0 next_report=0
  fi
  repeats=$((repeats + 1))
  if [ "$repeats" -lt 3 ] || [ "$SECONDS" -lt "$next_report" ] || [ "$2" -le 0 ]; then return; fi
  tell '      it has failed %s times in the same way, retrying for %s more seconds. The output ends with:' "$repeats" "$2"
  say "        ${1//$'\n'/$'\n'        }"
  next_report=$((SECONDS + 30))
}
show_hint() { say "      ${1//$'\n'/$'\n'      }"; }
# show_task KIND HINT: tells the operator what to do, and what to type.
show_task() {
  if [ -n "$2" ]; then show_hint "$2"; fi
  if declare -F "type_$1" > /dev/null; then "type_$1" < /dev/null 2>> "$log" | sed 's/^/        /' || true; fi
}
# step ID KIND SECONDS HOSTS TITLE WAY_BACK [PHRASE [HINT]]
step() {
  local id=$1 kind=$2 limit=$3 hosts=() status begin=$SECONDS acted='' told='' shown='' failures=0 is_harmless title
  local repeats=0 next_report=0 log_size output interacts=''
  if [ -n "$again" ] || [[ " $skipped " = *" $id "* ]]; then return; fi
  read -ra hosts <<< "$4"
  if [ -n "${KVORUM_WAIT-}" ]; then limit=$(at_least "$limit"); fi
  title=$(in_language "$5")
  current="$id, $title" way_back=$(in_language "$6")
  # A step without a task has nothing to print in place of its dialog.
  if [[ -n $is_interactive || -z ${8-} ]] && declare -F "interact_$kind" > /dev/null; then interacts=yes; fi
  while :; do
    look "$kind" "${hosts[@]}"
    if [ -z "$undone$unclear" ]; then break; fi
    if [ "$mode" = check ]; then
      say "todo  $id: $title${reason:+ ($reason)}"
      return
    fi
    if [ -z "$told" ]; then
      case " $announced " in
        *" $id "*) ;;
        *)
          say "      $id: $title"
          if [ -z "$interacts" ]; then show_task "$kind" "$(in_language "${8-}")"; fi
          ;;
      esac
      told=yes announced="$announced $id"
    fi
    read -ra hosts_left <<< "$unclear"
    if [ -n "$is_interactive" ] && confirm_host_keys "${hosts_left[@]}"; then
      begin=$SECONDS
    elif [ -z "$unclear" ] && [ -z "$acted" ] && [ -n "$interacts" ]; then
      "interact_$kind" "${hosts[0]}" "$(in_language "${8-}")"
      acted=yes begin=$SECONDS
    elif [ -z "$unclear" ] && [ -z "$acted" ] && declare -F "do_$kind" > /dev/null; then
      if [ -n "${7-}" ] && [ "$confirmed" != "$id" ]; then
        # A reason of several lines lists what would be lost.
        case $reason in *$'\n'*) say "      $reason" ;; esac
        confirm "$7"
        # That may have taken hours. What was true before is asked again, from the first step on.
        confirmed=$id again=yes
        return
      fi
      case " $harmless " in *" $kind "*) is_harmless=yes ;; *) is_harmless='' changed=yes ;; esac
      note "$(date -u +%FT%TZ) begins $id"
      read -ra hosts_left <<< "$undone"
      : >> "$log"
      log_size=$(wc -c < "$log")
      # Not as the condition of an `if`: bash would go on after the first command that fails.
      set +e
      if [[ " ${interruptible-} " = *" $kind "* ]]; then
        # Bash delays a trap until a foreground command has exited, but not during `wait`.
        (set -e; run "$kind" "${hosts_left[@]}") &
        wait "$!"
      else
        (set -e; run "$kind" "${hosts_left[@]}")
      fi
      status=$?
      set -e
      if [ "$status" = 0 ]; then
        acted=yes
      else
        output=$(tail -c "+$((log_size + 1))" "$log" | tail -n 8)
        output=${output:-a command failed without a message}
        failures=$((failures + 1)) reason=${output##*$'\n'}
        if [ "$failures" -gt 1 ] && declare -F "fallback_$kind" > /dev/null; then
          status=0
          "fallback_$kind" "${hosts_left[@]}" || status=$?
          if [ "$status" = 0 ]; then
            if [ -n "$again" ]; then return; fi
            skipped="$skipped $id"
            break
          fi
          if [ "$status" != 75 ]; then give_up 20 "$(tell 'It failed: %s' "$reason")"; fi
        fi
        # A step that changes nothing does not wait for the cluster to settle.
        if [ "$failures" -gt 1 ] && [ "$is_harmless" = yes ]; then give_up 10 "$(tell 'It failed: %s' "$reason")"; fi
        show_failure "$output" "$((begin + limit - SECONDS))"
        sleep 2
      fi
    else
      if [ -n "$reason" ] && [ "$reason" != "$shown" ]; then tell '      waiting: %s' "$reason" && shown=$reason; fi
      sleep 0.5
    fi
    if [ $((SECONDS - begin)) -ge "$limit" ]; then
      look "$kind" "${hosts[@]}"
      if [ -z "$undone$unclear" ]; then break; fi
      give_up 20 "$(tell 'Timed out after %s seconds%s' "$limit" "${reason:+: $reason}")"
    fi
  done
  case " $passed $skipped " in *" $id "*) ;; *) say "ok    $id: $title${remark:+ ($remark)}" ;; esac
  passed="$passed $id"
  if [ -n "$told" ]; then note "$(date -u +%FT%TZ) done $id"; fi
  if [ "$last_step" = "$id" ]; then
    tell 'Stopped at the requested step.'
    exit 0
  fi
}
