opening() {
  # Lets the masters distinguish a retried step from a new run.
  run_id=$$-$(date +%s)
  # The settings that an interrupted run has replaced.
  replaced=$(cat ~/.kvorum/"${local_name:-$cluster}"-ClusterConfiguration.yaml 2> /dev/null || true)
}

# The cluster has the new kubeadm settings
is_keep_configuration() {
  stored=$(kube -n kube-system get configmap kubeadm-config -o 'jsonpath={.data.ClusterConfiguration}')
  # @find_wanted@
  if [ -z "$version" ]; then return 1; fi
  answer test "$stored" = "$wanted"
}
do_keep_configuration() {
  stored=$(kube -n kube-system get configmap kubeadm-config -o 'jsonpath={.data.ClusterConfiguration}')
  # @find_wanted@
  mkdir -p ~/.kvorum
  echo "$stored" > ~/.kvorum/"${local_name:-$cluster}"-ClusterConfiguration.yaml
  new=$(kube -n kube-system create configmap kubeadm-config --from-file=ClusterConfiguration=/dev/stdin --dry-run=client -o yaml <<< "$wanted")
  kube replace -f - <<< "$new"
}

# The control plane of the host has the new settings
is_apply_settings() {
  on "$1" << 'HOST'
# @unless_policy@
# @new_manifests@
for pod in kube-scheduler kube-controller-manager kube-apiserver; do
  if ! has_settings "$pod"; then echo "no: $pod does not have the new settings" && return; fi
done
# @unless_patches_stored@
echo yes
HOST
}
do_apply_settings() {
  on "$1" << 'HOST'
# @stop_after_rollback@
# @write_policy@
# @new_manifests@
while read -r file; do
  if [ -e "$file" ] || [[ " ${new_files[*]-}" = *" $file:"* ]]; then continue; fi
  echo "$host lacks $file, which the new manifests mount. Restore the file first" >&2 && exit 1
done < <(awk '/^ *path: / { path = $NF } /^ *type: File$/ { print path }' "$new"/kube-*.yaml)
# @mark_unfinished@
# @hand_over@
mkdir -p /var/lib/kvorum/manifests-before
# @restart_functions@
# @set_manifest@
# @restart_with_rollback@
for pod in kube-scheduler kube-controller-manager kube-apiserver; do
  if has_settings "$pod"; then continue; fi
  manifest=/etc/kubernetes/manifests/$pod.yaml
  if [ -e "$manifest" ] && ! cmp -s "$manifest" "$new/$pod.yaml"; then cp -p "$manifest" /var/lib/kvorum/manifests-before/; fi
  stop_for_restart "$pod"
  set_manifest "$pod" "$new/$pod.yaml"
  start_static_pods "$pod"
done
# @store_patches@
rm -f /var/lib/kvorum/confirmed-edits
HOST
}
# Ends the script after a failed step. If the first master was rolled back, the whole change is: joins and upgrades must not find its
# settings in the ConfigMap, and the synth must not keep this script. A later master has a problem of its own, so that run stays open.
abandon_change() {
  # Any other failure may be temporary, so the step is retried.
  # shellcheck disable=SC2016 # the host expands the variable
  on "$1" <<< '@has_rolled_back@' 2>> "$log" || return 75
  on "$1" <<< '@rollback_succeeded@' 2>> "$log" || return 1
  if [ "$1" != "${masters%% *}" ]; then
    tell '      Masters that were done before this one keep the new settings.'
    return 1
  fi
  history=$(awk '$1 == "END" { lines = ""; next } { lines = lines $0 "\n" } END { printf "%s", lines }' "$journal")
  if grep -q ' begins configuration$' <<< "$history"; then
    saved=~/.kvorum/"${local_name:-$cluster}"-ClusterConfiguration.yaml
    old=$(kube -n kube-system create configmap kubeadm-config --from-file=ClusterConfiguration=/dev/stdin --dry-run=client -o yaml < "$saved") || return 1
    kube replace -f - <<< "$old" >> "$log" || return 1
    tell '      The ConfigMap kubeadm-config has its previous settings again.'
  fi
  if grep -q ' done etcd-' <<< "$history"; then
    tell '      etcd keeps its new settings.'
    return 1
  fi
  # @unmark@
  # Other runbooks have changed more than the API server by now.
  if [ "$operation" = reconfigure-control-plane ]; then note 'END rolled-back'; fi
  return 1
}

write_policy() {
  rm -f @copy@
  if [ "$(cat @path@ || true)" != "$policy" ]; then
    mkdir -p @folder@
    (umask 077 && echo "$policy" > @copy@)
  fi
}
unless_policy() {
  if [ "$(cat @path@ || true)" != "$policy" ]; then echo "no: the host has a different audit policy" && return; fi
}

# Lets kubeadm write the manifests to a temporary folder, and defines has_settings.
new_manifests() {
  new=/run/kvorum-manifests
  rm -rf "$new"
  mkdir -p "$new"
  # @find_settings@
  {
    printf '%s\n' "$settings"
# @this_host@
  } > "$new/kubeadm.conf"
  KUBEADM_INIT_DRYRUN_DIR=$new kubeadm init phase control-plane all --dry-run --config="$new/kubeadm.conf" > /dev/null
  # kubeadm 1.31 writes them to a subfolder.
  find "$new" -mindepth 2 -name 'kube-*.yaml' -exec mv {} "$new" ';'
  # @keep_accepted_edits@
  # @new_files@
  # has_settings POD: whether it runs with the new manifest, and has started since its mounted files last changed.
  has_settings() {
    local file pid running
    cmp -s "$new/$1.yaml" "/etc/kubernetes/manifests/$1.yaml" || return 1
    pid=$(pgrep -o -f "^$1 ") || return 1
    running=$(ps -o etimes= -p "$pid") || return 1
    while read -r file; do
      if [ "$running" -gt $(($(date +%s) - $(stat -c %Y "$file"))) ]; then return 1; fi
    done < <(sed -n 's/^ *path: \(\/etc\/kubernetes\/.*\.yaml\)$/\1/p' "$new/$1.yaml")
    # @check_new_files@
  }
}
find_stored_settings() {
  settings=$(kubectl -n kube-system get configmap kubeadm-config -o 'jsonpath={.data.ClusterConfiguration}')
}

# The API server presents a certificate with the new names
is_certificate_names() {
  on "$1" << 'HOST'
# @unless_issued_here@
# @new_certificate@
names() { openssl x509 -noout -ext subjectAltName | tr -d ' ' | tr , '\n' | sort -u; }
wanted=$(names < "$new/apiserver.crt")
if [ "$(names < @pki@/apiserver.crt)" != "$wanted" ]; then echo "no: the API server certificate has different names" && return; fi
shown=$(openssl s_client -connect "$address:6443" < /dev/null 2> /dev/null || true)
if [ "$(names <<< "$shown")" = "$wanted" ]; then echo yes; else echo "no: the API server has not loaded the new certificate yet"; fi
HOST
}
do_certificate_names() {
  on "$1" << 'HOST'
# @new_certificate@
umask 077
tar -cf "/var/lib/kvorum/kubernetes-$(date +%s).tar" -C / etc/kubernetes
cd @pki@
install -m 600 "$new/apiserver.key" apiserver.key.new
install -m 644 "$new/apiserver.crt" apiserver.crt.new
cp apiserver.crt.new /var/lib/kvorum/issued-apiserver.crt
sync apiserver.key.new apiserver.crt.new
# The API server reloads them as soon as the key and the certificate match.
mv apiserver.key.new apiserver.key
mv apiserver.crt.new apiserver.crt
HOST
}
# A reverted change may have left a certificate with other names. One that somebody else has issued stays.
unless_issued_here() {
  if ! cmp -s @pki@/apiserver.crt /var/lib/kvorum/issued-apiserver.crt; then echo 'yes: the names do not change' && return; fi
}

# `kubeadm certs renew` would keep the old names. kubeadm uses the configured ones only in a folder without a certificate.
new_certificate() {
  new=$(mktemp -d /run/kvorum-certificate.XXXXXX)
  trap 'rm -rf "$new"' EXIT
  ln -s @pki@/ca.crt @pki@/ca.key "$new"
  {
    kubectl -n kube-system get configmap kubeadm-config -o 'jsonpath={.data.ClusterConfiguration}' | grep -v '^certificatesDir:'
    echo "certificatesDir: $new"
# @this_host@
  } > "$new/kubeadm.conf"
  kubeadm init phase certs apiserver --config="$new/kubeadm.conf" > /dev/null
}
