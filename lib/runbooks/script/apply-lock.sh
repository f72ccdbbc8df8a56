# --- the lock of `kvorum apply`

# hold_apply_lock OWNER: runs on a master. The timeout frees the lock when the operator's machine has gone without closing the connection.
hold_apply_lock() {
  take_lock /run/kvorum-apply.lock "$1" 5 || { echo "busy $(cat /run/kvorum-apply.lock)" && return; }
  echo held
  while read -r -t 300 _; do :; done
}

# keep_apply_lock ADDRESS: prints the master's answer, and keeps the connection until its standard input ends. The caller sets
# options of ssh in `lock_options`.
keep_apply_lock() {
  local in_time=()
  {
    printf '%s\n' "$(declare -f hold_apply_lock take_lock)" "hold_apply_lock $(printf %q "$$ $HOSTNAME"); exit"
    while read -r -t 30 _ || (($? > 128)); do echo; done
  } | {
    # shellcheck disable=SC2016 # this is for the host's shell
    run_ssh "$1" 'if [ "$(id -u)" = 0 ]; then exec bash -s; else exec sudo -n bash -s; fi' ${lock_options[@]+"${lock_options[@]}"} || true
    echo unreachable
  }
}

# lock_like_apply ADDRESS...: keeps other runs of apply.sh and `kvorum apply` away, from any machine, for as long as this script or one of
# its commands runs. Sets `locked` to the masters that have answered. `kvorum apply` takes the locks itself.
lock_like_apply() {
  local at pipes connection answer pid machine
  locked=$*
  [[ -z ${KVORUM_RUN_FOLDER-} && $# != 0 ]] || return 0
  locked='' pipes=$(mktemp -d)
  # Of two runs that start together, the first master decides which one goes on.
  for at in $(printf '%s\n' "$@" | LC_ALL=C sort -u); do
    mkfifo "$pipes/$at"
    exec {connection}> >(exec > "$pipes/$at" 2> /dev/null 9>&- && keep_apply_lock "$at")
    read -r -t "$(answer_limit 60)" answer pid machine < "$pipes/$at" || answer=unreachable
    if [ "$answer" = held ]; then locked+=" $at" && continue; fi
    exec {connection}>&-
    [ "$answer" = busy ] || continue
    rm -r "$pipes"
    fail "another apply.sh or \`kvorum apply\` is running: process $pid on $machine has locked $at. Nothing was changed"
  done
  rm -r "$pipes"
}
