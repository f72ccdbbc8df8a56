# Functions for the operator's machine, in scripts that drain nodes.

budget_lists() {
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
}

budgets() {
  # @list_budgets@
  # has_other_node POD CORDONED_NODES: whether the node selector and the tolerations in a line of list_pods allow another node.
  has_other_node() {
    local selector tolerations patterns pattern nodes name taints taint
    local template='{{range .items}}{{if not .spec.unschedulable}}{{.metadata.name}}{{range .spec.taints}} {{.key}}={{or .value ""}}:{{.effect}}{{end}}{{"\n"}}{{end}}{{end}}'
    IFS='|' read -r _ _ _ selector tolerations <<< "$1"
    read -ra patterns <<< "$tolerations *:PreferNoSchedule"
    nodes=$(kube get nodes "--selector=${selector#,}" -o "go-template=$template" < /dev/null) || return 0
    while read -r name taints; do
      if [[ -z $name || " $2 " = *" $name "* ]]; then continue; fi
      for taint in $taints; do
        for pattern in "${patterns[@]}"; do
          # shellcheck disable=SC2053 # it is a pattern
          if [[ $taint = $pattern ]]; then continue 2; fi
        done
        continue 2
      done
      return 0
    done <<< "$nodes"
    return 1
  }
  # warn_of_budgets NODES...: each argument lists the nodes that are cordoned during one drain, the drained one last.
  warn_of_budgets() {
    local budgets namespace name expected required healthy allowed selector pods cordoned_nodes evicted
    budgets=$(list_budgets --all-namespaces) || return 1
    while read -r namespace name expected required healthy allowed selector; do
      if [ "${required:-0}" = 0 ]; then continue; fi
      pods=$(list_pods "$namespace" "$selector") || return 1
      for cordoned_nodes; do
        if is_left_out "${cordoned_nodes##* }"; then continue; fi
        evicted=$(awk -F '|' -v cordoned_nodes=" $cordoned_nodes " 'index(cordoned_nodes, " " $1 " ")' <<< "$pods")
        if [ "$(grep -c . <<< "$evicted")" -le "$allowed" ]; then continue; fi
        if [ "$required" -ge "$expected" ]; then
          tell 'warning: the PodDisruptionBudget %s will block the drain of %s: it requires %s of %s Pods. Add a replica.' "$namespace/$name" "${cordoned_nodes##* }" "$required" "$expected"
        elif ! has_other_node "$evicted" "$cordoned_nodes"; then
          tell 'warning: the PodDisruptionBudget %s will block the drain of %s: its Pods have no other node to run on. Add a node.' "$namespace/$name" "${cordoned_nodes##* }"
        elif [ "$allowed" = 0 ]; then
          tell 'warning: the PodDisruptionBudget %s will block the drain of %s: only %s of %s Pods are healthy. Fix the others.' "$namespace/$name" "${cordoned_nodes##* }" "$healthy" "$expected"
        elif @has_batches@ && [[ $cordoned_nodes = *' '* ]]; then
          tell 'warning: the PodDisruptionBudget %s will block the drain of %s, unless its Pods fit on the other nodes. If they do not, lower maxUnavailable.' "$namespace/$name" "$cordoned_nodes"
          break
        else
          continue
        fi
        advise_relaxing "$namespace" "$name"
        break
      done
    done <<< "$budgets"
  }
  advise_relaxing() {
    tell '  To accept downtime, relax the budget until the drain is done: %s' \
      "kubectl -n $1 patch pdb $2 --type=merge -p '{\"spec\":{\"minAvailable\":0,\"maxUnavailable\":null}}'"
  }
  # It only warns: a controller may move its Pods once their node is cordoned, and the drain may be urgent.
  warn_of_budgets @drains@ || tell 'warning: the PodDisruptionBudgets could not be checked'
}

draining() {
  interruptible=@kinds@
  # report_blocked: copies the output of a drain, and reports each Pod that a budget holds back.
  report_blocked() {
    local line pod namespace name selector seen='' pattern='evicting pods/"([^"]+)" -n "([^"]+)".*isruption ?[bB]udget'
    while IFS= read -r line; do
      say "$line"
      if [[ ! $line =~ $pattern ]]; then continue; fi
      pod=${BASH_REMATCH[1]} namespace=${BASH_REMATCH[2]}
      if [[ $seen = *" $namespace/$pod "* ]]; then continue; fi
      while read -r _ name _ _ _ _ selector; do
        if [[ -z $name || $(list_pods "$namespace" "$selector") != *"|$pod|"* ]]; then continue; fi
        seen+=" $namespace/$pod "
        report "$(tell 'waiting: the PodDisruptionBudget %s does not allow evicting the Pod %s' "$namespace/$name" "$pod")"
        report "$(advise_relaxing "$namespace" "$name")"
      done <<< "$(list_budgets -n "$namespace" < /dev/null)"
    done
  }
  # @cordons@
  # kube_drain NODE OPTION...: `kubectl drain`, which clean_up can stop and revert.
  kube_drain() {
    local status=0 marks=$work/cordoned/${current%%,*}
    # The last --timeout wins, and the steps give one of 300 seconds.
    if ((given_seconds > 300)); then set -- "$@" "--timeout=${given_seconds}s"; fi
    mkdir -p "$marks" "$work/drains"
    # The marks are per step, so that a later failure does not uncordon a drained node.
    touch "$marks/$1"
    if [ -e "$work/stopping" ] || ! cordon "$1"; then return 1; fi
    {
      echo "$BASHPID" > "$work/drains/$1" && [ ! -e "$work/stopping" ] && exec "${kubectl[@]}" --request-timeout=15s drain "$@" 2>&1
    } | report_blocked || status=1
    rm -f "$work/drains/$1"
    return "$status"
  }
  clean_up() {
    local file node own
    touch "$work/stopping"
    # A background process ignores Ctrl-C, and would keep evicting Pods.
    for file in "$work"/drains/*; do
      if [ -s "$file" ]; then kill "$(cat "$file")" || true; fi
    done
    for file in "$work/cordoned/${current%%,*}"/*; do
      if [ ! -e "$file" ]; then continue; fi
      node=${file##*/}
      if own=$(list_own_cordons) && ! grep -qxF -- "$node" <<< "$own"; then continue; fi
      if [ -n "$own" ] && kube uncordon "$node"; then
        tell 'The drain was stopped, and %s is uncordoned.' "$node" >&8
      else
        tell '%s is still cordoned. Run: %s' "$node" "kubectl uncordon $node" >&8
      fi
    done
  }
}
