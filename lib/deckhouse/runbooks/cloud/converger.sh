# Automatic converge is disabled
is_pause_converger() {
  value=$(kube get moduleconfig terraform-manager --ignore-not-found -o 'jsonpath={.spec.settings.autoConvergerEnabled}')
  if [ "$value" = false ]; then echo yes; else echo 'no: the hourly automatic converge is enabled'; fi
}
do_pause_converger() {
  known=$(kube get moduleconfig terraform-manager --ignore-not-found -o name)
  if [ -z "$known" ]; then
    kube create --filename=- << 'OBJECT'
{"apiVersion":"deckhouse.io/v1alpha1","kind":"ModuleConfig","metadata":{"name":"terraform-manager"},"spec":{"version":1,"settings":{}}}
OBJECT
  fi
  # The annotation tells the last step that it was on.
  kube patch moduleconfig terraform-manager --type=merge \
    --patch='{"metadata":{"annotations":{"kvorum.io/converger":"paused"}},"spec":{"version":1,"settings":{"autoConvergerEnabled":false}}}'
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
  value=$(kube get moduleconfig terraform-manager --ignore-not-found -o 'jsonpath={.metadata.annotations.kvorum\.io/converger}')
  if [ "$value" = paused ]; then echo 'no: this runbook has switched it off'; else echo yes; fi
}
do_resume_converger() {
  kube patch moduleconfig terraform-manager --type=merge \
    --patch='{"metadata":{"annotations":{"kvorum.io/converger":null}},"spec":{"settings":{"autoConvergerEnabled":null}}}'
}
