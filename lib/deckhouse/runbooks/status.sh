# The parts of status.sh for Deckhouse. Each answer is a line with a key and its value.
# The arbiter has no API server, so its checks end early.
end_for_arbiter() {
  if [ "$host" = @arbiter@ ]; then look_for etcd kubelet; finish; return; fi
}
questions() {
  if kubectl --server="https://$address:6443" --request-timeout=5s get --raw /readyz > /dev/null; then
    echo 'api ready'
    # @ask_for_nodes@
  else
    echo 'api silent'
    unhealthy="$unhealthy kube-apiserver"
  fi
  look_for etcd kubelet kube-apiserver kube-controller-manager kube-scheduler
  # A healthy Deckhouse runs hooks every minute, so only a task that is in the queue for ten seconds counts. One that fails stays there.
  watch_queue() {
    local attempt queue tasks staying failing
    for attempt in 1 2 3; do
      if [ "$attempt" != 1 ]; then sleep 5; fi
      queue=$(kubectl --request-timeout=15s -n d8-system exec svc/deckhouse-leader -c deckhouse -- deckhouse-controller queue list)
      case $queue in *'no tasks to handle'*) echo 'queue empty' && return ;; '') echo 'queue unknown' && return ;; esac
      tasks=$(sed -n -e 's/:failures [0-9].*//' -e 's/^ *[0-9][0-9]*\. //p' <<< "$queue")
      # A list in an unknown format counts as one task.
      : "${tasks:=unknown}"
      staying=$(grep -xF -e "${staying:-$tasks}" <<< "$tasks") || { echo 'queue busy' && return; }
    done
    failing=$(sed -n 's/^ *[0-9][0-9]*\. \(.*\):failures [0-9].*/\1/p' <<< "$queue" | grep -m 1 -xF -e "$staying")
    printf '%s\n' 'queue busy' 'tasks-stay yes'
    if [ -n "$failing" ]; then echo "failing-task $failing"; fi
  }
  in_background watch_queue
}

renewal() {
  renewal() {
    if [ -n "${answers[$host expired]-}${answers[$host kubelet-expired]-}" ]; then
      runbook renew-certificates '' "$(by_hand)"
    else
      tell 'Deckhouse should have renewed it. See why it has not: %s' "$(as_command "kubectl -n kube-system logs -l app=d8-control-plane-manager --tail=20")"
    fi
  }
  put_back() {
    if [ "$1" = kube-apiserver ] && [[ ${answers[$host last-error-$1]-} = *flag* ]]; then runbook repair-api-server "--master $host" "$(by_hand)" && return; fi
    # @restore_manifest@
  }
  # control-plane-manager writes the certificates, keys and kubeconfigs of a master from the Secret d8-pki when it starts. bashible writes the rest.
  restore_host() {
    local node_files
    node_files=$(at "$host" 'rm -f /var/lib/bashible/configuration_checksum; systemctl restart bashible')
    if [[ " $masters " = *" $host "* && ${stuck_nodes[$host]-} != any ]]; then as_command "$node_files && $(restore_admin)"; else echo "$node_files"; fi
  }
  restore_admin() {
    unless_stuck host-network "$(kubectl_command "-n kube-system delete pod -l app=d8-control-plane-manager --field-selector=spec.nodeName=$host")" "$host"
  }
  restore_manifest() { put_back "$1"; }
  # Deckhouse applies the objects of all modules again when it starts.
  restore_addon() { unless_stuck host-network "$(kubectl_command "-n d8-system delete pod -l app=deckhouse")" "$masters"; }
  issue_serving_certificate() { tell 'Deckhouse approves its request. See whether one is pending: %s' "$(kubectl_command "get csr")"; }
  prevent_bootstrap() {
    tell 'Deckhouse owns its manifest, so never empty its data directory by hand. Use %s' "$(runbook replace-master "--dead $host" "$(by_hand)")"
  }
}

# Up to 1.76, control-plane-manager writes a missing manifest when it starts, but keeps an edited one. It needs an API server.
write_manifest_again() {
    local one
    for one in $masters; do
      if [ "${answers[$one api]-}" = ready ]; then
        unless_stuck host-network "$(as_command "$(at "$host" "find /etc/kubernetes/manifests/ -name $1.yaml -exec mv {} /etc/kubernetes/$1.old \;") && kubectl -n kube-system delete pod -l app=d8-control-plane-manager --field-selector=spec.nodeName=$host")" "$host"
        return
      fi
    done
    at "$host" "cat /etc/kubernetes/manifests/$1.yaml"
}

# From 1.77 on it compares checksums and not files, so a new Pod writes nothing. It keeps a copy before each change.
copy_manifest_back() {
    tell 'Copy the newest of these to /etc/kubernetes/manifests: %s' "$(at "$host" "find /etc/kubernetes/deckhouse/backup/ -name $1.yaml -ls")"
}

# For a static host, remove-nodes waits until Deckhouse stops trying to clean it up. In a cloud, Deckhouse or dhctl creates a new machine.
lost_static_worker() {
  lost_worker() {
    as_command "kubectl delete node $host && $(tagged_runbook remove-nodes "--node $host")"
  }
}
lost_cloud_worker() {
  lost_worker() {
    tell 'Delete its machine in the cloud. Deckhouse makes a new one, or else dhctl converge does'
  }
}

# Planned hosts that have no Node. The StaticInstances are read only if there is such a host.
check_missing_nodes() {
  ask_for_instances() {
    ask_host "$api_master" << 'HOST'
kubectl --server="https://$address:6443" --request-timeout=8s get nodes \
  -o 'jsonpath={range .items[*].status.addresses[*]}node-address {.address}{"\n"}{end}'
kubectl --server="https://$address:6443" --request-timeout=8s get staticinstances \
  -o 'jsonpath={range .items[*]}instance {.metadata.name} {.status.currentStatus.phase}|{.status.nodeRef.name}{"\n"}{end}'
echo 'listed-instances ok'
HOST
  }
  report_missing_node() {
    local instance phase node rank=$RANK_NODE logs
    instance=$(lines_of "$api_master" "instance $host") logs=$(at "$host" 'journalctl -u bashible -u kubelet -n 20')
    IFS='|' read -r phase node <<< "$instance"
    # The node may have another name than its host has in the program.
    if [[ -n $node && -n ${nodes[$node]-} ]] || grep -qxF "node-address $(address_of "$host")" "$work/$api_master"; then return; fi
    # A master that Deckhouse is still setting up needs no replacement.
    if [[ $phase = Bootstrapping && -n ${state[$host]-} ]]; then rank=$RANK_JOINING_MASTER; fi
    if [ -n "$instance" ]; then
      found node-not-registered "$rank" problem "$host" 'it is not a node, and its StaticInstance is in the phase %s. See why: %s' "${phase:-<none>}" "$(kubectl_command "describe staticinstance $host")"
    elif ! grep -q '^listed-instances ok' "$work/$api_master"; then
      found node-not-registered "$RANK_NODE" problem "$host" 'it is not a node, and its StaticInstance could not be read. Try %s' "$(kubectl_command "describe staticinstance $host")"
    elif [[ -z ${state[$host]-} && -e $folder/add-nodes.sh ]]; then
      found node-not-registered "$RANK_NODE" problem "$host" 'it is not a node, and has no StaticInstance. If it joins with the bootstrap script: %s' "$(tagged_runbook add-nodes "--node $host")"
    else
      found node-not-registered "$RANK_NODE" problem "$host" 'it is not a node, and has no StaticInstance. If the manifests have one, apply them. Otherwise check the host: %s' "$logs"
    fi
  }
  missing=()
  if [[ ${#nodes[@]} != 0 && -n $api_master && ${KVORUM_NAMES-} != differ ]]; then
    for host in @static_masters@ $workers; do
      # A node has its host name, with or without the domain.
      if [[ -z ${nodes[$host]-}${nodes[${host%%.*}]-} && " ${!nodes[*]}" != *" $host."* ]]; then missing+=("$host"); fi
    done
  fi
  if [ "${#missing[@]}" != 0 ]; then ask_for_instances; fi
  for host in "${missing[@]}"; do report_missing_node; done
}

# The StaticInstances that an unfinished runbook has reserved.
ask_for_reserve() {
  reserve=$(kubectl --request-timeout=5s get staticinstances -l kvorum/in-reserve -o name || true)
  echo "reserve $(cut -d/ -f2 <<< "$reserve" | tr '\n' ' ')"
}
check_reserve() {
  reserve=$(sed -n 's/^reserve \([^ ].*\)/\1/p' "$work"/* | head -n 1)
  if [ -n "$reserve" ]; then found instances-reserved "$RANK_DEGRADED" problem '' 'Deckhouse may not use %s until you finish remove-nodes or adopt-nodes' "${reserve% }"; fi
}

check_queue() {
    queue='-n d8-system exec svc/deckhouse-leader -c deckhouse -- deckhouse-controller queue list'
    case ${answers[$host api]-}/${answers[$host queue]-} in
      ready/empty | silent/* | /*) ;;
      ready/busy)
        if [ -n "${answers[$host failing-task]-}" ]; then
          found deckhouse-queue-busy "$RANK_DEGRADED" problem '' 'the Deckhouse task %s keeps failing, and blocks its queue. See its error: %s' "${answers[$host failing-task]}" "$(as_command "kubectl $queue")"
        elif [ -n "${answers[$host tasks-stay]-}" ]; then
          found deckhouse-queue-busy "$RANK_DEGRADED" problem '' 'Deckhouse has tasks in its queue. This is normal after a change: wait, then %s. If the queue does not empty: %s' "$status_command" "$(as_command "kubectl $queue")"
        fi
        ;;
      *) found deckhouse-queue-unchecked "$RANK_UNCHECKED" unknown '' 'cannot read the Deckhouse queue. See why: %s' "$(as_command "kubectl $queue")" ;;
    esac
}

# What Deckhouse should have delivered to each node: the labels and taints of its NodeGroup, and the group's configuration.
ask_for_groups() {
  list_groups() {
    local end='{{"\n"}}' group='{{or (index .metadata.labels "node.deckhouse.io/group") "-"}}'
    own get nodegroups,nodes -o "go-template={{range .items}}{{\$name := .metadata.name}}{{if eq .kind \"Node\"}}node-group {{\$name}} $group$end\
{{range \$key, \$value := .metadata.labels}}node-has {{\$name}} label {{\$key}}={{\$value}}$end{{end}}\
{{range .spec.taints}}node-has {{\$name}} taint {{.key}}={{or .value \"\"}}:{{.effect}}$end{{end}}{{else}}{{with .spec.nodeTemplate}}\
{{range \$key, \$value := .labels}}group-has {{\$name}} label {{\$key}}={{\$value}}$end{{end}}\
{{range .taints}}group-has {{\$name}} taint {{.key}}={{or .value \"\"}}:{{.effect}}$end{{end}}{{end}}\
{{with .status}}{{if .nodes}}{{if ne (print .nodes) (print .upToDate)}}group-behind {{\$name}}$end{{end}}{{end}}{{end}}{{end}}{{end}}"
  }
  in_background list_groups
}
# The digests of the keys that Deckhouse delivers to the masters, in the form of those that the masters report.
ask_for_keys() {
  list_keys() {
    local keys name value names=() pipes=()
    # shellcheck disable=SC2016 # the variables are the template's
    keys=$(own -n kube-system get secret d8-pki --ignore-not-found -o 'go-template={{range $name, $value := .data}}{{$name}} {{$value}}{{"\n"}}{{end}}') ||
      { echo 'unlisted-keys yes' && return; }
    while read -r name value; do
      if [ -n "$name" ]; then add_text "/etc/kubernetes/pki/${name/etcd-/etcd/}" "$(printf %s "$value" | base64 -d)"; fi
    done < <(printf '%s\n' "$keys")
    print_digests delivered
  }
  in_background list_keys
}
check_keys() {
  if [[ -n $admin_master && -z $lock_holder$unfinished ]]; then
    if [ -n "${answers[$admin_master unlisted-keys]-}" ] && ! has_problem; then
      found pki-secret-unchecked "$RANK_UNCHECKED" unknown '' 'the Secret d8-pki could not be read, so the keys were not compared with it. Run again: %s' "$status_command"
    fi
    while read -r file digest; do
      for host in $masters; do
        if ! grep -q "^shared $file " "$work/$host" || grep -q "^shared $file $digest" "$work/$host"; then continue; fi
        found pki-secret-differs "$RANK_PKI_SECRET" problem "$host" '%s differs from the Secret d8-pki, from which Deckhouse delivers it. If it is the file that was changed, restore it: %s' "$file" "$(restore_host)"
      done
    done < <(lines_of "$admin_master" delivered)
  fi
}
ask_for_bashible() {
  if [[ $(failing_units bashible.timer) = bashible.timer* ]]; then echo 'no-bashible yes'; fi
}
check_bashible() {
    if [ -n "${answers[$host no-bashible]-}" ]; then
      found bashible-timer-off "$RANK_LATENT" problem "$host" 'bashible.timer is off, so Deckhouse does not configure this node. Start it: %s' "$(at "$host" 'systemctl unmask bashible.timer; systemctl enable --now bashible.timer')"
    fi
}
check_groups() {
  if [[ -n $admin_master && -z $lock_holder$unfinished ]]; then
    while read -r name kind value; do
      found node-group-metadata-missing "$RANK_SCHEDULING" problem "$name" 'it lacks the %s %s of its NodeGroup. Deckhouse should set it within a minute. If it does not: %s' "$kind" "$value" "$(kubectl_command "$kind node $name $value --overwrite")"
    done < <(awk '
      $1 == "node-group" { group[$2] = $3 }
      $1 == "node-has" { has[$2, $3 " " $4] }
      $1 == "group-has" { planned[$2 SUBSEP $3 " " $4] }
      END { for (node in group) for (one in planned) { split(one, part, SUBSEP); if (part[1] == group[node] && !((node, part[2]) in has)) print node, part[2] } }' "$work/$admin_master" | sort)
    for name in $(lines_of "$admin_master" group-behind); do
      found node-group-outdated "$RANK_OBSERVATION" note '' 'some nodes of the NodeGroup %s do not have its latest configuration. They may wait for an approval. See %s' "$name" "$(kubectl_command "describe nodegroup $name")"
    done
  fi
}
