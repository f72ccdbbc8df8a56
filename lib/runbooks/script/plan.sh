# --- the plan

# @all_steps@
set_progress "$(tell 'reading the state of the cluster')"
# @warning@
end_progress
exec 6>&-
again=yes
while [ -n "$again" ]; do
  again=''
  all_steps
done

if [ "$mode" = check ]; then exit 0; fi
note "END $plan"
# Under `kvorum apply`, this would read as the result of the whole run.
if [ -z "$changed" ] && ! is_under_apply; then tell 'Nothing in the cluster had to be changed.'; fi
# The journal is closed first, because status.sh tolerates differences while a runbook is unfinished.
verify_repair && exit_code=0 || exit_code=$?
last_message=@last@
# @last_if_unchanged@
# @last_under_apply@
if [ "$exit_code" = 0 ]; then say "$(in_language "$last_message")"; fi
if [ -s "$work/at-the-end" ]; then cat "$work/at-the-end"; fi
if [ "$exit_code" != 0 ]; then exit "$exit_code"; fi
