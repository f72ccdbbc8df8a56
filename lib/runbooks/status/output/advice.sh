# --- advice

# Advice is built in subshells, which can only return a string. Control characters carry its structure to the output: a command is
# between two COMMAND_TAGs, the path of a runbook follows its name between two RUNBOOK_TAGs, and FIXES_TAG becomes its option --fixes.
COMMAND_TAG=$'\036' RUNBOOK_TAG=$'\037' FIXES_TAG=$'\035'
own_kubectl=${KVORUM_KUBECTL:-kubectl}

# as_command TEXT: marks it as one command, which is never wrapped. It may be made of other commands.
as_command() { echo "$COMMAND_TAG${1//$COMMAND_TAG/}$COMMAND_TAG"; }
# kubectl_command ARGUMENTS
kubectl_command() { as_command "$own_kubectl $1"; }
# plain_runbook NAME [ARGUMENTS]: the command of a script that is not a repair. Only the output decides how it is started, because JSON
# always has the path.
plain_runbook() { as_command "$RUNBOOK_TAG$1$RUNBOOK_TAG./$1.sh${2:+ $2}"; }
# tagged_runbook NAME [ARGUMENTS]: the command of a repair, which ends by checking that the finding is gone.
tagged_runbook() {
  local restarted=''
  case $1 in
    renew-certificates | reconfigure-control-plane | change-etcd-servers) restarted=$masters ;;
    upgrade-kubernetes | update-hosts) restarted="$masters $workers" ;;
  esac
  unless_stuck host-network "$(as_command "$(plain_runbook "$@")$FIXES_TAG")" "$restarted"
}
status_command=$(plain_runbook status)
# runbook NAME ARGUMENTS OTHERWISE: the command of a runbook, or other advice if the cluster does not have it.
runbook() {
  if [ -e "$folder/$1.sh" ]; then tagged_runbook "$1" "$2"; else echo "$3"; fi
}
# The nodes that cannot start Pods: `any`, or only those that need the `pod-network`.
declare -A stuck_nodes=()
# unless_stuck NETWORK ADVICE NODES: withholds advice that deletes Pods on these nodes, if one could not start them again.
# NETWORK is the one that the Pods use: `host-network` or `pod-network`.
unless_stuck() {
  local node
  for node in $3; do
    if [[ ${stuck_nodes[$node]-} != any && ${stuck_nodes[$node]-} != "$1" ]]; then continue; fi
    tell 'not yet, because that deletes running Pods, and %s could not start them again. Repair that node first, then check again: %s' "$node" "$status_command"
    return
  done
  echo "$2"
}
# at HOST COMMAND [QUOTE]: the ssh command with which the operator runs it there. With double quotes, $(...) is expanded locally.
at() {
  local quote=${3:-"'"} command=$2 escaped="'\\''"
  # sudo would run only the first of several commands.
  if [[ -n ${answers[$1 sudo]-} && ($command = *'; '* || $command = *' | '*) && $command != *[\"\$]* ]]; then command="sh -c \"$command\""; fi
  if [ "$quote" = "'" ]; then command=${command//"$quote"/"$escaped"}; fi
  as_command "$(login_name=$1 show_login "$(address_of "$1" || echo "$1")") $quote${answers[$1 sudo]:+sudo }$command$quote"
}
# repair COMMAND [OPTIONS]: the runbook that restores the files of the host, or else a command that shows the broken one.
repair() {
  if has_repair_failed; then
    tell 'repair-host has failed there, so replace the host. %s' "$(replace_host)"
  elif [ -z "${2-}" ] && has_repair_changed_nothing; then
    tell 'repair-host has found nothing to change there, so look for the cause with %s. If the problem is newer than that run: %s' \
      "$(at "$host" "$1")" "$(tagged_runbook repair-host "--node $host")"
  else
    runbook repair-host "--node $host${2:+ $2}" "$(at "$host" "$1")"
  fi
}
# Whether a repair of the host has failed in the last half hour. It is not advised a second time.
has_repair_failed() {
  [ -z "$lock_holder" ] && [ -e "$folder/repair-host.journal" ] && [ -n "$(find "$folder/repair-host.journal" -mmin -30)" ] && awk -v host="$host" '
    $2 == "repair-host" { is_this_host = index($0 " ", " --node " host " "); has_failed = 0 }
    $2 == "fails" { has_failed = is_this_host }
    END { exit !has_failed }' "$folder/repair-host.journal"
}
# Whether the last repair, in the last half hour, was of this host and had nothing to do. A resumed run counts with its earlier part.
has_repair_changed_nothing() {
  ! grep -qs '^differs ' "$work/$host" && [ -n "$(find "$folder/repair-host.journal" -mmin -30 2> /dev/null)" ] && awk -v host="$host" '
    $2 == "repair-host" { is_this_host = index($0 " ", " --node " host " "); was_idle = 0 }
    $2 == "begins" { has_acted = 1 }
    /^END / { was_idle = is_this_host && !has_acted; has_acted = 0 }
    END { exit !was_idle }' "$folder/repair-host.journal"
}
replace_host() {
  case " $masters " in *" $host "*) replace_master ;; *) lost_worker ;; esac
}
# restart_or PROGRAM COMMAND NEXT: the command that restarts a program, or the next step if it was started in the last 15 minutes.
restart_or() {
  local age=${answers[$host age-$1]:-900}
  if [ "$age" -lt 900 ]; then
    tell 'It was started %s s ago, so another restart will not help: %s' "$age" "$3"
  else
    tell 'Restart it: %s' "$(at "$host" "$2")"
  fi
}

# expand_runbooks TEXT [LAUNCHER]: sets `expanded` to the text without runbook tags, and `runbooks` to the repairs that it names.
# With a launcher, such as `npx kvorum run`, that starts each runbook instead of its path.
expand_runbooks() {
  local tag name
  expanded=$1 runbooks=''
  while [[ $expanded =~ $RUNBOOK_TAG([A-Za-z0-9._-]+)$RUNBOOK_TAG ]]; do
    tag=${BASH_REMATCH[0]} name=${BASH_REMATCH[1]}
    if [[ $name = status && ${2-} = *' run' ]]; then expanded=${expanded//"$tag./status.sh"/"${2% run} status"}; fi
    if [ -n "${2-}" ]; then expanded=${expanded//"$tag./$name.sh"/"$2 $name"}; fi
    expanded=${expanded//"$tag"/}
    if [ "$name" != status ]; then runbooks+=${runbooks:+, }$name; fi
  done
}
