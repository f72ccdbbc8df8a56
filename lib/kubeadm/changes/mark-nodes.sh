#!/usr/bin/env bash
# Gives the Nodes the labels and taints of the program, with kubectl. Written by kvorum: change the program.
#
#   mark-nodes.sh [--overwrite NODE]... [--list-changes]
#
#   --overwrite NODE   allows a first delivery to a Node that lacks what the lock has, perhaps because it was edited by hand
#   --list-changes     changes nothing, and prints what differs
#
# It removes only what it or the lock has recorded. It can be interrupted and run again. KVORUM_KUBECTL replaces kubectl.
# Exit codes: 0 done, except for the Nodes in warnings; 1 failed; 64 invalid arguments.
set -euo pipefail -o noglob

# The marks that this script has set on a Node, or was about to set.
readonly ANNOTATION=kvorum.io/labels-and-taints
declare identity restored_labels
declare -A address=() wanted=() accepted=() undelivered=() found=() batches=()
hosts=() overwritten=' ' only_list=false

# @functions@

# add_host NAME ADDRESS WANTED ACCEPTED UNDELIVERED: ACCEPTED is in the lock, and an earlier release may have skipped UNDELIVERED.
add_host() { hosts+=("$1") && address[$1]=$2 wanted[$1]=$3 accepted[$1]=$4 undelivered[$1]=$5; }

# @config@

# shellcheck disable=SC2086 # the variable may have arguments
kubectl() { command ${KVORUM_KUBECTL:-kubectl} "$@"; }

parse_arguments() {
  while [ $# != 0 ]; do
    case $1 in
      --list-changes) only_list=true ;;
      --overwrite)
        [[ -n ${2:-} && " ${hosts[*]} " = *" $2 "* ]] || reject "--overwrite needs one of: ${hosts[*]}"
        overwritten+="$2 " && shift
        ;;
      -h | --help) sed -n '2,/^set /s/^# \{0,1\}//p' "$0" && exit ;;
      *) reject "unknown argument $1: see --help" ;;
    esac
    shift
  done
}

check_identity() {
  local live
  [ -n "$identity" ] || return 0
  live=$(kubectl get namespace kube-system --output 'jsonpath={.metadata.uid}')
  [ "$live" = "$identity" ] || fail "kubectl leads to the cluster $live, but the lock has $identity. Choose another context"
}

# Addresses and annotations are free text, so they are quoted.
read_nodes() {
  local lines name rest
  local template='{{range .items}}{{.metadata.name}}|{{range .status.addresses}}{{printf "%q" .address}}{{end}}|'
  # shellcheck disable=SC2016 # variables of the template
  template+='{{range $key, $value := .metadata.labels}}"{{$key}}":"{{$value}}",{{end}}|'
  template+='{{range .spec.taints}}{{.key}}={{or .value ""}}:{{.effect}} {{end}}|'
  template+="{{range \$key, \$value := .metadata.annotations}}{{if eq \$key \"$ANNOTATION\"}}"'{{printf "%q" .}}{{end}}{{end}}{{"\n"}}{{end}}'
  lines=$(kubectl get nodes --output "go-template=$template")
  while IFS='|' read -r name rest; do [ -z "$name" ] || found[$name]=$rest; done <<< "$lines"
}

# skip HOST REASON
skip() { if $only_list; then printf 'unseen\t%s\t%s\n' "$1" "$2"; else echo "warning: $1 is skipped: $2" >&2; fi; }

# plan_node HOST: lists its changes, or adds it to the batch of the Nodes that need the same.
plan_node() {
  local addresses labels taints annotation owned changes mark kind=changed
  [ -n "${found[$1]:-}" ] || { skip "$1" 'it has no Node' && return; }
  IFS='|' read -r addresses labels taints annotation <<< "${found[$1]}"
  if [[ -n $addresses && -n ${address[$1]} && $addresses != *"\"${address[$1]}\""* ]]; then
    skip "$1" "its Node does not have the address ${address[$1]}" && return
  fi
  owned=${wanted[$1]}
  for mark in ${annotation//\"/} ${accepted[$1]}; do
    if [[ $mark =~ ^[[:alnum:]][[:alnum:]_./=:-]*$ && " $owned " != *" $mark "* ]]; then owned+=" $mark"; fi
  done
  changes=$(mark_changes "${wanted[$1]}" "$labels" "$taints" "$owned")
  for mark in $changes; do
    if [[ -z $annotation && " ${undelivered[$1]} " = *" $mark "* && $overwritten != *" $1 "* ]]; then kind=unsent; fi
  done
  if $only_list; then
    for mark in $changes; do printf '%s\t%s\t%s\n' "$kind" "$1" "$(describe_change "$mark")"; done
  elif [ "$kind" = unsent ]; then
    skip "$1" "its Node may have been edited by hand. To give it ${changes//$'\n'/ }, add --overwrite $1"
  elif [[ -n $changes || $annotation != "\"${wanted[$1]}\"" ]]; then
    batches["${changes//$'\n'/ }|$owned|${wanted[$1]}"]+=" $1"
  fi
}

describe_change() {
  local note='' key=${1%%=*}
  if [[ $1 = *:NoExecute ]]; then note=', which evicts the Pods that do not tolerate it'; fi
  if [[ $1 != *:* && " $restored_labels " = *" ${key%-} "* ]]; then
    note=' (change it in /var/lib/kubelet/kubeadm-flags.env too: the kubelet restores it when it starts)'
  fi
  case $1 in
    *:*-) echo "remove the taint ${1%-}" ;;
    *-) echo "remove the label ${1%-}$note" ;;
    *:*) echo "set the taint ${1/=:/:}$note" ;;
    *) echo "set the label $1$note" ;;
  esac
}

# The annotation gets the new marks before the Node does, and loses the old ones after it. So any later program can clean up.
change_batch() {
  local changes owned marks nodes
  IFS='|' read -r changes owned marks <<< "$1"
  read -ra nodes <<< "${batches[$1]}"
  kubectl annotate node "${nodes[@]}" --overwrite "$ANNOTATION=$owned" > /dev/null
  set_marks "$changes" "${nodes[@]}" > /dev/null
  [ "$owned" = "$marks" ] || kubectl annotate node "${nodes[@]}" --overwrite "$ANNOTATION=$marks" > /dev/null
  [ -z "$changes" ] || echo "${nodes[*]}: $changes"
}

parse_arguments "$@"
check_identity
read_nodes
for host in "${hosts[@]}"; do plan_node "$host"; done
for batch in "${!batches[@]}"; do change_batch "$batch"; done
