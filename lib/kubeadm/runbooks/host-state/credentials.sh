# Recreates certificates and kubeconfigs from the CA. Only the serving certificates need the cluster's settings.

# Lines for a master.
sign_kubeconfig() {
  # sign_kubeconfig SERVER OPTION...: prints a new kubeconfig.
  sign_kubeconfig() {
    local server=$1 settings
    shift
    settings=$(printf 'apiVersion: kubeadm.k8s.io/@api@\nkind: ClusterConfiguration\nkubernetesVersion: %s\ncertificatesDir: @pki@\n' "$(kubeadm version -o short)"
      printf -- '---\napiVersion: kubeadm.k8s.io/@api@\nkind: InitConfiguration\nlocalAPIEndpoint: {advertiseAddress: %s}\n' "$address"
      echo "nodeRegistration: {criSocket: unix:///run/containerd/containerd.sock}")
    kubeadm kubeconfig user --config=<(echo "$settings") "$@" | sed "s#server: .*#server: $server#"
  }
}

# Installs $kubeconfig, with its certificate in the file that the kubelet renews automatically.
write_kubelet_kubeconfig() {
  pem=/var/lib/kubelet/pki/kubelet-client-current.pem
  new=${pem%current.pem}$(date +%Y-%m-%d-%H-%M-%S).pem
  mkdir -p "${pem%/*}"
  (umask 077 && printf '%s\n' "$kubeconfig" | sed -n 's/^ *client-\(certificate\|key\)-data: //p' | while read -r part; do printf %s "$part" | base64 -d; done > "$new")
  grep -q 'PRIVATE KEY' "$new"
  ln -sfn "$new" "$pem"
  printf '%s\n' "$kubeconfig" | sed -E "s#(client-(certificate|key))-data: .*#\1: $pem#" | put_back /etc/kubernetes/kubelet.conf 600
}

# The certificates and kubeconfigs of the master are intact
is_recreate_credentials() {
  if [ "$role" != master ]; then echo yes && return; fi
  on "$1" << 'HOST'
# @credentials@
damaged=$(damaged_credentials certificates admin controller-manager scheduler kubelet)
if [ -z "$damaged" ]; then echo yes; else echo "no: missing or damaged: ${damaged//$'\n'/, }"; fi
HOST
}
do_recreate_credentials() {
  on "$1" << 'HOST'
# @credentials@
# @replace_files@
# @sign_kubeconfig@
for name in $(damaged_credentials admin controller-manager scheduler kubelet | sed 's/\.conf$//'); do
  case $name in
    admin) kubeconfig=$(sign_kubeconfig 'https://@endpoint@' --client-name=kubernetes-admin --org=kubeadm:cluster-admins) ;;
    kubelet) kubeconfig=$(sign_kubeconfig 'https://@endpoint@' "--client-name=system:node:$host" --org=system:nodes) ;;
    *) kubeconfig=$(sign_kubeconfig "https://$address:6443" "--client-name=system:kube-$name") ;;
  esac
  if [ "$name" != kubelet ]; then
    printf '%s\n' "$kubeconfig" | put_back "/etc/kubernetes/$name.conf" 600
    continue
  fi
# @write_kubelet_kubeconfig@
  write_kubelet_kubeconfig
done
damaged=$(damaged_credentials certificates | sed 's/\.crt$//')
if [ -z "$damaged" ]; then return; fi
# @find_settings@
find_settings
# kubeadm creates a certificate only in a folder that does not have it yet.
new=$(mktemp -d /run/kvorum-certificate.XXXXXX)
trap 'rm -rf "$new"' EXIT
mkdir "$new/etcd"
for file in {ca,front-proxy-ca,etcd/ca}.{crt,key}; do ln -s "$pki/$file" "$new/$file"; done
settings="$(grep -v '^certificatesDir:' <<< "$settings")"$'\n'"certificatesDir: $new"
# @write_settings@
for name in $damaged; do
  kubeadm init phase certs "${name/\//-}" --config="$new/kubeadm.conf"
  put_back "$pki/$name.key" 600 < "$new/$name.key"
  put_back "$pki/$name.crt" 644 < "$new/$name.crt"
done
HOST
}

# The kubeconfig of the worker is intact
is_recreate_kubeconfig() {
  if [ "$role" = master ]; then echo yes && return; fi
  on "$1" << 'HOST'
# @credentials@
if [ -z "$(damaged_credentials kubelet)" ]; then echo yes; else echo 'no: kubelet.conf or its certificate is missing or damaged'; fi
HOST
}
do_recreate_kubeconfig() {
  kubeconfig=$(on serving << 'HOST'
# @sign_kubeconfig@
sign_kubeconfig 'https://@endpoint@' "--client-name=system:node:$its_name" --org=system:nodes
HOST
  )
  on "$1" << 'HOST'
# @replace_files@
# @write_kubelet_kubeconfig@
write_kubelet_kubeconfig
HOST
}

# Sets settings to the ClusterConfiguration. It queries each API server directly, because the host's balancer may be broken.
find_settings() {
  settings=''
  for one in $addresses; do
    if [ -n "$settings" ]; then break; fi
    settings=$(kubectl --server="https://$one:6443" --request-timeout=5s -n kube-system get configmap kubeadm-config \
      -o 'jsonpath={.data.ClusterConfiguration}' 2> /dev/null || true)
  done
  if [ -z "$settings" ]; then settings=$(cat /var/lib/kvorum/delivered/ClusterConfiguration.yaml 2> /dev/null || true); fi
  if [ -z "$settings" ]; then settings=$(awk -v RS='(^|\n)---\n' '/kind: ClusterConfiguration/' /etc/kvorum/kubeadm.yaml || true); fi
  # @use_accepted@
  if [ -z "$settings" ]; then echo 'no API server answers, and the kubeadm settings are not on this host' >&2 && exit 1; fi
}
write_settings() {
  {
    printf '%s\n' "$settings"
# @this_host@
    if [ -e @patches@ ]; then echo 'patches: {directory: @patches@}'; fi
  } > "$new/kubeadm.conf"
}
