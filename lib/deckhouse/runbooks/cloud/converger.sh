# Automatic converge is disabled
is_pause_converger() {
  value=$(kube get moduleconfig terraform-manager --ignore-not-found -o 'jsonpath={.spec.settings.autoConvergerEnabled}')
  if [ "$value" != false ]; then echo 'no: autoConvergerEnabled is not false' && return; fi
  # @take_over@
  echo yes
}
do_pause_converger() {
  existing=$(kube get moduleconfig terraform-manager --ignore-not-found -o name)
  if [ -z "$existing" ]; then
    kube create --filename=- << 'OBJECT'
{"apiVersion":"deckhouse.io/v1alpha1","kind":"ModuleConfig","metadata":{"name":"terraform-manager"},"spec":{"enabled":true,"version":1,"settings":{}}}
OBJECT
  fi
  # Some releases disable a module whose ModuleConfig does not have this field.
  enabled=$(kube get moduleconfig terraform-manager -o 'jsonpath={.spec.enabled}')
  if [ -z "$enabled" ]; then kube patch moduleconfig terraform-manager --type=merge --patch='{"spec":{"enabled":true}}'; fi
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
  if [ "$mark" = changing ]; then echo 'yes: it stays off, because a change of machines was stopped. Run that runbook again' && return; fi
}

# Skips the step if all tasks are done. A task is `STEP_KIND:HOST`.
unless_converged() {
  has_open_task=''
  for task in @tasks@; do
    if [ "$(run_check "${task%%:*}" "${task#*:}")" != yes ]; then has_open_task=yes && break; fi
  done
  if [ -z "$has_open_task" ]; then echo 'yes: dhctl has nothing left to do' && return; fi
}

# This runbook no longer pauses the automatic converge
is_resume_converger() {
  # @read_mark@
  # @unless_changing@
  if [ -n "$mark" ]; then echo 'no: a runbook has switched it off' && return; fi
  switches=$(kube get moduleconfig terraform-manager --ignore-not-found -o 'jsonpath={.spec.enabled} {.spec.settings.autoConvergerEnabled}')
  if [[ $switches = *false* ]]; then echo 'yes: it stays off, as the ModuleConfig terraform-manager had it'; else echo yes; fi
}
do_resume_converger() {
  kube patch moduleconfig terraform-manager --type=merge \
    --patch='{"metadata":{"annotations":{"kvorum.io/converger":null}},"spec":{"settings":{"autoConvergerEnabled":null}}}'
}
