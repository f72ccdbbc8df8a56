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

# Ends a check with no for a host whose machine is gone.
unless_lost() {
  status=0
  log_in "$1" || status=$?
  if [ "$status" != 0 ]; then
    is_host_lost "$1" "$status" "$work/check-errors-$1" || return "$status"
    echo 'no: it does not answer' && return
  fi
}

replace_machine() {
  local script
  script=$(cd "$(dirname "$0")/.." && pwd)/@script@
  tell '      %s needs a new machine. This deletes the old one, with its boot disk.' "$1"
  if ! ask_to_type "delete $1" "$(tell '      Type %s to continue:' "delete $1")" <&7; then
    tell '      The machine stays. Waiting until it is repaired, or until you run: %s' "$(quote_words "$script" --lost --replace "$1")"
    return
  fi
  changed=yes
  set_progress "$(tell 'its commands are running; see %s' "$log")"
  "$script" --lost --replace "$1" >> "$log" 2>&1 || give_up 20 "$(tell 'It failed: %s' "$(tail -n 5 "$log")")"
}
