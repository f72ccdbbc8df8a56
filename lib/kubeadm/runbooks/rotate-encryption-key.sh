opening() {
  key=$(tr -d '[:space:]' < "$key_file")
  if [[ ! $key =~ ^[A-Za-z0-9+/]{43}=$ ]]; then refuse "--key: $key_file does not hold 32 bytes in base64"; fi
}

# Sets keys to the key names on this host, in order. The API server encrypts with the first one, and decrypts with any.
keys_of_host() {
  config=/etc/kubernetes/encryption/config.yaml
  keys=$(awk '$2 == "name:" { printf "%s%s", space, $3; space = " " }' "$config")
}
# Defines `secret_of KEY_NAME`.
secret_of() {
  secret_of() { awk -v name="$*" '$2 == "name:" { here = $3 == name } here && $1 == "secret:" { print $2 }' "$config" | tr -d "\"'"; }
}

# The masters have no keys other than the old and the new one
is_known_keys() {
  on "$1" << 'HOST'
# @keys_of_host@
# @secret_of@
case $keys in
  '@old@' | '@old@ @new@' | '@new@ @old@' | '@new@') ;;
  *) echo "no: $host has the keys $keys" && return ;;
esac
# The rotation rewrites the file, which would drop manual additions.
if grep -q -v -E '^[ -]*((apiVersion|kind|resources|providers|secretbox|keys|name|secret|identity):|secrets$|$)' "$config"; then
  echo "no: $config on $host has more than Secrets and secretbox configured, and the rotation would overwrite the rest" && return
fi
if [ "$keys" != @old@ ] && [ "$(secret_of @new@)" != "$key" ]; then echo "no: $host already has a different @new@" && return; fi
echo yes
HOST
}

# The API server runs with the keys of this stage, or of a later one.
is_use_keys() {
  on "$1" << 'HOST'
# @keys_of_host@
case $keys in '@done@') ;; *) echo "no: it has $keys" && return ;; esac
pid=$(pgrep -o -f '^kube-apiserver ') || { echo "no: the API server does not run" && return; }
# A container keeps the file with which it was started.
if [ "$(cat "/proc/$pid/root$config")" = "$(cat "$config")" ]; then echo yes; else echo "no: the API server has not restarted yet"; fi
HOST
}
do_use_keys() {
  on "$1" << 'HOST'
# @keys_of_host@
# @secret_of@
# @hand_over@
umask 077
case $keys in
  '@done@') ;;
  *)
    wanted=(@wanted@)
    {
      printf 'apiVersion: apiserver.config.k8s.io/v1\nkind: EncryptionConfiguration\nresources:\n'
      printf '  - resources:\n      - secrets\n    providers:\n      - secretbox:\n          keys:\n'
      for name in "${wanted[@]}"; do
        if [ "$name" = @new@ ]; then secret=$key; else secret=$(secret_of "$name"); fi
        printf '            - name: %s\n              secret: "%s"\n' "$name" "${secret:?}"
      done
      printf '      - identity: {}\n'
    } > "$config.part"
    # @forget@
    sync "$config.part"
    mv "$config.part" "$config"
    sync "${config%/*}"
    ;;
esac
# Restarting the kubelet resets the back-off, which delays each start of a container longer than the last.
systemctl restart kubelet
if pid=$(pgrep -o -f '^kube-apiserver '); then
  # The kubelet starts it again. A second signal from a resumed run only makes it exit sooner.
  kill "$pid"
  for ((half_seconds = 0; half_seconds < 60; half_seconds++)); do
    if [ ! -e "/proc/$pid" ]; then break; fi
    # @end_closed@
    sleep 0.5
  done
fi
HOST
}
forget() {
      rm -f /var/lib/kvorum/secrets-rewritten
}

# Every Secret is encrypted with the new key
is_rewrite_secrets() {
  on "$1" << 'HOST'
all=$(ETCDCTL_COMMAND_TIMEOUT=50s etcdctl get /registry/secrets/ --prefix --print-value-only | { grep -a -c -F 'k8s:enc:secretbox:v1:@old@:' || [ $? = 1 ]; })
if [ "$all" = 0 ]; then echo yes; else echo "no: etcd still has $all Secrets encrypted with @old@"; fi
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

# The masters have the key of the snapshot. Its free pages may name earlier keys, too, so one is enough.
is_key_of_snapshot() {
  needed=$(gzip -c -d -f < "$snapshot" | { grep -a -o -E 'k8s:enc:secretbox:v1:key[0-9]+:' || [ $? = 1 ]; } | cut -d : -f 5 | sort -u | xargs)
  if [ -z "$needed" ]; then echo yes && return; fi
  on "$1" << 'HOST'
# @keys_of_host@
for name in $needed; do
  case " $keys " in *" $name "*) echo yes && return ;; esac
done
echo "no: the snapshot needs $needed, but $host has $keys. Copy $config to every master from the kubernetes.tar saved with that snapshot"
HOST
}
