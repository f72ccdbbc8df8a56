# --- output

# The findings, most urgent first: code, hosts or `-`, and message, separated by tabs. What is true of several hosts is one line.
merged_findings() {
  if [ ! -s "$work/findings" ]; then return; fi
  sort -s -n -k 1,1 "$work/findings" | awk -F '\t' -v OFS='\t' '
    !($4 in hosts) { order[++count] = $4; codes[$4] = $2; hosts[$4] = $3; next }
    !index(", " hosts[$4] ", ", ", " $3 ", ") { hosts[$4] = hosts[$4] ", " $3 }
    END { for (i = 1; i <= count; i++) print codes[order[i]], hosts[order[i]], order[i] }'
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
  text=${text//\\/\\\\}
  printf '"%s"' "${text//\"/\\\"}"
}
print_json() {
  local column severity hosts message separator=''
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
  while IFS=$'\t' read -r severity hosts message; do
    if [ "$hosts" = - ]; then hosts=''; else hosts="\"${hosts//, /\", \"}\""; fi
    printf '%s\n    { "severity": "%s", "hosts": [%s], "message": %s }' "$separator" "${words[$severity]}" "$hosts" "$(json_string "$message")"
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
  print_json > "$into/status.json"
  for file in "$folder"/*.journal; do
    if [ -e "$file" ]; then cp "$file" "$into/"; fi
  done
  for host in $masters $workers; do
    if [ -n "${said[$host end]-}" ] && [ -z "${said[$host stranger]-}" ]; then collect_logs "$host" > "$into/$host.log" 2>&1 & fi
  done
  wait
  for file in "$into"/*; do redact < "$file" > "$work/redacted" && mv "$work/redacted" "$file"; done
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
# Removes private keys, tokens, passwords in URLs, the values of secret-looking names, and long base64 strings.
redact() {
  sed -E -e 's/-----BEGIN [A-Z ]*PRIVATE KEY-----.*-----END [A-Z ]*PRIVATE KEY-----/[removed]/' \
    -e '/-----BEGIN [A-Z ]*PRIVATE KEY-----/,/-----END [A-Z ]*PRIVATE KEY-----/s/.*/[removed]/' \
    -e 's/eyJ[A-Za-z0-9_-]+\.[A-Za-z0-9_-]+\.[A-Za-z0-9_-]*/[removed]/g' \
    -e 's/(^|[^a-z0-9])[a-z0-9]{6}\.[a-z0-9]{16}($|[^a-z0-9])/\1[removed]\2/g' \
    -e 's#(://[^/:@ ]*:)[^/@ ]+@#\1[removed]@#g' \
    -e 's/([Bb]earer |Basic |auth_pass |stats auth )[^ "\\]+/\1[removed]/g' \
    -e 's/(([Pp]assword|PASSWORD|[Ss]ecret|SECRET|[Tt]oken|TOKEN|[_-][Kk]ey|_KEY)\\?"?(=|: ?)\\?"?)[^ ",\\]+/\1[removed]/g' \
    -e 's#[A-Za-z0-9+/]{42,}=+|[A-Za-z0-9+]{100,}#[removed]#g'
}
