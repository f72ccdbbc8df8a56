# --- steps

# run_check KIND HOST: prints `yes`, `yes: REMARK`, `no` or `no: REASON`. Any other result becomes `unclear: REASON`.
run_check() {
  local answer status
  set +e
  answer=$(set -e; "is_$1" "$2" 2> "$work/check-errors-$2")
  status=$?
  set -e
  case $answer in yes | 'yes: '* | no | 'no: '*) ;; *) status=$((status ? status : 1)) ;; esac
  if [ "$status" = 0 ]; then echo "$answer"; else echo "unclear: $(failure_of "$2" "$status" "$work/check-errors-$2")"; fi
}
# check_step KIND HOST...: checks a step. Sets `undone` and `unclear` to the hosts with those results, `reason` and `remark`, and
# `skips` to a line `HOST REASON` for each host that is skipped.
check_step() {
  local kind=$1 host answer started=0
  shift
  undone='' unclear='' reason='' remark='' skips=()
  for host; do
    run_check "$kind" "$host" > "$work/answer-$host" &
    if ((++started % MAX_PARALLEL == 0)); then wait_for_jobs; fi
  done
  wait_for_jobs
  for host; do
    answer=$(cat "$work/answer-$host")
    case $answer in
      yes) ;;
      'yes: skipped: '*) skips+=("$host ${answer#yes: skipped: }") ;;
      'yes: '*) remark=${answer#yes: } ;;
      no) undone="$undone $host" ;;
      'no: '*) undone="$undone $host" reason=${answer#no: } ;;
      *) unclear="$unclear $host" reason=${answer#unclear: } && rm -f "$work/serving" ;;
    esac
  done
}
# wait_for_jobs: fails if a background job has failed. The connections that hold locks are not jobs.
wait_for_jobs() {
  local job status=0
  for job in $(jobs -p); do wait "$job" || status=1; done
  return "$status"
}
# run_action KIND HOST...: runs on the hosts in parallel, unless the kind is in `in_turn`.
run_action() {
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
# confirm PHRASE: stops the run unless the operator types it.
confirm() {
  # kvorum restore asks before it installs the masters.
  if [ "${KVORUM_CONFIRMED-}" = "$1" ]; then return; fi
  set_progress ''
  ask_to_type "$1" "$(tell '      This cannot be undone. Type %s to continue:' "$1")" <&7 || give_up 30 "$(tell 'It was not confirmed.')"
}
# show_failure OUTPUT SECONDS_LEFT: reports a failed attempt. A failure that repeats is shown with its output, twice a minute.
show_failure() {
  # Only a step's fallback, which follows its second failure, knows whether it goes on. After a rollback, it does not.
  if [ "$failures" = 1 ] && declare -F "fallback_$kind" > /dev/null; then tell '      it failed: %s' "$reason" && return; fi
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
is_left_out() { [[ "$left_out " = *" $1 "* ]]; }
# show_skips ID: names the hosts on which a step has nothing to do, once.
show_skips() {
  local line
  if [[ " $passed $announced " = *" $1 "* ]]; then return; fi
  for line in "${skips[@]}"; do tell 'skip  %s: %s is skipped: %s' "$1" "${line%% *}" "${line#* }"; done
}
stop_if_requested() {
  if [ "$last_step" != "$1" ]; then return; fi
  tell 'Stopped at the requested step.'
  exit 0
}
# step ID KIND SECONDS HOSTS TITLE ROLLBACK [PHRASE [HINT]]: checks, acts, and waits until the check passes.
step() { diagnosis=("diagnose_$2" "${4%% *}") && with_progress "$1" run_step "$@"; }
run_step() {
  local id=$1 kind=$2 limit=$3 hosts=() status begin=$SECONDS acted='' has_begun='' shown='' failures=0 is_harmless title goal=''
  local repeats=0 next_report=0 log_size output interacts='' all_hosts host
  if [ -n "$again" ] || [[ " $skipped " = *" $id "* ]]; then return; fi
  read -ra all_hosts <<< "$4"
  for host in "${all_hosts[@]}"; do is_left_out "$host" || hosts+=("$host"); done
  if [[ ${#hosts[@]} = 0 && -n $4 && -n $left_out ]]; then stop_if_requested "$id"; return; fi
  if [ -n "${KVORUM_WAIT-}" ]; then limit=$(at_least "$limit"); fi
  title=$(in_language "$5")
  current="$id, $title" rollback=$(in_language "$6")
  # Without a hint to print instead, the dialog runs even if the script is not interactive.
  if [[ -n $is_interactive || -z ${8-} ]] && declare -F "interact_$kind" > /dev/null; then interacts=yes; fi
  set_progress "$(tell 'checking %s' "${hosts[*]}")"
  while :; do
    check_step "$kind" "${hosts[@]}"
    show_skips "$id"
    if [ -z "$undone$unclear" ]; then break; fi
    if [ "$mode" = check ]; then
      say "todo  $id: $title${reason:+ ($reason)}"
      return
    fi
    if [ -z "$has_begun" ]; then
      case " $announced " in
        *" $id "*) ;;
        *)
          tell '      %s: starting. Goal: %s' "$id" "$title"
          if [ -z "$interacts" ]; then show_task "$kind" "$(in_language "${8-}")"; fi
          ;;
      esac
      goal=$(tell 'waiting for the goal: %s' "$title")
      has_begun=yes announced="$announced $id"
    fi
    # The next lines may prompt.
    set_progress ''
    read -ra hosts_left <<< "$unclear"
    if declare -F confirm_host_keys > /dev/null && may_confirm_host_keys "$kind" && confirm_host_keys "${hosts_left[@]}"; then
      begin=$SECONDS
    elif [ -z "$unclear" ] && [ -z "$acted" ] && [ -n "$interacts" ]; then
      "interact_$kind" "${hosts[0]}" "$(in_language "${8-}")"
      acted=yes begin=$SECONDS
    elif [ -z "$unclear" ] && [ -z "$acted" ] && declare -F "do_$kind" > /dev/null; then
      if [ -n "${7-}" ] && [ "$confirmed" != "$id" ]; then
        # A reason of several lines lists what would be lost.
        case $reason in *$'\n'*) say "      $reason" ;; esac
        confirm "$7"
        # The prompt may have been open for hours, so all checks are repeated from the first step.
        confirmed=$id again=yes
        return
      fi
      case " $harmless " in *" $kind "*) is_harmless=yes ;; *) is_harmless='' changed=yes ;; esac
      note "$(date -u +%FT%TZ) begins $id"
      read -ra hosts_left <<< "$undone"
      : >> "$log"
      set_progress "$(tell 'its commands are running; see %s' "$log")"
      log_size=$(wc -c < "$log")
      # Not as the condition of an `if`: bash would continue after the first command that fails.
      set +e
      if [[ " ${interruptible-} " = *" $kind "* ]]; then
        # Bash delays a trap until a foreground command has exited, but not during `wait`.
        (set -e; run_action "$kind" "${hosts_left[@]}") &
        wait "$!"
      else
        (set -e; run_action "$kind" "${hosts_left[@]}")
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
          set_progress ''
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
        set_progress "$reason"
        sleep 2
      fi
    else
      if [ -n "$reason" ] && [ "$reason" != "$shown" ]; then tell '      waiting: %s' "$reason" && shown=$reason; fi
      # Progress lines would scroll the operator's task off the screen.
      if [[ -z ${8-} || -n $interacts ]]; then set_progress "${reason:-$goal}"; fi
      sleep 0.5
    fi
    if [ $((SECONDS - begin)) -ge "$limit" ]; then
      check_step "$kind" "${hosts[@]}"
      if [ -z "$undone$unclear" ]; then break; fi
      give_up 20 "$(tell 'Timed out after %s seconds%s' "$limit" "${reason:+: $reason}")"
    fi
  done
  if [[ " $passed $skipped " != *" $id "* && (-n $has_begun || ${#skips[@]} = 0 || ${#skips[@]} != "${#hosts[@]}") ]]; then
    say "ok    $id: $title${remark:+ ($remark)}"
  fi
  passed="$passed $id"
  if [ -n "$has_begun" ]; then note "$(date -u +%FT%TZ) done $id"; fi
  stop_if_requested "$id"
}
