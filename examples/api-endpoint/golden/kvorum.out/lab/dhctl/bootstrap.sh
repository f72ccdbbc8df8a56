#!/usr/bin/env bash
# Creates the cluster: runs dhctl bootstrap in the installer container. After an interruption, run it again: it continues.
#
#   bootstrap.sh           create the cluster
#   bootstrap.sh --check   check what it needs, and change nothing
#
#   KVORUM_DOCKER            the container command (default: docker, or else podman)
#   KVORUM_INSTALLER_IMAGE   another installer image, for example with the tag of a patch release
#   KVORUM_SSH               without connection.yml, replaces the program's `login`: ssh -l USER -i KEY_FILE -J JUMP_HOST. The key may be in ssh-agent
#   DHCTL_CLI_*, *_PROXY     are passed to dhctl
#
# The state of dhctl is kept in ~/.kvorum/dhctl/. Do not remove it before the cluster is complete: nothing else knows its machines.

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
connect_seconds=15 ssh_batch=yes logins='' output_mark='--- kvorum ---'
# A hung host accepts a command and never answers. Callers empty this for work that may take long.
in_time=(timeout 60)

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

# read_logins FOLDER: loads the program's `login`, unless KVORUM_SSH replaces it.
read_logins() {
  if [[ ${KVORUM_SSH-} != *[![:space:]]* && -e $1/login.txt ]]; then logins=$(< "$1/login.txt"); fi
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

# find_login ADDRESS [JUMP_HOST_OPTION...]: sets ssh_words to the command with the host's login, and jump_host. A caller sets
# login_name to the host's name if it knows it.
find_login() {
  local name at user port jump key jump_words=(ssh "${@:2}")
  ssh_words=("${ssh[@]}") jump_host=''
  [ -n "$logins" ] || return 0
  while read -r name at user port jump key; do
    [[ $name = '*' || $name = "${login_name-}" || $at = "${1#*@}" ]] || continue
    if [[ $user != - && $1 != *@* ]]; then ssh_words+=(-l "$user"); fi
    if [ "$port" != - ]; then ssh_words+=(-p "$port"); fi
    if [ "$key" != - ]; then
      if [[ $key != /* ]]; then key=$HOME/${key#*/}; fi
      ssh_words+=(-i "$key") jump_words+=(-i "$key")
    fi
    if [ "$jump" = - ]; then return; fi
    if [ "$jump" != none ]; then jump_host=$jump; fi
    if [[ $jump = none || ${#jump_words[@]} = 1 ]]; then
      ssh_words+=(-J "$jump")
    else
      # With -J, the login at the jump host would get neither the key nor the time limits.
      ssh_words+=(-o "ProxyCommand=$(quote_words "${jump_words[@]}" -W '[%h]:%p' "ssh://$jump")")
    fi
    return 0
  done <<< "$logins"
}

# show_login ADDRESS: the command with which a person logs in there.
show_login() {
  find_login "$1"
  if [ -n "$logins" ]; then quote_words "${ssh_words[@]}" "$1"; else echo "${ssh[*]} $1"; fi
}

# build_ssh ADDRESS [OPTION...]: sets ssh_words to the whole command, up to the address. ssh takes the first value of an option,
# so those in KVORUM_SSH win.
build_ssh() {
  local seconds=$connect_seconds shared_options=(-o "ServerAliveInterval=$connect_seconds" -o ServerAliveCountMax=4)
  if [ -n "$ssh_batch" ]; then shared_options+=(-o BatchMode=yes); fi
  if [ "${KVORUM_ACCEPT_HOST_KEYS-}" = 1 ]; then shared_options+=(-o StrictHostKeyChecking=accept-new); fi
  # A jump host's "No route to host" is logged at the level INFO.
  find_login "$1" "${shared_options[@]}" -o "ConnectTimeout=$seconds" -o LogLevel=INFO
  if [ -n "$is_openssh" ]; then
    # The limit includes the login at a jump host.
    if [[ -n $jump_host || ${ssh[*]} =~ \ -J|Proxy ]]; then seconds=$((seconds * 2)); fi
    ssh_words+=("${@:2}" "${shared_options[@]}" -o "ConnectTimeout=$seconds")
  fi
  ssh_words+=("$1")
}

# run_ssh ADDRESS COMMAND [OPTION...]: prints the command's output, without anything that the login prints before it.
run_ssh() {
  local line
  build_ssh "$1" "${@:3}"
  "${in_time[@]}" "${ssh_words[@]}" "echo; echo $output_mark; $2" | (
    while IFS= read -r line; do
      if [ "$line" = "$output_mark" ]; then exec cat; fi
    done
  )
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
    if [[ $last =~ denied|erification\ failed|resolve ]]; then echo unknown; else echo unreachable; fi
  elif [[ $last =~ ^ssh:\ connect\ to\ host\ "$3"(\ port\ [0-9]+)?:\ $dead$ ]]; then
    echo unreachable
  elif [[ $errors =~ connect\ failed:\ $dead.stdio\ forwarding\ failed && $errors != *'UNKNOWN port'*'UNKNOWN port'* ]]; then
    # The last jump host reports it. Each hop after a dead one adds a line with UNKNOWN.
    echo unreachable
  else
    echo unknown
  fi
}

# ssh_reason EXIT_CODE ERRORS ADDRESS: why a call of ssh failed, in one line. For a host key, it ends with the fix.
ssh_reason() {
  local line reason='' entry='' file=''
  if [ "$1" = 124 ]; then echo 'it hangs: no answer within the time limit' && return; fi
  while read -r line; do
    case $line in
      '' | debug[123]:*) ;;
      'Offending '*' key in '*) file=${line#* key in } ;;
      *'ost key for '*' has changed and '*) entry=${line#*ost key for } ;;
      # These only follow the cause.
      *'UNKNOWN port'* | kex_exchange_identification:* | 'stdio forwarding failed' | 'Connection to '*' timed out') reason=${reason:-$line} ;;
      *) reason=$line ;;
    esac
  done <<< "${2//$'\r'/}"
  if [ "$reason" != 'Host key verification failed.' ]; then
    printf '%s\n' "$reason"
  elif [ -n "$entry" ]; then
    # ssh names the entry as it is stored, with its port.
    entry=${entry%% *}
    echo "the SSH host key of $entry has changed. If you have reinstalled it, run: $(quote_words ssh-keygen -R "$entry" ${file:+-f "${file%:*}"})"
  else
    echo "its SSH host key is not known yet. Set KVORUM_ACCEPT_HOST_KEYS=1, or confirm the key in a terminal: $(show_login "$3") true"
  fi
}
# identity_in COMMAND...: the identity in the etcd database that the command prints. Empty if it cannot be read.
identity_in() (
  set +e +o pipefail
  export LC_ALL=C
  # In protobuf, the name is followed by three empty fields and the UID.
  found=$("$@" | tr -d '\000' | grep -m 1 -aoE $'^\vkube-system\022\032"[*][$][0-9a-f-]{36}')
  # Objects may mention the identities of other clusters, so this is only for data in another encoding.
  if [ -z "$found" ] && "$@" | grep -aqF -- "$cluster_identity"; then found=$cluster_identity; fi
  printf '%s\n' "${found##*$}"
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
find_local_name lab

cluster=lab
image=registry.deckhouse.io/deckhouse/ce/install:v1.76.0
registry=registry.deckhouse.io
has_login=''
prefix=''
target=10.150.0.161
public_key=''
has_connection=''
asks_password=''
here=$(cd "$(dirname "$0")" && pwd)
read_logins "$here/.."
image=${KVORUM_INSTALLER_IMAGE:-$image}
# Two clusters may have the same name, but not the same first master, unless they are in different places in a cloud.
state=$HOME/.kvorum/dhctl/$cluster-${target//:/-}
is_state_of_another() {
  if [ -e "$state/place" ]; then [ "$(< "$state/place")" != "$cluster_place" ]; else [ "$local_name" != "$cluster" ]; fi
}
if [ -n "$cluster_place" ] && { [ -e "$state.$cluster_place" ] || is_state_of_another; }; then state+=.$cluster_place; fi
container=kvorum-dhctl-${state##*/}
kept=$HOME/.kvorum/addresses/$local_name
problems=() options=() flags=()

fail() {
  printf 'bootstrap.sh: %s\n' "$@" >&2
  exit 1
}
# mount FILE PATH_IN_THE_CONTAINER [ro]
mount() {
  if [[ $1 == *:* ]]; then problems+=("$1 cannot be mounted in a container, because its path has a colon"); fi
  options+=(--volume "$1:$2${3:+:$3}")
}

find_docker() {
  read -ra docker <<< "${KVORUM_DOCKER:-$(if command -v docker > /dev/null; then echo docker; else echo podman; fi)}"
  if ! command -v "${docker[0]}" > /dev/null; then
    problems+=("${KVORUM_DOCKER:-docker or podman} is not installed. It runs the installer container")
  elif ! "${docker[@]}" info > /dev/null; then
    problems+=("${docker[*]} does not answer. Start it, or set another command in KVORUM_DOCKER")
  fi
}

# In a cloud, only the key that the machines get will work.
choose_key() {
  local key
  for key in "${keys[@]}"; do
    if [[ $(ssh-keygen -y -P '' -f "$key" 2> /dev/null) == ?*" $public_key"* ]]; then
      if [[ $key != /* ]]; then key=$PWD/$key; fi
      mount "$key" /ssh/key ro
      flags+=(--ssh-agent-private-keys=/ssh/key)
      return
    fi
  done
  if key=$(ssh-add -L 2> /dev/null) && [[ $key == *" $public_key"* ]]; then
    mount "$SSH_AUTH_SOCK" /ssh/agent
    options+=(--env SSH_AUTH_SOCK=/ssh/agent)
  else
    problems+=("no SSH key${public_key:+ that matches sshPublicKey} was found. Set login.keyFile in the program or, if the key has a passphrase, run ssh-add")
  fi
}

choose_login() {
  if [ -n "$has_connection" ]; then
    mount "$here/connection.yml" /config/connection.yml ro
    flags+=(--connection-config=/config/connection.yml)
    return
  fi
  # With -G, ssh only says how it would log in.
  user=USER port=22 keys=() bastion=''
  read -ra ssh_words <<< "${KVORUM_SSH:-ssh}"
  # A script also knows the program's login.
  if [ -n "${logins-}" ]; then login_name=$target find_login "$target" && bastion=$jump_host; fi
  if [[ -n ${is_openssh-} || ${ssh_words[0]} = ssh ]] && [ -n "$target" ]; then
    while read -r option value; do
      case $option in
        user) user=$value ;;
        port) port=$value ;;
        identityfile) if [ -f "${value/#\~/$HOME}" ]; then keys+=("${value/#\~/$HOME}"); fi ;;
        proxyjump) bastion=${value//[][]/} ;;
      esac
    done <<< "$("${ssh_words[@]}" -T -G "$target" || true)"
  fi
  login=("--ssh-user=$user")
  if [ "$port" != 22 ]; then login+=("--ssh-port=$port"); fi
  if [[ $bastion =~ ^(([^@,]+)@)?([^@:,]+)(:([0-9]+))?$ ]]; then
    login+=("--ssh-bastion-host=${BASH_REMATCH[3]}" "--ssh-bastion-port=${BASH_REMATCH[5]:-22}" "--ssh-bastion-user=${BASH_REMATCH[2]:-$user}")
  fi
  # The local user name is the default of ssh, and a cloud image does not have that user.
  if [ "$user" = USER ] || { [ -n "$prefix" ] && [[ -z ${KVORUM_SSH-} && ${ssh_words[1]-} != -l ]] && [ "$user" = "$(id -un)" ]; }; then
    problems+=("the SSH user of the masters is unknown. Set it in the program, for example login: { user: 'ubuntu' }")
    return
  fi
  flags+=("${login[@]}")
  if [ -z "$prefix" ]; then flags+=("--ssh-host=$target"); fi
  choose_key
}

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

# Without its state, dhctl would create the machines of a cloud cluster a second time.
check_not_created() {
  local adopt='If the lock is lost, restore it, or run kvorum accept --adopt'
  if [ -z "$prefix" ] || [ -e "$state" ]; then return; fi
  if grep -qs "^$prefix-master-" "$kept"; then
    problems+=("$kept lists masters of this cluster, so it exists already. $adopt. If it was destroyed, remove that file")
  elif kube get node "$target" > /dev/null 2>&1 && ! is_kubectl_elsewhere; then
    problems+=("kubectl finds the node $target, so this cluster exists already. $adopt. If that is another cluster, switch the context")
  fi
}

# Whether the first master of a finished installation has been reinstalled since.
is_wiped() {
  [ -z "$prefix" ] && [ "$(run_ssh "$target" 'test -e /var/lib/bashible || test -e /etc/kubernetes || echo wiped' < /dev/null)" = wiped ]
}

# An existing login of the operator is replaced only if it does not work.
pull_image() {
  if "${docker[@]}" image inspect "$image" > /dev/null 2>&1 || "${docker[@]}" pull "$image"; then return; fi
  if [ -n "$has_login" ] && [ -s "$here/registry-login" ] && [ "${image%%/*}" = "$registry" ]; then
    echo "Logging in to $registry"
    tail -n +2 "$here/registry-login" | "${docker[@]}" login --username "$(head -n 1 "$here/registry-login")" --password-stdin "$registry" ||
      fail "cannot log in to $registry with the credentials of the program"
    if "${docker[@]}" pull "$image"; then return; fi
  fi
  fail "cannot pull $image. If the registry has another patch release, name its image in KVORUM_INSTALLER_IMAGE"
}

# A container outlives a script that is killed. It is waited for, so that two dhctl never work at once.
has_earlier_run_succeeded() {
  local status
  status=$("${docker[@]}" container inspect --format '{{.State.Status}}' "$container" 2> /dev/null) || return 1
  if [ "$status" = running ]; then echo "Waiting for the container of an earlier run. To watch it: ${docker[*]} logs --follow $container"; fi
  if [[ $status =~ ^(running|exited|stopped)$ ]]; then
    status=$("${docker[@]}" wait "$container") || fail "cannot wait for the container $container"
    if [ "$status" = 0 ]; then return; fi
  fi
  "${docker[@]}" rm "$container" > /dev/null || fail "cannot remove the container $container of an earlier run"
  return 1
}

run_dhctl() {
  local name
  pull_image
  mkdir -p "$state/cache"
  if [ -n "$cluster_place" ]; then echo "$cluster_place" > "$state/place"; fi
  # Only the names are arguments: a proxy URL may contain a password.
  for name in "${!DHCTL_CLI_@}" {HTTP,HTTPS,NO}_PROXY {http,https,no}_proxy; do
    if [ -n "${!name-}" ]; then options+=(--env "$name"); fi
  done
  echo "Running dhctl bootstrap in $image. Its state is in $state"
  # SELinux would deny the container access to the mounted files.
  "${docker[@]}" run --name "$container" --security-opt label=disable "${options[@]}" "$image" \
    dhctl bootstrap --config=/config/config.yml --use-cache=yes "${flags[@]}" ||
    fail 'dhctl has failed. Fix the problem that it reports, and run this again: it continues'
}

# At its end, dhctl prints a line for each master in a cloud: NAME | ssh [-J JUMP_HOST] USER@ADDRESS
keep_addresses() {
  local known
  # An earlier cluster in this place is gone, and its identity with it.
  if [ -e "$HOME/.kvorum/owners/$local_name" ]; then claim_local_name; else claim_if_free; fi
  known=$("${docker[@]}" logs "$container" 2>&1 |
    sed -nE "s/.*($prefix-master-[0-9]+) \| ssh (-J [^ ]+ )?([^ ]+@)?([0-9]+(\.[0-9]+){3}).*/\1 \4/p" | sort -u)
  if [ -z "$known" ]; then
    echo "dhctl has printed no addresses. Write a line for each master into $kept: NAME ADDRESS"
    return
  fi
  mkdir -p "${kept%/*}"
  printf 'format 1\n%s\n' "$known" > "$kept.$$"
  mv "$kept.$$" "$kept"
  echo "The runbooks connect to the internal addresses of the masters. If this machine cannot reach them, set in the program:"
  echo "  login: { user: '$user', jumpHost: '${bastion:-$user@${known##* }}' }"
}

case $* in
  '' | --check) ;;
  *) fail "$* is not an option. --help lists them" ;;
esac
if [ -e "$state/finished" ] && ! is_wiped; then
  echo "dhctl has already created this cluster. If it was destroyed since, remove $state${prefix:+ and $kept}"
  exit
fi

# The brackets keep this line from looking like a placeholder to the tests of a program.
if grep -qs '<[s]ecret:' "$here"/{config,connection}.yml; then problems+=('this is a preview, with placeholders for secrets. Use the output of a real synth'); fi
find_docker
mount "$here/config.yml" /config/config.yml ro
mount "$state/cache" /tmp/dhctl
choose_login
if [ -n "$asks_password" ]; then
  if [ ! -t 0 ]; then problems+=('dhctl before 1.76 asks for the sudo password. Run this on a terminal'); fi
  options+=(--interactive --tty) flags+=(--ask-become-pass)
fi
check_not_created
if [ ${#problems[@]} -gt 0 ]; then fail "${problems[@]}"; fi
if [ "$*" = --check ]; then exit; fi

# The files of dhctl may belong to root, so they are moved and not removed.
if [ -e "$state/finished" ]; then mv "$state" "$(mktemp -d "$state.old.XXXXXX")"; fi
if [ ! -e "$state" ] || ! has_earlier_run_succeeded; then
  "${docker[@]}" rm "$container" > /dev/null 2>&1 || true
  run_dhctl
fi
if [ -n "$prefix" ]; then keep_addresses; fi
touch "$state/finished"
"${docker[@]}" rm "$container" > /dev/null
