# What status.sh asks and concludes about the files, services and Node of a host.

ask() {
  # A new kubelet writes its kubelet.conf before it has the certificate that the file names.
  is_joining() {
    [[ ! -e /var/lib/kvorum/member && ! -e /var/lib/kubelet/pki/kubelet-client-current.pem ]] &&
      [[ -e /etc/kubernetes/bootstrap-kubelet.conf || -e /etc/systemd/system/kvorum-join.service ]]
  }
  # compare_with_record CREDENTIAL...
  compare_with_record() {
# @compare_host@
# @credentials@
# @works@
    if can_verify ca; then find_missing_name | sed 's/.*/missing-name &/'; fi
    if is_joining; then
      echo 'joining yes'
    elif [ -e /etc/kubernetes/kubelet.conf ] || [ -e /var/lib/kvorum/member ]; then
      echo 'joined yes'
      if has_record; then echo 'record yes'; elif [ -e "$record/before" ]; then echo 'record changing'; else echo 'record none'; fi
      damaged_credentials "$@" | sed -e "s#.*\.crt\$#differs damaged $pki/&#" -e 's#.*\.conf$#differs damaged /etc/kubernetes/&#'
    fi
    compare_files | while read -r state path; do
      case $state$path in
        changed/etc/kubernetes/manifests/*)
          pod=$(basename "$path" .yaml)
          if works "$pod"; then echo "differs edited $pod"; else echo "differs broken $pod"; fi
          ;;
        # The check of the components reports it.
        missing/etc/kubernetes/manifests/*) ;;
        *) echo "differs $state $(escape_path "$path")" ;;
      esac
    done
    compare_parameters | sed 's/^/differs parameter /'
    compare_services | sed 's/^/differs /'
  }
  in_background compare_with_record "${credential_names[@]-kubelet}"
}
# A master runs the same comparison as a worker, with more credentials.
master_credentials() {
  credential_names=(certificates kubelet controller-manager scheduler)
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
    missing=$(missing_marks "$(planned_marks "$host")" "$labels" "$taints" | xargs)
    if [[ $missing = *node-role.kubernetes.io/control-plane* ]]; then
      found master-role-missing "$RANK_NODE" problem "$host" 'its Node has lost the role of a master: it lacks %s. Ordinary Pods may be scheduled next to the keys of the CAs. Restore it: %s' "$missing" "$(repair 'kubeadm init phase mark-control-plane')"
    elif [ -n "$missing" ]; then
      found node-metadata-missing "$RANK_SCHEDULING" problem "$host" 'its Node lacks labels or taints that the program has: %s. Restore them: %s' "$missing" "$(runbook repair-host "--node $host" "$(by_hand)")"
    fi
    for taint in $taints; do
      if [[ $taint =~ ^node\.kubernetes\.io/(not-ready|un[a-z]*able|.*-pressure|network-unavailable) || " $(planned_marks "$host") " = *" $taint "* ]]; then continue; fi
      if [[ $taint = node-role.kubernetes.io/* && " $masters " = *" $host "* ]]; then continue; fi
      rank=$RANK_OBSERVATION severity=note
      if [[ $taint = node.kubernetes.io/out-of-service* && ${nodes[$host]} = True* ]] || { [[ $taint != *:PreferNoSchedule ]] && have_all_workers "$taint"; }; then rank=$RANK_SCHEDULING severity=problem; fi
      found node-taint-unplanned "$rank" "$severity" "$host" 'its Node has the taint %s, which is not in the program. If that is not deliberate: %s' "$taint" "$(kubectl_command "taint node $host ${taint%%=*}:${taint##*:}-")"
    done
  done
}
