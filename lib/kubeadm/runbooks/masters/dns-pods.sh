# The DNS Pods are ready
is_dns_ready() {
  on "$1" << 'HOST'
ready='{.status.conditions[?(@.type=="Ready")].status}'
nodes=$(kubectl get nodes -o "jsonpath={range .items[*]} {.metadata.name}=$ready{end}")
pods=$(kubectl -n kube-system get pods -l k8s-app=kube-dns --field-selector=status.phase!=Failed,status.phase!=Succeeded \
  -o "jsonpath={range .items[*]}{.metadata.name}|{.spec.nodeName}|$ready|{.metadata.deletionTimestamp}{'\n'}{end}")
if [ -z "$pods" ]; then echo 'yes: the cluster has none' && return; fi
result='no: no DNS Pod is ready'
while IFS='|' read -r pod node is_ready deleted; do
  # Another node may be down, too. Its Pod is replaced only after minutes.
  if [[ -n $deleted || $nodes != *" $node=True"* ]]; then continue; fi
  if [ "$is_ready" != True ]; then echo "no: $pod on $node is not ready" && return; fi
  result=yes
done <<< "$pods"
echo "$result"
HOST
}
