# What status.sh asks and concludes about the files, services and Node of a host.

ask() {
  compare_with_record() {
# @compare_host@
# @credentials@
# @works@
    if [ -e /etc/kubernetes/kubelet.conf ] || [ -e /var/lib/kvorum/member ]; then
      echo 'joined yes'
      if has_record; then echo 'record yes'; elif [ -e "$record/before" ]; then echo 'record changing'; else echo 'record none'; fi
      damaged_credentials @names@ | sed -e "s#.*\.crt\$#differs damaged $pki/&#" -e 's#.*\.conf$#differs damaged /etc/kubernetes/&#'
    fi
    compare_files | while read -r state path; do
      case $state$path in
        changed/etc/kubernetes/manifests/*)
          pod=$(basename "$path" .yaml)
          if works "$pod"; then echo "differs edited $pod"; else echo "differs broken $pod"; fi
          ;;
        # The check of the components reports it.
        missing/etc/kubernetes/manifests/*) ;;
        *) echo "differs $state $(word "$path")" ;;
      esac
    done
    compare_parameters | sed 's/^/differs parameter /'
    compare_services | sed 's/^/differs /'
  }
  in_background compare_with_record
}

verdict() {
    check_delivered() {
      local what item repair accept is_master='' rank=44
      repair=$(repair 'journalctl -b -p warning -n 40')
      # A worker's problem does not cause one of the control plane.
      case " $masters " in *" $host "*) is_master=yes ;; *) rank=71 ;; esac
      case ${said[$host record]-} in
        none) found host-record-missing 95 0 "$host" 'its files were not compared, because the host has no record of what was delivered. %s' "$(@start_record@)" ;;
        changing) found host-change-unfinished 90 0 "$host" 'its files were not compared, because a change is in progress or was interrupted. If no runbook and no apply.sh is running: %s' "$(at "$host" 'bash /etc/kvorum/record.sh end')" ;;
      esac
      while read -r _ what item; do
        case $what in edited) accept=/etc/kubernetes/manifests/$item.yaml ;; *) accept=$item ;; esac
        accept=$(at "$host" "bash /etc/kvorum/record.sh add $accept")
        case $what in
          missing) found file-missing "$rank" 4 "$host" '%s was delivered, but is missing. Restore it: %s' "$item" "$repair" ;;
          changed) found file-changed "$rank" 4 "$host" '%s differs from what was delivered. If that is deliberate, accept it with %s. Otherwise restore it: %s' "$item" "$accept" "$repair" ;;
          added) found file-added "$rank" 4 "$host" '%s changes a service, but was not delivered. If that is deliberate, accept it with %s. Otherwise move it away: %s' "$item" "$accept" "$repair" ;;
          damaged) found credential-damaged "$rank" 4 "$host" '%s or its key is missing or damaged, or does not belong to this host and cluster. Recreate it: %s' "$item" "$repair" ;;
          parameter) found kernel-parameter-changed "$rank" 4 "$host" 'the kernel parameter %s is no longer set. If that comes back after a reboot, a file in /etc/sysctl.d overrides it. Set it: %s' "$item" "$repair" ;;
          edited) found manifest-changed 62 4 "$host" 'the manifest of %s differs from what was delivered. If that is deliberate, accept it with %s. Otherwise restore it: %s' "$item" "$accept" "$(restore_manifest "$item")" ;;
          broken)
            # The other components cannot answer without etcd, whatever their manifests say.
            if [ "$item" = etcd ] || [ "${said[$host etcd]-}" != silent ]; then
              found manifest-broken 54 4 "$host" 'the manifest of %s was edited, and the component does not answer. Restore it: %s' "$item" "$repair"
            fi
            ;;
          disabled) found service-disabled 78 4 "$host" '%s is disabled, and would not start after a reboot. Enable it: %s' "$item" "$repair" ;;
          hung) found service-hung "$rank" 4 "$host" '%s runs, but does not answer. %s' "$item" "$repair" ;;
          looping | stopped)
            # The check of the programs reports these.
            if [ "${said[$host runtime]-}" = "$item" ]; then continue; fi
            if [[ -n ${said[$host stopped-$item]-} && (-n $is_master || $item = kubelet) ]]; then continue; fi
            if [ "$what" = stopped ]; then
              found service-stopped "$rank" 4 "$host" '%s should run, but does not%s. %s' "$item" "$(words "$item")" "$repair"
            else
              found service-crash-loop "$rank" 4 "$host" '%s fails each time that systemd starts it%s. Another restart will not help. Restore its files: %s' "$item" "$(words "$item")" "$repair"
            fi
            ;;
        esac
        # An etcd that cannot run for such a reason still has its data, and the master must not be given up.
        if [ "${said[$host etcd]-}" = silent ] && [[ $item = */etcd/* || $item =~ ^(etcd|containerd|crio|kubelet)$ ]] && [[ $what != edited && $what != disabled ]]; then
          state["$host"]=explained
        fi
      done < <(grep '^differs ' "$work/$host" | LC_ALL=C sort -s -k 3)
    }
    check_delivered
}
start_with_installer() {
  tell 'It gets one when apply.sh next updates it'
}
start_with_machine() {
  tell 'Only hosts that join with a current machine config of Kubeadm have one'
}

# Labels and taints. Kubernetes sets and removes the taints that report a condition.
check_marks() {
  # @missing_marks@
  # have_all_workers TAINT: then no ordinary Pod can be scheduled.
  have_all_workers() {
    local one
    for one in $workers; do
      if [[ ${nodes[$one]-$1} != *"$1"* ]]; then return 1; fi
    done
    [ -n "$workers" ]
  }
  for host in $masters $workers; do
    if [ -z "${nodes[$host]-}" ]; then continue; fi
    IFS='|' read -r _ _ _ labels taints _ <<< "${nodes[$host]}"
    missing=$(missing_marks "$host" "$labels" "$taints" | xargs)
    if [[ $missing = *node-role.kubernetes.io/control-plane* ]]; then
      found master-role-missing 72 4 "$host" 'its Node has lost the role of a master: it lacks %s. Ordinary Pods may be scheduled next to the keys of the CAs. Restore it: %s' "$missing" "$(repair 'kubeadm init phase mark-control-plane')"
    elif [ -n "$missing" ]; then
      found node-metadata-missing 76 4 "$host" 'its Node lacks labels or taints that the program has: %s. Restore them: %s' "$missing" "$(runbook repair-host "--node $host" "$(by_hand)")"
    fi
    for taint in $taints; do
      if [[ $taint =~ ^node\.kubernetes\.io/(not-ready|un[a-z]*able|.*-pressure|network-unavailable) || " $(planned_marks "$host") " = *" $taint "* ]]; then continue; fi
      if [[ $taint = node-role.kubernetes.io/* && " $masters " = *" $host "* ]]; then continue; fi
      rank=89 severity=0
      if [[ $taint = node.kubernetes.io/out-of-service* && ${nodes[$host]} = True* ]] || { [[ $taint != *:PreferNoSchedule ]] && have_all_workers "$taint"; }; then rank=76 severity=4; fi
      found node-taint-unplanned "$rank" "$severity" "$host" 'its Node has the taint %s, which is not in the program. If that is not deliberate: %s' "$taint" "$own_kubectl taint node $host ${taint%%=*}:${taint##*:}-"
    done
  done
}
