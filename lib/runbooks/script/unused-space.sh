# A new etcd member copies the whole database file, with its unused space, and may time out on a large one.

measure() {
  # unused_space SIZE USED: for a large database that is mostly unused, its size in MB and the unused percentage. The arguments are bytes.
  unused_space() {
    if [ "$1" -ge $((512 * 1048576)) ] && [ $(($2 * 2)) -lt "$1" ]; then echo "$(($1 / 1048576)) $((($1 - $2) * 100 / $1))"; fi
  }
}

# If etcd does not answer, the steps report it.
warn() {
  unused=$(on serving 2> /dev/null << 'HOST' || true
# @measure@
status=$(etcdctl endpoint status -w json)
if [[ $status =~ \"dbSize\":([0-9]+).*\"dbSizeInUse\":([0-9]+) ]]; then unused_space "${BASH_REMATCH[1]}" "${BASH_REMATCH[2]}"; fi
HOST
  )
  if [ -n "$unused" ]; then
    tell 'warning: the etcd database has %s MB, and %s percent of it is unused. A new member copies all of it, and may time out. To shrink it first, stop this script and run %s. While a master is lost, run "etcdctl defrag" on one member at a time instead: it pauses that member.' \
      "${unused% *}" "${unused#* }" "$(runbook_command free-space)" >&2
  fi
}
