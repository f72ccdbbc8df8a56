#!/bin/bash
# Writes to etcd again and again, at whatever member answers, and prints the time of each success in milliseconds.
#
#   writer.sh PKI URL...
pki=$1
shift
while :; do
  for url; do
    if curl --silent --fail --output /dev/null --connect-timeout 0.3 --max-time 1 --cacert "$pki/ca.crt" --cert "$pki/peer.crt" \
      --key "$pki/peer.key" --data '{"key":"d3JpdHRlbg==","value":"eA=="}' "$url/v3/kv/put"; then
      echo $((${EPOCHREALTIME//[!0-9]/} / 1000))
      # Without a pause the TLS handshakes would take a whole core. An election stops writes for ten times as long.
      sleep 0.1
    fi
  done
done
