#!/usr/bin/env bash
# paired-virsh.sh TEST_PID LAB_FOLDER ENTER ARGUMENT...: a virsh that also shuts down and starts the domain's host in the lab.
test_pid=$1 folder=$2 enter=$3
shift 3
host=${5#lab-}
export KVORUM_LAB=${folder##*/} KVORUM_LAB_DISKS=${folder%/*}
# Commands on the lab's network do not see the machine's cgroups.
lab() { nsenter --target="$test_pid" --mount --net "$(dirname "$0")/../../lab/lab.sh" "$1" "$host" "${@:2}"; }

case $4 in
  shutdown)
    pid=$(cat "$folder/hosts/$host/pid")
    lab exec 'systemctl poweroff'
    while [ -n "$pid" ] && [ -e "/proc/$pid/ns/mnt" ]; do sleep 0.2; done
    lab off
    ;;
  start) lab on ;;
esac >&2
exec "$enter" virsh "${@/#shutdown/destroy}"
