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

# @beginning@

# @cluster@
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

fail() {
  printf 'bootstrap.sh: %s\n' "$@" >&2
  exit 1
}

# @installer_container@

choose_login() {
  if [ -n "$has_connection" ]; then
    mount "$here/connection.yml" /config/connection.yml ro
    flags+=(--connection-config=/config/connection.yml)
    return
  fi
  # @ssh_login@
  # The local user name is the default of ssh, and a cloud image does not have that user.
  if [ "$user" = USER ] || { [ -n "$prefix" ] && [[ -z ${KVORUM_SSH-} && ${ssh_words[1]-} != -l ]] && [ "$user" = "$(id -un)" ]; }; then
    problems+=("the SSH user of the masters is unknown. Set it in the program, for example login: { user: 'ubuntu' }")
    return
  fi
  flags+=("${login[@]}")
  if [ -z "$prefix" ]; then flags+=("--ssh-host=$target"); fi
  pass_key "$public_key" ||
    problems+=("no SSH key${public_key:+ that matches sshPublicKey} was found. Set login.keyFile in the program or, if the key has a passphrase, run ssh-add")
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
  pull_image "$image" "$registry" "${has_login:+$here/registry-login}"
  if [ ${#problems[@]} -gt 0 ]; then fail "${problems[@]}"; fi
  mkdir -p "$state/cache"
  if [ -n "$cluster_place" ]; then echo "$cluster_place" > "$state/place"; fi
  pass_variables "${!DHCTL_CLI_@}"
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
  printf 'format @format@\n%s\n' "$known" > "$kept.$$"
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
