# The etcd member has a raft snapshot
is_raft_snapshot() {
  on "$1" << 'HOST'
# @has_raft_snapshot@
answer has_raft_snapshot
HOST
}
do_raft_snapshot() {
  on "$1" << 'HOST'
# @has_raft_snapshot@
# etcd writes one after --snapshot-count log entries. Deleting a key that does not exist adds an entry, and changes no data.
key=$(printf kvorum-no-such-key | base64) deadline=$((SECONDS + (${given_seconds:-0} > 600 ? given_seconds : 600)))
until has_raft_snapshot; do
  if [ "$SECONDS" -gt "$deadline" ]; then echo 'etcd has written no raft snapshot: lower its --snapshot-count' && exit 1; fi
  curl --silent --show-error --fail --fail-early --max-time 10 --cacert "$ETCDCTL_CACERT" --cert "$ETCDCTL_CERT" --key "$ETCDCTL_KEY" \
    --data "{\"key\":\"$key\"}" "$ETCDCTL_ENDPOINTS/v3/kv/deleterange?[1-500]" > /dev/null
done
HOST
}

define_has_raft_snapshot() {
  # The files are named TERM-INDEX.snap, in hex. The one that a restore writes is at the start of the log, and does not count.
  has_raft_snapshot() {
    for file in @data_dir@/member/snap/*.snap; do
      if [[ $file =~ -([0-9a-f]{16})\.snap$ ]] && ((16#${BASH_REMATCH[1]} > 100)); then return; fi
    done
    return 1
  }
}
