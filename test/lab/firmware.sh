#!/bin/sh
# firmware.sh COMMAND...: runs the command that boots a host, and powers the host on again if it reboots.
# Run it in the host's folder.
"$@"
# The kernel reports a reboot in a PID namespace as SIGHUP, and a power-off as SIGINT.
[ $? = 129 ] || exit 0
lab=${PWD%/hosts/*}
KVORUM_LAB_DISKS=${lab%/*} KVORUM_LAB=${lab##*/} exec "$(dirname "$0")/lab.sh" on "${PWD##*/}"
