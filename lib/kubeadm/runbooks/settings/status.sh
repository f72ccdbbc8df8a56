# What status.sh asks and concludes about the control plane and the accepted program. Only the names of settings leave a host.

ask() {
  # It ends at the first failure, and then reports no difference.
  compare_settings() (
    set -e
    if compgen -G '@unfinished@/*.yaml' > /dev/null; then echo 'settings-unfinished yes'; fi
# @define_origins@
    if ! has_recorded_manifests || [ -e @record@/before ]; then return; fi
    # In an upgrade, kubeadm has other defaults than the manifests.
    if [ "$(kubeadm version -o short)" != v@version@ ] || ! grep -qE 'kube-apiserver:v@version@\b' /etc/kubernetes/manifests/kube-apiserver.yaml; then return; fi
    kubectl() { command kubectl --kubeconfig=/etc/kubernetes/admin.conf "--server=https://$address:6443" --request-timeout=5s "$@"; }
# @define_comparison@
    find_origins
    if [ -n "$wanted_configuration" ]; then accepted_configuration=$wanted_configuration list_accepted; else cat "$scratch/accepted"; fi > "$scratch/wanted"
    # What a master already runs as the program has it is no difference, whether or not the lock and the record know that.
    differing_names wanted running > "$scratch/unwanted"
    differing_names accepted running | comm -12 - "$scratch/unwanted" > "$scratch/other"
    # The comparison with the record reports what was edited since.
    differing_names accepted recorded | comm -23 - "$scratch/manual" | comm -12 - "$scratch/other" | sed 's/^/settings-differ /'
    comm -12 "$scratch/manual" "$scratch/unwanted" | sed 's/^/settings-edited /'
    differing_names recorded running | comm -12 - "$scratch/other" | cut -d : -f 1 | sort -u > "$scratch/strayed"
    differing_names recorded running | cut -d : -f 1 | sort -u | comm -23 - "$scratch/strayed" | sed 's/^/settings-as-program /'
    echo 'settings-compared yes'
    list_planned "$stored" > "$scratch/stored"
    differing_names accepted stored | comm -12 - <(differing_names wanted stored) | sed 's/^/settings-stored /'
# @ask_for_addons@
  )
  in_background compare_settings 2> /dev/null
}

# Lines for every node. Of two equal flags, the later one counts.
ask_for_kubelet() {
  if pid=$(pgrep -o -x kubelet); then
    tr '\0' '\n' < "/proc/$pid/cmdline" | awk -F = '
      FILENAME != "-" { wanted[$1] = $0; next }
      { running[$1] = $0 }
      END { for (name in wanted) if (FNR && running[name] != wanted[name]) print "settings-of-kubelet", name }' <(echo "$kubelet_flags") - | sort
  fi
}

# Lines for every node. kube-proxy reads its configuration only when it starts, and the kubelet moves this link with each change.
ask_for_kube_proxy() {
  if pid=$(pgrep -o -x kube-proxy) && changed=$(stat -c %Y "/proc/$pid/root/var/lib/kube-proxy/..data") && running=$(ps -o etimes= -p "$pid"); then
    if ((running > $(date +%s) - changed + 5)); then echo 'kube-proxy-outdated yes'; fi
  fi
}

check() {
  # setting_names HOST KEY
  setting_names() { lines_of "$1" "$2" | sed 's/: / /' | paste -s -d , - | sed 's/,/, /g'; }
  check_settings() {
    local severity=@severity@ begun='' in_config_map='' names advice
    if [ -n "$lock_holder$unfinished" ]; then severity=note; fi
    advice=$(runbook reconfigure-control-plane '' "$(as_command 'npx kvorum apply')")
    for host in $masters; do
      # The runbook needs every master, so a lost one must be repaired first.
      if [ -z "${answers[$host end]-}" ] || [ "${answers[$host etcd]-}" = silent ]; then return; fi
      begun+=${answers[$host settings-unfinished]-}
    done
    for host in $masters; do
      names=$(setting_names "$host" settings-differ)
      if [ -n "$names" ]; then
        found control-plane-differs "$RANK_LATENT" "$severity" "$host" 'the control plane differs from the accepted program in: %s. Apply the settings of the program: %s' "$names" "$advice"
      fi
      names=$(setting_names "$host" settings-edited)
      if [ -n "$names" ]; then
        found control-plane-edited "$RANK_DIFFERENCE" note "$host" 'these accepted edits are not in the program, so an upgrade, a restore or a new machine loses them: %s. Add them to the program, or drop them: %s' "$names" "$(restore_manifest "${names%% *}")"
      fi
      in_config_map=${in_config_map:-$(setting_names "$host" settings-stored)}
    done
    if [ -n "$in_config_map" ]; then
      found kubeadm-config-differs "$RANK_LATENT" "$severity" '' 'the ConfigMap kubeadm-config, which new masters read, differs from the accepted program in: %s. Apply the settings of the program: %s' "$in_config_map" "$advice"
    fi
    for addon in kube-proxy coredns; do
      names=$(for host in $masters; do lines_of "$host" "settings-of-$addon"; done | head -n 1 | xargs)
      if [ -n "$names" ]; then
        found addon-settings-differ "$RANK_LATENT" "$severity" '' '%s differs from the accepted program in: %s. Apply the settings of the program: %s' "$addon" "${names// /, }" "$advice"
      fi
    done
    if [ -n "$begun" ] && [ "$unfinished" != reconfigure-control-plane ]; then
      found control-plane-unfinished "$RANK_LATENT" "$severity" '' 'a change of the control plane was started and has not finished. Apply the settings of the program: %s' "$advice"
    fi
  }
  check_settings
  for host in $masters $workers; do
    if [[ -n ${answers[$host kube-proxy-outdated]-} && -z $lock_holder$unfinished ]]; then
      found kube-proxy-outdated "$RANK_DIFFERENCE" note "$host" 'kube-proxy has not restarted since its ConfigMap changed, so it may have other settings than the program. Replace its Pod: %s' \
        "$(unless_stuck host-network "$(kubectl_command "-n kube-system delete pod -l k8s-app=kube-proxy --field-selector spec.nodeName=$host")" "$host")"
    fi
    names=$(setting_names "$host" settings-of-kubelet)
    if [ -n "$names" ]; then
      found kubelet-flags-differ "$RANK_LATENT" @severity@ "$host" 'the kubelet differs from the accepted program in: %s. If the plan has no change for this host, correct /var/lib/kubelet/kubeadm-flags.env there, and restart the kubelet. Otherwise run: %s' "$names" "$(as_command 'npx kvorum apply')"
    fi
  done
}
