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
  # @stacks@
)
# Masters that are about to leave: the others change only while these are ready, too.
leaving='@leaving@'
# The program's other stacks that these depend on.
required_stacks=(@required_stacks@)
cluster=@cluster@
cloud_folder=@cloud_folder@
setup=@setup@
joins_at_boot=@joins_at_boot@
machine_type=@type@
without_config=@without_config@
here=$(cd "$(dirname "$0")" && pwd)
project=$here/@root@
folder=${KVORUM_STACKS:-${project}cdktf.out/stacks}
tf=${TF:-terraform}
ca=${KVORUM_CA:-$here/ca.crt}
limit=${KVORUM_LIMIT:-$((${KVORUM_WAIT:-0} > 900 ? KVORUM_WAIT : 900))}
only='' replace='' is_lost='' destroy='' erase='' imports='' created='' planned=''
mode=apply
words=$*

# @includes@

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
