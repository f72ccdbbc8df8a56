# --- objects in etcd that the API server cannot read

# report_stored_object: advises removing the object that `error` is about. It fails if the error names neither a key nor a kind.
report_stored_object() {
  local key prefix
  if [[ $error =~ \"(/registry/[A-Za-z0-9./:@_-]+)\" ]]; then
    key=${BASH_REMATCH[1]}
    if [ -n "${reported[$key]-}" ]; then return 0; fi
    reported["$key"]=yes
    # The log still names an object for a while after it was deleted. Only the name of an encryption key is shown of its value.
    prefix=$(shared="$shared key" on "${in_quorum[0]}" 2> /dev/null << 'HOST' || echo '?'
etcdctl get "$key" --print-value-only | tr -c 'a-zA-Z0-9:._-' '?' | sed -E 's/^(k8s:enc:[^:]*:[^:]*:[^:?]*|k8s|.).*/\1/'
HOST
    )
    if [ -z "$prefix" ]; then return 0; fi
    found stored-objects-unreadable "$RANK_API_REQUESTS" problem '' 'the API cannot read the object %s, so lists of its kind fail: %s. Its stored value begins with %s. If that names an encryption key that you still have, add the key to the encryption configuration. Otherwise save the value and delete it: %s' "$key" "$error" "$prefix" \
      "$(as_command "$(save "$(etcdctl_at "${in_quorum[0]}" "get $key -w json")" "etcd${key//\//-}.json") && $(etcdctl_at "${in_quorum[0]}" "del $key")")"
  elif [[ $error =~ cacher\ \(([a-z0-9]+) ]]; then
    found stored-objects-unreadable "$RANK_API_REQUESTS" problem '' 'the API cannot read some stored %s: %s. Find the one for which kubectl get fails, among the last written keys. Save it with get -w json, then delete it with del: %s' "${BASH_REMATCH[1]}" "$error" \
      "$(etcdctl_at "${in_quorum[0]}" "get /registry/${BASH_REMATCH[1]}/ --prefix --keys-only --sort-by=MODIFY --order=DESCEND --limit=5")"
  else
    return 1
  fi
}
