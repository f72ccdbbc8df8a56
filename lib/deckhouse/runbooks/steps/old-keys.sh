# Sets old_archive to the backup's files, if they have the keys. Earlier backups from a cloud have none.
find_archive() {
  # @missing_keys@
  old_archive=$(dirname "$snapshot")/kubernetes.tar
  if [ -n "$(missing_keys "$(dirname "$snapshot")")" ]; then old_archive=/dev/null; fi
}

# The master has the CA of the snapshot, or the old keys are available
is_find_old_keys() {
  on "$1" << 'HOST'
keys=/var/lib/kvorum/keys-$identity
if [ -e "$restored" ] || [ -e "$keys/same" ]; then echo yes && return; fi
if [ -e "$keys/pki" ]; then echo 'yes: this master has another CA than the backup, so the old keys will be installed'; else echo no; fi
HOST
}
do_find_old_keys() {
  send "$old_archive" "$1" /var/lib/kvorum/old.tar
  on "$1" << 'HOST'
umask 077
keys=/var/lib/kvorum/keys-$identity snapshot=/var/lib/kvorum/snapshot.db
rm -rf "$keys" "$keys.part"
mkdir -p "$keys.part"
cd "$keys.part"
is_same=''
if [ -s /var/lib/kvorum/old.tar ]; then
  tar -xf /var/lib/kvorum/old.tar --strip-components=2
  if cmp -s pki/ca.crt /etc/kubernetes/pki/ca.crt && cmp -s pki/sa.key /etc/kubernetes/pki/sa.key; then is_same=yes; fi
# Every namespace has the CA in a ConfigMap. The last full line of a certificate is part of its signature.
elif ! grep -aqF /kube-root-ca.crt "$snapshot" || grep -aqF "$(grep -E '^.{64}$' /etc/kubernetes/pki/ca.crt | tail -n 1)" "$snapshot"; then
  is_same=yes
else
  @tool@ snapshot restore "$snapshot" --data-dir=copy > /dev/null
  # The temporary etcd listens on loopback, and requires a client certificate.
  etcd --data-dir=copy --listen-peer-urls=http://127.0.0.1:23791 --listen-client-urls=https://127.0.0.1:23790 \
    --advertise-client-urls=https://127.0.0.1:23790 --client-cert-auth --trusted-ca-file="$ETCDCTL_CACERT" \
    --cert-file=/etc/kubernetes/pki/etcd/server.crt --key-file=/etc/kubernetes/pki/etcd/server.key > log 2>&1 &
  pid=$!
  trap 'kill "$pid" 2> /dev/null || true' EXIT
  until ETCDCTL_ENDPOINTS=https://127.0.0.1:23790 etcdctl get /registry/secrets/kube-system/d8-pki --print-value-only > secret; do kill -0 "$pid"; done
  kill "$pid"
  wait "$pid" || true
  mkdir -p pki/etcd
  for name in {ca,front-proxy-ca,etcd-ca}.{crt,key} sa.{key,pub}; do
    # In protobuf, each value follows its name, with unprintable bytes around both.
    tr -c ' -~' '\n' < secret | awk -v name="$name" '$0 == name { on = 1; next } on && NF { print } on && /^-----END/ { on = 0; exit }' > "pki/${name/etcd-/etcd/}"
    if ! grep -q '^-----END' "pki/${name/etcd-/etcd/}"; then
      cd / && rm -rf "$keys.part"
      echo "this master has another CA than the snapshot, and the old $name is neither in a kubernetes.tar next to the snapshot nor readable in its Secret d8-pki. Use a backup with the keys" && exit 1
    fi
  done
  rm -rf copy log secret
fi
rm /var/lib/kvorum/old.tar
encryption() { sed -n 's/^ *- --encryption-provider-config=//p' "$1/manifests/kube-apiserver.yaml" 2> /dev/null || true; }
if [ -n "$is_same" ]; then
  find . -mindepth 1 -delete
  touch same
elif [ -n "$(encryption .)" ]; then
  if [ -z "$(encryption /etc/kubernetes)" ]; then
    cd / && rm -rf "$keys.part"
    echo 'the Secrets in the snapshot are encrypted, but this API server does not have encryption enabled. Set apiserver.encryptionEnabled in control-plane-manager first' && exit 1
  fi
  old=$(encryption .)
  cp "${old#*/kubernetes/}" encryption.yaml
  encryption /etc/kubernetes > encryption.path
fi
mv "$keys.part" "$keys"
HOST
}

# The master has the keys of the snapshot
is_put_old_keys() {
  on "$1" << 'HOST'
answer test ! -e "/var/lib/kvorum/keys-$identity"
HOST
}
do_put_old_keys() {
  on "$1" << 'HOST'
umask 077
keys=/var/lib/kvorum/keys-$identity
if [ -e "$keys/same" ]; then rm -r "$keys" && exit; fi
if [ ! -e "$restored/kubernetes.tar" ]; then
# @archive@
  mv "$restored/kubernetes.part" "$restored/kubernetes.tar"
fi
for name in {ca,front-proxy-ca,etcd/ca}.{crt,key} sa.{key,pub}; do cat "$keys/pki/$name" > "/etc/kubernetes/pki/$name"; done
if [ -e "$keys/encryption.yaml" ]; then cat "$keys/encryption.yaml" > "$(cat "$keys/encryption.path")"; fi
# @certificate_in@
# @sign_again@
for file in /etc/kubernetes/pki/*.crt /etc/kubernetes/pki/etcd/*.crt /etc/kubernetes/*.conf; do
  case $file in
    */ca.crt | */front-proxy-ca.crt) continue ;;
    *.conf) sed -i "s#certificate-authority-data: .*#certificate-authority-data: $(base64 -w 0 /etc/kubernetes/pki/ca.crt)#" "$file" ;;
  esac
  if [ -n "$(certificate_in "$file")" ]; then sign_again "$file"; fi
done
# The kubelet's client certificate and key are in one file. It requests a new serving certificate automatically.
current=/var/lib/kubelet/pki/kubelet-client-current.pem
if [ -e "$current" ]; then
  openssl x509 -in "$current" > "$keys/kubelet.crt"
  openssl pkey -in "$current" > "$keys/kubelet.key"
  sign_again "$keys/kubelet.crt"
  cat "$keys/kubelet.crt" "$keys/kubelet.key" > "$current.new"
  mv "$current.new" "$current"
fi
rm -f /var/lib/kubelet/pki/kubelet-server-current.pem
rm -r "$keys"
HOST
}

# You have a valid kubeconfig
is_take_old_ca() {
  replaced=$(on "$survivor" << 'HOST'
answer test -e "$restored/kubernetes.tar"
HOST
  )
  if [ "$replaced" = no ] || kube get namespace kube-system > /dev/null 2>&1; then
    if [ -e "$work/admin.conf" ]; then echo "yes: run in each shell: export KUBECONFIG=$HOME/.kvorum/${local_name:-$cluster}.conf"; else echo yes; fi
  else
    echo "no: your kubeconfig is for the replaced CA. Run: export KUBECONFIG=$HOME/.kvorum/${local_name:-$cluster}.conf"
  fi
}
use_new_kubeconfig() {
  # The remaining steps use the new kubeconfig.
  if [ -e "$work/kubeconfig" ]; then cp "$HOME/.kvorum/${local_name:-$cluster}.conf" "$work/kubeconfig"; fi
}
