# --- SSH

# Every script and command logs in through these functions.
read -ra ssh <<< "${KVORUM_SSH:-ssh}"
ssh[0]=${ssh[0]:-ssh}
# Any other command, and a script that is given by its path alone, gets only an address and a command to run.
is_openssh=''
if [ "${ssh[0]##*/}" = ssh ]; then is_openssh=yes; fi
if [[ ${ssh[*]} = */ssh && -f ${ssh[*]} ]] && read -rn 2 magic < "${ssh[*]}" && [ "$magic" = '#!' ]; then is_openssh=''; fi
connect_seconds=15 ssh_batch=yes logins='' has_routes='' output_mark='--- kvorum ---'
# By default, the sshd of a jump host drops connections once more than 10 are logging in.
# shellcheck disable=SC2034 # not every script works on many hosts
MAX_PARALLEL=10

# at_least SECONDS: a time limit, unless KVORUM_WAIT allows more. `kvorum apply --wait` sets that variable.
at_least() { if [[ ${KVORUM_WAIT-} =~ ^[1-9][0-9]{0,8}$ ]] && ((KVORUM_WAIT > $1)); then echo "$KVORUM_WAIT"; else echo "$1"; fi; }
# answer_limit SECONDS: the same for the answer to one question, but at most ten minutes: a hung host must not stall everything.
answer_limit() { if (($(at_least "$1") > 600)); then echo 600; else at_least "$1"; fi; }
# A hung host accepts a command and never answers. Callers empty this for work that may take long.
in_time=(timeout 60)
if [ -n "${KVORUM_WAIT-}" ]; then in_time=(timeout "$(answer_limit 60)"); fi

# macOS has no `timeout`. Like that program, this ends the command's whole process group, and returns 124.
if ! command -v timeout > /dev/null; then
  # shellcheck disable=SC2317 # it is called through in_time
  timeout() {
    {
      (
        set -m
        "${@:2}" <&0 >&3 3>&- &
        set +em
        exec 2> /dev/null
        echo $!
        wait $!
        echo $?
      ) | (
        read -r pid
        trap 'kill -KILL -- "-$pid" "$pid" 2> /dev/null || true' EXIT
        read -rt "$1" exit_code || exit 124
        trap - EXIT
        exit "$exit_code"
      )
    } 3>&1
  }
fi

# read_logins FOLDER [CLUSTER_FOLDER]: loads the program's `login` and the routes into a cloud, unless KVORUM_SSH replaces them.
read_logins() {
  if [[ ${KVORUM_SSH-} = *[![:space:]]* ]]; then return; fi
  # A program without `login` may write its own file with that name.
  if [[ -f $1/login.txt && $(< "$1/login.txt") = '#HOST ADDRESS '* ]]; then logins=$(< "$1/login.txt"); fi
  # shellcheck source=/dev/null # lib/terraform/scripts/routes.sh
  if [ -e "${2:-$1}/routes.sh" ]; then source "${2:-$1}/routes.sh" && has_routes=yes; fi
}

# quote_words WORD...: prints them as a shell command line.
quote_words() {
  local word line='' quote="'" escaped="'\\''"
  for word; do
    if [[ ! $word =~ ^[A-Za-z0-9_@%+=:,./-]+$ ]]; then word=$quote${word//$quote/"$escaped"}$quote; fi
    line+=" $word"
  done
  printf '%s\n' "${line# }"
}

# find_login ADDRESS [JUMP_HOST_OPTION...]: sets ssh_words to the command with the host's login, login_key, and the program's jump_host.
# For any jump host, it sets jump_words and jump_target: the command that logs in there, and its last word.
# A caller sets login_name to the host's name if it knows it.
find_login() {
  local name at user port jump key
  ssh_words=("${ssh[@]}") login_key='' jump_host='' jump_target='' jump_words=(ssh "${@:2}")
  while [ -n "$logins" ] && read -r name at user port jump key; do
    [[ $name = '*' || $name = "${login_name-}" || $at = "${1#*@}" ]] || continue
    if [[ $user != - && $1 != *@* ]]; then ssh_words+=(-l "$user"); fi
    if [ "$port" != - ]; then ssh_words+=(-p "$port"); fi
    if [ "$key" != - ]; then
      if [[ $key != /* ]]; then key=$HOME/${key#*/}; fi
      ssh_words+=(-i "$key") jump_words+=(-i "$key") login_key=$key
    fi
    if [ "$jump" = - ]; then break; fi
    # shellcheck disable=SC2034 # only some of the scripts that include this read jump_host
    if [ "$jump" != none ]; then jump_host=$jump jump_target=ssh://$jump; fi
    if [[ $jump = none || ${#jump_words[@]} = 1 ]]; then
      ssh_words+=(-J "$jump")
    else
      # With -J, the login at the jump host would get neither the key nor the time limits.
      ssh_words+=(-o "ProxyCommand=$(quote_words "${jump_words[@]}" -W '[%h]:%p' "$jump_target")")
    fi
    return 0
  done <<< "$logins"
  if [ -n "$has_routes" ]; then add_route "${1#*@}" "${@:2}"; fi
}

# show_login ADDRESS: the command with which a person logs in there.
show_login() {
  find_login "$1"
  if [ -n "$logins$has_routes" ]; then quote_words "${ssh_words[@]}" "$1"; else echo "${ssh[*]} $1"; fi
}

# must_skip_agent DESTINATION SSH_COMMAND...: ssh offers the agent's keys before login_key, and sshd hangs up after six wrong ones, or
# three if it is hardened. The login may depend on the agent, so its keys are left out only if a trial succeeds without them.
must_skip_agent() {
  local agent keys fingerprint answer in_time=(timeout $((connect_seconds * 2)))
  [ -f "$login_key" ] || return 1
  agent=$("${@:2}" -G "$1" < /dev/null 2> /dev/null | sed -n 's/^identityagent //p')
  if [[ ${agent:-SSH_AUTH_SOCK} =~ ^\$?([A-Z_][A-Z0-9_]*)$ ]]; then agent=$(printenv "${BASH_REMATCH[1]}"); fi
  [ -S "$agent" ] && keys=$(SSH_AUTH_SOCK=$agent "${in_time[@]}" ssh-add -l < /dev/null 2> /dev/null) || return 1
  fingerprint=$(ssh-keygen -lf "$login_key" < /dev/null 2> /dev/null | cut -d ' ' -f 2)
  [[ $keys = *$'\n'*$'\n'* && $keys != *" $fingerprint "* ]] || return 1
  # A jump host may accept the key, but run no command.
  answer=$("${in_time[@]}" "$2" -o IdentitiesOnly=yes -o BatchMode=yes -o ControlMaster=no -o LogLevel=VERBOSE \
    "${@:3}" "$1" true < /dev/null 2>&1) || [[ $answer = *'Authenticated to '* ]]
}

# build_ssh ADDRESS [OPTION...]: sets ssh_words to the whole command, up to the address. ssh takes the first value of an option,
# so those in KVORUM_SSH win.
build_ssh() {
  local seconds=$connect_seconds shared_options=(-o "ServerAliveInterval=$connect_seconds" -o ServerAliveCountMax=4)
  # The operator's configuration may be meant for interactive logins.
  shared_options+=(-o RequestTTY=no -o RemoteCommand=none)
  if [ -n "$ssh_batch" ]; then shared_options+=(-o BatchMode=yes); fi
  if [ "${KVORUM_ACCEPT_HOST_KEYS-}" = 1 ]; then shared_options+=(-o StrictHostKeyChecking=accept-new); fi
  # A jump host's "No route to host" is logged at the level INFO.
  local jump_options=("${shared_options[@]}" -o "ConnectTimeout=$seconds" -o LogLevel=INFO)
  find_login "$1" "${jump_options[@]}"
  if [ -n "$jump_target" ] && must_skip_agent "$jump_target" "${jump_words[@]}"; then
    find_login "$1" "${jump_options[@]}" -o IdentitiesOnly=yes
  fi
  if [ -n "$is_openssh" ]; then
    # The limit includes the login at a jump host.
    if [[ -n $jump_target || ${ssh[*]} =~ \ -J|Proxy ]]; then seconds=$((seconds * 2)); fi
    ssh_words+=("${@:2}" "${shared_options[@]}" -o "ConnectTimeout=$seconds")
    if must_skip_agent "$1" "${ssh_words[@]}"; then ssh_words+=(-o IdentitiesOnly=yes); fi
  fi
  ssh_words+=("$1")
}

# run_ssh ADDRESS COMMAND [OPTION...]: prints the command's output, without anything that the login prints before it.
run_ssh() {
  local line command=$2 exit_code=0
  # SSH does not keep the order of output and errors. For a log, the host merges them, so that a failure ends with its cause.
  if [[ -f /dev/fd/1 && /dev/fd/1 -ef /dev/fd/2 ]]; then command="exec 2>&1; $command"; fi
  build_ssh "$1" "${@:3}"
  "${in_time[@]}" "${ssh_words[@]}" "echo; echo $output_mark; $command" | (
    while IFS= read -r line; do
      if [ "$line" = "$output_mark" ]; then exec cat; fi
    done
  ) || exit_code=$?
  if [[ -n $has_routes && ($exit_code = 124 || $exit_code = 255) ]]; then expire_routes; fi
  return "$exit_code"
}

# reachability EXIT_CODE ERRORS ADDRESS: classifies a call of ssh.
#   reachable    the command ran, and the exit code is its own
#   unreachable  nothing answers at the address: the connection timed out, or there is no route to the host
#   unknown      the host may be running: it hangs, refuses the connection or the login, has another key, or its jump host fails
reachability() {
  local errors=${2//$'\r'/} dead='(Connection timed out|Operation timed out|No route to host|Host is down)'
  local last=${errors##*$'\n'}
  if [ "$1" = 124 ]; then
    echo unknown
  elif [ "$1" != 255 ]; then
    echo reachable
  elif [ -z "$is_openssh" ]; then
    if [[ $last =~ denied|erification\ failed|resolve|refused|UNKNOWN\ port|banner\ exchange|Network\ is\ unreachable ]]; then echo unknown; else echo unreachable; fi
  elif [[ $last =~ ^ssh:\ connect\ to\ host\ "$3"(\ port\ [0-9]+)?:\ $dead$ ]]; then
    echo unreachable
  elif [[ $errors =~ connect\ failed:\ $dead.stdio\ forwarding\ failed && $errors != *'UNKNOWN port'*'UNKNOWN port'* ]]; then
    # The last jump host reports it. Each hop after a dead one adds a line with UNKNOWN.
    echo unreachable
  elif [[ -n $has_routes && $errors = *'timed out during banner exchange'* ]] && is_silent_in_network "$3"; then
    echo unreachable
  else
    echo unknown
  fi
}

# find_old_key ERRORS: if ssh has rejected a changed host key, sets forget_key to the command that removes the old one.
find_old_key() {
  local line entry='' file=''
  forget_key=()
  while read -r line; do
    case $line in
      'Offending '*' key in '*) file=${line#* key in } ;;
      *'ost key for '*' has changed and '*) entry=${line#*ost key for } ;;
    esac
  done <<< "${1//$'\r'/}"
  # ssh names the entry as it is stored, with its port.
  if [ -n "$entry" ]; then forget_key=(ssh-keygen -R "${entry%% *}" ${file:+-f "${file%:*}"}); fi
}

# ssh_reason EXIT_CODE ERRORS ADDRESS: why a call of ssh failed, in one line. For a host key, it ends with the fix.
ssh_reason() {
  local line reason='' forget_key
  if [ "$1" = 124 ]; then echo 'it hangs: no answer within the time limit' && return; fi
  while read -r line; do
    case $line in
      '' | debug[123]:*) ;;
      *'Too many authentication failures'*) reason="$line. Name the right key in login.keyFile, or load fewer keys into ssh-agent" ;;
      # These lines are consequences of an earlier error.
      *'UNKNOWN port'* | kex_exchange_identification:* | 'stdio forwarding failed' | 'Connection to '*' timed out' | 'Disconnected from '*) reason=${reason:-$line} ;;
      *) reason=$line ;;
    esac
  done <<< "${2//$'\r'/}"
  find_old_key "$2"
  if [ "$reason" != 'Host key verification failed.' ]; then
    if [[ -n $has_routes && $1 = 255 ]]; then reason+=$(explain_route "$3"); fi
    printf '%s\n' "$reason"
  elif [ ${#forget_key[@]} != 0 ]; then
    echo "the SSH host key of ${forget_key[2]} has changed. If you have reinstalled it, run: $(quote_words "${forget_key[@]}")"
  else
    echo "its SSH host key is not known yet. Set KVORUM_ACCEPT_HOST_KEYS=1, or confirm the key in a terminal: $(show_login "$3") true"
  fi
}
