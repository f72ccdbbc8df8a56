#!/usr/bin/env bash
# serial-ssh.sh LOG ADDRESS COMMAND: ssh, with one connection at a time. It logs the address, and when the connection began and ended.
exec 9>> "$1"
flock 9
begin=$EPOCHREALTIME
ssh "${@:2}"
status=$?
echo "$2 $begin $EPOCHREALTIME" >&9
exit "$status"
