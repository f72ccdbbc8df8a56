#!/usr/bin/env bash
# Replaces a master that is lost permanently. Cluster: lab.
#
#   replace-master.sh --dead MASTER [--address ADDRESS]
#
#   --dead       the master that is lost
#   --address    the address of the new machine, if it differs from the old one
#   --check      show which steps are done, and change nothing
#   --until STEP stop after this step
#   --fixes FINDING  end by checking that status.sh no longer has this finding
#   --powered-off MASTER,...  confirm that these masters are off, if the script cannot tell and asks for it
#   --accept-host-keys  trust the SSH keys of new hosts. A changed key is never accepted
#   --lang ru    print messages in Russian (the default if LANG is Russian)
#
# replace-master.md describes the same steps. You can interrupt and rerun this script at any time: it checks the cluster to see what is done.
# Hosts are reached with ssh and the program's `login`, or with the command in KVORUM_SSH, which is called with an address and a command to run.
# The local kubectl is used, or the command in KVORUM_KUBECTL.
# Exit codes: 0 done, 4 the finding remains, 5 it could not be checked, 10 nothing was changed, 20 timed out, 30 canceled by you.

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
  exit 10
fi
set -euo pipefail
shopt -s inherit_errexit
# Programs speak English, whatever the operator does.
# shellcheck disable=SC2034
language=${LC_ALL:-${LC_MESSAGES:-${LANG-}}}
export LC_ALL=C
umask 077

# is_known FILE: whether this script supports the format version in the file's first line. The default is 1.
is_known() {
  local number
  number=$(sed -nE '1s/^format ([0-9]+)$/\1/p' "$1" 2> /dev/null || true)
  [ "${number:-1}" -le 1 ]
}
# is_unfinished JOURNAL: whether a run has begun a change, and no run has finished since.
is_unfinished() { awk '/^END / { open = 0 } $2 == "begins" && $3 !~ /^(tools|(final-)?backup|prepare|keys|etcd-image|raft-snapshot|copy-[0-9]+|edits-.+|remove-file)$/ { open = 1 } END { exit !open }' "$1" 2> /dev/null; }
# answer COMMAND...: prints yes if it succeeds, and no otherwise.
answer() {
  if "$@"; then echo yes; else echo no; fi
}

# --- the cluster

cluster=lab operation=replace-master
plan=1984b4f19236d547
etcd=3.6 tools='etcdctl etcdutl'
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
read_owner "$(dirname "$0")/identity.txt"
cluster_identity=${KVORUM_IDENTITY:-$owner_identity} cluster_place=$owner_place
find_local_name lab
# identity_question: prints the code with which a master reports its identity, if there is one to compare it with.
identity_question() {
  if [ -z "$cluster_identity" ]; then return; fi
  printf 'cluster_identity=%q\n' "$cluster_identity"
  declare -f identity_in
  cat << 'IDENTITY'
# A failed disk may never answer.
host_identity() { identity_in timeout 10 cat /var/lib/etcd/member/snap/db; }
printf '\nidentity %s\n' "$(host_identity)"
IDENTITY
}
masters='master01 master02 master03'
addresses='10.150.0.161 10.150.0.162 10.150.0.163'
backups=$HOME/.kvorum/backups/$local_name
address_of() {
  # A new machine may have another address.
  if [ -n "${hosts_move-}" ] && moved_address_of "$1"; then return; fi
  if [ "$1" = "${dead-}" ] && [ -n "${new_address-}" ]; then echo "$new_address" && return; fi
  case $1 in
    master01) echo 10.150.0.161 ;;
    master02) echo 10.150.0.162 ;;
    master03) echo 10.150.0.163 ;;
    worker01) echo 10.150.0.171 ;;
    worker02) echo 10.150.0.172 ;;
    worker03) echo 10.150.0.173 ;;
    *) return 1 ;;
  esac
}
# Hosts get these variables.
shared='cluster etcd tools addresses its_name its_address given_seconds KVORUM_NAMES dead new_address dead_address lost_addresses sums discovery'
IFS= read -r -d '' host_functions << 'FUNCTIONS' || true
set -euo pipefail
shopt -s inherit_errexit
export LC_ALL=C
unset ETCDCTL_API
export -n {http,https,ftp,all,no}_proxy {HTTP,HTTPS,FTP,ALL,NO}_PROXY
export PATH=/var/lib/kvorum/bin:/opt/bin:/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin
# A host may have the etcd binaries only inside the etcd container.
export PATH=$PATH:/proc/$(pgrep -o -x etcd)/root/usr/local/bin
export ETCDCTL_ENDPOINTS=https://$address:2379 ETCDCTL_COMMAND_TIMEOUT=5s ETCDCTL_DIAL_TIMEOUT=2s
export ETCDCTL_CACERT=/etc/kubernetes/pki/etcd/ca.crt
export ETCDCTL_CERT=/etc/kubernetes/pki/etcd/healthcheck-client.crt
export ETCDCTL_KEY=/etc/kubernetes/pki/etcd/healthcheck-client.key
export KUBECONFIG=/etc/kubernetes/admin.conf

# newer_state: prints a message if a newer script has left state that this one could misread.
newer_state() {
  if ! is_known /var/lib/kvorum/format; then echo "its /var/lib/kvorum has a newer format than this script supports. Use the runbooks of the newer kvorum"; fi
}
# members: prints each member's ID, state, name, peer URL, client URL and learner flag. Fails without a quorum.
members() {
  local list
  etcdctl get kvorum > /dev/null
  list=$(etcdctl member list -w simple)
  if [ -z "$list" ]; then return 1; fi
  printf '%s\n' "$list"
}
# member_state ADDRESS: absent, unstarted, learner or voter.
member_state() {
  local list
  list=$(members)
  awk -F ', ' -v url="https://$1:2380" '
    $4 == url { print ($2 != "started" ? "unstarted" : $6 == "true" ? "learner" : "voter"); found = 1 }
    END { if (!found) print "absent" }' <<< "$list"
}
# serves ADDRESS: whether the member there is part of the quorum.
serves() {
  ETCDCTL_ENDPOINTS=https://$1:2379 etcdctl get kvorum > /dev/null 2>&1
}
# verify_members [ADDRESS...]: checks that all members, except those at the addresses, are planned, vote and respond. An unresponsive one is
# stored in $silent_member, and $silent_hint is added to the reason.
# shellcheck disable=SC2120 # the addresses are optional
verify_members() {
  local list state name peer other
  list=$(members)
  while IFS=, read -r _ state name peer _ learner; do
    other=${peer# https://}
    other=${other%:*}
    case " $* " in *" $other "*) continue ;; esac
    case " $addresses " in
      *" $other "*) ;;
      *) echo "no: etcd has a member that the plan does not know, ${name# } at $other" && return ;;
    esac
    if [ "$state" != ' started' ]; then echo "no: the member at $other was added and never started" && return; fi
    if [ "$learner" != ' false' ]; then echo "no: the member at $other does not vote yet" && return; fi
    if ! serves "$other"; then silent_member=$other && echo "no: the member at $other does not answer${silent_hint-}" && return; fi
  done <<< "$list"
  echo yes
}
# leads: whether the member of this host is the leader.
leads() {
  local status
  status=$(etcdctl endpoint status -w fields)
  [ "$(sed -n 's/^"MemberID" : //p' <<< "$status")" = "$(sed -n 's/^"Leader" : //p' <<< "$status")" ]
}
# runs PATTERN: whether a process matches. pgrep exits with 1 if none does, and with a higher code on errors.
runs() {
  local status=0
  pgrep -f "$1" > /dev/null || status=$?
  if [ "$status" -gt 1 ]; then exit 2; fi
  return "$status"
}
# runs_etcd: whether this host's own member runs. A restored copy for reading does not count.
runs_etcd() {
  runs '(^|/)etcd .*--data-dir=/var/lib/etcd( |$)'
}
# describe_wrong_host: prints a message if the host's etcd member has an unexpected name, and so belongs to another cluster.
describe_wrong_host() {
  local own
  own=$(cat /etc/kubernetes/{manifests,stopped}/etcd.yaml 2> /dev/null | sed -n 's/^ *- --name=\([A-Za-z0-9.-]*\)$/\1/p' || true)
  if [ -z "$own" ] && runs_etcd; then
    own=$(etcdctl member list -w simple 2> /dev/null | awk -F ', ' -v url="https://$address:2380" '$4 == url { print $3 }' || true)
  fi
  own=${own%%$'\n'*}
  case " $own $(uname -n) " in
    *" ${host%%.*}"[.\ ]*) ;;
    *)
      if [ -n "$own" ] && [ "${KVORUM_NAMES-}" != differ ]; then
        echo "the host at this address is $own, which belongs to another cluster. Check your network and the planned addresses. If it is the right host, set KVORUM_NAMES=differ"
      fi
      ;;
  esac
}
FUNCTIONS
host_functions+=$(declare -f answer is_known)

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

# --- hosts

# The limit is short, because a runbook checks a lost host many times.
connect_seconds=5
read_logins "$(dirname "$0")"

# remote HOST COMMAND: runs the command as root. It must not contain single quotes.
remote() {
  login_name=$1 run_ssh "$(address_of "$1")" "if [ \"\$(id -u)\" = 0 ]; then $2; else sudo -n sh -c '$2'; fi"
}
# on HOST: runs standard input on the host, with the host functions. The code is wrapped in a function, so that nothing runs if
# it arrives truncated.
on() {
  local host=$1 name text
  text=$(cat)
  if [ "$host" = serving ]; then host=$(serving) || return 1; fi
  {
    # Bash reads a pipe one byte at a time, so cat reads all but the first line.
    # shellcheck disable=SC2016 # this is for the host's shell
    printf '%s\n' 'eval "$(cat)" && main < /dev/null' 'main() {'
    printf 'host=%q address=%q\n' "$host" "$(address_of "$host")"
    for name in $shared; do printf '%s=%q\n' "$name" "${!name-}"; done
    printf '%s\n%s\n}\n' "$host_functions" "$text"
  } | remote "$host" 'exec bash -s'
}
# failure_of HOST EXIT_CODE ERROR_FILE: why a command on a host failed, in one line.
failure_of() { login_name=$1 ssh_reason "$2" "$(< "$3")" "$(address_of "$1" || echo ADDRESS)"; }
# reachability_of HOST EXIT_CODE ERROR_FILE
reachability_of() { reachability "$2" "$(< "$3")" "$(address_of "$1" || true)"; }
# about HOST: sets its_name and its_address to the step's host. Commands on other hosts can read them, too.
about() {
  its_name=$1 its_address=$(address_of "$1" || true)
}
# serving: prints a master whose etcd member is part of the quorum. It skips masters that are leaving or lost.
serving() {
  local host answer
  if [ ! -s "$work/serving" ]; then
    for host in $masters; do
      case " ${avoid-} " in *" $host "*) continue ;; esac
      answer=$(on "$host" << 'HOST' || true
answer serves "$address"
HOST
)
      if [ "$answer" = yes ]; then
        echo "$host" > "$work/serving"
        break
      fi
    done
  fi
  if [ ! -s "$work/serving" ]; then
    echo 'no master is part of an etcd quorum' >&2
    return 1
  fi
  cat "$work/serving"
}
# fetch HOST PATH FILE
fetch() {
  local host=$1
  if [ "$host" = serving ]; then host=$(serving); fi
  remote "$host" "cat $2" < /dev/null > "$3.part"
  mv "$3.part" "$3"
}
is_powered_off() { [[ ,$powered_off, = *",$1,"* ]]; }

# --- kubectl

read -ra kubectl <<< "${KVORUM_KUBECTL:-kubectl}"
kube() {
  if [ -e "$work/kubectl-is-free" ]; then same_cluster < /dev/null || return 1; fi
  "${kubectl[@]}" --request-timeout=15s "$@"
}
# pin_cluster: pins kubectl to the current cluster, even if the operator switches the context during the run.
pin_cluster() {
  local kept=$work/kubeconfig view=(config view --flatten)
  "${kubectl[@]}" "${view[@]}" > "$kept" 2> /dev/null || view+=(--minify)
  # --flatten fails if another context refers to a missing file. --minify avoids that, but may drop a user that KVORUM_KUBECTL names.
  if [ "${#view[@]}" = 4 ] && [ "${#kubectl[@]}" = 1 ]; then "${kubectl[@]}" "${view[@]}" > "$kept" 2> /dev/null || true; fi
  # Relative paths would break in the copy.
  if [ -s "$kept" ] && ! grep -qE '^ *(tokenFile: [^/]|command: [^/]+/)' "$kept" &&
    prints_pinned_config "$kept" "${view[@]}" && ! prints_pinned_config /dev/null "${view[@]}"; then
    kubectl+=("--kubeconfig=$kept")
  else
    rm "$kept"
    touch "$work/kubectl-is-free"
  fi
}
# prints_pinned_config FILE ARGUMENT...: whether kubectl prints the pinned configuration when it is given this kubeconfig.
prints_pinned_config() {
  "${kubectl[@]}" "--kubeconfig=$1" "${@:2}" 2> /dev/null | cmp -s - "$work/kubeconfig"
}
# same_cluster: fails when kubectl talks to another cluster than the first time.
same_cluster() {
  local uid
  uid=$("${kubectl[@]}" --request-timeout=15s get namespace kube-system -o 'jsonpath={.metadata.uid}') || return 1
  if [ ! -s "$work/uid" ]; then echo "$uid" > "$work/uid"; fi
  if [ "$uid" != "$(cat "$work/uid")" ]; then
    echo 'kubectl now points to a different cluster: switch back to the context that this run started with' >&2
    return 1
  fi
}

# --- language

# in_language TEXT: translates it for the locale, or for --lang. Messages from hosts stay in English.
in_language() {
  case $language in
    ru*) in_russian "$1" ;;
    *) printf '%s\n' "$1" ;;
  esac
}
# tell FORMAT VALUE...: prints a translated message.
tell() {
  local format
  format=$(in_language "$1")
  shift
  # shellcheck disable=SC2059 # a value is never a format
  printf "$format\n" "$@"
}
in_russian() {
  case $1 in
    'Every other etcd member answers') printf '%s\n' 'Все остальные участники etcd отвечают' ;;
    'nothing has been done yet') printf '%s\n' 'не нужен, пока ничего не изменено' ;;
    'The etcd binaries are on the hosts') printf '%s\n' 'Утилиты etcd есть на хостах' ;;
    'A snapshot is verified by a test restore and copied to your machine') printf '%s\n' 'Снимок проверен пробным восстановлением и скопирован на ваш компьютер' ;;
    'nothing was changed yet') printf '%s\n' 'не нужен, пока ничего не изменено' ;;
    'warn  %s: no new snapshot could be taken: %s') printf '%s\n' 'warn  %s: не удалось сделать новый снимок: %s' ;;
    '      Continuing with a snapshot that is %s minutes old: %s') printf '%s\n' '      Используется снимок, сделанный %s мин назад: %s' ;;
    'kubectl talks to this cluster') printf '%s\n' 'kubectl обращается к этому кластеру' ;;
    'switch to the right kubectl context and start again') printf '%s\n' 'выберите нужный контекст kubectl и начните снова' ;;
    'The lost member has sent no traffic for 15 s') printf '%s\n' 'От потерянного участника нет трафика 15 с' ;;
    'The lost member is removed from etcd') printf '%s\n' 'Потерянный участник удалён из etcd' ;;
    'not needed: the other members keep working, and a new machine replaces the lost one') printf '%s\n' 'не нужен: остальные участники продолжают работать, а потерянную машину заменит новая' ;;
    'The Node object is deleted') printf '%s\n' 'Объект Node удалён' ;;
    'the node is registered again when its host rejoins') printf '%s\n' 'узел появится снова, когда его хост присоединится' ;;
    'The machine is up and reachable') printf '%s\n' 'Машина подготовлена и доступна' ;;
    'the cluster works without this machine, but has fewer spare members') printf '%s\n' 'кластер работает и без этой машины, но с меньшим запасом' ;;
    'Boot a machine with the Ignition config of this host. It joins automatically. Then confirm its new SSH host key: the script asks in a terminal, and otherwise prints the command.') printf '%s\n' 'Загрузите машину с конфигурацией Ignition этого хоста. Она присоединится сама. Затем подтвердите новый SSH-ключ хоста: в терминале скрипт спросит об этом, а без терминала выведет команду.' ;;
    'The host has no leftovers from a previous installation') printf '%s\n' 'На хосте нет остатков прежней установки' ;;
    'the old data is in /var/lib/etcd-old') printf '%s\n' 'старые данные лежат в /var/lib/etcd-old' ;;
    'The existing etcd members respond') printf '%s\n' 'Существующие участники etcd отвечают' ;;
    'fix the unreachable member first') printf '%s\n' 'сначала восстановите недоступного участника' ;;
    'The host is a master') printf '%s\n' 'Хост стал master-узлом' ;;
    'rerun the script to continue the failed attempt. To abandon it, remove the etcd member and reset the host') printf '%s\n' 'повторный запуск продолжит неудачную попытку; чтобы отказаться, удалите участника из etcd и сбросьте хост' ;;
    'The master works: etcd, API server, controllers, node') printf '%s\n' 'Master-узел работает: etcd, API-сервер, контроллеры, узел' ;;
    'investigate this master before you touch another one: journalctl -u kubelet, ls /var/log/containers') printf '%s\n' 'разберитесь с этим master-узлом, прежде чем трогать другой: journalctl -u kubelet, ls /var/log/containers' ;;
    'The DNS Pods are ready') printf '%s\n' 'Поды DNS готовы' ;;
    'the master works and stays. kvorum status shows what is wrong with DNS') printf '%s\n' 'master-узел работает и остаётся в кластере. Что не так с DNS, покажет kvorum status' ;;
    'kubectl leads to another cluster: its identity is %s, but the lock has %s. Switch the context, or run: %s') printf '%s\n' 'kubectl обращается к другому кластеру: его идентификатор — %s, а в lock-файле записан %s. Переключите контекст или выполните: %s' ;;
    '%s belongs to another cluster: its identity is %s, but the lock has %s. Check your network and the planned addresses. If the cluster was rebuilt on purpose, set %s') printf '%s\n' '%s принадлежит другому кластеру: его идентификатор — %s, а в lock-файле записан %s. Проверьте сеть и адреса в программе. Если кластер пересоздан намеренно, задайте %s' ;;
    'warning: the etcd database has %s MB, and %s percent of it is unused. A new member copies all of it, and may time out. To shrink it first, stop this script and run %s. While a master is lost, run "etcdctl defrag" on one member at a time instead: it pauses that member.') printf '%s\n' 'предупреждение: база etcd занимает %s МБ, из них не используется (в процентах): %s. Новый участник копирует её целиком и может не успеть. Чтобы сначала уменьшить её, остановите этот скрипт и запустите %s. Пока один из master-узлов потерян, вместо этого выполните «etcdctl defrag» на участниках по очереди: на это время участник перестаёт отвечать.' ;;
    '      The SSH host key of %s has changed. Continue only if its machine was replaced: this runs %s') printf '%s\n' '      SSH-ключ хоста %s изменился. Продолжайте, только если его машина заменена: будет выполнено %s' ;;
    '      Type %s to continue:') printf '%s\n' '      Чтобы продолжить, введите %s:' ;;
    'It was not confirmed.') printf '%s\n' 'Нет подтверждения.' ;;
    '      Logging in to %s for the first time:') printf '%s\n' '      Первый вход на %s:' ;;
    '%s (%s, or its public address)') printf '%s\n' '%s (%s или его публичный адрес)' ;;
    'Set login.jumpHost in the program, or -J in KVORUM_SSH, to %s, which stays up.') printf '%s\n' 'Укажите в login.jumpHost программы или в -J в KVORUM_SSH узел %s: он продолжит работать.' ;;
    'Set login.jumpHost in the program, or -J in KVORUM_SSH, to a machine outside the cluster.') printf '%s\n' 'Укажите в login.jumpHost программы или в -J в KVORUM_SSH машину вне кластера.' ;;
    'Or set it to %s, and run: %s') printf '%s\n' 'Или укажите %s и выполните: %s' ;;
    'Then set it to a master that is done, and run the rest.') printf '%s\n' 'Затем укажите уже готовый master-узел и выполните остальные шаги.' ;;
    '%s is the jump host of this run, and the step %s would take it down. Nothing was changed.') printf '%s\n' '%s служит jump-хостом для этого запуска, а шаг %s отключил бы его. Ничего не изменено.' ;;
    'warning: %s is the jump host of this run, and the step %s reboots or resets it. While it is down, no host can be reached.') printf '%s\n' 'предупреждение: %s служит jump-хостом для этого запуска, а шаг %s перезагружает или сбрасывает его. Пока он не работает, все хосты недоступны.' ;;
    '%s is in --powered-off, but it answers') printf '%s\n' '%s указан в --powered-off, но отвечает' ;;
    'these masters may still be running. Fix the login, or make sure that they are off and add --powered-off %s') printf '%s\n' 'эти master-узлы, возможно, ещё работают. Исправьте подключение или убедитесь, что они выключены, и добавьте --powered-off %s' ;;
    'wait  %s (%s s): %s') printf '%s\n' 'wait  %s (%s с): %s' ;;
    'You are at: %s') printf '%s\n' 'Вы на шаге: %s' ;;
    'Command output: %s') printf '%s\n' 'Вывод команд: %s' ;;
    'Stopped. Completed steps are kept: run the same command to resume.') printf '%s\n' 'Выполнение остановлено. Завершённые шаги сохранены: чтобы продолжить, запустите ту же команду.' ;;
    'Rollback: %s') printf '%s\n' 'Откат: %s' ;;
    'This run changed nothing, but an earlier one has begun its changes and has not finished. Its completed steps are kept.') printf '%s\n' 'Этот запуск ничего не изменил, но один из предыдущих начал изменения и не закончил их. Его завершённые шаги сохранены.' ;;
    'Nothing was changed.') printf '%s\n' 'Ничего не изменено.' ;;
    'To try again, run: %s') printf '%s\n' 'Чтобы повторить попытку, выполните: %s' ;;
    'waiting for the lock on %s') printf '%s\n' 'ждём блокировку на %s' ;;
    'Resuming the run that began at %s. To repeat its work, add: --since now') printf '%s\n' 'Продолжается запуск, начатый в %s. Чтобы повторить его работу, добавьте: --since now' ;;
    '      This cannot be undone. Type %s to continue:') printf '%s\n' '      Это нельзя отменить. Чтобы продолжить, введите %s:' ;;
    '      it failed: %s') printf '%s\n' '      не удалось: %s' ;;
    '      it failed, retrying: %s') printf '%s\n' '      не удалось, пробуем ещё раз: %s' ;;
    '      it has failed %s times in the same way, retrying for %s more seconds. The output ends with:') printf '%s\n' '      ошибка повторяется (попыток: %s), пробуем ещё %s с. Конец вывода:' ;;
    'skip  %s: %s is skipped: %s') printf '%s\n' 'skip  %s: %s пропущен: %s' ;;
    'Stopped at the requested step.') printf '%s\n' 'Выполнение остановлено на указанном шаге.' ;;
    'checking %s') printf '%s\n' 'проверяем %s' ;;
    '      %s: starting. Goal: %s') printf '%s\n' '      %s: начинаем. Цель: %s' ;;
    'waiting for the goal: %s') printf '%s\n' 'ждём результата: %s' ;;
    'its commands are running; see %s') printf '%s\n' 'выполняются команды шага, см. %s' ;;
    'It failed: %s') printf '%s\n' 'Не удалось: %s' ;;
    '      waiting: %s') printf '%s\n' '      ждём: %s' ;;
    'Timed out after %s seconds%s') printf '%s\n' 'Время ожидания (%s с) истекло%s' ;;
    'reading the state of the cluster') printf '%s\n' 'читаем состояние кластера' ;;
    'Nothing in the cluster had to be changed.') printf '%s\n' 'В кластере ничего не пришлось менять.' ;;
    Done.) printf '%s\n' 'Готово.' ;;
    *) printf '%s\n' "$1" ;;
  esac
}

# --- this run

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
# runbook_command NAME [FOLDER]: the command that starts a runbook. `kvorum` sets KVORUM_RUN.
runbook_command() {
  if [[ $1 = status && ${KVORUM_RUN-} = *' run' ]]; then echo "${KVORUM_RUN% run} status" && return; fi
  if [ -n "${KVORUM_RUN-}" ]; then echo "$KVORUM_RUN $1"; else echo "${2:-.}/$1.sh"; fi
}
lock_command="$(declare -f take_lock)
if take_lock /run/kvorum.lock \"$$ $HOSTNAME $operation\"; then
  if [ ! -s /var/lib/kvorum/format ]; then mkdir -p /var/lib/kvorum; echo format 1 > /var/lib/kvorum/format; fi
  echo held
  exec cat
fi
echo busy \$(cat /run/kvorum.lock)"

say() { printf '%s\n' "$*"; }
note() { printf '%s\n' "$*" >> "$journal"; }
# refuse REASON: stops before anything is changed, for example because an option is invalid.
refuse() {
  echo "$operation: $*" >&2
  exit 10
}
is_under_apply() { [ -n "${KVORUM_RUN_FOLDER-}" ]; }
# set_progress TEXT: what the script is waiting for. It is empty while the script waits for the operator.
set_progress() { printf '%s\n' "$1" > "$work/progress"; }
# print_progress SUBJECT SECONDS
print_progress() {
  local detail=''
  read -r detail 2> /dev/null < "$work/progress" || true
  if [ -z "$detail" ]; then return; fi
  tell 'wait  %s (%s s): %s' "$1" "$2" "$detail"
  if [ "$2" -ge 45 ] && declare -F "${diagnosis-}" > /dev/null; then "${diagnosis[@]}" 2> /dev/null | tr -d '\000-\011\013-\037' | sed 's/^/      /'; fi
}
# give_up CODE CAUSE: prints the step, the rollback, the cause and the next command. Then it calls the runbook's clean_up, if any.
give_up() {
  local code=$1 cause=$2
  # Under `kvorum apply`, one Ctrl-C arrives twice: from the terminal, and forwarded.
  trap '' INT
  set_progress '' || true
  # The errors of the last check usually explain the failure.
  cat "$work"/check-errors-* >> "$log" 2> /dev/null || true
  {
    say ''
    tell 'You are at: %s' "$current"
    if [ -s "$log" ]; then tell 'Command output: %s' "$log"; fi
    if [ -n "$changed" ]; then
      tell 'Stopped. Completed steps are kept: run the same command to resume.'
      tell 'Rollback: %s' "$rollback"
    elif is_unfinished "$journal"; then
      tell 'This run changed nothing, but an earlier one has begun its changes and has not finished. Its completed steps are kept.'
    else
      tell 'Nothing was changed.'
    fi
    say "$cause"
    if ! is_under_apply; then tell 'To try again, run: %s' "$own_command"; fi
  } >&2
  # status.sh advises another repair after one that has failed, but not after one that was interrupted.
  if [ -n "$changed" ] && [ "$code" = 20 ]; then note "$(date -u +%FT%TZ) fails" || true; fi
  if [ -z "$changed" ] && [ "$code" = 20 ]; then code=10; fi
  if declare -F clean_up > /dev/null; then clean_up >> "$log" 2>&1 || true; fi
  exit "$code"
}
# identify_hosts HOST...: stops if one belongs to another cluster, for example at another site with the same addresses.
identify_hosts() {
  local host why
  for host; do
    {
      status=0
      on "$host" > "$work/identity-$host" 2> "$work/login-errors-$host" <<< $'describe_wrong_host\nnewer_state\n'"$(identity_question)" || status=$?
      case $status/$(reachability_of "$host" "$status" "$work/login-errors-$host") in
        124/* | */unreachable) touch "$work/no-answer-$host" ;;
        */unknown) is_powered_off "$host" || say "warning: $host: $(failure_of "$host" "$status" "$work/login-errors-$host")" >&2 ;;
      esac
    } &
  done
  wait_for_jobs || true
  for host; do
    read -r why < "$work/identity-$host" || true
    if [ -n "$why" ]; then refuse "$host, at $(address_of "$host"): $why"; fi
  done
}
# lock_host HOST: keeps other runs off the host until this run and its last command have finished.
lock_host() {
  local lock=$work/lock-$1 begin=$SECONDS state pid machine what
  if [ -e "$work/no-answer-$1" ]; then return; fi
  while :; do
    : > "$lock"
    # The lock lives as long as its connection, which this shell keeps open and never writes to.
    exec {connection}> >({ in_time=() && remote "$1" "$lock_command" > "$lock" || echo gone >> "$lock"; } 2> /dev/null)
    until [ -s "$lock" ]; do sleep 0.05; done
    read -r state pid machine what < "$lock"
    if [ "$state" = held ]; then return; fi
    exec {connection}>&-
    # An unreachable host needs no lock.
    if [ "$state" != busy ]; then return; fi
    # Wait only for a killed run from this machine, whose last command may still be running on the host.
    if [ "$machine" != "$HOSTNAME" ] || kill -0 "$pid" 2> /dev/null; then
      refuse "another run is in progress on $1: $what, process $pid on $machine"
    fi
    if [ $((SECONDS - begin)) -gt "$(at_least 600)" ]; then refuse "a command from a killed run is still running on $1"; fi
    set_progress "$(tell 'waiting for the lock on %s' "$1")"
    sleep 0.5
  done
}

# verify_repair: repeats the check of status.sh that has advised this run. Fails with 4 if its finding remains, and with 5 if that is unknown.
verify_repair() {
  [ -z "$fixes" ] || "$BASH" "$(dirname "$0")/status.sh" --lang "$language" --verify "$fixes" || return $(($? == 4 ? 4 : 5))
}

# --- the SSH host keys of new machines

keys_asked=''

# may_confirm_host_keys KIND: whether a step can meet a new machine, and the operator is there to check its key.
may_confirm_host_keys() {
  if [ -n "$is_interactive" ]; then return 0; fi
  [[ ' provide_machine ' = *" $1 "* && -n $is_openssh && -t 7 ]] && { : > /dev/tty; } 2> /dev/null
}

# confirm_host_keys HOST...: finds the first host whose last check failed on its host key, and prompts to trust the key. Fails if there is none.
confirm_host_keys() {
  local host errors
  for host; do
    if [[ " $keys_asked " = *" $host "* ]] || ! grep -qs '^Host key verification failed' "$work/check-errors-$host"; then continue; fi
    # A check may log in to several hosts.
    errors=$(remote "$host" true 2>&1 < /dev/null) || true
    if [[ $errors != *'Host key verification failed'* ]]; then continue; fi
    keys_asked+=" $host"
    confirm_host_key "$host" "$errors"
    return 0
  done
  return 1
}

# confirm_host_key HOST SSH_ERRORS
confirm_host_key() {
  local forget_key errors
  find_old_key "$2"
  if [ ${#forget_key[@]} != 0 ]; then
    tell '      The SSH host key of %s has changed. Continue only if its machine was replaced: this runs %s' "$1" "$(quote_words "${forget_key[@]}")"
    ask_to_type yes "$(tell '      Type %s to continue:' yes)" <&7 || give_up 30 "$(tell 'It was not confirmed.')"
    "${forget_key[@]}" >> "$log" 2>&1
  fi
  # ssh shows the fingerprint, and asks.
  tell '      Logging in to %s for the first time:' "$1"
  errors=$(ssh_batch='' in_time=() && remote "$1" true 2>&1 < /dev/null) || true
  # Other errors may pass, because the machine may still be booting.
  if [[ $errors = *'Host key verification failed'* ]]; then give_up 30 "$(tell 'It was not confirmed.')"; fi
}

# --- steps

# run_check KIND HOST: prints `yes`, `yes: REMARK`, `no` or `no: REASON`. Any other result becomes `unclear: REASON`.
run_check() {
  local answer status
  set +e
  answer=$(set -e; "is_$1" "$2" 2> "$work/check-errors-$2")
  status=$?
  set -e
  case $answer in yes | 'yes: '* | no | 'no: '*) ;; *) status=$((status ? status : 1)) ;; esac
  if [ "$status" = 0 ]; then echo "$answer"; else echo "unclear: $(failure_of "$2" "$status" "$work/check-errors-$2")"; fi
}
# check_step KIND HOST...: checks a step. Sets `undone` and `unclear` to the hosts with those results, `reason` and `remark`, and
# `skips` to a line `HOST REASON` for each host that is skipped.
check_step() {
  local kind=$1 host answer started=0
  shift
  undone='' unclear='' reason='' remark='' skips=()
  for host; do
    run_check "$kind" "$host" > "$work/answer-$host" &
    if ((++started % MAX_PARALLEL == 0)); then wait_for_jobs; fi
  done
  wait_for_jobs
  for host; do
    answer=$(cat "$work/answer-$host")
    case $answer in
      yes) ;;
      'yes: skipped: '*) skips+=("$host ${answer#yes: skipped: }") ;;
      'yes: '*) remark=${answer#yes: } ;;
      no) undone="$undone $host" ;;
      'no: '*) undone="$undone $host" reason=${answer#no: } ;;
      *) unclear="$unclear $host" reason=${answer#unclear: } && rm -f "$work/serving" ;;
    esac
  done
}
# wait_for_jobs: fails if a background job has failed. The connections that hold locks are not jobs.
wait_for_jobs() {
  local job status=0
  for job in $(jobs -p); do wait "$job" || status=1; done
  return "$status"
}
# run_action KIND HOST...: runs on the hosts in parallel, unless the kind is in `in_turn`.
run_action() {
  local kind=$1 host job status=0 running=() in_time=()
  shift
  while [ $# != 0 ]; do
    for host in "${@:1:MAX_PARALLEL}"; do
      "do_$kind" "$host" >> "$log" 2>&1 &
      case " $in_turn " in *" $kind "*) wait "$!" || status=1; sleep 1 ;; *) running+=($!) ;; esac
      shift
    done
    # `jobs` no longer lists a job that has exited early, but `wait` still knows its exit code.
    for job in "${running[@]}"; do wait "$job" || status=1; done
    running=()
  done
  return "$status"
}
# confirm PHRASE: stops the run unless the operator types it.
confirm() {
  # kvorum restore asks before it installs the masters.
  if [ "${KVORUM_CONFIRMED-}" = "$1" ]; then return; fi
  set_progress ''
  ask_to_type "$1" "$(tell '      This cannot be undone. Type %s to continue:' "$1")" <&7 || give_up 30 "$(tell 'It was not confirmed.')"
}
# show_failure OUTPUT SECONDS_LEFT: reports a failed attempt. A failure that repeats is shown with its output, twice a minute.
show_failure() {
  # Only a step's fallback, which follows its second failure, knows whether it goes on. After a rollback, it does not.
  if [ "$failures" = 1 ] && declare -F "fallback_$kind" > /dev/null; then tell '      it failed: %s' "$reason" && return; fi
  # Times and process IDs do not make it another failure.
  if [ "${reason//[0-9]/}" != "${shown//[0-9]/}" ]; then
    tell '      it failed, retrying: %s' "$reason"
    shown=$reason repeats=0 next_report=0
  fi
  repeats=$((repeats + 1))
  if [ "$repeats" -lt 3 ] || [ "$SECONDS" -lt "$next_report" ] || [ "$2" -le 0 ]; then return; fi
  tell '      it has failed %s times in the same way, retrying for %s more seconds. The output ends with:' "$repeats" "$2"
  say "        ${1//$'\n'/$'\n'        }"
  next_report=$((SECONDS + 30))
}
show_hint() { say "      ${1//$'\n'/$'\n'      }"; }
# show_task KIND HINT: tells the operator what to do, and what to type.
show_task() {
  if [ -n "$2" ]; then show_hint "$2"; fi
  if declare -F "type_$1" > /dev/null; then "type_$1" < /dev/null 2>> "$log" | sed 's/^/        /' || true; fi
}
is_left_out() { [[ "$left_out " = *" $1 "* ]]; }
# show_skips ID: names the hosts on which a step has nothing to do, once.
show_skips() {
  local line
  if [[ " $passed $announced " = *" $1 "* ]]; then return; fi
  for line in "${skips[@]}"; do tell 'skip  %s: %s is skipped: %s' "$1" "${line%% *}" "${line#* }"; done
}
stop_if_requested() {
  if [ "$last_step" != "$1" ]; then return; fi
  tell 'Stopped at the requested step.'
  exit 0
}
# step ID KIND SECONDS HOSTS TITLE ROLLBACK [PHRASE [HINT]]: checks, acts, and waits until the check passes.
step() { diagnosis=("diagnose_$2" "${4%% *}") && with_progress "$1" run_step "$@"; }
run_step() {
  local id=$1 kind=$2 limit=$3 hosts=() status begin=$SECONDS acted='' has_begun='' shown='' failures=0 is_harmless title goal=''
  local repeats=0 next_report=0 log_size output interacts='' all_hosts host
  if [ -n "$again" ] || [[ " $skipped " = *" $id "* ]]; then return; fi
  read -ra all_hosts <<< "$4"
  for host in "${all_hosts[@]}"; do is_left_out "$host" || hosts+=("$host"); done
  if [[ ${#hosts[@]} = 0 && -n $4 && -n $left_out ]]; then stop_if_requested "$id"; return; fi
  if [ -n "${KVORUM_WAIT-}" ]; then limit=$(at_least "$limit"); fi
  title=$(in_language "$5")
  current="$id, $title" rollback=$(in_language "$6")
  # Without a hint to print instead, the dialog runs even if the script is not interactive.
  if [[ -n $is_interactive || -z ${8-} ]] && declare -F "interact_$kind" > /dev/null; then interacts=yes; fi
  set_progress "$(tell 'checking %s' "${hosts[*]}")"
  while :; do
    check_step "$kind" "${hosts[@]}"
    show_skips "$id"
    if [ -z "$undone$unclear" ]; then break; fi
    if [ "$mode" = check ]; then
      say "todo  $id: $title${reason:+ ($reason)}"
      return
    fi
    if [ -z "$has_begun" ]; then
      case " $announced " in
        *" $id "*) ;;
        *)
          tell '      %s: starting. Goal: %s' "$id" "$title"
          if [ -z "$interacts" ]; then show_task "$kind" "$(in_language "${8-}")"; fi
          ;;
      esac
      goal=$(tell 'waiting for the goal: %s' "$title")
      has_begun=yes announced="$announced $id"
    fi
    # The next lines may prompt.
    set_progress ''
    read -ra hosts_left <<< "$unclear"
    if declare -F confirm_host_keys > /dev/null && may_confirm_host_keys "$kind" && confirm_host_keys "${hosts_left[@]}"; then
      begin=$SECONDS
    elif [ -z "$unclear" ] && [ -z "$acted" ] && [ -n "$interacts" ]; then
      "interact_$kind" "${hosts[0]}" "$(in_language "${8-}")"
      acted=yes begin=$SECONDS
    elif [ -z "$unclear" ] && [ -z "$acted" ] && declare -F "do_$kind" > /dev/null; then
      if [ -n "${7-}" ] && [ "$confirmed" != "$id" ]; then
        # A reason of several lines lists what would be lost.
        case $reason in *$'\n'*) say "      $reason" ;; esac
        confirm "$7"
        # The prompt may have been open for hours, so all checks are repeated from the first step.
        confirmed=$id again=yes
        return
      fi
      case " $harmless " in *" $kind "*) is_harmless=yes ;; *) is_harmless='' changed=yes ;; esac
      note "$(date -u +%FT%TZ) begins $id"
      read -ra hosts_left <<< "$undone"
      : >> "$log"
      set_progress "$(tell 'its commands are running; see %s' "$log")"
      log_size=$(wc -c < "$log")
      # Not as the condition of an `if`: bash would continue after the first command that fails.
      set +e
      if [[ " ${interruptible-} " = *" $kind "* ]]; then
        # Bash delays a trap until a foreground command has exited, but not during `wait`.
        (set -e; run_action "$kind" "${hosts_left[@]}") &
        wait "$!"
      else
        (set -e; run_action "$kind" "${hosts_left[@]}")
      fi
      status=$?
      set -e
      if [ "$status" = 0 ]; then
        acted=yes
      else
        output=$(tail -c "+$((log_size + 1))" "$log" | tail -n 8)
        output=${output:-a command failed without a message}
        failures=$((failures + 1)) reason=${output##*$'\n'}
        if [ "$failures" -gt 1 ] && declare -F "fallback_$kind" > /dev/null; then
          status=0
          set_progress ''
          "fallback_$kind" "${hosts_left[@]}" || status=$?
          if [ "$status" = 0 ]; then
            if [ -n "$again" ]; then return; fi
            skipped="$skipped $id"
            break
          fi
          if [ "$status" != 75 ]; then give_up 20 "$(tell 'It failed: %s' "$reason")"; fi
        fi
        # A step that changes nothing does not wait for the cluster to settle.
        if [ "$failures" -gt 1 ] && [ "$is_harmless" = yes ]; then give_up 10 "$(tell 'It failed: %s' "$reason")"; fi
        show_failure "$output" "$((begin + limit - SECONDS))"
        set_progress "$reason"
        sleep 2
      fi
    else
      if [ -n "$reason" ] && [ "$reason" != "$shown" ]; then tell '      waiting: %s' "$reason" && shown=$reason; fi
      # Progress lines would scroll the operator's task off the screen.
      if [[ -z ${8-} || -n $interacts ]]; then set_progress "${reason:-$goal}"; fi
      sleep 0.5
    fi
    if [ $((SECONDS - begin)) -ge "$limit" ]; then
      check_step "$kind" "${hosts[@]}"
      if [ -z "$undone$unclear" ]; then break; fi
      give_up 20 "$(tell 'Timed out after %s seconds%s' "$limit" "${reason:+: $reason}")"
    fi
  done
  if [[ " $passed $skipped " != *" $id "* && (-n $has_begun || ${#skips[@]} = 0 || ${#skips[@]} != "${#hosts[@]}") ]]; then
    say "ok    $id: $title${remark:+ ($remark)}"
  fi
  passed="$passed $id"
  if [ -n "$has_begun" ]; then note "$(date -u +%FT%TZ) done $id"; fi
  stop_if_requested "$id"
}

# --- checks and actions

# Every other etcd member answers
is_others_answer() {
about "$1"
on serving << 'HOST'
verify_members "$dead_address" "$new_address"
HOST
}

# The etcd binaries are on the hosts
is_find_tools() {
about "$1"
on "$1" << 'HOST'
for tool in $tools; do
  case $(command -v "$tool" || true) in
    "") echo "no: $tool was not found" && return ;;
    /proc/*) echo "no: $tool is only in the etcd container" && return ;;
  esac
  version=$("$tool" version 2> /dev/null || "$tool" --version)
  case "$version" in
    *" $etcd."*) ;;
    *) echo "no: $tool is not that of etcd $etcd" && return ;;
  esac
done
echo yes
HOST
}
do_find_tools() {
about "$1"
on "$1" << 'HOST'
mkdir -p /var/lib/kvorum/bin
has_right_version() {
  local binary=$1
  case "$("$binary" version 2> /dev/null || "$binary" --version 2> /dev/null || true)" in *" $etcd."*) ;; *) return 1 ;; esac
}
for tool in $tools; do
  # A copy from an earlier run may be for an older etcd.
  if [ -e "/var/lib/kvorum/bin/$tool" ]; then
    if has_right_version "/var/lib/kvorum/bin/$tool"; then continue; fi
    rm "/var/lib/kvorum/bin/$tool"
  fi
  program=''
  # Another version may come first on the PATH.
  for one in $(type -aP "$tool" || true); do
    if has_right_version "$one"; then program=$one && break; fi
  done
  # While etcd is stopped its container is gone, and its image is still there. containerd 2.2 unpacks images only for containers,
  # and Deckhouse keeps one running.
  if [ -z "$program" ]; then
    find /var/lib/containerd /var/lib/containers -type f -path "*/bin/$tool" > /var/lib/kvorum/found 2> /dev/null || true
    for id in $(crictl ps --quiet --name image-holder-etcd 2> /dev/null || true); do
      echo "/proc/$(crictl inspect --output go-template --template '{{.info.pid}}' "$id")/root/usr/bin/$tool" >> /var/lib/kvorum/found
    done
    while IFS= read -r one; do
      if has_right_version "$one"; then program=$one; fi
    done < /var/lib/kvorum/found
    rm /var/lib/kvorum/found
  fi
  # etcd 3.5 images may lack etcdutl, but their etcdctl can restore.
  if [ -z "$program" ] && [ "$tool $etcd" = 'etcdutl 3.5' ]; then
    printf '#!/bin/sh\nexec etcdctl "$@"\n' > /var/lib/kvorum/bin/etcdutl
    chmod 755 /var/lib/kvorum/bin/etcdutl
    continue
  fi
  if [ -z "$program" ]; then echo "$tool is missing. Copy it from etcd $etcd to /opt/bin on $(uname -n)" >&2 && exit 1; fi
  case $program in
    /proc/* | /var/lib/container*) cp "$program" "/var/lib/kvorum/bin/$tool" ;;
    "$(command -v "$tool")") ;;
    *) ln -sf "$program" "/var/lib/kvorum/bin/$tool" ;;
  esac
done
HOST
}

# A snapshot is verified by a test restore and copied to your machine
is_back_up() {
about "$1"
# When this step began. An earlier run of the same command counts only if it reached a later step.
begun=$(awk -v operation="$operation" -v mode="$mode" '
  $1 == "END" { begun = resumes = "" }
  $2 == operation { $1 = ""; if (!resumes || $0 != command) begun = resumes = ""; command = $0 }
  $2 == "begins" { if ($3 == "backup") begun = $1; else resumes = begun }
  END { if (resumes || mode == "run") print begun }
' "$journal" 2> /dev/null || true)
recent=''
for file in "$backups"/*Z/etcd.db; do
  if [[ -z $begun || $file < $backups/${begun//[-:]/} ]]; then continue; fi
  if grep -sqaF -e https://10.150.0.161:2380 -e https://10.150.0.162:2380 -e https://10.150.0.163:2380 "$file"; then recent=$file && break; fi
done
if [ -z "$recent" ]; then echo no && return; fi
made=$(basename "$(dirname "$recent")")
# missing_keys FOLDER: the keys that the cluster uses, but that the backup in the folder lacks.
missing_keys() {
  local archive=$1/kubernetes.tar files file absent=() needed=(pki/{ca.crt,sa.key,sa.pub,front-proxy-ca.crt})
  files=$(tar -tvf "$archive" 2> /dev/null | awk '/^[-h]/ { sub(/ link to .*/, ""); print $NF }' || true)
  manifest() { tar -xOf "$archive" "etc/kubernetes/manifests/$1.yaml" 2> /dev/null; }
  flag() { manifest "$1" | sed -nE "s/^ *- [\"']?--$2(=[^\"' ]*).*/\1/p" || true; }
  # path_on_host PATH: where a file of the API server's Pod is on the master. The longest mount point wins.
  path_on_host() {
    local local_kubectl
    read -ra local_kubectl <<< "${KVORUM_KUBECTL:-kubectl}"
    # shellcheck disable=SC2016 # these are variables of the template
    manifest kube-apiserver | "${local_kubectl[@]}" patch --local --type=merge --patch={} --filename=- --output=go-template='
      {{- range $mount := (index .spec.containers 0).volumeMounts}}{{range $.spec.volumes}}
      {{- if eq .name $mount.name}}{{println $mount.mountPath .hostPath.path}}{{end}}{{end}}{{end}}' 2> /dev/null | awk -v path="$1" '
      { sub(/\/$/, "", $1); sub(/\/$/, "", $2) }
      index(path "/", $1 "/") == 1 && length($1) > longest { longest = length($1); folder = $2 }
      END { print folder substr(path, longest + 1) }' || true
  }
  # With an external CA, the controller manager has no key to sign with, and the masters have none.
  if [ "$(flag kube-controller-manager cluster-signing-key-file)" != = ]; then needed+=(pki/{ca,front-proxy-ca,etcd/ca}.key); fi
  file=$(flag kube-apiserver encryption-provider-config)
  if [ -n "$file" ] && ! grep -qxF "etc/kubernetes/${file#=*/kubernetes/}" <<< "$files"; then file="=$(path_on_host "${file#=}")"; fi
  if [ -n "$file" ]; then needed+=("${file#=*/kubernetes/}"); fi
  for file in pki/etcd/ca.crt "${needed[@]}"; do grep -qxF "etc/kubernetes/$file" <<< "$files" || absent+=("${file#=}"); done
  echo "${absent[*]}"
}
missing=$(missing_keys "${recent%/*}")
echo "yes: made at ${made:9:2}:${made:11:2} UTC, ${made:0:4}-${made:4:2}-${made:6:2}, in ${recent%/*}${missing:+. Warning: this backup lacks $missing}"
}
do_back_up() {
about "$1"
on serving << 'HOST'
umask 077
rm -rf /var/lib/kvorum/backup
mkdir -p /var/lib/kvorum/backup
cd /var/lib/kvorum/backup
ETCDCTL_COMMAND_TIMEOUT=540s etcdctl snapshot save etcd.db
# Only a restore proves that a snapshot is intact.
etcdutl snapshot restore etcd.db --data-dir=proof
rm -rf proof
tar -cf kubernetes.tar -C /etc/kubernetes/ --transform='s,^\.,etc/kubernetes,S' .
HOST
mkdir -p "$backups/new"
fetch serving /var/lib/kvorum/backup/etcd.db "$backups/new/etcd.db"
fetch serving /var/lib/kvorum/backup/kubernetes.tar "$backups/new/kubernetes.tar"
sums=$(on serving << 'HOST'
cd /var/lib/kvorum/backup
cksum etcd.db kubernetes.tar
HOST
)
if [ "$(cd "$backups/new" && cksum etcd.db kubernetes.tar)" != "$sums" ]; then echo 'the checksum of the copy does not match the original' && return 1; fi
echo format 1 > "$backups/new/format"
# If a folder with this timestamp existed, mv would put the new one inside it.
until made=$backups/$(date -u +%Y%m%dT%H%M%SZ) && [ ! -e "$made" ]; do sleep 1; done
mv "$backups/new" "$made"
on serving << 'HOST'
rm -rf /var/lib/kvorum/backup
HOST
}
fallback_back_up() {
local recent
recent=$(find "$backups" -path '*Z/etcd.db' -mmin -60 -exec grep -alF -e https://10.150.0.161:2380 -e https://10.150.0.162:2380 -e https://10.150.0.163:2380 {} + | sort | tail -n 1 || true)
if [ -z "$recent" ]; then return 1; fi
tell 'warn  %s: no new snapshot could be taken: %s' backup "$reason"
tell '      Continuing with a snapshot that is %s minutes old: %s' "$((($(date +%s) - $(date -r "$recent" +%s)) / 60))" "$recent"
}

# kubectl talks to this cluster
is_right_kubectl() {
about "$1"
if ! here=$(kube get namespace kube-system -o 'jsonpath={.metadata.uid}' 2> "$work/own-kubectl"); then
  newer=$HOME/.kvorum/${local_name:-$cluster}.conf
  echo "$(tail -n 1 "$work/own-kubectl")$(if [ -s "$newer" ]; then echo ". If your kubeconfig has expired, run: export KUBECONFIG=$newer"; fi)" >&2
  return 1
fi
there=$(on serving << 'HOST'
kubectl get namespace kube-system -o 'jsonpath={.metadata.uid}'
HOST
)
if [ -z "$here" ] || [ -z "$there" ]; then return 1; fi
if [ "$here" = "$there" ]; then echo yes; else echo "no: it talks to another cluster"; fi
}

# The lost member has sent no traffic for 15 s
is_wait_for_silence() {
about "$1"
on "$1" << 'HOST'
for one in $dead_address; do
  # A removed member may still try to connect. A member that responds is the replacement.
  state=$(member_state "$one")
  if [ "$state" = absent ] || serves "$one"; then continue; fi
  recent=$(ss -Htnim state established dst "$one" and '( sport = :2380 or dport = :2380 )' |
  awk '/rto:/ {
    heard = room = queued = 0
    n = split($0, part, /[ (),:]+/)
    for (i = 1; i <= n; i++) {
      if (part[i] == "lastrcv") heard = part[i + 1]
      if (part[i] ~ /^tb[0-9]/) room = substr(part[i], 3)
      if (part[i] ~ /^w[0-9]/) queued = substr(part[i], 2)
    }
    if (heard + 0 < 15000 || queued * (heard + 15000) > room * heard) print
  }')
  if [ -n "$recent" ]; then echo "no: it sent traffic recently, or a lot of data is still queued for it" && return; fi
done
echo yes
HOST
}

# The lost member is removed from etcd
is_remove_lost_member() {
about "$1"
on serving << 'HOST'
state=$(member_state "$dead_address")
if [ "$state" = absent ]; then echo yes && return; fi
if [ "$state" = voter ]; then answer serves "$dead_address" && return; fi
echo "no: etcd still lists its member: $state"
HOST
}
do_remove_lost_member() {
about "$1"
on serving << 'HOST'
id=$(etcdctl member list -w simple | awk -F ', ' -v url="https://$dead_address:2380" '$4 == url { print $1 }')
etcdctl member remove "$id"
HOST
}

# The Node object is deleted
is_forget_node() {
about "$1"
labels=$(kube get node "$1" --ignore-not-found -o 'jsonpath={.metadata.labels}')
case $labels in *node-role.kubernetes.io/control-plane*) ;; *) echo yes && return ;; esac
on serving << 'HOST'
state=$(member_state "$its_address")
answer test "$state" = voter
HOST
}
do_forget_node() {
about "$1"
kube delete node "$1" --ignore-not-found --wait=false
}

# The machine is up and reachable
is_provide_machine() {
about "$1"
on "$1" << 'HOST'
why=$(describe_wrong_host; newer_state)
if [ -n "$why" ]; then echo "no: ${why%%$'\n'*}. If the host is no longer in use, wipe it first" && return; fi
# The kernel remounts a failing disk read-only.
for place in /var/lib/etcd /var/lib; do
  if [ -e "$place" ] && [ ! -w "$place" ]; then echo "no: $place is read-only because its disk has failed. Replace the disk or the machine" && return; fi
done
echo yes
HOST
}

# The host has no leftovers from a previous installation
is_clear_host() {
about "$1"
left=$(on "$1" << 'HOST'
if [ -e /var/lib/etcd/member ]; then echo "the host has etcd data" && return; fi
for file in /var/lib/kvorum/member; do
  if [ -e "$file" ]; then echo "the host was previously a master" && return; fi
done
HOST
)
if [ -z "$left" ]; then echo yes && return; fi
state=$(on serving << 'HOST'
member_state "$its_address"
HOST
)
if [ "$state" = absent ]; then echo "no: $left"; else echo yes; fi
}
do_clear_host() {
about "$1"
on "$1" << 'HOST'
if [ -e /var/lib/kvorum/delivered/list ] && bash /etc/kvorum/record.sh begin; then exec 8> >(cat; bash /etc/kvorum/record.sh end); fi
for unit in kvorum-init kvorum-join; do if [ -e "/etc/systemd/system/$unit.service" ]; then systemctl stop "$unit"; fi; done
# The skipped phase would delete the etcd data, which may be the last copy.
if command -v kubeadm > /dev/null; then kubeadm reset --force --skip-phases=remove-etcd-member; fi
# A Node that is registered again may get another Pod subnet.
if grep -rqsE '"type": *"flannel"' /etc/cni/net.d; then
for link in cni0 flannel.1; do
  if ip link show "$link" > /dev/null 2>&1; then ip link delete "$link"; fi
done
rm -f /run/flannel/subnet.env
fi
mkdir -p /var/lib/etcd-old
if [ -e /var/lib/etcd/member ]; then mv /var/lib/etcd/member "/var/lib/etcd-old/$(date +%s)"; fi
rm -rf /etc/kubernetes/stopped /var/lib/kvorum/member /var/lib/kvorum/begun-*
# Hosts that join when they boot have their CAs here.
if [ -e /etc/kvorum/pki ]; then mkdir -p /etc/kubernetes/pki && cp -R /etc/kvorum/pki/. /etc/kubernetes/pki/; fi
HOST
}

# The existing etcd members respond
is_others_wait() {
about "$1"
on serving << 'HOST'
if serves "$its_address"; then echo yes; else verify_members "$its_address"; fi
HOST
}

# The host is a master
is_start_join() {
about "$1"
failure=$(on "$1" 2> /dev/null << 'HOST' || true
if [ -e /var/lib/kvorum/member ]; then return; fi
units=(kvorum-init.service kvorum-join.service)
[[ $(systemctl show --property NRestarts,SubState "${units[@]}") =~ NRestarts=[1-9]|SubState=auto-restart ]] || return 0
journalctl --boot "${units[@]/#/--unit=}" --lines 200 --output cat --no-pager | awk '
  /Main process exited/ { end = count }
  !/^To see the stack trace|^$/ { sub(/^[IWEF][0-9]+ [0-9:.]+ +[0-9]+ /, ""); line[++count] = $0 }
  END { if (!end) end = count; for (i = end > 8 ? end - 7 : 1; i <= end; i++) print "  " line[i] }'
HOST
)
if [ -n "$failure" ]; then echo "no: kubeadm has failed, and is tried again until you fix the cause:"$'\n'"$failure" && return; fi
on serving << 'HOST'
state=$(member_state "$its_address")
if [ "$state" != voter ]; then echo "no: its member is $state" && return; fi
node=$(kubectl get nodes -l node-role.kubernetes.io/control-plane -o name)
answer grep -qx "node/$its_name" <<< "$node"
HOST
}
do_start_join() {
about "$1"
discovery=$(on serving << 'HOST'
printf '%s\n' 'bootstrap kubeadm:kubelet-bootstrap system:node-bootstrapper system:bootstrappers:kubeadm:default-node-token' 'approval kubeadm:node-autoapprove-bootstrap system:certificates.k8s.io:certificatesigningrequests:nodeclient system:bootstrappers:kubeadm:default-node-token' 'rotation kubeadm:node-autoapprove-certificate-rotation system:certificates.k8s.io:certificatesigningrequests:selfnodeclient system:nodes' | while read -r _ name role group; do
  printf '%s\n' --- 'apiVersion: rbac.authorization.k8s.io/v1' 'kind: ClusterRoleBinding' "metadata: {name: '$name'}" \
    "roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: '$role'}" "subjects: [{apiGroup: rbac.authorization.k8s.io, kind: Group, name: '$group'}]"
done | kubectl auth reconcile -f - > /dev/null
token=$(kubeadm token create --ttl=1h)
server=$(kubectl config view -o 'jsonpath={.clusters[0].cluster.server}')
ca=$(base64 -w 0 /etc/kubernetes/pki/ca.crt)
clusters="[{name: c, cluster: {server: \"$server\", certificate-authority-data: $ca}}]"
users="[{name: u, user: {token: $token}}]"
echo "{apiVersion: v1, kind: Config, clusters: $clusters, users: $users, contexts: [{name: x, context: {cluster: c, user: u}}], current-context: x}"
HOST
)
on "$1" << 'HOST'
if [ -e /var/lib/kvorum/member ]; then return; fi
if [ -n "$discovery" ]; then
  (umask 077 && echo "$discovery" > /etc/kvorum/discovery.conf)
  # An attempt that has no credentials yet would wait for minutes with its old token.
  if [ ! -e /etc/kubernetes/kubelet.conf ] && [ ! -e /etc/kubernetes/bootstrap-kubelet.conf ]; then
    for unit in kvorum-init kvorum-join; do if [ -e "/etc/systemd/system/$unit.service" ]; then systemctl stop "$unit"; fi; done
  fi
fi
for unit in kvorum-init kvorum-join kvorum-network; do
  if [ -e "/etc/systemd/system/$unit.service" ]; then systemctl enable --quiet --now --no-block "$unit.service"; fi
done
HOST
}
diagnose_start_join() {
on "$1" << 'HOST'
journalctl --unit=kubelet --since=-2min --output=cat | awk '
  /^E[0-9]+ / { sub(/^[^]]*\] /, ""); last = $0; if (/certificate signing request|signed certificate/) request = $0 }
  END { if (last) print "the last error of the kubelet: " (request ? request : last) }'
HOST
}

# The master works: etcd, API server, controllers, node
is_master_works() {
about "$1"
on "$1" << 'HOST'
serves "$address" || { echo "no: etcd does not answer" && return; }
responds() { curl --silent --fail --insecure --max-time 5 --output /dev/null "$1"; }
for url in "https://$address:6443/readyz" https://127.0.0.1:10257/healthz https://127.0.0.1:10259/healthz; do
  if responds "$url" || { [[ $url = */healthz ]] && responds "${url/127.0.0.1/$address}"; }; then continue; fi
  echo "no: $url does not answer" && return
done
ready=$(kubectl get node "$host" -o 'jsonpath={.status.conditions[?(@.type=="Ready")].status}')
if [ "$ready" != True ]; then echo "no: the node is not Ready" && return; fi
read_lease() { kubectl -n kube-system get lease "$1" --ignore-not-found -o 'jsonpath={.spec.renewTime} {.spec.leaseDurationSeconds}'; }
for program in kube-controller-manager kube-scheduler; do
  lease=$(read_lease "$program")
  read -r renewed duration <<< "$lease"
  if [ -z "$duration" ] || grep -qs -e --leader-elect=false -e --leader-elect-resource-name "/etc/kubernetes/manifests/$program.yaml"; then continue; fi
  age=$(($(date +%s) - $(date -d "$renewed" +%s)))
  if [ "$age" -le "$duration" ]; then continue; fi
  # The holder's clock may be behind. An active holder renews its lease every two seconds.
  sleep 3
  later=$(read_lease "$program")
  if [ "$later" = "$lease" ]; then echo "no: no $program is active: its lease has expired" && return; fi
done
verify_members "${coming-}"
HOST
}

# The DNS Pods are ready
is_dns_ready() {
about "$1"
on "$1" << 'HOST'
ready='{.status.conditions[?(@.type=="Ready")].status}'
nodes=$(kubectl get nodes -o "jsonpath={range .items[*]} {.metadata.name}=$ready{end}")
pods=$(kubectl -n kube-system get pods -l k8s-app=kube-dns --field-selector=status.phase!=Failed,status.phase!=Succeeded \
  -o "jsonpath={range .items[*]}{.metadata.name}|{.spec.nodeName}|$ready|{.metadata.deletionTimestamp}{'\n'}{end}")
if [ -z "$pods" ]; then echo 'yes: the cluster has none' && return; fi
result='no: no DNS Pod is ready'
while IFS='|' read -r pod node is_ready deleted; do
  # Another node may be down, too. Its Pod is replaced only after minutes.
  if [[ -n $deleted || $nodes != *" $node=True"* ]]; then continue; fi
  if [ "$is_ready" != True ]; then echo "no: $pod on $node is not ready" && return; fi
  result=yes
done <<< "$pods"
echo "$result"
HOST
}


# --- options

mode=run last_step='' changed='' confirmed='' current='the beginning' rollback='there is nothing to roll back'
again='' announced='' passed='' powered_off='' skipped='' is_interactive='' fixes=''
# The hosts whose steps are not run.
left_out=''
harmless='find_tools back_up prepare_restore' in_turn='stop_etcd start_etcd'
# The seconds of `--wait`, or 0. Hosts get it too, for the waits inside a step.
given_seconds=$(at_least 0)
dead=''
new_address=''
own_command=$(quote_words "$0" "$@")
if [ -n "${KVORUM_RUN-}" ]; then own_command="$KVORUM_RUN $(quote_words "$operation" "$@")"; fi
# The options for the journal, from which status.sh builds the command that resumes this run.
typed='' word_of=''
for word; do
  case $word_of$word in
    --check) ;;
    --until | --lang) word_of=value- ;;
    value-*) word_of='' ;;
    *) printf -v word ' %q' "$word" && typed+=$word ;;
  esac
done
value() { if [ $# -lt 2 ]; then refuse "$1 needs a value"; fi; }
while [ $# -gt 0 ]; do
  case $1 in
    --check) mode=check ;;
    --lang) value "$@" && language=$2 && shift ;;
    --fixes) value "$@" && fixes=$2 && shift ;;
    --until) value "$@" && last_step=$2 && shift ;;
    --powered-off) value "$@" && powered_off+=${powered_off:+,}$2 && shift ;;
    --accept-host-keys) export KVORUM_ACCEPT_HOST_KEYS=1 ;;
    --dead) value "$@" && dead=$2 && shift ;;
    --address) value "$@" && new_address=$2 && shift ;;
    *) refuse "$1 is not an option. --help names them" ;;
  esac
  shift
done
work=$(mktemp -d) journal=${0%.sh}.journal log=${0%.sh}.log
trap 'rm -rf "$work"' EXIT
# Reports the progress until the first step.
exec 6> >(repeat_progress "$operation" <&0 &)
set_progress "$(tell 'checking %s' "$masters")"
command -v "${kubectl[0]}" > /dev/null || refuse "${kubectl[0]} was not found"
pin_cluster
# api_identity KUBECTL...: empty if it cannot be read. A raw request skips the discovery, which is slow while the API is down.
api_identity() {
  "$@" --request-timeout=5s get --raw /api/v1/namespaces/kube-system 2> /dev/null < /dev/null | sed -n 's/.*"uid": *"\([^"]*\)".*/\1/p' || true
}
describe_other_kubectl() {
  tell 'kubectl leads to another cluster: its identity is %s, but the lock has %s. Switch the context, or run: %s' "$kubectl_identity" "$cluster_identity" "export KUBECONFIG=~/.kvorum/$local_name.conf"
}
if [ -n "$cluster_identity" ]; then kubectl_identity=$(api_identity "${kubectl[@]}"); fi
if ! is_other_identity "${kubectl_identity-}"; then kubectl_identity=''; fi
if [ -n "$kubectl_identity" ]; then refuse "$(describe_other_kubectl)"; fi
if [ -z "$dead" ]; then refuse '--dead is missing'; fi
case " $masters  " in *" $dead "*) ;; *) refuse "--dead: $dead is not one of $masters" ;; esac
if [ -z "$new_address" ]; then new_address=$(address_of "$dead"); fi
if [[ ! $new_address =~ ^[a-z0-9][a-z0-9.-]*$ ]]; then refuse "--address: $new_address is not an address"; fi
for one in ${powered_off//,/ }; do
  if [[ " $masters " != *" $one "* ]]; then refuse "--powered-off: $one is not one of $masters"; fi
done
ids='others tools backup kubectl silence remove node machine clear others-wait join works dns'
if [ -n "$last_step" ] && ! grep -qxF -- "$last_step" <<< "${ids// /$'\n'}"; then refuse "there is no step $last_step. The steps are: $ids"; fi
trap 'give_up 30 "The script was interrupted."' INT TERM
# Only prompts read the operator's input, from descriptor 7.
exec 7<&0 < /dev/null
# The terminal, for steps whose output goes to the log.
exec 8>&1
claim_if_free
mkdir -p "$backups"
command -v "${ssh[0]}" > /dev/null || refuse "${ssh[0]} was not found"
read -ra hosts <<< "$masters"
identify_hosts "${hosts[@]}"
# describe_other_host HOST IDENTITY
describe_other_host() {
  tell '%s belongs to another cluster: its identity is %s, but the lock has %s. Check your network and the planned addresses. If the cluster was rebuilt on purpose, set %s' "$1" "$2" "$cluster_identity" "KVORUM_IDENTITY=$2"
}
for host in $masters; do
  one=$(sed -n 's/^identity //p' "$work/identity-$host")
  if is_other_identity "$one"; then refuse "$(describe_other_host "$host" "$one")"; fi
done
set_progress "$(tell 'reading the state of the cluster')"
dead_address=$(new_address= && address_of "$dead")
avoid=$dead others=''
# After a recovery, other masters may be down, too.
for host in $masters; do
  if [ "$host" = "$dead" ]; then continue; fi
  answer=$(on "$host" 2> /dev/null << 'HOST' || true
answer serves "$address"
HOST
)
  if [ "$answer" = yes ]; then others="$others $host"; fi
done
if ! awk '$2 == "begins" { begun = 1 } $1 == "END" { begun = 0 } END { exit !begun }' "$journal" 2> /dev/null; then
  answer=$(on "$dead" 2> /dev/null << 'HOST' || true
answer serves "$address"
HOST
)
  if [ "$answer" = yes ]; then
    say "$dead works: there is nothing to replace."
    if [ "$mode" = run ]; then verify_repair; fi
    exit
  fi
fi
# resolve_name NAME: prints its IP addresses. macOS has no getent.
resolve_name() {
  if [[ $1 =~ ^[0-9.]+$ ]]; then return; fi
  if command -v getent > /dev/null; then
    getent ahosts "$1" | awk '{ print $1 }' # GNU only, with a fallback
  else
    dscacheutil -q host -a name "$1" | awk '$1 == "ip_address:" { print $2 }'
  fi 2> /dev/null || true
}
# list_jump_addresses MASTER: prints the names and addresses of the jump hosts on the way to it.
list_jump_addresses() {
  local address settings hops hop name
  address=$(address_of "$1") || return 0
  login_name=$1 find_login "$address"
  # A master that the script has chosen itself is replaced by another one when it fails.
  if [[ -n $jump_target && -z $jump_host ]]; then return; fi
  # With -G, ssh prints its configuration and does not connect.
  settings=$("${ssh_words[@]}" -T -G "$address" 2> /dev/null) || true
  if [[ -z $jump_host && ! $settings =~ proxy(jump|command)\  ]]; then return; fi
  IFS=, read -ra hops <<< "${jump_host:-$(sed -n 's/^proxyjump //p' <<< "$settings")}"
  for hop in "${hops[@]}"; do
    hop=${hop#ssh://} && hop=${hop##*@} && hop=${hop%:*} && hop=${hop//[][]/}
    name=$("${ssh[@]}" -T -G "$hop" 2> /dev/null | sed -n 's/^hostname //p') || true
    echo "${name:-$hop}"
    resolve_name "${name:-$hop}"
  done
  if [ -e "$work/no-answer-$1" ]; then return; fi
  # Behind NAT or a ProxyCommand, only the master knows where the connection comes from.
  # shellcheck disable=SC2016 # this is for the host's shell
  login_name=$1 run_ssh "$address" 'echo "${SSH_CONNECTION%% *}"' 2> /dev/null || true
}
is_jump_host() {
  local address
  for address in $(address_of "$1" || true) $(node_addresses "$1" '*'); do
    if grep -qxF -- "$address" <<< "$jump_addresses"; then return 0; fi
  done
  return 1
}
node_addresses() { :; }
describe_jump_host() {
  local public
  public=$(node_addresses "$1" '?(@.type=="ExternalIP")')
  if [ -n "$public" ]; then echo "$1 (${public%% *})"; else tell '%s (%s, or its public address)' "$1" "$(address_of "$1")"; fi
}
advise_jump_host() {
  local host previous
  for host in $masters; do
    if [[ " ${outages[*]} " = *" $host "* || -e $work/no-answer-$host ]]; then continue; fi
    tell 'Set login.jumpHost in the program, or -J in KVORUM_SSH, to %s, which stays up.' "$(describe_jump_host "$host")"
    return
  done
  tell 'Set login.jumpHost in the program, or -J in KVORUM_SSH, to a machine outside the cluster.'
  read -r host previous <<< ""
  if [ -z "$host" ]; then return; fi
  tell 'Or set it to %s, and run: %s' "$(describe_jump_host "$host")" "$own_command --until $previous"
  tell 'Then set it to a master that is done, and run the rest.'
}
guard_jump_host() {
  # Each entry has a host, what happens to it, and the ID and the kind of the step.
  local outages=("$dead brief clear clear_host") jump_addresses entry host outage id kind
  if [[ -z $is_openssh || $mode = check ]]; then return; fi
  jump_addresses=$(for host in $masters; do list_jump_addresses "$host"; done)
  if [ -z "$jump_addresses" ]; then return; fi
  for entry in "${outages[@]}"; do
    read -r host outage id kind <<< "$entry"
    if [[ -n $last_step && " ${ids// /  } " = *" $last_step "*" $id "* ]]; then return; fi
    if ! is_jump_host "$host"; then continue; fi
    case $(run_check "$kind" "$host") in yes*) continue ;; esac
    if [ "$outage" = cutoff ]; then
      refuse "$(tell '%s is the jump host of this run, and the step %s would take it down. Nothing was changed.' "$host" "$id")"$'\n'"$(advise_jump_host)"
    fi
    tell 'warning: %s is the jump host of this run, and the step %s reboots or resets it. While it is down, no host can be reached.' "$host" "$id"
  done
}
guard_jump_host
if [ "$mode" = run ]; then
  is_known "$journal" || refuse "$journal has a newer format than this script supports. Use the runbooks of the newer kvorum"
  # The step in which a run of another plan stopped: an older script, or one for another change.
  left=$(awk -v operation="$operation" -v plan="$plan" '
    $2 == operation { other = $3 != plan; at = "" }
    $2 == "begins" { at = $3 }
    $2 == "done" || $1 == "END" { at = "" }
    END { if (other) print at }
  ' "$journal" 2> /dev/null || true)
  if [ -n "$left" ]; then say "An earlier run of another plan stopped at step $left. Checking the cluster to see what is done."; fi
  if [ ! -s "$journal" ]; then note 'format 1' || refuse "$journal cannot be written"; fi
  note "$(date -u +%FT%TZ) $operation $plan$typed" || refuse "$journal cannot be written"
  for host in $masters; do lock_host "$host"; done
fi

# --- the plan

all_steps() {
step others others_answer 10 serving 'Every other etcd member answers' 'nothing has been done yet'
step tools find_tools 20 serving 'The etcd binaries are on the hosts' 'nothing has been done yet'
step backup back_up 600 workstation 'A snapshot is verified by a test restore and copied to your machine' 'nothing was changed yet'
step kubectl right_kubectl 120 workstation 'kubectl talks to this cluster' 'switch to the right kubectl context and start again'
step silence wait_for_silence 180 "$others" 'The lost member has sent no traffic for 15 s' 'nothing was changed yet'
step remove remove_lost_member 120 serving 'The lost member is removed from etcd' 'not needed: the other members keep working, and a new machine replaces the lost one' "$dead"
step node forget_node 60 "$dead" 'The Node object is deleted' 'the node is registered again when its host rejoins'
step machine provide_machine 7200 "$dead" 'The machine is up and reachable' 'the cluster works without this machine, but has fewer spare members' '' 'Boot a machine with the Ignition config of this host. It joins automatically. Then confirm its new SSH host key: the script asks in a terminal, and otherwise prints the command.'
step clear clear_host 180 "$dead" 'The host has no leftovers from a previous installation' 'the old data is in /var/lib/etcd-old'
step others-wait others_wait 60 "$dead" 'The existing etcd members respond' 'fix the unreachable member first'
step join start_join 900 "$dead" 'The host is a master' 'rerun the script to continue the failed attempt. To abandon it, remove the etcd member and reset the host'
step works master_works 300 "$dead" 'The master works: etcd, API server, controllers, node' 'investigate this master before you touch another one: journalctl -u kubelet, ls /var/log/containers'
step dns dns_ready 300 "$dead" 'The DNS Pods are ready' 'the master works and stays. kvorum status shows what is wrong with DNS'
}
set_progress "$(tell 'reading the state of the cluster')"
unused=$(on serving 2> /dev/null << 'HOST' || true
# unused_space SIZE USED: for a large database that is mostly unused, its size in MB and the unused percentage. The arguments are bytes.
unused_space() {
  if [ "$1" -ge $((512 * 1048576)) ] && [ $(($2 * 2)) -lt "$1" ]; then echo "$(($1 / 1048576)) $((($1 - $2) * 100 / $1))"; fi
}
status=$(etcdctl endpoint status -w json)
if [[ $status =~ \"dbSize\":([0-9]+).*\"dbSizeInUse\":([0-9]+) ]]; then unused_space "${BASH_REMATCH[1]}" "${BASH_REMATCH[2]}"; fi
HOST
)
if [ -n "$unused" ]; then
  tell 'warning: the etcd database has %s MB, and %s percent of it is unused. A new member copies all of it, and may time out. To shrink it first, stop this script and run %s. While a master is lost, run "etcdctl defrag" on one member at a time instead: it pauses that member.' \
    "${unused% *}" "${unused#* }" "$(runbook_command free-space)" >&2
fi
end_progress
exec 6>&-
again=yes
while [ -n "$again" ]; do
  again=''
  all_steps
done

if [ "$mode" = check ]; then exit 0; fi
note "END $plan"
# Under `kvorum apply`, this would read as the result of the whole run.
if [ -z "$changed" ] && ! is_under_apply; then tell 'Nothing in the cluster had to be changed.'; fi
# The journal is closed first, because status.sh tolerates differences while a runbook is unfinished.
verify_repair && exit_code=0 || exit_code=$?
last_message=Done.
if [ "$exit_code" = 0 ]; then say "$(in_language "$last_message")"; fi
if [ -s "$work/at-the-end" ]; then cat "$work/at-the-end"; fi
if [ "$exit_code" != 0 ]; then exit "$exit_code"; fi
