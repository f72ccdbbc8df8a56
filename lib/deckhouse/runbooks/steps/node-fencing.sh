# Lines for a master that set fenced to the nodes whose groups have fencing. They fail if the API does not answer.
find_fenced() {
  groups=$(kubectl --request-timeout=5s get nodegroups -o 'jsonpath={range .items[*]}{.metadata.name} {.spec.fencing.mode}{"\n"}{end}') &&
    groups=$(awk '$2 != "" && $2 != "Disabled" { printf "%s%s", comma, $1; comma = "," }' <<< "$groups") &&
    if [ -n "$groups" ]; then
      fenced=$(kubectl --request-timeout=5s get nodes -l "node.deckhouse.io/group in ($groups)" -o 'jsonpath={.items[*].metadata.name}')
    fi
}

# Lines for a master, before the last API server stops: nodes with fencing would stop with it. Nothing here may prevent a recovery.
pause() {
  pause_fencing() {
    local groups fenced='' node paused=''
    # @find_fenced@
    for node in $fenced; do
      # A node that somebody else has paused stays theirs.
      case $(kubectl --request-timeout=5s get node "$node" -o 'jsonpath={.metadata.annotations}') in
        *node-manager.deckhouse.io/fencing-disable*) ;;
        *) kubectl --request-timeout=5s annotate --overwrite node "$node" node-manager.deckhouse.io/fencing-disable= kvorum.io/fencing=paused || continue ;;
      esac
      paused=yes
    done
    # The agents on the nodes have to see it.
    if [ -n "$paused" ]; then sleep 10; fi
  }
  pause_fencing || echo 'fencing could not be paused'
}

# Lines for the master that stays, from 1.77 on: Deckhouse starts no operation on it. The label is gone with the old data.
set_maintenance() {
  if [ "$host" = "$survivor" ]; then
    kubectl --request-timeout=5s -n kube-system label --overwrite controlplanenode "$host" control-plane-manager.deckhouse.io/maintenance= \
      --as=system:sudouser --as-group=system:masters || echo 'the maintenance label could not be set'
  fi
}

# Node fencing is active again
is_resume_fencing() {
  on "$1" << 'HOST'
nodes=$(kubectl get nodes -o 'jsonpath={range .items[*]}{.metadata.name}|{.metadata.annotations.kvorum\.io/fencing}|{.status.conditions[?(@.type=="Ready")].status}{"\n"}{end}')
if grep -q '|paused|' <<< "$nodes"; then echo no && return; fi
fenced='' stopped=''
# @find_fenced@
for node in $fenced; do
  if ! grep -qxF "$node||True" <<< "$nodes"; then stopped="$stopped $node"; fi
done
echo "yes${stopped:+: fencing may have stopped these nodes, which do not restart automatically:$stopped}"
HOST
}
do_resume_fencing() {
  on "$1" << 'HOST'
for node in $(kubectl get nodes -o 'jsonpath={.items[?(@.metadata.annotations.kvorum\.io/fencing=="paused")].metadata.name}'); do
  kubectl annotate node "$node" node-manager.deckhouse.io/fencing-disable- kvorum.io/fencing-
done
HOST
}
