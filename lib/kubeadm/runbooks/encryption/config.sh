# Functions for a master that read and write its encryption config, and look at the Secrets in etcd.

# Sets keys to the key names on this host, in order. The API server encrypts with the first one, and decrypts with any.
keys_of_host() {
  config=/etc/kubernetes/encryption/config.yaml keys=''
  if [ -e "$config" ]; then keys=$(awk '$2 == "name:" { printf "%s%s", space, $3; space = " " }' "$config"); fi
}

# secret_of KEY_NAME: that key of this host, in base64. Empty if the host has none.
secret_of() {
  if [ ! -e "$config" ]; then return; fi
  awk -v name="$*" '$2 == "name:" { here = $3 == name } here && $1 == "secret:" { print $2 }' "$config" | tr -d "\"'"
}

# has_additions: whether the config has manual additions, which write_keys would drop.
has_additions() {
  grep -sqvE '^[ -]*((apiVersion|kind|resources|providers|secretbox|keys|name|secret|identity):|secrets$|$)' "$config"
}

# write_keys NAME SECRET [NAME SECRET]...: replaces the config.
write_keys() {
  umask 077
  mkdir -p "${config%/*}"
  {
    printf 'apiVersion: apiserver.config.k8s.io/v1\nkind: EncryptionConfiguration\nresources:\n'
    printf '  - resources:\n      - secrets\n    providers:\n      - secretbox:\n          keys:\n'
    printf '            - name: %s\n              secret: "%s"\n' "$@"
    printf '      - identity: {}\n'
  } > "$config.part"
  sync "$config.part"
  mv "$config.part" "$config"
  sync "${config%/*}"
}

# api_server_flag NAME: its value, also while the API server is stopped. Empty if it is not set.
api_server_flag() {
  { cat /etc/kubernetes/{stopped,manifests}/kube-apiserver.yaml 2> /dev/null || true; } | sed -n "s/^[^#]*--$*=\([^\"' ]*\).*/\1/p" | tail -n 1
}

# list_secrets: prints the key name and the etcd path of each Secret. The name is - unless secretbox has encrypted it.
list_secrets() {
  local prefix
  prefix=$(api_server_flag etcd-prefix)
  prefix=${prefix:-registry}
  ETCDCTL_COMMAND_TIMEOUT=50s etcdctl get "$(tr -s / <<< "/$prefix/secrets/")" --prefix -w fields | cut -c 1-512 | awk -F '"' '
    $2 == "Key" { path = $4 }
    $2 == "Value" { split($4, parts, ":"); print ($4 ~ /^k8s:enc:secretbox:v1:/ ? parts[5] : "-"), path }'
}
