# Another member leads etcd before something stops on a host.
hand_over() {
  # Another member leads from here on: an election would stop all writes.
  other=$(etcdctl member list -w simple | awk -F ', ' -v name="$host" '$2 == "started" && $3 != name && $6 != "true" @choice@')
  if [ -n "$other" ]; then (etcdctl move-leader "$other" 2>&1 || true) | grep -E 'transferred|no leader endpoint'; fi
}
