# shellcheck shell=bash
# The environment of the gate and the deep tier. Source it in the root of the checkout.

# A CI machine may have no HOME, or one that cannot be written.
HOME=${HOME:-$(getent passwd "$(id -u)" | cut -d: -f6)}
mkdir -p "$HOME" 2> /dev/null && [ -w "$HOME" ] || HOME=${TMPDIR:-/tmp}/kvorum-home-$(id -u)
KVORUM_SHARED=$(realpath -m "${KVORUM_SHARED:-../shared}")
KVORUM_JUDGES=$(realpath -m "${KVORUM_JUDGES:-${XDG_CACHE_HOME:-$HOME/.cache}/kvorum-judges}")
mkdir -p "$HOME" "$KVORUM_JUDGES"
export HOME KVORUM_SHARED KVORUM_JUDGES
export CI=true                     # jest writes no snapshots
export KVORUM_CONFORMANCE=required # a suite fails if something that it needs is missing
