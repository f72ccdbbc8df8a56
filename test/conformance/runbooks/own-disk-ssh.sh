#!/bin/bash
# ADDRESS COMMAND: runs it without a network, in namespaces where /etc, /opt, /run and /var are the folders of a stub host.
if [ ! -e "$LAB/power/$1" ]; then echo "ssh: connect to host $1: No route to host" >&2 && exit 255; fi
echo "$*" >> "$LAB/calls"
export ADDRESS=$1 DISK=$LAB/disks/$1
# shellcheck disable=SC2016 # this is for the inner shell
exec unshare --mount --net --pid --fork --mount-proc sh -ec '
  mount --bind /etc/alternatives "$DISK/etc/alternatives"
  for folder in opt run var etc; do mount --rbind "$DISK/$folder" "/$folder"; done
  exec sh -c "$1"' sh "$2"
