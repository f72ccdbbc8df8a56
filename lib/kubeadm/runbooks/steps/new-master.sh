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

# Joins a host that has no machine config. The token and the key are in files of root, and in no list of processes.
run_kubeadm_join() {
  umask 077
  mkdir -p /run/kvorum-join
  echo "$discovery" > /run/kvorum-join/discovery.conf
  cat > /run/kvorum-join/join.yaml << END
apiVersion: kubeadm.k8s.io/@api@
kind: JoinConfiguration
# @ca_path@
discovery: {file: {kubeConfigPath: /run/kvorum-join/discovery.conf}}
nodeRegistration: {name: "$host", ignorePreflightErrors: [@leftovers@]}
# @control_plane@
END
  kubeadm join --config=/run/kvorum-join/join.yaml
  rm -r /run/kvorum-join
}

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
# @join_master@
HOST
}

# A host that joins when it boots.
do_start_join() {
  discovery=$(on serving << 'HOST'
# @print_discovery@
HOST
  )
  on "$1" << 'HOST'
# @start_join@
HOST
}

# Ends a question with no and kubeadm's error, when the host's attempts to join fail.
unless_join_fails() {
  failure=$(on "$1" 2> /dev/null << 'HOST' || true
# @print_join_failure@
HOST
  )
  if [ -n "$failure" ]; then echo "no: kubeadm has failed, and is tried again until you fix the cause:"$'\n'"$failure" && return; fi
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
# @join_worker@
HOST
}
