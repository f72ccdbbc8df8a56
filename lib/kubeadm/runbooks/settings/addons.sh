# Gives kube-proxy and CoreDNS the program's settings, and leaves the rest of their ConfigMaps as it is. An annotation names the
# settings that were written, so that a later run can undo those of a reverted change.

# read_addon NAME KEY: sets `live` to that entry of its ConfigMap, `written` to the annotation, and `is_restarting` if Pods may
# still have older settings.
read_addon() {
  local text
  addon=$1 key=$2
  text=$(kubectl -n kube-system get configmap "$addon" --ignore-not-found \
    -o "jsonpath={.metadata.annotations.kvorum\.io/settings}|{.metadata.annotations.kvorum\.io/restarting}|{.data.${key//./\\.}}")
  IFS='|' read -r written is_restarting _ <<< "$text"
  live=${text#*|*|} differences='' wanted_replicas=''
}

# differing_keys TEXT TEXT: the top-level fields or zones in which they differ, apart from white space.
differing_keys() {
  list_lines() { awk '/^[^ \t}-]/ { key = $1; sub(/:$/, "", key) } NF { $1 = $1; print key "\t" $0 }' <<< "$1" | sort; }
  comm -3 <(list_lines "$1") <(list_lines "$2") | sed 's/^\t//' | cut -f 1 | sort -u
}

# Lines for a master. They set `planned`, `names` for the annotation, and `differences`.
plan_kube_proxy() {
  # @read_addon@
  # @differing_keys@
  # complete_fields CONFIGURATION: prints it as kubeadm writes it, with all fields.
  complete_fields() (
    file=$(mktemp /run/kvorum-kube-proxy.XXXXXX)
    trap 'rm -f "$file"' EXIT
    {
      kubectl -n kube-system get configmap kubeadm-config -o 'jsonpath={.data.ClusterConfiguration}'
# @this_host@
      printf -- '---\n%s\n' "$1"
    } > "$file"
    kubeadm init phase addon kube-proxy --print-manifest --config="$file" | sed -n '/^  config\.conf: /,/^---$/s/^    //p'
  )
  read_addon kube-proxy config.conf
  # The names are a patch that resets those fields.
  names=@names@ planned=$live
  patches=("$written" @accepted_names@ @fields@)
  if [[ -n $live && ${patches[*]} = *'{'* ]]; then
    for patch in "${patches[@]}"; do
      if [ -n "$patch" ]; then planned=$(kubectl patch --local --type=merge --patch="$patch" --filename=- --output=yaml <<< "$planned"); fi
    done
    current=$(complete_fields "$live")
    planned=$(complete_fields "$planned")
    differences=$(differing_keys "$current" "$planned")
  fi
}
plan_coredns() {
  # @read_addon@
  # @differing_keys@
  # @edit_corefile@
  read_addon coredns Corefile
  # The names are zones, and REPLICAS.
  names=@names@ planned=$live
  former="$written "@accepted_names@
  if [[ -n $live && $names$former = *[^\ ]* ]]; then
    planned=$(edit_corefile @zones@ "$former" <<< "$live")
    differences=$(differing_keys "$live" "$planned")
  fi
  if [[ $names$former = *REPLICAS* ]]; then
    replicas=$(kubectl -n kube-system get deployment coredns --ignore-not-found -o 'jsonpath={.spec.replicas}')
    if [ "$replicas" != @replicas@ ]; then wanted_replicas=@replicas@; fi
  fi
}

# {addon} has the settings of the program
is_configure_addon() {
  on "$1" << 'HOST'
# @plan@
if [[ -z $live && -n $names ]]; then
  echo "no: the ConfigMap $addon is missing"
elif [ -n "$differences$wanted_replicas" ]; then
  echo "no: it differs in ${differences//$'\n'/ }${wanted_replicas:+ replicas}"
else
  answer test -z "$is_restarting" -a "${written:-$names}" = "$names"
fi
HOST
}
do_configure_addon() {
  on "$1" << 'HOST'
# @stop_after_rollback@
# @plan@
# write_addon NAMES IS_RESTARTING [TEXT]
write_addon() {
  yaml_value() { if [ -z "$1" ]; then echo null; else echo "$2" && printf '%s\n' "$1" | sed 's/^/      /'; fi; }
  kubectl -n kube-system patch configmap "$addon" --type=merge --patch="
metadata:
  annotations:
    kvorum.io/settings: $(yaml_value "$1" '|-')
    kvorum.io/restarting: $(yaml_value "$2" '|-')
${3+data:
  $key: $(yaml_value "$3" '|')}
"
}
# list_pods [OPTION]: prints `NAME,NODE,READY,RESTARTS` for those that have a node, and are not being deleted.
list_pods() {
  kubectl -n kube-system get pods --selector=k8s-app=@label@ "$@" -o 'jsonpath={range .items[*]}{.metadata.name},{.spec.nodeName},{.status.conditions[?(@.type=="Ready")].status},{.status.containerStatuses[0].restartCount},{.metadata.deletionTimestamp}{"\n"}{end}' |
    awk -F , '$2 != "" && $5 == ""'
}
list_new_pods() { list_pods "$@" | awk -F , 'FILENAME != "-" { is_old[$1]; next } !($1 in is_old)' <(echo "$old_pods") -; }
# wait_for_pods COUNT [OPTION]: until that many new Pods are ready. It fails as soon as one has exited.
wait_for_pods() {
  local pods deadline=$((SECONDS + 180))
  while ((SECONDS < deadline)); do
    if pods=$(list_new_pods "${@:2}"); then
      if grep -qE ',[1-9][0-9]*,$' <<< "$pods"; then return 1; fi
      if [ "$(grep -c ',True,' <<< "$pods")" -ge "$1" ]; then return 0; fi
    fi
    sleep 1
  done
  return 1
}
# A rollout would wait forever for a node that is down. The Pod there reads the new settings when it starts again, and
# status.sh reports one that has not.
replace_pods() {
  local count=0 goal
  while IFS=, read -r pod node _; do
    if [[ -z $pod || $ready_nodes != *" $node=True "* ]]; then continue; fi
    count=$((count + 1))
    if [ "$addon" = coredns ]; then goal=("$count"); else goal=(1 "--field-selector=spec.nodeName=$node"); fi
    kubectl -n kube-system delete pod "$pod" --ignore-not-found --timeout=2m || exit
    wait_for_pods "${goal[@]}" || return 1
    # A bad setting can make the program exit some seconds after its start.
    if [ "$count" = 1 ]; then sleep 10 && wait_for_pods "${goal[@]}" || return 1; fi
  done <<< "$old_pods"
}
mkdir -p /var/lib/kvorum/manifests-before
saved=/var/lib/kvorum/manifests-before/$addon-$key
if [ -z "$live" ]; then fail_permanently "the ConfigMap $addon is missing. Run the runbook restore-addon first"; fi
if [ -n "$differences$is_restarting" ]; then
  if [[ -z $is_restarting || ! -s $saved ]]; then printf '%s\n' "$live" > "$saved"; fi
  ready_nodes=$(kubectl get nodes -o 'jsonpath={range .items[*]} {.metadata.name}={.status.conditions[?(@.type=="Ready")].status} {end}')
  old_pods=$(list_pods)
  write_addon "$names" yes "$planned"
  if ! replace_pods; then
    new_pods=$(list_new_pods | cut -d , -f 1)
    for pod in $new_pods; do kubectl -n kube-system logs "$pod" --tail=20 || true; done > "/var/lib/kvorum/failed-$addon.log" 2>&1
    write_addon "$written" "$is_restarting" "$(< "$saved")"
    for pod in $new_pods; do kubectl -n kube-system delete pod "$pod" --ignore-not-found --timeout=2m; done
    fail_permanently "a Pod of $addon did not start with the new settings. They were rolled back. Its log is in /var/lib/kvorum/failed-$addon.log on $host"
  fi
fi
write_addon "$names" ''
if [ -n "$wanted_replicas" ]; then kubectl -n kube-system scale deployment coredns --replicas="$wanted_replicas"; fi
HOST
}

# Any failure but a rollback may be temporary, so the step is retried.
stop_after_failure() {
  # shellcheck disable=SC2016 # the host expands the variable
  on "$1" <<< '@has_rolled_back@' 2>> "$log" || return 75
  return 1
}
# An add-on does not hold up a restore or an upgrade.
warn_after_failure() {
  tell 'warn  %s: the add-on lacks settings of the program: %s' "$id" "$reason"
}

# Lines for status.sh on a master.
ask_for_addon() {
    # @plan@
    if [[ -n $live && -n $differences$wanted_replicas ]]; then echo "settings-of-$addon ${differences//$'\n'/ }${wanted_replicas:+ replicas}"; fi
}
