# Cluster-wide checks, which run on one master. Starting kubectl takes longer than a request, so requests are batched.

requests() {
  # try KEY COMMAND...: prints the command's output, then the key, and `ok` or the last line of the error.
  try() {
    local error
    if { error=$("${@:2}" 2>&1 >&3); } 3>&1; then echo "$1 ok" && return; fi
    # A policy engine's rejection spans several lines.
    error=$({ grep -E '^(Error from server|error:)' <<< "$error" || grep -v -e '^Warning: ' -e '^See ' -e '^$' <<< "$error"; } | tail -n 1)
    error=${error#error: }
    error=${error#Error from server*: }
    error=${error#error when creating \"STDIN\": }
    shorten_errors <<< "$1 ${error:-failed}"
  }
  server=https://$address:6443
  own() { kubectl --server="$server" --request-timeout=8s "$@"; }
  # A webhook has ten seconds by default, and only then does the error name it.
  dry_run() { own --request-timeout=15s create --dry-run=server --validate=false -f - "$@" > /dev/null; }
}

# A slow API must not hold up the master's own answers. Incomplete answers are dropped, and the questions are asked again.
early() {
  relay_early_answers() {
    if curl --silent --fail --insecure --max-time 2 --output /dev/null "https://$address:6443/readyz"; then timeout 12 sed 's/^/early /' < <(ask_early); fi
  }
  if declare -F ask_early > /dev/null; then in_background relay_early_answers; fi
}

cluster() {
  IFS= read -r -d '' template << 'TEMPLATE'
{{- range .items}}{{$kind := .kind}}{{$name := .metadata.name}}{{$namespace := .metadata.namespace}}
{{- if eq $kind "Node"}}
{{if .spec.unschedulable}}cordoned-node{{else}}open-node{{end}} {{$name}}
{{- with .metadata.annotations}}{{if index . "flannel.alpha.coreos.com/backend-type"}}
flannel-node yes
{{- end}}{{end}}
{{- else if eq $kind "DaemonSet"}}
daemon-set {{$namespace}} {{$name}} {{.status.desiredNumberScheduled}} {{.status.numberReady}} {{range $key, $value := .spec.selector.matchLabels}},{{$key}}={{$value}}{{end}}
{{- else if eq $kind "Deployment"}}{{if ne (print .metadata.generation) (print .status.observedGeneration)}}
waiting-deployment {{$namespace}}/{{$name}} {{.status.observedGeneration}}
{{- end}}
{{- else if eq $kind "EndpointSlice"}}{{$service := index .metadata.labels "kubernetes.io/service-name"}}{{range .endpoints}}{{if .conditions.ready}}
backend {{$namespace}}/{{$service}} {{index .addresses 0}}
{{- end}}{{end}}
{{- else if eq $kind "Lease"}}
lease {{$name}} {{or .spec.holderIdentity "-"}} {{.spec.renewTime}}
{{- else if eq $kind "Pod"}}
{{- if and (eq $namespace "kube-system") .metadata.labels}}{{if and (eq (print (index .metadata.labels "k8s-app")) "kube-dns") (not .metadata.deletionTimestamp)}}
dns-pod {{$name}} {{or .spec.nodeName "-"}} {{or .status.podIP "-"}} {{range .status.conditions}}{{if eq .type "Ready"}}{{.status}}{{end}}{{end}}
{{- range .spec.containers}}{{range .ports}}{{if eq .protocol "UDP"}}
dns-port {{$name}} {{.containerPort}}
{{- end}}{{end}}{{end}}
{{- end}}{{end}}
{{- if eq .status.phase "Pending"}}
pending {{$namespace}}/{{$name}}
{{- if and (eq .spec.schedulerName "default-scheduler") (not .spec.nodeName) (not .status.conditions)}}
unscheduled {{.metadata.creationTimestamp}} {{$namespace}}/{{$name}}
{{- end}}{{end}}
{{- else if or (eq $kind "ConfigMap") (eq $kind "Service")}}
object {{$kind}}/{{$name}}
{{- else}}{{range .webhooks}}
webhook {{$kind}} {{$name}} {{.name}} {{.failurePolicy}} {{with .clientConfig.service}}{{.namespace}}/{{.name}}{{else}}-{{end}}
{{- end}}{{end}}{{end}}
TEMPLATE
  # list KEY ARGUMENT...: prints a line for each object, and then whether the list is complete.
  list() { try "$1" own get "${@:2}" -o "go-template=$template"; }
  list_objects() {
    local lines services waiting
    lines=$(list listed-objects nodes,daemonsets,deployments,validatingwebhookconfigurations,mutatingwebhookconfigurations --all-namespaces)
    echo "$lines"
    services=$(awk '$1 == "webhook" && $5 == "Fail" && sub(/.*\//, "", $6) { printf ",%s", $6 }' <<< "$lines")
    list listed-backends endpointslices --all-namespaces --selector="kubernetes.io/service-name in (kubernetes,kube-dns,d8-kube-dns$services)"
    # Controllers act within seconds. A Deployment that is still unobserved after five shows that its controller is stuck.
    waiting=$(grep '^waiting-deployment ' <<< "$lines") || return
    sleep 5 && list listed-again deployments --all-namespaces | grep -xF -e "$waiting" | sed 's/^waiting-deployment/unobserved/'
  }
  list_system_objects() {
    local key rest name holder renewed
    list listed-system lease/kube-{controller-manager,scheduler} configmap/{kube-proxy,coredns,kubeadm-config,kubelet-config} service/kube-dns -n kube-system --ignore-not-found |
      while read -r key rest; do
        if [ "$key" != lease ]; then echo "$key $rest" && continue; fi
        read -r name holder renewed <<< "$rest"
        echo "lease-$name $(($(date +%s) - $(date -d "$renewed" +%s || echo 0))) ${holder%_*}"
      done
  }
  create_others() {
    dry_run << 'OBJECTS'
{"apiVersion": "v1", "kind": "ConfigMap", "metadata": {"name": "kvorum-status", "namespace": "default"}}
{"apiVersion": "v1", "kind": "Secret", "metadata": {"name": "kvorum-status", "namespace": "default"}}
{"apiVersion": "v1", "kind": "Namespace", "metadata": {"name": "kvorum-status"}}
{"apiVersion": "v1", "kind": "Service", "metadata": {"name": "kvorum-status", "namespace": "default"}, "spec": {"ports": [{"port": 80}]}}
{"apiVersion": "apps/v1", "kind": "Deployment", "metadata": {"name": "kvorum-status", "namespace": "default"}, "spec": {"selector": {"matchLabels": {"app": "a"}},
  "template": {"metadata": {"labels": {"app": "a"}}, "spec": {"containers": [{"name": "pause", "image": "registry.k8s.io/pause:3.10"}]}}}}
OBJECTS
  }
  # A policy may reject the test Pod on purpose. If it also rejects a copy of a running Pod, that Pod could not be replaced.
  create_copy() {
    local namespace name
    read -r namespace name < <(own get pods --all-namespaces --field-selector=status.phase=Running \
      -o 'go-template={{range .items}}{{if .metadata.generateName}}{{.metadata.namespace}} {{.metadata.name}}{{"\n"}}{{end}}{{end}}' |
      awk '{ last = $0 } $1 !~ /^(kube-|d8-)/ && !own { own = $0 } END { print own ? own : last }')
    if [ -z "$name" ]; then return 0; fi
    own -n "$namespace" get pod "$name" -o yaml | sed -E -e '/^  (uid|resourceVersion|nodeName):/d' -e 's/^  name: .*/  name: kvorum-status/' | dry_run
  }
  # @system_pods@
  in_background list_objects
  in_background list_system_objects
  in_background list listed-dns-pods pods -n kube-system --selector=k8s-app=kube-dns
  in_background list listed-pending-pods pods --all-namespaces --field-selector=status.phase=Pending --selector='k8s-app!=kube-dns'
  in_background try others create_others
  in_background check_system_pods
  if [ -n "$is_pod_rejected" ]; then in_background try copy create_copy; fi
  reach_kubelet() { own get --raw "/api/v1/nodes/$1/proxy/healthz" > /dev/null; }
  for node in $ready_workers; do in_background try "worker-logs $node" reach_kubelet "$node"; done
  echo "two-minutes-ago $(date -u -d '2 minutes ago' +%FT%TZ)"
}

# Whether the Pods of DNS and the network could be replaced, and whether they and the controllers have their rights. Both fail silently until a restart.
system_pods() {
  # may OWNER USER VERB RESOURCE[.GROUP][/SUBRESOURCE] [USER_GROUPS]: prints the review. The owner is what has to be restored.
  may() {
    local resource=${4%%[./]*} group='' subresource='' groups=${5:-system:serviceaccounts}
    if [[ $4 =~ \.([^/]*) ]]; then group=${BASH_REMATCH[1]}; fi
    if [[ $4 = */* ]]; then subresource=${4#*/}; fi
    printf '{"apiVersion": "authorization.k8s.io/v1", "kind": "SubjectAccessReview", "spec": {"uid": "%s", "user": "%s", "groups": ["system:authenticated", "%s"],
      "resourceAttributes": {"verb": "%s", "group": "%s", "resource": "%s", "subresource": "%s"}}}\n' "$1" "$2" "${groups// /\", \"}" "$3" "$group" "$resource" "$subresource"
  }
  list_reviews() {
    local account=system:serviceaccount:kube-system app namespace name user
    local joining='system:bootstrappers system:bootstrappers:kubeadm:default-node-token'
    may built-in system:kube-scheduler create pods/binding
    may built-in system:kube-controller-manager create serviceaccounts/token
    may built-in "$account:deployment-controller" create replicasets.apps
    for name in replicaset daemon-set statefulset job; do may built-in "$account:$name-controller" create pods; done
    may built-in "$account:endpointslice-controller" create endpointslices.discovery.k8s.io
    may built-in "$account:node-controller" patch nodes
    may built-in "$account:namespace-controller" delete namespaces
    may built-in "$account:generic-garbage-collector" delete pods
    may built-in "$account:certificate-controller" update certificatesigningrequests.certificates.k8s.io/status
    may rotation "system:node:$host" create certificatesigningrequests.certificates.k8s.io/selfnodeclient system:nodes
    may bootstrap system:bootstrap:kvorum create certificatesigningrequests.certificates.k8s.io "$joining"
    may approval system:bootstrap:kvorum create certificatesigningrequests.certificates.k8s.io/nodeclient "$joining"
    while IFS='|' read -r app namespace name user _; do
      user=system:serviceaccount:$namespace:${user:-default}
      case $app in
        kube-proxy | kube-dns) may "$name" "$user" watch services && may "$name" "$user" watch endpointslices.discovery.k8s.io ;;
        flannel) may "$name" "$user" watch nodes && may "$name" "$user" patch nodes/status ;;
      esac
    done <<< "$workloads"
  }
  review_rights() {
    list_reviews | own create --validate=false -f - -o 'go-template={{if not .status.allowed}}{{with .spec}}denied {{.uid}} {{.user}} {{with .resourceAttributes}}{{.verb}} {{.resource}}{{with .subresource}}/{{.}}{{end}}{{end}}{{end}}{{"\n"}}{{end}}'
  }
  create_replacements() {
    local namespace name labels spec
    while IFS='|' read -r _ namespace name _ labels spec; do
      printf '{"apiVersion": "v1", "kind": "Pod", "metadata": {"name": "%s.%s", "namespace": "%s", "labels": %s}, "spec": %s}\n' "$namespace" "$name" "$namespace" "$labels" "$spec"
    done <<< "$workloads" | dry_run --as=system:serviceaccount:kube-system:daemon-set-controller
  }
  check_system_pods() {
    local workloads
    workloads=$(own get daemonsets,deployments --all-namespaces --selector='k8s-app in (kube-dns,kube-proxy,flannel,cilium,calico-node)' \
      -o 'jsonpath={range .items[*]}{.metadata.labels.k8s-app}|{.metadata.namespace}|{.metadata.name}|{.spec.template.spec.serviceAccountName}|{.spec.template.metadata.labels}|{.spec.template.spec}{"\n"}{end}') ||
      { echo 'listed-rights the workloads of DNS and the network cannot be listed' && return; }
    if [ -n "$workloads" ]; then try replacement create_replacements & fi
    try listed-rights review_rights
    wait
  }
}

# Most outages follow a change. These are the newest writes to objects that affect the whole cluster, except those of the cluster's own programs
# and of repairs. Runbooks write kubeadm-config, which no running component reads. The namespace of an app affects only that app.
recent_changes() {
  # shellcheck disable=SC2016 # the variables are the template's
  template='{{range .items}}{{$object := .}}{{range .metadata.managedFields}}{{if not .subresource}}{{.time}} {{urlquery .manager}} {{$object.kind}} {{urlquery $object.metadata.name}} {{with $object.metadata.namespace}}{{.}}{{end}}{{"\n"}}{{end}}{{end}}{{end}}'
  kinds=apiservices,validatingwebhookconfigurations,mutatingwebhookconfigurations,validatingadmissionpolicybindings,flowschemas,prioritylevelconfigurations
  kinds+=,priorityclasses,clusterroles,clusterrolebindings,namespaces,nodes,resourcequotas,limitranges,networkpolicies,services
  {
    own get "$kinds,configmaps,daemonsets,deployments" -n kube-system --show-managed-fields -o "go-template=$template"
    own get configmaps,daemonsets -n kube-flannel --show-managed-fields -o "go-template=$template"
  } | awk -v since="$(date -u -d '1 day ago' +%FT%TZ)" '$1 > since && $2 !~ /^(kube-|kubectl-rollout|kubeadm|kubelet|flannel|api-priority|clusterrole-aggr|deckhouse|bashible|kvorum-(repair|drain))/' |
    sort -r | awk '$4 != "kubeadm-config" && ($3 != "Namespace" || $4 ~ /^(kube-|d8-|default$)/) && !seen[$3, $4]++ && ++count <= 3' | while read -r time manager kind name namespace; do
    echo "recent-change $((($(date +%s) - $(date -d "$time" +%s)) / 60)) $manager ${kind,,}/${name//%3A/:} $namespace"
  done
}
