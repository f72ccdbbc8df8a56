#!/usr/bin/env bash
# Sets up the hosts of the cluster prod. Written by kvorum: change the program.
#
#   apply.sh [--create-cluster] [--check] [--accept-host-keys] [--wait SECONDS] [HOST...]
#
# It checks all hosts before it changes any. It installs new hosts in parallel, and joins them: masters one at a time, then the
# workers. Then it updates the hosts that have joined earlier: `maxUnavailable` workers at a time, then the masters one at a time.
# Like `kvorum apply`, it locks the masters against other runs.
# You can interrupt it and run it again. Hosts without an installer are only checked and joined.
# A worker that does not answer is skipped, unless you name it or create the cluster. The exit code is then 1.
#
#   HOST...              only these hosts
#   --create-cluster     create the cluster, if every master answers and has no etcd data; or finish creating it
#   --set-data-aside     move the data that a new master finds on its etcd disk to /var/lib/etcd-old
#   --check              only check, and list what would change
#   --list-changes       only list what differs on the hosts that have joined, for programs: the fields are separated by tabs
#   --check-hosts        only check each host, whatever the state of the cluster
#   --check-boot         only check that each host has booted: its sshd answers
#   --check-host-keys    only check the SSH keys of the hosts, and ask about new ones
#   --accept-host-keys   trust the SSH keys of new hosts without asking. KVORUM_ACCEPT_HOST_KEYS=1 does the same
#   --wait SECONDS       how long a host may take to boot (300), join (900), become Ready (600), or work after an update (180).
#                        KVORUM_WAIT does the same
#   --runbook-step NAME  for runbooks: join, balancers, repair, checks, images, kubeadm or kubelet
#   --print-cleanup      for runbooks: only print the script that cleans a host which leaves the cluster
#
# It logs in with the program's `login`, and needs root or sudo without a password. KVORUM_SSH replaces that login, for example
# KVORUM_SSH='ssh -l ops -J jump.example.org'.
#
# Exit codes: 0 done, 1 a check or a step failed, 64 invalid arguments.
set -euo pipefail
((BASH_VERSINFO[0] * 100 + BASH_VERSINFO[1] >= 404)) || { echo 'apply.sh needs bash 4.4 or later' >&2 && exit 1; }

declare -A address
cluster_directory=..
boot_seconds=300
has_installer=true
masters=(master-0 master-1 master-2)
workers=(worker-0 worker-1 worker-2)
address=([master-0]=10.10.0.10 [master-1]=10.10.128.11 [master-2]=10.10.192.12 [worker-0]=10.10.0.20 [worker-1]=10.10.128.21 [worker-2]=10.10.192.22)
phase=none
init_file=/etc/kvorum/init.yaml
kubeadm_files=(/etc/kvorum/kubeadm.yaml /etc/kvorum/join.yaml /etc/kvorum/init.yaml)
swap_patch=/etc/kvorum/patches/kubeletconfiguration-os+merge.json
restored_labels=(topology.kubernetes.io/zone topology.kubernetes.io/region node.kubernetes.io/instance-type)
max_unavailable=1
pulls_images=true
image_archives=()
pull_options=(--kubernetes-version=v1.34.3 --image-repository=registry.k8s.io --cri-socket=unix:///var/run/containerd/containerd.sock)
worker_images=(registry.k8s.io/kube-proxy:v1.34.3 registry.k8s.io/pause:3.10.1)
version=v1.34.3
accept_joins=false
has_network=true
network_path=''
has_coredns=true
sets_resolver_path=false
binary_directory=/usr/local/bin
encryption_file=/etc/kubernetes/encryption/config.yaml
control_plane_files=(/etc/kubernetes/encryption/config.yaml /etc/kubernetes/audit/policy.yaml /etc/kubernetes/authentication/config.yaml /etc/kubernetes/pod-security/config.yaml)
later_files=(/etc/kubernetes/authentication/config.yaml)
endpoint_items=(/etc/haproxy/haproxy.cfg 'unit haproxy.service')
virtual_ip_items=()
virtual_ip_units=()
join_units=(kvorum-init.service kvorum-join.service kvorum-network.service)
join_items=(/etc/kvorum/kubeadm.yaml /etc/kvorum/join.yaml /etc/kvorum/discovery.conf /etc/kvorum/network.yaml /etc/kvorum/init.sh /etc/kvorum/join.sh /etc/systemd/system/kvorum-init.service 'unit kvorum-init.service' /etc/systemd/system/kvorum-join.service 'unit kvorum-join.service' /etc/systemd/system/kvorum-network.service 'unit kvorum-network.service')
manual_files=()

hosts=("${masters[@]}" "${workers[@]}")
binaries=("$binary_directory/"{kubeadm,kubelet,kubectl})
host_path=$binary_directory:/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin
work=$(mktemp -d)
trap 'jobs -p | xargs kill 2> /dev/null || true; rm -rf "$work"' EXIT

# run_installer HOST MODE OPTION...
run_installer() { on "$@" ${KVORUM_WAIT:+"--wait=$KVORUM_WAIT"} < "hosts/$1/install.sh"; }

reject() {
  echo "$*" >&2
  exit 64
}
# is_same_ca PEM PEM: whether two certificates are of one CA. A renewed one has the old key, which only openssl can tell.
is_same_ca() {
  local key
  if [ "${1//[[:space:]]/}" = "${2//[[:space:]]/}" ]; then return 0; fi
  key=$(openssl x509 -noout -pubkey <<< "$1" 2> /dev/null) && [ "$key" = "$(openssl x509 -noout -pubkey <<< "$2" 2> /dev/null)" ]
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
# runbook_command NAME [FOLDER]: the command that starts a runbook. `kvorum` sets KVORUM_RUN.
runbook_command() {
  if [[ $1 = status && ${KVORUM_RUN-} = *' run' ]]; then echo "${KVORUM_RUN% run} status" && return; fi
  if [ -n "${KVORUM_RUN-}" ]; then echo "$KVORUM_RUN $1"; else echo "${2:-.}/$1.sh"; fi
}
fail() {
  echo "$*" >&2
  exit 1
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
# Requests to the cluster must not use the proxy of a host's login, and kubeadm would copy it into static Pods.
ignore_login_proxy() {
  export -n {http,https,ftp,all,no}_proxy {HTTP,HTTPS,FTP,ALL,NO}_PROXY
}
# with_login_proxy COMMAND...: gives the login's proxy back to a command that needs servers outside the cluster, such as apt-get.
with_login_proxy() {
  (export {http,https,ftp,all,no}_proxy {HTTP,HTTPS,FTP,ALL,NO}_PROXY && "$@")
}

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

# --- hosts

# Installations have no time limit, but checks do.
in_time=()
lock_options=(-o StrictHostKeyChecking=yes)

# on HOST ARGUMENT...: runs the bash script on standard input as root.
on() {
  local arguments=
  [ $# = 1 ] || arguments=$(printf ' %q' "${@:2}")
  run_ssh "${address[$1]}" "if [ \"\$(id -u)\" = 0 ]; then exec bash -s --$arguments; else exec sudo -n bash -s --$arguments; fi" \
    -o StrictHostKeyChecking=yes
}

# call HOST FUNCTION ARGUMENT...: runs a function of this script on a host. The arguments travel on standard input, too.
# A caller names the other functions that it needs in `helpers`.
call() {
  printf '%s\n' "$(declare -f {ignore,with}_login_proxy "$2" ${helpers[@]+"${helpers[@]}"})" \
    "set -euo pipefail; export PATH=$host_path LC_ALL=C; ignore_login_proxy" "$(printf '%q ' "${@:2}")< /dev/null" | on "$1"
}

run_kubectl() { kubectl --kubeconfig=/etc/kubernetes/admin.conf "$@"; }
# kube ARGUMENT...: runs kubectl on a master that is a member.
kube() { call "$control" run_kubectl "$@"; }

# in_parallel FUNCTION HOST...: each call prints to $work/HOST.FUNCTION, and leaves its exit code in $work/HOST.FUNCTION.code.
in_parallel() {
  local host claims running=() step_name=$1 step_hosts=("${@:2}")
  [ $# != 1 ] || return 0
  for host in "${@:2}"; do [ ! -e "$work/$host.$1.code" ] || rm "$work/$host.$1.code"; done
  claims=$(mktemp -d "$work/claims.XXXXXX")
  while ((${#running[@]} < MAX_PARALLEL && ${#running[@]} < $# - 1)); do
    call_unclaimed "$claims" "$@" < /dev/null &
    running+=($!)
  done
  with_progress "the step \"$1\"" wait "${running[@]}"
}

is_quiet=false
# print_progress SUBJECT SECONDS: during `in_parallel`, it also names the hosts that have not finished.
print_progress() {
  local host pending=()
  ! $is_quiet || return 0
  for host in "${step_hosts[@]}"; do [ -s "$work/$host.$step_name.code" ] || pending+=("$host"); done
  if ((${#pending[@]} > 5)); then pending=("${#pending[@]} hosts"); fi
  echo "Waiting for $1${pending:+ on ${pending[*]}} ($2 s)"
}

# call_unclaimed FOLDER FUNCTION HOST...: a process takes the next host that no other has taken, so a slow host holds up no others.
# With `stops_at_failure` it takes none after a failure, so a step that fails everywhere ends after ten hosts.
call_unclaimed() {
  local host code
  set +e
  for host in "${@:3}"; do
    if [ -e "$1/$host" ] || ! mkdir "$1/$host" 2> /dev/null; then continue; fi
    (set -e && "$2" "$host") > "$work/$host.$2" 2>&1
    code=$?
    echo "$code" > "$work/$host.$2.code"
    [ "$code" = 0 ] || ! ${stops_at_failure:-false} || return 0
  done
}

# A step's output is shown only if it fails. This descriptor is for messages that cannot wait.
exec {terminal}>&1
# show_now HOST: prints standard input. A runbook logs this script's output, and passes its terminal in KVORUM_TERMINAL_FD.
show_now() {
  local line
  while IFS= read -r line; do
    echo "$1: $line" >&"$terminal"
    if [ -n "${KVORUM_TERMINAL_FD-}" ]; then echo "      $1: $line" 1>&"$KVORUM_TERMINAL_FD"; fi
  done
}

succeeded() { [ "$(< "$work/$2.$1.code")" = 0 ]; }
# last_line FUNCTION HOST: why the call failed.
last_line() { ssh_reason "$(< "$work/$2.$1.code")" "$(< "$work/$2.$1")" "${address[$2]}"; }

# run_step FUNCTION DONE HOST...: runs a step on hosts in parallel, and stops if it failed on one. The exit code 124 is a timeout.
run_step() {
  local host failed=() late=() causes='' stops_at_failure=true
  in_parallel "$1" "${@:3}"
  for host in "${@:3}"; do
    [ -e "$work/$host.$1.code" ] || continue
    if succeeded "$1" "$host"; then echo "$host: $2 ($SECONDS s)" && continue; fi
    sed "s/^/$host: /" "$work/$host.$1" >&2
    case $(< "$work/$host.$1.code") in
      124) late+=("$host") ;;
      # The output ends with whatever the step was doing, and ssh may add nothing to it.
      255) failed+=("$host") causes+=" The SSH connection to $host has failed: check that the host is running and reachable." ;;
      *) failed+=("$host") ;;
    esac
  done
  [ ${#failed[@]} = 0 ] || fail "The step \"$1\" failed on ${failed[*]}${late:+, and timed out on ${late[*]}}.$causes Fix the cause, and run the same command again."
  [ ${#late[@]} = 0 ] || time_out "The step \"$1\" timed out on ${late[*]}."
}

time_out() { fail "$* Fix the cause, or allow more time with --wait SECONDS, and run the same command again."; }

connect() {
  local in_time=(timeout "$(answer_limit 60)")
  run_ssh "${address[$1]}" true -v -o "StrictHostKeyChecking=${2:-yes}"
}
# With a jump host, the last key is that of the target.
fingerprint() { tr -d '\r' | sed -n 's/.*Server host key: //p' | tail -n 1; }

# is_silent FUNCTION HOST: whether its sshd did not answer the last call. A machine that boots, or its jump host, also refuses connections.
is_silent() {
  ! succeeded "$1" "$2" || return 1
  [ "$(reachability "$(< "$work/$2.$1.code")" "$(< "$work/$2.$1")" "${address[$2]}")" = unreachable ] ||
    grep -qE 'Connection (refused|timed out|reset)|ssh: connect to host|connect failed' "$work/$2.$1"
}

# silent_hosts HOST...: those that did not answer the last `connect`.
silent_hosts() {
  local host
  for host; do
    if is_silent connect "$host"; then echo "$host"; fi
  done
}

# wait_for_boot HOST...
wait_for_boot() {
  local silent reported=''
  in_parallel connect "$@"
  while ((SECONDS < boot_seconds)) && silent=$(silent_hosts "$@") && [ -n "$silent" ]; do
    [ "$silent" = "$reported" ] || echo "Waiting for these hosts to boot: ${silent//$'\n'/ }"
    reported=$silent
    sleep 3
    in_parallel connect "$@"
  done
}

# verify_host_keys HOST...: shows the keys of unknown hosts, and records them once the operator agrees. A changed key stops the run.
verify_host_keys() {
  local host answer unknown=() behind=()
  with_progress 'the hosts to answer over SSH' wait_for_boot "$@"
  for host; do
    if succeeded connect "$host"; then continue; fi
    if grep -q 'REMOTE HOST IDENTIFICATION HAS CHANGED' "$work/$host.connect"; then problems+=("$host: $(last_line connect "$host")"); fi
    if grep -qE 'No [^ ]+ host key is known' "$work/$host.connect"; then
      unknown+=("$host")
    elif grep -q 'Host key verification failed' "$work/$host.connect"; then
      behind+=("$host")
    fi
  done
  stop_on_problems
  [ ${#unknown[@]} != 0 ] || return 0
  echo 'These hosts are new. Compare their keys with "ssh-keygen -lf /etc/ssh/ssh_host_ed25519_key.pub" on their consoles:'
  for host in "${unknown[@]}"; do echo "  $host ${address[$host]} $(fingerprint < "$work/$host.connect")"; done
  if [ "${KVORUM_ACCEPT_HOST_KEYS-}" != 1 ]; then
    [ -t 0 ] || fail 'Nothing was changed. Run this on a terminal, or with --accept-host-keys.'
    ask_yes_no 'Trust these keys?' || fail 'Nothing was changed.'
  fi
  for host in "${unknown[@]}"; do
    # A failed login is reported with the other problems.
    answer=$(connect "$host" accept-new 2>&1 < /dev/null | fingerprint || true)
    [ "$answer" = "$(fingerprint < "$work/$host.connect")" ] ||
      fail "$host: it now offers a different key from the one shown. Run: $(quote_words ssh-keygen -R "$(sed -n 's/.* host key is known for \([^ ]*\) .*/\1/p' "$work/$host.connect")")"
  done
  # In a cloud, their jump host is one of the masters that were unknown.
  if [[ -n $has_routes && ${#behind[@]} != 0 ]]; then verify_host_keys "${behind[@]}"; fi
}

# on_etcd_disk SCRIPT: runs it in the root folder of the disk. A mount in a namespace of its own ends with the script.
# It is not read-only, because a mount by the installer at the same moment would then be read-only too.
on_etcd_disk() {
  if mountpoint -q /var/lib/etcd; then (cd /var/lib/etcd && eval "$1") && return 0 || return 1; fi
  # shellcheck disable=SC2016 # the inner shell expands its own arguments
  unshare --mount sh -c 'mount -o noatime "$1" /mnt && cd /mnt && eval "$2"' sh "$(find_etcd_partition)" "$1"
}
find_etcd_partition() { lsblk --list --noheadings --paths --output NAME /dev/disk/by-id/virtio-etcd | sed -n 2p; }
# has_kept_data: whether the disk has the etcd data of an earlier machine. A filesystem that cannot be mounted may have some.
has_kept_data() {
  [[ -b /dev/disk/by-id/virtio-etcd && ! -e /etc/kubernetes/admin.conf && ! -e /etc/kubernetes/manifests/etcd.yaml ]] || return 1
  [ -n "$(blkid --probe --output value --match-tag TYPE "$(find_etcd_partition)" 2> /dev/null)" ] || return 1
  ! on_etcd_disk '[ ! -e member ]'
}
ETCD_DISK_FUNCTIONS=(on_etcd_disk find_etcd_partition has_kept_data)

# inspect_host HAS_INSTALLER SECONDS VIRTUAL_IP_UNIT...: runs on a host as root, and changes nothing. Each line is a fact and its value:
# `state`, versions, and any number of `problem` and `warning`. The state is one of:
#   member    it has joined this cluster
#   joining   an earlier run has begun to join it
#   empty     it has nothing of a cluster. With the fact `reset`, it still has what `kubeadm reset` leaves
#   foreign   it has the remains of another cluster
inspect_host() {
  local has_installer=$1 found size
  set +eo pipefail
  # sshd answers before cloud-init has finished. Exit code 2 means that it has finished with warnings.
  if command -v cloud-init > /dev/null && [ ! -e /var/lib/kvorum/member ]; then
    timeout "$2" cloud-init status --wait > /dev/null 2>&1
    case $? in
      0 | 2) ;;
      124) echo "problem cloud-init is still running after $2 s. Run the same command again" ;;
      *) echo 'warning cloud-init has not finished without errors' ;;
    esac
  fi
  if [ -e /etc/systemd/system/kvorum-join.service.d/create.conf ]; then echo 'creation unfinished'; fi
  [ -e /run/systemd/resolve/resolv.conf ] || echo 'systemd-resolved absent'

  has_any() { [ -n "$(find "$@" -maxdepth 0 2> /dev/null)" ]; }
  # A member that has lost only some of these files is damaged, and can be repaired. A join begins with the CA alone.
  local marks=(/var/lib/kvorum/{member,begun-*}) node_files=(
    /etc/kubernetes/{{kubelet,admin}.conf,manifests/kube-apiserver.yaml} /var/lib/etcd/member
    /var/lib/kubelet/{config.yaml,pki/kubelet-client-current.pem}
  )
  [ -e /var/lib/kvorum/member ] || node_files+=(/etc/kubernetes/pki/ca.crt)
  if has_any "${marks[@]}" && ! has_any "${node_files[@]}"; then
    echo 'reset yes'
  elif has_any "${marks[@]}"; then
    found=$(cat /etc/kvorum/pki/ca.crt 2> /dev/null || cat /etc/kubernetes/pki/ca.crt)
    echo "ca $(base64 --wrap=0 <<< "$found")"
    [ -e /var/lib/kvorum/member ] || { echo 'state joining' && return; }
    echo 'state member'
    # The API knows a node by its certificate. If that is damaged, the configuration with which it joined has the name.
    found=$(openssl x509 -noout -subject -nameopt multiline -in /var/lib/kubelet/pki/kubelet-client-current.pem 2> /dev/null |
      sed -n 's/.*= system:node://p')
    [ -n "$found" ] || found=$(sed -n '/^nodeRegistration:/,/^[^ ]/s/^  name: //p' /etc/kvorum/kubeadm.yaml 2> /dev/null | tr -d "\"'")
    echo "node $found"
    echo "kubeadm $(kubeadm version --output short 2> /dev/null)"
    echo "kubelet $(kubelet --version 2> /dev/null | cut -d ' ' -f 2)"
    if kubectl version --client &> /dev/null; then echo 'kubectl works'; fi
    grep -s '^size:.*/kube[a-z]*$' /var/lib/kvorum/delivered/list | while read -r size _ found; do
      [ "size:$(stat -c %s "$found" 2> /dev/null)" = "$size" ] || echo 'binaries replaced'
    done
    if [ -e /var/lib/kvorum/updating ]; then echo 'update unfinished'; fi
    if [ $# -gt 2 ] && systemctl is-active --quiet "${@:3}"; then echo 'virtual-ip running'; fi
    [ -e /etc/kubernetes/admin.conf ] || return 0
    sed -n 's|^ *image: .*/kube-apiserver:|apiserver |p' /etc/kubernetes/manifests/kube-apiserver.yaml
    if kubectl --kubeconfig=/etc/kubernetes/admin.conf --request-timeout=5s get --raw /readyz &> /dev/null; then echo 'api ready'; fi
    return 0
  fi
  local remains=(/var/lib/etcd/member /etc/kubernetes/kubelet.conf /etc/kubernetes/manifests/*.yaml)
  if has_kept_data; then echo 'kept-data yes' && remains=("${remains[@]:1}"); fi
  found=$(find "${remains[@]}" -maxdepth 0 2> /dev/null || true)
  if [ -n "$found" ]; then
    echo 'state foreign'
    echo "problem it has the remains of a cluster: ${found//$'\n'/, }. If nothing needs them, run \`kubeadm reset\` there"
  else
    echo 'state empty'
  fi
  if ! $has_installer; then
    [ -e /etc/kvorum/join.sh ] || { echo 'problem it has not booted with its machine config' && return; }
    echo "ca $(base64 --wrap=0 /etc/kvorum/pki/ca.crt)"
  fi
}

# --- checks

declare -A state
problems=()

# contains WORD WORD...: whether the first word is among the others.
contains() { [[ $1 =~ ^[^\ ]+$ && " ${*:2} " = *" $1 "* ]]; }
is_master() { contains "$1" "${masters[@]}"; }
is_selected() { contains "$1" "${selected[@]}"; }

# The runbooks that the last synth has found necessary, by comparing the program with the lock.
pending_runbooks() { sed -n '/^  "runbooks": {$/,/^  }/s/^    "\([a-z-]*\)": .*/\1/p' plan.json 2> /dev/null || true; }

# add_warnings HOST: keeps each line of standard input for `print_warnings`.
add_warnings() {
  local line
  while read -r line; do echo "$1 $line"; done >> "$work/warnings"
}

# Prints each warning once, with all of its hosts. The runs of one `kvorum apply` share the list of printed warnings.
print_warnings() {
  local printed=${KVORUM_RUN_FOLDER:-$work}/printed-warnings
  [ -s "$work/warnings" ] || return 0
  : >> "$printed"
  awk '
    seen[$0]++ || FILENAME == ARGV[1] { next }
    { text = substr($0, length($1) + 2) }
    text in hosts { hosts[text] = hosts[text] ", " $1; next }
    { hosts[text] = $1; texts[++count] = text }
    END { for (i = 1; i <= count; i++) print "warning: " hosts[texts[i]] ": " texts[i] }' "$printed" "$work/warnings"
  cat "$work/warnings" >> "$printed"
  : > "$work/warnings"
}

stop_on_problems() {
  print_warnings
  [ ${#problems[@]} != 0 ] || return 0
  printf 'error: %s\n' "${problems[@]}" >&2
  fail 'Nothing was changed.'
}

inspect() {
  local seconds
  seconds=$(answer_limit 180)
  local in_time=(timeout $((seconds + 30))) helpers=("${ETCD_DISK_FUNCTIONS[@]}")
  call "$1" inspect_host "$has_installer" "$seconds" "${virtual_ip_units[@]}" > "$work/$1.facts"
}

# fact HOST NAME: what the inspection of a host printed under a name.
fact() { sed -n "s/^$2 //p" "$work/$1.facts"; }

# inspect_hosts HOST...: sets their states, and `control` to the master that runs commands for the cluster.
inspect_hosts() {
  local host node
  in_parallel inspect "$@"
  for host; do
    state[$host]=$(fact "$host" state)
    succeeded inspect "$host" && [ -n "${state[$host]}" ] || state[$host]=unreachable
    node=$(fact "$host" node)
    if [ -n "$(fact "$host" ca)" ] && ! is_same_ca "$(fact "$host" ca | base64 -d)" "$(< ca.crt)"; then
      state[$host]=foreign
      problems+=("$host: it belongs to a cluster with another CA. Check its address, and the secrets of the program")
    elif $has_installer && [ "${node:-$host}" != "$host" ]; then
      state[$host]=foreign
      echo "problem the host at ${address[$host]} has joined as the node $node. Correct \`address\`, or remove that node first" >> "$work/$host.facts"
    fi
  done
  control=
  for host in "${masters[@]}"; do
    [ "${state[$host]:-}" = member ] || continue
    if [ "$(fact "$host" api)" = ready ]; then control=$host && break; fi
    control=${control:-$host}
  done
}

check_reachable() {
  [ "${state[$1]}" = unreachable ] || return 0
  problems+=("$1: cannot run commands as root at ${address[$1]}: $(last_line inspect "$1")")
  return 1
}

# check_state HOST: reports what the inspection has found.
check_state() {
  local line
  check_reachable "$1" || return 0
  while read -r line; do problems+=("$1: $line"); done < <(fact "$1" problem)
  if [ -n "$(fact "$1" kept-data)" ] && ! $sets_data_aside; then
    problems+=("$1: its etcd disk has the data of an earlier machine, which may be newer than any backup. \`kvorum restore --from-disk\` recovers from it, and --set-data-aside moves it to /var/lib/etcd-old")
  fi
  fact "$1" warning | add_warnings "$1"
}

# is_validated HOST: `kvorum apply` starts this script several times, and has a folder in which a run marks the hosts that have passed.
# A host that was checked as a member, and has been reinstalled since, is checked again.
is_validated() { [ -n "${KVORUM_RUN_FOLDER-}" ] && [[ -e $KVORUM_RUN_FOLDER/$1.empty || -e $KVORUM_RUN_FOLDER/$1.${state[$1]-} ]]; }

# validate_once HOST...
validate_once() {
  local host unchecked=() known=${#problems[@]}
  for host; do is_validated "$host" || unchecked+=("$host"); done
  [ ${#unchecked[@]} != 0 ] || return 0
  validate_hosts "${unchecked[@]}"
  [[ -n ${KVORUM_RUN_FOLDER-} && ${#problems[@]} = "$known" ]] || return 0
  for host in "${unchecked[@]}"; do : > "$KVORUM_RUN_FOLDER/$host.${state[$host]}"; done
}

# Sets `is_creating`: whether this run creates the cluster, or continues to create it.
check_cluster() {
  local host first=${masters[0]}
  is_creating=false
  if [ "$phase" = bootstrap ]; then is_creating=true; fi
  if $may_create && [[ -z $control || -n $(fact "$first" creation) ]]; then is_creating=true; fi
  if $is_creating; then
    [ "${state[$first]}" = member ] || check_creation
  elif [ -z "$control" ]; then
    problems+=("no reachable master is a member of a cluster. For a new cluster, $(creation_advice); otherwise see runbooks/README.md")
  elif [ -n "$(fact "$first" creation)" ]; then
    problems+=('the creation of the cluster was interrupted. Run apply.sh --create-cluster')
  else
    for host in "${masters[@]}"; do
      if is_selected "$host" && [[ ${state[$host]} = empty || ${state[$host]} = joining ]]; then
        problems+=("$host: a master joins a running cluster through runbooks/replace-master.md or runbooks/scale-masters.md")
      fi
    done
  fi
}

creation_advice() {
  if [ "$phase" = steady ]; then echo "remove \`phase\`, and run \`kvorum apply\`"; else echo 'run apply.sh --create-cluster'; fi
}

# Only the first master creates a cluster, and only if no master can have one: an unreachable host is not an empty one.
check_creation() {
  local host first=${masters[0]}
  is_selected "$first" || [ -n "$control" ] || problems+=("no master has a cluster yet. Include $first, which creates it")
  is_selected "$first" || return 0
  if [[ $phase = none && ${state[$first]} = joining ]]; then
    [ -n "$(fact "$first" creation)" ] || problems+=("$first has begun to join a cluster, so it cannot create one. See runbooks/README.md")
    # After a reboot, other masters may have joined the unfinished cluster.
    control=
    [ -z "$(fact "$first" creation)" ] || return 0
  fi
  for host in "${masters[@]:1}"; do
    case ${state[$host]} in
      empty) is_selected "$host" || [ -z "$(fact "$host" kept-data)" ] || problems+=("$first would create a second cluster, because the etcd disk of $host has data") ;;
      member | joining)
        problems+=("$first would create a second cluster, because $host already has one")
        [ "$phase" = none ] || problems[-1]+=". Set phase: 'steady'"
        ;;
      *) problems+=("$first cannot create the cluster while $host is ${state[$host]}: it may have the data of one") ;;
    esac
  done
}

# A kubelet must not be newer than the API servers.
check_version_for_join() {
  local host
  [ -n "$control" ] || return 0
  for host in "${masters[@]}"; do
    if [ "${state[$host]}" = member ] && [ "$(fact "$host" apiserver)" = "$version" ]; then return; fi
  done
  problems+=("new hosts would get Kubernetes $version, but $control runs $(fact "$control" apiserver). Run the runbook upgrade-kubernetes first, or correct the program")
}

# --- workers that do not answer

skipped=()

# Moves them from `selected` to `skipped`, after `inspect_hosts`. A new cluster needs every host, and so does a run that names its hosts.
skip_silent_workers() {
  local host answering=()
  if $names_hosts || $may_create || [ -z "$control" ]; then return; fi
  for host in "${selected[@]}"; do
    if ! is_master "$host" && is_silent inspect "$host"; then
      skipped+=("$host")
      add_warnings "$host" <<< "it does not answer, so it is skipped: $(last_line inspect "$host")"
    else
      answering+=("$host")
    fi
  done
  selected=("${answering[@]}")
  # `kvorum apply` keeps their changes in the plan.
  [ -z "${KVORUM_RUN_FOLDER-}" ] || printf '%s\n' "${skipped[@]}" > "$KVORUM_RUN_FOLDER/skipped-hosts"
}

# Without `kvorum apply`, only the exit code can keep a pipeline from accepting a change that some hosts lack.
fail_if_skipped() {
  [[ ${#skipped[@]} = 0 || -n ${KVORUM_RUN_FOLDER-} ]] ||
    fail "These workers do not answer, and were skipped: ${skipped[*]}. Run the same command again once they are back."
}

declare -A check_profile=([master-0]=0 [master-1]=0 [master-2]=0 [worker-0]=1 [worker-1]=1 [worker-2]=1)
kubelet_port=10250
ports_for_nodes=6443
ports_for_masters=2379,2380,10250
virtual_ip=
virtual_ip_hosts=()
supported_containerd=(1.6.39 1.7.28 2.0.6 2.1.3)

# examine_host PROFILE ARGUMENT...: runs on a host as root, and changes nothing. It contains all that it needs there.
# shellcheck disable=SC2317 # the checks are called by their names
examine_host() {
virtual_ip='' virtual_ip_port=
virtual_ip_interface=''
kubelet_binary=/usr/local/bin/kubelet
own_cni_config=10-flannel.conflist
removed_cni_configs=(10-containerd-net.conflist 10-crio-bridge.conf 10-crio-bridge.conflist 11-crio-ipv4-bridge.conflist 87-podman-bridge.conflist 100-crio-bridge.conf 100-crio-bridge.conflist)
proxy_url='' without_proxy=localhost,127.0.0.1
has_proxy_login=false
registry_probes=('registry.k8s.io/kube-apiserver:v1.34.3 true https://registry.k8s.io/v2/kube-apiserver/manifests/v1.34.3' 'ghcr.io/flannel-io/flannel-cni-plugin:v1.9.1-flannel3 true https://ghcr.io/v2/flannel-io/flannel-cni-plugin/manifests/v1.9.1-flannel3' 'docker.io/curlimages/curl:8.14.1 false https://registry-1.docker.io/v2/curlimages/curl/manifests/8.14.1')
declare -A mirror_ca=()
download_probes=('amd64 /usr/local/bin/kubeadm https://dl.k8s.io/release/v1.34.3/bin/linux/amd64/kubeadm' 'arm64 /usr/local/bin/kubeadm https://dl.k8s.io/release/v1.34.3/bin/linux/arm64/kubeadm')
case $1 in
  0) enabled_checks=(system cpu memory clock address ports firewall registry downloads apt docker containerd leftovers sysctl)
    expected_system='debian 13'
    free_ports=(10250 6443 10257 10259 2379 2380)
    balancer_port=7445
    kernel_parameters=(net.ipv4.ip_forward=1 net.bridge.bridge-nf-call-iptables=1) ;;
  1) enabled_checks=(system clock address ports firewall registry downloads apt docker containerd leftovers sysctl)
    expected_system='debian 13'
    free_ports=(10250)
    balancer_port=7445
    kernel_parameters=(net.ipv4.ip_forward=1 net.bridge.bridge-nf-call-iptables=1) ;;
esac

# A check is a function `examine_NAME`. It prints lines: `fail`, `warn` or `note` with its NAME and a message, or a fact for host-checks.sh.

# run_checks HAS_INSTALLER STATE ADDRESS CHECKS PEER...: runs those of the checks that the host's profile has, in parallel.
run_checks() {
  local is_installed_host=$1 host_state=$2 own_address=$3 wanted=" $4 " peers=("${@:5}")
  set +eo pipefail
  shopt -s nullglob
  start_checks | sort
}

start_checks() {
  local check
  for check in "${enabled_checks[@]}"; do
    if [[ $wanted = *" $check "* ]]; then "examine_${check//-/_}" & fi
  done
  wait
}

# report LEVEL MESSAGE...
report() { echo "$1 $check ${*:2}"; }

# report_problem MESSAGE...: only warns on a member, so that it can still be updated. The same applies to the old files of a host
# that a runbook has removed from the cluster, and that joins again.
report_problem() {
  if [[ $host_state = member || (-e /var/lib/kvorum/delivered/list && $check =~ ^(sysctl|leftovers)$) ]]; then
    report warn "$@"
  else
    report fail "$@"
  fi
}

# is_delivered PATH: whether the installer has written the file.
is_delivered() { grep -qsxF "$1" /var/lib/kvorum/{installed,changed}-files; }

examine_system() {
  local found
  # shellcheck disable=SC1091 # the file is on the host
  found=$(. /etc/os-release && echo "$ID ${VERSION_ID:-}")
  [ "$found" = "$expected_system" ] || report_problem "it runs $found, but the program says $expected_system. Correct \`os\`"
  found=$(uname -m)
  [[ $found = x86_64 || $found = aarch64 ]] || report_problem "its architecture is $found. Only amd64 and arm64 are supported"
}

examine_cpu() {
  [ "$(nproc)" != 1 ] || report_problem "it has 1 CPU, but kubeadm requires 2 on a master. Add one, or set ignorePreflightErrors: ['NumCPU']"
}

examine_memory() {
  local kibibytes minimum=1700
  read -r _ kibibytes _ < <(grep '^MemTotal:' /proc/meminfo) || return 0
  ((kibibytes / 1024 >= minimum)) ||
    report_problem "it has $((kibibytes / 1024)) MiB of memory, but kubeadm requires $minimum on a master." \
      "Add some, or set ignorePreflightErrors: ['Mem']"
}

examine_cgroups() {
  local reporter=(report_problem)
  # The upgrade would stop the kubelet of this host, possibly after the masters have the new version.
  if [[ $wanted = *' upgrade '* ]]; then reporter=(report fail); fi
  [ -e /sys/fs/cgroup/cgroup.controllers ] ||
    "${reporter[@]}" 'it has cgroup v1, on which its kubelet does not start. Boot it with the kernel argument systemd.unified_cgroup_hierarchy=1,' \
      "or set kubelet: { failCgroupV1: false } and ignorePreflightErrors: ['SystemVerification']"
}

examine_clock() {
  echo "time $(date +%s)"
  [[ $is_installed_host = true && $host_state = empty ]] || return 0
  [ "$(timedatectl show --property NTPSynchronized --value 2> /dev/null)" = yes ] ||
    report warn "the clock is not synchronized. Run \`timedatectl set-ntp true\`, or add a TimeSync to the hosts' \`parts\`"
}

examine_address() {
  [ -n "$(ip -o address show to "$own_address")" ] || report_problem "it does not have the address $own_address. Correct \`address\`"
}

# is_in_subnet ADDRESS OTHER_ADDRESS/LENGTH: whether both are in one subnet of that prefix length.
is_in_subnet() {
  local a b
  IFS=. read -ra a <<< "$1"
  IFS=./ read -ra b <<< "$2"
  ((((a[0] ^ b[0]) << 24 | (a[1] ^ b[1]) << 16 | (a[2] ^ b[2]) << 8 | (a[3] ^ b[3])) >> (32 - ${b[4]:-32}) == 0))
}

# examine_found_interface NAME ADDRESS/LENGTH: keepalived takes the interface that has the host's address.
examine_found_interface() {
  [[ -n $1 && $host_state = empty ]] || return 0
  # A network may route an address from elsewhere to its hosts, so this is no proof.
  if [[ $2 = */* && $2 != */32 ]] && ! is_in_subnet "$virtual_ip" "$2"; then
    report warn "the virtual IP $virtual_ip is not in the subnet of its address $2 on $1, so clients may not reach it. Correct \`virtualIp\`"
  elif ip -o -4 address show scope global | awk -v own="$1" '$2 != own { found = 1 } END { exit !found }'; then
    report note "it has several interfaces, and will hold the virtual IP on $1"
  fi
  return 0
}

examine_interface() {
  local given=$virtual_ip_interface right cidr has_subnet=false advice
  read -r _ right _ cidr _ < <(ip -o address show to "$own_address")
  if [ -z "$given" ]; then examine_found_interface "$right" "$cidr" && return; fi
  advice="its address is on ${right:-no interface}. Correct \`interface\`, or remove it, so that each host finds its own"
  ip link show dev "$given" &> /dev/null || { report_problem "it has no interface $given for the virtual IP; $advice" && return; }
  while read -r _ _ _ cidr _; do
    [ "${cidr%/*}" != "$own_address" ] || return 0
    if [ "${cidr%/*}" != "$virtual_ip" ] && is_in_subnet "$virtual_ip" "$cidr"; then has_subnet=true; fi
  done < <(ip -o -4 address show dev "$given")
  if $has_subnet; then
    report warn "keepalived may not receive the other masters' VRRP advertisements on $given; $advice"
  else
    report_problem "$given is not in the subnet of the virtual IP $virtual_ip, so every master would take that address; $advice"
  fi
}

examine_ports() {
  local port listener process
  for port in "${free_ports[@]}" ${balancer_port:+"$balancer_port"}; do
    listener=$(ss -Hlntp "sport = :$port")
    [ -n "$listener" ] || continue
    process='another process'
    if [[ $listener =~ \(\(\"([^\"]+)\",pid=([0-9]+) ]]; then process="${BASH_REMATCH[1]} (PID ${BASH_REMATCH[2]})"; fi
    if [ "$port" != "$balancer_port" ]; then
      report_problem "port $port is in use by $process. Stop it: \`systemctl status PID\` shows its unit"
    elif [[ $process != 'haproxy '* ]]; then
      # An interrupted run leaves haproxy running, and the installer replaces its config.
      report_problem "port $port is in use by $process. Stop it, or change the endpoint's \`port\`"
    fi
  done
}

# try_port SECONDS ADDRESS PORT: succeeds if the address accepts or refuses a connection, which both show that packets pass. Otherwise
# it prints the reason.
try_port() {
  local error
  # shellcheck disable=SC2016 # the inner shell expands them
  error=$(timeout "$1" bash -c ': < "/dev/tcp/$0/$1"' "$2" "$3" 2>&1) && return
  [[ $error != *'Connection refused'* ]] || return 0
  error=${error##*: }
  echo "${error:-no answer}"
  return 1
}

# list_blocked_ports ADDRESS PORTS: prints `PORT REASON` for each.
list_blocked_ports() {
  local port reason
  for port in ${2//,/ }; do
    { reason=$(try_port 5 "$1" "$port") || echo "$port $reason"; } &
  done
  wait
}

# examine_peer NAME ADDRESS PORTS LEVEL
examine_peer() {
  local port reason results blocked=''
  results=$(list_blocked_ports "$2" "$3" | sort -n)
  [ -n "$results" ] || return 0
  while read -r port _; do blocked+=${blocked:+,}$port; done <<< "$results"
  read -r _ reason <<< "$results"
  # No firewall was reached. The host's `parts` may still add the route.
  if [ "$reason" = 'Network is unreachable' ]; then
    report warn "it has no route to $1 at $2. Add one, or correct \`address\`"
    return
  fi
  report "$4" "it cannot connect to $1 at TCP port $blocked ($reason). The Pod network and VRRP need" \
    "more than TCP, so open the firewall for all traffic between the hosts, for example on $1: ufw allow from $own_address"
}

examine_firewall() {
  local peer fields count=0
  for peer in "${peers[@]}"; do
    read -ra fields <<< "$peer"
    examine_peer "${fields[@]}" &
    ((++count % 100)) || wait
  done
  wait
}

examine_virtual_ip() {
  local level=fail neighbor responder='another machine'
  # A free address never answers, so the first attempt is short.
  if ! try_port 1 "$virtual_ip" "$virtual_ip_port" > /dev/null; then
    [[ $(ip neighbour show to "$virtual_ip") = *REACHABLE* ]] || return 0
    # Some networks answer ARP requests for every address, so such an answer alone is no proof.
    try_port 5 "$virtual_ip" "$virtual_ip_port" > /dev/null || level=warn
  fi
  neighbor=$(ip neighbour show to "$virtual_ip")
  if [[ $neighbor =~ lladdr\ ([0-9a-f:]+) ]]; then responder="the machine with the MAC address ${BASH_REMATCH[1]}"; fi
  [ -z "$(ip -o address show to "$virtual_ip")" ] || responder='this host'
  echo "virtual-ip $level $responder"
}

# list_config_files DIRECTORY...: the *.conf files in the order in which systemd reads them. A file hides those of the same name in
# later directories.
list_config_files() {
  local directory file
  for directory; do
    for file in "$directory"/*.conf; do echo "${file##*/}/$file"; done
  done | sort --stable --unique --field-separator=/ --key=1,1 | cut -d / -f 2-
}

examine_sysctl() {
  local file name value parameter
  local -A last_value=() last_file=()
  while IFS= read -r file; do
    # The program's own files, 90-kube*.conf, win over earlier ones, and may not be there yet.
    [[ ${file##*/} > 90-kube && -r $file ]] || continue
    while IFS='=' read -r name value; do
      name=${name#-} name=${name//\//.}
      [ "$name" != net.ipv4.conf.all.forwarding ] || name=net.ipv4.ip_forward
      last_value[$name]=$value last_file[$name]=$file
    done < <(tr -d '[:blank:]\r' < "$file" | grep -E '^-?[a-z][^=]*=')
  done < <(list_config_files {/etc,/run,/usr/local/lib,/usr/lib}/sysctl.d)
  for parameter in "${kernel_parameters[@]}"; do
    name=${parameter%=*}
    [ "${last_value[$name]:-${parameter#*=}}" != "${parameter#*=}" ] || continue
    file=$(readlink -f "${last_file[$name]}")
    report_problem "$file sets $name=${last_value[$name]} at the next boot, but Kubernetes needs ${parameter#*=}. Remove that line, or run:" \
      "echo $parameter >> /etc/sysctl.d/zz-kubernetes.conf"
  done
}

examine_leftovers() {
  examine_kubelet_drop_ins
  # Once a host has begun to join, the rest may belong to its own Pod network.
  [[ $host_state != member && $host_state != joining ]] || return 0
  examine_cni_configs
  # A host that was reset still has this mark, and loses the bridge before it joins.
  if [ ! -e /var/lib/kvorum/member ] && ip link show dev cni0 &> /dev/null; then
    report warn 'it has the bridge cni0 of an earlier Pod network, whose subnet may differ. Run: ip link delete cni0'
  fi
}

examine_kubelet_drop_ins() {
  local file program
  while IFS= read -r file; do
    program=$(sed -n 's/^ExecStart=\([^ ]\{1,\}\).*/\1/p' "$file" | tail -n 1)
    if [[ -z $program || $program = "$kubelet_binary" ]] || is_delivered "$file"; then continue; fi
    report_problem "$file starts $program instead of $kubelet_binary. Disable it:" \
      "mkdir -p /etc/systemd/system/kubelet.service.d && ln -sf /dev/null /etc/systemd/system/kubelet.service.d/${file##*/} && systemctl daemon-reload"
  done < <(list_config_files {/etc,/run,/usr/local/lib,/usr/lib}/systemd/system/kubelet.service.d)
}

# The runtime uses the first config in alphabetical order, and `kubeadm reset` removes none.
examine_cni_configs() {
  local file name
  for file in /etc/cni/net.d/*.{conf,conflist,json}; do
    name=${file##*/}
    if [[ " $own_cni_config ${removed_cni_configs[*]} " = *" $name "* ]] || is_delivered "$file"; then continue; fi
    if [[ $name < $own_cni_config ]]; then
      report_problem "Pods would use $file instead of the cluster's Pod network. If nothing needs it, run: rm $file"
    else
      report warn "Pods may use $file. Unless it belongs to the cluster's Pod network, run: rm $file"
    fi
  done
}

examine_docker() {
  local found
  found=$(dpkg-query --show --showformat '${db:Status-Status} ${Version}' containerd.io 2> /dev/null)
  [[ $found != 'installed '?* ]] ||
    report_problem "Docker's package containerd.io ${found#* } conflicts with the distribution's containerd. If nothing needs Docker, run:" \
      'apt-get remove containerd.io'
}

examine_containerd() {
  local found
  if command -v containerd > /dev/null; then
    found=$(containerd --version)
  else
    found=$(apt-cache policy containerd 2> /dev/null | grep Candidate:)
  fi
  if [[ $found =~ [\ v]([0-9]+\.[0-9]+\.[0-9]+) ]]; then echo "containerd ${BASH_REMATCH[1]}"; fi
}

use_proxy() { [ -z "$proxy_url" ] || export http_proxy=$proxy_url https_proxy=$proxy_url no_proxy=$without_proxy; }

# stops_at_proxy OUTPUT: whether the proxy asks for the program's login. This script has no secrets, so the check ends there.
stops_at_proxy() { $has_proxy_login && [[ $1 = *' 407'* ]]; }

# request URL OPTION...: sets http_status, `reason`, and `verdict`: `pass`, `fail`, or `warn` if the result is inconclusive.
request() {
  local output code
  http_status='' verdict=warn reason='curl is not installed yet'
  command -v curl > /dev/null || return 0
  output=$(curl --fail --silent --location --globoff --connect-timeout 10 --max-time 20 --output /dev/null \
    --write-out '%{http_code} %{errormsg}' "${@:2}" "$1" 2> /dev/null)
  code=$?
  read -r http_status reason <<< "$output"
  case $code/$http_status in
    0/* | 28/20[06]) verdict=pass ;;
    22/40[134] | 22/410) verdict=fail reason="HTTP status $http_status" ;;
    # No name resolution, connection, TLS handshake or answer.
    [567]/* | 28/* | 35/* | 5[26]/*) verdict=fail ;;
    60/* | 77/*) reason='it does not trust the certificate yet' ;;
  esac
  if stops_at_proxy "$reason"; then verdict=pass; fi
  # The name of a private server may be among the hosts entries, which are installed later.
  if [[ $code = 6 && ! $1 =~ ^https://([^/]+\.)?(k8s\.io|ghcr\.io|docker\.io|quay\.io|github\.com)/ ]]; then verdict=warn; fi
}

examine_downloads() {
  local probe architecture target url own=amd64
  [ "$(uname -m)" != aarch64 ] || own=arm64
  use_proxy
  for probe in "${download_probes[@]}"; do
    read -r architecture target url <<< "$probe"
    if [[ $architecture = any || $architecture = "$own" ]]; then with_login_proxy examine_download "$target" "$url" & fi
  done
  wait
}

# examine_download TARGET URL
examine_download() {
  request "$2" --range 0-1
  # The installer keeps a file that has the program's checksum.
  if [[ $verdict = fail && -f $1 ]]; then verdict=warn; fi
  case $verdict in
    warn) report warn "cannot confirm that it can download $2: $reason" ;;
    fail) report_problem "it cannot download $2: $reason. Check the version, allow the connection, or set a \`mirror\` or the runtime's \`proxy\`" ;;
  esac
}

# The runtime does not have the proxy of a login.
examine_registry() {
  local probe fields
  use_proxy
  for probe in "${registry_probes[@]}"; do
    read -ra fields <<< "$probe"
    examine_image "${fields[@]}" &
  done
  wait
}

# request_manifest URL
request_manifest() {
  local server=${1#*://} ca types
  printf -v types '%s+json, ' application/vnd.oci.image.{index,manifest}.v1 application/vnd.docker.distribution.manifest.{list.v2,v2}
  local options=(--head --header "Accept: $types*/*")
  ca=${mirror_ca[${server%%/*}]:-}
  if [[ -n $ca && $ca != /* ]]; then
    request "$1" "${options[@]}" --cacert <(echo "$ca")
  else
    # The installer may not have delivered the file yet.
    [ ! -f "$ca" ] || options+=(--cacert "$ca")
    request "$1" "${options[@]}"
  fi
  # Most registries ask even anonymous clients to get a token first.
  [ "$http_status" != 401 ] || verdict=pass
}

# has_own_source REGISTRY: whether the host may have images, mirrors or a proxy that the program does not know.
has_own_source() {
  local file
  $is_installed_host || return 0
  for file in /etc/containerd/certs.d/{"$1",_default}/hosts.toml /etc/systemd/system/containerd.service.d/*.conf; do
    if grep -qsiE '^ *\[host\.|_proxy=' "$file" && ! is_delivered "$file"; then return; fi
  done
  timeout 10 ctr --namespace k8s.io images list --quiet 2> /dev/null | grep -q "^$1/"
}

# examine_image IMAGE IS_REQUIRED URL...
examine_image() {
  local url server reasons='' is_certain=$2
  for url in "${@:3}"; do
    request_manifest "$url"
    [ "$verdict" != pass ] || return 0
    [ "$verdict" = fail ] || is_certain=false
    server=${url#*://}
    reasons+="${reasons:+; }${server%%/*}: $reason"
  done
  if $is_certain && ! has_own_source "${1%%/*}"; then
    report_problem "it cannot pull $1 ($reasons). Check the version, allow the connection, or set the runtime's \`mirrors\` or \`proxy\`"
  else
    report warn "cannot confirm that it can pull $1 ($reasons)"
  fi
}

examine_apt() {
  examine_apt_sources
  print_time_service
}

# The packages of time services conflict with each other. host-checks.sh finds out whether the installer needs another one.
print_time_service() {
  dpkg-query --show --showformat '${db:Status-Status} ${Package} ${Provides}\n' 2> /dev/null |
    awk '$1 == "installed" && $2 != "systemd-timesyncd" && / time-daemon(,|$)/ { print "time-service", $2 }'
}

# An update of only the Release files, in a temporary directory and without hooks, fails for the same sources as the installer's.
examine_apt_sources() {
  local directory output code lists=(/var/lib/apt/lists/*Release*)
  local advice="Correct or remove that source in /etc/apt/sources.list or /etc/apt/sources.list.d, until \`apt-get update\` succeeds"
  directory=$(mktemp -d) && chmod 755 "$directory" && mkdir -p "$directory/lists/partial" || return 0
  # With an earlier Release file, apt only warns about a source that it can no longer verify.
  [ ${#lists[@]} = 0 ] || cp -p "${lists[@]}" "$directory/lists"
  printf '%s\n' '#clear Acquire::IndexTargets;' '#clear APT::Update;' "Dir::State::Lists \"$directory/lists\";" "Dir::Cache \"$directory\";" \
    'Acquire::Retries "0";' 'Acquire::http::Timeout "10";' > "$directory/config"
  use_proxy
  output=$(with_login_proxy timeout 60 apt-get --quiet --config-file "$directory/config" update 2>&1)
  code=$?
  rm -rf "$directory"
  if stops_at_proxy "$output"; then
    return
  elif [ "$code" = 100 ]; then
    output=$(grep -m 1 '^E: ' <<< "$output")
    report_problem "apt-get update fails: ${output#E: } $advice"
  elif [ "$code" != 0 ]; then
    report warn "apt-get update did not finish: exit code $code"
  elif output=$(grep -m 1 '^W: Failed to fetch ' <<< "$output"); then
    report warn "apt-get update cannot reach a source: ${output#W: Failed to fetch }"
  fi
}

run_checks "${@:2}"
}

# --- whether hosts are fit for Kubernetes

readonly MAX_CLOCK_SKEW=60
# Every run checks the members, so their checks use no network.
readonly MEMBER_CHECKS='clock cpu memory cgroups interface leftovers sysctl'
readonly JOINING_CHECKS="$MEMBER_CHECKS firewall registry downloads apt docker containerd"
readonly EMPTY_CHECKS="$JOINING_CHECKS system address ports"

# validate_hosts HOST...: adds warnings and `problems`. It needs their states from `inspect_hosts`, and changes nothing.
validate_hosts() {
  local host examined=() new_hosts=() witness='' has_members=false
  local member_checks=$MEMBER_CHECKS
  local -A checks_of=()
  # `upgrade` is not a check: it tells the checks that the member is about to get the program's version.
  if pending_runbooks | grep -qx upgrade-kubernetes; then member_checks+=' containerd upgrade'; fi
  for host in "${masters[@]}"; do
    if [[ ${state[$host]:-} = member ]] && ! $has_members; then witness=$host has_members=true; fi
    if [[ ${state[$host]:-} = empty || ${state[$host]:-} = joining ]]; then witness=${witness:-$host}; fi
  done
  for host; do
    case ${state[$host]} in
      unreachable) continue ;;
      member) checks_of[$host]=$member_checks ;;
      joining) checks_of[$host]=$JOINING_CHECKS new_hosts+=("$host") ;;
      *) checks_of[$host]=$EMPTY_CHECKS new_hosts+=("$host") ;;
    esac
    examined+=("$host")
  done
  # One master, the witness, connects to the new hosts. So the number of probes is linear in the number of hosts.
  if [[ -n $witness && ${#new_hosts[@]} != 0 ]]; then
    [ -n "${checks_of[$witness]:-}" ] || examined+=("$witness")
    checks_of[$witness]+=' firewall'
    $has_members || checks_of[$witness]+=' virtual-ip'
  fi
  in_parallel examine "${examined[@]}"
  for host in "${examined[@]}"; do
    if succeeded examine "$host"; then
      report_findings "$host"
    else
      problems+=("$host: cannot run the checks: $(last_line examine "$host")")
    fi
  done
}

# validate_installed_hosts HOST...: prints the warnings that only an installation reveals. apt does not know the version of containerd
# before its first update. It must also work if `validate_hosts` ran in an earlier process.
validate_installed_hosts() {
  local host new_hosts=() witness=''
  local -A checks_of=()
  [ ${#supported_containerd[@]} != 0 ] || return 0
  for host; do checks_of[$host]=containerd; done
  in_parallel examine "$@"
  for host; do report_findings "$host"; done
  print_warnings
}

# examine HOST: runs the checks that the caller has put into `checks_of`.
examine() {
  local in_time=(timeout "$(answer_limit 180)") findings=$work/$1.findings peers=() missing service
  if [[ ${checks_of[$1]} = *firewall* ]]; then mapfile -t peers < <(list_peers "$1"); fi
  {
    echo "before $(date +%s)"
    call "$1" examine_host "${check_profile[$1]}" "$has_installer" "${state[$1]}" "${address[$1]}" "${checks_of[$1]}" "${peers[@]}"
    echo "after $(date +%s)"
  } > "$findings"
  grep -qE '^(fail apt|warn apt|time-service) ' "$findings" && missing=$(run_installer "$1" diff '--only=package *') || return 0
  if [[ $missing != *'package '* ]]; then
    # The installer does not run apt on a host that has all its packages.
    grep -vE '^(fail|warn) apt ' "$findings" > "$findings.new" && mv "$findings.new" "$findings"
  elif [[ $missing = *'package systemd-timesyncd'* ]] && service=$(grep -m 1 '^time-service ' "$findings"); then
    echo "fail apt the package ${service#* } conflicts with systemd-timesyncd, which TimeSync installs." \
      "Remove TimeSync from this host's parts, or run: apt-get remove ${service#* }" >> "$findings"
  fi
}

# list_peers HOST: prints `NAME ADDRESS PORTS LEVEL` for each host that it must reach. A master that was not inspected may be down.
list_peers() {
  local peer ports=$ports_for_nodes
  if is_master "$1"; then ports+=,$ports_for_masters; fi
  for peer in "${masters[@]}"; do
    [ "$peer" != "$1" ] || continue
    case ${state[$1]}/${state[$peer]:-unknown} in
      */unreachable | member/member | member/unknown) ;;
      */unknown) echo "$peer ${address[$peer]} $ports warn" ;;
      *) echo "$peer ${address[$peer]} $ports fail" ;;
    esac
  done
  [ "$1" = "$witness" ] || return 0
  for peer in "${new_hosts[@]}"; do is_master "$peer" || echo "$peer ${address[$peer]} $kubelet_port fail"; done
}

# add_finding HOST LEVEL CHECK MESSAGE
add_finding() {
  local text="$4 [skipChecks: $3]"
  if [ "$2" = fail ]; then problems+=("$1: $text"); else add_warnings "$1" <<< "$text"; fi
}

# report_findings HOST: interprets what `examine` has written.
report_findings() {
  local kind subject message started='' host_time=''
  while read -r kind subject message <&3; do
    case $kind in
      fail | warn) add_finding "$1" "$kind" "$subject" "$message" ;;
      note) echo "$1: $message" ;;
      containerd) report_containerd "$1" "$subject" ;;
      virtual-ip) report_virtual_ip "$1" "$subject" "$message" ;;
      before) started=$subject ;;
      time) host_time=$subject ;;
      after) [ -z "$host_time" ] || report_clock "$1" "$host_time" "$started" "$subject" ;;
    esac
  done 3< "$work/$1.findings"
}

# report_clock HOST TIME EARLIEST LATEST
report_clock() {
  if [[ $2 =~ ^[0-9]+$ ]] && (($2 >= $3 - MAX_CLOCK_SKEW && $2 <= $4 + MAX_CLOCK_SKEW)); then return; fi
  add_finding "$1" fail clock "its clock differs from this machine's by more than $MAX_CLOCK_SKEW s, so certificates may be rejected. Run \`timedatectl set-ntp true\` on the one that is wrong"
}

# report_containerd HOST VERSION: warns once of each version that containerd does not list for this Kubernetes.
report_containerd() {
  local minimum mark=${KVORUM_RUN_FOLDER:-$work}/containerd-$2
  [[ ${#supported_containerd[@]} != 0 && $2 =~ ^[0-9]+\.[0-9]+\.[0-9]+$ && ! -e $mark ]] || return 0
  touch "$mark"
  for minimum in "${supported_containerd[@]}"; do
    if [ "${2%.*}" = "${minimum%.*}" ] && [ "${2##*.}" -ge "${minimum##*.}" ]; then return; fi
  done
  add_finding "$1" warn containerd "containerd $2 is not listed for Kubernetes $version; ${supported_containerd[*]} and their later patches are. ContainerRuntime.containerdRelease() installs one of them"
}

# holds_virtual_ip ADDRESS: runs on a host, and prints `yes` if it has the address and has been set up.
holds_virtual_ip() { if [[ -e /etc/kvorum && -n $(ip -o address show to "$1") ]]; then echo yes; fi; }

find_holder() {
  local in_time=(timeout "$(answer_limit 60)")
  call "$1" holds_virtual_ip "$virtual_ip"
}

# report_virtual_ip HOST LEVEL RESPONDER: the address answers. That is right if a master took it during an interrupted run.
report_virtual_ip() {
  local holder level=$2
  in_parallel find_holder "${virtual_ip_hosts[@]}"
  for holder in "${virtual_ip_hosts[@]}"; do
    if grep -qx yes "$work/$holder.find_holder"; then return; fi
    succeeded find_holder "$holder" || level=warn
  done
  add_finding "$1" "$level" virtual-ip "the virtual IP $virtual_ip is already used by $3. Set \`virtualIp\` to a free address, or remove it there"
}

# --- hosts that have left a cluster

print_cleanup() {
  declare -f fail
  cat << 'CLEANUP'
set -euo pipefail
export LC_ALL=C PATH=/usr/local/bin:/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin
export -n {http,https,ftp,all,no}_proxy {HTTP,HTTPS,FTP,ALL,NO}_PROXY
# Removes a cluster from a host. Packages, users, disks and network settings stay. Every step can be repeated.

declare cri_socket endpoint_units backup_folders config_entries
cri_socket=unix:///var/run/containerd/containerd.sock
endpoint_units=() config_entries=()
endpoint_files=('haproxy.service /etc/haproxy/haproxy.cfg')
shopt -s nullglob dotglob

# The installer needs these to update or restore the files, users and images that stay.
readonly INSTALLER_RECORDS=(/var/lib/kvorum/{installed-files,changed-files,file-origins,originals,users,accounts,ssh-keys,loaded-archives,pinned-images,system-parameters})
# It shows whose host this is, so it is deleted last.
readonly CA_FILE=/etc/kvorum/pki/ca.crt
readonly POD_GRACE_SECONDS=15
# kubeadm prints this, and exits with 0.
readonly KUBEADM_FAILURE='Failed to remove containers'

stop_volume_users() {
  local volumes=(/var/lib/kubelet/pods/*/volumes/kubernetes.io~{csi,nfs,iscsi,fc}/*)
  stop_units 'kvorum-*' kubelet.service
  stop_pods "${volumes[@]%/volumes/*}"
  unmount_volumes
}

stop_everything() {
  stop_pods /var/lib/kubelet/pods/*
  unmount_volumes
  remove_pods
  stop_idle_shims
  if [ ${#endpoint_units[@]} != 0 ]; then stop_units "${endpoint_units[@]}"; fi
  remove_pod_network
}

delete_cluster() {
  delete_files
  report_kept_files
  remove_units
  # A plain `sync` would wait for a volume whose server is gone.
  sync --file-system /etc /var/lib /var/lib/{etcd,kubelet}*
  rm -f "$CA_FILE"
  rmdir "${CA_FILE%/*}" /etc/kvorum 2> /dev/null || true
}

# --- services and Pods

# stop_units PATTERN...: services go last, because a timer that starts one would cancel its stop.
stop_units() {
  local types unit errors
  for types in timer,path service; do
    while read -r unit _; do
      errors=$(systemctl disable --now "$unit" 2>&1) || fail "cannot stop $unit: ${errors##*$'\n'}"
      systemctl reset-failed "$unit" 2> /dev/null || true
    done < <(systemctl list-unit-files --no-legend --type="$types" "$@")
  done
}

remove_units() {
  local file
  rm -f /etc/systemd/system/kvorum-*.{service,timer,path} /etc/systemd/system/kvorum-*.d/*.conf
  for file in /etc/systemd/system/*.service.d/*.conf; do
    if grep -qE '/etc/kvorum/|kvorum-[a-z-]+\.service' "$file"; then rm "$file"; fi
  done
  systemctl daemon-reload
}

# pod_processes POD_FOLDER...: a Pod's cgroup is named after its UID, in which systemd replaces the hyphens.
pod_processes() {
  local uid files=(/proc/[0-9]*/cgroup)
  for uid; do
    uid=${uid##*/}
    echo "kubepods.*pod${uid//-/[-_]}"
  done | grep -lsf - "${files[@]}" | cut -d / -f 3 || true
}

# stop_pods POD_FOLDER...: databases get time to close the files in their volumes.
stop_pods() {
  local signal deadline
  for signal in TERM KILL; do
    pod_processes "$@" | xargs --no-run-if-empty kill "-$signal" 2> /dev/null || true
    deadline=$((SECONDS + POD_GRACE_SECONDS))
    while [ -n "$(pod_processes "$@")" ] && ((SECONDS < deadline)); do sleep 0.5; done
  done
}

# kubeadm is the only client of the container runtime that every host has. It would also delete files
# across mounts, so it only sees empty folders.
remove_pods() {
  local output folders=(/var/lib/kubelet /etc/kubernetes)
  [ -d /var/lib/kubelet/pods ] || return 0
  mkdir -p "${folders[@]}"
  # shellcheck disable=SC2016 # the inner shell expands them
  output=$(timeout 300 unshare --mount bash -ec '
    for folder; do mount -t tmpfs empty "$folder"; done
    kubeadm reset phase cleanup-node --cri-socket="$0"' "$cri_socket" "${folders[@]}" 2>&1) || output=$KUBEADM_FAILURE
  if [[ $output = *"$KUBEADM_FAILURE"* ]]; then
    echo 'warning the container runtime may still list the stopped Pods. The next kubelet removes them'
  fi
}

# A containerd that restarts can lose track of a Pod's shim, which then stays until a reboot. Shims ignore SIGTERM.
stop_idle_shims() {
  local pid socket
  socket=$(realpath -m "${cri_socket#unix://}")
  for pid in $(pgrep --full "^[^ ]*containerd-shim[^ ]* -namespace k8s\.io .*-address $socket( |\$)"); do
    pgrep --parent "$pid" > /dev/null || kill -KILL "$pid" 2> /dev/null || true
  done
}

# --- the Pod network

remove_pod_network() {
  local subnet name tool rules
  subnet=$(sed -n 's/^FLANNEL_NETWORK=//p' /run/flannel/subnet.env 2> /dev/null || true)
  if [ -n "$subnet" ]; then ip route flush root "$subnet"; fi
  for name in cni0 flannel.1 kube-ipvs0; do ip link delete "$name" 2> /dev/null || true; done
  for name in 'ip kube-proxy' 'ip6 kube-proxy' 'ip flannel-ipv4' 'ip6 flannel-ipv6'; do nft "delete table $name" 2> /dev/null || true; done
  local ours='(^:|^-A | -[jg] )(KUBE-|FLANNEL-|CNI-(HOSTPORT|DN)-)'
  for tool in ip{,6}tables-{legacy,nft}; do
    rules=$("$tool-save" 2> /dev/null) || continue
    grep -qE "$ours" <<< "$rules" || continue
    grep -vE "$ours" <<< "$rules" | "$tool-restore" || echo "warning the cluster's rules stay in $tool until a reboot"
  done
  for name in /etc/cni/net.d/*.{conf,conflist}; do
    case $name in
      *podman* | *nerdctl* | *crio* | *loopback*) continue ;;
      *flannel*) ;;
      *) echo "warning reboot it to clear the interfaces and rules of the Pod network in ${name##*/}" ;;
    esac
    rm "$name"
  done
  rm -f /run/flannel/subnet.env
}

# --- files

# read_mounts: sets `mounts` to all mount points, the newest first.
read_mounts() {
  local path
  mounts=()
  while read -r _ _ _ _ path _; do
    # The kernel writes white space as octal escapes.
    printf -v path %b "${path//\\/\\0}"
    mounts=("$path" "${mounts[@]}")
  done < /proc/self/mountinfo
}

unmount_volumes() {
  local root path mounts
  root=$(realpath -m /var/lib/kubelet)
  read_mounts
  for path in "${mounts[@]}"; do
    [[ $path = "$root"/pods/*/* || $path = "$root"/plugins/*/* ]] || continue
    # A server that is gone must not block this. A volume that stays mounted is skipped later.
    timeout -s KILL 30 umount --no-canonicalize "$path" 2> /dev/null || umount --no-canonicalize --lazy "$path" 2> /dev/null || true
  done
}

# delete_tree PATH: deletes everything there except mounts and the paths in `kept`. `rm --one-file-system` alone would enter
# a bind mount of the same filesystem.
delete_tree() {
  local path other child has_exceptions=false
  [[ -e $1 || -L $1 ]] || return 0
  path=$(realpath "${1%/*}")/${1##*/}
  for other in "${kept[@]}"; do
    if [ "$other" = "$path" ]; then return; fi
    if [[ $other = "$path"/* ]]; then has_exceptions=true; fi
  done
  for other in "${mounts[@]}"; do
    if [ "$other" = "$path" ]; then echo "warning $path is a mount point, so its files stay" && return; fi
    if [[ $other = "$path"/* ]]; then has_exceptions=true; fi
  done
  if $has_exceptions; then
    for child in "$path"/*; do delete_tree "$child"; done
  else
    rm -rf --one-file-system -- "$path"
  fi
}

# list_written_files: the files of kubeadm, the runbooks and the program, in the folders that other tools use too.
list_written_files() {
  local component
  printf '/etc/kubernetes/%s\n' {admin,super-admin,kubelet,bootstrap-kubelet,controller-manager,scheduler}.conf pki/sa.{key,pub} \
    pki/{ca,apiserver{,-kubelet-client,-etcd-client},front-proxy-{ca,client},etcd/{ca,server,peer,healthcheck-client}}.{crt,key} \
    encryption/config.yaml authentication/{config,oidc}.yaml kept-manifests/.skipped
  for component in etcd kube-{apiserver,controller-manager,scheduler}; do
    printf '/etc/kubernetes/%s\n' "manifests/$component.yaml" "stopped/$component".{yaml,next} "$component.new"
  done
  # The join unit copies /etc/kvorum/pki.
  printf '%s\n' "${config_entries[@]}" | cat - /var/lib/kvorum/{installed,changed}-files 2> /dev/null |
    sed -nE 's#^/etc/kvorum/pki/#/etc/kubernetes/pki/#; \#^/(etc/kubernetes|var/lib/kubelet)/#p' || true
}

is_mount_point() {
  local mount path
  path=$(realpath "$1")
  for mount in "${mounts[@]}"; do
    if [ "$mount" = "$path" ]; then return 0; fi
  done
  return 1
}

# delete_empty_folders PARENT
delete_empty_folders() {
  local path
  for path in "$1"/*; do
    if [[ -L $path || ! -d $path ]]; then continue; fi
    if is_mount_point "$path"; then echo "warning $path is a mount point, so other files in it stay" && continue; fi
    delete_empty_folders "$path"
    rmdir --ignore-fail-on-non-empty "$path"
  done
}

report_kept_files() {
  local path shown
  while IFS= read -r -d '' path; do
    printf -v shown %q "$path"
    if [[ -f $path ]] && grep -qE 'PRIVATE KEY-----|client-key-data|kind: EncryptionConfiguration' "$path"; then
      echo "warning $shown stays, and has a key. Delete it unless you need it"
    elif [[ $path = /etc/kubernetes/manifests/*.yaml ]]; then
      echo "warning $shown stays. Move it away before you create a new cluster"
    else
      echo "note $shown stays: neither kvorum nor kubeadm has written it"
    fi
  done < <(find -H /etc/kubernetes -xdev -name 'etcd-*T*Z' -prune -o ! -type d -print0 2> /dev/null | sort -z)
  [ ! -d /var/lib/etcd-old ] || echo 'note /var/lib/etcd-old stays: it has the etcd data that was set aside when the host left a cluster'
  path=/etc/apt/apt.conf.d/52kvorum-unattended-upgrades
  [ ! -e "$path" ] || echo "note $path stays, and blocks automatic updates of containerd, runc, haproxy and keepalived"
  path=/etc/apt/apt.conf.d/000kvorum-proxy
  [ ! -e "$path" ] || echo "note $path stays, and sets the proxy of apt"
}

delete_files() {
  local path copy mounts kept
  local cluster_files=(
    /var/lib/etcd/{member,part-*,restored-*,replaced-*}
    # Not its folder `plugins`, where a storage driver may keep volumes.
    /var/lib/kubelet/{pods/*,pki,{,instance-}config.yaml,kubeadm-flags.env,*_state,device-plugins,plugins_registry,pod-resources}
    /var/lib/cni/{flannel,networks/cbr0} /var/log/{pods,containers}/* /run/kvorum-{join,kubelet,addon}
    /etc/kubernetes/tmp/kubeadm-* /var/lib/kvorum/* /etc/kvorum/*
  )
  read_mounts
  mapfile -d '' kept < <(
    realpath -mz "$CA_FILE" "${INSTALLER_RECORDS[@]}"
    # The program may have put its scheduled backups into one of these folders.
    find -H /etc/kubernetes /etc/kvorum /var/lib/kvorum -xdev -type d -name 'etcd-*T*Z' -exec realpath -z {} + 2> /dev/null
  )
  while IFS= read -r path; do
    # Runbooks keep a copy while a master joins again, and an interrupted write leaves its temporary file.
    for copy in {,/etc/kubernetes/kept-files}{"$path"{,.new,.part,.kvorum-new},"${path%/*}/.kvorum-part"}; do
      # The program may have created a folder that others have filled.
      if [[ -L $copy || ! -d $copy || $copy = */.kvorum-part ]]; then delete_tree "$copy"; fi
    done
  done < <(list_written_files)
  for path in "${cluster_files[@]}"; do delete_tree "$path"; done
  delete_empty_folders /etc/kubernetes
  for path in /etc/hosts /etc/cloud/templates/hosts.debian.tmpl; do
    if grep -qs ' # kvorum$' "$path"; then sed -i --follow-symlinks '/ # kvorum$/d' "$path"; fi
  done
}

# Removes one host from a cluster that goes on. It takes no lock, because a runbook may hold it.
clean_host() {
  find_endpoint_units
  stop_volume_users
  stop_everything
  set_etcd_data_aside
  delete_cluster
}

# The program no longer says which role the host had, so its files do. Another keepalived keeps running.
find_endpoint_units() {
  local entry
  # shellcheck disable=SC2154 # the script's header sets it
  for entry in "${endpoint_files[@]}"; do
    if grep -qsxF "${entry#* }" /var/lib/kvorum/{installed,changed}-files; then endpoint_units+=("${entry%% *}"); fi
  done
}

# It may be the last copy, and so may the data that a restore has replaced.
set_etcd_data_aside() {
  local folder target
  for folder in /var/lib/etcd/{member,replaced-*}; do
    [ -e "$folder" ] || continue
    target=/var/lib/etcd-old/$(date +%s)-${folder##*/}
    mkdir -p "${target%/*}"
    mv --no-target-directory "$folder" "$target"
  done
}

{ clean_host < /dev/null; }
CLEANUP
}

# forget_membership: runs on a host without an installer, which has to keep the files of its machine config.
forget_membership() {
  local unit link
  for unit in kvorum-init kvorum-join; do if [ -e "/etc/systemd/system/$unit.service" ]; then systemctl stop "$unit"; fi; done
  for link in cni0 flannel.1; do
    if ip link show "$link" > /dev/null 2>&1; then ip link delete "$link"; fi
  done
  rm -f /run/flannel/subnet.env
  mkdir -p /etc/kubernetes/pki
  cp -R /etc/kvorum/pki/. /etc/kubernetes/pki/
  rm -f /var/lib/kvorum/{begun-*,member}
}

clean() { if $has_installer; then print_cleanup | on "$1"; else call "$1" forget_membership; fi; }

was_reset() { [ -n "$(fact "$1" reset)" ]; }

# clean_reset_hosts HOST...: `kubeadm reset` leaves the marks that keep a host from joining, and the bridge of its old Pod subnet.
clean_reset_hosts() {
  local host reset=()
  for host; do
    if was_reset "$host"; then reset+=("$host"); fi
  done
  run_step clean cleaned "${reset[@]}"
}

# --- new hosts

# The items that the installer leaves out on new hosts.
not_yet=("${join_units[@]/#/unit }")
# The kubeconfig with which hosts join. It contains a bootstrap token.
discovery=

install() { run_installer "$1" install "${not_yet[@]/#/--skip=}"; }

# join_cluster SECONDS DISCOVERY: runs on a host. It prints each new failure of kubeadm, and returns 124 when the time is up.
join_cluster() {
  local discovery=$2 unit failure shown='' next_look=0 is_overdue=false error shown_error='' next_error=45
  print_failure() {
    local units
    if [ -e /var/lib/kvorum/member ]; then return; fi
    units=(kvorum-init.service kvorum-join.service)
    [[ $(systemctl show --property NRestarts,SubState "${units[@]}") =~ NRestarts=[1-9]|SubState=auto-restart ]] || return 0
    journalctl --boot "${units[@]/#/--unit=}" --lines 200 --output cat --no-pager | awk '
      /Main process exited/ { end = count }
      !/^To see the stack trace|^$/ { sub(/^[IWEF][0-9]+ [0-9:.]+ +[0-9]+ /, ""); line[++count] = $0 }
      END { if (!end) end = count; for (i = end > 8 ? end - 7 : 1; i <= end; i++) print "  " line[i] }'
  }
  # Runs on the new host, and prints the kubelet's last error. kubeadm only says that the kubelet has not answered, and only after minutes.
  # Without a certificate all requests fail, so an error about that comes first.
  print_kubelet_error() {
    journalctl --unit=kubelet --since=-2min --output=cat | awk '
      /^E[0-9]+ / { sub(/^[^]]*\] /, ""); last = $0; if (/certificate signing request|signed certificate/) request = $0 }
      END { if (last) print "the last error of the kubelet: " (request ? request : last) }'
  }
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
  while [ ! -e /var/lib/kvorum/member ]; do
    if ((SECONDS >= next_look)); then
      failure=$(print_failure || true) next_look=$((SECONDS + 2))
      # Times and process IDs do not make it another failure.
      if [[ -n $failure && ${failure//[0-9]/} != "$shown" ]]; then
        printf '%s\n' 'kubeadm has failed, and is tried again until you fix the cause:' "$failure"
        shown=${failure//[0-9]/}
      fi
    fi
    # Every kubelet logs errors in its first seconds.
    if ((SECONDS >= next_error)); then
      error=$(print_kubelet_error || true) next_error=$((SECONDS + 30))
      if [[ -n $error && ${error//[0-9]/} != "$shown_error" ]]; then echo "it is still joining; $error" && shown_error=${error//[0-9]/}; fi
    fi
    # With a long --wait, kubeadm may not fail for an hour.
    if ((SECONDS > 300)) && [ -z "$shown" ] && ! $is_overdue; then
      echo 'kubeadm is still running. Its log ends with:'
      journalctl --unit kvorum-init --unit kvorum-join --unit kubelet --lines 8 --output cat --no-pager | sed 's/^/  /' || true
      is_overdue=true
    fi
    if ((SECONDS > $1)); then
      [ -n "$shown" ] || journalctl --unit kvorum-init --unit kvorum-join --lines 8 --output cat --no-pager
      echo "it has not joined within $1 s, and keeps trying. Its log: journalctl --unit kvorum-init --unit kvorum-join" >&2
      return 124
    fi
    sleep 0.5
  done
  rm -f /etc/kvorum/discovery.conf
}

# raise_kubeadm_timeouts SECONDS FILE...: runs on a host that has not joined. kubeadm has no flag for its time limits.
raise_kubeadm_timeouts() {
  local file limits="timeouts: {controlPlaneComponentHealthCheck: $1s, kubeletHealthCheck: $1s, etcdAPICall: $1s, tlsBootstrap: $1s}"
  for file in "${@:2}"; do
    if [ -e "$file" ]; then sed -i -E "/^timeouts: /d; /^kind: (Init|Join)Configuration\$/a $limits" "$file"; fi
  done
}

join() {
  # kubeadm's own limits are at most five minutes.
  if ((${KVORUM_WAIT:-0} > 300)); then call "$1" raise_kubeadm_timeouts "$KVORUM_WAIT" "${kubeadm_files[@]}"; fi
  call "$1" join_cluster "$join_seconds" "$discovery" | show_now "$1"
}

# create_discovery MINUTES: runs on a master. The token expires even if this script is killed.
create_discovery() {
  export KUBECONFIG=/etc/kubernetes/admin.conf
  printf '%s\n' 'bootstrap kubeadm:kubelet-bootstrap system:node-bootstrapper system:bootstrappers:kubeadm:default-node-token' 'approval kubeadm:node-autoapprove-bootstrap system:certificates.k8s.io:certificatesigningrequests:nodeclient system:bootstrappers:kubeadm:default-node-token' 'rotation kubeadm:node-autoapprove-certificate-rotation system:certificates.k8s.io:certificatesigningrequests:selfnodeclient system:nodes' | while read -r _ name role group; do
    printf '%s\n' --- 'apiVersion: rbac.authorization.k8s.io/v1' 'kind: ClusterRoleBinding' "metadata: {name: '$name'}" \
      "roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: '$role'}" "subjects: [{apiGroup: rbac.authorization.k8s.io, kind: Group, name: '$group'}]"
  done | kubectl auth reconcile -f - > /dev/null
  token=$(kubeadm token create "--ttl=$1m" --description=apply.sh)
  server=$(kubectl config view -o 'jsonpath={.clusters[0].cluster.server}')
  ca=$(base64 -w 0 /etc/kubernetes/pki/ca.crt)
  clusters="[{name: c, cluster: {server: \"$server\", certificate-authority-data: $ca}}]"
  users="[{name: u, user: {token: $token}}]"
  echo "{apiVersion: v1, kind: Config, clusters: $clusters, users: $users, contexts: [{name: x, context: {cluster: c, user: u}}], current-context: x}"
}

# delete_token [ID [all]]: runs on a master. The default is the program's token, which `kubeadm init` has created. With `all`, it
# also deletes the tokens of interrupted runs.
delete_token() {
  local id=${1:-$(sed -n 's/^ *- token: "\{0,1\}\([a-z0-9]\{6\}\)\..*/\1/p' /etc/kvorum/token.yaml)}
  local kube=(kubectl --kubeconfig=/etc/kubernetes/admin.conf --namespace kube-system) others=()
  if [ "${2:-}" = all ]; then
    read -ra others <<< "$("${kube[@]}" get secrets --field-selector type=bootstrap.kubernetes.io/token \
      --output "jsonpath={.items[?(@.data.description=='$(printf apply.sh | base64)')].metadata.name}")"
  fi
  "${kube[@]}" delete secret "bootstrap-token-$id" "${others[@]}" --ignore-not-found > /dev/null
}

# unset_resolver_path: runs on a master. `kubeadm init` stores the first master's file of systemd-resolved for all kubelets, and a
# host without that service could start no Pod. Without the line, kubeadm finds the right file on each host.
unset_resolver_path() {
  local kube=(kubectl --kubeconfig=/etc/kubernetes/admin.conf --namespace kube-system) config
  local line='^ *resolvConf: /run/systemd/resolve/resolv.conf$'
  config=$("${kube[@]}" get configmap kubelet-config --output yaml)
  if grep -q "$line" <<< "$config"; then grep -v "$line" <<< "$config" | "${kube[@]}" replace --filename - > /dev/null; fi
}

# prepare_resolver HOST...: changes the cluster's kubelet settings only if one of these new hosts needs it.
prepare_resolver() {
  local host
  ! $sets_resolver_path || return 0
  for host; do
    [ "$(fact "$host" systemd-resolved)" = absent ] || continue
    retry call "$control" unset_resolver_path || fail "$control: cannot change the ConfigMap kubelet-config for $host. See $(runbook_command status runbooks)"
    return
  done
}

install_hosts() {
  run_step install installed "$@"
  validate_installed_hosts "$@"
}

# set_data_aside: runs on a master.
set_data_aside() {
  if has_kept_data; then
    mkdir -p /var/lib/etcd-old
    # The boot disk is another filesystem, so the data is deleted only once its copy is complete.
    # shellcheck disable=SC2016 # on_etcd_disk evaluates it
    on_etcd_disk 'copy=/var/lib/etcd-old/$(date +%s) && cp -a member "$copy" && sync && rm -rf member'
  fi
  sync
}

move_data() {
  local helpers=("${ETCD_DISK_FUNCTIONS[@]}")
  call "$1" set_data_aside
}

# join_hosts HOST...: installs them in parallel, and joins the masters one at a time, then the workers.
join_hosts() {
  local host token new_workers=() scope=own
  clean_reset_hosts "$@"
  for host; do
    if [ -n "$(fact "$host" kept-data)" ]; then run_step move_data 'the earlier etcd data is in /var/lib/etcd-old' "$host"; fi
  done
  if $has_installer; then install_hosts "$@"; fi
  if [ -z "$control" ]; then
    create_cluster "$@"
    shift
  fi
  [ $# != 0 ] || return 0
  prepare_resolver "$@"
  discovery=$(call "$control" create_discovery $((60 + $# + ${KVORUM_WAIT:-0} / 60))) || true
  [[ $discovery =~ token:\ ([a-z0-9]{6})\.[a-z0-9]{16} ]] || fail "$control: cannot create a bootstrap token. See $(runbook_command status runbooks)"
  token=${BASH_REMATCH[1]}
  for host; do
    if is_master "$host"; then run_step join joined "$host"; else new_workers+=("$host"); fi
  done
  run_step join joined "${new_workers[@]}"
  # Another run may be joining the hosts that this one leaves out.
  if [ ${#selected[@]} = ${#hosts[@]} ]; then scope=all; fi
  retry call "$control" delete_token "$token" "$scope" || echo "warning: the bootstrap token $token is valid until it expires"
}

# retry COMMAND...: the API can be briefly unavailable after etcd has gained a member.
retry() { "$@" 2> /dev/null || { sleep 5 && "$@"; }; }

# A cluster that began with one host has both CoreDNS Pods there, and losing it would take DNS down for minutes.
spread_coredns() {
  local nodes
  # In other clusters, the second Pod waits for a second node.
  if [ "${selected[*]}" = "${masters[0]}" ] && ((${#hosts[@]} > 1)); then return; fi
  kube --namespace kube-system rollout status deployment/coredns "--timeout=${ready_seconds}s" > /dev/null || return
  nodes=$(kube --namespace kube-system get pods --selector k8s-app=kube-dns --output 'jsonpath={range .items[*]}{.spec.nodeName}{"\n"}{end}') || return
  ((${#hosts[@]} > 1 && $(sort -u <<< "$nodes" | wc -l) == 1)) || return 0
  kube --namespace kube-system rollout restart deployment/coredns > /dev/null &&
    kube --namespace kube-system rollout status deployment/coredns "--timeout=${ready_seconds}s" > /dev/null
}

# wait_for_nodes HOST...
wait_for_nodes() {
  local error deadline=$((SECONDS + ready_seconds))
  # kubeadm join can end before the kubelet has registered its Node, and kubectl does not wait for a missing object.
  until error=$(kube wait --for=condition=Ready "--timeout=${ready_seconds}s" "${@/#/node/}" 2>&1 > /dev/null); do
    if [[ $error != *'(NotFound)'* ]] || ((SECONDS > deadline)); then
      echo "$error" >&2
      [[ $error != *'timed out'* && $error != *'(NotFound)'* ]] || time_out "Not all nodes became Ready within $ready_seconds s: see BOOT.md."
      fail 'Not all nodes became Ready: see BOOT.md.'
    fi
    sleep 1
  done
}

# wait_until_ready HOST...
wait_until_ready() {
  if ! $has_network; then
    echo 'The hosts have joined. They become Ready once you have installed a Pod network.'
    return
  fi
  with_progress 'the nodes to become Ready' wait_for_nodes "$@"
  # A Pod on a worker that is down would hold up the rollout until it is evicted.
  if $has_coredns && [ ${#skipped[@]} = 0 ] && ! with_progress CoreDNS spread_coredns; then
    kube --namespace kube-system get pods --selector k8s-app=kube-dns --output wide >&2 || true
    kube --namespace kube-system logs --selector k8s-app=kube-dns --tail 2 --prefix >&2 || true
    time_out "CoreDNS did not become ready within $ready_seconds s: see BOOT.md."
  fi
  echo "The nodes are Ready ($SECONDS s)."
  [ -n "${KVORUM_RUN_FOLDER-}" ] || echo 'BOOT.md has the next steps.'
}

# --- a new cluster
#
# Without a phase, a machine config can only join. A drop-in makes the first master's unit run `kubeadm init` instead, also after
# a reboot. It stays until all masters have joined, and so tells the next run that the creation is unfinished.

# add_init_files SCRIPT PATH CONFIGURATION: runs on the first master.
add_init_files() {
  local drop_in=/etc/systemd/system/kvorum-join.service.d/create.conf
  put() { (umask "$1" && printf '%s\n' "${@:3}" > "$2.new") && sync "$2.new" && mv "$2.new" "$2"; }
  if [ ! -e "$drop_in" ] && [ -e /etc/systemd/system/kvorum-join.service ]; then systemctl stop kvorum-join.service; fi
  put 022 /etc/kvorum/init.sh "$1"
  put 077 "$2" "$3"
  mkdir -p "${drop_in%/*}"
  put 022 "$drop_in" '[Service]' ExecStart= 'ExecStart=/bin/sh /etc/kvorum/init.sh'
  systemctl daemon-reload
}

# remove_init_files PATH: runs on the first master.
remove_init_files() {
  rm -f /etc/kvorum/init.sh "$1" /etc/systemd/system/kvorum-join.service.d/create.conf
  systemctl daemon-reload
}

init() {
  [ "$phase" != none ] || call "$1" add_init_files "$(< create/init.sh)" "$init_file" "$(< create/init.yaml)"
  join "$1"
}

# stop_waiting: runs on a host without an installer, whose unit starts at boot. All such hosts would join at once, but etcd adds one
# member at a time.
stop_waiting() { compgen -G '/var/lib/kvorum/begun-*' > /dev/null || systemctl stop kvorum-join.service; }
pause() { call "$1" stop_waiting; }

# start_pulling_control_plane OPTION...: runs on a master. Nothing waits for these units, because a join pulls whatever is missing.
start_pulling_control_plane() { systemd-run --quiet --collect --no-block "$(command -v kubeadm)" config images pull "$@"; }

# start_pulling IMAGE...: runs on a worker, which needs only some of the images that kubeadm would pull.
start_pulling() {
  local image pull=(ctr --namespace k8s.io images pull --hosts-dir /etc/containerd/certs.d)
  if command -v crictl > /dev/null; then pull=(crictl pull); fi
  for image; do systemd-run --quiet --collect --no-block --property=StandardOutput=null "$(command -v "${pull[0]}")" "${pull[@]:1}" "$image"; done
}

pull_images() {
  local in_time=(timeout 60)
  if is_master "$1"; then call "$1" start_pulling_control_plane "${pull_options[@]}"; else call "$1" start_pulling "${worker_images[@]}"; fi
}

# create_cluster FIRST_MASTER OTHER_HOST...
create_cluster() {
  local pulling=''
  $has_installer || run_step pause 'waits for its turn' "${@:2}"
  if $pulls_images; then
    is_quiet=true in_parallel pull_images "${@:2}" &
    pulling=$!
  fi
  run_step init 'created the cluster' "$1"
  # Without an argument, this would also wait for the connections that hold the masters' locks.
  [ -z "$pulling" ] || wait "$pulling" || true
  control=$1
  [ "$phase" != none ] || apply_network
}

# apply_manifest PATH TEXT: runs on a master. The CRDs of some Pod networks are too large for client-side apply.
apply_manifest() { kubectl --kubeconfig=/etc/kubernetes/admin.conf apply --server-side --force-conflicts "--filename=${1:--}" <<< "$2" > /dev/null; }

apply_network() {
  local manifest=
  $has_network || return 0
  [ -n "$network_path" ] || manifest=$(< create/network.yaml)
  with_progress 'the Pod network to be applied' retry call "$control" apply_manifest "$network_path" "$manifest" ||
    fail "$control: cannot apply the manifest of the Pod network. Fix the cause, and run the same command again."
}

# An earlier run may have been interrupted before these steps.
finish_creation() {
  local host
  $accept_joins || retry call "$control" delete_token || fail "$control: cannot delete the bootstrap token. Run the same command again."
  wait_until_ready "${selected[@]}"
  [ "$phase" = none ] || return 0
  for host in "${masters[@]}"; do
    is_selected "$host" || [ "${state[$host]}" = member ] || return 0
  done
  call "${masters[0]}" remove_init_files "$init_file"
}

# --- which workers are updated together
#
# An update evicts no Pod, but a bad one can take down all Pods of a host. So the hosts of a batch never have more of a
# PodDisruptionBudget's Pods than it allows to be down. Skipped workers count as down, even while their Nodes are still Ready.
# One host is always allowed.

# list_budgets OPTION...: namespace, name, expected, required and healthy Pods, allowed disruptions, and the label selector.
# shellcheck disable=SC2016 # Go templates have variables of their own
list_budgets() {
  local template='{{range .items}}{{if .status.expectedPods}}{{.metadata.namespace}} {{.metadata.name}} '
  template+='{{with .status}}{{.expectedPods}} {{.desiredHealthy}} {{.currentHealthy}} {{.disruptionsAllowed}}{{end}} '
  template+='{{range $key, $value := .spec.selector.matchLabels}},{{$key}}={{$value}}{{end}}'
  template+='{{range .spec.selector.matchExpressions}},{{if eq .operator "DoesNotExist"}}!{{end}}{{.key}}'
  template+='{{if .values}} {{if eq .operator "NotIn"}}not{{end}}in ({{range $i, $value := .values}}{{if $i}},{{end}}{{$value}}{{end}}){{end}}'
  template+='{{end}}{{"\n"}}{{end}}{{end}}'
  kube get poddisruptionbudgets "$@" -o "go-template=$template" | sed 's/ ,/ /'
}
# list_pods NAMESPACE SELECTOR: node|name|owner|node selector|tolerations, of those that a drain evicts. A toleration is a pattern for taints.
# shellcheck disable=SC2016 # Go templates have variables of their own
list_pods() {
  local template='{{range .items}}{{if not .metadata.deletionTimestamp}}{{.spec.nodeName}}|{{.metadata.name}}|{{range .metadata.ownerReferences}}{{.kind}}{{end}}|'
  template+='{{range $key, $value := .spec.nodeSelector}},{{$key}}={{$value}}{{end}}|{{range .spec.tolerations}}'
  template+='{{or .key "*"}}={{if eq (or .operator "") "Exists"}}*{{else}}{{or .value ""}}{{end}}:{{or .effect "*"}} {{end}}{{"\n"}}{{end}}{{end}}'
  kube get pods -n "$1" "--selector=$2" --field-selector=status.phase=Running -o "go-template=$template" < /dev/null |
    awk -F '|' '$3 != "DaemonSet" && $3 != "Node"'
}

# Prints `BUDGET ALLOWED_DISRUPTIONS NODE` for each Pod that has a budget.
list_protected_pods() {
  local budgets namespace name allowed selector
  budgets=$(list_budgets --all-namespaces) || return 1
  while read -r namespace name _ _ _ allowed selector; do
    [ -n "$name" ] || continue
    list_pods "$namespace" "$selector" | awk -F '|' -v budget="$namespace/$name $allowed" '{ print budget, $1 }' || return 1
  done <<< "$budgets"
}

# choose_batch WORKER...: sets `batch` to the first one, and to as many others as `maxUnavailable` and the budgets allow.
choose_batch() {
  local pods limit=$((max_unavailable - ${#skipped[@]}))
  batch=("$1")
  ((limit > 1 && $# > 1)) || return 0
  if ! pods=$(list_protected_pods); then
    echo "warning: the PodDisruptionBudgets could not be read, so $1 is updated alone"
    return
  fi
  mapfile -t batch < <(awk -v limit="$limit" -v names="$*" -v skipped=" ${skipped[*]} " '
    NF == 3 { allowed[$1] = $2; pods[$3, $1]++; if (index(skipped, " " $3 " ")) down[$1]++ }
    END {
      count = split(names, worker, " ")
      for (i = 1; i <= count && size < limit; i++) {
        fits = 1
        for (budget in allowed) if (pods[worker[i], budget] && down[budget] + pods[worker[i], budget] > allowed[budget]) fits = 0
        if (!fits && size) continue
        print worker[i]
        size++
        for (budget in allowed) down[budget] += pods[worker[i], budget]
      }
    }' <<< "$pods")
}

# --- changes that would lock this script out

# key_fingerprints FILE
key_fingerprints() { { ssh-keygen -lf "$1" 2> /dev/null || true; } | cut -d ' ' -f 2; }

# accepted_key HOST OPTION...: the fingerprint of the key with which a new connection logs in. With a jump host, that is the last one.
accepted_key() {
  local log in_time=(timeout "$(answer_limit 60)")
  log=$(run_ssh "${address[$1]}" true -v -o StrictHostKeyChecking=yes -o ControlPath=none -o FingerprintHash=sha256 "${@:2}" 2>&1 < /dev/null) || return 0
  sed -nE 's/.*Server accepts key: .* (SHA256:[A-Za-z0-9+/]+).*/\1/p' <<< "$log" | tail -n 1
}

# keeps_login_key HOST NOW AFTERWARDS: the lists have the fingerprints of the login's authorized keys.
keeps_login_key() {
  local option key is_known=false
  # The agent may offer the old key first, although login.keyFile names the new one.
  for option in '' IdentitiesOnly=yes IdentityAgent=none; do
    key=$(accepted_key "$1" ${option:+-o "$option"})
    [ -n "$key" ] || continue
    if [[ $3 = *"$key"* || $2 != *"$key"* ]]; then return 0; fi
    is_known=true
  done
  ! $is_known || return 1
  # A command other than OpenSSH does not tell its key.
  find_login "${address[$1]}"
  key=$(key_fingerprints "$login_key")
  if [[ -n $key && $2 = *"$key"* ]]; then [[ $3 = *"$key"* ]]; else grep -qxF "$2" <<< "$3"; fi
}

# diff_host HOST OPTION...: runs the installer's `diff`. Each lock-out is a line `problem: TEXT` on standard error.
diff_host() {
  local now afterwards code=0 notes=$work/$1.notes
  run_installer "$1" diff "${@:2}" 2> "$notes" || code=$?
  [ -s "$notes" ] || return "$code"
  cat "$notes" >&2
  [ "$code" = 0 ] && grep -q '^login key now: ' "$notes" || return "$code"
  now=$(sed -n 's/^login key now: //p' "$notes" | key_fingerprints -)
  afterwards=$(sed -n 's/^login key afterwards: //p' "$notes" | key_fingerprints -)
  keeps_login_key "$1" "$now" "$afterwards" ||
    echo 'problem: the login in use would lose its SSH key. Take two steps: 1. List both the old and the new key, and apply.' \
      '2. Name the new key in login.keyFile or KVORUM_SSH, remove the old one from the program, and apply again' >&2
}

# lock_outs FUNCTION HOST: those that a call of diff_host has found.
lock_outs() { sed -n 's/^problem: //p' "$work/$2.$1"; }

# add_lock_outs FUNCTION HOST
add_lock_outs() {
  local line
  while read -r line; do problems+=("$2: $line"); done < <(lock_outs "$@")
}

compare_access() { diff_host "$1" '--only=/etc/'{passwd,group,sudoers\*} '--only=/var/lib/kvorum/ssh-keys/*'; }

# check_new_logins HOST...: on a new host, the program's rules may replace or override those that the login has.
check_new_logins() {
  local host
  in_parallel compare_access "$@"
  for host; do
    succeeded compare_access "$host" || problems+=("$host: cannot compare its users: $(last_line compare_access "$host")")
    add_lock_outs compare_access "$host"
  done
}

# --- hosts that have joined

key_files=('/etc/kvorum/pki/*' '/etc/kubernetes/pki/*')
# The installer's options for members. Files that only a join reads are left alone there, and runbooks format their files differently.
# A host may have got its keys with other line ends.
# The files of a pending manual change are the operator's.
selection=("${join_items[@]/#/--skip=}" "${manual_files[@]/#/--skip=}" "${control_plane_files[@]/#/--loose=}" "${key_files[@]/#/--loose=}")
# Only runbooks change these items on members.
protected=("${key_files[@]}" '/etc/systemd/system/*.mount' "${control_plane_files[@]}" "${binaries[@]}")

compare() { diff_host "$1" "${selection[@]}" > "$work/$1.differences"; }

# compare_hosts HOST...: writes the items that differ to $work/HOST.items, and sets `changed` to the hosts that have some.
compare_hosts() {
  local host
  changed=()
  in_parallel compare "$@"
  for host; do
    succeeded compare "$host" || problems+=("$host: cannot compare its files: $(last_line compare "$host")")
    add_lock_outs compare "$host"
    grep -E '^(/|package |unit )' "$work/$host.differences" | sort -u > "$work/$host.items" || true
    if [ -s "$work/$host.items" ]; then changed+=("$host"); fi
  done
}

# Neither this script nor a runbook replaces keys.
list_entries() {
  local paths
  diff_host "$1" --entries "${selection[@]}" "${key_files[@]/#/--skip=}" > "$work/$1.entries" || return
  mapfile -t paths < <(cut -f 1 "$work/$1.entries" | grep '^/')
  : > "$work/$1.edited"
  [ ${#paths[@]} = 0 ] || call "$1" list_edited "${paths[@]}" > "$work/$1.edited"
}

# list_edited PATH...: runs on a host, and prints the files that differ from what was last delivered to it.
list_edited() {
  local path digest record=/var/lib/kvorum/delivered
  [[ -f $record/list && ! -e $record/before ]] || return 0
  for path; do
    digest=$(path=$path awk 'substr($0, length($1 $2) + 3) == ENVIRON["path"] { print $1 }' "$record/list")
    if [[ ${#digest} = 64 && -f $path && $(sha256sum < "$path") != "$digest "* ]]; then echo "$path"; fi
  done
}

# print_entries HOST: the lines about the items that differ.
print_entries() {
  local line item
  while IFS= read -r line; do
    printf 'changed\t%s\t%s\n' "$1" "$line"
    item=${line%%$'\t'*}
    if contains "$item" "${control_plane_files[@]}"; then
      printf 'guarded\t%s\t%s\n' "$1" "$line"
    elif grep -qxF -- "$item" "$work/$1.edited"; then
      printf 'edited\t%s\t%s\n' "$1" "$line"
    fi
  done < <(LC_ALL=C sort -u "$work/$1.entries" | grep -E '^(/|package |unit )')
}

# Prints the lines of a step's `listChanges`, whatever the state of the cluster.
list_changes() {
  local host members=()
  inspect_hosts "${selected[@]}"
  for host in "${selected[@]}"; do
    case ${state[$host]} in
      member) members+=("$host") ;;
      unreachable) printf 'unseen\t%s\t%s\n' "$host" "$(last_line inspect "$host")" ;;
      foreign) printf 'unseen\t%s\t%s\n' "$host" 'it is another node, or belongs to another cluster' ;;
      *) printf 'unseen\t%s\t%s\n' "$host" 'it has not joined yet, and gets all its files' ;;
    esac
  done
  skip_silent_workers
  in_parallel list_entries "${members[@]}"
  for host in "${members[@]}"; do
    if succeeded list_entries "$host"; then
      lock_outs list_entries "$host" | awk -v host="$host" '{ print "problem\t" host "\t" $0 }'
      print_entries "$host"
    else
      printf 'unseen\t%s\t%s\n' "$host" "$(last_line list_entries "$host")"
    fi
  done
}

is_absent() { [ ! -e "$1" ]; }

# can_add HOST ITEM: an upgraded master lacks the files that came with the new version. No running component reads them.
can_add() { contains "$2" "${later_files[@]}" && call "$1" is_absent "$2"; }

# check_protected HOST: reports each difference that needs a runbook.
check_protected() {
  local host=$1 item name
  while read -r item; do
    if can_add "$host" "$item"; then
      continue
    elif [ "$item" = "$encryption_file" ]; then
      problems+=("$host: $item differs. Use the runbook rotate-encryption-key, or restore the cluster's key in the program")
    elif contains "$item" "${control_plane_files[@]}"; then
      problems+=("$host: $item differs. Run \`kvorum apply\`, which uses the runbook reconfigure-control-plane. If the value of a secret in \`files\` has changed, raise its \`revision\` first")
    elif contains "$item" "${binaries[@]}"; then
      problems+=("$host: $item differs. Use the runbook upgrade-kubernetes, or repair-host if the file is damaged")
    elif [[ $item = /etc/k*/pki/*ca.crt ]]; then
      problems+=("$host: $item differs. If you have renewed that CA with its key, run \`kvorum apply\`, which uses the runbook deliver-ca. The keys of a running cluster cannot change: for another key, restore the secrets that it was created with")
    elif [[ $item = /etc/kvorum/pki/* || $item = /etc/kubernetes/pki/* ]]; then
      problems+=("$host: $item differs. The keys of a running cluster cannot change: restore the secrets that it was created with")
    elif [ "$item" = /etc/systemd/system/containerd.service.d/60-data-directory.conf ]; then
      problems+=("$host: $item differs, and containerd would lose its running containers with another dataDirectory. Revert it, or replace the host. If the file is damaged, use the runbook repair-host")
    elif [[ $item = /etc/systemd/system/*.mount ]]; then
      problems+=("$host: $item differs, and a new mount would hide data. Use the runbook rebuild-masters, or replace the worker")
    fi
  done < "$work/$host.items"
  for name in kubeadm kubelet; do
    item=$(fact "$host" "$name")
    [ "$item" = "$version" ] && continue
    [ -z "$item" ] || problems+=("$host: $name is $item, but the program has $version. Use the runbook upgrade-kubernetes")
    [ -n "$item" ] || problems+=("$host: $name does not run. Use the runbook repair-host")
  done
}

# plan_updates HOST...: sets `changed` to the members to update, in order. A host that an earlier run left unfinished comes first,
# because it may be down. Workers come before masters, so that a bad setting does not reach the control plane.
plan_updates() {
  local host runbook
  unfinished_hosts=() changed_workers=() changed_masters=()
  compare_hosts "$@"
  for host; do
    sed -n 's/^warning: //p' "$work/$host.compare" | add_warnings "$host"
    check_protected "$host"
    if [ -n "$(fact "$host" update)" ]; then
      unfinished_hosts+=("$host")
    elif [ -s "$work/$host.items" ]; then
      if is_master "$host"; then changed_masters+=("$host"); else changed_workers+=("$host"); fi
    fi
  done
  changed=("${unfinished_hosts[@]}" "${changed_workers[@]}" "${changed_masters[@]}")
  [ ${#changed[@]} != 0 ] || return 0
  for runbook in $(pending_runbooks); do
    problems+=("the changes to ${changed[*]} are held back. Run the runbook $runbook first, then \`kvorum accept\` and the synth")
  done
}

# hold_lock OWNER: runs on a master, and holds the lock of the runbooks until the connection ends.
hold_lock() {
  take_lock /run/kvorum.lock "$1" 10 || { echo "lock busy: $(cat /run/kvorum.lock)" && exit; }
  echo 'lock held'
  exec cat
}

# Two runs at once could restart two masters at once.
lock_masters() {
  local host connection answer
  for host in "${masters[@]}"; do
    [ "${state[$host]}" = member ] || continue
    : > "$work/$host.lock"
    exec {connection}> >(on "$host" > "$work/$host.lock" 2> /dev/null || true; echo 'lock lost' 2> /dev/null >> "$work/$host.lock")
    printf '%s\n' "$(declare -f take_lock hold_lock)" "hold_lock $(printf %q "$$ $HOSTNAME apply.sh")" >&"$connection"
    until answer=$(grep -m 1 '^lock ' "$work/$host.lock"); do sleep 0.05; done
    [ "$answer" = 'lock held' ] || fail "$host: another apply.sh or a runbook may be running ($answer). No member was changed."
  done
}

# check_other_masters OWN_ADDRESS ADDRESS...: runs on a master. An API server is ready only while its etcd member has a quorum.
check_other_masters() {
  local kube=(kubectl --kubeconfig=/etc/kubernetes/admin.conf --request-timeout=5s) addresses other nodes=
  # The cluster may have masters that the program does not know.
  for other; do
    nodes=$("${kube[@]}" "--server=https://$other:6443" get nodes --selector node-role.kubernetes.io/control-plane \
      --output 'jsonpath={.items[*].status.addresses[?(@.type=="InternalIP")].address}' 2> /dev/null) && break
  done
  read -ra addresses <<< "${*:2} $nodes"
  for other in $(printf '%s\n' "${addresses[@]}" | sort -u); do
    [ "$other" != "$1" ] || continue
    until "${kube[@]}" "--server=https://$other:6443" get --raw /readyz > /dev/null 2>&1; do
      ((SECONDS < 30)) || { echo "the master at $other is not ready" && return 1; }
      sleep 2
    done
  done
}

# begin_update ITEM...: runs on a host. The file tells the next run what an interrupted one has left to do.
begin_update() { printf '%s\n' "$@" >> /var/lib/kvorum/updating; }

# set_kubelet_flags: runs on a host. The flags that the program has ever had make way for its current ones, and the operator's stay.
set_kubelet_flags() {
  local flags=/var/lib/kubelet/kubeadm-flags.env known=/var/lib/kvorum/kubelet-flag-names wanted names current planned
  grep -qxF /etc/kvorum/kubelet-flags /var/lib/kvorum/updating || return 0
  wanted=$(cat /etc/kvorum/kubelet-flags 2> /dev/null || true)
  names=$(
    cat "$known" 2> /dev/null || true
    sed -nE '/kubeletExtraArgs:/,/^[a-zA-Z]/s/^ *- name: "?([a-z0-9-]+).*/--\1/p' /etc/kvorum/kubeadm.yaml | sed -E '/^--node-(ip|labels)$/d'
    cut -d = -f 1 <<< "$wanted"
  )
  sort -u <<< "$names" > "$known"
  current=$(sed -n 's/^KUBELET_KUBEADM_ARGS="\(.*\)"$/\1/p' "$flags" | tr ' ' '\n' | sed '/^$/d' | LC_ALL=C sort)
  planned=$({ awk -F = 'FILENAME != "-" { is_ours[$0]; next } !($1 in is_ours)' "$known" - <<< "$current" && echo "$wanted"; } | sed '/^$/d' | LC_ALL=C sort)
  if [ "$planned" != "$current" ]; then
    # `finish_update` then restarts the kubelet, even in a later run.
    echo "$flags" >> /var/lib/kvorum/updating
    cp -p "$flags" "$flags.new"
    printf 'KUBELET_KUBEADM_ARGS="%s"\n' "${planned//$'\n'/ }" > "$flags.new"
    sync "$flags.new"
    mv "$flags.new" "$flags"
  fi
  [ ! -e /var/lib/kvorum/delivered/list ] || bash /etc/kvorum/record.sh add "$flags"
}

# finish_update SECONDS NAME ADDRESS SWAP_PATCH RESTORED_LABEL...: runs on a host. It activates the kubelet's settings, and waits
# until the host works.
finish_update() {
  local reason key label flags=/var/lib/kubelet/kubeadm-flags.env
  recorded() {
    [ ! -e /var/lib/kvorum/delivered/list ] || bash /etc/kvorum/record.sh begin
    "$@"
    [ ! -e /var/lib/kvorum/delivered/list ] || bash /etc/kvorum/record.sh end
  }
  # At its next start, the kubelet would put a label of its join back on the Node. Flags that the operator has added stay.
  for key in "${@:5}"; do
    label=$(grep -soP "[=,]\K$key=[\w.-]*" "$flags") || continue
    if grep -qsF "$key=" /etc/kvorum/kubeadm.yaml && ! grep -qsxF "$label" /etc/kvorum/kubelet-labels; then
      recorded sed -i -E "s|,$label||; s|=$label,|=|; s| ?--node-labels=$label||" "$flags"
    fi
  done
  if grep -q '^/etc/kvorum/patches/' /var/lib/kvorum/updating; then
    recorded kubeadm upgrade node phase kubelet-config --patches /etc/kvorum/patches > /dev/null
  fi
  # The kubelet looks for swap only when it starts.
  if grep -e '^/etc/kvorum/patches/' -e "^$flags$" /var/lib/kvorum/updating | grep -vxF "$4" > /dev/null; then systemctl restart kubelet.service; fi
  find_problem() {
    local unit started renewed
    for unit in containerd kubelet; do
      systemctl is-active --quiet "$unit" || { echo "$unit is not running" && return; }
      started=$(systemctl show --timestamp=unix --property ExecMainStartTimestamp --value "$unit")
      started=${started#@}
      # A bad setting can make it exit some seconds after its start.
      (($(date +%s) - started >= 10)) || { echo "$unit keeps restarting" && return; }
    done
    [[ ! $(ctr plugins list) =~ cri[^$'\n']*error ]] || { echo 'the CRI plugin of containerd has failed' && return; }
    renewed=$(kubectl --kubeconfig=/etc/kubernetes/kubelet.conf --request-timeout=5s --namespace kube-node-lease get lease "$1" \
      --output 'jsonpath={.spec.renewTime}' 2> /dev/null) || { echo 'the host cannot reach the API' && return; }
    (($(date +%s --date "$renewed") >= started)) || { echo 'the kubelet does not report to the API' && return; }
    [ ! -e /etc/kubernetes/admin.conf ] ||
      kubectl --kubeconfig=/etc/kubernetes/admin.conf --request-timeout=5s "--server=https://$2:6443" get --raw /readyz &> /dev/null ||
      echo 'its API server is not ready'
  }
  while reason=$(find_problem "$2" "$3") && [ -n "$reason" ]; do
    if ((SECONDS > $1)); then
      journalctl --unit kubelet --unit containerd --lines 5 --output cat --no-pager
      echo "$1 s after the change, $reason"
      return 124
    fi
    sleep 1
  done
  # A host that joined with an older machine config has no record yet.
  [ -e /var/lib/kvorum/delivered/list ] || [ ! -e /etc/kvorum/record.sh ] || bash /etc/kvorum/record.sh start
  rm /var/lib/kvorum/updating
}

update() {
  local host others=() items item
  if is_master "$1"; then
    for host in "${masters[@]}"; do others+=("${address[$host]}"); done
    call "$1" check_other_masters "${address[$1]}" "${others[@]}" ||
      fail "Changing this master could break etcd quorum. Run $(runbook_command status runbooks)."
  fi
  mapfile -t items < "$work/$1.items"
  call "$1" begin_update "${items[@]}"
  run_installer "$1" install "${selection[@]}" "${protected[@]/#/--skip=}"
  for item in "${items[@]}"; do
    if can_add "$1" "$item"; then run_installer "$1" install "--only=$item"; fi
  done
  # An interrupted run may have delivered the flags.
  if contains /etc/kvorum/kubelet-flags "${items[@]}" || [ -n "$(fact "$1" update)" ]; then call "$1" set_kubelet_flags; fi
  call "$1" finish_update "$healthy_seconds" "$1" "${address[$1]}" "$swap_patch" "${restored_labels[@]}"
}

# Updates the hosts that `plan_updates` has found. The first failure stops the run.
update_members() {
  local host batch
  lock_masters
  for host in "${unfinished_hosts[@]}"; do run_step update updated "$host"; done
  while [ ${#changed_workers[@]} != 0 ]; do
    choose_batch "${changed_workers[@]}"
    run_step update updated "${batch[@]}"
    mapfile -t changed_workers < <(printf '%s\n' "${changed_workers[@]}" | grep -vxF "${batch[@]/#/-e}")
  done
  for host in "${changed_masters[@]}"; do run_step update updated "$host"; done
}

# --- steps of runbooks
#
# A runbook has checked the quorum and holds the lock, so these steps do neither. They check only the hosts that they use. With
# --check they print a line `HOST: ITEM` for each difference.

readonly RUNBOOK_STEPS=(join balancers repair checks images kubeadm kubelet)

deliver() { run_installer "$1" install "${selection[@]}"; }

# deliver_in_turn HOST...
deliver_in_turn() {
  local host
  stop_on_problems
  for host; do
    if $only_check; then sed "s/^/$host: /" "$work/$host.items"; else run_step deliver updated "$host"; fi
  done
}

# Stops unless the selected hosts are members.
require_members() {
  local host reason
  verify_host_keys "${selected[@]}"
  inspect_hosts "${selected[@]}"
  for host in "${selected[@]}"; do
    if ! check_reachable "$host" || [ "${state[$host]}" = member ]; then continue; fi
    reason='it is not a member of the cluster'
    [ -z "$(fact "$host" node)" ] || reason="the host at ${address[$host]} has joined as the node $(fact "$host" node)"
    problems+=("$host: $reason")
  done
  stop_on_problems
}

step_join() {
  local host used new=()
  verify_host_keys "${selected[@]}"
  mapfile -t used < <(printf '%s\n' "${masters[@]}" "${selected[@]}" | sort -u)
  inspect_hosts "${used[@]}"
  for host in "${selected[@]}"; do
    [ "${state[$host]}" = member ] || { check_state "$host" && new+=("$host"); }
  done
  validate_once "${new[@]}"
  [ ${#problems[@]} != 0 ] || check_new_logins "${new[@]}"
  [ -n "$control" ] || problems+=('no reachable master is a member of the cluster')
  check_version_for_join
  stop_on_problems
  if [ ${#new[@]} = 0 ] || $only_check; then return; fi
  # A master that its peers do not know yet would take the virtual IP, too. The step `balancers` starts that service.
  not_yet+=("${virtual_ip_items[@]}")
  join_hosts "${new[@]}"
}

# Tells the balancers and hosts files about the masters. That restarts nothing that etcd or an API server needs.
step_balancers() {
  local host members=() running=() stopped=()
  selection=("${endpoint_items[@]/#/--only=}" '--only=/etc/'{hosts,cloud/templates/\*})
  inspect_hosts "${selected[@]}"
  for host in "${selected[@]}"; do
    if [ "${state[$host]}" = member ]; then members+=("$host"); else echo "warning: $host is ${state[$host]}: run apply.sh once it is back" >&2; fi
  done
  compare_hosts "${members[@]}"
  for host in "${changed[@]}"; do
    if [ -z "$(fact "$host" virtual-ip)" ] && grep -qxFf <(printf '%s\n' "${virtual_ip_items[@]}") "$work/$host.items"; then
      stopped+=("$host")
    else
      running+=("$host")
    fi
  done
  deliver_in_turn "${running[@]}" "${stopped[@]}"
}

# has_damaged_binaries HOST: a host with another version is left alone, because a repair must not upgrade it, unless its record
# shows that one binary was replaced.
has_damaged_binaries() {
  ! pending_runbooks | grep -qx upgrade-kubernetes || return 1
  case $(fact "$1" kubeadm)/$(fact "$1" kubelet) in
    / | "$version"/ | /"$version") return 0 ;;
    "$version/$version") [ -z "$(fact "$1" kubectl)" ] || [ -n "$(fact "$1" binaries)" ] ;;
    "$version"/* | */"$version") [ -n "$(fact "$1" binaries)" ] ;;
    *) return 1 ;;
  esac
}

# Restores packages, files and services. Kubelet settings need the API, which may be down, so they are left to a plain run.
step_repair() {
  local host common=("${selection[@]}" "${protected[@]/#/--skip=}" '--skip=/etc/kvorum/'{patches/\*,kubelet-flags})
  require_members
  for host in "${selected[@]}"; do
    if has_damaged_binaries "$host"; then
      selection=("${binaries[@]/#/--only=}")
      if $only_check; then echo "$host: the Kubernetes binaries"; else run_step deliver 'binaries restored' "$host"; fi
    fi
    selection=("${common[@]}")
    compare_hosts "$host"
    deliver_in_turn "${changed[@]}"
  done
}

# Before an upgrade, the checks are already those of the new version.
step_checks() {
  require_members
  validate_once "${selected[@]}"
  stop_on_problems
}

# The images of the running version stay pinned until a plain run.
step_images() {
  selection=('--only='{'unit ',/etc/systemd/system/}kvorum-images.service "${image_archives[@]/#/--only=}")
  require_members
  compare_hosts "${selected[@]}"
  deliver_in_turn "${changed[@]}"
}

# upgrade_binaries NAME...: the runbook checks the versions, and restarts the kubelet.
upgrade_binaries() {
  require_members
  selection=("${@/#/--only=$binary_directory/}")
  $only_check || run_step deliver updated "${selected[@]}"
}
step_kubeadm() { upgrade_binaries kubeadm; }
step_kubelet() { upgrade_binaries kubelet kubectl; }

# --- the run

parse_arguments() {
  selected=() names_hosts=true only_check=false may_create=false sets_data_aside=false action=apply runbook_step=
  while [ $# != 0 ]; do
    case $1 in
      --create-cluster)
        [ "$phase" != steady ] || reject "the program has phase: 'steady', so its cluster exists. For a new cluster, remove \`phase\`"
        may_create=true
        ;;
      --set-data-aside) sets_data_aside=true ;;
      --check) only_check=true ;;
      --list-changes)
        $has_installer || reject '--list-changes is only for hosts with an installer'
        action=list_changes
        ;;
      --print-cleanup)
        $has_installer || reject '--print-cleanup is only for hosts with an installer'
        action=print_cleanup
        ;;
      --check-hosts) action=check_hosts ;;
      --check-host-keys) action=check_host_keys ;;
      --check-boot) action=check_boot ;;
      --accept-host-keys) export KVORUM_ACCEPT_HOST_KEYS=1 ;;
      --wait)
        export KVORUM_WAIT=${2:-nothing}
        [ $# = 1 ] || shift
        ;;
      --runbook-step)
        $has_installer || reject '--runbook-step is only for hosts with an installer'
        contains "${2:-}" "${RUNBOOK_STEPS[@]}" || reject "--runbook-step needs one of: ${RUNBOOK_STEPS[*]}"
        runbook_step=$2 action=step_$2
        shift
        ;;
      -h | --help) sed -n '2,/^set /s/^# \{0,1\}//p' "$0" && exit ;;
      *)
        contains "$1" "${hosts[@]}" || reject "unknown host or option: $1. The hosts are ${hosts[*]}"
        is_selected "$1" || selected+=("$1")
        ;;
    esac
    shift
  done
  [[ ${KVORUM_WAIT:-1} =~ ^[1-9][0-9]{0,8}$ ]] || reject "--wait and KVORUM_WAIT need a whole number of seconds, not $KVORUM_WAIT"
  join_seconds=${KVORUM_WAIT:-900} ready_seconds=${KVORUM_WAIT:-600} healthy_seconds=${KVORUM_WAIT:-180}
  [ "$boot_seconds" = 0 ] || boot_seconds=${KVORUM_WAIT:-$boot_seconds}
  [[ ${#selected[@]} != 0 || -z $runbook_step || $runbook_step = balancers ]] || reject "the step $runbook_step needs a host"
  [ ${#selected[@]} != 0 ] || selected=("${hosts[@]}") names_hosts=false
}

check_host_keys() {
  boot_seconds=0
  verify_host_keys "${selected[@]}"
}

check_hosts() {
  local host unchecked=() members=()
  for host in "${selected[@]}"; do is_validated "$host" || unchecked+=("$host"); done
  [ ${#unchecked[@]} != 0 ] || return 0
  check_host_keys
  inspect_hosts "${selected[@]}"
  skip_silent_workers
  # A runbook checks the hosts that it adds, and removes what an earlier installation has left.
  if [ -n "$(pending_runbooks)" ]; then
    for host in "${selected[@]}"; do
      if check_reachable "$host" && [ "${state[$host]}" = member ]; then members+=("$host"); fi
    done
    if pending_runbooks | grep -qx upgrade-kubernetes; then validate_once "${members[@]}"; fi
  else
    for host in "${selected[@]}"; do check_state "$host"; done
    validate_once "${selected[@]}"
  fi
  stop_on_problems
  fail_if_skipped
}

check_boot() {
  local silent
  in_parallel connect "${selected[@]}"
  silent=$(silent_hosts "${selected[@]}")
  [ -z "$silent" ] || fail "No answer over SSH from: ${silent//$'\n'/ }"
}

# show_updates HOST...: hosts with the same changes share one list.
show_updates() {
  local host list lists=()
  local -A hosts_with=()
  for host; do
    list='  the rest of an interrupted run'
    if [ -s "$work/$host.items" ]; then list=$(sed 's/^/  /' "$work/$host.items"); fi
    if [ -z "${hosts_with[$list]-}" ]; then lists+=("$list"); fi
    hosts_with[$list]+=", $host"
  done
  for list in "${lists[@]}"; do printf 'To update on %s:\n%s\n' "${hosts_with[$list]#, }" "$list"; done
}

apply() {
  local host used=() reachable=() members=() new=() changed=() verdict='Checks passed. '
  for host in "${hosts[@]}"; do
    if is_selected "$host" || is_master "$host"; then used+=("$host"); fi
  done
  verify_host_keys "${used[@]}"
  for host in "${masters[@]}"; do
    if succeeded connect "$host"; then reachable+=("${address[$host]}"); fi
  done
  $only_check || lock_like_apply "${reachable[@]}"
  inspect_hosts "${used[@]}"
  skip_silent_workers
  for host in "${used[@]}"; do
    is_selected "$host" || continue
    check_state "$host"
    case ${state[$host]} in
      member) members+=("$host") ;;
      empty | joining) new+=("$host") ;;
    esac
  done
  validate_once "${selected[@]}"
  check_cluster
  [ ${#new[@]} = 0 ] || check_version_for_join
  if $has_installer; then
    check_new_logins "${new[@]}"
    plan_updates "${members[@]}"
  fi
  stop_on_problems

  # `kvorum apply` has already shown the result of --check.
  if [ -n "${KVORUM_RUN_FOLDER-}" ] && ! $only_check; then verdict=''; fi
  [ ${#new[@]} = 0 ] || echo "${verdict}To install and join: ${new[*]}"
  show_updates "${changed[@]}"
  [ "${#new[@]}${#changed[@]}" != 00 ] || echo "All ${skipped:+other }hosts are up to date."
  $only_check || change_hosts
  fail_if_skipped
}

# Joins the hosts in `new`, and updates those in `changed`.
change_hosts() {
  if $is_creating && [ "$phase" = none ] && [ -n "$control" ]; then apply_network; fi
  [ ${#new[@]} = 0 ] || join_hosts "${new[@]}"
  [ ${#changed[@]} = 0 ] || update_members
  if $is_creating; then
    finish_creation
  elif [ ${#new[@]} != 0 ]; then
    wait_until_ready "${new[@]}"
  fi
}

parse_arguments "$@"
cd "$(dirname "$0")/$cluster_directory"
read_logins .
# Otherwise each of the logins that run in parallel would look for the routes.
if [[ -n $has_routes && $action != print_cleanup ]]; then find_login "${address[${masters[0]}]}"; fi
grep -q 'BEGIN CERTIFICATE' ca.crt || fail 'This output is a preview, with placeholders for secrets. Run the real synth.'
# Programs read the output of these actions.
if [[ $action = list_changes || -n $runbook_step ]]; then is_quiet=true; fi
"$action"
