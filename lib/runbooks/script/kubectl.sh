# --- kubectl

read -ra kubectl <<< "${KVORUM_KUBECTL:-kubectl}"
kube() {
  if [ -e "$work/kubectl-is-free" ]; then same_cluster < /dev/null || return 1; fi
  "${kubectl[@]}" --request-timeout=15s "$@"
}
# keep_cluster: from here on kubectl talks to the cluster of this moment, whatever context is chosen meanwhile.
keep_cluster() {
  local kept=$work/kubeconfig view=(config view --flatten)
  "${kubectl[@]}" "${view[@]}" > "$kept" 2> /dev/null || view+=(--minify)
  # Other contexts may name files that are gone. Words of one's own may name their users.
  if [ "${#view[@]}" = 4 ] && [ "${#kubectl[@]}" = 1 ]; then "${kubectl[@]}" "${view[@]}" > "$kept" 2> /dev/null || true; fi
  # Paths that are left in it begin at the folder of the old one.
  if [ -s "$kept" ] && ! grep -qE '^ *(tokenFile: [^/]|command: [^/]+/)' "$kept" &&
    shows "$kept" "${view[@]}" && ! shows /dev/null "${view[@]}"; then
    kubectl+=("--kubeconfig=$kept")
  else
    rm "$kept"
    touch "$work/kubectl-is-free"
  fi
}
# shows FILE WORD...: whether kubectl, told to use the file, shows what was kept.
shows() {
  "${kubectl[@]}" "--kubeconfig=$1" "${@:2}" 2> /dev/null | cmp -s - "$work/kubeconfig"
}
# same_cluster: fails when kubectl talks to another cluster than the first time.
same_cluster() {
  local uid
  uid=$("${kubectl[@]}" --request-timeout=15s get namespace kube-system -o 'jsonpath={.metadata.uid}') || return 1
  if [ ! -s "$work/uid" ]; then echo "$uid" > "$work/uid"; fi
  if [ "$uid" != "$(cat "$work/uid")" ]; then
    echo 'kubectl now points to a different cluster: switch back to the context that this run started with' >&2
    return 1
  fi
}
