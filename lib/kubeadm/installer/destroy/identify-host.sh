# identify_host: runs on a host as root, and changes nothing. Each line is the name of a fact, and its value if it has one.
identify_host() {
  local file
  set +e
  for file in /etc/{kvorum,kubernetes}/pki/ca.crt; do
    if [ -s "$file" ]; then echo "ca $(base64 --wrap=0 "$file")"; fi
  done
  if [ -d /etc/kvorum ]; then echo installed; fi
  if [ -e /var/lib/kvorum/member ]; then echo member; fi
  if [[ -e /var/lib/kvorum/creating || -e /etc/systemd/system/kvorum-join.service.d/create.conf ]]; then echo creating; fi
  if [ -e /var/lib/kvorum/destroying ]; then echo destroying; fi
  if [[ -e /var/lib/etcd/member || -e /etc/kubernetes/kubelet.conf ]]; then echo data; fi
  if [ -e /run/kvorum.lock ] && ! flock --nonblock /run/kvorum.lock true; then echo "busy $(< /run/kvorum.lock)"; fi
  host_identity | sed -n 's/^./identity &/p'
  openssl x509 -noout -subject -nameopt multiline -in /var/lib/kubelet/pki/kubelet-client-current.pem | sed -n 's/.*= system:node:/name /p'

  # A kubelet may not read the namespace that identifies a cluster, but it may read Services.
  if print_uid api admin default/services/kubernetes; then
    # With an external etcd, only the API knows the identity.
    print_uid identity admin kube-system
    get_as admin nodes --output=name | tr / ' '
  else
    print_uid api kubelet default/services/kubernetes
  fi
  return 0
} 2> /dev/null

# print_uid FACT KUBECONFIG_NAME PATH_BELOW_NAMESPACES
print_uid() { [[ $(get_as "$2" --raw "/api/v1/namespaces/$3") =~ \"uid\":\ *\"([^\"]+) ]] && echo "$1 ${BASH_REMATCH[1]}"; }

# get_as KUBECONFIG_NAME ARGUMENT...
get_as() { [ -s "/etc/kubernetes/$1.conf" ] && timeout 20 kubectl --kubeconfig="/etc/kubernetes/$1.conf" --request-timeout=10s get "${@:2}"; }
