# --- which workers are updated together
#
# An update evicts no Pod, but a bad one can take down all Pods of a host. So the hosts of a batch never have more of a
# PodDisruptionBudget's Pods than it allows to be down. Skipped workers count as down, even while their Nodes are still Ready.
# One host is always allowed.

# @list_budgets@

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
