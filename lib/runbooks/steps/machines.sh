# The machine is up and reachable
is_provide_machine() {
  on "$1" << 'HOST'
why=$(describe_wrong_host; newer_state)
if [ -n "$why" ]; then echo "no: ${why%%$'\n'*}. If the host is no longer in use, wipe it first" && return; fi
# The kernel remounts a failing disk read-only.
for place in /var/lib/etcd /var/lib; do
  if [ -e "$place" ] && [ ! -w "$place" ]; then echo "no: $place is read-only because its disk has failed. Replace the disk or the machine" && return; fi
done
# @is_ready@
HOST
}
