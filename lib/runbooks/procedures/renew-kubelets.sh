# The kubelet has a certificate that is valid
is_renew_own_kubelet() {
  # Skip an unreachable master: the others still need their certificates.
  status=0
  on "$1" << 'HOST' || status=$?
# @unless_kubelet@
HOST
  skip_if_lost "$1" "$status"
}
do_renew_own_kubelet() {
  on "$1" << 'HOST'
# @name_of_kubelet@
# @sign_kubelet@
# @take_credentials@
HOST
}

# Lines for a host: whether its kubelet can talk to the API with the certificate that it has.
unless_kubelet() {
  pem=/var/lib/kubelet/pki/kubelet-client-current.pem
  # The check needs openssl. If the file is missing, the kubelet uses another certificate.
  if [ ! -e "$pem" ] || ! command -v openssl > /dev/null; then echo yes && return; fi
  if openssl x509 -noout -checkend 0 -in "$pem" > /dev/null; then echo yes; else echo "no: $pem has expired"; fi
}

# Lines for a host: reads the node's name from its certificate, because it may differ from the plan.
name_of_kubelet() {
  user=$(openssl x509 -noout -subject -in /var/lib/kubelet/pki/kubelet-client-current.pem | sed 's/.*CN *= *\([^,/]*\).*/\1/')
}

# Lines for a host: installs the certificate that kubelet.conf refers to. The kubelet then renews it automatically.
take_credentials() {
  umask 077
  case $credentials in *'PRIVATE KEY'*) ;; *) echo 'kubeadm did not create a certificate' >&2 && exit 1 ;; esac
  folder=/var/lib/kubelet/pki
  new=$folder/kubelet-client-$(date +%Y-%m-%d-%H-%M-%S).pem
  echo "$credentials" > "$new"
  ln -sfn "$new" "$folder/kubelet-client-current.pem"
  systemctl restart kubelet
}

# The kubelet has a certificate that is valid
is_renew_kubelet() {
  on "$1" << 'HOST'
# @unless_kubelet@
HOST
}
is_renew_worker_kubelet() {
  if ! log_in "$1"; then echo 'yes: skipped: it does not answer' && return; fi
  on "$1" << 'HOST'
# @unless_kubelet@
HOST
}
do_renew_kubelet() {
  user=$(on "$1" << 'HOST'
# @name_of_kubelet@
echo "$user"
HOST
  )
  credentials=$(on serving << 'HOST'
# @sign_kubelet@
echo "$credentials"
HOST
  )
  on "$1" << 'HOST'
# @take_credentials@
HOST
}

# The node is Ready
is_node_ready() {
  on serving << 'HOST'
ready=$(kubectl get node "$its_name" -o 'jsonpath={.status.conditions[?(@.type=="Ready")].status}')
if [ "$ready" = True ]; then echo yes; else echo "no: $its_name is not Ready"; fi
HOST
}

# Without --node, sets node to the hosts whose kubelet certificate has expired.
find_kubelets() {
  known='@nodes@'
  if [ -n "$node" ]; then
    case " $known " in *" $node "*) ;; *) refuse "--node: $node is not one of $known" ;; esac
  else
    waiting=$(on serving << 'HOST'
kubectl get nodes -o 'jsonpath={range .items[*]}{.metadata.name} {.status.conditions[?(@.type=="Ready")].status}{"\n"}{end}'
HOST
    ) || refuse "no API server answers. Run $(runbook_command renew-certificates) first"
    while read -r one ready; do
      # A controller manager that has just started leaves a silent node Ready for up to a minute.
      if [[ $ready = True && " $known " != *" $one "* ]]; then continue; fi
      state=$(on "$one" 2> /dev/null << 'HOST' || true
# @unless_kubelet@
HOST
      )
      case $state/$ready in
        no*) node="$node $one" ;;
        */True) ;;
        yes*) say "$one is not Ready, and its kubelet certificate is valid: check journalctl -u kubelet there" ;;
        *) say "$one is not Ready, and does not answer" ;;
      esac
    done <<< "$waiting"
  fi
}
