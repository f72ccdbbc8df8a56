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

# Joins a host that has no machine config. The token and the key are in root's files, so the process list does not show them.
run_kubeadm_join() {
  umask 077
  mkdir -p /run/kvorum-join
  echo "$discovery" > /run/kvorum-join/discovery.conf
  cat > /run/kvorum-join/join.yaml << END
apiVersion: kubeadm.k8s.io/@api@
kind: JoinConfiguration
# @ca_path@
discovery: {file: {kubeConfigPath: /run/kvorum-join/discovery.conf}}
nodeRegistration: @registration@
# @control_plane@
END
  # @add_patches@
  kubeadm join --config=/run/kvorum-join/join.yaml
  rm -r /run/kvorum-join
}

add_master_patches() {
  if [ ! -d @folder@ ]; then echo "$host lacks the kubeadm patches: copy @folder@ from another master" >&2 && exit 1; fi
  echo 'patches: {directory: @folder@}' >> /run/kvorum-join/join.yaml
}
# Most patches are for the control plane, so workers may not have the folder.
add_worker_patches() {
  if [ -d @folder@ ]; then echo 'patches: {directory: @folder@}' >> /run/kvorum-join/join.yaml; fi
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

# Ends a check with no and kubeadm's error, when the host's attempts to join fail.
unless_join_fails() {
  failure=$(on "$1" 2> /dev/null << 'HOST' || true
# @print_join_failure@
HOST
  )
  if [ -n "$failure" ]; then echo "no: kubeadm has failed, and is tried again until you fix the cause:"$'\n'"$failure" && return; fi
}

# The host is a master, in a cluster with an external etcd.
is_master_without_member() {
  on serving << 'HOST'
state=$(member_state "$its_address")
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

diagnose_join() {
  on "$1" << 'HOST'
# @print_kubelet_error@
HOST
}
