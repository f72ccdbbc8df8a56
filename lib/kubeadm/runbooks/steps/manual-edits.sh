# No manual edit of the manifests is lost without confirmation
is_confirm_edits() {
  # @unless_unaffected@
  names=$(on "$1" << 'HOST'
if ! compgen -G '/etc/kubernetes/manifests/*.yaml' > /dev/null; then return; fi
# @find_edits@
# A confirmation holds for one runbook, and for a day.
confirmed=$(find /var/lib/kvorum/confirmed-edits -mmin -1440 -exec sed -n 's/^@operation@ //p' {} + 2> /dev/null || true)
comm -23 "$scratch/edits" - <<< "$confirmed" | cut -f 1 | uniq | sed 's/^/        /'
HOST
  )
  if [ -z "$names" ]; then echo yes && return; fi
  echo "no: $(tell 'the manifests on %s have manual edits that kubeadm would not write:' "$1")"
  echo "$names"
  # @advice@
}
do_confirm_edits() {
  on "$1" << 'HOST'
# @find_edits@
cut -f 1 "$scratch/edits" | uniq
# @keep_data_folder@
mkdir -p /var/lib/kvorum
(umask 077 && sed 's/^/@operation@ /' "$scratch/edits" > /var/lib/kvorum/confirmed-edits)
HOST
}
advise_program() {
  tell '      To keep them, stop here, and add them to the program or to a kubeadm patch.'
}
advise_saving() {
  tell '      To keep them, stop here and run %s, which saves the edits that the program has.' "$(runbook_command save-settings)"
  tell '      Add the others to the program first, or to a kubeadm patch.'
}
advise_config_map() {
  tell '      To keep them, stop here, and add them to the ConfigMap kubeadm-config or to a kubeadm patch.'
}
keep_data_folder() {
  if grep -q '^etcd: --data-dir' "$scratch/edits"; then
    echo "etcd on $host would start without its data. Save its folder in kubeadm-config, or in a kubeadm patch" >&2 && exit 1
  fi
}

# Lines for a master: lists in $scratch/edits what kubeadm writes neither from the old settings nor from the new ones.
find_edits() {
  # @define_comparison@
  # @list_planned@
  # @list_known@
  sort -u "$scratch/old" "$scratch/new" | comm -23 "$scratch/running" - > "$scratch/edits"
  # @add_removals@
  # Another minor version of kubeadm has other defaults, which would look like edits.
  if [ -s "$scratch/edits" ] && ! grep -qsF "kube-apiserver:$(kubeadm version -o short | cut -d . -f 1,2)." /etc/kubernetes/manifests/kube-apiserver.yaml; then
    sed -i -E '/^[a-z-]+: ([a-z]+Probe|ports|volume flexvolume-dir)[[:space:]]/d' "$scratch/edits"
  fi
}
add_removals() {
  comm -12 "$scratch/old" "$scratch/new" | cut -f 1 | sort -u | comm -23 - <(cut -f 1 "$scratch/running" | sort -u) |
    awk -F : -v unreadable="$(grep -F 'the whole manifest' "$scratch/running")" '!index(unreadable, $1 ":") { print $0 " is removed" }' |
    sort -o "$scratch/edits" "$scratch/edits" -
}
list_stored() {
  list_planned "$stored" | tee "$scratch/old" > "$scratch/new"
}
# What the program itself removes was in the plan. `replaced` has the settings that an interrupted run has replaced.
list_stored_and_wanted() {
  # @find_wanted@
  if [ "$stored" = "$wanted" ] && grep -qxF "kubernetesVersion: $version" <<< "$replaced"; then stored=$replaced; fi
  list_planned "$stored" > "$scratch/old"
  list_planned "$wanted" > "$scratch/new"
}

# Ends a check with yes for a master that is lost, or that leaves. Its manifests say nothing about the cluster.
unless_not_serving() {
  if [[ " ${avoid-} " = *" $1 "* ]]; then echo yes && return; fi
  is_serving=$(on serving << 'HOST'
answer serves "$its_address"
HOST
  )
  if [ "$is_serving" = no ]; then echo yes && return; fi
}
