# Replaces `sleep` in a runbook that runs against real hosts. The deadlines of its steps stay as they are.
sleep() {
  # The test expects the step to fail for this reason, so the rest of its time passes at once. `reason` belongs to the runbook.
  # shellcheck disable=SC2154
  if [ -n "${expected_reason-}" ] && [[ ${reason-} = *"$expected_reason"* ]]; then
    SECONDS=$((SECONDS + 100000))
    return
  fi
  case $1 in
    # The pauses between two checks, and between two attempts.
    0.5 | 2) command sleep 0.25 ;;
    *) command sleep "$1" ;;
  esac
}
