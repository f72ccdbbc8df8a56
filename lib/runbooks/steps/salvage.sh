# The data of the surviving master is saved in a snapshot
is_salvage() {
  on "$1" << 'HOST'
if [ -e "$restored" ] || [ -e @data_dir@/restored-"$identity" ]; then echo yes && return; fi
# A canceled restore leaves a snapshot.db too, with older data.
if [ -e /var/lib/kvorum/snapshot.db ] && [ -e "/var/lib/kvorum/salvage/$identity" ]; then echo yes; else echo no; fi
HOST
}
do_salvage() {
  on "$1" << 'HOST'
umask 077
folder=/var/lib/kvorum/salvage pid=''
trap 'if [ -n "$pid" ]; then kill -9 "$pid" 2> /dev/null || true; fi; rm -rf "$folder/data" "$folder"/etcd.db*' EXIT
# @fail@
fail_if_full() {
  if ! grep -qi 'no space left' <<< "$1" && [ "$(df -Pk /var/lib/kvorum | awk 'END { print $4 }')" -gt 1024 ]; then return; fi
  fail "the disk of /var/lib/kvorum is full. Free $(($(du -sm @data_dir@/member | cut -f1) * 2)) MB there, for example with journalctl --vacuum-size=100M. Delete nothing in @data_dir@/member"
}
write() { output=$("$@" 2>&1) || { fail_if_full "$output" && fail "$output"; }; }
fail_with_etcd_error() {
  error=$(grep -a -m 1 '^panic' "$folder/log" || grep -a -m 1 -E '"level":"(fatal|panic)"' "$folder/log" || tail -n 1 "$folder/log")
  error=${error%%,\"stacktrace\"*}
  echo "$error"
  fail_if_full "$error"
  write touch "$folder/unreadable"
  fail "the temporary etcd $1: $error (its log is $folder/log)"
}
rm -rf "$folder"
write mkdir -p "$folder/data"
if [ "$database" = yes ]; then
  write cp @data_dir@/member/snap/db "$folder/etcd.db"
  # A snapshot is a database file followed by its hash.
  hash=$(sha256sum < "$folder/etcd.db" | cut -c1-64 | sed 's/../\\x&/g')
  printf '%b' "$hash" >> "$folder/etcd.db"
else
  # Another etcd on these ports would answer with other data.
  for port in 23790 23791; do
    if (: < "/dev/tcp/127.0.0.1/$port") 2> /dev/null; then
      fail "port $port is in use, and the temporary etcd needs it. Stop the process that ss -ltnp shows for it"
    fi
  done
  write cp -a @data_dir@/member "$folder/data/"
  # This copy drops the lost members. It listens on loopback, and requires a client certificate.
  etcd --data-dir="$folder/data" --force-new-cluster --listen-peer-urls=http://127.0.0.1:23791 \
    --listen-client-urls=https://127.0.0.1:23790 --advertise-client-urls=https://127.0.0.1:23790 --client-cert-auth \
    --trusted-ca-file="$ETCDCTL_CACERT" --cert-file=@pki@/server.crt --key-file=@pki@/server.key > "$folder/log" 2>&1 &
  pid=$! start_seconds=$((${given_seconds:-0} > 600 ? given_seconds : 600))
  deadline=$((SECONDS + start_seconds))
  export ETCDCTL_ENDPOINTS=https://127.0.0.1:23790
  until error=$({ etcdctl get kvorum && ETCDCTL_COMMAND_TIMEOUT=540s etcdctl snapshot save "$folder/etcd.db"; } 2>&1); do
    if ! kill -0 "$pid" 2> /dev/null; then pid='' && fail_with_etcd_error 'has exited'; fi
    fail_if_full "$error"
    if [ "$SECONDS" -gt "$deadline" ]; then fail_with_etcd_error "has not answered for $start_seconds seconds"; fi
    sleep 0.2
  done
fi
mv "$folder/etcd.db" /var/lib/kvorum/snapshot.db
touch "$folder/$identity"
HOST
}

# Offers the database file if etcd cannot start with the data.
fallback_salvage() {
  on "$1" <<< 'test -e /var/lib/kvorum/salvage/unreadable' 2>> "$log" || return 1
  say "      $reason"
  tell '      The recovery can use the database file instead. The last writes may then be missing: those that etcd had logged, but not yet applied. The original data is kept.'
  confirm database
  database=yes again=yes
  # @warn_of_loss@
}

warn_of_loss() {
  if [ "$database" = yes ]; then
    tell 'Warning: the data comes from the database file. The last writes may be missing.' >> "$work/at-the-end"
  fi
}
