# Functions for a host that find components which run and look healthy, but get nothing from the API. status.sh and the repairs
# use the same ones.

# read_failing_requests: prints a key and the last log line for each kind of failure. Errors that have just begun, or have stopped, do not count.
read_failing_requests() {
  local now recent earlier
  printf -v now '%(%s)T' -1
  printf -v recent '%(%FT%T)T' $((now - 40))
  printf -v earlier '%(%FT%T)T' $((now - 150))
  { find /var/log/pods/kube-{system,flannel}_* -name '*.log' -mmin -1 -exec tail -v -n 200 {} + 2> /dev/null || true; } | awk -v recent="$recent" -v earlier="$earlier" '
    function count(key) {
      if ($1 > recent) { new[key]++; last[key] = $0; has_new[key, file] = 1 } else if ($1 > earlier) old[key]++
    }
    /^==> / { file = $2; depth = split(file, folders, "/"); program = folders[depth - 1]; sub(/kube-flannel/, "flannel", program); next }
    program ~ /^kube-(controller-manager|scheduler)$/ {
      if ($1 > latest[program]) { latest[program] = $1; current["rejected-" program] = file }
      if (/ [EW][0-9]+ .*(is forbidden: User \\?"system:(kube-|serviceaccount:kube-system:)|Unauthorized|x509: )/) count("rejected-" program)
      if (/([Ll]ease|lock|[Bb]inding).*denied (the )?request/) count("blocked-write")
    }
    program == "kube-apiserver" && /failing closed/ { count("blocked-write") }
    program == "kube-apiserver" && /unexpected ListAndWatch error/ { count("unreadable") }
    program ~ /^(kube-proxy|coredns|flannel)$/ && /Failed to watch/ { count("cannot-watch-" program) }
    END {
      for (key in new) {
        if (key ~ /^cannot-watch/ ? !old[key] : new[key] < 2) continue
        # A restart has helped if only the previous container was rejected.
        if (key in current && !has_new[key, current[key]]) continue
        line = last[key]
        sub(/^.*\.go:[0-9]+\] /, "", line)
        gsub(/\\/, "", line)
        print key, line
      }
    }'
}

# find_proxy_failure: prints why kube-proxy cannot reach the API. It stays Ready, and logs that rarely or never.
# A missing connection alone proves nothing: after an outage, kube-proxy waits up to a minute before it tries again.
find_proxy_failure() {
  local pid url sockets
  pid=$(pgrep -o -x kube-proxy) && sockets=$(ss -Hntp state established) || return 0
  # These two ports serve its metrics and its health.
  if awk -v owner="pid=$pid," 'index($0, owner) && $3 !~ /:102(49|56)$/ { found = 1 } END { exit !found }' <<< "$sockets"; then return 0; fi
  url=$(sed -n 's#^ *server: "\?\(https://[^" ]*\).*#\1#p' "/proc/$pid/root/var/lib/kube-proxy/kubeconfig.conf" 2> /dev/null) || return 0
  if [[ -z $url || $url = *$'\n'* ]]; then return 0; fi
  for _ in 1 2; do
    if curl --silent --insecure --max-time 4 --output /dev/null "$url/livez"; then return 0; fi
  done
  echo "it has no connection, and its server $url does not answer"
}
