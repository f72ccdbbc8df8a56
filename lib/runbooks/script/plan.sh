# --- the plan

# @all_steps@
# @warning@
again=yes
while [ -n "$again" ]; do
  again=''
  all_steps
done

if [ "$mode" = check ]; then exit 0; fi
note "END $plan"
if [ -z "$changed" ]; then tell 'Nothing in the cluster had to be changed.'; fi
say "$(in_language @last@)"
if [ -s "$work/at-the-end" ]; then cat "$work/at-the-end"; fi
