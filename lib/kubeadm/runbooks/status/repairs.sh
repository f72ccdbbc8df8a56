# The repairs that status.sh advises on a kubeadm cluster.

questions() {
  if [ -e /etc/kvorum/network.yaml ]; then echo 'has-network yes'; fi
  awk '/^[a-z]/ { key = $1 } $1 == "disabled:" && $2 == "true" { is_off[key] = 1 }
    END { if (NR && !is_off["dns:"]) print "has-coredns yes"; if (NR && !is_off["proxy:"]) print "has-kube-proxy yes" }' /var/lib/kvorum/delivered/ClusterConfiguration.yaml
}

# Nothing fails without these objects until a node joins or is upgraded.
check_kubeadm_objects() {
  if [ -n "$admin_master" ] && [ "${answers[$admin_master listed-system]-}" = ok ]; then
    create='kubectl --kubeconfig=/etc/kubernetes/admin.conf -n kube-system create configmap'
    if ! has_object ConfigMap/kubeadm-config; then
      found kubeadm-config-map-missing "$RANK_LATENT" problem '' 'the ConfigMap %s is missing, so no node can join or be upgraded. Create it again, from the copy on a master or from a backup: %s' kubeadm-config \
        "$(at "$admin_master" "$create kubeadm-config --from-file=ClusterConfiguration=/var/lib/kvorum/delivered/ClusterConfiguration.yaml")"
    fi
    if ! has_object ConfigMap/kubelet-config; then
      found kubeadm-config-map-missing "$RANK_LATENT" problem '' 'the ConfigMap %s is missing, so no node can join or be upgraded. Create it again, from the copy on a master or from a backup: %s' kubelet-config \
        "$(at "$admin_master" "$create kubelet-config --from-file=kubelet=/var/lib/kubelet/config.yaml")"
    fi
  fi
}

repairs() {
  restore_host() { repair 'journalctl -u kubelet -n 20'; }
  restore_manifest() { unless_stuck host-network "$(repair "cat /etc/kubernetes/manifests/$1.yaml" "--manifest $1")" "$host"; }
  restore_admin() { runbook restore-admin-access '' "$(by_hand)"; }
  restore_addon() { unless_addon_stuck "$1" "$(addon_runbook "$@")"; }
  addon_runbook() {
    local one
    if [[ $1 = coredns || $1 = kube-proxy ]]; then runbook restore-addon "--addon $1 --master $admin_master" "$2" && return; fi
    for one in $admin_master $masters; do
      if [ -n "${answers[$one has-network]-}" ] || [ -e "$folder/../create/network.yaml" ]; then runbook restore-addon "--addon network --master $one" "$2" && return; fi
    done
    echo "$2"
  }
  issue_serving_certificate() {
    tell 'A master approves its request within two minutes. If none does, this shows why: %s' \
      "$(as_command "$(at "$admin_master" 'systemctl enable --now kvorum-approve-kubelets.timer; systemctl start kvorum-approve-kubelets; journalctl -u kvorum-approve-kubelets -n 5') && $own_kubectl get csr")"
  }
  prevent_bootstrap() {
    tell 'This prevents it, but restarts etcd, so change one master at a time, and check the cluster in between: %s' "$(at "$host" 'sed -i "/^ *- etcd$/{p;s/etcd/--initial-cluster-state=existing/}" /etc/kubernetes/manifests/etcd.yaml')"
  }

  # check_delivered SETUP: reports each difference from the host's delivery record, with its repair. SETUP is `installer` or `machine-config`.
  check_delivered() {
    local what item subject count repair is_master='' rank=$RANK_MASTER_FILES
    repair=$(repair 'journalctl -b -p warning -n 40')
    # A worker's problem does not cause one of the control plane.
    case " $masters " in *" $host "*) is_master=yes ;; *) rank=$RANK_NODE_PREREQUISITES ;; esac
    case ${answers[$host record]-} in
      none) found host-record-missing "$RANK_FILES_UNCHECKED" note "$host" 'its files were not compared, because the host has no record of what was delivered. %s' "$(advise_record "$1")" ;;
      changing) found host-change-unfinished "$RANK_HOUSEKEEPING" note "$host" 'its files were not compared, because a change is in progress or was interrupted. If no runbook and no apply.sh is running: %s' "$(at "$host" 'bash /etc/kvorum/record.sh end')" ;;
    esac
    while read -r what item; do
      count=${#finding_ids[@]}
      case $what in
        missing) found file-missing "$rank" problem "$host" '%s was delivered, but is missing. Restore it: %s' "$item" "$repair" ;;
        changed)
          found file-changed "$rank" problem "$host" '%s differs from what was delivered. Restore it: %s' "$item" "$repair"
          offer_to_accept "$item"
          ;;
        added)
          found file-added "$rank" problem "$host" '%s changes a service, but was not delivered. Move it away: %s' "$item" "$repair"
          offer_to_accept "$item"
          ;;
        damaged)
          if [[ $item = */apiserver.crt && -n ${answers[$host missing-name]-} ]]; then
            found api-certificate-name-missing "$rank" problem "$host" '%s lacks the name %s, so requests through the endpoint fail whenever they reach this master. Recreate it: %s' "$item" "${answers[$host missing-name]}" "$repair"
          else
            found credential-damaged "$rank" problem "$host" '%s or its key is missing or damaged, or does not belong to this host and cluster. Recreate it: %s' "$item" "$repair"
          fi
          ;;
        parameter) found kernel-parameter-changed "$rank" problem "$host" 'the kernel parameter %s is no longer set. If that comes back after a reboot, a file in /etc/sysctl.d overrides it. Set it: %s' "$item" "$repair" ;;
        edited)
          if grep -qx "settings-as-program $item" "$work/$host"; then
            found manifest-unrecorded "$RANK_HOUSEKEEPING" note "$host" 'the manifest of %s was edited by hand, and has the settings of the program. Accept it: %s' "$item" "$(at "$host" "bash /etc/kvorum/record.sh add /etc/kubernetes/manifests/$item.yaml")"
            continue
          fi
          found manifest-changed "$RANK_COMPONENT_STATE" problem "$host" 'the manifest of %s differs from what was delivered. Restore it: %s' "$item" "$(restore_manifest "$item")"
          offer_to_accept "/etc/kubernetes/manifests/$item.yaml"
          ;;
        broken)
          # The other components cannot answer without etcd, whatever their manifests say.
          if [ "$item" = etcd ] || [ "${answers[$host etcd]-}" != silent ]; then
            found manifest-broken "$RANK_DAMAGED_STATE" problem "$host" 'the manifest of %s was edited, and the component does not answer. Restore it: %s' "$item" "$repair"
          fi
          ;;
        disabled) found service-disabled "$RANK_LATENT" problem "$host" '%s is disabled, and would not start after a reboot. Enable it: %s' "$item" "$repair" ;;
        hung) found service-hung "$rank" problem "$host" '%s runs, but does not answer. %s' "$item" "$repair" ;;
        looping | stopped)
          # The check of the programs reports these.
          if [ "${answers[$host runtime]-}" = "$item" ]; then continue; fi
          if [[ -n ${answers[$host stopped-$item]-} && (-n $is_master || $item = kubelet) ]]; then continue; fi
          if [ "$what" = stopped ]; then
            found service-stopped "$rank" problem "$host" '%s should run, but does not%s. %s' "$item" "$(error_suffix "$item")" "$repair"
          else
            found service-crash-loop "$rank" problem "$host" '%s fails each time that systemd starts it%s. Another restart will not help. Restore its files: %s' "$item" "$(error_suffix "$item")" "$repair"
          fi
          ;;
      esac
      # shellcheck disable=SC2162 # the backslashes are those of escape_path
      read subject <<< "$item"
      if [ "${#finding_ids[@]}" != "$count" ]; then set_subject "$subject"; fi
      # A member that is stopped by such a problem still has its data, so the master must not be replaced.
      if [ "${answers[$host etcd]-}" = silent ] && [[ $item = */etcd/* || $item =~ ^(etcd|containerd|crio|kubelet)$ ]] && [[ $what != edited && $what != disabled ]]; then
        state["$host"]=repairable
      fi
    done < <(lines_of "$host" differs | sort -s -k 2)
  }
  offer_to_accept() {
    add_alternative "$(tell 'If the change is deliberate, accept it instead: %s' "$(at "$host" "bash /etc/kvorum/record.sh add $1")")"
  }
  advise_record() {
    case $1 in
      installer) tell 'It gets one when apply.sh next updates it' ;;
      *) tell 'Only hosts that join with a current machine config of Kubeadm have one' ;;
    esac
  }
}
