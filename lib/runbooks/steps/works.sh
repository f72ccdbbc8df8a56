# The master works: etcd, API server, controllers, node
is_master_works() {
  on "$1" << 'HOST'
# @but_halfway@
serves "$address" || { echo "no: etcd does not answer" && return; }
for url in "https://$address:6443/readyz" https://127.0.0.1:10257/healthz https://127.0.0.1:10259/healthz; do
  if ! curl --silent --fail --insecure --max-time 5 --output /dev/null "$url"; then echo "no: $url does not answer" && return; fi
done
ready=$(kubectl get node "$host" -o 'jsonpath={.status.conditions[?(@.type=="Ready")].status}')
if [ "$ready" != True ]; then echo "no: the node is not Ready" && return; fi
in_order "${coming-}"
HOST
}

# The master works: API server, controllers, node
is_master_without_member_works() {
  on "$1" << 'HOST'
for url in "https://$address:6443/readyz" https://127.0.0.1:10257/healthz https://127.0.0.1:10259/healthz; do
  if ! curl --silent --fail --insecure --max-time 5 --output /dev/null "$url"; then echo "no: $url does not answer" && return; fi
done
ready=$(kubectl get node "$host" -o 'jsonpath={.status.conditions[?(@.type=="Ready")].status}')
if [ "$ready" = True ]; then echo yes; else echo "no: the node is not Ready"; fi
HOST
}

# This etcd member and all others are healthy
is_member_works() {
  on "$1" << 'HOST'
# @but_halfway@
in_order "${coming-}"
HOST
}
