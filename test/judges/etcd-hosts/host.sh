#!/bin/bash
# The first process of a host.
#
#   host.sh DISK NAME
set -eu
mount --make-rprivate /
hostname "$2"
for folder in etc var/lib opt; do
  mkdir -p "$1/$folder"
  mount --bind "$1/$folder" "/$folder"
done
mount -t tmpfs none /run
# Runbooks remove files there.
if [ -e /root/.kube ]; then mount -t tmpfs none /root/.kube; fi
until ip -4 -o addr show dev eth0 2> /dev/null | grep -q inet; do sleep 0.01; done
# A unit that wants the kubelet starts it even if it is disabled.
if grep -qsx 'Wants=kubelet.service' /etc/systemd/system/*.service; then
  /opt/bin/systemctl start kubelet
elif [ -e /etc/enabled ]; then
  /opt/bin/systemctl start etcd.service
fi
touch /run/booted
while :; do
  sleep 3600 &
  wait $! || true
done
