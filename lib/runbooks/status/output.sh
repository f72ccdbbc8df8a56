# --- output

# The findings, most urgent first: code, hosts or `-`, message, ID, runbooks or `-`, and repair, separated by tabs. What is true of several hosts is one line.
merged_findings() {
  if [ ! -s "$work/findings" ]; then return; fi
  sort -s -n -k 1,1 "$work/findings" | awk -F '\t' -v OFS='\t' '
    !($4 in hosts) { order[++count] = $4; codes[$4] = $2; hosts[$4] = $3; details[$4] = $5 OFS $6 OFS $7; next }
    !index(", " hosts[$4] ", ", ", " $3 ", ") { hosts[$4] = hosts[$4] ", " $3 }
    END { for (i = 1; i <= count; i++) print codes[order[i]], hosts[order[i]], order[i], details[order[i]] }'
}

print_text() {
  local column value
  printf '%-24s' master @columns@
  echo
  for host in $masters; do
    printf '%-24s' "$host"
    for column in @columns@; do
      value=${said[$host $column]-}
      printf '%-24s' "${value:--}"
    done
    echo
  done
  echo
  cat "$work/last-backup"
  if [ "$code" = 0 ] && [ -s "$work/findings" ]; then
    tell 'No problems found. Still to do:'
  elif [ "$code" = 0 ]; then
    tell 'No problems found.'
  fi
  merged_findings | awk -F '\t' '{ print "! " ($2 == "-" ? "" : $2 ": ") $3 } END { exit NR < 2 }' && [ "$code" != 0 ] &&
    tell 'Fix the first problem, then check again: %s' ./status.sh
  return 0
}

# json_string TEXT
json_string() {
  local text=${1//[[:cntrl:]]/ }
  # Redacting the finished JSON could remove its quotes.
  if [ -n "$is_redacted" ]; then text=$(redact <<< "$text"); fi
  text=${text//\\/\\\\}
  printf '"%s"' "${text//\"/\\\"}"
}
# json_names NAMES: a list such as `a, b`, or `-` for an empty one.
json_names() { if [ "$1" = - ]; then echo '[]'; else echo "[\"${1//, /\", \"}\"]"; fi; }
# print_json [redacted]
print_json() {
  local is_redacted=${1-} column severity hosts message id runbooks action separator=''
  declare -A words=([0]=note [4]=problem [5]=unknown)
  printf '{\n  "cluster": %s,\n  "exitCode": %s,\n  "masters": [' "$(json_string @cluster@)" "$code"
  for host in $masters; do
    printf '%s\n    { "name": "%s"' "$separator" "$host"
    for column in @columns@; do
      printf ', "%s": ' "$column"
      if [ -n "${said[$host $column]-}" ]; then json_string "${said[$host $column]}"; else printf null; fi
    done
    printf ' }'
    separator=,
  done
  printf '\n  ],\n  "findings": ['
  separator=''
  while IFS=$'\t' read -r severity hosts message id runbooks action; do
    printf '%s\n    { "id": "%s", "severity": "%s", "hosts": %s, "message": %s, "repair": { "runbooks": %s, "action": %s } }' \
      "$separator" "$id" "${words[$severity]}" "$(json_names "$hosts")" "$(json_string "$message")" "$(json_names "$runbooks")" "$(json_string "$action")"
    separator=,
  done < <(merged_findings)
  printf '\n  ]\n}\n'
}

# The archive has logs and findings. It has no configuration file, no command line and no object of the cluster.
write_report() {
  local into=$work/report/${report##*/} file
  into=${into%.tar.gz}
  mkdir -p "$into"
  print_text > "$into/status.txt"
  for file in "$folder"/*.journal; do
    if [ -e "$file" ]; then cp "$file" "$into/"; fi
  done
  for host in $masters $workers; do
    if [ -n "${said[$host end]-}" ] && [ -z "${said[$host stranger]-}" ]; then collect_logs "$host" > "$into/$host.log" 2>&1 & fi
  done
  wait
  for file in "$into"/*; do redact < "$file" > "$work/redacted" && mv "$work/redacted" "$file"; done
  print_json redacted > "$into/status.json"
  tar -czf - -C "$work/report" -- "${into##*/}" > "$report" || exit 5
  tell 'The report is in %s. Known forms of secrets are removed. Read it before you share it.' "$report" >&2
}
collect_logs() {
  on "$1" << 'HOST' || true
set +e
show() { printf '\n=== %s\n' "$*" && "$@" 2>&1; }
show df -Ph
show ip -br address
show ip route
show systemctl list-units --failed --no-pager
for unit in kubelet 'containerd*' haproxy keepalived 'kvorum-*' bashible @unit@; do show journalctl --unit="$unit" --lines=500 --no-pager --quiet; done
for file in /var/log/pods/kube-system_{etcd,kube-apiserver,kube-controller-manager,kube-scheduler}-*/*/*.log; do
  if [ -e "$file" ]; then show tail -n 500 "$file"; fi
done
HOST
}
