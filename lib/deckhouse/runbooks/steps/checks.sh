# The Deckhouse queue is empty
is_queue_empty() {
  queue=$(kube -n d8-system exec svc/deckhouse-leader -c deckhouse -- deckhouse-controller queue list)
  if [ -z "$queue" ]; then return 1; fi
  case $queue in *"no tasks to handle"*) echo yes ;; *) echo "no: the Deckhouse queue is not empty" ;; esac
}

# The master works: etcd, API server, controllers, node
is_deckhouse_master_works() {
  on "$1" << 'HOST'
if ! serves "$address"; then echo "no: etcd does not answer" && return; fi
readyz=$(kubectl --server="https://$address:6443" --request-timeout=5s get --raw /readyz 2>&1 || true)
if [ "$readyz" != ok ]; then echo "no: its API server is not ready" && return; fi
ready=$(kubectl get node "$host" -o 'jsonpath={.status.conditions[?(@.type=="Ready")].status}')
if [ "$ready" != True ]; then echo "no: the node is not Ready" && return; fi
# @manager_is_done@
verify_members "${coming-}"
HOST
}

# Up to 1.76, the Pod of control-plane-manager becomes ready when it has set up its master.
manager_is_ready() {
  manager=$(kubectl -n kube-system get pods -l app=d8-control-plane-manager --field-selector="spec.nodeName=$host" \
    -o 'jsonpath={.items[*].status.conditions[?(@.type=="ContainersReady")].status}')
  if [ "$manager" != True ]; then echo "no: its control-plane-manager is not ready" && return; fi
}

# From 1.77 on, that Pod is ready immediately. Before 1.78, a ControlPlaneNode's conditions ignore the Pods, so both are checked.
control_plane_is_done() {
  for pod in etcd kube-apiserver kube-controller-manager kube-scheduler; do
    ready=$(kubectl -n kube-system get pod "$pod-$host" --ignore-not-found -o 'jsonpath={.status.conditions[?(@.type=="Ready")].status}')
    if [ "$ready" != True ]; then echo "no: the Pod $pod-$host is not ready" && return; fi
  done
  conditions=$(kubectl -n kube-system get controlplanenode "$host" --ignore-not-found \
    -o 'jsonpath={range .status.conditions[*]} {.type}={.status}{end}')
  for condition in EtcdReady APIServerReady ControllerManagerReady SchedulerReady; do
    if [[ "$conditions " != *" $condition=True "* ]]; then echo "no: its ControlPlaneNode does not have $condition" && return; fi
  done
  operations=$(kubectl -n kube-system get controlplaneoperations \
    -o 'jsonpath={range .items[*]}{.spec.nodeName}|{.metadata.name}|{.spec.steps[*]}|{.status.conditions[?(@.type=="Completed")].reason}{"\n"}{end}')
  pending=$(awk -F '|' -v host="$host" '$1 == host && $3 != "CertObserve" && $4 !~ /^Operation(Completed|Abandoned)$/ { print $2; exit }' <<< "$operations")
  if [ -n "$pending" ]; then echo "no: the ControlPlaneOperation $pending has not finished" && return; fi
}

# The arbiter works: etcd, node
is_arbiter_works() {
  is_serving=$(on "$1" << 'HOST'
answer serves "$address"
HOST
  )
  if [ "$is_serving" != yes ]; then echo "no: its etcd does not answer" && return; fi
  on serving << 'HOST'
ready=$(kubectl get node "$its_name" -o 'jsonpath={.status.conditions[?(@.type=="Ready")].status}')
if [ "$ready" != True ]; then echo "no: the node is not Ready" && return; fi
verify_members "${coming-}"
HOST
}

# Each of the other masters is healthy
is_remaining_work() {
  # Another master that is being removed may have left etcd already.
  state=''
  case " $avoid " in *" $1 "*) state=$(on serving << 'HOST'
member_state "$its_address"
HOST
  ) ;; esac
  if [ "$state" = absent ]; then echo yes && return; fi
  on "$1" << 'HOST'
if ! serves "$address"; then echo "no: etcd does not answer" && return; fi
readyz=$(kubectl --server="https://$address:6443" --request-timeout=5s get --raw /readyz 2>&1 || true)
if [ "$readyz" != ok ]; then echo "no: its API server is not ready" && return; fi
ready=$(kubectl get node "$host" -o 'jsonpath={.status.conditions[?(@.type=="Ready")].status}')
if [ "$ready" != True ]; then echo "no: the node is not Ready" && return; fi
# @manager_is_done@
verify_members "${coming-}"
HOST
}

# High availability is on
is_turn_ha_on() {
# @is_over@
  value=$(kube get moduleconfig global -o 'jsonpath={.spec.settings.highAvailability}')
  answer test "$value" = true
}
do_turn_ha_on() {
  kube patch moduleconfig global --type=merge --patch='{"spec":{"settings":{"highAvailability":true}}}'
}

nodes_are_gone() {
  # Once the removed masters' Nodes are deleted, high availability may be off again.
  nodes=$(kube get nodes "${leaving[@]}" --ignore-not-found -o name)
  if [ -z "$nodes" ]; then echo yes && return; fi
}

# High availability is off
is_turn_ha_off() {
  value=$(kube get moduleconfig global -o 'jsonpath={.spec.settings.highAvailability}')
  answer test "$value" = false
}
do_turn_ha_off() {
  kube patch moduleconfig global --type=merge --patch='{"spec":{"settings":{"highAvailability":false}}}'
}
