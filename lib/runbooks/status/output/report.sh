# --- the report

# The archive has logs and findings. It has no configuration file, no command line and no object of the cluster.
write_report() {
  local into=$work/report/${report##*/} file
  into=${into%.tar.gz}
  mkdir -p "$into"
  width='' has_color='' print_text > "$into/status.txt"
  for file in "$folder"/*.journal; do
    if [ -e "$file" ]; then cp "$file" "$into/"; fi
  done
  for host in $masters $workers; do
    if [ -n "${answers[$host end]-}" ] && [ -z "${answers[$host wrong-host]-}" ]; then collect_logs "$host" > "$into/$host.log" 2>&1 & fi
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
