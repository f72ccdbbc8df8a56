# --- findings

folder=$(dirname "$0")
code=0 lock_holder='' unfinished='' admin_master='' in_quorum=() serving=''
# The fields of the findings, by the order in which they were found.
finding_ids=() finding_severities=() finding_hosts=() finding_messages=() finding_actions=() finding_alternatives=()
# What a finding is about: its hosts, even if only its message names them, and a path or an object.
finding_places=() finding_subjects=()
# The indexes of each rank's findings.
findings_by_rank=()
first_problem_rank=${#ranks[@]}

# found ID RANK SEVERITY HOSTS FORMAT VALUE...: records a finding. Monitoring relies on the ID, so it never changes.
# SEVERITY is `problem`, `unknown` or `note`. HOSTS is a list such as `a, b`, or empty. If the format ends with a value, that value is the repair.
found() {
  local rank=$2 severity=$3 places=$4 message action
  if [[ -z $places && $5 = '%s '* && " $masters $workers " = *" $6 "* && $6 != *' '* ]]; then places=$6; fi
  message=$(tell "${@:5}")
  if [[ $5 = *%s ]]; then action=${!#}; else action=$message; fi
  findings_by_rank[rank]+=" ${#finding_ids[@]}"
  finding_ids+=("$1") finding_severities+=("$severity") finding_hosts+=("$4") finding_places+=("$places") finding_subjects+=('')
  finding_messages+=("${message//$'\n'/}") finding_actions+=("${action//$'\n'/}") finding_alternatives+=('')
  if [ "$severity" = note ]; then return; fi
  if [[ $severity = unknown || $code = 5 ]]; then code=5; else code=4; fi
  if [ "$rank" -lt "$first_problem_rank" ]; then first_problem_rank=$rank; fi
}
# add_alternative TEXT: adds advice to the last finding, for the case that its repair is not wanted.
add_alternative() { finding_alternatives[-1]=$1; }
# set_subject TEXT: what the last finding is about, if one host or the cluster can have several with its ID.
set_subject() { finding_subjects[-1]=$1; }
# has_problem_before RANK: whether a problem with an earlier rank has been found, which may explain this one.
# With --verify no check is skipped for that reason, because the finding would seem to be gone.
has_problem_before() { [ -z "$verified" ] && [ "$first_problem_rank" -lt "$1" ]; }
has_problem() { has_problem_before "${#ranks[@]}"; }
# sorted_findings: their indexes, most urgent first.
sorted_findings() { echo "${findings_by_rank[*]}"; }
# add_name LIST NAME: a list such as `a, b`, with the name in it once.
add_name() { if [[ -z $2 || ", $1, " = *", $2, "* ]]; then echo "$1"; else echo "${1:+$1, }$2"; fi; }

# lines_of HOST KEY: the values of a key that the host has printed more than once.
lines_of() { if [ -e "$work/$1" ]; then sed -n "s#^$2 ##p" "$work/$1"; fi; }
# for_host HOST FUNCTION: calls the function with `host` set to another host.
for_host() {
  local host=$1
  "$2"
}
# error_suffix PROGRAM: a colon and its last error on the host, if there is one.
error_suffix() {
  local last=${answers[$host last-error-$1]-}
  echo "${last:+: $last}"
}
# ssh_error HOST: why it could not be checked.
ssh_error() {
  failure_of "$1" 255 "$work/ssh-$1" | sed -E -e "s/^ssh: connect to host $(address_of "$1" || true)( port [0-9]+)?: //" -e 's/\.$//'
}
# is_refused REASON: whether $host, or its jump host, has rejected us. A timeout is reported as "does not answer" even if the host's
# state is unknown: the advice asks whether it is lost, and a recovery then needs --powered-off.
is_refused() {
  case $1 in *denied* | *sudo:* | *'not found'* | wrong-host:*) return 0 ;; *'during banner exchange' | 'Timeout, server '*) return 1 ;; esac
  [ ! -e "$work/hangs-$host" ] && [ "$(reachability_of "$host" 255 "$work/ssh-$host")" = unknown ]
}
# is_starting PROGRAM: whether a stopped program was due to start less than a minute ago. Waiting fixes neither a manifest that the kubelet
# cannot read nor a damaged WAL.
is_starting() {
  [ -n "${answers[$host starting-$1]-}" ] && [[ ! ${answers[$host last-error-$1]-} =~ manifests/|crc\ mismatch|failed\ to\ read\ WAL ]]
}
# is_young PROGRAM: whether a program has been running for less than two minutes, and so may not be ready yet.
is_young() { [ "${answers[$host age-$1]:-120}" -lt 120 ] && [ -z "${answers[$host crashes-$1]-}" ]; }
# report_starting PROGRAM
report_starting() {
  found component-starting "$RANK_COMPONENT_STATE" problem "$host" '%s has been starting for %s s. It has two minutes in all. Then check again: %s' "$1" "${answers[$host starting-$1]-${answers[$host age-$1]-}}" "$status_command"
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
