# --- JSON output

# json_string TEXT
json_string() {
  local text=${1//$COMMAND_TAG/}
  text=${text//[[:cntrl:]]/ }
  # Redacting the finished JSON could remove its quotes.
  if [ -n "$is_redacted" ]; then text=$(redact <<< "$text"); fi
  text=${text//\\/\\\\}
  printf '"%s"' "${text//\"/\\\"}"
}
# json_names NAMES: a list such as `a, b`.
json_names() { if [ -z "$1" ]; then echo '[]'; else echo "[\"${1//, /\", \"}\"]"; fi; }
# print_json [redacted]
print_json() {
  local is_redacted=${1-} column separator=''
  printf '{\n  "cluster": %s,\n  "exitCode": %s,\n  "masters": [' "$(json_string @cluster@)" "$code"
  for host in $masters; do
    printf '%s\n    { "name": "%s"' "$separator" "$host"
    for column in @columns@; do
      printf ', "%s": ' "$column"
      if [ -n "${answers[$host $column]-}" ]; then json_string "${answers[$host $column]}"; else printf null; fi
    done
    printf ' }'
    separator=,
  done
  printf '\n  ],\n  "findings": ['
  print_json_findings
  printf '\n  ]\n}\n'
}
# Programs act on the hosts and the repair of a finding, so hosts share one only if its commands are the same, too.
print_json_findings() {
  local i message subject action expanded runbooks distinct=() separator=''
  declare -A hosts=()
  for i in $(sorted_findings); do
    message=${finding_messages[i]}
    if [ -z "${hosts[$message]+set}" ]; then distinct+=("$i"); fi
    hosts[$message]=$(add_name "${hosts[$message]-}" "${finding_hosts[i]}")
  done
  for i in "${distinct[@]}"; do
    message=${finding_messages[i]}
    subject=null
    if [ -n "${finding_subjects[i]}" ]; then subject=$(json_string "${finding_subjects[i]}"); fi
    expand_runbooks "${finding_actions[i]}"
    action=$expanded
    expand_runbooks "$message${finding_alternatives[i]:+. ${finding_alternatives[i]}}"
    printf '%s\n    { "id": "%s", "severity": "%s", "hosts": %s, "subject": %s, "message": %s, "repair": { "runbooks": %s, "action": %s } }' \
      "$separator" "${finding_ids[i]}" "${finding_severities[i]}" "$(json_names "${hosts[$message]}")" "$subject" \
      "$(json_string "$expanded")" "$(json_names "$runbooks")" "$(json_string "$action")"
    separator=,
  done
}
