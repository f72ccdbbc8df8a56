# --- the lock of a state

# The times at which commands that lock the state have started. It outlives a command only if that is killed.
locking=kvorum-locking.txt

note_locking() { printf '%(%s)T\n' -1 >> "$folder/$1/$locking"; }

# in_locked_stack ID ARGUMENT...: like in_stack, for a command that locks the state.
in_locked_stack() (
  # Terraform frees its lock after these signals.
  trap : INT TERM
  local status=0
  note_locking "$1"
  in_stack "$@" || status=$?
  ((status > 128)) || rm -f "$folder/$1/$locking"
  return "$status"
)

# free_own_lock: frees the lock that a killed run in this checkout has left on the current stack. lock_stacks has shown that this run has
# exited. Terraform tells nobody the ID of its lock, so the lock is recognized by its owner and its time.
free_own_lock() {
  local starts start answer lock owner time
  [ -e "$folder/$id/$locking" ] || return 0
  starts=$(< "$folder/$id/$locking")
  note_locking "$id"
  # This changes nothing, and describes the lock that is in its way.
  if ! answer=$(in_stack "$id" untaint -no-color -allow-missing terraform_data.kvorum 2>&1); then
    lock=$(awk '$1 == "ID:" { print $2; exit }' <<< "$answer")
    owner=$(awk '$1 == "Who:" { print $2; exit }' <<< "$answer")
    time=$(awk '$1 == "Created:" { print $2, substr($3, 1, 8); exit }' <<< "$answer")
    [ -n "$lock" ] || return 0
    for start in $starts; do
      [[ $owner = "$(id -un)@$(uname -n)" && ! $time < $(format_time "$start") && $time < $(format_time $((start + 60))) ]] || continue
      in_stack "$id" force-unlock -force "$lock" > /dev/null || fail "a killed run has left the lock $lock on $id, and it cannot be freed"
      echo "A killed run has left a lock on the state of $id. It is freed." >&2
      break
    done
  fi
  rm -f "$folder/$id/$locking"
}

format_time() { TZ=UTC printf '%(%F %T)T' "$1"; }
