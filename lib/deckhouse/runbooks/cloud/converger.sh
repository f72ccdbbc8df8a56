# Automatic converge is disabled
is_pause_converger() {
  value=$(kube get moduleconfig terraform-manager --ignore-not-found -o 'jsonpath={.spec.settings.autoConvergerEnabled}')
  if [ "$value" != false ]; then echo 'no: the hourly automatic converge is enabled' && return; fi
  # @take_over@
  echo yes
}
do_pause_converger() {
  known=$(kube get moduleconfig terraform-manager --ignore-not-found -o name)
  if [ -z "$known" ]; then
    kube create --filename=- << 'OBJECT'
{"apiVersion":"deckhouse.io/v1alpha1","kind":"ModuleConfig","metadata":{"name":"terraform-manager"},"spec":{"version":1,"settings":{}}}
OBJECT
  fi
  # The annotation tells the last step that it was on, and which kind of runbook may enable it again.
  kube patch moduleconfig terraform-manager --type=merge \
    --patch='{"metadata":{"annotations":{"kvorum.io/converger":"@mark@"}},"spec":{"version":1,"settings":{"autoConvergerEnabled":false}}}'
}

read_mark() {
  mark=$(kube get moduleconfig terraform-manager --ignore-not-found -o 'jsonpath={.metadata.annotations.kvorum\.io/converger}')
}

# A change takes over the pause of a repair, which could otherwise finish first.
take_over_pause() {
  # @read_mark@
  if [ "$mark" = paused ]; then echo 'no: a repair would enable it again' && return; fi
}

# After a repair, it would complete a stopped change without the checks of that runbook.
unless_changing() {
  if [ "$mark" = changing ]; then echo 'yes: not yet, because a change of masters was stopped. Run that runbook again' && return; fi
}

# Answers yes where no task is left. Each is a kind of step and its host.
unless_converged() {
  is_left=''
  for task in @tasks@; do
    if [ "$(ask "${task%%:*}" "${task#*:}")" != yes ]; then is_left=yes && break; fi
  done
  if [ -z "$is_left" ]; then echo 'yes: dhctl has nothing left to do' && return; fi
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
