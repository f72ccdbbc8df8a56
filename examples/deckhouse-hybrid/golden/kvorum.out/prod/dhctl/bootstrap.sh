#!/usr/bin/env bash
# Creates the cluster: runs dhctl bootstrap in the installer container. After an interruption, run it again: it continues.
#
#   bootstrap.sh             check the hosts, and create the cluster
#   bootstrap.sh --check     check what it needs, and change nothing
#   bootstrap.sh --abort     delete what an unfinished installation has created: dhctl bootstrap-phase abort, on a terminal
#   bootstrap.sh --destroy   delete the cluster with all its data: dhctl destroy, on a terminal
#
#   KVORUM_DOCKER            the container command (default: docker, or else podman)
#   KVORUM_INSTALLER_IMAGE   another installer image, even if an interrupted run began with a different one
#   KVORUM_SSH               replaces the program's `login`: ssh -l USER -i KEY_FILE -J JUMP_HOST. The key may be in ssh-agent
#   DHCTL_CLI_*, *_PROXY     are passed to dhctl
#
# The state of dhctl is kept in ~/.kvorum/dhctl/. Do not remove it before the cluster is complete: nothing else knows its machines.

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
if [ "${BASH_VERSINFO[0]}${BASH_VERSINFO[1]}" -lt 44 ]; then
  echo 'bash 4.4 or later is needed' >&2
  exit 1
fi
set -euo pipefail
shopt -s inherit_errexit
# Programs speak English, whatever the operator does.
# shellcheck disable=SC2034
language=${LC_ALL:-${LC_MESSAGES:-${LANG-}}}
export LC_ALL=C
umask 077
read -ra kubectl <<< "${KVORUM_KUBECTL:-kubectl}"
# shellcheck disable=SC2317 # not every script calls it
kube() { "${kubectl[@]}" --request-timeout=15s "$@"; }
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
# identity_in COMMAND...: the identity in the etcd database that the command prints. Empty if it cannot be read.
identity_in() (
  set +e +o pipefail
  export LC_ALL=C
  # In protobuf, the name is followed by three empty fields and the UID.
  name=$'^\vkube-system\022\032"[*][$]'
  match=$("$@" | tr -d '\000' | grep -m 1 -aoE "${name}[0-9a-f-]{36}")
  # The first object of that name may not be the namespace. A bare UID counts only in data with another encoding, because
  # objects may mention the identities of other clusters.
  if [[ $match != *"$cluster_identity" ]] && "$@" | tr -d '\000' | grep -aqE -- "${match:+$name}$cluster_identity"; then match=$cluster_identity; fi
  printf '%s\n' "${match##*$}"
) 2> /dev/null
is_other_identity() { [[ -n $1 && $1 != "$cluster_identity" ]]; }
# find_local_name NAME: sets local_name, which the cluster's files in ~/.kvorum have. The first cluster with a name keeps it, and
# others get a suffix. ~/.kvorum/owners has the owner of each local name.
find_local_name() {
  local file owner_identity owner_place at_same_place=''
  local_name=$1
  if [ -z "$cluster_identity$cluster_place" ]; then return; fi
  for file in "$HOME/.kvorum/owners/$1"{,.????????}; do
    read_owner "$file"
    if [[ -n $cluster_identity && -n $owner_identity ]]; then
      if [ "$owner_identity" = "$cluster_identity" ]; then local_name=${file##*/} && return; fi
    elif [[ -n $cluster_place && $owner_place = "$cluster_place" ]]; then
      at_same_place=${file##*/}
    fi
  done
  if [ -n "$at_same_place" ]; then
    local_name=$at_same_place
  elif has_local_files && { [ -e "$HOME/.kvorum/owners/$1" ] || has_only_other_snapshots; }; then
    add_suffix
  fi
}
read_owner() {
  local key value
  owner_identity='' owner_place=''
  if [ ! -f "$1" ]; then return; fi
  while read -r key value; do
    case $key in identity) owner_identity=${value%$'\r'} ;; place) owner_place=${value%$'\r'} ;; esac
  done < "$1"
}
add_suffix() {
  local sum
  sum=$(cksum <<< "${cluster_identity:-$cluster_place}")
  printf -v local_name '%s.%08x' "$local_name" "${sum%% *}"
}
has_local_files() {
  local file
  for file in "$HOME"/.kvorum/{"$local_name.conf","addresses/$local_name",{backups,fetched}/"$local_name"/*}; do
    if [ -e "$file" ]; then return 0; fi
  done
  return 1
}
has_only_other_snapshots() {
  local files=("$HOME/.kvorum/backups/$local_name"/*/etcd.db)
  [[ -n $cluster_identity && -e ${files[0]} ]] && ! grep -aqF -- "$cluster_identity" "${files[@]}" && is_other_identity "$(identity_in cat "${files[0]}")"
}
# Files without an owner are shared, until a kvorum command finds out whose they are.
# shellcheck disable=SC2317 # not every script calls it
claim_if_free() {
  if [ -n "$cluster_identity$cluster_place" ] && ! has_local_files; then claim_local_name; fi
}
# shellcheck disable=SC2317 # not every script calls it
claim_local_name() {
  local owners=$HOME/.kvorum/owners
  mkdir -p "$owners" && printf 'identity %s\nplace %s\n' "$cluster_identity" "$cluster_place" > "$owners/.$$" && mv "$owners/.$$" "$owners/$local_name"
}
read_owner "$(dirname "$0")/../runbooks/identity.txt"
cluster_identity=${KVORUM_IDENTITY:-$owner_identity} cluster_place=$owner_place
find_local_name prod

cluster=prod
repository=registry.deckhouse.io/deckhouse/ce
is_default_repository=yes
version=v1.76.18
registry=registry.deckhouse.io
has_login=''
prefix=''
is_migrated_too_early=''
target=10.0.0.10
public_key=''
has_connection=yes
has_installer_login=''
asks_password=''
hosts=('master-0 10.0.0.10 master managed no-password 22 ssh-key-1 ubuntu' 'master-1 10.0.0.11 master managed no-password 22 ssh-key-1 ubuntu' 'master-2 10.0.0.12 master managed no-password 22 ssh-key-1 ubuntu' 'worker-0 10.0.0.20 worker managed no-password 22 ssh-key-1 ubuntu' 'worker-1 10.0.0.21 worker managed no-password 22 ssh-key-1 ubuntu')
unmanaged_workers=()
here=$(cd "$(dirname "$0")" && pwd)
read_logins "$here/.."
# Two clusters may have the same name, but not the same first master, unless they are in different places in a cloud.
state=$HOME/.kvorum/dhctl/$cluster-${target//:/-}
is_state_of_another() {
  if [ -e "$state/place" ]; then [ "$(< "$state/place")" != "$cluster_place" ]; else [ "$local_name" != "$cluster" ]; fi
}
if [ -n "$cluster_place" ] && { [ -e "$state.$cluster_place" ] || is_state_of_another; }; then state+=.$cluster_place; fi
destroy_state=$state.destroy
container=kvorum-dhctl-${state##*/}
kept=$HOME/.kvorum/addresses/$local_name
clean_host="run \`sudo bash /var/lib/bashible/cleanup_static_node.sh --yes-i-am-sane-and-i-understand-what-i-am-doing\` if that file exists, or reinstall the host"

fail() {
  echo "bootstrap.sh: $*" >&2
  exit 1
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
print_progress() {
  echo "      waiting for $1 ($2 s)"
}
warn() { echo "warning: $1" >&2; }
stop_on_problems() {
  if [ ${#problems[@]} = 0 ]; then return; fi
  printf 'bootstrap.sh: %s\n' "${problems[@]}" >&2
  exit 1
}

# --- The installer container

# The functions below collect the container's options and dhctl's flags, and the problems that prevent a start.
problems=() options=() flags=()

# mount FILE PATH_IN_THE_CONTAINER [ro]
mount() {
  if [[ $1 == *:* ]]; then problems+=("$1 cannot be mounted in a container, because its path has a colon"); fi
  options+=(--volume "$1:$2${3:+:$3}")
}

# Sets docker to the container command.
find_docker() {
  read -ra docker <<< "${KVORUM_DOCKER:-$(if command -v docker > /dev/null; then echo docker; else echo podman; fi)}"
  if ! command -v "${docker[0]}" > /dev/null; then
    problems+=("${KVORUM_DOCKER:-docker or podman} is not installed. It runs the installer container")
  elif ! "${docker[@]}" info > /dev/null; then
    problems+=("${docker[*]} does not answer. Start it, or set another command in KVORUM_DOCKER")
  fi
}

# pull_image IMAGE REGISTRY LOGIN_FILE: the program's login is used only if the operator's own does not work.
pull_image() {
  if "${docker[@]}" image inspect "$1" > /dev/null 2>&1 || "${docker[@]}" pull "$1"; then return; fi
  if [ ! -s "$3" ] || [ "${1%%/*}" != "$2" ]; then
    problems+=("cannot pull $1. If the registry has another patch release, name its image in KVORUM_INSTALLER_IMAGE")
  elif ! pull_with_login "$@"; then
    problems+=("cannot pull $1 with the credentials of the program. If the registry has another patch release, name its image in KVORUM_INSTALLER_IMAGE")
  fi
}

# pull_with_login IMAGE REGISTRY LOGIN_FILE: `docker login` would store the password permanently, so this uses a temporary config.
pull_with_login() (
  config=$(mktemp -d) || exit
  trap 'rm -rf "$config"' EXIT
  auth=$(printf '%s:%s' "$(head -n 1 "$3")" "$(tail -n +2 "$3")" | base64)
  auths="\"auths\":{\"$2\":{\"auth\":\"${auth//$'\n'/}\"}}"
  if [[ ${docker[*]} = *podman* ]]; then
    printf '{%s}\n' "$auths" > "$config/config.json"
    "${docker[@]}" pull --authfile "$config/config.json" "$1"
  else
    # The config also says which daemon to use.
    printf '{%s,"currentContext":"%s"}\n' "$auths" "$("${docker[@]}" context show 2> /dev/null)" > "$config/config.json"
    ln -s "${DOCKER_CONFIG:-$HOME/.docker}/contexts" "$config/contexts"
    "${docker[@]}" --config "$config" pull "$1"
  fi
)

# pass_variables NAME...: passes these variables and the proxy to the container. Only the names become arguments, because a
# proxy URL may contain a password.
pass_variables() {
  local name
  for name in "$@" {HTTP,HTTPS,NO}_PROXY {http,https,no}_proxy; do
    if [ -n "${!name-}" ]; then options+=(--env "$name"); fi
  done
}

# has_key WANTED: whether one of the public keys on standard input has that base64 text or fingerprint. Empty matches any key.
has_key() {
  local line
  while read -r line; do
    if [[ $line = ?*" $1"* || ($1 = SHA256:* && $(ssh-keygen -lf - <<< "$line") = *" $1 "*) ]]; then return 0; fi
  done
  return 1
}

# find_key WANTED: prints the first of `keys` that matches, and has no passphrase.
find_key() {
  local key public
  for key in "${keys[@]}"; do
    if ! public=$(ssh-keygen -y -P '' -f "$key" 2> /dev/null) || ! has_key "$1" <<< "$public"; then continue; fi
    if [[ $key = /* ]]; then echo "$key"; else echo "$PWD/$key"; fi
    return
  done
  return 1
}

# find_jump_key: prints the one of `keys` that the jump host accepts.
find_jump_key() {
  local key identities=() accepted
  for key in "${keys[@]}"; do identities+=(-i "$key"); done
  accepted=$("${ssh_words[0]}" -v -o BatchMode=yes -o ConnectTimeout=10 -o ControlPath=none -o IdentitiesOnly=yes -o FingerprintHash=sha256 \
    "${identities[@]}" "ssh://$bastion" true 2>&1 < /dev/null | sed -nE 's/.*Server accepts key: .* (SHA256:[A-Za-z0-9+/]+).*/\1/p' | tail -n 1) || true
  [ -n "$accepted" ] && find_key "$accepted"
}

# pass_key WANTED: gives dhctl the key file or, failing that, the agent that has this key. dhctl does not try both. The operator's other
# keys stay out of the container. It reads `keys` and `bastion` of ssh_login, and fails if it finds no key.
pass_key() {
  local key jump_key public
  if key=$(find_key "$1"); then
    mount "$key" /ssh/key-1 ro
    flags+=(--ssh-agent-private-keys=/ssh/key-1)
    if [[ -n $bastion && ${#keys[@]} -gt 1 ]] && jump_key=$(find_jump_key) && [ "$jump_key" != "$key" ]; then
      mount "$jump_key" /ssh/key-2 ro
      flags+=(--ssh-agent-private-keys=/ssh/key-2)
    fi
  elif public=$(ssh-add -L 2> /dev/null) && has_key "$1" <<< "$public"; then
    mount "$SSH_AUTH_SOCK" /ssh/agent
    # From 1.77, dhctl would otherwise insist on ~/.ssh/id_rsa. Earlier releases ignore these variables.
    options+=(--env SSH_AUTH_SOCK=/ssh/agent --env DHCTL_CLI_FORCE_NO_PRIVATE_KEYS=true --env DHCTL_CLI_USE_AGENT_WITH_NO_PRIVATE_KEYS=true)
  else
    return 1
  fi
}

# --- Checks of static hosts

# Each line of `hosts` is: NAME ADDRESS ROLE RUNTIME SUDO PORT KEY_FILE USER. The last three are Deckhouse's own login from the
# program's `ssh`, or hyphens. dhctl installs the first host.
host_path=/opt/deckhouse/bin:/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin:/opt/bin
# By default, the sshd of a jump host drops connections once more than 10 are logging in.
max_parallel=10

# read_host INDEX
read_host() { read -r host_name host_address host_role host_runtime host_sudo host_port host_key host_user <<< "${hosts[$1]}"; }

# print_facts USER: runs on a host, before anything is installed there. USER is the one that Deckhouse logs in as.
print_facts() {
  local path sudo=()
  echo "hostname $(uname -n)"
  if [ "$(id -u)" = 0 ]; then echo root; elif sudo -n true 2> /dev/null; then echo root && sudo=(sudo -n); fi
  for path in /var/lib/bashible /var/lib/etcd/member /etc/kubernetes/kubelet.conf; do
    if "${sudo[@]}" test -e "$path"; then echo "remains $path" && break; fi
  done
  if "${sudo[@]}" test -e /var/lib/kvorum/creating; then echo marked; fi
  path=$(command -v containerd)
  if [[ -n $path && $path != /opt/deckhouse/* ]]; then echo "containerd $path"; fi
  # A login that is limited to the cluster's network cannot be tried from outside.
  # shellcheck disable=SC2016 # this is for the inner shell
  if "${sudo[@]}" sh -c 'grep -qsE "^[^#]*from=" "$1/.ssh/authorized_keys" ||
    grep -qsiE "^\s*(Match.*(Address|Host)|AllowUsers.*@)" /etc/ssh/sshd_config /etc/ssh/sshd_config.d/*' - "$(getent passwd "$1" | cut -d : -f 6)"; then
    echo restricted
  fi
}

# probe INDEX LOGIN: saves the facts of a host, and what ssh says about the login, in the work directory.
probe() {
  local file=$work/$1.$2 code=0
  printf '%s\n' "$(declare -f print_facts)" "export PATH=$host_path LC_ALL=C" "$(quote_words print_facts "$host_user") < /dev/null" |
    run_ssh "$host_address" 'exec bash -s' -v -o ControlPath=none > "$file" 2> "$file.errors" || code=$?
  echo "$code" > "$file.code"
}

# Deckhouse's login is tried through the operator's jump host. ssh uses the first value of an option.
probe_host() (
  read_host "$1"
  login_name=$host_name
  probe "$1" operator
  if [[ -z $is_openssh || ! -s $here/$host_key ]]; then return; fi
  ssh=("${ssh[0]}" -l "$host_user" -p "$host_port" -i "$here/$host_key" -o IdentityAgent=none -o "HostName=$host_address" "${ssh[@]:1}")
  probe "$1" deckhouse
)

run_host_checks() {
  local i
  work=$(mktemp -d)
  trap 'rm -rf "$work"' EXIT
  for i in "${!hosts[@]}"; do
    probe_host "$i" &
    if (((i + 1) % max_parallel == 0)); then wait; fi
  done
  wait
  if [ ! -t 0 ]; then return; fi
  for i in "${!hosts[@]}"; do
    has_unknown_key "$i" || continue
    read_host "$i"
    # ssh shows the fingerprint, and asks.
    if (ssh_batch='' in_time=() login_name=$host_name && run_ssh "$host_address" true); then probe_host "$i"; fi
  done
}

# has_answered INDEX LOGIN
has_answered() { grep -qs '^hostname ' "$work/$1.$2"; }
has_unknown_key() { grep -q '^Host key verification failed' "$work/$1.operator.errors"; }
# has_fact INDEX NAME
has_fact() { grep -qsE "^$2( |\$)" "$work/$1".{operator,deckhouse}; }
# fact INDEX NAME
fact() { { cat "$work/$1".{operator,deckhouse} 2> /dev/null || true; } | sed -n "/^$2 /{s///p;q;}"; }
# login_failure INDEX LOGIN
login_failure() { ssh_reason "$(< "$work/$1.$2.code")" "$(grep -vE '^(OpenSSH_|Transferred: |Bytes per )' "$work/$1.$2.errors")" "$host_address"; }

# accepted_key INDEX LOGIN: the fingerprint of the key that has logged in. With a jump host, the last one is that of the target.
accepted_key() {
  if has_answered "$1" "$2"; then sed -nE 's/.*Server accepts key: .* (SHA256:[A-Za-z0-9+/]+).*/\1/p' "$work/$1.$2.errors" | tail -n 1; fi
}

# Whether the host itself has rejected Deckhouse's key. ssh then tries the operator's keys.
is_key_rejected() {
  local accepted
  accepted=$(accepted_key "$1" deckhouse)
  if [ -n "$accepted" ]; then
    [[ $(ssh-keygen -y -P '' -f "$here/$host_key" | ssh-keygen -lf -) != *" $accepted "* ]]
  else
    grep -qF "@$host_address: Permission denied" "$work/$1.deckhouse.errors"
  fi
}

check_deckhouse_login() {
  local login="Deckhouse's login $host_user@$host_address"
  if is_key_rejected "$1"; then
    if has_fact "$1" restricted; then
      warn "$host_name: $login cannot be checked from this machine, because the host limits where logins come from"
    else
      problems+=("$host_name rejects the key of $login. Add its public key to that user's authorized_keys, or correct \`ssh\` in the program")
    fi
  elif ! has_answered "$1" deckhouse; then
    if has_answered "$1" operator; then warn "$host_name: $login on port $host_port cannot be checked: $(login_failure "$1" deckhouse)"; fi
  elif [ "$host_sudo" != password ] && ! grep -qx root "$work/$1.deckhouse"; then
    problems+=("$host_name: $login cannot use sudo without a password. Allow it, or set ssh.sudoPassword in the program")
  fi
}

# If dhctl and Deckhouse have their own login, the installation can do without the operator's.
check_operator_login() {
  local problem
  if ! has_answered "$1" operator; then
    problem="cannot log in to $host_name ($host_address): $(login_failure "$1" operator)"
    if has_answered "$1" deckhouse; then
      problem="${problem%.}. Scripts do not use the program's \`ssh\`. Set login: { user: '$host_user', port: $host_port, keyFile: ... }"
    else
      problem="${problem%.}. So this host was not checked"
    fi
  elif [ "$1" = 0 ] && [ -z "$asks_password" ] && ! grep -qx root "$work/0.operator"; then
    problem="$host_name: the user of \`login\` cannot use sudo without a password, which scripts need even if the program has a sudoPassword"
  else
    return 0
  fi
  # dhctl checks no host keys.
  if [[ $1 = 0 && -z $uses_connection_file && -n $is_openssh ]] && ! has_unknown_key 0; then problems+=("$problem"); else warn "$problem"; fi
}

check_host_name() {
  local actual problem rename="sudo hostnamectl set-hostname $host_name"
  actual=$(fact "$1" hostname)
  if [[ -z $actual || $actual = "$host_name" ]]; then return; fi
  if [ "$actual" != "${actual,,}" ]; then
    problems+=("the host name of $host_address is $actual, and Deckhouse rejects capital letters. Run there: $rename")
    return
  fi
  problem="the host name of $host_address is $actual, but the program calls it $host_name. Deckhouse names the node after the host."
  problem+=" Rename it in the program, or run there: $rename"
  # Such a worker can join, but the runbooks that remove it will not find its node.
  if [ "$host_role" = worker ]; then warn "$problem"; else problems+=("$problem"); fi
}

check_host_is_unused() {
  if has_fact "$1" remains; then
    problems+=("$host_name has $(fact "$1" remains) from an earlier installation. Reinstall the host or, after Deckhouse, run its /var/lib/bashible/cleanup_static_node.sh")
  fi
  if [ "$host_runtime" = managed ] && has_fact "$1" containerd; then
    problems+=("$host_name has $(fact "$1" containerd), and Deckhouse accepts only its own containerd. Uninstall it")
  fi
}

# check_hosts starts|continues: an installation that continues has already changed its first host.
check_hosts() {
  local i
  for i in "${!hosts[@]}"; do
    read_host "$i"
    check_operator_login "$i"
    if [ -e "$work/$i.deckhouse" ] && [[ $i != 0 || -n $uses_connection_file ]]; then check_deckhouse_login "$i"; fi
    check_host_name "$i"
    if [[ $i != 0 || $1 = starts ]]; then check_host_is_unused "$i"; fi
  done
}

# --- The login of dhctl

# The program's `ssh` is for dhctl only if nothing else is known to work: its connection.yml cannot name a jump host.
prefers_connection_file() {
  [[ -n $has_connection && -z $bastion ]] && [[ -n $has_installer_login || -z $logins${KVORUM_SSH-} || -z $is_openssh ]]
}

pass_connection_file() {
  mount "$here/connection.yml" /config/connection.yml ro
  flags+=(--connection-config=/config/connection.yml)
  uses_connection_file=yes
}

choose_login() {
  uses_connection_file=''
  # With -G, ssh prints its configuration and does not connect.
  user=USER port=22 keys=() bastion='' proxy_command=''
  read -ra ssh_words <<< "${KVORUM_SSH:-ssh}"
  # `logins` is set in scripts, but not if these lines are pasted from a document.
  if [ -n "${logins-}" ]; then login_name=$target find_login "$target" && bastion=$jump_host; fi
  if [[ -n ${is_openssh-} || ${ssh_words[0]} = ssh ]] && [ -n "$target" ]; then
    while read -r option value; do
      case $option in
        user) user=$value ;;
        port) port=$value ;;
        identityfile) if [ -f "${value/#\~/$HOME}" ]; then keys+=("${value/#\~/$HOME}"); fi ;;
        proxyjump) bastion=${value//[][]/} ;;
        proxycommand) if [ -z "$bastion" ]; then proxy_command=$value; fi ;;
      esac
    done <<< "$("${ssh_words[@]}" -T -G "$target" || true)"
  fi
  login=("--ssh-user=$user")
  if [ "$port" != 22 ]; then login+=("--ssh-port=$port"); fi
  if [[ $bastion =~ ^(([^@,]+)@)?([^@:,]+)(:([0-9]+))?$ ]]; then
    jump_user=${BASH_REMATCH[2]} jump_address=${BASH_REMATCH[3]} jump_port=${BASH_REMATCH[5]}
    # The jump host may be an alias in the SSH configuration, which dhctl does not have.
    while read -r option value; do
      case $option in
        hostname) jump_address=$value ;;
        user) jump_user=${jump_user:-$value} ;;
        port) jump_port=${jump_port:-$value} ;;
        identityfile) if [[ -f ${value/#\~/$HOME} && " ${keys[*]} " != *" ${value/#\~/$HOME} "* ]]; then keys+=("${value/#\~/$HOME}"); fi ;;
      esac
    done <<< "$("${ssh_words[0]}" -T -G "$jump_address" || true)"
    login+=("--ssh-bastion-host=$jump_address" "--ssh-bastion-port=${jump_port:-22}" "--ssh-bastion-user=${jump_user:-$user}")
  fi
  if [ -n "$proxy_command" ]; then warn 'dhctl cannot use the ProxyCommand of your SSH configuration, and connects directly. If it needs a jump host, set login.jumpHost'; fi
  if prefers_connection_file; then pass_connection_file && return; fi
  # The local user name is the default of ssh, and a cloud image does not have that user.
  if [ "$user" = USER ] || { [ -n "$prefix" ] && [[ -z ${KVORUM_SSH-} && ${ssh_words[1]-} != -l ]] && [ "$user" = "$(id -un)" ]; }; then
    problems+=("the SSH user of the masters is unknown. Set it in the program, for example login: { user: 'ubuntu' }")
  elif [[ $bastion = *,* ]]; then
    problems+=("dhctl can use only one jump host, but the way to $target is $bastion. Set login.jumpHost to one that reaches it")
  elif pass_key "${public_key:-$(accepted_key 0 operator)}"; then
    flags+=("${login[@]}")
    if [ -z "$prefix" ]; then flags+=("--ssh-host=$target"); fi
  elif [[ -n $has_connection && -z $bastion ]]; then
    pass_connection_file
  else
    problems+=("no SSH key${public_key:+ that matches sshPublicKey} was found. Set login.keyFile in the program or, if the key has a passphrase, run ssh-add")
  fi
}

# --- What earlier runs have done

# dhctl exits with 0 after a signal, too. It writes its tombstone only when the cluster is complete.
has_tombstone() { compgen -G "$state/cache/*/.tombstone" > /dev/null; }
has_begun() { compgen -G "$state/cache/*/uuid" > /dev/null; }
has_cached_work() { compgen -G "$state/cache/*/*" > /dev/null; }

# Whether kubectl leads to a cluster that this machine knows to be in another place.
is_kubectl_elsewhere() {
  local file uid
  for file in "$HOME"/.kvorum/owners/*; do
    read_owner "$file"
    if [[ -z $owner_identity || $owner_place = "$cluster_place" ]]; then continue; fi
    uid=${uid-$(kube get namespace kube-system -o 'jsonpath={.metadata.uid}' 2> /dev/null || true)}
    if [ "$uid" = "$owner_identity" ]; then return 0; fi
  done
  return 1
}
does_kubectl_find_master() { kube get node "$target" > /dev/null 2>&1 && ! is_kubectl_elsewhere; }

# kubectl_on ADDRESS ARGUMENT...: runs kubectl on a master.
kubectl_on() {
  # shellcheck disable=SC2016 # this is for the shell on the master
  quote_words env -u https_proxy -u HTTPS_PROXY "PATH=$host_path" kubectl --kubeconfig=/etc/kubernetes/admin.conf --request-timeout=15s "${@:2}" |
    run_ssh "$1" 'if [ "$(id -u)" = 0 ]; then exec sh -s; else exec sudo -n sh -s; fi' 2> /dev/null
}

# Once Deckhouse runs, the cluster has the state of dhctl. In a cloud, a converge can then create the machines that are missing.
is_deckhouse_running() {
  local address addresses=$target query=(-n d8-system get deployment deckhouse -o 'jsonpath={.status.readyReplicas}')
  if [ -n "$prefix" ]; then
    if does_kubectl_find_master && [[ $(kube "${query[@]}" 2> /dev/null) = [1-9]* ]]; then return; fi
    addresses=$(sed -n "s/^$prefix-master-[0-9]* //p" "$kept" 2> /dev/null || true)
  fi
  for address in $addresses; do
    if [[ $(kubectl_on "$address" "${query[@]}") = [1-9]* ]]; then return; fi
  done
  return 1
}

# Whether the first master of a finished installation has been reinstalled since.
is_wiped() {
  [ -z "$prefix" ] && [ "$(run_ssh "$target" 'test -e /var/lib/bashible || test -e /etc/kubernetes || echo wiped' < /dev/null)" = wiped ]
}

# Without its state, dhctl would create the machines of a cloud cluster a second time.
check_not_created() {
  local adopt='If the lock is lost, restore it, or run kvorum accept --adopt'
  if [ -z "$prefix" ] || [ -e "$state" ]; then return; fi
  if grep -qs "^$prefix-master-" "$kept"; then
    problems+=("$kept lists masters of this cluster, so it exists already. $adopt. If it was destroyed, remove that file")
  elif does_kubectl_find_master; then
    problems+=("kubectl finds the node $target, so this cluster exists already. $adopt. If that is another cluster, switch the context")
  elif [ -n "$is_migrated_too_early" ]; then
    problems+=("the program sets migrated, but dhctl would create a cluster that is not migrated. For a new cluster, set it to false in DhctlYandexCloud until you have done the migration. $adopt")
  fi
}

read_exit_code() { exit_code=$("${docker[@]}" wait "$container"); }
# A container outlives a script that is killed. It is waited for, so that two dhctl never work at once. Sets exit_code if it has run.
wait_for_container() {
  local status
  status=$("${docker[@]}" container inspect --format '{{.State.Status}}' "$container" 2> /dev/null) || return 0
  if [ "$status" = running ]; then echo "Waiting for the container of an earlier run. To watch it: ${docker[*]} logs --follow $container"; fi
  [[ $status =~ ^(running|exited|stopped)$ ]] || return 0
  with_progress "the container $container" read_exit_code || fail "cannot wait for the container $container"
}
remove_container() { "${docker[@]}" rm "$container" > /dev/null 2>&1 || true; }

# archive STATE: the files of dhctl may belong to root, so they are moved and not removed.
archive() { if [ -e "$1" ]; then mv "$1" "$(mktemp -d "$1.old.XXXXXX")"; fi; }

# --- The installer image

# release_has VERSION FIRST...: whether a Deckhouse version such as v1.77.3 has a feature that came with the releases FIRST.
release_has() {
  [[ $1 =~ ^v1\.([0-9]+)\.([0-9]+) ]] || return 1
  local minor=${BASH_REMATCH[1]} patch=${BASH_REMATCH[2]} first first_minor first_patch
  for first in "${@:2}"; do
    IFS=. read -r _ first_minor first_patch <<< "$first"
    if [ "$minor" -eq "$first_minor" ] && [ "$patch" -ge "${first_patch:-0}" ]; then return 0; fi
  done
  [ "$minor" -gt "$first_minor" ]
}

# image_has FIRST...: the program's release is used if the tag is not a version.
image_has() { if [[ $image =~ :(v1\.[0-9]+\.[0-9]+) ]]; then release_has "${BASH_REMATCH[1]}" "$@"; else release_has "$version" "$@"; fi; }

# Sets image. Another dhctl may not understand the state of an interrupted run, or the files that it has put on the masters.
choose_image() {
  local first
  image=${KVORUM_INSTALLER_IMAGE:-$repository/install:$version}
  has_cached_work || return 0
  first=$(< "$state/image")
  if [ -z "${KVORUM_INSTALLER_IMAGE-}" ]; then
    image=$first
    echo "The interrupted run keeps its image $first"
  elif [ "$image" != "$first" ]; then
    warn "KVORUM_INSTALLER_IMAGE replaces $first, the image of the interrupted run"
  fi
}

# --- dhctl

# run_dhctl COMMAND...
run_dhctl() {
  remove_container
  pull_image "$image" "$registry" "${has_login:+$here/registry-login}"
  stop_on_problems
  mkdir -p "$state/cache"
  touch "$state/own-mount"
  echo "$image" > "$state/image.new" && mv "$state/image.new" "$state/image"
  if [ -n "$cluster_place" ]; then echo "$cluster_place" > "$state/place"; fi
  if image_has 1.77; then flags+=(--verbose); fi
  pass_variables "${!DHCTL_CLI_@}"
  echo "Running dhctl $* in $image. Its state is in $state"
  # SELinux would deny the container access to the mounted files.
  "${docker[@]}" run --name "$container" --security-opt label=disable "${options[@]}" "$image" \
    dhctl "$@" --cache-dir=/state --use-cache=yes "${flags[@]}"
}

install() {
  local outcome='dhctl was interrupted. Run this again: it continues.'
  # What is left of a deletion belongs to an earlier cluster.
  archive "$destroy_state"
  choose_image
  run_dhctl bootstrap || outcome='dhctl has failed. Fix the problem that it reports, and run this again: it continues.'
  if has_tombstone; then return; fi
  problems+=("$outcome" "To start over, run \`$(quote_words "$0" --abort)\` (dhctl bootstrap-phase abort). That is also needed after an edit of config.yml, once the API server runs: dhctl then repeats its check for free ports.")
  stop_on_problems
}

reject_abort() { fail 'the installation has finished, so only "dhctl destroy" can delete the cluster. --destroy runs it'; }

# cleanup_state HOST: prints remains or wiped, and nothing if the host does not answer.
cleanup_state() { run_ssh "$1" 'if test -e /var/lib/bashible; then echo remains; else echo wiped; fi' < /dev/null 2> /dev/null || true; }

# An older dhctl reports success even if it could not log in to clean the master.
verify_cleanup() {
  case $(cleanup_state "$target") in
    wiped) ;;
    remains) fail "dhctl has given up the installation, but $target still has /var/lib/bashible. Unless it is about to reboot, $clean_host. Then install again" ;;
    *) warn "cannot check that dhctl has cleaned $target, which may be rebooting. If it still has /var/lib/bashible afterwards, $clean_host" ;;
  esac
}

abort() {
  local image=''
  if has_tombstone; then reject_abort; fi
  if has_begun; then
    choose_image
    run_dhctl bootstrap-phase abort || true
  fi
  if has_begun; then fail 'dhctl has not finished deleting. Run this again with --abort'; fi
  remove_container
  archive "$state"
  if [[ -n $image && -z $prefix ]] && ! image_has 1.77.3; then verify_cleanup; fi
  echo 'The installation is aborted. The next run starts over.'
}

# At its end, dhctl prints a line for each master in a cloud: NAME | ssh [-J JUMP_HOST] USER@ADDRESS
keep_addresses() {
  local known first
  # An earlier cluster in this place is gone, and its identity with it.
  if [ -e "$HOME/.kvorum/owners/$local_name" ]; then claim_local_name; else claim_if_free; fi
  known=$({ "${docker[@]}" logs "$container" 2>&1 || true; } |
    sed -nE "s/.*($prefix-master-[0-9]+) \| ssh (-J [^ ]+ )?([^ ]+@)?([0-9]+(\.[0-9]+){3}).*/\1 \4/p" | sort -u)
  if [ -z "$known" ]; then
    echo "dhctl has printed no addresses. Write a line for each master into $kept: NAME ADDRESS"
    return
  fi
  mkdir -p "${kept%/*}"
  printf 'format 1\n%s\n' "$known" > "$kept.$$"
  mv "$kept.$$" "$kept"
  # dhctl deletes masters from the highest number down.
  first=$(sed -n "s/^$target //p" "$kept")
  if [[ -n $bastion || -z $first ]]; then return; fi
  echo "The runbooks connect to the internal addresses of the masters. If this machine cannot reach them, set in the program:"
  echo "  login: { user: '$user', jumpHost: '$user@$first' }"
  echo "That is $target. A separate jump host is better: no runbook can replace the master that it connects through."
}

# --- dhctl destroy

# It has a state of its own: dhctl has closed that of the installation, and copies the cluster's before it deletes the masters.

uid_query=(get namespace kube-system -o 'jsonpath={.metadata.uid}')
is_kubectl_of_cluster() { [[ -n $cluster_identity && $(kube "${uid_query[@]}" 2> /dev/null < /dev/null) = "$cluster_identity" ]]; }
# node_address TYPE
node_address() { kube get node "$target" -o "jsonpath={.status.addresses[?(@.type==\"$1\")].address}" 2> /dev/null < /dev/null || true; }

# Sets address to that of the first master.
find_master() {
  address=''
  if [ -z "$prefix" ]; then
    address=$target
  elif has_cached_work; then
    # dhctl finds its state by this address.
    address=$(< "$state/address")
  elif is_kubectl_of_cluster; then
    if [ -z "$bastion" ]; then address=$(node_address ExternalIP); fi
    address=${address:-$(node_address InternalIP)}
  fi
  address=${address:-$(sed -n "s/^$target //p" "$kept" 2> /dev/null || true)}
  address=${address%%[[:space:]]*}
  if [ -z "$address" ]; then fail "the address of $target is unknown. Point kubectl at the cluster, or write this line into $kept: $target ADDRESS"; fi
}

check_identity() {
  local uid
  uid=$(kubectl_on "$address" "${uid_query[@]}") || uid=''
  if [[ -z $uid || -z $cluster_identity ]]; then
    warn "cannot check that $address belongs to $cluster"
  elif is_other_identity "$uid"; then
    fail "$address belongs to another cluster: its identity is $uid, but the lock has $cluster_identity. Nothing was deleted"
  fi
}

# Sets version and repository to those of the running Deckhouse, which has updated itself since its installation.
find_running_release() {
  local answer running edition annotation='.metadata.annotations.core\.deckhouse\.io'
  local query=(-n d8-system get deployment deckhouse -o "jsonpath={$annotation/version} {$annotation/edition}")
  answer=$(kubectl_on "$address" "${query[@]}" || { is_kubectl_of_cluster && kube "${query[@]}" < /dev/null; }) || true
  read -r running edition <<< "$answer"
  if [[ $running != v1.* ]]; then
    fail "cannot read the running Deckhouse version on $address. Check \`login\`, or name the installer in KVORUM_INSTALLER_IMAGE. If the installation never finished, use --abort"
  fi
  version=$running
  if [[ -n $is_default_repository && -n $edition ]]; then repository=${repository%/*}/${edition,,}; fi
}

# Prints the workers that dhctl does not clean, and that may still be nodes.
list_remaining_workers() {
  local worker
  for worker in "${unmanaged_workers[@]}"; do
    case $(cleanup_state "$worker") in
      wiped) ;;
      remains) echo "  $worker" ;;
      *) echo "  $worker, which does not answer" ;;
    esac
  done
}

run_destroy() {
  local address answer workers login_name=$target
  find_master
  check_identity
  if [ -z "${KVORUM_INSTALLER_IMAGE-}" ] && ! has_cached_work; then find_running_release; fi
  choose_image
  if [[ -z $prefix && -n $bastion ]] && ! image_has 1.77.3; then
    warn "to clean several masters, this dhctl switches to its own SSH key, which the jump host $bastion may reject. Run this without a jump host if you can. On a master that dhctl does not reach, $clean_host"
  fi
  workers=$(list_remaining_workers)
  if [ -n "$workers" ]; then warn "dhctl does not clean these workers. First, on each of them, $clean_host:"$'\n'"$workers"; fi
  # The prompt of dhctl names no cluster.
  read -rp "This destroys $cluster at $address with all its data. Type its name to continue: " answer || true
  if [ "$answer" != "$cluster" ]; then fail 'that is not its name. Nothing was deleted'; fi
  mkdir -p "$state"
  echo "$address" > "$state/address"
  if [ -n "$prefix" ]; then flags+=("--ssh-host=$address"); fi
  run_dhctl destroy || true
}

destroy() {
  local workers
  if ! has_tombstone; then run_destroy; fi
  if ! has_tombstone; then fail "dhctl has not finished deleting. Run this again with --destroy and the same login: it continues from $state"; fi
  remove_container
  archive "$install_state"
  if [ -n "$prefix" ]; then rm -f "$kept"; fi
  archive "$state"
  workers=$(list_remaining_workers)
  if [ -n "$workers" ]; then
    fail "the control plane of $cluster is destroyed, but these workers may still run its Pods, with their data. On each of them, $clean_host:"$'\n'"$workers"
  fi
  echo "$cluster is destroyed."
}

# --- The state that older releases have left

report_unproven_finish() {
  local cleanup="On $target, $clean_host"
  if [ -n "$prefix" ]; then
    cleanup="In the console of the cloud, delete the machines, disks, addresses and networks whose names start with $prefix"
  fi
  problems+=(
    'an earlier run has marked the installation as finished, but dhctl has left no proof of that, and Deckhouse does not answer.'
    'If the cluster works, make it reachable (login in the program, or KUBECONFIG in a cloud), and run this again.'
    "Otherwise dhctl was interrupted and has deleted its state, so it can neither continue nor abort. $cleanup."
    "To install again after that, remove $state"
  )
  stop_on_problems
}

# Afterwards `finished` means that the cluster is complete, and an interrupted run has its `image`. --check needs only the first.
migrate_state() {
  local exit_code='' first
  if [[ $mode != --check && -e $state && ! -e $state/finished ]] && [[ ! -e $state/own-mount || ! -s $state/image ]]; then
    find_docker
    stop_on_problems
    wait_for_container
    # Release 0.3.0 used the cache as the temporary directory. A killed dhctl leaves its lock there, and a signal empties it.
    if [ ! -e "$state/own-mount" ]; then
      rm -f "$state/cache/.dhctl-tmp-dir.lock"
      if [ "$exit_code" = 0 ] && ! has_begun && ! has_tombstone; then touch "$state/finished"; fi
    fi
    # Releases 0.3.0 and 0.4.0 recorded no image. They left their container, and used patch 0 by default.
    if has_cached_work && [ ! -s "$state/image" ]; then
      first=$("${docker[@]}" container inspect --format '{{.Config.Image}}' "$container" 2> /dev/null | grep '[/:]') || true
      echo "${first:-$repository/install:${version%.*}.0}" > "$state/image"
    fi
  fi
  # An empty `finished` only says that dhctl has exited with 0. Release 0.3.0 wrote it after an interruption, too.
  if [[ -e $state/finished && ! -s $state/finished ]] && ! has_tombstone; then
    is_deckhouse_running || report_unproven_finish
    if [ "$mode" != --check ]; then echo 'Deckhouse was running' > "$state/finished"; fi
  fi
}

# --- Main

mode=$*
case $mode in
  '' | --check) ;;
  --abort) [ -e "$state" ] || fail "there is nothing to abort: dhctl has no state in $state" ;;
  --destroy) install_state=$state state=$destroy_state container+=.destroy ;;
  *) fail "$mode is not an option. --help lists them" ;;
esac
migrate_state
if [ -e "$state/finished" ]; then
  if [ "$mode" = --abort ]; then reject_abort; fi
  if ! is_wiped; then
    echo "dhctl has already created this cluster. If it was destroyed since, remove $state${prefix:+ and $kept}"
    exit
  fi
fi

# The brackets keep this line from looking like a placeholder to the tests of a program.
if grep -qs '<[s]ecret:' "$here"/{config,connection}.yml; then problems+=('this is a preview, with placeholders for secrets. Use the output of a real synth'); fi
find_docker
# dhctl empties its temporary directory when it gets a signal, so the state has a mount of its own.
mount "$state/cache" /state
with_progress 'the host checks' run_host_checks
choose_login
if [ -n "$asks_password" ]; then
  if [ ! -t 0 ]; then problems+=('dhctl before 1.76 asks for the sudo password. Run this on a terminal'); fi
  flags+=(--ask-become-pass)
fi
if [ -n "$asks_password" ] || [[ $mode = --abort || $mode = --destroy ]]; then options+=(--interactive --tty); fi
if [ "$mode" != --destroy ]; then
  mount "$here/config.yml" /config/config.yml ro
  flags+=(--config=/config/config.yml)
fi

if [[ $mode = --abort || $mode = --destroy ]]; then
  if [ ! -t 0 ]; then problems+=("$mode needs a terminal: without one, dhctl takes its first prompt as a yes"); fi
  stop_on_problems
  wait_for_container
  if [ "$mode" = --abort ]; then abort; else destroy; fi
  exit
fi
# `kvorum apply` marks the masters, so that another machine can continue its creation.
if [ ! -e "$state" ] && has_fact 0 marked && has_fact 0 remains; then
  if is_deckhouse_running; then echo 'dhctl has already created this cluster, on another machine.' && exit; fi
  problems+=('another machine has begun this installation, and Deckhouse does not answer yet. Continue on that machine, which has the state of dhctl')
fi
if [ -d "$state/cache" ] && [ ! -e "$state/finished" ]; then check_hosts continues; else check_hosts starts; fi
check_not_created
stop_on_problems
if [ "$mode" = --check ]; then exit; fi

if [ -e "$state/finished" ]; then archive "$state"; fi
wait_for_container
has_tombstone || install
if [ -n "$prefix" ]; then keep_addresses; fi
echo 'dhctl has written its tombstone' > "$state/finished"
remove_container
