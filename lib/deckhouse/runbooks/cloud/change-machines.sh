# A synth keeps the script of an unfinished run. Its success must not be recorded for another change.
require_same_change() {
  if [[ -n $change && $change != '@digest@' ]]; then
    refuse "$(tell 'the program has changed since this runbook was started. Undo that edit until the run has finished, or remove %s to start again with the new plan.' "$journal")"
  fi
}

# Only a check of dhctl shows which machines are done, so the script cannot wait for a second terminal.
find_progress() {
  # The manifests may have delivered a node template already.
  planned_machines+=@templates@
  if [ "$mode" = run ]; then
    if [ -z "$is_interactive" ]; then
      refuse "$(tell 'this script cannot start dhctl: %s. Fix that, or follow %s with the commands below, and then run kvorum accept.' \
        "${problems[0]:-KVORUM_DHCTL=manual}" "${0%.sh}.md")"$'\n'"$(type_set_groups && type_converged | tail -n 1)"
    fi
    case $(run_check set_groups workstation) in yes) allow_differences "$planned_machines" ;; esac
  fi
}

unless_converged() {
  if [ -n "${differences+set}" ] && ! differs "$1"; then echo yes && return; fi
}

converge_undone() {
  read -ra names <<< "$undone"
  wait_while running_converger
  converge_machines "$2" "${names[@]}"
}

resize_master() {
  find_differences
  if grep -qxF "$1 destructively_changed" <<< "$differences"; then
    stop_change 20 "$(tell 'dhctl would replace the machine of %s. Run rebuild-masters, and then this runbook again.' "$1")"
  fi
  # @pause_fencing@
  # @converge@
}
pause_fencing_on_master() {
  on "$1" << 'HOST'
# @pause@
HOST
}

allow_no_differences() {
  allow_differences ''
}

# The node is Ready
is_node_ready() {
  ready=$(kube get node "$1" --ignore-not-found -o 'jsonpath={.status.conditions[?(@.type=="Ready")].status}')
  if [ "$ready" = True ]; then echo yes; else echo "no: $1 is not Ready"; fi
}
