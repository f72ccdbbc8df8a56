#!/bin/sh
# A stand-in for flannel's CNI plugin, for IPv4 only: passes the subnet that flanneld leased for this node to the plugin `bridge`.
set -eu

fail() {
  echo "{\"code\": 999, \"msg\": \"$1\"}"
  exit 1
}

# containerd writes the config as compact JSON.
config=$(cat)
field() { echo "$config" | grep -o "\"$1\":\"[^\"]*\"" | head -n 1; }
delegate=$(echo "$config" | sed -n 's/.*"delegate":{\([^}][^}]*\)}.*/, \1/p')

if [ ! -e /run/flannel/subnet.env ]; then
  [ "$CNI_COMMAND" = DEL ] || fail '/run/flannel/subnet.env does not exist'
  exit 0
fi
# shellcheck disable=SC1091 # flanneld writes it on the host
. /run/flannel/subnet.env
bridge=$(PATH=$CNI_PATH command -v bridge) || fail "no plugin bridge in $CNI_PATH"

# FLANNEL_SUBNET has the node's own address, which is the first one of the subnet.
address=${FLANNEL_SUBNET%/*}
subnet=${address%.*}.$((${address##*.} - 1))/${FLANNEL_SUBNET#*/}
if [ "$FLANNEL_IPMASQ" = true ]; then masquerade=false; else masquerade=true; fi
exec "$bridge" << CONFIG
{
  $(field cniVersion), $(field name), "type": "bridge", "isGateway": true, "mtu": $FLANNEL_MTU, "ipMasq": $masquerade,
  "ipam": { "type": "host-local", "subnet": "$subnet", "routes": [{ "dst": "$FLANNEL_NETWORK" }] }
  $delegate
}
CONFIG
