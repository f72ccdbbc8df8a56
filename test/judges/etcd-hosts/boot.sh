#!/bin/bash
# Boots a host: a folder is its disk, and it has its own network, processes and mounts. It runs in the machine of the operator.
#
#   boot.sh FOLDER NAME ADDRESS PREFIX
set -eu
disk=$1/$2
link=p${3##*.}
# No command substitution in this line: its process would be a child of $parent, too, and be taken for the host.
setsid unshare --mount --net --pid --uts --fork --mount-proc --kill-child "${0%/*}/host.sh" "$disk" "$2" \
  < /dev/null > "$disk/console" 2>&1 &
parent=$!
trap 'kill -9 "$parent"' EXIT
# Its first process is there a moment later, and the cable of an earlier machine may be there a moment longer.
until pid=$(pgrep -P "$parent") && ip link add "$link" type veth peer name eth0 netns "$pid" 2> /dev/null; do
  kill -0 "$parent"
  sleep 0.01
done
ip link set "$link" master br0
ip link set "$link" up
nsenter -t "$pid" -n sh -c "ip link set lo up && ip link set eth0 up && ip addr add $3/$4 dev eth0"
echo "$pid" > "$disk/pid"
echo "$pid" > "$1/at-$3"
trap - EXIT
