# shellcheck shell=bash
# Sourced in new network and mount namespaces, which become a node with flannel's devices and one Pod. A second node is in `peer`.

mount -t tmpfs tmpfs /run
mkdir /run/flannel
printf '%s\n' FLANNEL_NETWORK=10.244.0.0/16 FLANNEL_SUBNET=10.244.1.1/24 > /run/flannel/subnet.env
ip netns add pod
ip netns add peer
echo 1 > /proc/sys/net/ipv4/ip_forward

ip -batch - << 'END'
link set lo up
link add eth0 up type veth peer name eth0 netns peer
address add 192.0.2.1/24 dev eth0
link add flannel.1 up type vxlan id 1 dstport 8472 remote 192.0.2.2 dev eth0
address add 10.244.0.1/24 dev flannel.1
link add cni0 up type bridge
address add 10.244.1.1/24 dev cni0
link add veth0 up master cni0 type veth peer name eth0 netns pod
END
ip -n pod -batch - << 'END'
link set eth0 up
address add 10.244.1.2/24 dev eth0
route add default via 10.244.1.1
END
ip -n peer -batch - << 'END'
link set eth0 up
address add 192.0.2.2/24 dev eth0
link add flannel.1 up type vxlan id 1 dstport 8472 remote 192.0.2.1 dev eth0
address add 10.244.0.2/24 dev flannel.1
route add 10.244.1.0/24 via 10.244.0.1
END

# try_traffic: nothing listens on the other node, so a refused connection shows that packets pass both ways.
try_traffic() {
  if [[ $(ip netns exec pod timeout 4 bash -c ': < /dev/tcp/10.244.0.2/80' 2>&1) = *refused* ]]; then echo passes; else echo dropped; fi
}
