# The lines with which every script begins.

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

# Prints the comment at the head of the script. This comes first: help asks nobody, and needs no other program than sed.
help() {
  # Hosts get variables by their names.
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
  # is_known FILE: whether this script knows the format that its first line names. One without a number is the first.
  is_known() {
    local number
    number=$(sed -nE '1s/^format ([0-9]+)$/\1/p' "$1" 2> /dev/null || true)
    [ "${number:-1}" -le @format@ ]
  }
}

# The kubectl of the operator's machine, for a script that only looks.
kubectl() {
  read -ra kubectl <<< "${KVORUM_KUBECTL:-kubectl}"
  # shellcheck disable=SC2317 # not every script calls it
  kube() { "${kubectl[@]}" --request-timeout=15s "$@"; }
}
