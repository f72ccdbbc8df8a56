# shellcheck shell=bash
# bash reads this file through BASH_ENV before status.sh. It records or replays each SSH connection, as files in $CONNECTIONS.

BASH_ENV=$STUBS/../../stub-shell.sh
# shellcheck source=/dev/null
. "$BASH_ENV"

# status.sh starts ssh through `timeout`. A function sees which part of the script is asking, and names the connection after it.
timeout() {
  if [ "$2" != "$KVORUM_SSH" ]; then
    command timeout "$@"
    return
  fi
  local caller file status=0
  for caller in "${FUNCNAME[@]}"; do
    case $caller in timeout | run_ssh | remote | on | ask_host | with_functions) ;; *) break ;; esac
  done
  file="$CONNECTIONS/$3 $caller"
  while [ -e "$file.in" ]; do file+=' again'; done
  cat > "$file.in"
  if [ -n "$IS_RECORDING" ]; then
    command timeout "$@" < "$file.in" > "$file.out" 2> "$file.err" || status=$?
    echo "$status" > "$file.status"
  fi
  echo "$4" >> "$file.in"
  # The test notices a connection that was not recorded, by the digest of the requests.
  read -r status < "$file.status" || return 255
  cat "$file.out"
  if [ -s "$file.err" ]; then cat "$file.err" >&2; fi
  return "$status"
}
