# The lines with which every script begins.
#
# Locks track prepare-hypervisor.sh, which includes `requirements`: any edit inside it becomes a task in users' plans.

requirements() {
  if [ "${BASH_VERSINFO[0]}${BASH_VERSINFO[1]}" -lt 44 ]; then
    echo 'bash 4.4 or later is needed' >&2
    exit @code@
  fi
  set -euo pipefail
  shopt -s inherit_errexit
  # Programs speak English, whatever the operator does.
  # shellcheck disable=SC2034
  language=${LC_ALL:-${LC_MESSAGES:-${LANG-}}}
  export LC_ALL=C
  umask 077
}

# Prints the script's header comment. It comes first, so that --help contacts no host and needs only sed.
help() {
  # Variables that are only sent to hosts look unused.
  # shellcheck disable=SC2034
  for word; do
    case $word in
      -h | --help)
        sed -n '2,/^$/s/^# \{0,1\}//p' "$0"
        exit 0
        ;;
    esac
  done
}

is_known() {
  # is_known FILE: whether this script supports the format version in the file's first line. The default is 1.
  is_known() {
    local number
    number=$(sed -nE '1s/^format ([0-9]+)$/\1/p' "$1" 2> /dev/null || true)
    [ "${number:-1}" -le @format@ ]
  }
}

is_unfinished() {
  # is_unfinished JOURNAL: whether a run has begun a change, and no run has finished since.
  is_unfinished() { awk '/^END / { open = 0 } $2 == "begins" && $3 !~ /@harmless_ids@/ { open = 1 } END { exit !open }' "$1" 2> /dev/null; }
}

# The operator's kubectl, for a read-only script.
kubectl() {
  read -ra kubectl <<< "${KVORUM_KUBECTL:-kubectl}"
  # shellcheck disable=SC2317 # not every script calls it
  kube() { "${kubectl[@]}" --request-timeout=15s "$@"; }
}
