# shellcheck shell=sh

# are_locks_abandoned: whether there are locks, and all are older than half an hour. A live run replaces its lock every five minutes.
are_locks_abandoned() {
  locks=$(restic --no-cache --no-lock list locks) && [ -n "$locks" ] || return 1
  for lock in $locks; do
    made=$(restic --no-cache --no-lock cat lock "$lock" | sed -n 's/.*"time": *"\(.\{10\}\)T\(.\{8\}\)[.0-9]*\([^"]*\)".*/\1 \2 \3/p')
    [ -n "$made" ] || continue
    # An offset has the opposite sign in TZ.
    seconds=$(TZ=UTC$(echo "${made##* }" | sed y/Z+-/0-+/) date -d "${made% *}" +%s) || return 1
    [ $(($(date +%s) - seconds)) -gt 1800 ] || return 1
  done
  [ "$(restic --no-cache --no-lock list locks)" = "$locks" ]
}

# in_turn ARGUMENT...: restic, once no other run is in its way. A run that was killed leaves its lock. `unlock` alone is not safe: it
# also removes the live lock of a process that it cannot see, if the host names are equal, as they can be with hostNetwork.
in_turn() {
  tries=0
  until restic --no-cache "$@" 2> "$TMPDIR/why"; do
    grep -q 'already locked' "$TMPDIR/why" || fail "$(cat "$TMPDIR/why")"
    tries=$((tries + 1))
    [ "$tries" -le 210 ] || fail "another run has the repository: $(cat "$TMPDIR/why")"
    if are_locks_abandoned; then
      restic --no-cache unlock
      # If a run has begun just now and lost its lock, it has finished by then, or has written the next one.
      sleep 330
    else
      sleep 10
    fi
  done
  cat "$TMPDIR/why" >&2
}

# The root file system is read-only: no cache, and temporary files go elsewhere.
backup() {
  if ! restic --no-cache --no-lock cat config > "$TMPDIR/config" 2> "$TMPDIR/why"; then
    # A place that has a repository is refused: then the first answer says what is wrong.
    restic --no-cache init > "$TMPDIR/init" 2>&1 ||
      fail "the repository cannot be opened: $(cat "$TMPDIR/why" "$TMPDIR/init")"
    echo "etcd-backup: there was no repository, a new one was made"
  fi
  read_owner_file "$TMPDIR"
  # The owner is in the host name, because a neighbor with an earlier release prunes everything whose host is the label.
  host=$LABEL/$CLUSTER/${identity:-unknown}
  in_turn backup --tag=etcd-backup --tag="address=${address:--}" --host="$host" "$FOLDER"
}

forget() {
  # The backup's own lock would block it.
  ! grep -q 'Remove(<lock/.*) failed' "$TMPDIR/why" || fail "the copy is stored, but retention needs the right to delete"
  set -- --keep-last="$KEEP"
  [ "$KEEP_DAYS" = 0 ] || set -- "$@" --keep-within="${KEEP_DAYS}d"
  in_turn forget --prune --tag=etcd-backup --host="$host" --group-by=host "$@"
}

restore() {
  export TZ=UTC
  in_turn snapshots --compact --tag=etcd-backup > "$TMPDIR/snapshots"
  parse_restic_snapshots "$LABEL" < "$TMPDIR/snapshots" > "$TMPDIR/copies"
  copy=$(choose_copy "$TMPDIR/copies")
  in_turn restore "$copy" --target="$FOLDER"
}
