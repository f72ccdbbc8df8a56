#!/usr/bin/env bash
# Applies the Terraform stacks of the cluster in order, one master at a time. It can be stopped, and run again.
#
#   apply.sh                  all stacks
#   apply.sh --plan           only shows what would change
#   apply.sh --only NAME      one stack, or that of one host
#   apply.sh --replace NAME   recreates the machine of one host, when a runbook asks for it; in another zone its disk, too
#   apply.sh --destroy NAME   lets it destroy this machine without a question, once for each
#   apply.sh --is-ready NAME  only checks that the API server of a master is ready
#   apply.sh --list-masters   only prints the masters that have a machine in the state
#   apply.sh --erase-configs  waits until the hosts have joined, and erases their Ignition configs from the metadata
#
#   TF              the program: terraform (default) or tofu
#   KVORUM_REACH    a command that runs another one where the masters can be reached, for example "ssh bastion"
#   KVORUM_CA       the certificate of the cluster's CA (default: ca.crt next to this script)
#   KVORUM_KUBECTL  the command that knows whether workers are Ready (default: kubectl)
#   KVORUM_LIMIT    how many seconds to wait for an API server or a node (default: 900)
#   KVORUM_STACKS   the folder of the stacks (default: cdktf.out/stacks of the program)
#
# A lock prevents concurrent runs, but only within one checkout. Always apply from the same place.
set -euo pipefail
# Plans and states hold the configs of the machines, with the keys of the cluster.
umask 077

# One stack per line: its folder, its master's address, the machine that may be destroyed, and its hosts. A moving master has two addresses.
stacks=(
  'prod-network - -'
  'prod-master-0 10.10.0.10 - master-0'
  'prod-master-1 10.10.128.11 - master-1'
  'prod-master-2 10.10.192.12 - master-2'
  'prod-workers - - worker-0 worker-1 worker-2'
)
# Masters that are about to leave: the others change only while these are ready, too.
leaving=''
setup=installer
joins_at_boot=no
machine_type=yandex_compute_instance
without_config='{"metadata":{"serial-port-enable":"0"},"lifecycle":{"ignore_changes":["metadata[\"serial-port-enable\"]","hostname","boot_disk[0].initialize_params[0].image_id","boot_disk[0].initialize_params[0].size","zone","network_interface[0].subnet_id","network_interface[0].ip_address"]}}'
here=$(cd "$(dirname "$0")" && pwd)
folder=${KVORUM_STACKS:-$here/../../cdktf.out/stacks}
tf=${TF:-terraform}
ca=${KVORUM_CA:-$here/ca.crt}
limit=${KVORUM_LIMIT:-$((${KVORUM_WAIT:-0} > 900 ? KVORUM_WAIT : 900))}
read -ra reach <<< "${KVORUM_REACH:-}"
read -ra kubectl <<< "${KVORUM_KUBECTL:-kubectl}"
only=
replace=
destroy=
mode=apply
erase=
created=
words=$*
plan=kvorum.tfplan
override=kvorum_override.tf.json
planned=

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

while [ $# -gt 0 ]; do
  case $1 in
    --plan) mode=plan ;;
    --list-masters) mode=masters ;;
    --erase-configs) erase=yes ;;
    --only | --replace | --destroy | --is-ready)
      [ $# -gt 1 ] || fail "$1 needs a name"
      case $1 in
        --only) only=$2 ;;
        --is-ready) mode=ready only=$2 ;;
        --replace) replace=$2 only=$2 ;;
        --destroy) destroy="$destroy $2" ;;
      esac
      shift
      ;;
    *) fail "there is no option $1; there are: --plan, --only NAME, --replace NAME, --destroy NAME, --is-ready NAME, --erase-configs, --list-masters" ;;
  esac
  shift
done
[ -z "$erase" ] || [ -z "$replace$destroy" ] || fail '--erase-configs cannot be combined with --replace or --destroy'
if [ -n "$erase" ] && [ "$setup" = installer ]; then echo 'The user data has no cluster keys: there is nothing to erase.' && exit; fi
command -v "$tf" > /dev/null || fail "$tf is missing: install it, or name another program in TF"
[ -d "$folder" ] || fail "there are no stacks in $folder: synthesize the program, or name their folder in KVORUM_STACKS"

# clean_up: removes plans, which contain keys, and overrides, which allow destroying a machine.
clean_up() {
  local row
  for row in "${stacks[@]}"; do rm -f "$folder/${row%% *}/$plan" "$folder/${row%% *}/$override"; done
}

# Every exit removes the plans. On a signal, bash first waits for Terraform, so that it never changes a master unattended.
trap '[ -z "$planned" ] || clean_up' EXIT
trap 'exit 129' HUP
trap 'exit 130' INT
trap 'exit 143' TERM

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
  "$tf" -chdir="$folder/$id" "$@"
}

init_stack() { in_stack "$1" init -input=false -no-color > /dev/null; }

# is_ready ADDRESS: whether the API server there is ready, and has a certificate from this cluster's CA.
is_ready() {
  local one
  [ -r "$ca" ] || fail "$(show_path "$ca") is missing: name the certificate of the cluster's CA in KVORUM_CA"
  for one in ${1//,/ }; do
    # The CA is piped, because KVORUM_REACH may run curl elsewhere. A persistent SSH connection must not inherit the lock.
    if "${reach[@]}" curl --silent --fail --output /dev/null --max-time 5 --cacert /dev/stdin "https://$one:6443/readyz" < "$ca" 9>&-; then
      return
    fi
  done
  return 1
}

# poll COMMAND...: repeats the command until it succeeds. Fails when the time limit is reached.
poll() {
  local end=$((SECONDS + limit))
  until "$@"; do
    [ "$SECONDS" -lt "$end" ] || return 1
    sleep 2
  done
}

# wait_for ADDRESS WHY: sets waited when it was not ready at once.
wait_for() {
  local url=https://${1//,/ or }:6443/readyz
  is_ready "$1" && return
  waited=yes
  echo "waiting for $url: $2"
  with_progress "$url" poll is_ready "$1" || fail "$url was not ready for $limit s: $2. Check the host, and run this again"
}

# has_machine ID: whether the stack's state has a machine. Exits if the state cannot be read.
has_machine() {
  local state
  # In a new checkout, the backend must be initialized first.
  if ! state=$(in_stack "$1" state pull 2> /dev/null); then
    init_stack "$1" || fail "$1 cannot be initialized, and it may have a master"
    state=$(in_stack "$1" state pull) || fail "the state of $1 cannot be read, and it may have a master"
  fi
  grep -q '"yandex_compute_instance"' <<< "$state"
}

# wait_for_others ID: before a master is changed, all others must be ready. Otherwise etcd could lose its quorum.
wait_for_others() {
  local row id address others=() waited=yes
  for row in "${stacks[@]}"; do
    read -r id address _ <<< "$row"
    if [ "$address" != - ] && [ "$id" != "$1" ] && has_machine "$id"; then others+=("$address"); fi
  done
  # One master may fail while the script waits for another, so repeat until a whole round needs no wait.
  while [ -n "$waited" ]; do
    waited=
    for address in $leaving; do
      wait_for "$address" "$1 changes only while it is ready. If it has left the cluster, run kvorum accept, and synthesize again"
    done
    for address in ${others[@]+"${others[@]}"}; do
      wait_for "$address" "$1 changes only while the other masters are ready"
    done
  done
}

# resource_changes ID: prints the planned changes, one per line. It skips the drift before them, which lists resources that were
# deleted outside of Terraform. Fails if the plan is not a JSON object.
resource_changes() {
  in_stack "$1" show -json "$plan" | grep '^{.*}$' | sed -n 's/.*"resource_changes":\[//p' | sed 's/{"address":"/\
/g'
}

# destroys ID: whether the plan of a stack destroys something.
destroys() {
  local changes
  # A plan that cannot be read may destroy anything.
  changes=$(resource_changes "$1") || fail "the plan of $1 cannot be read"
  grep -Eq '"change":\{"actions":\[("delete"|"create","delete")' <<< "$changes"
}

# creates ID: whether the plan of a stack creates a machine that does not exist.
creates() {
  local changes
  changes=$(resource_changes "$1") || fail "the plan of $1 cannot be read"
  grep -Eq '^yandex_compute_instance\..*"change":\{"actions":\["create"\]' <<< "$changes"
}

# machines ID: prints a line such as `stops worker_0` for each machine that the plan stops or destroys.
machines() {
  resource_changes "$1" | awk -v type='yandex_compute_instance.' '
    index($0, type) != 1 { next }
    {
      name = substr($0, length(type) + 1)
      name = substr(name, 1, index(name, "\"") - 1)
      actions = substr($0, index($0, "\"change\":{\"actions\":[") + 21)
      actions = substr(actions, 1, index(actions, "]"))
      if (index(actions, "\"delete\"")) print "destroys " name
      if (actions != "\"update\"]") next
      values = gsub(/"preemptible":true/, "") % 2
      while (match($0, /"platform_id":"[^"]*"|"resources":\[[^]]*"cores":[^]]*]/)) {
        value = NR substr($0, RSTART, RLENGTH)
        if (!(value in seen)) values++
        seen[value] = 1
        $0 = substr($0, RSTART + RLENGTH)
      }
      if (values > 2) print "stops " name
    }'
}

# confirm_destruction MACHINE...: prompts, unless --destroy or the program has named them.
confirm_destruction() {
  local name
  for name; do
    case "${destroy//-/_} " in *" $name "*) ;; *) set -- "$@" "${name//_/-}" ;; esac
    shift
  done
  [ $# -gt 0 ] || return 0
  [ -t 0 ] || fail "this would destroy the machine of $*. If their nodes have left the cluster, confirm with:$(printf ' --destroy %s' "$@")"
  echo "This destroys the machine of $*. Their nodes must have left the cluster."
  ask_to_type yes || fail 'nothing was destroyed'
}

# find_unready_node HOST...: prints the first one whose node is not Ready. Hosts without a node are skipped.
find_unready_node() {
  local nodes host
  nodes=$("${kubectl[@]}" --request-timeout=15s get nodes \
    -o 'jsonpath={range .items[*]}{.metadata.name}={.status.conditions[?(@.type=="Ready")].status} {end}' 9>&-) || return 1
  for host; do
    case " $nodes" in
      *" $host=True "*) ;;
      *" $host="*) echo "$host" && return ;;
    esac
  done
}

# are_nodes_ready HOST...: if not, sets `host` to what is missing.
are_nodes_ready() {
  host=$(find_unready_node "$@") || host='kubectl, which does not answer'
  [ -z "$host" ]
}

# wait_for_nodes HOST...
wait_for_nodes() {
  local host
  are_nodes_ready "$@" && return
  echo "waiting for $host: workers change one at a time, while all others are Ready"
  with_progress 'all workers to be Ready' poll are_nodes_ready "$@" || fail "timed out after $limit s waiting for $host. Check it, and run this again"
}

# same_cluster: whether the current kubectl context has this cluster's CA.
same_cluster() {
  local known
  known=$("${kubectl[@]}" config view --minify --flatten -o 'jsonpath={.clusters[0].cluster.certificate-authority-data}') || return 1
  [ "$(tr -d '[:space:]' < "$ca" | cksum)" = "$(base64 -d <<< "$known" | tr -d '[:space:]' | cksum)" ]
}

# make_plan ID OPTION...: returns 0 if there is nothing to do, and 2 if there are changes.
make_plan() {
  local id=$1
  shift
  planned=yes
  in_stack "$id" plan -input=false -no-color -detailed-exitcode -out="$plan" "$@"
}

# apply_plan ID [PARALLELISM]
apply_plan() {
  in_stack "$1" apply -input=false -no-color -parallelism="${2:-10}" "$plan"
  rm -f "$folder/$1/$plan"
}

# apply_one_at_a_time ID HOSTS MACHINE...: Terraform would stop all these workers, and their Pods, at once.
apply_one_at_a_time() {
  local id=$1 hosts name
  read -ra hosts <<< "$2"
  shift 2
  command -v "${kubectl[0]}" > /dev/null || fail "${kubectl[0]} is missing. It is needed to check that a worker is Ready before the next one stops. Set KVORUM_KUBECTL"
  same_cluster || fail "kubectl is not connected to this cluster, so it cannot check that workers are Ready. Switch to the context of this cluster"
  for name; do
    wait_for_nodes "${hosts[@]}"
    make_plan "$id" -target="yandex_compute_instance.$name" > /dev/null || [ $? = 2 ] || fail "the plan of $name failed"
    echo "${name//_/-} changes"
    apply_plan "$id" 1
  done
  wait_for_nodes "${hosts[@]}"
}

# allow_replacement ID ADDRESS: lets this run recreate a machine and, if needed, its disk. An empty ignore_changes would not override the original.
allow_replacement() {
  local name=${replace//-/_} free='{"lifecycle": {"prevent_destroy": false, "ignore_changes": ["labels"]}}' disk=
  [ "$2" = - ] || disk=", \"yandex_compute_disk\": {\"${name}_etcd\": $free}"
  planned=yes
  echo "{\"resource\": {\"yandex_compute_instance\": {\"$name\": $free}$disk}}" > "$folder/$1/$override"
}

# replace_machine ID ADDRESS
replace_machine() {
  local id=$1 address=$2 name=yandex_compute_instance.${replace//-/_} options
  if [ "$address" != - ] && is_ready "$address"; then
    fail "$replace is still a working master. Follow the runbook: it removes the master from the cluster first, and says when to run this"
  fi
  options=("-replace=$name")
  [ "$address" != - ] || options+=("-target=$name")
  allow_replacement "$id" "$address"
  make_plan "$id" "${options[@]}" || [ $? = 2 ] || fail "the plan of $id failed"
  [ "$mode" = apply ] || return 0
  [ "$address" = - ] || wait_for_others "$id"
  apply_plan "$id"
  created=yes
  echo "$replace has a new machine. Continue with the runbook"
}

is_node_ready() {
  [ "$("${kubectl[@]}" --request-timeout=15s get nodes "$1" \
    -o 'jsonpath={.status.conditions[?(@.type=="Ready")].status}' 2> /dev/null 9>&-)" = True ]
}

# wait_for_join HOST: until its node is Ready. It has read its config by then.
wait_for_join() {
  with_progress "the node $1 to be Ready" poll is_node_ready "$1" || fail "the node $1 was not Ready for $limit s, so its config is not erased. See BOOT.md"
}

# erase_configs ID ADDRESS HOST...: removes the user data from machines. The stacks ignore it, so no later apply restores it.
erase_configs() {
  local id=$1 address=$2 host hosts=() targets=() machines='' status=0 found
  for host in "${@:3}"; do
    [ -z "$only" ] || [ "$only" = "$id" ] || [ "$only" = "$host" ] || continue
    hosts+=("$host") targets+=("-target=$machine_type.${host//-/_}") machines+="${machines:+, }\"${host//-/_}\": $without_config"
  done
  [ -n "$machines" ] || return 0
  with_progress "$tf init" init_stack "$id"
  make_plan "$id" "${targets[@]}" > /dev/null || fail "$id differs from the program, or its plan failed. Run apply.sh first"
  echo "{\"resource\": {\"$machine_type\": {$machines}}}" > "$folder/$id/$override"
  make_plan "$id" "${targets[@]}" > /dev/null || status=$?
  case $status/$mode in
    0/*) echo "${hosts[*]}: no config in the metadata" ;;
    2/plan) echo "${hosts[*]}: a config would be erased" ;;
    2/apply)
      found=$(machines "$id") || fail "the plan of $id cannot be read"
      [ -z "$found" ] || fail "the plan of $id does more than erase configs: it $found"
      if [ "$address" != - ]; then
        wait_for "$address" "the config of ${hosts[*]} is erased only after it has joined"
      else
        same_cluster || fail 'kubectl is not connected to this cluster, so it cannot check that the workers have joined. Set KVORUM_KUBECTL'
        for host in "${hosts[@]}"; do wait_for_join "$host"; done
      fi
      apply_plan "$id" 1 > /dev/null
      echo "${hosts[*]}: config erased"
      ;;
    *) fail "the plan of $id failed" ;;
  esac
  clean_up
  planned=
}

# apply_stack ID ADDRESS REPLACEABLE_MACHINE HOST...
apply_stack() {
  local id=$1 address=$2 replaceable=$3 status=0 found destroyed stopping gate=$2 awaited=$2
  destroy="$destroy $replaceable"
  shift 3
  echo "== $id"
  with_progress "$tf init" init_stack "$id"
  if [ -n "$replace" ]; then
    replace_machine "$id" "$address"
    clean_up
    return
  fi
  make_plan "$id" || status=$?
  # A machine that waits for hosts/apply.sh has no API server, and creating one does not affect etcd.
  if [ "$status$mode" = 2apply ] && creates "$id"; then
    created=yes
    [ "$joins_at_boot" = yes ] || gate=-
  fi
  if [ "$joins_at_boot" = no ]; then
    [ "$status$mode" = 2apply ] && [ "$gate" != - ] && is_ready "$address" || awaited=-
  fi
  case $status in
    0) [ "$awaited" = - ] || [ "$mode" = plan ] || wait_for "$address" "$id has not changed, and is not ready" ;;
    2)
      if [ "$address" != - ] && [ "$replaceable" = - ] && destroys "$id"; then
        fail "the plan of $id destroys a resource of a master. If that is intended, name the host in \`replacing\` in the program"
      fi
      if [ "$mode" = apply ]; then
        if [ "$address" = - ]; then
          found=$(machines "$id") || fail "the plan of $id cannot be read"
          read -ra destroyed <<< "$(sed -n 's/^destroys //p' <<< "$found" | tr '\n' ' ')"
          confirm_destruction ${destroyed[@]+"${destroyed[@]}"}
          read -ra stopping <<< "$(sed -n 's/^stops //p' <<< "$found" | tr '\n' ' ')"
          if [ "${#stopping[@]}" -gt 1 ]; then
            apply_one_at_a_time "$id" "$*" "${stopping[@]}"
            make_plan "$id" > /dev/null || [ $? = 2 ] || fail "the plan of $id failed"
          fi
        elif [ "$gate" != - ]; then
          wait_for_others "$id"
        fi
        apply_plan "$id"
        [ "$awaited" = - ] || wait_for "$address" "$id was applied"
      fi
      ;;
    *) fail "the plan of $id failed" ;;
  esac
  clean_up
  planned=
}

lock_stacks

found=
for row in "${stacks[@]}"; do
  read -r id address replaceable hosts <<< "$row"
  names="$id $hosts"
  # Only a host has a machine.
  [ -z "$replace" ] || names=$hosts
  case " $names " in
    *" ${only:-$id} "*) ;;
    *) continue ;;
  esac
  found=yes
  if [ "$mode" = masters ]; then
    if [ "$address" != - ] && has_machine "$id"; then echo "$hosts"; fi
    continue
  fi
  if [ "$mode" = ready ]; then
    [ "$address" = - ] || is_ready "$address" || fail "the API server of $only is not ready"
    continue
  fi
  read -ra stack_hosts <<< "$hosts"
  set -- ${stack_hosts[@]+"${stack_hosts[@]}"}
  if [ -n "$erase" ]; then erase_configs "$id" "$address" "$@"; else apply_stack "$id" "$address" "$replaceable" "$@"; fi
done
[ -n "$found" ] || fail "there is no stack and no host $only"
if [ "$created/$joins_at_boot" = yes/no ]; then echo "Next, once the machines answer on SSH: $here/hosts/apply.sh"; fi
if [ "$created/$setup" = yes/ignition ]; then echo "The metadata of new machines contains cluster keys. Next: $0 --erase-configs"; fi
