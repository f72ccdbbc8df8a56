# The host has no leftovers from a previous installation
is_clear_host() {
  left=$(on "$1" << 'HOST'
if [ -e @data_dir@/member ]; then echo "the host has etcd data" && return; fi
for file in @marks@; do
  if [ -e "$file" ]; then echo "the host was previously a master" && return; fi
done
HOST
  )
  if [ -z "$left" ]; then echo yes && return; fi
  state=$(on serving << 'HOST'
standing "$its_address"
HOST
  )
  if [ "$state" = absent ]; then echo "no: $left"; else echo yes; fi
}
do_clear_host() {
  on "$1" << 'HOST'
# @stop_joining@
# Without this phase kubeadm leaves the data of etcd alone: it would delete the last copy, too.
if command -v kubeadm > /dev/null; then kubeadm reset --force --skip-phases=remove-etcd-member@cert_dir@; fi
mkdir -p @data_dir@-old
if [ -e @data_dir@/member ]; then mv @data_dir@/member "@data_dir@-old/$(date +%s)"; fi
rm -rf /etc/kubernetes/stopped /var/lib/kvorum/member /var/lib/kvorum/begun-*
# Hosts that join when they boot have their CAs here.
if [ -e /etc/kvorum/pki ]; then mkdir -p /etc/kubernetes/pki && cp -R /etc/kvorum/pki/. /etc/kubernetes/pki/; fi
HOST
}

stop_joining() {
  for unit in kvorum-init kvorum-join; do
    if [ -e "/etc/systemd/system/$unit.service" ]; then systemctl stop "$unit"; fi
  done
}

# Prints a kubeconfig with a new bootstrap token. Discovery by token alone fails in clusters that reject anonymous requests.
print_discovery() {
  token=$(kubeadm token create --ttl=1h)
  server=$(kubectl config view -o 'jsonpath={.clusters[0].cluster.server}')
  ca=$(base64 -w 0 @pki@/ca.crt)
  clusters="[{name: c, cluster: {server: \"$server\", certificate-authority-data: $ca}}]"
  users="[{name: u, user: {token: $token}}]"
  echo "{apiVersion: v1, kind: Config, clusters: $clusters, users: $users, contexts: [{name: x, context: {cluster: c, user: u}}], current-context: x}"
}

upload_certificates() {
  kubeadm init phase upload-certs --upload-certs --certificate-key="$key" > /dev/null
}
# Only a configuration file can tell this phase that the certificates are in another folder.
upload_from_folder() {
  settings=$(mktemp /run/kvorum-upload.XXXXXX)
  trap 'rm -f "$settings"' EXIT
  {
    kubectl -n kube-system get configmap kubeadm-config -o 'jsonpath={.data.ClusterConfiguration}'
    printf '\n---\napiVersion: kubeadm.k8s.io/@api@\nkind: InitConfiguration\ncertificateKey: "%s"\n' "$key"
    echo "localAPIEndpoint: {advertiseAddress: $address}"
    echo "nodeRegistration: {name: $host, criSocket: unix:///run/containerd/containerd.sock}"
  } > "$settings"
  kubeadm init phase upload-certs --upload-certs --config="$settings" > /dev/null
}

# Token and key are in files of root, and in no list of processes.
do_join_master() {
  discovery=$(on serving << 'HOST'
# @print_discovery@
HOST
  )
  certificate_key=$(on serving << 'HOST'
key=$(kubeadm certs certificate-key)
# @upload_certificates@
echo "$key"
HOST
  )
  on "$1" << 'HOST'
umask 077
mkdir -p /run/kvorum-join
echo "$discovery" > /run/kvorum-join/discovery.conf
cat > /run/kvorum-join/join.yaml << END
apiVersion: kubeadm.k8s.io/@api@
kind: JoinConfiguration
# @ca_path@
discovery: {file: {kubeConfigPath: /run/kvorum-join/discovery.conf}}
nodeRegistration: {name: "$host", ignorePreflightErrors: [@leftovers@]}
controlPlane: {certificateKey: "$certificate_key", localAPIEndpoint: {advertiseAddress: "$address"}}
END
kubeadm join --config=/run/kvorum-join/join.yaml
rm -r /run/kvorum-join
HOST
}

# A host that joins when it boots. An attempt that has not got in yet is restarted: it would wait for minutes with an expired token.
do_start_join() {
  discovery=$(on serving << 'HOST'
# @print_discovery@
HOST
  )
  on "$1" << 'HOST'
if [ -e /var/lib/kvorum/member ]; then return; fi
(umask 077 && echo "$discovery" > /etc/kvorum/discovery.conf)
if [ ! -e /etc/kubernetes/kubelet.conf ] && [ ! -e /etc/kubernetes/bootstrap-kubelet.conf ]; then
# @stop_joining@
fi
for unit in kvorum-init kvorum-join; do
  if [ -e "/etc/systemd/system/$unit.service" ]; then systemctl start --no-block "$unit"; fi
done
HOST
}

# The host is a master, where the masters carry no etcd member.
is_master_without_member() {
  on serving << 'HOST'
state=$(standing "$its_address")
if [ "$state" = voter ]; then echo yes; else echo "no: it is not a master yet"; fi
HOST
}

# The host is a worker
is_join_worker() {
  ready='jsonpath={.status.conditions[?(@.type=="Ready")].status}'
  answer test "$(kube get node "$1" --ignore-not-found -o "$ready")" = True
}
do_join_worker() {
  discovery=$(on serving << 'HOST'
# @print_discovery@
HOST
  )
  on "$1" << 'HOST'
umask 077
mkdir -p /run/kvorum-join
echo "$discovery" > /run/kvorum-join/discovery.conf
cat > /run/kvorum-join/join.yaml << END
apiVersion: kubeadm.k8s.io/@api@
kind: JoinConfiguration
# @ca_path@
discovery: {file: {kubeConfigPath: /run/kvorum-join/discovery.conf}}
nodeRegistration: {name: "$host", ignorePreflightErrors: [@leftovers@]}
END
kubeadm join --config=/run/kvorum-join/join.yaml
rm -r /run/kvorum-join
HOST
}
