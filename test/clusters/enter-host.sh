#!/bin/bash
# Stands in for ssh, for programs that give their Ignition hosts no user.
# usage: enter-host.sh HOSTS_FOLDER ADDRESS COMMAND
file=$(grep -lFx -- "$2" "$1"/*/address 2> /dev/null)
pid=$(cat "${file%/*}/pid" 2> /dev/null)
if [ -z "$file" ] || ! readlink "/proc/$pid/ns/mnt" > /dev/null 2>&1; then
  echo "no route to $2" >&2
  exit 255
fi
(
  # As with ssh, files that are open here are not open there.
  for fd in /proc/self/fd/*; do
    if [ "${fd##*/}" -gt 2 ]; then eval "exec ${fd##*/}>&-"; fi
  done
  exec nsenter --target="$pid" --all --root --wd \
    env -i HOME=/root PATH=/opt/bin:/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin sh -c "$3"
)
