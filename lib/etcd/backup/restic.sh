# shellcheck shell=sh

# in_turn ARGUMENT...: restic, once no other run is in its way. A run that was killed leaves its lock. `unlock` removes those of
# dead runs alone: at once where it can see that they are dead, else after half an hour.
in_turn() {
  tries=0
  while :; do
    restic --no-cache unlock > "$TMPDIR/unlock" 2>&1 || true
    if restic --no-cache "$@" 2> "$TMPDIR/why"; then
      cat "$TMPDIR/why" >&2
      return
    fi
    case $(cat "$TMPDIR/why") in
      *'already locked'*) [ "$tries" -lt 210 ] || fail "another run has the repository: $(cat "$TMPDIR/why")" ;;
      *) fail "$(cat "$TMPDIR/why")" ;;
    esac
    tries=$((tries + 1))
    sleep 10
  done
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
