# How every generated script fails, prompts, locks and reports progress. A script includes only the functions that it calls.

fail() {
  echo "@prefix@$*" >&2
  exit @code@
}

# read_answer PROMPT: reads a line into `reply`. Fails at the end of the input.
read_answer() {
  local status=0
  reply=''
  printf '%s ' "$1"
  read -r reply || status=$?
  # Only a terminal echoes the line break.
  if [ ! -t 0 ] || [ "$status" != 0 ]; then echo; fi
  [ "$status" = 0 ] || [ -n "$reply" ]
}

# ask_yes_no QUESTION
ask_yes_no() {
  local reply
  read_answer "$1 [y/N]" && [[ $reply = [yY]* ]]
}

# ask_to_type WORD [TRANSLATED_PROMPT]: the confirmation for what cannot be undone.
ask_to_type() {
  local reply
  read_answer "${2:-Type $1 to continue:}" && [ "$reply" = "$1" ]
}

# take_lock PATH OWNER [SECONDS_TO_WAIT]: locks a file, or a FOLDER/, for as long as any process has descriptor 9 open.
# Returns 1 if it is locked already, and 2 if it cannot be opened. Hosts also run it in `sh -c`, so it has no single quotes.
take_lock() {
  case $1 in */) exec 9< "$1" ;; *) exec 9>> "$1" ;; esac || return 2
  if command -v flock > /dev/null; then
    if [ -n "${3-}" ]; then flock -w "$3" 9; else flock -n 9; fi || return 1
  else
    perl -MFcntl=:flock -e "flock(STDIN, LOCK_EX | LOCK_NB) or exit 1" <&9 || return 1
  fi
  [ -d "$1" ] || echo "$2" > "$1" || true
}

# with_progress SUBJECT COMMAND...: runs the command in this shell, and meanwhile calls `print_progress SUBJECT SECONDS` every
# 15 seconds. Of nested calls, only the outermost reports.
with_progress() {
  # The command sees these variables, so their names are unusual.
  local progress_status progress_is_nested=${reports_progress-}
  local reports_progress=yes
  if [ -n "$progress_is_nested" ]; then
    "${@:2}"
    return
  fi
  {
    "${@:2}"
    progress_status=$?
    end_progress
  } 6> >(repeat_progress "$1" <&0 9>&- &)
  return "$progress_status"
}

# repeat_progress SUBJECT: ends at its first line of input, or with the script. It is detached, so `wait` ignores it.
repeat_progress() {
  local seconds=0 interval=${KVORUM_PROGRESS_SECONDS:-15}
  until read -rt "$interval" _; do
    if [ $? -le 128 ] || ! kill -0 $$ 2> /dev/null; then return; fi
    seconds=$((seconds + interval))
    print_progress "$1" "$seconds" || true
  done
}

# The subshell takes the SIGPIPE if a signal has already ended repeat_progress.
end_progress() {
  (echo >&6) 2> /dev/null || true
}

print_progress() {
  echo "      waiting for $1 ($2 s)"
}

# runbook_command NAME [FOLDER]: the command that starts a runbook. `kvorum` sets KVORUM_RUN.
runbook_command() {
  if [[ $1 = status && ${KVORUM_RUN-} = *' run' ]]; then echo "${KVORUM_RUN% run} status" && return; fi
  if [ -n "${KVORUM_RUN-}" ]; then echo "$KVORUM_RUN $1"; else echo "${2:-.}/$1.sh"; fi
}

# show_path TEXT: a path as a message may quote it. One that does not exist may be a secret that was given in its place.
show_path() {
  local LC_ALL=C form='@path_form@'
  if [[ -e $1 || ($1 != *[[:cntrl:]]* && $1 =~ $form) ]]; then printf %s "$1"; else printf %s '@hidden@'; fi
}

# shorten_errors: cuts whole words out of the middle of each long line. Its start says what has failed, and Go puts the cause at its end.
shorten_errors() {
  awk 'length($0) > 620 {
    head = substr($0, 1, 301); tail = substr($0, length($0) - 300)
    sub(/ [^ ]*$/, "", head); sub(/^[^ ]* /, "", tail)
    $0 = head " [...] " tail
  } { print }'
}

# Requests to the cluster must not use the proxy of a host's login, and kubeadm would copy it into static Pods.
ignore_login_proxy() {
  export -n {http,https,ftp,all,no}_proxy {HTTP,HTTPS,FTP,ALL,NO}_PROXY
}

# with_login_proxy COMMAND...: gives the login's proxy back to a command that needs servers outside the cluster, such as apt-get.
with_login_proxy() {
  (export {http,https,ftp,all,no}_proxy {HTTP,HTTPS,FTP,ALL,NO}_PROXY && "$@")
}

# is_same_ca PEM PEM: whether two certificates are of one CA. A renewed one has the old key, which only openssl can tell.
is_same_ca() {
  local key
  if [ "${1//[[:space:]]/}" = "${2//[[:space:]]/}" ]; then return 0; fi
  key=$(openssl x509 -noout -pubkey <<< "$1" 2> /dev/null) && [ "$key" = "$(openssl x509 -noout -pubkey <<< "$2" 2> /dev/null)" ]
}

# finish_packages: completes an installation that was interrupted while dpkg unpacked. apt neither unpacks a package again, nor
# adds a missing dependency while it is asked for other packages. The script must define `run_apt`.
finish_packages() {
  local damaged folder
  mapfile -t damaged < <(dpkg-query --show --showformat '${db:Status-Eflag} ${binary:Package}\n' | sed -n 's/^reinstreq //p')
  if [ ${#damaged[@]} != 0 ]; then
    folder=$(mktemp -d)
    (
      trap 'rm -r "$folder"' EXIT
      cd "$folder" && run_apt download "${damaged[@]}" && dpkg --unpack ./*.deb
    ) || return
  fi
  run_apt install --no-install-recommends --no-remove --fix-broken
}
