#!/usr/bin/env bash
# Checks that the installation has reached every host, and names those that it has not. It changes nothing.
#
#   check-nodes.sh             every planned host is a node
#   check-nodes.sh --masters   every master runs its control plane, and Deckhouse has nothing left to do there
#
#   KVORUM_KUBECTL   the kubectl command (default: kubectl)
#
# The exit code is 0 if that is true, and 1 otherwise.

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

# Each line of `hosts` is NAME ADDRESS, and then `instance` if Deckhouse sets the host up through a StaticInstance.
masters=(master-0 master-1 master-2)
hosts=('master-1 10.0.0.11 instance' 'master-2 10.0.0.12 instance' 'worker-0 10.0.0.20 instance' 'worker-1 10.0.0.21 instance')

check_hosts() {
  local nodes phases='' line name address kind phase
  nodes=$(kube get nodes -o 'jsonpath={range .items[*]} {.metadata.name} {.status.addresses[*].address}{end}')
  if [[ ${hosts[*]} = *' instance'* ]]; then
    phases=$(kube get staticinstances -o 'jsonpath={range .items[*]} {.metadata.name}={.status.currentStatus.phase}{end}')
  fi
  for line in "${hosts[@]}"; do
    read -r name address kind <<< "$line"
    if [ "$kind" = instance ]; then
      phase=''
      if [[ $phases = *" $name="* ]]; then phase=${phases#*" $name="}; fi
      phase=${phase%% *}
      if [ "$phase" != Running ]; then
        echo "$name is not a node yet: the phase of its StaticInstance is ${phase:-not set}. See: kubectl describe staticinstance $name"
        continue
      fi
    fi
    if [[ "$nodes " != *" $name "* && "$nodes " != *" $address "* ]]; then
      if [ "$kind" = instance ]; then
        echo "$name has no Node, although the phase of its StaticInstance is Running"
      else
        echo "$name is not a node yet, and has no StaticInstance: join it with the bootstrap script of its node group"
      fi
    fi
  done
}

# check_master NAME: prints "no: REASON" unless it works.
check_master() {
  local host=$1 ready
  # The runbooks run the same lines on a master.
  kubectl() { command "${kubectl[@]}" --request-timeout=15s "$@"; }
  ready=$(kubectl get node "$host" --ignore-not-found -o 'jsonpath={.status.conditions[?(@.type=="Ready")].status}')
  if [ -z "$ready" ]; then echo 'no: it is not a node. Check that the host has this name, and see: kubectl get nodes,staticinstances' && return; fi
  if [ "$ready" != True ]; then echo 'no: the node is not Ready' && return; fi
  manager=$(kubectl -n kube-system get pods -l app=d8-control-plane-manager --field-selector="spec.nodeName=$host" \
    -o 'jsonpath={.items[*].status.conditions[?(@.type=="ContainersReady")].status}')
  if [ "$manager" != True ]; then echo "no: its control-plane-manager is not ready" && return; fi
}

check_masters() {
  local name answer
  for name in "${masters[@]}"; do
    answer=$(check_master "$name")
    if [ -n "$answer" ]; then echo "$name does not work yet: ${answer#no: }"; fi
  done
}

case $* in
  '') problems=$(check_hosts) ;;
  --masters) problems=$(check_masters) ;;
  *) problems="$* is not an option. --help lists them" ;;
esac
if [ -n "$problems" ]; then echo "$problems" && exit 1; fi
