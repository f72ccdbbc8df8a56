opening() {
  key=$(tr -d '[:space:]' < "$key_file")
  if [[ ! $key =~ ^[A-Za-z0-9+/]{43}=$ ]]; then refuse "--key: $key_file does not hold 32 bytes in base64"; fi
}

# The masters have no keys other than the old and the new one
is_known_keys() {
  on "$1" << 'HOST'
# @config@
case $keys in
  '@old@' | '@old@ @new@' | '@new@ @old@' | '@new@') ;;
  *) echo "no: $host has the keys $keys" && return ;;
esac
if has_additions; then
  echo "no: $config on $host has more than Secrets and secretbox configured, and the rotation would overwrite the rest" && return
fi
if [ "$keys" != @old@ ] && [ "$(secret_of @new@)" != "$key" ]; then echo "no: $host already has a different @new@" && return; fi
echo yes
HOST
}

# The API server runs with the keys of this stage, or of a later one.
is_use_keys() {
  on "$1" << 'HOST'
# @config@
case $keys in '@done@') ;; *) echo "no: it has $keys" && return ;; esac
pid=$(pgrep -o -f '^kube-apiserver ') || { echo "no: the API server does not run" && return; }
# A container keeps the file with which it was started.
if [ "$(cat "/proc/$pid/root$config")" = "$(cat "$config")" ]; then echo yes; else echo "no: the API server has not restarted yet"; fi
HOST
}
do_use_keys() {
  on "$1" << 'HOST'
# @config@
# @hand_over@
case $keys in
  '@done@') ;;
  *)
    wanted=(@wanted@) pairs=()
    for name in "${wanted[@]}"; do
      if [ "$name" = @new@ ]; then secret=$key; else secret=$(secret_of "$name"); fi
      pairs+=("$name" "${secret:?}")
    done
    # @forget@
    write_keys "${pairs[@]}"
    ;;
esac
# @restart_functions@
stop_for_restart kube-apiserver
start_static_pods kube-apiserver
HOST
}
forget() {
      rm -f /var/lib/kvorum/secrets-rewritten
}

# Every Secret is encrypted with the key of the program
is_rewrite_secrets() {
  on "$1" << 'HOST'
# @list_secrets@
left=$(list_secrets | awk '$1 != "@new@" { count++ } END { print count + 0 }')
if [ "$left" = 0 ]; then echo yes; else echo "no: etcd still has $left Secrets that are not encrypted with @new@"; fi
HOST
}
do_rewrite_secrets() {
  on "$1" << 'HOST'
# An empty patch changes nothing and cannot conflict. The API server stores an object again if it has read it with an older key.
list=$(kubectl get secrets --all-namespaces -o 'jsonpath={range .items[*]}{.metadata.namespace} {.metadata.name}{"\n"}{end}')
if [ -n "$list" ]; then
  awk '{ printf "{\"apiVersion\":\"v1\",\"kind\":\"Secret\",\"metadata\":{\"namespace\":\"%s\",\"name\":\"%s\"}}\n", $1, $2 }' <<< "$list" |
    kubectl patch -f - --type=merge -p '{}' > /dev/null
fi
touch /var/lib/kvorum/secrets-rewritten
HOST
}

# Masters cannot inspect an external etcd. A marker file shows that all Secrets were rewritten with the new key.
is_rewritten_by_host() {
  on "$1" << 'HOST'
answer test -e /var/lib/kvorum/secrets-rewritten
HOST
}
