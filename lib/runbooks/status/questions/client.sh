# Typical client requests, sent from the hosts. Access reviews, token requests and dry runs store nothing in the cluster.

# Requests go to the host's API server and to each endpoint. curl sends many in the time that kubectl takes to start.
clients() {
  server=https://$address:6443 public='@public_url@'
  # Writes the credentials of admin.conf as the curl configurations `anonymous` and `admin`, and sets `endpoint`.
  read_credentials() {
    local key value option
    printf '%s\n' silent show-error 'user-agent = kvorum-status' 'max-time = 8' > "$private/anonymous"
    while read -r key value; do
      value=${value//[\"\']/}
      case $key in
        server:) endpoint=$value && continue ;;
        token:) printf 'header = "Authorization: Bearer %s"\n' "$value" >> "$private/admin" && continue ;;
        insecure-skip-tls-verify:) if [ "$value" = true ]; then echo insecure >> "$private/anonymous"; fi && continue ;;
        certificate-authority*) option=cacert ;;
        client-certificate*) option=cert ;;
        client-key*) option=key ;;
        *) continue ;;
      esac
      if [[ $key = *-data: ]]; then printf %s "$value" | base64 -d > "$private/$option" && value=$private/$option; fi
      if [ "$option" = cacert ]; then echo "cacert = $value" >> "$private/anonymous"; else echo "$option = $value" >> "$private/admin"; fi
    done < "$KUBECONFIG"
  }
  # request KEY USER URL [OPTION...]: adds a request to the batch.
  request() {
    batch+=(--next --config "$private/anonymous" --config "$private/$2" --output "$private/$1.json" --write-out "%{stderr}$1 %{http_code}\\n" "${@:4}" "$3")
  }
  post() { request "$1" admin "$2" --header 'Content-Type: application/json' --data "$3" "${@:4}"; }
  # send: prints the key of each request, and `ok` or the error. Both lines go to standard error, where curl's own error comes first.
  send() {
    local key code error='' body
    while read -r key code; do
      if [ "$key" = curl: ]; then error=${code#(*) } && continue; fi
      if [[ $code != [0-9][0-9][0-9] ]]; then continue; fi
      body=''
      if [ -z "$error" ]; then IFS= read -r -d '' body < "$private/$key.json"; fi
      if [[ $code = 2* && $body =~ \"allowed\":false ]]; then
        error='Forbidden: admin.conf has no administrator rights'
      elif [[ $key = discovery && $body =~ \"freshness\":\"Stale ]]; then
        error=$(grep -oE '"metadata":\{"name":"[^"]*|\{"version":"[^"]*|"freshness":"Stale' <<< "$body" |
          awk -F '"' '$2 == "metadata" { group = $NF } $2 == "version" { version = $NF } $2 == "freshness" { print "unavailable APIs: " group "/" version ": stale"; exit }')
      elif [[ $code != 2* && -z $error ]]; then
        if [[ $body =~ \"message\":\ ?\"(([^\"\\]|\\.)*)\" ]]; then body=${BASH_REMATCH[1]//\\\"/\"}; fi
        error=${body//$'\n'/ } && error=${error:-HTTP $code}
      fi
      error=${error/Operation timed out/timeout} && error=${error/Connection timed out/timeout}
      if [ -n "$error" ]; then shorten_errors <<< "$key $error"; else echo "$key ok"; fi
      error=''
    done < <(curl "${batch[@]:1}" "$@" 2>&1)
  }
  ask_for_rights() {
    post "$1" "$2/apis/authorization.k8s.io/v1/selfsubjectaccessreviews" '{"spec": {"resourceAttributes": {"verb": "*", "group": "*", "resource": "*"}}}'
  }
  # The Secret is decrypted, but only its metadata is sent.
  ask_for_metadata() { request "$1" admin "$server/api/v1/$2" --header "Accept: application/json;as=$3;g=meta.k8s.io;v=v1"; }
  # The token has no rights and expires in ten minutes. It is passed in a file, to keep it out of the process list.
  try_endpoints() {
    local batch=()
    ask_for_rights through-endpoint "$endpoint"
    if [ -n "$public" ]; then ask_for_rights through-public "$public"; fi
    if [[ $(< "$private/token.json") =~ \"token\":\"([^\"]*)\" ]]; then
      printf 'header = "Authorization: Bearer %s"\n' "${BASH_REMATCH[1]}" > "$private/account"
      request token account "$server/api"
      request token-through-endpoint account "$endpoint/api"
    fi
    send
  }
  try_requests() {
    local batch=()
    request discovery admin "$server/apis" --header 'Accept: application/json;g=apidiscovery.k8s.io;v=v2;as=APIGroupDiscoveryList,application/json'
    # A list may come from a cache. One Secret by its name is read from etcd.
    if [[ $(< "$private/secret.json") =~ \"name\":\"([^\"]*)\"[^}]*\"namespace\":\"([^\"]*)\" ]]; then
      ask_for_metadata secret "namespaces/${BASH_REMATCH[2]}/secrets/${BASH_REMATCH[1]}" PartialObjectMetadata
    fi
    # It passes the Pod Security Standard `restricted`, and quotas that demand limits. A webhook has ten seconds, and only then does the error name it.
    post pod "$server/api/v1/namespaces/default/pods?dryRun=All" '{"metadata": {"name": "kvorum-status"}, "spec": {
      "securityContext": {"runAsNonRoot": true, "runAsUser": 65534, "seccompProfile": {"type": "RuntimeDefault"}},
      "containers": [{"name": "pause", "image": "registry.k8s.io/pause:3.10", "resources": {"limits": {"cpu": "10m", "memory": "16Mi"}},
        "securityContext": {"allowPrivilegeEscalation": false, "capabilities": {"drop": ["ALL"]}}}]}}' --max-time 15
    request logs admin "$server/api/v1/nodes/$host/proxy/healthz"
    send
  }
  try_as_clients() {
    local endpoint=$server batch=() first
    private=$(mktemp -d /run/kvorum-status.XXXXXX || mktemp -d) || return
    trap 'rm -rf "$private"' EXIT
    : > "$private/admin"
    read_credentials
    ask_for_rights admin "$server"
    post token "$server/api/v1/namespaces/default/serviceaccounts/default/token" '{"spec": {"expirationSeconds": 600}}'
    ask_for_metadata secret 'secrets?limit=1' PartialObjectMetadataList
    first=$(send --fail-early)
    printf '%s\n' "endpoint $endpoint" "$first"
    if [[ $first != 'admin ok'* ]]; then return; fi
    try_endpoints &
    try_requests
    wait
  }
  if [[ $unhealthy != *kube-apiserver* ]]; then
    in_background try_as_clients
  else
    echo "failing-checks $(kubectl --server="$server" --request-timeout=8s get --raw '/readyz?verbose' 2>&1 | grep -oE '\[-\][^ ]+' | cut -c 4- | head -n 5 | xargs)"
  fi
  in_background show_age kube-apiserver
}

# A component whose own requests fail keeps running, and stays healthy.
failing_requests() {
  check_api_contact() {
    read_failing_requests | shorten_errors
    find_proxy_failure | sed 's/.*/cannot-watch-kube-proxy &/'
  }
  in_background check_api_contact
}
