#!/bin/sh
# Runs in a static Pod, in the place of kube-vip: one master with a working API server holds the address.
# usage: virtual-ip.sh ADDRESS
address=$1
release() { ip address del "$address/32" dev eth0; }
is_held_here() { ip -o address show dev eth0 | grep -qF " $address/"; }
is_free() { arping -q -D -c 2 -w 2 -I eth0 "$address"; }
is_ready() { curl -fsk -m 5 -o /dev/null https://127.0.0.1:6443/readyz; }
trap 'release; exit' TERM

while sleep "0.$(od -An -N1 -tu1 /dev/urandom | tr -d ' ')"; do
  if is_held_here; then
    if is_free && { is_ready || is_ready; }; then arping -q -U -c 1 -I eth0 "$address"; else release; fi
  elif ! is_free; then
    sleep 1
  elif [ -f /etc/kubernetes/admin.conf ] && is_ready; then
    ip address add "$address/32" dev eth0
    arping -q -U -c 1 -I eth0 "$address"
  fi
done
