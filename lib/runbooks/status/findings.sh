# --- findings and advice

folder=$(dirname "$0")
code=0 lock_holder='' unfinished='' usable='' safe=() serving=''
# Advice is built in subshells, so a runbook's name reaches `found` inside it, between two of these characters.
runbook_tag=$'\037'
# found ID RANK CODE HOST TEXT VALUE...: records a finding about a host, or about the cluster. Monitoring relies on the ID, so it never changes.
# The last value is the repair, if the text ends with it. The lowest rank is printed first: it may be the cause of the others.
found() {
  local id=$1 rank=$2 severity=$3 about=$4 message action runbooks=''
  if [ "$code" != 5 ] && [ "$severity" != 0 ]; then code=$severity; fi
  shift 4
  message=$(tell "$@")
  if [[ $1 = *%s ]]; then action=${!#}; else action=$message; fi
  while [[ $message =~ $runbook_tag([A-Za-z0-9._-]+)$runbook_tag ]]; do
    runbooks+=", ${BASH_REMATCH[1]}" message=${message//"${BASH_REMATCH[0]}"/} action=${action//"${BASH_REMATCH[0]}"/}
  done
  message=${message//$'\n'/} action=${action//$'\n'/} runbooks=${runbooks#, }
  printf '%s\t%s\t%s\t%s\t%s\t%s\t%s\n' "$rank" "$severity" "${about:--}" "${message//[[:cntrl:]]/ }" "$id" "${runbooks:--}" "${action//[[:cntrl:]]/ }" >> "$work/findings"
}
# has_problem_before RANK: whether a problem with a lower rank has been found, which may explain this one.
has_problem_before() {
  [ "$code" != 0 ] && awk -v rank="$1" '$1 < rank && $2 != 0 { is_found = 1 } END { exit !is_found }' "$work/findings"
}
# lines_of HOST WORD: the values of a word that the host has printed more than once.
lines_of() { if [ -e "$work/$1" ]; then sed -n "s#^$2 ##p" "$work/$1"; fi; }
# for_host HOST FUNCTION: calls a function that is about `host` for another host.
for_host() {
  local host=$1
  "$2"
}
own_kubectl=${KVORUM_KUBECTL:-kubectl}
# runbook_command NAME [ARGUMENTS]: the command of a runbook, as a value for `found`.
runbook_command() { echo "$runbook_tag$1$runbook_tag./$1.sh${2:+ $2}"; }
# runbook NAME ARGUMENTS OTHERWISE: the command of a runbook if it lies here, or what to do without it.
runbook() {
  if [ -e "$folder/$1.sh" ]; then runbook_command "$1" "$2"; else echo "$3"; fi
}
# at HOST COMMAND [QUOTE]: as somebody types it who reaches the hosts in the same way as this script. In double quotes, $(...) runs here.
at() {
  local quote=${3:-"'"} command=$2 escaped="'\\''"
  # sudo would run only the first of several commands.
  if [[ -n ${said[$1 root]-} && ($command = *'; '* || $command = *' | '*) && $command != *[\"\$]* ]]; then command="sh -c \"$command\""; fi
  if [ "$quote" = "'" ]; then command=${command//"$quote"/"$escaped"}; fi
  echo "$(login_name=$1 show_login "$(address_of "$1" || echo "$1")") $quote${said[$1 root]:+sudo }$command$quote"
}
# words PROGRAM: what it said last on the host.
words() {
  local last=${said[$host words-$1]-}
  echo "${last:+: $last}"
}
# last_of_ssh HOST: why it could not be checked.
last_of_ssh() {
  failure_of "$1" 255 "$work/ssh-$1" | sed -E -e "s/^ssh: connect to host $(address_of "$1" || true)( port [0-9]+)?: //" -e 's/\.$//'
}
# is_refused REASON: whether $host, or its jump host, has rejected us. A timeout is reported as "does not answer" even if the host's
# state is unknown: the advice asks whether it is lost, and a recovery then needs --powered-off.
is_refused() {
  case $1 in *denied* | *sudo:* | *'not found'* | wrong-host:*) return 0 ;; *'during banner exchange' | 'Timeout, server '*) return 1 ;; esac
  [ ! -e "$work/hangs-$host" ] && [ "$(reachability_of "$host" 255 "$work/ssh-$host")" = unknown ]
}
# starts PROGRAM: whether a program that does not run was to start less than a minute ago. Waiting fixes neither a manifest that the kubelet
# cannot read nor a damaged log.
starts() {
  [ -n "${said[$host starting-$1]-}" ] && [[ ! ${said[$host words-$1]-} =~ manifests/|crc\ mismatch|failed\ to\ read\ WAL ]]
}
# repair COMMAND [OPTIONS]: the runbook that restores the files of the host, or else a command that shows the broken one.
repair() {
  if has_repair_failed; then
    tell 'repair-host has failed there, so replace the host. %s' "$(replace_host)"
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
replace_host() {
  case " $masters " in *" $host "*) replace_master ;; *) lost_worker ;; esac
}
# restart_or PROGRAM COMMAND NEXT: the command that restarts a program, or the next step if it was started in the last 15 minutes.
restart_or() {
  local age=${said[$host age-$1]:-900}
  if [ "$age" -lt 900 ]; then
    tell 'It was started %s s ago, so another restart will not help: %s' "$age" "$3"
  else
    tell 'Restart it: %s' "$(at "$host" "$2")"
  fi
}
# is_young PROGRAM: whether a program has been running for less than two minutes, and so may not be ready yet.
is_young() { [ "${said[$host age-$1]:-120}" -lt 120 ] && [ -z "${said[$host crashes-$1]-}" ]; }
# wait_for PROGRAM
wait_for() {
  found component-starting 62 4 "$host" '%s has been starting for %s s. It has two minutes in all. Then check again: %s' "$1" "${said[$host starting-$1]-${said[$host age-$1]-}}" ./status.sh
}
# is_uniform: whether all hosts in `values` have the same value.
is_uniform() {
  local value first=''
  for value in "${values[@]}"; do
    if [ "$value" != "${first:=$value}" ]; then return 1; fi
  done
}
# majority_value: the value that more than half of the hosts in `values` have. Empty if there is none.
majority_value() {
  printf '%s\n' "${values[@]}" | awk '{ count[$0]++ } END { for (value in count) if (count[value] * 2 > NR) print value }'
}
