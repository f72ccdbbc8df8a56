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

# @beginning@

# @cluster@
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

# @prelude@
warn() { echo "warning: $1" >&2; }
stop_on_problems() {
  if [ ${#problems[@]} = 0 ]; then return; fi
  printf 'bootstrap.sh: %s\n' "${problems[@]}" >&2
  exit 1
}

# @installer_container@

# @host_checks@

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
  # @ssh_login@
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

# @release_has@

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
  if image_has @dhctl_verbose_flag@; then flags+=(--verbose); fi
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
  if [[ -n $image && -z $prefix ]] && ! image_has @reliable_abort@; then verify_cleanup; fi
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
  printf 'format @format@\n%s\n' "$known" > "$kept.$$"
  mv "$kept.$$" "$kept"
  # dhctl deletes masters from the highest number down.
  first=$(sed -n "s/^$target //p" "$kept")
  if [[ -n $bastion || -z $first ]]; then return; fi
  echo "The runbooks connect to the internal addresses of the masters. If this machine cannot reach them, set in the program:"
  echo "  login: { user: '$user', jumpHost: '$user@$first' }"
  echo "That is $target. A separate jump host is better: no runbook can replace the master that it connects through."
}

# @destroy@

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
