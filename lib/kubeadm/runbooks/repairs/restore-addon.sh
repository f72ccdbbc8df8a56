check_option() {
  case $addon in coredns | kube-proxy | network) ;; *) refuse "--addon: $addon is not one of coredns kube-proxy network" ;; esac
  # Hosts that apply.sh has installed do not keep the manifest of the Pod network.
  manifest=''
  if [ "$addon" = network ] && [ -e "$(dirname "$0")/../create/network.yaml" ]; then manifest=$(< "$(dirname "$0")/../create/network.yaml"); fi
}

# Lines for a master: the planned objects of the add-on, in two files.
planned_objects() {
  new=/run/kvorum-addon
  mkdir -p "$new"
  if [ -n "${manifest-}" ]; then
    printf '%s\n' "$manifest" > "$new/all"
  elif [ "$addon" = network ]; then
    cp /etc/kvorum/network.yaml "$new/all"
  else
    {
      kubectl -n kube-system get configmap kubeadm-config -o 'jsonpath={.data.ClusterConfiguration}'
      printf '\n---\napiVersion: kubeadm.k8s.io/@api@\nkind: InitConfiguration\nlocalAPIEndpoint: {advertiseAddress: %s}\n' "$address"
      # @proxy_mode@
    } > "$new/kubeadm.conf"
    kubeadm init phase addon "$addon" --print-manifest --config="$new/kubeadm.conf" > "$new/all"
  fi
  awk -v RS='(^|\n)---\n' -v folder="$new" '/[^ \n]/ { print "---\n" $0 > (folder (/(^|\n)kind: "?ConfigMap/ ? "/settings" : "/objects")) }' "$new/all"
  # put_back FILE: saves the objects of the file as the cluster has them, replaces them, and restarts the Pods.
  put_back() {
    mkdir -p /var/lib/kvorum/before-repair
    kubectl get --ignore-not-found -f "$1" -o yaml > "/var/lib/kvorum/before-repair/$addon-${1##*/}-$(date +%s).yaml"
    # Objects that exist fail here, and are replaced next. One whose immutable field was changed has to be deleted for that.
    kubectl create -f "$new/all" 2> /dev/null || true
    kubectl replace -f "$1" || kubectl replace --force -f <(awk -v RS='(^|\n)---\n' '/(^|\n)kind: "?(Service|Deployment|DaemonSet|(Cluster)?RoleBinding)"?\n/ { print "---\n" $0 }' "$1")
    kubectl get -f "$new/objects" -o 'jsonpath={range .items[*]}{.kind}/{.metadata.name} {.metadata.namespace}{"\n"}{end}' | grep -E '^(Deployment|DaemonSet)/' > "$new/workloads"
    while read -r workload namespace; do kubectl -n "$namespace" rollout restart "$workload"; done < "$new/workloads"
  }
}
# Lines for a master. A workload's status changes all the time, so its generation counts instead of its resource version.
list_versions() {
  list_versions() {
    kubectl get --ignore-not-found -f /run/kvorum-addon/objects -o 'jsonpath={range .items[*]}{.metadata.uid} {.metadata.generation} {.metadata.resourceVersion}{"\n"}{end}' | awk '{ print $1, $2 }'
  }
}
proxy_mode() {
      printf -- '---\napiVersion: kubeproxy.config.k8s.io/v1alpha1\nkind: KubeProxyConfiguration\nmode: @mode@\n'
}

# The objects of the add-on are as planned, except its ConfigMap
is_restore_objects() {
  on "$1" << 'HOST'
# @list_versions@
restored=/run/kvorum-addon/restored-$addon
if [ -n "$(find "$restored" -mmin -5 2> /dev/null)" ] && [ "$(list_versions)" = "$(< "$restored")" ]; then echo yes; else echo no; fi
HOST
}
do_restore_objects() {
  on "$1" << 'HOST'
# @planned_objects@
put_back "$new/objects"
while read -r workload namespace; do kubectl -n "$namespace" rollout status --timeout=90s "$workload" || true; done < "$new/workloads"
# @list_versions@
list_versions > "$new/restored-$addon"
HOST
}

# The Pods of the add-on are ready, and DNS answers
is_addon_works() {
  on "$1" << 'HOST'
if [ ! -e /run/kvorum-addon/workloads ]; then echo no && return; fi
while read -r workload namespace; do
  if ! kubectl -n "$namespace" rollout status --timeout=10s "$workload" > /dev/null 2>&1; then echo "no: $workload is not ready" && return; fi
done < /run/kvorum-addon/workloads
set +e
# A Pod is Ready even if it cannot reach the API.
while read -r workload namespace; do
  error=$(kubectl -n "$namespace" logs --since=1m "$workload" 2> /dev/null | grep -E 'Failed to (watch|retrieve node)' | tail -n +3 | tail -n 1)
  if [ -n "$error" ]; then echo "no: $workload cannot read from the API" && return; fi
done < /run/kvorum-addon/workloads
# A CoreDNS failure must not cause another add-on's settings to be replaced.
failure='^[^o]'
if [ "$addon" != coredns ]; then
  failure=^timeout
  ready=$(kubectl -n kube-system get endpointslices -l kubernetes.io/service-name=kube-dns -o 'jsonpath={.items[*].endpoints[*].conditions.ready}')
  if [[ $ready != *true* ]]; then echo yes && return; fi
fi
# @dns@
for _ in 1 2 3 4 5; do
  result=$(for _ in 1 2 3 4; do resolve "$dns_address" & done | grep "$failure" | tail -n 1)
  if [ -z "$result" ]; then echo yes && return; fi
  sleep 1
done
echo "no: the DNS Service at $dns_address gives: $result"
HOST
}
do_addon_works() {
  on "$1" << 'HOST'
# @planned_objects@
put_back "$new/settings"
# @list_versions@
list_versions > "$new/restored-$addon"
HOST
}
