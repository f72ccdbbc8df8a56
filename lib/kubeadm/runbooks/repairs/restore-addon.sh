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
      # @proxy_configuration@
    } > "$new/kubeadm.conf"
    kubeadm init phase addon "$addon" --print-manifest --config="$new/kubeadm.conf" > "$new/all"
  fi
  # @dns_settings@
  awk -v RS='(^|\n)---\n' -v folder="$new" '/[^ \n]/ { print "---\n" $0 > (folder (/(^|\n)kind: "?ConfigMap/ ? "/settings" : "/objects")) }' "$new/all"
  # put_back FILE: saves the objects of the file as the cluster has them, replaces them, and restarts the Pods.
  put_back() {
    # status.sh does not list the changes of this manager as possible causes.
    local manager=--field-manager=kvorum-repair
    mkdir -p /var/lib/kvorum/before-repair
    kubectl get --ignore-not-found -f "$1" -o yaml > "/var/lib/kvorum/before-repair/$addon-${1##*/}-$(date +%s).yaml"
    # Objects that exist fail here, and are replaced next. One whose immutable field was changed has to be deleted for that.
    kubectl create "$manager" -f "$new/all" 2> /dev/null || true
    kubectl replace "$manager" -f "$1" || kubectl replace "$manager" --force -f <(awk -v RS='(^|\n)---\n' '/(^|\n)kind: "?(Service|Deployment|DaemonSet|(Cluster)?RoleBinding)"?\n/ { print "---\n" $0 }' "$1")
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
proxy_configuration() {
      printf -- '---\n%s\n' @document@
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
# keeps_crashing WORKLOAD NAMESPACE: whether a Pod of its last restart has already exited twice.
keeps_crashing() {
  local annotation='metadata.annotations.kubectl\.kubernetes\.io/restartedAt' restarted
  restarted=$(kubectl -n "$2" get "$1" -o "jsonpath={.spec.template.$annotation}") || return 1
  kubectl -n "$2" get pods -o "jsonpath={range .items[*]}{.$annotation} {.status.containerStatuses[0].restartCount}{'\n'}{end}" |
    awk -v restarted="$restarted" '$1 == restarted && $2 >= 2 { found = 1 } END { exit !found }'
}
while read -r workload namespace; do
  for _ in {1..18}; do
    if kubectl -n "$namespace" rollout status --timeout=5s "$workload" || keeps_crashing "$workload" "$namespace"; then break; fi
  done
done < "$new/workloads"
# @list_versions@
list_versions > "$new/restored-$addon"
HOST
}

# blame_settings REASON: ends a check, and lists what replacing the ConfigMap would change. If that is nothing, the step only waits.
blame_settings() {
  local file=/run/kvorum-addon/settings template live planned
  # shellcheck disable=SC2016 # the variables are the template's
  template='{{define "data"}}{{range $key, $text := .data}}ConfigMap {{$.metadata.name}}, {{$key}}:{{"\n"}}{{$text}}{{"\n"}}{{end}}{{end}}'
  template+='{{range .items}}{{template "data" .}}{{else}}{{template "data" .}}{{end}}'
  live=$(kubectl get --ignore-not-found -f "$file" -o "go-template=$template") || exit
  planned=$(kubectl create --dry-run=client --validate=false -f "$file" -o "go-template=$template") || exit
  if [ "$live" = "$planned" ]; then
    echo "$1, although its ConfigMap is as planned. If that lasts, read the logs of its Pods" >&2 && exit 1
  fi
  echo "no: $1. Replacing its ConfigMap removes the lines with -, and adds those with +:"
  diff -U 0 -F '^ConfigMap ' <(echo "$live") <(echo "$planned") | sed -E -e 1,2d -e 's/^@@.*@@ ?//' -e 's/((@secret_words@)[a-z_-]*[ =:]+).*/\1.../I' || true
  exit 0
}

# The Pods of the add-on are ready, and DNS answers
is_addon_works() {
  on "$1" << 'HOST'
if [ ! -e /run/kvorum-addon/workloads ]; then echo no && return; fi
# @blame_settings@
while read -r workload namespace; do
  if ! kubectl -n "$namespace" rollout status --timeout=10s "$workload" > /dev/null 2>&1; then blame_settings "$workload is not ready"; fi
done < /run/kvorum-addon/workloads
set +e
# A Pod is Ready even if it cannot reach the API.
while read -r workload namespace; do
  error=$(kubectl -n "$namespace" logs --since=1m "$workload" 2> /dev/null | grep -E 'Failed to (watch|retrieve node)' | tail -n +3 | tail -n 1)
  if [ -n "$error" ]; then blame_settings "$workload cannot read from the API"; fi
done < /run/kvorum-addon/workloads
# @find_proxy_failure@
if [ "$addon" = kube-proxy ]; then
  error=$(find_proxy_failure)
  if [ -n "$error" ]; then blame_settings "kube-proxy cannot read from the API: $error"; fi
fi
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
blame_settings "the DNS Service at $dns_address gives: $result"
HOST
}
do_addon_works() {
  on "$1" << 'HOST'
# @planned_objects@
# If this is interrupted before the Pods restart, the next run restarts them.
rm -f "$new/restored-$addon"
put_back "$new/settings"
# @list_versions@
list_versions > "$new/restored-$addon"
HOST
}
