#!/usr/bin/env bash
# Runs a command while no other lab of the gate or the deep tier runs: two labs overload a small machine.
set -euo pipefail
lock=$KVORUM_JUDGES/lab.lock
flock --nonblock "$lock" true || echo 'Waiting for another .ci/deep or .ci/run lab to end.'
exec flock --close "$lock" "$@"
