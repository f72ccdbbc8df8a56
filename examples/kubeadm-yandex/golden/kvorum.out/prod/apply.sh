#!/usr/bin/env bash
# Applies the Terraform stacks of the cluster in order, one master at a time. It can be stopped, and run again.
#
#   apply.sh                  all stacks
#   apply.sh --plan           only shows what would change
#   apply.sh --only NAME      one stack, or that of one host
#   apply.sh --refresh        only saves the current addresses of the machines in machines.txt, for the other scripts
#   apply.sh --check          refreshes them, and shows what would change in the first stack
#   apply.sh --open-access    applies only the security rules, for example while SSH is closed
#   apply.sh --import NAME    applies one stack, after it has added to its state what a killed run in another checkout has created
#   apply.sh --replace NAME   recreates the machine of one host, when a runbook asks for it; in another zone its disk, too
#            --lost           with --replace: the master is not a running etcd member, so the others need not be ready
#   apply.sh --destroy NAME   lets it destroy this machine without a question, once for each
#   apply.sh --is-ready NAME  only checks that the API server of a master is ready
#   apply.sh --list-masters   only prints the masters that have a machine in the state
#   apply.sh --erase-configs  waits until the hosts have joined, and erases their Ignition configs from the metadata
#   apply.sh --list-resources, --destroy-cluster CLUSTER   for `kvorum destroy`, which has the checks and takes a last backup
#
#   TF              the program: terraform (default) or tofu
#   KVORUM_REACH    a command that runs another one where the masters can be reached (default: SSH with the program's `login`)
#   KVORUM_CA       the certificate of the cluster's CA (default: ca.crt next to this script)
#   KVORUM_KUBECTL  the command that drains workers, and knows whether they are Ready (default: kubectl)
#   KVORUM_LIMIT    how many seconds to wait for an API server, a drain or a node (default: 900)
#   KVORUM_STACKS   the folder of the stacks (default: cdktf.out/stacks of the program)
#
# It excludes other runs in the same checkout. Like `kvorum apply`, it also locks the masters over SSH against runs on other machines.
set -euo pipefail
# Plans and states hold the configs of the machines, with the keys of the cluster.
umask 077

# One stack per line: its folder, its master's address, the machine that may be destroyed, a pattern for the names of its resources,
# and its hosts. A moving master has two addresses.
stacks=(
  'prod-network - - prod(-masters|-workers)?'
  'prod-master-0 10.10.0.10 - prod-master-0(-etcd)? master-0'
  'prod-master-1 10.10.128.11 - prod-master-1(-etcd)? master-1'
  'prod-master-2 10.10.192.12 - prod-master-2(-etcd)? master-2'
  'prod-workers - - prod-worker-[0-9]+ worker-0 worker-1 worker-2'
)
# Masters that are about to leave: the others change only while these are ready, too.
leaving=''
# The program's other stacks that these depend on.
required_stacks=()
cluster=prod
cloud_folder=b1g4c2a3g6vkffp3qacq
setup=installer
joins_at_boot=no
machine_type=yandex_compute_instance
without_config='{"metadata":{"serial-port-enable":"0"},"lifecycle":{"ignore_changes":["metadata[\"serial-port-enable\"]","hostname","boot_disk[0].initialize_params[0].image_id","boot_disk[0].initialize_params[0].size","zone","network_interface[0].subnet_id","network_interface[0].ip_address"]}}'
here=$(cd "$(dirname "$0")" && pwd)
project=$here/../../
folder=${KVORUM_STACKS:-${project}cdktf.out/stacks}
tf=${TF:-terraform}
ca=${KVORUM_CA:-$here/ca.crt}
limit=${KVORUM_LIMIT:-$((${KVORUM_WAIT:-0} > 900 ? KVORUM_WAIT : 900))}
only='' replace='' is_lost='' destroy='' erase='' imports='' created='' planned=''
mode=apply
words=$*

fail() {
  echo "apply.sh: $*" >&2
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
print_progress() {
  echo "      waiting for $1 ($2 s)"
}
# show_path TEXT: a path as a message may quote it. One that does not exist may be a secret that was given in its place.
show_path() {
  local LC_ALL=C form='^([~.]|[.][.]|[/][A-Z]?[a-z._-]+|[a-z._-]{3,})[/]|[.][a-z][a-z0-9]{0,5}$'
  if [[ -e $1 || ($1 != *[[:cntrl:]]* && $1 =~ $form) ]]; then printf %s "$1"; else printf %s '[possible-secret]'; fi
}
# is_same_ca PEM PEM: whether two certificates are of one CA. A renewed one has the old key, which only openssl can tell.
is_same_ca() {
  local key
  if [ "${1//[[:space:]]/}" = "${2//[[:space:]]/}" ]; then return 0; fi
  key=$(openssl x509 -noout -pubkey <<< "$1" 2> /dev/null) && [ "$key" = "$(openssl x509 -noout -pubkey <<< "$2" 2> /dev/null)" ]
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

# --- Terraform

plan=kvorum.tfplan
refresh_plan=kvorum-refresh.tfplan
override=kvorum_override.tf.json
provider_lock=.terraform.lock.hcl

# clean_up: removes plans, which contain keys, and overrides, which allow destroying a machine.
clean_up() {
  local row
  for row in "${stacks[@]}"; do rm -f "$folder/${row%% *}/"{"$plan","$refresh_plan","$override","$lookup_file"}; done
}

# lock_stacks: two runs could take two masters down. Terraform inherits the locked descriptor, so even if this script is killed,
# the lock lasts until Terraform has exited.
lock_stacks() {
  local lock id pid machine what status=0
  read -r id _ <<< "${stacks[0]}"
  lock=$folder/$id/kvorum-apply.lock
  command -v flock > /dev/null || command -v perl > /dev/null || fail 'flock is missing: install it. It prevents concurrent runs'
  take_lock "$lock" "$$ $(uname -n) apply.sh $words" || status=$?
  [ "$status" != 2 ] || fail "$lock cannot be written. It is needed to prevent concurrent runs"
  if [ "$status" = 0 ]; then
    # A killed run may have left its files.
    clean_up
    return
  fi
  # A run that has just taken the lock may not have written its name yet.
  sleep 0.2
  read -r pid machine what < "$lock" || true
  if [ "$machine" = "$(uname -n)" ] && ! kill -0 "$pid" 2> /dev/null; then
    fail "the run $what was killed, but a process that it started is still running. Wait until it exits (fuser -v $lock shows it)"
  fi
  fail "another run is in progress: $what, process $pid on $machine. Wait until it finishes"
}

# in_stack ID ARGUMENT...: runs Terraform in the folder of a stack.
in_stack() {
  local id=$1
  shift
  # Since 1.11.2, Terraform sends checksums despite this setting. A storage that is only compatible with S3 may reject them.
  if grep -qs '"skip_s3_checksum": true' "$folder/$id/cdk.tf.json"; then
    local -x AWS_REQUEST_CHECKSUM_CALCULATION=when_required AWS_RESPONSE_CHECKSUM_VALIDATION=when_required
  fi
  "$tf" -chdir="$folder/$id" "$@"
}

# init_stack ID: git ignores the stacks, so their provider lock file is kept in the project's folder. The newer copy wins: that of
# a colleague's commit, or that of the operator's own `terraform init -upgrade` in a stack.
init_stack() {
  local own=$folder/$1/$provider_lock kept=$project$provider_lock options=()
  if [[ -z ${KVORUM_STACKS-} && $kept -nt $own ]]; then cp -p "$kept" "$own"; fi
  if changes_state_lock "$1"; then options=(-reconfigure); fi
  in_stack "$1" init -input=false -no-color ${options[@]+"${options[@]}"} > /dev/null || return 1
  if [[ -z ${KVORUM_STACKS-} && $own -nt $kept ]] && ! cmp -s "$own" "$kept" && has_all_providers "$own" "$kept"; then
    cp -p "$own" "$kept" && chmod 644 "$kept"
    echo "Commit $(cd "$project" && pwd)/$provider_lock: it pins the version of the provider." >&2
  fi
}

# changes_state_lock ID: whether the stack's state stays where it is, and gets or loses its lock. Terraform would ask to migrate it.
changes_state_lock() {
  local used=$folder/$1/.terraform/terraform.tfstate wanted=$folder/$1/cdk.tf.json line
  [[ -e $used && $(grep -c '"use_lockfile": true' "$used") != "$(grep -c '"use_lockfile": true' "$wanted")" ]] || return 1
  grep -q '"type": "s3"' "$used" || return 1
  while read -r line; do grep -qF "${line%,}" "$wanted" || return 1; done < <(grep -E '^ *"(bucket|key|s3)": "' "$used")
}

# has_all_providers FILE OTHER_FILE: Terraform removes the providers that one stack does not use, but another one may.
has_all_providers() { [ ! -e "$2" ] || ! grep '^provider ' "$2" | grep -qvxFf "$1"; }

# make_plan ID OPTION...: returns 0 if there is nothing to do, and 2 if there are changes.
make_plan() {
  local id=$1
  shift
  planned=yes
  in_locked_stack "$id" plan -input=false -no-color -detailed-exitcode -out="$plan" "$@"
}

# plan_stack OPTION...: plans the current stack, and sets has_changes.
plan_stack() {
  local status=0
  make_plan "$id" "$@" || status=$?
  if [[ $status != [02] ]]; then
    require_other_stacks all
    fail "the plan of $id failed"
  fi
  has_changes=''
  if [ "$status" = 2 ]; then has_changes=yes; fi
}

# apply_plan [PARALLELISM]: applies the plan of the current stack. The provider stops a machine before it asks for the change, and
# leaves it stopped if the cloud rejects that.
# shellcheck disable=SC2120 # callers in other files pass it
apply_plan() {
  local status=0 before
  before=$(list_public_addresses)
  note_creations
  in_locked_stack "$id" apply -input=false -no-color -parallelism="${1:-10}" "$plan" || status=$?
  rm -f "$folder/$id/$plan"
  if [ "$status" != 0 ]; then
    (refresh_stack) || true
    fail "the cloud has not applied $id: see the error above. Nothing after it was changed.$(describe_stopped "$hosts")"
  fi
  rm -f "$folder/$id/$unfinished"
  resources=$(read_state "$id") || fail "the state of $id cannot be read"
  save_machines
  if [[ -n $before && $(list_public_addresses) != "$before" && $address != - && -z $replace$erase && $mode = apply ]]; then
    in_locked_stack "$id" apply -input=false -no-color -refresh-only -auto-approve > /dev/null || true
    echo 'The outputs above are from before the restart.'
    list_public_addresses | sed 's/ / now has the public address /'
  fi
}

# resource_changes: prints the planned changes of the current stack, one per line. It skips the drift before them, which lists
# resources that were deleted outside of Terraform. Fails if the plan is not a JSON object.
resource_changes() {
  in_stack "$id" show -json "$plan" | grep '^{.*}$' | sed -n 's/.*"resource_changes":\[//p' | sed 's/{"address":"/\
/g'
}

# read_plan: sets `changes`.
read_plan() {
  # A plan that cannot be read may destroy anything.
  changes=$(resource_changes) || fail "the plan of $id cannot be read"
}

# list_changes ACTIONS [TYPE]: prints the resources in `changes` with actions that match the pattern. Fails if there are none.
list_changes() { grep -E "^${2:+$2\\.}.*\"change\":\\{\"actions\":\\[($1)" <<< "$changes"; }
plans() { list_changes "$@" > /dev/null; }
DELETION='"delete"|"create","delete"'

# list_machines stops|destroys: prints the hosts whose machines `changes` stops, or destroys.
list_machines() {
  awk -v type='yandex_compute_instance.' -v wanted="$1" '
    index($0, type) != 1 { next }
    {
      name = substr($0, length(type) + 1)
      name = substr(name, 1, index(name, "\"") - 1)
      gsub(/_/, "-", name)
      actions = substr($0, index($0, "\"change\":{\"actions\":[") + 21)
      actions = substr(actions, 1, index(actions, "]"))
      if (wanted == "destroys" && index(actions, "\"delete\"")) printf "%s ", name
      if (wanted != "stops" || actions != "\"update\"]") next
      values = gsub(/"preemptible":true/, "") % 2
      while (match($0, /"platform_id":"[^"]*"|"resources":\[[^]]*"cores":[^]]*]/)) {
        value = NR substr($0, RSTART, RLENGTH)
        if (!(value in seen)) values++
        seen[value] = 1
        $0 = substr($0, RSTART + RLENGTH)
      }
      if (values > 2) printf "%s ", name
    }' <<< "$changes"
}

# poll COMMAND...: repeats the command until it succeeds. Fails when the time limit is reached.
poll() {
  local end=$((SECONDS + limit))
  until "$@"; do
    [ "$SECONDS" -lt "$end" ] || return 1
    sleep 2
  done
}

# require_other_stacks all|independent: Terraform would only say that it cannot find a remote state.
require_other_stacks() {
  local other state missing=''
  for other in ${required_stacks[@]+"${required_stacks[@]}"}; do
    # A stack that reads one of the cluster's cannot be applied before it, and neither can those after it.
    if [ "$1" = independent ] && grep -qsF "\"cross-stack-reference-input-${stacks[0]%% *}\"" "$folder/$other/cdk.tf.json"; then break; fi
    # Its backend may need credentials that only its own pipeline has.
    state=$(in_stack "$other" state pull 2> /dev/null) ||
      state=$(in_stack "$other" init -input=false -no-color &> /dev/null && in_stack "$other" state pull 2> /dev/null) || continue
    if [[ $state != *'"cross-stack-output-'* && $state != *'"mode"'* ]]; then
      missing+=$'\n'"  $(quote_words "$tf" "-chdir=$(cd "$folder" && pwd)/$other" apply)"
    fi
  done
  [ -z "$missing" ] || fail "the cluster depends on other stacks of the program. Apply them first:$missing"
}

# open_access: applies the security rules of the current stack, and nothing else.
open_access() {
  local targets
  prepare_stack
  recover_stack
  plan_stack > /dev/null
  read_plan
  read -ra targets <<< "$(list_changes '"(create|update|delete)"' yandex_vpc_security_group_rule | sed 's/^\([^"]*\)".*/-target=\1/' | tr '\n' ' ')"
  if [ ${#targets[@]} = 0 ]; then echo 'The security rules match the program.' && return; fi
  plan_stack "${targets[@]}"
  apply_plan
}

# --- the state

# One line for each resource that the user has added to a stack: the stack, and the resource's address.
user_resources=''

# list_addresses LINES [ID]: the addresses among them that belong to a stack, by default the current one.
list_addresses() { awk -v id="${2:-$id}" '$1 == id { print $2 }' <<< "$1"; }

# split_resources ID: turns a state, or that in a plan, into a line for each resource: its type, its name, and its attributes.
# It skips the user's resources and modules. Labels are removed, because their keys could pass for attributes.
split_resources() {
  tr -d ' \n' | sed -e 's/"labels":{[^}]*}//g' -e 's/"module\.[^,]*","mode":"managed"/"mode":"module"/g' \
    -e 's/"mode":"\([a-z]*\)","type":"\([^"]*\)","name":"\([^"]*\)"/\
\1 \2 \3 /g' | awk -v others=" $(list_addresses "$user_resources" "$1" | tr '\n' ' ')" '
    $1 == "managed" && !index(others, " " $2 "." $3 " ") { print $2, $3, $4 }'
}

# read_state ID: prints its resources as they were at the last apply.
read_state() { in_stack "$1" state pull | split_resources "$1"; }

# has_machine ID: whether the stack's state has a machine. Exits if the state cannot be read.
has_machine() {
  local state
  # In a new checkout, the backend must be initialized first.
  if ! state=$(read_state "$1" 2> /dev/null); then
    init_stack "$1" || fail "$1 cannot be initialized, and it may have a master"
    state=$(read_state "$1") || fail "the state of $1 cannot be read, and it may have a master"
  fi
  grep -q '^yandex_compute_instance ' <<< "$state"
}

# prepare_stack: initializes the current stack, and checks that its state is its own.
prepare_stack() {
  with_progress "$tf init" init_stack "$id" >&2 || fail "$id cannot be initialized"
  resources=$(read_state "$id") || fail "the state of $id cannot be read"
  require_own_state
  require_kept_state
  require_assumed_zones
  free_own_lock
  if [ -n "$(list_tainted)" ]; then tainted_stacks+=" $id"; fi
}

# has_run: the lock has an identity once the cluster has run.
has_run() { grep -qs '^identity ' "$here/runbooks/identity.txt"; }

# require_kept_state: with an empty state, Terraform would create a second cluster next to the running one. The first stack has the network.
require_kept_state() {
  [[ -z $resources && $mode = apply && $id = "${stacks[0]%% *}" ]] && has_run || return 0
  fail "the lock says that $cluster is running, but the state of $id is empty. Nothing was changed. Restore the state, or correct its" \
    "backend or \`terraformOutdir\`. If the cluster is gone, run: kvorum accept --forget $cluster"
}

# require_assumed_zones: without a lock, the program has the zones of a new cluster. Its state may be that of an older one.
require_assumed_zones() {
  local others
  [[ -e $here/assumed-zones.txt && $mode =~ ^(apply|plan|check|open-access)$ ]] || return 0
  others=$(grep '^yandex_compute_instance ' <<< "$resources" | grep -o '"zone":"[^"]*"' | cut -d '"' -f 4 | grep -vxFf "$here/assumed-zones.txt") || return 0
  fail "the state of $id has a machine in ${others%%$'\n'*}, but the program sets no zones, and the lock does not have $cluster." \
    "Nothing was changed. Set its zones in the program. If kvorum 0.5.0 or earlier has created it without any, they are: zones: ['ru-central1-a', 'ru-central1-b', 'ru-central1-d']"
}

# require_current_stacks: `cdktf synth` writes the stacks, but not this script.
require_current_stacks() {
  local id digest outdated=''
  [ -r "$here/stacks.txt" ] || fail "$here/stacks.txt is missing: synthesize the program"
  while read -r id digest; do
    [[ $id = '#' || $(cat "$folder/$id/kvorum-digest.txt" 2> /dev/null) = "$digest" ]] || outdated+=" $id"
  done < "$here/stacks.txt"
  [ -z "$outdated" ] || fail "these stacks in $folder differ from the program that wrote this script:$outdated." \
    'Run cdk8s synth or the program itself, so that it writes both'
}

# require_own_state: two projects may have the same key in one bucket. Terraform would then make the other cluster's resources match
# this program. An earlier program may have added resources of any name to a stack, so one of the cluster's is proof enough.
require_own_state() {
  local named example
  # The cloud has not told the folder of a resource whose creation was interrupted.
  named=$(sed -nE "s/\"folder_id\":null/\"folder_id\":\"$cloud_folder\"/; /^(yandex_compute_instance|yandex_compute_disk|yandex_vpc_network|yandex_vpc_security_group) /p" <<< "$resources")
  [ -n "$named" ] || return 0
  # With -q, the second grep would break the pipe of a large state.
  if grep -E "\"name\":\"($name_pattern)\"" <<< "$named" | grep -F "\"folder_id\":\"$cloud_folder${cloud_folder:+\"}" > /dev/null; then return; fi
  example=$(sed -n '1s/^\([^ ]*\) \([^ ]*\) .*"folder_id":"\([^"]*\)".*/\1.\2 in the folder \3/p' <<< "$named")
  fail "the state of $id belongs to another folder or cluster: it has $example, but the program has the cluster" \
    "$cluster${cloud_folder:+ in the folder $cloud_folder}. Nothing was changed. Give this program its own keys in \`backend\`, or correct its folder"
}

# refresh_stack: saves the machines of the current stack as the cloud has them now. It does not write the state, so it needs no lock.
refresh_stack() {
  resources=$(read_state "$id") || fail "the state of $id cannot be read"
  if grep -qE '^(yandex_compute_instance|yandex_compute_disk) ' <<< "$resources"; then
    planned=yes
    in_stack "$id" plan -input=false -no-color -refresh-only -lock=false -out="$refresh_plan" > /dev/null || fail "$id cannot be refreshed"
    resources=$(read_prior_state "$refresh_plan") || fail "the plan of $id cannot be read"
    rm -f "$folder/$id/$refresh_plan"
  fi
  save_machines
}

# read_prior_state PLAN: prints the resources of the current stack as the plan has found them.
read_prior_state() {
  in_stack "$id" show -json "$1" | sed -n -e 's/"configuration":{"provider_config".*//' -e 's/.*"prior_state"://p' | split_resources "$id"
}

# save_planned_machines: every plan has refreshed the state.
save_planned_machines() {
  resources=$(read_prior_state "$plan") || fail "the plan of $id cannot be read"
  save_machines
}

refresh_all() {
  in_each_stack prepare_stack "${stacks[@]}"
  in_each_stack refresh_stack "${stacks[@]}"
}

# save_machines: replaces the lines of the current stack in machines.txt with those for `resources`.
save_machines() {
  local file=$here/machines.txt role=master
  [ "$address" != - ] || role=worker
  {
    echo '# KIND HOST ID ADDRESS PUBLIC_ADDRESS STATUS STACK. To update this file, run: apply.sh --refresh'
    {
      [ ! -e "$file" ] || awk -v id="$id" '!/^#/ && $NF != id' "$file"
      awk -v id="$id" -v role="$role" '
        function value(key) {
          return match($3, "\"" key "\":\"[^\"]+\"") ? substr($3, RSTART + length(key) + 4, RLENGTH - length(key) - 5) : "-"
        }
        $1 == "yandex_compute_instance" { gsub(/_/, "-", $2); print role, $2, value("id"), value("ip_address"), value("nat_ip_address"), value("status"), id }
        $1 "." $2 == "yandex_lb_network_load_balancer.prod_api" {
          $3 = substr($3, index($3, "\"listener\""))
          print "api - - -", value("address"), "-", id
        }' <<< "$resources"
    } | sort
  } > "$file.new" && mv "$file.new" "$file"
}

# list_saved_machines: the lines of the current stack in machines.txt.
list_saved_machines() { [ ! -e "$here/machines.txt" ] || awk -v id="$id" '$NF == id && $1 != "api"' "$here/machines.txt"; }
list_public_addresses() { list_saved_machines | awk '$5 != "-" { print $2, $5 }'; }

# describe_stopped HOSTS: prints a line, after a line break, for each of these hosts whose machine is stopped, or has failed.
describe_stopped() {
  [ ! -e "$here/machines.txt" ] || awk -v hosts=" $1 " '
    index(hosts, " " $2 " ") && $6 == "stopped" { printf "\nThe machine of %s is stopped. To start it, run: yc compute instance start --id %s", $2, $3 }
    index(hosts, " " $2 " ") && $6 == "error" { printf "\nThe machine of %s has failed. To recreate it, run: apply.sh --replace %s", $2, $2 }
  ' "$here/machines.txt"
}

# reject_stopped HOSTS WHY
reject_stopped() {
  local stopped
  stopped=$(describe_stopped "$1")
  [ -z "$stopped" ] || fail "$2.$stopped"$'\nThen run this again.'
}

# --- the lock of a state

# The times at which commands that lock the state have started. It outlives a command only if that is killed.
locking=kvorum-locking.txt

note_locking() { printf '%(%s)T\n' -1 >> "$folder/$1/$locking"; }

# in_locked_stack ID ARGUMENT...: like in_stack, for a command that locks the state.
in_locked_stack() (
  # Terraform frees its lock after these signals.
  trap : INT TERM
  local status=0
  note_locking "$1"
  in_stack "$@" || status=$?
  ((status > 128)) || rm -f "$folder/$1/$locking"
  return "$status"
)

# free_own_lock: frees the lock that a killed run in this checkout has left on the current stack. lock_stacks has shown that this run has
# exited. Terraform tells nobody the ID of its lock, so the lock is recognized by its owner and its time.
free_own_lock() {
  local starts start answer lock owner time
  [ -e "$folder/$id/$locking" ] || return 0
  starts=$(< "$folder/$id/$locking")
  note_locking "$id"
  # This changes nothing, and describes the lock that is in its way.
  if ! answer=$(in_stack "$id" untaint -no-color -allow-missing terraform_data.kvorum 2>&1); then
    lock=$(awk '$1 == "ID:" { print $2; exit }' <<< "$answer")
    owner=$(awk '$1 == "Who:" { print $2; exit }' <<< "$answer")
    time=$(awk '$1 == "Created:" { print $2, substr($3, 1, 8); exit }' <<< "$answer")
    [ -n "$lock" ] || return 0
    for start in $starts; do
      [[ $owner = "$(id -un)@$(uname -n)" && ! $time < $(format_time "$start") && $time < $(format_time $((start + 60))) ]] || continue
      in_stack "$id" force-unlock -force "$lock" > /dev/null || fail "a killed run has left the lock $lock on $id, and it cannot be freed"
      echo "A killed run has left a lock on the state of $id. It is freed." >&2
      break
    done
  fi
  rm -f "$folder/$id/$locking"
}

format_time() { TZ=UTC printf '%(%F %T)T' "$1"; }

# --- interrupted runs

# One line for each of the cluster's resources: its stack, its address, and how to find it in the cloud. That is the type of a data
# source, its name, and a template for the ID.
# shellcheck disable=SC2016 # Terraform fills in the templates
lookups='prod-network yandex_vpc_network.prod yandex_vpc_network prod ${self.id}
prod-network yandex_vpc_gateway.prod yandex_vpc_gateway prod ${self.id}
prod-network yandex_vpc_route_table.prod yandex_vpc_route_table prod ${self.id}
prod-network yandex_vpc_subnet.prod_ru_central1_a yandex_vpc_subnet prod-ru-central1-a ${self.id}
prod-network yandex_vpc_subnet.prod_ru_central1_d yandex_vpc_subnet prod-ru-central1-d ${self.id}
prod-network yandex_vpc_subnet.prod_ru_central1_e yandex_vpc_subnet prod-ru-central1-e ${self.id}
prod-network yandex_vpc_security_group.prod_masters yandex_vpc_security_group prod-masters ${self.id}
prod-network yandex_vpc_security_group_rule.prod_masters_egress_everybody yandex_vpc_security_group prod-masters ${self.id}:${[for rule in self.egress : rule.id if rule.description == "everybody"][0]}
prod-network yandex_vpc_security_group_rule.prod_masters_ingress_same_group yandex_vpc_security_group prod-masters ${self.id}:${[for rule in self.ingress : rule.id if rule.description == "same-group"][0]}
prod-network yandex_vpc_security_group_rule.prod_masters_ingress_ssh yandex_vpc_security_group prod-masters ${self.id}:${[for rule in self.ingress : rule.id if rule.description == "ssh"][0]}
prod-network yandex_vpc_security_group_rule.prod_masters_ingress_workers_api yandex_vpc_security_group prod-masters ${self.id}:${[for rule in self.ingress : rule.id if rule.description == "workers-api"][0]}
prod-network yandex_vpc_security_group_rule.prod_masters_ingress_workers_kubelet yandex_vpc_security_group prod-masters ${self.id}:${[for rule in self.ingress : rule.id if rule.description == "workers-kubelet"][0]}
prod-network yandex_vpc_security_group_rule.prod_masters_ingress_workers_icmp yandex_vpc_security_group prod-masters ${self.id}:${[for rule in self.ingress : rule.id if rule.description == "workers-icmp"][0]}
prod-network yandex_vpc_security_group_rule.prod_masters_ingress_workers_pods_8472 yandex_vpc_security_group prod-masters ${self.id}:${[for rule in self.ingress : rule.id if rule.description == "workers-pods-8472"][0]}
prod-network yandex_vpc_security_group_rule.prod_masters_ingress_api yandex_vpc_security_group prod-masters ${self.id}:${[for rule in self.ingress : rule.id if rule.description == "api"][0]}
prod-network yandex_vpc_security_group_rule.prod_masters_ingress_health_checks yandex_vpc_security_group prod-masters ${self.id}:${[for rule in self.ingress : rule.id if rule.description == "health-checks"][0]}
prod-network yandex_vpc_security_group.prod_workers yandex_vpc_security_group prod-workers ${self.id}
prod-network yandex_vpc_security_group_rule.prod_workers_egress_everybody yandex_vpc_security_group prod-workers ${self.id}:${[for rule in self.egress : rule.id if rule.description == "everybody"][0]}
prod-network yandex_vpc_security_group_rule.prod_workers_ingress_same_group yandex_vpc_security_group prod-workers ${self.id}:${[for rule in self.ingress : rule.id if rule.description == "same-group"][0]}
prod-network yandex_vpc_security_group_rule.prod_workers_ingress_ssh yandex_vpc_security_group prod-workers ${self.id}:${[for rule in self.ingress : rule.id if rule.description == "ssh"][0]}
prod-network yandex_vpc_security_group_rule.prod_workers_ingress_masters yandex_vpc_security_group prod-workers ${self.id}:${[for rule in self.ingress : rule.id if rule.description == "masters"][0]}
prod-network yandex_lb_target_group.prod_api yandex_lb_target_group prod-api ${self.id}
prod-network yandex_lb_network_load_balancer.prod_api yandex_lb_network_load_balancer prod-api ${self.id}
prod-network yandex_compute_placement_group.prod_masters yandex_compute_placement_group prod-masters ${self.id}
prod-master-0 yandex_compute_disk.master_0_etcd yandex_compute_disk prod-master-0-etcd ${self.id}
prod-master-0 yandex_compute_instance.master_0 yandex_compute_instance prod-master-0 ${self.id}
prod-master-1 yandex_compute_disk.master_1_etcd yandex_compute_disk prod-master-1-etcd ${self.id}
prod-master-1 yandex_compute_instance.master_1 yandex_compute_instance prod-master-1 ${self.id}
prod-master-2 yandex_compute_disk.master_2_etcd yandex_compute_disk prod-master-2-etcd ${self.id}
prod-master-2 yandex_compute_instance.master_2 yandex_compute_instance prod-master-2 ${self.id}
prod-workers yandex_compute_instance.worker_0 yandex_compute_instance prod-worker-0 ${self.id}
prod-workers yandex_compute_instance.worker_1 yandex_compute_instance prod-worker-1 ${self.id}
prod-workers yandex_compute_instance.worker_2 yandex_compute_instance prod-worker-2 ${self.id}'
# Exists from the start of an apply until its success. It lists the resources that the apply updates, and those that it creates
# and that did not exist before.
unfinished=kvorum-unfinished.txt
lookup_file=kvorum_lookup.tf
# The stacks in which prepare_stack has found a tainted resource.
tainted_stacks=''
BUSY='creating|provisioning|starting|stopping|restarting|updating|deleting'

list_tainted() { awk '/"instances":\[\{"status":"tainted"/ { print $1 "." $2 }' <<< "$resources"; }
list_creations() { list_changes '"create"|"delete","create"' | cut -d '"' -f 1 || true; }

# find_strays ADDRESSES: prints the address and the ID of those that the cloud has, and the state of the current stack does not.
find_strays() {
  local targets found state resource cloud_id
  planned=yes
  awk -v id="$id" -v wanted=" ${1//$'\n'/ } " '$1 == id && index(wanted, " " $2 " ") {
    template = $0
    sub(/^[^ ]+ [^ ]+ [^ ]+ [^ ]+ /, "", template)
    printf "data \"%s\" \"kvorum_%d\" {\n  name = \"%s\"\n  lifecycle {\n    postcondition {\n", $3, NR, $4
    printf "      condition = self.id == \"\"\n      error_message = \"kvorum found %s %s\"\n    }\n  }\n}\n", $2, template
  }' <<< "$lookups" > "$folder/$id/$lookup_file"
  mapfile -t targets < <(awk -F '"' '/^data / { print "-target=data." $2 "." $4 }' "$folder/$id/$lookup_file")
  # A missing resource fails the plan, which then has no outputs. So those that exist are reported as errors, too.
  [ ${#targets[@]} = 0 ] || found=$(in_stack "$id" plan -input=false -json -lock=false "${targets[@]}" |
    sed -n 's/.*"detail":"kvorum found \([^"]*\)".*/\1/p' | sort) || true
  rm -f "$folder/$id/$lookup_file"
  [ -n "${found-}" ] || return 0
  state=$(in_stack "$id" state pull) || fail "the state of $id cannot be read"
  while read -r resource cloud_id; do
    [[ $state = *"\"id\": \"${cloud_id#*:}\""* ]] || echo "$resource $cloud_id"
  done <<< "$found"
}

# note_creations: runs before an apply. Terraform may be killed before it has saved what it has created. The next run takes that over,
# so it must be certain that it was not there before.
note_creations() {
  local changes creations strays
  read_plan
  creations=$(list_creations)
  strays=$(find_strays "$creations") || exit
  [ -z "$strays" ] || fail "the cloud already has these resources, but the state of $id does not:"$'\n'"$strays"$'\n'"Nothing was" \
    "changed in $id. If an interrupted run in another checkout has created them, run: $0 --import $id"$'\n'"If they belong to" \
    'another cluster, give this one another name or folder. Delete what a former cluster or a retired master has left'
  # An update gives a security rule a new ID.
  printf '%s\n' "$creations" "$(list_changes '"update"' | cut -d '"' -f 1)" >> "$folder/$id/$unfinished"
}

# recover_stack: makes the state of the current stack match what an interrupted run has done in the cloud. It deletes nothing there.
recover_stack() {
  local resource tainted
  [[ -e $folder/$id/$unfinished || "$tainted_stacks " = *" $id "* || -n $imports || $(list_saved_machines) =~ \ (stopped|$BUSY)\  ]] || return 0
  resources=$(read_state "$id") || fail "the state of $id cannot be read"
  tainted=$(list_tainted)
  # Terraform would replace what it has stopped waiting for. That may have started since, and have data.
  for resource in $tainted; do
    in_locked_stack "$id" untaint -no-color "$resource" > /dev/null || fail "$resource cannot be untainted in $id"
    echo "An earlier run has not seen the creation of $resource finish. It is kept."
  done
  import_strays
  wait_for_operations
  # The state has only the ID of what was tainted, and a plan without changes would not save the rest.
  [ -z "$tainted" ] || in_locked_stack "$id" apply -input=false -no-color -refresh-only -auto-approve > /dev/null || fail "$id cannot be refreshed"
  rm -f "$folder/$id/$unfinished"
  if [[ $mode = apply && -z $replace$erase ]]; then finish_restarts; fi
}

import_strays() {
  local has_changes changes creations='' strays resource cloud_id
  if [ -n "$imports" ]; then
    plan_stack > /dev/null
    read_plan
    creations=$(list_creations)
  elif [ -e "$folder/$id/$unfinished" ]; then
    creations=$(< "$folder/$id/$unfinished")
  fi
  strays=$(find_strays "$creations") || exit
  [ -n "$strays" ] || return 0
  while read -r resource cloud_id; do
    # Its name was free for the new one, so the one in the state is gone.
    if grep -q "^${resource/./ } " <<< "$resources"; then
      in_locked_stack "$id" state rm "$resource" > /dev/null || fail "the former $resource cannot be removed from the state of $id"
    fi
    in_locked_stack "$id" import -input=false -no-color "$resource" "$cloud_id" > /dev/null || fail "$resource ($cloud_id) cannot be imported into $id"
    echo "An earlier run has created $resource ($cloud_id). It is added to the state."
  done <<< "$strays"
}

# is_settled: whether the cloud has finished with the machines and disks of the current stack. Otherwise sets `busy`.
is_settled() {
  refresh_stack
  busy=$(awk "/^(yandex_compute_instance|yandex_compute_disk) .*\"status\":\"($BUSY)\"/"' { printf " %s.%s", $1, $2 }' <<< "$resources")
  [ -z "$busy" ]
}

wait_for_operations() {
  local busy
  is_settled && return
  echo "waiting for the cloud to finish with$busy"
  with_progress 'the cloud' poll is_settled || fail "the cloud has not finished with$busy for $limit s. Check its operations, and run this again"
}

# plans_stop HOST OPTION...: whether a plan for only its machine stops it, and destroys nothing.
plans_stop() {
  local has_changes changes
  plan_stack "-target=yandex_compute_instance.${1//-/_}" "${@:2}" > /dev/null
  read_plan
  [ "$(list_machines stops)" = "$1 " ] && ! plans "$DELETION"
}

# finish_restarts: the provider stops a machine, changes it, and starts it. If only the start is missing, a plan has nothing to do. But
# the state still has the old values, so a plan without a refresh repeats all three.
finish_restarts() {
  local host
  for host in $(list_saved_machines | awk '$6 == "stopped" { print $2 }'); do
    if plans_stop "$host" || ! plans_stop "$host" -refresh=false; then continue; fi
    echo "An earlier run has left $host stopped. It is started."
    apply_plan 1
    if [ "$address" != - ] && has_run; then wait_for "$address" "$host was started"; fi
  done
}

# can_show_plan: a run that only plans repairs nothing, and Terraform refuses a plan that replaces a protected resource.
can_show_plan() {
  [[ -e $folder/$id/$unfinished || "$tainted_stacks " = *" $id "* ]] || return 0
  echo "An earlier run has not finished $id. The next one keeps what that has created."
  [[ "$tainted_stacks " != *" $id "* || $id = "${stacks[0]%% *}" ]]
}

# --- masters

read -ra reach <<< "${KVORUM_REACH:-}"
connect_seconds=5
# Why the last check of an API server could not be made. Empty if it was made.
silence=''

# lock_masters: a runbook may be waiting for --replace while `kvorum apply` has the locks, and KVORUM_REACH means that there is no SSH.
lock_masters() {
  local row id address hosts locked existing=() lock_options=()
  [[ $mode = apply && -z $replace${KVORUM_RUN_FOLDER-} && ${#reach[@]} = 0 && -n $(command -v "${ssh[0]}") ]] || return 0
  for row in "${stacks[@]}"; do
    read -r id address _ _ hosts <<< "$row"
    if [ "$address" = - ] || ! has_machine "$id"; then continue; fi
    # The way to a master leads through its public address.
    if [[ -n $has_routes && -z $(list_saved_machines) ]]; then in_each_stack refresh_stack "$row"; fi
    existing+=("${address%%,*}")
  done
  [ ${#existing[@]} != 0 ] || return 0
  lock_like_apply "${existing[@]}"
  [ -n "$locked" ] || echo 'warning: no master could be locked over SSH, so a run on another machine is not excluded' >&2
}

# is_ready ADDRESS: whether the API server there is ready, and has a certificate from this cluster's CA.
is_ready() {
  local one
  [ -r "$ca" ] || fail "$(show_path "$ca") is missing: name the certificate of the cluster's CA in KVORUM_CA"
  # A persistent SSH connection must not inherit the lock.
  for one in ${1//,/ }; do
    if ask_api_server "$one" 9>&-; then return; fi
  done
  return 1
}

# ask_api_server ADDRESS: the CA is piped, because curl may run elsewhere.
ask_api_server() {
  local errors status=0 request=(curl --silent --fail --output /dev/null --max-time 5 --cacert /dev/stdin "https://$1:6443/readyz")
  silence=''
  if [ ${#reach[@]} = 0 ] && needs_ssh "$1"; then
    # With OpenSSH, /dev/stdin may be a socket, which cannot be opened.
    errors=$(run_ssh "$1" "cat | ${request[*]} --noproxy $1" < "$ca" 2>&1) || status=$?
    if [[ $status != 255 && $status != 124 ]]; then return "$status"; fi
    silence=$(ssh_reason "$status" "$errors" "$1")
    # The login may fail where the API port is open.
  fi
  ${reach[@]+"${reach[@]}"} "${request[@]}" < "$ca" && return
  # No master may have answered only because it was booting, so the next check looks for a gateway again.
  if [[ ${#reach[@]} = 0 && -n $has_routes ]]; then expire_routes; fi
  return 1
}

# needs_ssh ADDRESS: whether the login shows that this machine is outside the masters' network.
needs_ssh() {
  find_login "$1"
  [[ -n $jump_host$jump_target${gateways-} || ${KVORUM_SSH-} = *[![:space:]]* ]]
}

# wait_for ADDRESS WHY: sets `waited` if it was not ready at once.
wait_for() {
  local url=https://${1//,/ or }:6443/readyz row
  is_ready "$1" && return
  waited=yes
  # Its machine may be stopped, or have another public address.
  for row in "${stacks[@]}"; do
    [[ ${row#* } = "$1 "* ]] || continue
    (in_each_stack refresh_stack "$row") || true
    reject_stopped "${row##* }" "$2"
  done
  if [[ $silence = *'host key is not known'* && -t 0 ]]; then (ssh_batch='' in_time=() && run_ssh "${1##*,}" true < /dev/null 9>&-) || true; fi
  echo "waiting for $url: $2"
  with_progress "$url" poll is_ready "$1" || fail "$url was not ready for $limit s: $2. ${silence:+SSH says: $silence. }Check the host, and run this again"
}

# wait_for_others: before the current master is changed, all others must be ready. Otherwise etcd could lose its quorum.
wait_for_others() {
  local row other at others=() waited=yes
  for row in "${stacks[@]}"; do
    read -r other at _ <<< "$row"
    if [ "$at" != - ] && [ "$other" != "$id" ] && has_machine "$other"; then others+=("$at"); fi
  done
  # One master may fail while the script waits for another, so repeat until a whole round needs no wait.
  while [ -n "$waited" ]; do
    waited=
    for at in $leaving; do
      wait_for "$at" "$id changes only while it is ready. If it has left the cluster, run kvorum accept, and synthesize again"
    done
    for at in ${others[@]+"${others[@]}"}; do
      wait_for "$at" "$id changes only while the other masters are ready"
    done
  done
}

apply_master() {
  local has_changes changes is_new='' was_ready=''
  plan_stack
  save_planned_machines
  if [ -z "$has_changes" ]; then
    [ "$mode" = apply ] || return 0
    reject_stopped "$hosts" "$id has not changed, but its master does not run"
    [ "$joins_at_boot" = no ] || wait_for "$address" "$id has not changed, and is not ready"
    grow_etcd_disk 0
    return
  fi
  read_plan
  if [ "$replaceable" = - ] && plans "$DELETION"; then
    fail "the plan of $id destroys a resource of a master. If that is intended, name the host in \`replacing\` in the program"
  fi
  [ "$mode" = apply ] || return 0
  if plans '"create"\]' yandex_compute_instance; then created=yes is_new=yes; fi
  # A machine that waits for hosts/apply.sh has no API server, and creating one does not affect etcd.
  if [[ $joins_at_boot = no && -n $is_new ]]; then apply_plan && return; fi
  if [ "$joins_at_boot" = yes ] || is_ready "$address"; then was_ready=yes; fi
  # The provider also starts a machine that an interrupted run has stopped.
  if [[ -n $(describe_stopped "$hosts") && -n $(list_machines stops) ]] && has_run; then was_ready=yes; fi
  wait_for_others
  apply_plan
  [ -z "$was_ready" ] || wait_for "$address" "$id was applied"
  if resizes_etcd_disk; then grow_etcd_disk 30; elif [ -z "$is_new" ]; then grow_etcd_disk 0; fi
}

# resizes_etcd_disk: whether `changes` has two sizes for it.
resizes_etcd_disk() { (($(list_changes '"update"\]' yandex_compute_disk | grep "^yandex_compute_disk\.${hosts//-/_}_etcd\"" | grep -o '"size":[0-9]*' | sort -u | wc -l) > 1)); }

# grow_etcd_disk SECONDS: gives the filesystem the whole disk. With 0 seconds the disk has not changed in this run, but an interrupted
# run or the console may have enlarged it. A master that cannot be reached is then skipped.
grow_etcd_disk() {
  local output status=0 at=${address%%,*}
  if [[ $1 = 0 && (${#reach[@]} != 0 || -z $(command -v "${ssh[0]}")) ]]; then return; fi
  output=$(run_ssh "$at" "if [ \"\$(id -u)\" = 0 ]; then exec bash -s $1; else exec sudo -n bash -s $1; fi" 2>&1 9>&- << 'HOST'
set -euo pipefail
partition=$(findmnt --noheadings --output SOURCE --mountpoint /var/lib/etcd | tail -n 1) || exit 0
[ "$(realpath -m "$partition")" = "$(realpath -m "$(lsblk --list --noheadings --paths --output NAME /dev/disk/by-id/virtio-etcd | sed -n 2p)")" ] || exit 0
has_room() { (($(blockdev --getsize64 /dev/disk/by-id/virtio-etcd) - $(blockdev --getsize64 "$partition") > 64 * 2 ** 20)); }
until has_room || ((SECONDS >= $1)); do sleep 1; done
if has_room; then
  # It warns about the very mismatch that it corrects.
  errors=$(sfdisk --quiet --no-reread --no-tell-kernel --relocate gpt-bak-std /dev/disk/by-id/virtio-etcd 2>&1) || { echo "$errors" && exit 1; }
  echo ', +' | sfdisk --quiet --no-reread --no-tell-kernel --wipe never --wipe-partitions never -N 1 /dev/disk/by-id/virtio-etcd
  partx --update --nr 1 /dev/disk/by-id/virtio-etcd
fi
before=$(stat -f -c %b /var/lib/etcd)
xfs_growfs /var/lib/etcd > /dev/null
if [ "$(stat -f -c %b /var/lib/etcd)" != "$before" ]; then
  echo "/var/lib/etcd has grown to $(df -h --output=size /var/lib/etcd | tail -n 1 | tr -d ' ')"
fi
HOST
  ) || status=$?
  if [ "$status" = 0 ]; then
    [ -z "$output" ] || echo "$hosts: $output"
  elif [[ $1 != 0 || ($status != 255 && $status != 124 && $output != *sudo:*) ]]; then
    fail "the filesystem on the etcd disk of $hosts cannot be grown: $(ssh_reason "$status" "$output" "$at"). Fix the cause, and run this again${reach[0]:+ without KVORUM_REACH}"
  fi
}

# replace_machine: recreates the machine of the host `$replace`. An empty ignore_changes would not override the original.
replace_machine() {
  local has_changes changes name=${replace//-/_} free='{"lifecycle": {"prevent_destroy": false, "ignore_changes": ["labels"]}}' disk=''
  local options=("-replace=yandex_compute_instance.$name")
  if [ "$address" = - ]; then
    options+=("-target=yandex_compute_instance.$name")
  elif is_ready "$address"; then
    fail "$replace is still a working master. Follow the runbook: it removes the master from the cluster first, and says when to run this"
  else
    disk=", \"yandex_compute_disk\": {\"${name}_etcd\": $free}"
  fi
  planned=yes
  echo "{\"resource\": {\"yandex_compute_instance\": {\"$name\": $free}$disk}}" > "$folder/$id/$override"
  plan_stack "${options[@]}"
  read_plan
  # After the loss of all masters, the disk has the newest data.
  if [[ -n $is_lost && $address != *,* ]] && plans "$DELETION" yandex_compute_disk; then
    fail "the program has a change that would delete the etcd disk of $replace. Nothing was changed. Revert that change, and run this again"
  fi
  [ "$mode" = apply ] || return 0
  save_planned_machines
  # A machine that does not run is no part of a quorum.
  if [[ $address != - && -z $is_lost && -z $(describe_stopped "$replace") ]] && ! plans '"create"\]' yandex_compute_instance; then wait_for_others; fi
  apply_plan
  created=yes
  echo "$replace has a new machine.$([ -n "$is_lost" ] || echo ' Continue with the runbook')"
}

# --- workers, and the other stacks without a master

read -ra kubectl <<< "${KVORUM_KUBECTL:-kubectl}"

kube() { "${kubectl[@]}" --request-timeout=15s "$@" 9>&-; }
# cordon NODE: a node that is already cordoned keeps the owner of its cordon.
cordon() {
  kube patch node "$1" --field-manager=kvorum-drain --patch='{"spec":{"unschedulable":true}}' > /dev/null
}
# list_own_cordons: the nodes that `cordon` has cordoned, in any run. The API server records nothing for a node without
# managedFields, such as one from before Kubernetes 1.18. Its cordon counts as ours, or a run would leave such nodes cordoned.
list_own_cordons() {
  kube get nodes --field-selector=spec.unschedulable=true \
    -o 'jsonpath={range .items[*]}{.metadata.name} {.metadata.managedFields[*].manager} {"\n"}{end}' |
    sed -nE '/ kvorum-drain |^[^ ]+ +$/s/ .*//p'
}

# same_cluster: whether the current kubectl context has this cluster's CA.
same_cluster() {
  local known
  known=$("${kubectl[@]}" config view --minify --flatten -o 'jsonpath={.clusters[0].cluster.certificate-authority-data}') || return 1
  is_same_ca "$(< "$ca")" "$(base64 -d <<< "$known")"
}

apply_other_stack() {
  local has_changes changes stopping=''
  plan_stack
  save_planned_machines
  [ "$mode" = apply ] || return 0
  if [ -n "$has_changes" ]; then
    read_plan
    if plans '"create"\]' yandex_compute_instance; then created=yes; fi
    confirm_destruction "$(list_machines destroys)"
    if [[ -n $target_groups && $id = "${stacks[0]%% *}" ]]; then limit_targets; fi
    stopping=$(list_machines stops)
  fi
  if [ -n "$stopping" ] && can_drain "$stopping"; then
    stop_one_at_a_time "$stopping"
    plan_stack > /dev/null
  fi
  if [ -n "$has_changes" ]; then apply_plan; fi
  if grep -q '^yandex_compute_instance ' <<< "$resources" && same_cluster 2> /dev/null; then finish_earlier_stops "$hosts"; fi
}

# confirm_destruction HOSTS: prompts, unless --destroy or the program has named them.
confirm_destruction() {
  local name unconfirmed=()
  for name in $1; do
    [[ "${destroy//_/-} " = *" $name "* ]] || unconfirmed+=("$name")
  done
  [ ${#unconfirmed[@]} != 0 ] || return 0
  [ -t 0 ] || fail "this would destroy the machine of ${unconfirmed[*]}. If their nodes have left the cluster, confirm with:$(printf ' --destroy %s' "${unconfirmed[@]}")"
  echo "This destroys the machine of ${unconfirmed[*]}. Their nodes must have left the cluster."
  ask_to_type yes || fail 'nothing was destroyed'
}

# can_drain HOSTS: a single worker may also stop without kubectl. Several need it, because Terraform would stop them all at once.
can_drain() {
  local problem
  if ! command -v "${kubectl[0]}" > /dev/null; then
    problem="${kubectl[0]} is missing. Install it, or set KVORUM_KUBECTL"
  elif ! same_cluster; then
    problem='kubectl is not connected to this cluster. Switch to the context of this cluster'
  else
    return 0
  fi
  [[ $1 != *' '*' ' ]] || fail "workers are drained, and stop one at a time, but $problem"
  echo "warning: $1stops without a drain: $problem" >&2
  return 1
}

# stop_one_at_a_time HOSTS
stop_one_at_a_time() {
  local host has_node others
  for host in $1; do
    others=" $hosts "
    others=${others/ $host / }
    wait_for_workers "$others"
    # The Pods of this host need the other nodes.
    finish_earlier_stops "$others"
    has_node=$(kube get node "$host" --ignore-not-found -o name) || fail "kubectl does not answer, so $host cannot be drained"
    # Pods on a stopped machine would never finish their eviction.
    if [[ -n $has_node && -z $(describe_stopped "$host") ]]; then drain "$host"; fi
    plan_stack -target="yandex_compute_instance.${host//-/_}" > /dev/null
    echo "$host changes"
    apply_plan 1
    if [ -n "$has_node" ]; then put_back "$host"; fi
  done
}

# find_unready_node HOST...: prints the first one whose node is not Ready. Hosts without a node are skipped.
find_unready_node() {
  local nodes host
  nodes=$(kube get nodes -o 'jsonpath={range .items[*]}{.metadata.name}={.status.conditions[?(@.type=="Ready")].status} {end}') || return 1
  for host; do
    case " $nodes" in
      *" $host=True "*) ;;
      *" $host="*) echo "$host" && return ;;
    esac
  done
}

# are_nodes_ready HOST...: if not, sets `missing` to what the script waits for.
are_nodes_ready() {
  missing=$(find_unready_node "$@") || missing='kubectl, which does not answer'
  [ -z "$missing" ]
}

# wait_for_workers HOSTS
wait_for_workers() {
  local missing names
  read -ra names <<< "$1"
  are_nodes_ready ${names[@]+"${names[@]}"} && return
  reject_stopped "$1" 'workers change one at a time, while all others are Ready'
  echo "waiting for $missing: workers change one at a time, while all others are Ready"
  with_progress 'all workers to be Ready' poll are_nodes_ready ${names[@]+"${names[@]}"} ||
    fail "timed out after $limit s waiting for $missing. Check it, and run this again"
}

# drain HOST
drain() {
  cordon "$1" || fail "kubectl does not answer, so $1 cannot be drained"
  echo "draining $1"
  with_progress "the drain of $1" kube drain "$1" --ignore-daemonsets --delete-emptydir-data "--timeout=$((limit > 0 ? limit : 1))s" && return
  uncordon "$1"
  fail "$1 cannot be drained, so its machine was not stopped. Fix the cause above, and run this again"
}

# uncordon HOST: leaves a cordon of the operator in place.
uncordon() {
  local own
  own=$(list_own_cordons) || return 1
  if grep -qxF -- "$1" <<< "$own"; then kube uncordon "$1"; fi
}

read_heartbeat() { kube --namespace kube-node-lease get lease "$1" -o 'jsonpath={.spec.renewTime}' 2> /dev/null; }

# is_back HOST: a node is still Ready for a while after its machine has stopped, so its kubelet must also have renewed the lease.
is_back() {
  local now
  now=$(read_heartbeat "$1") || return 1
  first_heartbeat=${first_heartbeat:-$now}
  [ "$now" != "$first_heartbeat" ] && are_nodes_ready "$1"
}

# put_back HOST: waits for the node of a machine that has started, and uncordons it.
put_back() {
  local first_heartbeat='' missing
  echo "waiting until $1 is Ready"
  with_progress "$1 to be Ready" poll is_back "$1" || fail "timed out after $limit s waiting for $1. Check it, and run this again"
  uncordon "$1" || fail "$1 cannot be uncordoned. Run this again"
}

# finish_earlier_stops HOSTS: a run that has failed or was killed may have left a node cordoned.
finish_earlier_stops() {
  local host own
  own=$(list_own_cordons 2> /dev/null) || return 0
  for host in $own; do
    [[ " $1 " = *" $host "* ]] || continue
    reject_stopped "$host" "an earlier run has drained $host"
    put_back "$host"
  done
}

# --- the targets of load balancers
#
# A target is the interface of a machine, but the groups are in the first stack, which is applied before the machines are created.
# So a group gets only the targets that exist, and is completed after the last stack.

# One line for each group: its address in the state, that of its load balancer, and the addresses of its targets.
target_groups='yandex_lb_target_group.prod_api yandex_lb_network_load_balancer.prod_api 10.10.0.10 10.10.128.11 10.10.192.12'

# list_interfaces: prints the address and the subnet of each machine that the current stack has in the cloud.
list_interfaces() {
  has_machine "$id" || return 0
  refresh_stack
  sed -n '/"status":"deleting"/!s/^yandex_compute_instance .*"ip_address":"\([^"]*\)".*"subnet_id":"\([^"]*\)".*/\1 \2/p' <<< "$resources"
}

# limit_targets OPTION...: if `changes` changes a group, plans the first stack again with these options, and without the missing targets.
limit_targets() {
  local changed interfaces group balancer addresses targets overrides=''
  changed=$(list_changes '"(create|update)"' | cut -d '"' -f 1 | grep -xF "$(cut -d ' ' -f 1 <<< "$target_groups")") || return 0
  interfaces=$(in_each_stack list_interfaces "${stacks[@]:1}") || exit
  while read -r group balancer addresses; do
    grep -qxF "$group" <<< "$changed" || continue
    targets=$(awk -v wanted=" $addresses " '
      index(wanted, " " $1 " ") { printf "%s{\"address\": \"%s\", \"subnet_id\": \"%s\"}", count++ ? ", " : "", $1, $2 }' <<< "$interfaces")
    if [ -n "$targets" ]; then
      add_override "$group" "{\"target\": [$targets]}"
    elif grep -q "^${group/./ } " <<< "$resources"; then
      add_override "$group" '{"lifecycle": {"ignore_changes": ["target"]}}'
    else
      add_override "$group" '{"count": 0}'
      add_override "$balancer" '{"dynamic": {"attached_target_group": {"for_each": [], "content": {}}}}'
      echo "$group is created after its machines."
    fi
  done <<< "$target_groups"
  echo "{\"resource\": [$overrides]}" > "$folder/$id/$override"
  plan_stack "$@" > /dev/null
  read_plan
}

# add_override ADDRESS JSON: adds to `overrides`.
add_override() { overrides+="${overrides:+, }{\"${1%%.*}\": {\"${1#*.}\": $2}}"; }

# update_targets: applies the load balancers of the first stack, and nothing else.
update_targets() {
  local has_changes changes own options
  own=$(cut -d ' ' -f 1,2 <<< "$target_groups" | tr ' ' '\n')
  read -ra options <<< "-target=${own//$'\n'/ -target=}"
  prepare_stack
  recover_stack
  plan_stack "${options[@]}" > /dev/null
  [ -n "$has_changes" ] || return 0
  read_plan
  if list_changes '"(create|update|delete)"' | cut -d '"' -f 1 | grep -vxF "$own" > /dev/null; then
    fail "the load balancers cannot get their targets, because $id has other changes. Run: $0 --only $id"
  fi
  save_planned_machines
  limit_targets "${options[@]}"
  plans '"(create|update)"' || return 0
  echo "== $id: the targets of the load balancers"
  apply_plan
}

# complete_targets: runs after the selected stacks. `kvorum apply` selects one at a time, and always ends with the last one.
complete_targets() {
  [[ -n $target_groups && $mode = apply ]] || return 0
  if [ -n "$replace" ]; then
    # The cloud may have dropped the target with the old machine. Running this again would replace the new one.
    planned=yes
    (in_each_stack update_targets "${stacks[0]}") || echo "warning: $replace may be missing from its load balancer. Run: $0 --only ${stacks[0]%% *}" >&2
  elif [[ ${selected[-1]} = "${stacks[-1]}" || ($created = yes && -z ${KVORUM_RUN_FOLDER-}) ]]; then
    in_each_stack update_targets "${stacks[0]}"
  fi
}

# --- Ignition configs

is_node_ready() {
  [ "$(kube get nodes "$1" -o 'jsonpath={.status.conditions[?(@.type=="Ready")].status}' 2> /dev/null)" = True ]
}

# wait_for_join HOST: until its node is Ready. It has read its config by then.
wait_for_join() {
  with_progress "the node $1 to be Ready" poll is_node_ready "$1" || fail "the node $1 was not Ready for $limit s, so its config is not erased. See BOOT.md"
}

# erase_configs: removes the user data from the machines of the current stack. The stacks ignore it, so no later apply restores it.
erase_configs() {
  local host names=() targets=() machines='' status=0 changes found
  for host in $hosts; do
    [ -z "$only" ] || [ "$only" = "$id" ] || [ "$only" = "$host" ] || continue
    names+=("$host") targets+=("-target=$machine_type.${host//-/_}") machines+="${machines:+, }\"${host//-/_}\": $without_config"
  done
  [ -n "$machines" ] || return 0
  if [ "$mode" = apply ]; then recover_stack; fi
  make_plan "$id" "${targets[@]}" > /dev/null || fail "$id differs from the program, or its plan failed. Run apply.sh first"
  echo "{\"resource\": {\"$machine_type\": {$machines}}}" > "$folder/$id/$override"
  make_plan "$id" "${targets[@]}" > /dev/null || status=$?
  case $status/$mode in
    0/*) echo "${names[*]}: no config in the metadata" ;;
    2/plan) echo "${names[*]}: a config would be erased" ;;
    2/apply)
      read_plan
      found=$(list_machines stops)$(list_machines destroys)
      [ -z "$found" ] || fail "the plan of $id does more than erase configs: it stops or destroys ${found% }"
      if [ "$address" != - ]; then
        wait_for "$address" "the config of ${names[*]} is erased only after it has joined"
      else
        same_cluster || fail 'kubectl is not connected to this cluster, so it cannot check that the workers have joined. Set KVORUM_KUBECTL'
        for host in "${names[@]}"; do wait_for_join "$host"; done
      fi
      apply_plan 1 > /dev/null
      echo "${names[*]}: config erased"
      ;;
    *) fail "the plan of $id failed" ;;
  esac
  clean_up
  planned=
}

# --- destroying the cluster

# Like user_resources, for the cluster's resources that have prevent_destroy.
protected_resources='prod-master-0 yandex_compute_disk.master_0_etcd
prod-master-0 yandex_compute_instance.master_0
prod-master-1 yandex_compute_disk.master_1_etcd
prod-master-1 yandex_compute_instance.master_1
prod-master-2 yandex_compute_disk.master_2_etcd
prod-master-2 yandex_compute_instance.master_2
prod-workers yandex_compute_instance.worker_0
prod-workers yandex_compute_instance.worker_1
prod-workers yandex_compute_instance.worker_2'

# read_own_resources: sets `own` to the addresses of the cluster's resources in the state of the current stack.
read_own_resources() {
  local all
  own=''
  resources=$(read_state "$id") || fail "the state of $id cannot be read"
  [[ $resources = *[![:space:]]* ]] || return 0
  all=$(in_stack "$id" state list) || fail "the state of $id cannot be read"
  own=$(awk -v others=" $(list_addresses "$user_resources" | tr '\n' ' ')" '
    { resource = $0; sub(/\[.*/, "", resource) }
    !/^(data|module)\./ && !index(others, " " resource " ")' <<< "$all")
}

list_stack() {
  local own count
  read_own_resources
  list_saved_machines | awk -v own=" ${own//$'\n'/ } " '
    { name = $2; gsub(/-/, "_", name) }
    index(own, " yandex_compute_instance." name " ") { print $2 " (" $3 ")\tthe machine, and all data on its disks" }'
  count=$(grep -v '^yandex_compute_instance\.' <<< "$own" | grep -c .) || true
  case $count in
    0) ;;
    1) printf 'the stack %s\t%s\n' "$id" "$(grep -v '^yandex_compute_instance\.' <<< "$own")" ;;
    *) printf 'the stack %s\t%s resources\n' "$id" "$count" ;;
  esac
  list_addresses "$user_resources" | sed "s/.*/stay  &, which the program adds to the stack $id/"
}

list_cluster() {
  refresh_all
  in_each_stack list_stack "${stacks[@]}"
}

# lift_protection: an override must name only resources that the stack has.
lift_protection() {
  planned=yes
  list_addresses "$protected_resources" | awk -F . '
    { printf "%s{\"%s\": {\"%s\": {\"lifecycle\": {\"prevent_destroy\": false}}}}", NR == 1 ? "{\"resource\": [" : ", ", $1, $2 }
    END { print NR ? "]}" : "{}" }' > "$folder/$id/$override"
}

# plan_destruction: plans to destroy the cluster's resources in the current stack. Sets `own`, which is empty if there are none.
plan_destruction() {
  local has_changes changes resource targets=()
  read_own_resources
  [ -n "$own" ] || return 0
  if [ -n "$(list_addresses "$user_resources")$(in_stack "$id" state list | grep '^module\.')" ]; then
    while read -r resource; do targets+=("-target=$resource"); done <<< "$own"
  fi
  lift_protection
  plan_stack -destroy ${targets[@]+"${targets[@]}"} > /dev/null
  read_plan
  # Terraform also destroys whatever depends on a target.
  resource=$(list_changes "$DELETION" | cut -d '"' -f 1 | grep -v '^data\.' | grep -vxF "$own" | head -n 1) || true
  [ -z "$resource" ] || fail "$resource is not the cluster's, but depends on its resources in $id. Nothing was destroyed. Remove it from the program, and apply that first"
}

check_destruction() {
  local own
  plan_destruction
}

destroy_stack() {
  local own
  recover_stack
  plan_destruction
  if [ -z "$own" ]; then save_machines && return; fi
  echo "== $id"
  apply_plan
}

destroy_cluster() {
  local row reversed=()
  in_each_stack prepare_stack "${stacks[@]}"
  if [ -n "$user_resources" ]; then in_each_stack check_destruction "${stacks[@]}"; fi
  for row in "${stacks[@]}"; do reversed=("$row" ${reversed[@]+"${reversed[@]}"}); done
  in_each_stack destroy_stack "${reversed[@]}"
}

# --- the run

parse_arguments() {
  local modes=''
  while [ $# -gt 0 ]; do
    case $1 in --plan | --refresh | --check | --open-access | --list-* | --is-ready | --destroy-cluster) modes+=" $1" ;; esac
    case $1 in
      --plan | --refresh | --check | --open-access | --list-masters | --list-resources) mode=${1#--} ;;
      --erase-configs) erase=yes ;;
      --lost) is_lost=yes ;;
      --only | --import | --replace | --destroy | --is-ready | --destroy-cluster)
        [ $# -gt 1 ] || fail "$1 needs a name"
        case $1 in
          --only) only=$2 ;;
          --import) imports=$2 only=$2 ;;
          --is-ready) mode='is-ready' only=$2 ;;
          --replace) replace=$2 only=$2 ;;
          --destroy) destroy="$destroy $2" ;;
          --destroy-cluster)
            [ "$2" = "$cluster" ] || fail "this script is for the cluster $cluster, not for $2"
            mode='destroy-cluster'
            ;;
        esac
        shift
        ;;
      -h | --help) sed -n '2,/^set /s/^# \{0,1\}//p' "$0" && exit ;;
      *) fail "there is no option $1. --help lists the options" ;;
    esac
    shift
  done
  [ -z "$erase" ] || [ -z "$replace$destroy" ] || fail '--erase-configs cannot be combined with --replace or --destroy'
  [ -z "$is_lost" ] || [ -n "$replace" ] || fail '--lost needs --replace'
  [[ -z $imports || -z $modes$replace$erase ]] || fail '--import cannot be combined with other options'
  # Otherwise --plan --destroy-cluster would destroy it.
  if [[ $modes =~ --(refresh|check|open-access|list-resources|destroy-cluster) && "$modes$only$erase$destroy" != " ${BASH_REMATCH[0]}" ]]; then
    fail "${BASH_REMATCH[0]} is for the whole cluster, and cannot be combined with other options"
  fi
}

# select_stacks: sets `selected` to the lines of `stacks` that the arguments name.
select_stacks() {
  local row id hosts names
  selected=()
  for row in "${stacks[@]}"; do
    read -r id _ _ _ hosts <<< "$row"
    names="$id $hosts"
    # Only a host has a machine.
    [ -z "$replace" ] || names=$hosts
    if [[ " $names " = *" ${only:-$id} "* ]]; then selected+=("$row"); fi
  done
  [ ${#selected[@]} != 0 ] || fail "there is no stack and no host $only"
}

# in_each_stack FUNCTION ROW...: calls it with the variables of each stack.
in_each_stack() {
  local row id address replaceable name_pattern hosts
  for row in "${@:2}"; do
    read -r id address replaceable name_pattern hosts <<< "$row"
    "$1"
  done
}

list_master() { if [ "$address" != - ] && has_machine "$id"; then echo "$hosts"; fi; }
require_ready() { [ "$address" = - ] || is_ready "$address" || fail "the API server of $only is not ready${silence:+: $silence}"; }

apply_stack() {
  echo "== $id"
  if [ "$mode" = apply ]; then recover_stack; elif ! can_show_plan; then return 0; fi
  destroy="$destroy $replaceable"
  if [ -n "$replace" ]; then
    replace_machine
  elif [ "$address" != - ]; then
    apply_master
  else
    apply_other_stack
  fi
  clean_up
  planned=
}

apply_selected() {
  # All states are checked before the first one is changed.
  in_each_stack prepare_stack "${selected[@]}"
  lock_masters
  if [ -n "$erase" ]; then
    in_each_stack erase_configs "${selected[@]}"
    return
  fi
  if [ "${selected[0]}" = "${stacks[0]}" ]; then require_other_stacks independent; fi
  in_each_stack apply_stack "${selected[@]}"
  # --import is for one stack.
  imports=''
  complete_targets
  # `kvorum apply` and the runbooks go on by themselves.
  [ -z "${KVORUM_RUN_FOLDER-}$is_lost" ] || return 0
  if [ "$created/$joins_at_boot" = yes/no ]; then echo "Next, once the machines answer on SSH: $here/hosts/apply.sh"; fi
  if [ "$created/$setup" = yes/ignition ]; then echo "The metadata of new machines contains cluster keys. Next: $0 --erase-configs"; fi
}

parse_arguments "$@"
if [ -n "$erase" ] && [ "$setup" = installer ]; then echo 'The user data has no cluster keys: there is nothing to erase.' && exit; fi
command -v "$tf" > /dev/null || fail "$tf is missing: install it, or name another program in TF"
[ -d "$folder" ] || fail "there are no stacks in $folder: synthesize the program, or name their folder in KVORUM_STACKS"
select_stacks
# The other modes change no resource, or destroy whatever the state has.
if [[ $mode =~ ^(apply|plan|check|open-access)$ ]]; then require_current_stacks; fi
read_logins "$here"
# shellcheck disable=SC2034 # routes.sh reads it
may_refresh_machines=''

# Every exit removes the plans. On a signal, bash first waits for Terraform, so that it never changes a master unattended.
trap '[ -z "$planned" ] || clean_up' EXIT
trap 'exit 129' HUP
trap 'exit 130' INT
trap 'exit 143' TERM
lock_stacks

case $mode in
  apply | plan) apply_selected ;;
  list-masters) in_each_stack list_master "${selected[@]}" ;;
  is-ready) in_each_stack require_ready "${selected[@]}" ;;
  refresh) refresh_all ;;
  check)
    refresh_all
    require_other_stacks independent
    mode=plan
    in_each_stack apply_stack "${stacks[0]}"
    ;;
  open-access) in_each_stack open_access "${stacks[0]}" ;;
  list-resources) list_cluster ;;
  destroy-cluster) destroy_cluster ;;
esac
