# --- hosts that have joined

key_files=('/etc/kvorum/pki/*' '/etc/kubernetes/pki/*')
# The installer's options for members. Files that only a join reads are left alone there, and runbooks format their files differently.
# A host may have got its keys with other line ends.
# The files of a pending manual change are the operator's.
selection=("${join_items[@]/#/--skip=}" "${manual_files[@]/#/--skip=}" "${control_plane_files[@]/#/--loose=}" "${key_files[@]/#/--loose=}")
# Only runbooks change these items on members.
protected=("${key_files[@]}" '/etc/systemd/system/*.mount' "${control_plane_files[@]}" "${binaries[@]}")

compare() { diff_host "$1" "${selection[@]}" > "$work/$1.differences"; }

# compare_hosts HOST...: writes the items that differ to $work/HOST.items, and sets `changed` to the hosts that have some.
compare_hosts() {
  local host
  changed=()
  in_parallel compare "$@"
  for host; do
    succeeded compare "$host" || problems+=("$host: cannot compare its files: $(last_line compare "$host")")
    add_lock_outs compare "$host"
    grep -E '^(/|package |unit )' "$work/$host.differences" | sort -u > "$work/$host.items" || true
    if [ -s "$work/$host.items" ]; then changed+=("$host"); fi
  done
}

# Neither this script nor a runbook replaces keys.
list_entries() {
  local paths
  diff_host "$1" --entries "${selection[@]}" "${key_files[@]/#/--skip=}" > "$work/$1.entries" || return
  mapfile -t paths < <(cut -f 1 "$work/$1.entries" | grep '^/')
  : > "$work/$1.edited"
  [ ${#paths[@]} = 0 ] || call "$1" list_edited "${paths[@]}" > "$work/$1.edited"
}

# list_edited PATH...: runs on a host, and prints the files that differ from what was last delivered to it.
list_edited() {
  local path digest record=/var/lib/kvorum/delivered
  [[ -f $record/list && ! -e $record/before ]] || return 0
  for path; do
    digest=$(path=$path awk 'substr($0, length($1 $2) + 3) == ENVIRON["path"] { print $1 }' "$record/list")
    if [[ ${#digest} = 64 && -f $path && $(sha256sum < "$path") != "$digest "* ]]; then echo "$path"; fi
  done
}

# print_entries HOST: the lines about the items that differ.
print_entries() {
  local line item
  while IFS= read -r line; do
    printf 'changed\t%s\t%s\n' "$1" "$line"
    item=${line%%$'\t'*}
    if contains "$item" "${control_plane_files[@]}"; then
      printf 'guarded\t%s\t%s\n' "$1" "$line"
    elif grep -qxF -- "$item" "$work/$1.edited"; then
      printf 'edited\t%s\t%s\n' "$1" "$line"
    fi
  done < <(LC_ALL=C sort -u "$work/$1.entries" | grep -E '^(/|package |unit )')
}

# Prints the lines of a step's `listChanges`, whatever the state of the cluster.
list_changes() {
  local host members=()
  inspect_hosts "${selected[@]}"
  for host in "${selected[@]}"; do
    case ${state[$host]} in
      member) members+=("$host") ;;
      unreachable) printf 'unseen\t%s\t%s\n' "$host" "$(last_line inspect "$host")" ;;
      foreign) printf 'unseen\t%s\t%s\n' "$host" 'it is another node, or belongs to another cluster' ;;
      *) printf 'unseen\t%s\t%s\n' "$host" 'it has not joined yet, and gets all its files' ;;
    esac
  done
  skip_silent_workers
  in_parallel list_entries "${members[@]}"
  for host in "${members[@]}"; do
    if succeeded list_entries "$host"; then
      lock_outs list_entries "$host" | awk -v host="$host" '{ print "problem\t" host "\t" $0 }'
      print_entries "$host"
    else
      printf 'unseen\t%s\t%s\n' "$host" "$(last_line list_entries "$host")"
    fi
  done
}

is_absent() { [ ! -e "$1" ]; }

# can_add HOST ITEM: an upgraded master lacks the files that came with the new version. No running component reads them.
can_add() { contains "$2" "${later_files[@]}" && call "$1" is_absent "$2"; }

# check_protected HOST: reports each difference that needs a runbook.
check_protected() {
  local host=$1 item name
  while read -r item; do
    if can_add "$host" "$item"; then
      continue
    elif [ "$item" = "$encryption_file" ]; then
      problems+=("$host: $item differs. Use the runbook rotate-encryption-key, or restore the cluster's key in the program")
    elif contains "$item" "${control_plane_files[@]}"; then
      problems+=("$host: $item differs. Run \`kvorum apply\`, which uses the runbook reconfigure-control-plane. If the value of a secret in \`files\` has changed, raise its \`revision\` first")
    elif contains "$item" "${binaries[@]}"; then
      problems+=("$host: $item differs. Use the runbook upgrade-kubernetes, or repair-host if the file is damaged")
    elif [[ $item = /etc/k*/pki/*ca.crt ]]; then
      problems+=("$host: $item differs. If you have renewed that CA with its key, run \`kvorum apply\`, which uses the runbook deliver-ca. The keys of a running cluster cannot change: for another key, restore the secrets that it was created with")
    elif [[ $item = /etc/kvorum/pki/* || $item = /etc/kubernetes/pki/* ]]; then
      problems+=("$host: $item differs. The keys of a running cluster cannot change: restore the secrets that it was created with")
    elif [ "$item" = /etc/systemd/system/containerd.service.d/60-data-directory.conf ]; then
      problems+=("$host: $item differs, and containerd would lose its running containers with another dataDirectory. Revert it, or replace the host. If the file is damaged, use the runbook repair-host")
    elif [[ $item = /etc/systemd/system/*.mount ]]; then
      problems+=("$host: $item differs, and a new mount would hide data. Use the runbook rebuild-masters, or replace the worker")
    fi
  done < "$work/$host.items"
  for name in kubeadm kubelet; do
    item=$(fact "$host" "$name")
    [ "$item" = "$version" ] && continue
    [ -z "$item" ] || problems+=("$host: $name is $item, but the program has $version. Use the runbook upgrade-kubernetes")
    [ -n "$item" ] || problems+=("$host: $name does not run. Use the runbook repair-host")
  done
}

# plan_updates HOST...: sets `changed` to the members to update, in order. A host that an earlier run left unfinished comes first,
# because it may be down. Workers come before masters, so that a bad setting does not reach the control plane.
plan_updates() {
  local host runbook
  unfinished_hosts=() changed_workers=() changed_masters=()
  compare_hosts "$@"
  for host; do
    sed -n 's/^warning: //p' "$work/$host.compare" | add_warnings "$host"
    check_protected "$host"
    if [ -n "$(fact "$host" update)" ]; then
      unfinished_hosts+=("$host")
    elif [ -s "$work/$host.items" ]; then
      if is_master "$host"; then changed_masters+=("$host"); else changed_workers+=("$host"); fi
    fi
  done
  changed=("${unfinished_hosts[@]}" "${changed_workers[@]}" "${changed_masters[@]}")
  [ ${#changed[@]} != 0 ] || return 0
  for runbook in $(pending_runbooks); do
    problems+=("the changes to ${changed[*]} are held back. Run the runbook $runbook first, then \`kvorum accept\` and the synth")
  done
}

# hold_lock OWNER: runs on a master, and holds the lock of the runbooks until the connection ends.
hold_lock() {
  take_lock /run/kvorum.lock "$1" 10 || { echo "lock busy: $(cat /run/kvorum.lock)" && exit; }
  echo 'lock held'
  exec cat
}

# Two runs at once could restart two masters at once.
lock_masters() {
  local host connection answer
  for host in "${masters[@]}"; do
    [ "${state[$host]}" = member ] || continue
    : > "$work/$host.lock"
    exec {connection}> >(on "$host" > "$work/$host.lock" 2> /dev/null || true; echo 'lock lost' 2> /dev/null >> "$work/$host.lock")
    printf '%s\n' "$(declare -f take_lock hold_lock)" "hold_lock $(printf %q "$$ $HOSTNAME apply.sh")" >&"$connection"
    until answer=$(grep -m 1 '^lock ' "$work/$host.lock"); do sleep 0.05; done
    [ "$answer" = 'lock held' ] || fail "$host: another apply.sh or a runbook may be running ($answer). No member was changed."
  done
}

# check_other_masters OWN_ADDRESS ADDRESS...: runs on a master. An API server is ready only while its etcd member has a quorum.
check_other_masters() {
  local kube=(kubectl --kubeconfig=/etc/kubernetes/admin.conf --request-timeout=5s) addresses other nodes=
  # The cluster may have masters that the program does not know.
  for other; do
    nodes=$("${kube[@]}" "--server=https://$other:6443" get nodes --selector node-role.kubernetes.io/control-plane \
      --output 'jsonpath={.items[*].status.addresses[?(@.type=="InternalIP")].address}' 2> /dev/null) && break
  done
  read -ra addresses <<< "${*:2} $nodes"
  for other in $(printf '%s\n' "${addresses[@]}" | sort -u); do
    [ "$other" != "$1" ] || continue
    until "${kube[@]}" "--server=https://$other:6443" get --raw /readyz > /dev/null 2>&1; do
      ((SECONDS < 30)) || { echo "the master at $other is not ready" && return 1; }
      sleep 2
    done
  done
}

# begin_update ITEM...: runs on a host. The file tells the next run what an interrupted one has left to do.
begin_update() { printf '%s\n' "$@" >> /var/lib/kvorum/updating; }

# set_kubelet_flags: runs on a host. The flags that the program has ever had make way for its current ones, and the operator's stay.
set_kubelet_flags() {
  local flags=/var/lib/kubelet/kubeadm-flags.env known=/var/lib/kvorum/kubelet-flag-names wanted names current planned
  grep -qxF /etc/kvorum/kubelet-flags /var/lib/kvorum/updating || return 0
  wanted=$(cat /etc/kvorum/kubelet-flags 2> /dev/null || true)
  names=$(
    cat "$known" 2> /dev/null || true
    sed -nE '/kubeletExtraArgs:/,/^[a-zA-Z]/s/^ *- name: "?([a-z0-9-]+).*/--\1/p' /etc/kvorum/kubeadm.yaml | sed -E '/^--node-(ip|labels)$/d'
    cut -d = -f 1 <<< "$wanted"
  )
  sort -u <<< "$names" > "$known"
  current=$(sed -n 's/^KUBELET_KUBEADM_ARGS="\(.*\)"$/\1/p' "$flags" | tr ' ' '\n' | sed '/^$/d' | LC_ALL=C sort)
  planned=$({ awk -F = 'FILENAME != "-" { is_ours[$0]; next } !($1 in is_ours)' "$known" - <<< "$current" && echo "$wanted"; } | sed '/^$/d' | LC_ALL=C sort)
  if [ "$planned" != "$current" ]; then
    # `finish_update` then restarts the kubelet, even in a later run.
    echo "$flags" >> /var/lib/kvorum/updating
    cp -p "$flags" "$flags.new"
    printf 'KUBELET_KUBEADM_ARGS="%s"\n' "${planned//$'\n'/ }" > "$flags.new"
    sync "$flags.new"
    mv "$flags.new" "$flags"
  fi
  [ ! -e /var/lib/kvorum/delivered/list ] || bash /etc/kvorum/record.sh add "$flags"
}

# finish_update SECONDS NAME ADDRESS SWAP_PATCH RESTORED_LABEL...: runs on a host. It activates the kubelet's settings, and waits
# until the host works.
finish_update() {
  local reason key label flags=/var/lib/kubelet/kubeadm-flags.env
  recorded() {
    [ ! -e /var/lib/kvorum/delivered/list ] || bash /etc/kvorum/record.sh begin
    "$@"
    [ ! -e /var/lib/kvorum/delivered/list ] || bash /etc/kvorum/record.sh end
  }
  # At its next start, the kubelet would put a label of its join back on the Node. Flags that the operator has added stay.
  for key in "${@:5}"; do
    label=$(grep -soP "[=,]\K$key=[\w.-]*" "$flags") || continue
    if grep -qsF "$key=" /etc/kvorum/kubeadm.yaml && ! grep -qsxF "$label" /etc/kvorum/kubelet-labels; then
      recorded sed -i -E "s|,$label||; s|=$label,|=|; s| ?--node-labels=$label||" "$flags"
    fi
  done
  if grep -q '^/etc/kvorum/patches/' /var/lib/kvorum/updating; then
    recorded kubeadm upgrade node phase kubelet-config --patches /etc/kvorum/patches > /dev/null
  fi
  # The kubelet looks for swap only when it starts.
  if grep -e '^/etc/kvorum/patches/' -e "^$flags$" /var/lib/kvorum/updating | grep -vxF "$4" > /dev/null; then systemctl restart kubelet.service; fi
  find_problem() {
    local unit started renewed
    for unit in containerd kubelet; do
      systemctl is-active --quiet "$unit" || { echo "$unit is not running" && return; }
      started=$(systemctl show --timestamp=unix --property ExecMainStartTimestamp --value "$unit")
      started=${started#@}
      # A bad setting can make it exit some seconds after its start.
      (($(date +%s) - started >= 10)) || { echo "$unit keeps restarting" && return; }
    done
    [[ ! $(ctr plugins list) =~ cri[^$'\n']*error ]] || { echo 'the CRI plugin of containerd has failed' && return; }
    renewed=$(kubectl --kubeconfig=/etc/kubernetes/kubelet.conf --request-timeout=5s --namespace kube-node-lease get lease "$1" \
      --output 'jsonpath={.spec.renewTime}' 2> /dev/null) || { echo 'the host cannot reach the API' && return; }
    (($(date +%s --date "$renewed") >= started)) || { echo 'the kubelet does not report to the API' && return; }
    [ ! -e /etc/kubernetes/admin.conf ] ||
      kubectl --kubeconfig=/etc/kubernetes/admin.conf --request-timeout=5s "--server=https://$2:6443" get --raw /readyz &> /dev/null ||
      echo 'its API server is not ready'
  }
  while reason=$(find_problem "$2" "$3") && [ -n "$reason" ]; do
    if ((SECONDS > $1)); then
      journalctl --unit kubelet --unit containerd --lines 5 --output cat --no-pager
      echo "$1 s after the change, $reason"
      return 124
    fi
    sleep 1
  done
  # A host that joined with an older machine config has no record yet.
  [ -e /var/lib/kvorum/delivered/list ] || [ ! -e /etc/kvorum/record.sh ] || bash /etc/kvorum/record.sh start
  rm /var/lib/kvorum/updating
}

update() {
  local host others=() items item
  if is_master "$1"; then
    for host in "${masters[@]}"; do others+=("${address[$host]}"); done
    call "$1" check_other_masters "${address[$1]}" "${others[@]}" ||
      fail "Changing this master could break etcd quorum. Run $(runbook_command status runbooks)."
  fi
  mapfile -t items < "$work/$1.items"
  call "$1" begin_update "${items[@]}"
  run_installer "$1" install "${selection[@]}" "${protected[@]/#/--skip=}"
  for item in "${items[@]}"; do
    if can_add "$1" "$item"; then run_installer "$1" install "--only=$item"; fi
  done
  # An interrupted run may have delivered the flags.
  if contains /etc/kvorum/kubelet-flags "${items[@]}" || [ -n "$(fact "$1" update)" ]; then call "$1" set_kubelet_flags; fi
  call "$1" finish_update "$healthy_seconds" "$1" "${address[$1]}" "$swap_patch" "${restored_labels[@]}"
}

# Updates the hosts that `plan_updates` has found. The first failure stops the run.
update_members() {
  local host batch
  lock_masters
  for host in "${unfinished_hosts[@]}"; do run_step update updated "$host"; done
  while [ ${#changed_workers[@]} != 0 ]; do
    choose_batch "${changed_workers[@]}"
    run_step update updated "${batch[@]}"
    mapfile -t changed_workers < <(printf '%s\n' "${changed_workers[@]}" | grep -vxF "${batch[@]/#/-e}")
  done
  for host in "${changed_masters[@]}"; do run_step update updated "$host"; done
}
