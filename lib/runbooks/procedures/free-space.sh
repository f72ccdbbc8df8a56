# The etcd history is compacted
is_compact() {
  # Once in a run is enough: expiring leases keep adding revisions. `step` sets the variable.
  if [ -n "$acted" ]; then echo yes && return; fi
  on serving << 'HOST'
alarms=$(etcdctl alarm list)
if [ -z "$alarms" ]; then echo yes && return; fi
revision=$(etcdctl endpoint status -w fields | sed -n 's/^"Revision" : //p')
output=$(etcdctl get kvorum --rev=$((revision - 1)) 2>&1 || true)
case $output in *compacted*) echo yes ;; *) echo no ;; esac
HOST
}
do_compact() {
  on serving << 'HOST'
revision=$(etcdctl endpoint status -w fields | sed -n 's/^"Revision" : //p')
ETCDCTL_COMMAND_TIMEOUT=50s etcdctl compact --physical "$revision"
HOST
}

# The etcd database on the host is defragmented
is_defragment() {
  on "$1" << 'HOST'
status=$(etcdctl endpoint status -w json)
size=$(sed 's/.*"dbSize":\([0-9]*\).*/\1/' <<< "$status")
used=$(sed 's/.*"dbSizeInUse":\([0-9]*\).*/\1/' <<< "$status")
# The quota includes unused space, so during NOSPACE even a few percent matter. A database below 10 MB is not worth the pause.
case $(etcdctl alarm list) in *NOSPACE*) percent=98 ;; *) percent=90 ;; esac
if [ "$size" -lt 10000000 ] || [ $((used * 100)) -gt $((size * percent)) ]; then echo yes; else echo "no: $used of $size bytes are used"; fi
HOST
}
do_defragment() {
  on "$1" << 'HOST'
# @hand_over@
ETCDCTL_COMMAND_TIMEOUT=120s etcdctl defrag
HOST
}

# etcd accepts writes
is_disarm() {
  on serving << 'HOST'
alarms=$(etcdctl alarm list)
case $alarms in
  '') ;;
  *CORRUPT*) echo 'no: the data of a member differ (alarm CORRUPT). Replace that master' && return ;;
  *) echo 'no: the alarm NOSPACE is on. If it comes back, the data are too large: delete what fills etcd and run this again, or raise --quota-backend-bytes' && return ;;
esac
# Health checks pass even if the database is full, so try a write.
etcdctl put kvorum/write-test ok > /dev/null
etcdctl del kvorum/write-test > /dev/null
echo yes
HOST
}
do_disarm() {
  on serving << 'HOST'
# `alarm disarm` clears all alarms, and a corrupt member would serve its data again.
alarms=$(etcdctl alarm list)
case $alarms in *CORRUPT*) echo 'the etcd CORRUPT alarm is active: replace that master' >&2 && exit 1 ;; esac
etcdctl alarm disarm
HOST
}
