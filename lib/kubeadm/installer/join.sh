# --- new hosts

readonly JOIN_SECONDS=900 READY_SECONDS=600
# The items that the installer leaves out on new hosts.
not_yet=("${join_units[@]/#/unit }")
token=

install() { run_installer "$1" install "${not_yet[@]/#/--skip=}"; }

# join_cluster SECONDS TOKEN UNIT...: runs on a host. The units try until they succeed, also after a reboot.
join_cluster() {
  local unit discovery
  [ ! -e /var/lib/kvorum/member ] || return 0
  if [ -n "$2" ]; then
    discovery=$(sed '/^ *token: /s/token: .*/token: @token@/' /etc/kvorum/discovery.conf)
    printf '%s\n' "${discovery/@token@/$2}" > /etc/kvorum/discovery.conf
    # An attempt that has not got in yet would wait for minutes with its old token.
    compgen -G '/etc/kubernetes/*kubelet.conf' > /dev/null || systemctl stop kvorum-join.service 2> /dev/null || true
  fi
  for unit in "${@:3}"; do
    if [ -e "/etc/systemd/system/$unit" ]; then systemctl enable --quiet --now --no-block "$unit"; fi
  done
  while [ ! -e /var/lib/kvorum/member ]; do
    if ((SECONDS > $1)); then
      journalctl --unit kvorum-init --unit kvorum-join --lines 15 --output cat --no-pager
      return 1
    fi
    sleep 0.5
  done
  rm -f /etc/kvorum/discovery.conf
}
join() { call "$1" join_cluster "$JOIN_SECONDS" "$token" "${join_units[@]}"; }

# create_token MINUTES: runs on a master. The token expires even if this script is killed.
create_token() { echo "token $(kubeadm token create --kubeconfig=/etc/kubernetes/admin.conf "--ttl=$1m" --description=apply.sh)"; }

# delete_token [ID [all]]: runs on a master. The default is the program's token, which `kubeadm init` has created. With `all`, it
# also deletes the tokens of interrupted runs.
delete_token() {
  local id=${1:-$(sed -n 's/^ *- token: "\{0,1\}\([a-z0-9]\{6\}\)\..*/\1/p' /etc/kvorum/token.yaml)}
  local kube=(kubectl --kubeconfig=/etc/kubernetes/admin.conf --namespace kube-system) others=()
  if [ "${2:-}" = all ]; then
    read -ra others <<< "$("${kube[@]}" get secrets --field-selector type=bootstrap.kubernetes.io/token \
      --output "jsonpath={.items[?(@.data.description=='$(printf apply.sh | base64)')].metadata.name}")"
  fi
  "${kube[@]}" delete secret "bootstrap-token-$id" "${others[@]}" --ignore-not-found > /dev/null
}

install_hosts() {
  run_step install installed "$@"
  validate_installed_hosts "$@"
}

# join_hosts HOST...: installs them in parallel, and joins the masters one at a time, then the workers.
join_hosts() {
  local host new_workers=() scope=own
  if $has_installer; then install_hosts "$@"; fi
  if [ -z "$control" ]; then
    create_cluster "$@"
    shift
  fi
  [ $# != 0 ] || return 0
  token=$(call "$control" create_token $((60 + $#)) | sed -n 's/^token //p') || true
  [[ $token =~ ^[a-z0-9]{6}\.[a-z0-9]{16}$ ]] || fail "$control: cannot create a bootstrap token. See runbooks/status.sh"
  for host; do
    if is_master "$host"; then run_step join joined "$host"; else new_workers+=("$host"); fi
  done
  run_step join joined "${new_workers[@]}"
  # Another run may be joining the hosts that this one leaves out.
  if [ ${#selected[@]} = ${#hosts[@]} ]; then scope=all; fi
  retry call "$control" delete_token "${token%.*}" "$scope" || echo "warning: the bootstrap token ${token%.*} is valid until it expires"
}

# retry COMMAND...: the API can be away for a moment after etcd has gained a member.
retry() { "$@" 2> /dev/null || { sleep 5 && "$@"; }; }

# A cluster that began with one host has both CoreDNS Pods there, and losing it would take DNS down for minutes.
spread_coredns() {
  local nodes
  # In other clusters, the second Pod waits for a second node.
  if [ "${selected[*]}" = "${masters[0]}" ] && ((${#hosts[@]} > 1)); then return; fi
  kube --namespace kube-system rollout status deployment/coredns "--timeout=${READY_SECONDS}s" > /dev/null || return
  nodes=$(kube --namespace kube-system get pods --selector k8s-app=kube-dns --output 'jsonpath={range .items[*]}{.spec.nodeName}{"\n"}{end}') || return
  ((${#hosts[@]} > 1 && $(sort -u <<< "$nodes" | wc -l) == 1)) || return 0
  kube --namespace kube-system rollout restart deployment/coredns > /dev/null &&
    kube --namespace kube-system rollout status deployment/coredns "--timeout=${READY_SECONDS}s" > /dev/null
}

# wait_until_ready HOST...
wait_until_ready() {
  local error deadline=$((SECONDS + READY_SECONDS))
  if ! $has_network; then
    echo 'The hosts have joined. They become Ready once you have installed a Pod network.'
    return
  fi
  # kubeadm join can end before the kubelet has registered its Node, and kubectl does not wait for a missing object.
  until error=$(kube wait --for=condition=Ready "--timeout=${READY_SECONDS}s" "${@/#/node/}" 2>&1 > /dev/null); do
    if [[ $error != *'(NotFound)'* ]] || ((SECONDS > deadline)); then
      echo "$error" >&2
      fail 'Not all nodes became Ready: see BOOT.md.'
    fi
    sleep 1
  done
  if $has_coredns; then spread_coredns || fail 'CoreDNS did not become ready: see BOOT.md.'; fi
  echo "The nodes are Ready ($SECONDS s). BOOT.md has the next steps."
}
