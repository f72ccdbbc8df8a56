# What clients do, tried from the hosts. Nothing is stored in the cluster: reviews, token requests and dry runs are not.

requests() {
  # try WORD COMMAND...: prints the word, and `ok` or the last line of the error.
  try() {
    local error
    if error=$("${@:2}" 2>&1 > /dev/null); then echo "$1 ok" && return; fi
    error=$(grep -v -e '^Warning: ' -e '^See ' -e '^$' <<< "$error" | tail -n 1)
    error=${error#error: }
    error=${error#Error from server*: }
    error=${error#error when creating \"STDIN\": }
    error=${error:0:400}
    echo "$1 ${error:-failed}"
  }
  server=https://$address:6443
  own() { kubectl --server="$server" --request-timeout=8s "$@"; }
  # A webhook has ten seconds by default, and only then does the error name it.
  dry_run() { own --request-timeout=15s create --dry-run=server --validate=false -f -; }
}

# Through the API server of the host, and through each endpoint.
clients() {
  is_admin() {
    local answer
    answer=$(kubectl --request-timeout=8s "$@" auth can-i '*' '*' --all-namespaces) && return
    if [ -n "$answer" ]; then echo 'Forbidden: admin.conf has no administrator rights' >&2; fi
    return 1
  }
  # The token is that of a service account without rights, and expires in ten minutes. It is in no argument.
  use_token() {
    local token file status=0
    token=$(own -n default create token default --duration=10m) && file=$(mktemp /run/kvorum-status.XXXXXX) || return
    token=$token awk '/client-certificate/ { next } /^ *(client-key(-data)?|token):/ { sub(/[^ ].*/, ""); $0 = $0 "token: " ENVIRON["token"] } 1' "$KUBECONFIG" > "$file"
    own --kubeconfig="$file" get --raw /api || status=1
    if [ "${endpoint_works-}" = yes ]; then kubectl --request-timeout=8s --kubeconfig="$file" get --raw /api || status=1; fi
    rm -f "$file"
    return "$status"
  }
  # A list may come from a cache. One Secret by its name is read from etcd, and decrypted.
  read_secret() {
    local path
    path=$(own get --raw '/api/v1/secrets?limit=50' | sed -nE '1s#^[^[]*\[\{"metadata":\{"name":"([^"]*)"[^}]*"namespace":"([^"]*)".*#\2/secrets/\1#p') || return
    if [ -n "$path" ]; then own get --raw "/api/v1/namespaces/$path"; fi
  }
  # It passes the Pod Security Standard `restricted`, and quotas that demand limits.
  create_pod() {
    dry_run << 'POD'
{"apiVersion": "v1", "kind": "Pod", "metadata": {"name": "kvorum-status", "namespace": "default"}, "spec": {
  "securityContext": {"runAsNonRoot": true, "runAsUser": 65534, "seccompProfile": {"type": "RuntimeDefault"}},
  "containers": [{"name": "pause", "image": "registry.k8s.io/pause:3.10", "resources": {"limits": {"cpu": "10m", "memory": "16Mi"}},
    "securityContext": {"allowPrivilegeEscalation": false, "capabilities": {"drop": ["ALL"]}}}]}}
POD
  }
  try_endpoints() {
    local result
    result=$(try through-endpoint is_admin)
    printf '%s\n' "$result" "endpoint $(sed -n 's/^ *server: //p' "$KUBECONFIG" | head -n 1)"
    if [ "$result" = 'through-endpoint ok' ]; then endpoint_works=yes; fi
    try token use_token
  }
  if [[ $unwell != *kube-apiserver* ]]; then
    admin=$(try admin is_admin --server="$server")
    echo "$admin"
    if [ "$admin" = 'admin ok' ]; then
      in_background try_endpoints
      # @public_endpoint@
      in_background try discovery own api-resources -o name
      in_background try secret read_secret
      in_background try pod create_pod
      in_background try logs own get --raw "/api/v1/nodes/$host/proxy/healthz"
    fi
  else
    echo "failing-checks $(own get --raw '/readyz?verbose' 2>&1 | grep -oE '\[-\][^ ]+' | cut -c 4- | head -n 5 | xargs)"
  fi
  # A component whose requests are rejected keeps running, and stays healthy. Right after a start, that is normal.
  rejections() {
    local program
    for program in kube-controller-manager kube-scheduler; do
      last_log "$program" | awk -v program="$program" -v since="$(date -d '1 minute ago' +%FT%T)" '
        $1 > since && / [EW][0-9]+ .*(is forbidden: User \\?"system:(kube-|serviceaccount:kube-system:)|Unauthorized|x509: )/ { count++; last = $0 }
        END { if (count > 1) { sub(/^[^]]*\] /, "", last); gsub(/\\/, "", last); print "rejected-" program, substr(last, 1, 400) } }'
    done
    show_age kube-apiserver
  }
  in_background rejections
}
public_endpoint() {
      in_background try through-public is_admin --server=@url@
}

# Asks the cluster's DNS Service from the host, as a Pod with the host's network would. Bash can send UDP, and dig may be missing.
dns() {
  # resolve ADDRESS: `ok`, `timeout`, or the DNS response code.
  resolve() {
    local label name='' reply code answers
    for label in kubernetes default svc ${domain//./ }; do printf -v name '%s\\x%02x%s' "$name" "${#label}" "$label"; done
    # dd sends the query as one packet: printf would end one at each byte that is a newline.
    reply=$({
      printf '%b' "kv\\x01\\0\\0\\x01\\0\\0\\0\\0\\0\\0$name\\0\\0\\x01\\0\\x01" | dd bs=512 iflag=fullblock status=none >&3
      timeout 3 dd bs=512 count=1 status=none <&3 | od -An -tu1 -j3 -N5
    } 3<> "/dev/udp/$1/53")
    read -r code _ _ _ answers <<< "$reply"
    case ${code:+$((code % 16))} in
      '') echo timeout ;;
      0) if [ "$answers" != 0 ]; then echo ok; else echo 'no record'; fi ;;
      2) echo SERVFAIL ;;
      3) echo NXDOMAIN ;;
      *) echo REFUSED ;;
    esac
  }
  read -r dns_address domain < <(awk '
    { gsub(/["[\],]/, "") }
    is_next { address = $2; is_next = 0 }
    /^clusterDNS:/ { address = $2; is_next = NF == 1 }
    /^clusterDomain:/ { domain = $2 }
    END { if (address && domain) print address, domain }' /var/lib/kubelet/config.yaml)
}
# The Service chooses a Pod at random, so it is asked several times. One lost packet does not count.
dns_service() {
  ask_dns() {
    local failures
    failures=$(for _ in 1 2 3 4; do resolve "$dns_address" & done | grep -v '^ok$')
    if [ -n "$failures" ]; then failures=$(for _ in {1..8}; do resolve "$dns_address" & done | grep -v '^ok$' | tail -n +2); fi
    printf '%s\n' "dns-address $dns_address" "dns $(tail -n 1 <<< "${failures:-ok}")"
  }
  if [ -n "$dns_address" ]; then in_background ask_dns; fi
}

# What is the same through every API server, asked on one master.
cluster() {
  # list WORD TEMPLATE ARGUMENT...: prints a line for each object, and then whether the list is complete.
  list() { try "listed-$1" list_to_output "$@"; } 3>&1
  list_to_output() { own get "${@:3}" -o "go-template={{range .items}}$2{{end}}" >&3; }
  ready='{{range .status.conditions}}{{if eq .type "Ready"}}{{.status}}{{end}}{{end}}' end='{{"\n"}}'
  flannel='{{with .metadata.annotations}}{{if index . "flannel.alpha.coreos.com/backend-type"}}flannel-node yes{{"\n"}}{{end}}{{end}}'
  leases() {
    local name holder renewed
    own -n kube-system get lease kube-controller-manager kube-scheduler --ignore-not-found \
      -o "go-template={{range .items}}{{.metadata.name}} {{or .spec.holderIdentity \"-\"}} {{.spec.renewTime}}$end{{end}}" |
      while read -r name holder renewed; do echo "lease-$name $(($(date +%s) - $(date -d "$renewed" +%s || echo 0))) ${holder%_*}"; done >&3
  }
  webhooks() {
    local lines services
    lines=$(list webhook "{{\$kind := .kind}}{{\$name := .metadata.name}}{{range .webhooks}}webhook {{\$kind}} {{\$name}} {{.name}} {{.failurePolicy}} {{with .clientConfig.service}}{{.namespace}}/{{.name}}{{else}}-{{end}}$end{{end}}" \
      validatingwebhookconfigurations,mutatingwebhookconfigurations)
    echo "$lines"
    services=$(awk '$5 == "Fail" && sub(/.*\//, "", $6) { printf ",%s", $6 }' <<< "$lines")
    list backend "{{\$service := printf \"%s/%s\" .metadata.namespace (index .metadata.labels \"kubernetes.io/service-name\")}}{{range .endpoints}}{{if .conditions.ready}}backend {{\$service}} {{index .addresses 0}}$end{{end}}{{end}}" \
      endpointslices --all-namespaces --selector="kubernetes.io/service-name in (kubernetes,kube-dns,d8-kube-dns$services)"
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
      -o "go-template={{range .items}}{{if .metadata.generateName}}{{.metadata.namespace}} {{.metadata.name}}$end{{end}}{{end}}" |
      awk '{ last = $0 } $1 !~ /^(kube-|d8-)/ && !own { own = $0 } END { print own ? own : last }')
    if [ -z "$name" ]; then return 0; fi
    own -n "$namespace" get pod "$name" -o yaml | sed -E -e '/^  (uid|resourceVersion|nodeName):/d' -e 's/^  name: .*/  name: kvorum-status/' | dry_run
  }
  # Controllers act within seconds, so a Deployment that waits in two looks has none.
  unobserved() {
    local lines
    look() {
      own get deployments --all-namespaces \
        -o "go-template={{range .items}}{{if ne (print .metadata.generation) (print .status.observedGeneration)}}unobserved {{.metadata.namespace}}/{{.metadata.name}} {{.status.observedGeneration}}$end{{end}}{{end}}"
    }
    lines=$(look)
    if [ -n "$lines" ]; then sleep 5 && look | grep -xF -e "$lines"; fi
  }
  list_leases() { try listed-lease leases; } 3>&1
  in_background list_leases
  in_background webhooks
  in_background list dns-pod "dns-pod {{.metadata.name}} {{or .spec.nodeName \"-\"}} {{or .status.podIP \"-\"}} $ready$end" pods -n kube-system --selector=k8s-app=kube-dns
  in_background list daemon-set "daemon-set {{.metadata.namespace}} {{.metadata.name}} {{.status.desiredNumberScheduled}} {{.status.numberReady}}$end" daemonsets --all-namespaces
  in_background list unscheduled "{{if and (eq .spec.schedulerName \"default-scheduler\") (not .status.conditions)}}unscheduled {{.metadata.creationTimestamp}} {{.metadata.namespace}}/{{.metadata.name}}$end{{end}}" \
    pods --all-namespaces --field-selector=spec.nodeName=,status.phase=Pending
  in_background list open-node "{{if not .spec.unschedulable}}open-node {{.metadata.name}}$end{{else}}cordoned-node {{.metadata.name}}$end{{end}}$flannel" nodes
  in_background list config-map "config-map {{.metadata.name}}$end" configmaps kube-proxy coredns -n kube-system --ignore-not-found
  in_background unobserved
  in_background try others create_others
  if [ -n "$is_pod_rejected" ]; then in_background try copy create_copy; fi
  for node in $ready_workers; do in_background try "worker-logs $node" own get --raw "/api/v1/nodes/$node/proxy/healthz"; done
  echo "two-minutes-ago $(date -u -d '2 minutes ago' +%FT%TZ)"
}
