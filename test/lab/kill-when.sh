#!/usr/bin/env bash
# kill-when.sh CONDITION COMMAND: runs a command, and kills it with its children once the condition succeeds.
# It fails if the command ends before that.
set -eu
setsid bash -c "$2" &
until eval "$1"; do
  kill -0 $! 2> /dev/null || { echo "the command ended before: $1" >&2 && exit 1; }
  sleep 0.1
done
kill -KILL -- -$!
