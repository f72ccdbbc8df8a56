#!/bin/bash
# check-health.sh watch | fail: tells keepalived, through a file, whether haproxy on this host has a healthy API server.
set -euo pipefail
port=@port@ file=@file@

# report 0|1: keepalived takes a missing or empty file for 0, which is healthy, so the file is never truncated.
report() { echo "$1" 1<> "$file"; }

# A host may lack curl, and bash may be built without /dev/tcp.
request() {
  local status=
  if command -v curl > /dev/null; then
    curl -q -fsS -o /dev/null --noproxy '*' --max-time 1 "http://127.0.0.1:$port/healthz"
    return
  fi
  { printf 'GET /healthz HTTP/1.0\r\n\r\n' >&0 && read -r -t 1 _ status _; } <> "/dev/tcp/127.0.0.1/$port"
  [ "$status" = 200 ] || { echo "HTTP status: ${status:-none}" && return 1; }
}

mkdir -p "${file%/*}"
report 1
[ "$1" = watch ] || exit 0

# Two equal results in a row change the state.
state=-1 previous=-1
while true; do
  result=0
  error=$(request 2>&1) || result=1
  if ((result == previous && result != state)); then
    state=$result
    report "$state"
    if ((state == 0)); then echo 'haproxy is healthy'; else echo "haproxy is not healthy: $error"; fi
  fi
  previous=$result
  sleep 1
done
