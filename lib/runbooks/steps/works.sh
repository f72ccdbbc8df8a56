# The master works: etcd, API server, controllers, node
is_master_works() {
  on "$1" << 'HOST'
# @but_halfway@
serves "$address" || { echo "no: etcd does not answer" && return; }
# @check_components@
ready=$(kubectl get node "$host" -o 'jsonpath={.status.conditions[?(@.type=="Ready")].status}')
if [ "$ready" != True ]; then echo "no: the node is not Ready" && return; fi
# @check_leases@
verify_members "${coming-}"
HOST
}

# The master works: API server, controllers, node
is_master_without_member_works() {
  on "$1" << 'HOST'
# @check_components@
ready=$(kubectl get node "$host" -o 'jsonpath={.status.conditions[?(@.type=="Ready")].status}')
if [ "$ready" != True ]; then echo "no: the node is not Ready" && return; fi
# @check_leases@
echo yes
HOST
}

# Lines for a host. A controller that serves its metrics on the host's address does not listen on the loopback address.
check_components() {
  responds() { curl --silent --fail --insecure --max-time 5 --output /dev/null "$1"; }
  for url in "https://$address:6443/readyz" https://127.0.0.1:10257/healthz https://127.0.0.1:10259/healthz; do
    if responds "$url" || { [[ $url = */healthz ]] && responds "${url/127.0.0.1/$address}"; }; then continue; fi
    echo "no: $url does not answer" && return
  done
}

# Lines for a host. A controller answers on /healthz while it waits for its lease, as it does after the only API server has restarted.
check_leases() {
  read_lease() { kubectl -n kube-system get lease "$1" --ignore-not-found -o 'jsonpath={.spec.renewTime} {.spec.leaseDurationSeconds}'; }
  for program in kube-controller-manager kube-scheduler; do
    lease=$(read_lease "$program")
    read -r renewed duration <<< "$lease"
    if [ -z "$duration" ] || grep -qs -e --leader-elect=false -e --leader-elect-resource-name "/etc/kubernetes/manifests/$program.yaml"; then continue; fi
    age=$(($(date +%s) - $(date -d "$renewed" +%s)))
    if [ "$age" -le "$duration" ]; then continue; fi
    # The holder's clock may be behind. An active holder renews its lease every two seconds.
    sleep 3
    later=$(read_lease "$program")
    if [ "$later" = "$lease" ]; then echo "no: no $program is active: its lease has expired" && return; fi
  done
}

# This etcd member and all others are healthy
is_member_works() {
  on "$1" << 'HOST'
# @but_halfway@
verify_members "${coming-}"
HOST
}
