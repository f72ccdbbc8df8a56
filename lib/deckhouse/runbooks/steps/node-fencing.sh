# Runs on a master, and sets `fenced` to the nodes whose groups have fencing. Fails if the API does not answer.
find_fenced() {
  groups=$(kubectl --request-timeout=5s get nodegroups -o 'jsonpath={range .items[*]}{.metadata.name} {.spec.fencing.mode}{"\n"}{end}') &&
    groups=$(awk '$2 != "" && $2 != "Disabled" { printf "%s%s", comma, $1; comma = "," }' <<< "$groups") &&
    if [ -n "$groups" ]; then
      fenced=$(kubectl --request-timeout=5s get nodes -l "node.deckhouse.io/group in ($groups)" -o 'jsonpath={.items[*].metadata.name}')
    fi
}

# Runs on a master before the last API server stops, because nodes with fencing would then halt. A failure here must not stop a recovery.
pause() {
  pause_fencing() {
    local groups fenced='' node paused=''
    # @find_fenced@
    for node in $fenced; do
      # If fencing is already disabled on a node, do not mark it: the runbook must not enable it later.
      case $(kubectl --request-timeout=5s get node "$node" -o 'jsonpath={.metadata.annotations}') in
        *node-manager.deckhouse.io/fencing-disable*) ;;
        *) kubectl --request-timeout=5s annotate --overwrite node "$node" node-manager.deckhouse.io/fencing-disable= kvorum.io/fencing=paused || continue ;;
      esac
      paused=yes
    done
    # Give the fencing agents time to see the annotation.
    if [ -n "$paused" ]; then sleep 10; fi
  }
  pause_fencing || echo 'fencing could not be paused'
}

# From 1.77 on, this label keeps Deckhouse from starting operations on the survivor. The restore removes it with the old data.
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
