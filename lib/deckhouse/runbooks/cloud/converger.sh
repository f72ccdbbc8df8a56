# Automatic converge is disabled
is_pause_converger() {
  value=$(kube get moduleconfig terraform-manager --ignore-not-found -o 'jsonpath={.spec.settings.autoConvergerEnabled}')
  if [ "$value" != false ]; then echo 'no: the hourly automatic converge is enabled' && return; fi
  # @take_over@
  echo yes
}
do_pause_converger() {
  existing=$(kube get moduleconfig terraform-manager --ignore-not-found -o name)
  if [ -z "$existing" ]; then
    kube create --filename=- << 'OBJECT'
{"apiVersion":"deckhouse.io/v1alpha1","kind":"ModuleConfig","metadata":{"name":"terraform-manager"},"spec":{"version":1,"settings":{}}}
OBJECT
  fi
  # The annotation records that automatic converge was enabled, and which kind of runbook may enable it again.
  kube patch moduleconfig terraform-manager --type=merge \
    --patch='{"metadata":{"annotations":{"kvorum.io/converger":"@mark@"}},"spec":{"version":1,"settings":{"autoConvergerEnabled":false}}}'
}

read_mark() {
  mark=$(kube get moduleconfig terraform-manager --ignore-not-found -o 'jsonpath={.metadata.annotations.kvorum\.io/converger}')
}

# If a repair has paused automatic converge, a change takes the pause over. Otherwise the repair could end it too early.
take_over_pause() {
  # @read_mark@
  if [ "$mark" = paused ]; then echo 'no: a repair would enable it again' && return; fi
}

# A repair must not enable automatic converge during an interrupted change: it would complete the change without the runbook's checks.
unless_changing() {
  if [ "$mark" = changing ]; then echo 'yes: not yet, because a change of masters was stopped. Run that runbook again' && return; fi
}

# Skips the step if all tasks are done. A task is `STEP_KIND:HOST`.
unless_converged() {
  has_open_task=''
  for task in @tasks@; do
    if [ "$(run_check "${task%%:*}" "${task#*:}")" != yes ]; then has_open_task=yes && break; fi
  done
  if [ -z "$has_open_task" ]; then echo 'yes: dhctl has nothing left to do' && return; fi
}

# Automatic converge is enabled again
is_resume_converger() {
  # @read_mark@
  # @unless_changing@
  if [ -n "$mark" ]; then echo 'no: a runbook has switched it off'; else echo yes; fi
}
do_resume_converger() {
  kube patch moduleconfig terraform-manager --type=merge \
    --patch='{"metadata":{"annotations":{"kvorum.io/converger":null}},"spec":{"settings":{"autoConvergerEnabled":null}}}'
}
