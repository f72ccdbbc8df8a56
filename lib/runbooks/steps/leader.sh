# Moves the etcd leadership away from a host before its member stops.
hand_over() {
  # Move the leadership first, because an election would pause all writes.
  other=$(etcdctl member list -w simple | awk -F ', ' -v name="$host" '$2 == "started" && $3 != name && $6 != "true" @choice@')
  if [ -n "$other" ]; then (etcdctl move-leader "$other" 2>&1 || true) | grep -E 'transferred|no leader endpoint'; fi
}
