# What status.sh asks and concludes about the files, services and Node of a host.

ask() {
  (
# @compare_host@
# @credentials@
# @works@
    if [ -e /etc/kubernetes/kubelet.conf ] || [ -e /var/lib/kvorum/member ]; then
      echo 'joined yes'
      if has_record; then echo 'record yes'; elif [ -e "$record/before" ]; then echo 'record changing'; else echo 'record none'; fi
      # These take longest.
      kubeconfigs=(@kubeconfigs@)
      for name in "${kubeconfigs[@]}"; do damaged_kubeconfigs "$name" | sed 's#.*#differs damaged /etc/kubernetes/&.conf#' & done
# @of_master@
      wait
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
  )
}
ask_master() {
      damaged_certificates | sed "s#.*#differs damaged $pki/&.crt#"
}

verdict() {
    check_delivered() {
      local what item repair accept is_master='' rank=44
      repair=$(repair 'journalctl -b -p warning -n 40')
      # A worker's problem does not cause one of the control plane.
      case " $masters " in *" $host "*) is_master=yes ;; *) rank=71 ;; esac
      case ${said[$host record]-} in
        none) found 95 0 "$host" 'its files were not compared, because the host has no record of what was delivered. %s' "$(@start_record@)" ;;
        changing) found 90 0 "$host" 'its files were not compared, because a change is in progress or was interrupted. If no runbook and no apply.sh is running: %s' "$(at "$host" 'bash /etc/kvorum/record.sh end')" ;;
      esac
      while read -r _ what item; do
        accept=$(at "$host" "bash /etc/kvorum/record.sh add $item")
        case $what in
          missing) found "$rank" 4 "$host" '%s was delivered, but is missing. Restore it: %s' "$item" "$repair" ;;
          changed) found "$rank" 4 "$host" '%s differs from what was delivered. If that is deliberate, accept it with %s. Otherwise restore it: %s' "$item" "$accept" "$repair" ;;
          added) found "$rank" 4 "$host" '%s changes a service, but was not delivered. If that is deliberate, accept it with %s. Otherwise move it away: %s' "$item" "$accept" "$repair" ;;
          damaged) found "$rank" 4 "$host" '%s or its key is missing or damaged, or does not belong to this host and cluster. Recreate it: %s' "$item" "$repair" ;;
          parameter) found "$rank" 4 "$host" 'the kernel parameter %s is no longer set. If that comes back after a reboot, a file in /etc/sysctl.d overrides it. Set it: %s' "$item" "$repair" ;;
          edited) found 89 0 "$host" 'the manifest of %s was edited, and the component answers. If the edit is not deliberate: %s' "$item" "$(runbook repair-host "--node $host --manifest $item" "$(by_hand)")" ;;
          broken)
            # The other components cannot answer without etcd, whatever their manifests say.
            if [ "$item" = etcd ] || [ "${said[$host etcd]-}" != silent ]; then
              found 54 4 "$host" 'the manifest of %s was edited, and the component does not answer. Restore it: %s' "$item" "$repair"
            fi
            ;;
          disabled) found 78 4 "$host" '%s is disabled, and would not start after a reboot. Enable it: %s' "$item" "$repair" ;;
          hung) found "$rank" 4 "$host" '%s runs, but does not answer. %s' "$item" "$repair" ;;
          looping | stopped)
            # The check of the programs reports these.
            if [ "${said[$host runtime]-}" = "$item" ]; then continue; fi
            if [[ -n ${said[$host stopped-$item]-} && (-n $is_master || $item = kubelet) ]]; then continue; fi
            if [ "$what" = stopped ]; then
              found "$rank" 4 "$host" '%s should run, but does not%s. %s' "$item" "$(words "$item")" "$repair"
            else
              found "$rank" 4 "$host" '%s fails each time that systemd starts it%s. Another restart will not help. Restore its files: %s' "$item" "$(words "$item")" "$repair"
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

ask_for_marks() {
  if [[ $unwell != *kube-apiserver* ]]; then
    kubectl get nodes --server="https://$address:6443" --request-timeout=5s -o 'jsonpath=@marks@' | grep '^marks '
  fi
}
# Labels and taints. Each line of the answer has the name, the labels as JSON, and the taints as KEY=VALUE:EFFECT.
check_marks() {
  # @missing_marks@
  marks=$(for host in $masters; do grep '^marks ' "$work/$host" && break; done || true)
  while IFS='|' read -r host labels taints; do
    host=${host#marks }
    case " $masters @workers@ " in *" ${host:-?} "*) ;; *) continue ;; esac
    missing=$(missing_marks "$host" "$labels" "$taints" | xargs)
    if [[ $missing = *node-role.kubernetes.io/control-plane* ]]; then
      found 72 4 "$host" 'its Node has lost the role of a master: it lacks %s. Ordinary Pods may be scheduled next to the keys of the CAs. Restore it: %s' "$missing" "$(repair 'kubeadm init phase mark-control-plane')"
    elif [ -n "$missing" ]; then
      found 76 4 "$host" 'its Node lacks labels or taints that the program has: %s. Restore them: %s' "$missing" "$(runbook repair-host "--node $host" "$(by_hand)")"
    fi
    for taint in $taints; do
      if [[ $taint =~ ^node(-role)?\.(cloudprovider\.)?kubernetes\.io/ || " $(planned_marks "$host") " = *" $taint "* ]]; then continue; fi
      rank=89 severity=0
      # If every worker has it, no ordinary Pod can be scheduled.
      if [[ $taint != *:PreferNoSchedule && -n $workers && $(grep -E "^marks (${workers// /|})\|" <<< "$marks" | grep -cvF "$taint") = 0 ]]; then rank=76 severity=4; fi
      found "$rank" "$severity" "$host" 'its Node has the taint %s, which is not in the program. If that is not deliberate: %s' "$taint" "${KVORUM_KUBECTL:-kubectl} taint node $host ${taint%%=*}:${taint##*:}-"
    done
  done <<< "$marks"
}
