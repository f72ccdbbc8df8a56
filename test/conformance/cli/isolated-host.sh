#!/bin/bash
# A mock of ssh. It runs the command in new namespaces, in which $MASTERS/ADDRESS has the host's own folders.
set -eu
host=$MASTERS/${*: -2:1}
[ -d "$host" ] || { echo "ssh: connect to host ${host##*/} port 22: No route to host" >&2 && exit 255; }
[ $$ = 1 ] || exec unshare --mount --net --pid --fork --kill-child --mount-proc "$0" "$@"
for path in etc run var/lib var/log usr/local; do mount --bind "$host/$path" "/$path"; done
cd "$host"
# shellcheck disable=SC1091 # a test's mounts and processes
[ ! -e boot ] || . ./boot
echo 'member of a banner'
bash -c "${*: -1}"
