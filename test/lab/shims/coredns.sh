#!/bin/sh
# Starts CoreDNS in its image. CoreDNS 1.8 does not know the `disable` lines of kubeadm's Corefile.
sed '/^ *disable /d' /etc/coredns/Corefile > /dev/shm/Corefile
exec /opt/coredns -conf /dev/shm/Corefile
