# etcd has no quorum
is_no_majority() {
  # Check the masters first: an isolated arbiter also has no quorum, but its data is outdated.
  if serving > /dev/null; then echo "no: etcd accepts writes, so use back-up.sh" && return; fi
  on "$1" << 'HOST'
if serves "$address"; then echo "no: etcd takes writes"; else echo yes; fi
HOST
}

# etcd is stopped
is_stop_arbiter() {
  recent_backup=$(find "$backups" -path '*/arbiter-*/etcd.db' -mmin -60)
  if [ -n "$recent_backup" ]; then echo yes && return; fi
  on "$1" << 'HOST'
if [ -n "${restored-}" ] && [ -e "$restored" ]; then echo yes && return; fi
if runs_etcd; then echo no; else echo yes; fi
HOST
}
do_stop_arbiter() {
  on "$1" << 'HOST'
# @prepare_stop@
stop_static_pods etcd
HOST
}

# The arbiter data is saved in a snapshot
is_salvage_arbiter() {
  recent_backup=$(find "$backups" -path '*/arbiter-*/etcd.db' -mmin -60)
  if [ -n "$recent_backup" ]; then echo yes && return; fi
  on "$1" << 'HOST'
recent_snapshot=$(find /var/lib/kvorum/snapshot.db -mmin -60 2> /dev/null || true)
answer test -n "$recent_snapshot"
HOST
}

# The snapshot is on your machine
is_keep_snapshot() {
  recent_backup=$(find "$backups" -path '*/arbiter-*/etcd.db' -mmin -60)
  if [ -n "$recent_backup" ]; then echo yes && return; fi
  echo no
}
do_keep_snapshot() {
  mkdir -p "$backups/new"
  fetch "$1" /var/lib/kvorum/snapshot.db "$backups/new/etcd.db"
  checksum=$(on "$1" << 'HOST'
cksum < /var/lib/kvorum/snapshot.db
HOST
  )
  if [ "$(cksum < "$backups/new/etcd.db")" != "$checksum" ]; then echo 'the checksum of the copy does not match the original' && return 1; fi
  echo format @format@ > "$backups/new/format"
  mv "$backups/new" "$backups/arbiter-$(date -u +%Y%m%dT%H%M%S)"
  on "$1" << 'HOST'
rm /var/lib/kvorum/snapshot.db
HOST
}

# etcd on the arbiter is running again
is_start_arbiter() {
  on "$1" << 'HOST'
if runs_etcd; then echo yes; else echo no; fi
HOST
}
