#!/bin/sh
# Starts kube-proxy in its image. The size of the conntrack table is the machine's, so kube-proxy must not change it.
sed 's/maxPerCore: .*/maxPerCore: 0/' /var/lib/kube-proxy/config.conf > /tmp/config.conf
exec /opt/kube-proxy "$@" --config=/tmp/config.conf
