#!/bin/sh
# Approves a request for a kubelet serving certificate if a planned host makes it, for exactly its planned name and address.
# Node objects are not consulted, because a kubelet can change its own. Other requests stay pending, and expire.
set -eu
export LC_ALL=C

kube() { '@programs@/kubectl' --kubeconfig=@kubeconfig@ --cache-dir=/run/kvorum-kubectl --request-timeout=15s "$@"; }

# The unit drops journal lines below this priority, so that runs with nothing to do leave none.
log() { echo "<5>$*"; }

hex() { od -An -v -tx1 | tr -d '\n'; }

# decode BASE64: prints the bytes of a request as ` 30 82 ...`. It must be a single PEM block, or the signer might read another one.
decode() {
  pem=$(printf %s "$1" | base64 -d | tr '\0\n' '?|') || return 1
  printf '%s\n' "$pem" | grep -Eqx -e '-----BEGIN CERTIFICATE REQUEST-----\|([A-Za-z0-9+/=]+\|)+-----END CERTIFICATE REQUEST-----\|' || return 1
  printf %s "$pem" | tr '|' '\n' | grep -v -e ----- | base64 -d | hex
}

# has_only BYTES OID VALUE: whether the object identifier occurs once, and has this value. Bytes are compared because a name can
# contain commas and line breaks, and so forge the text that openssl prints.
has_only() {
  case $1 in
    *"$2"*"$2"*) return 1 ;;
    *"$2$3"*) return 0 ;;
    *) return 1 ;;
  esac
}

# is_for BYTES HOST ADDRESS: whether the request has the common name and the alternative names of this host, and no others.
# The signer itself rejects other organizations and key usages.
is_for() {
  common_name=$(printf ' 13 %02x' $((${#2} + 12)) && printf %s "system:node:$2" | hex)
  # shellcheck disable=SC2046 # the address is split into its four numbers
  alternative_names=$(printf ' 04 %02x 30 %02x 82 %02x' $((${#2} + 10)) $((${#2} + 8)) ${#2} && printf %s "$2" | hex &&
    printf ' %02x' 0x87 4 $(echo "$3" | tr . ' '))
  has_only "$1" ' 06 03 55 04 03' "$common_name" && has_only "$1" ' 06 03 55 1d 11' "$alternative_names"
}

# The requester chooses the name of a request. Unescaped, it could add lines to this list.
template='{{range .items}}{{if not .status.conditions}}{{urlquery .metadata.name}} {{urlquery .spec.username}} {{.spec.request}}{{"\n"}}{{end}}{{end}}'
# The next run tries again. An API that is down is not a failure of this unit.
pending=$(kube get certificatesigningrequests --field-selector=spec.signerName=kubernetes.io/kubelet-serving "--output=go-template=$template" 2> /dev/null) ||
  { log 'cannot list the certificate requests' && exit; }
[ -n "$pending" ] || exit 0

# A master that boots from an Ignition config keeps its first list, so the ConfigMap has the hosts that were planned later.
planned=$(kube --namespace=kube-system get configmap @config_map@ --ignore-not-found '--output=jsonpath={.data.hosts}' 2> /dev/null) ||
  { log 'cannot read the planned hosts' && exit; }
[ -n "$planned" ] || planned=$(cat @hosts_file@)

printf '%s\n' "$pending" | while read -r name user request; do
  case $name in -* | *[!a-z0-9-]*) log "$name stays pending: a kubelet would not choose this name" && continue ;; esac
  host=${user#system%3Anode%3A}
  address=$(printf '%s\n' "$planned" | awk -v host="$host" '$1 "" == host "" { print $2 }')
  if [ "$host" = "$user" ] || [ -z "$address" ]; then
    log "$name stays pending: $host is not a planned node"
  elif ! bytes=$(decode "$request") || ! is_for "$bytes" "$host" "$address"; then
    log "$name stays pending: it is not for exactly $host and $address"
  elif kube certificate approve "$name" > /dev/null 2>&1; then
    log "approved $name for $host"
  else
    log "cannot approve $name for $host"
  fi
done
