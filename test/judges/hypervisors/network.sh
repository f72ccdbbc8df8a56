#!/usr/bin/env bash
# network.sh FOLDER NUMBER...: a switch, and for each number a hypervisor at 10.150.0.NUMBER. It is the first process of new PID, mount
# and network namespaces, in which it has the address 10.150.0.1. Everything ends when its standard input does.
set -euo pipefail
lab=$1
shift
# qemu:///system must not lead to a libvirt of this machine.
mount -t tmpfs tmpfs /run
ip link set lo up
ip link add switch type bridge
ip address add 10.150.0.1/24 dev switch
ip link set switch up
for number; do
  ip netns add "node$number"
  ip link add "node$number" type veth peer name eno1 netns "node$number"
  ip link set "node$number" master switch up
  ip netns exec "node$number" unshare --mount --uts --ipc "${0%/*}/hypervisor.sh" "$lab/node$number" "$number" > "$lab/node$number.log" 2>&1 &
  echo $! > "$lab/10.150.0.$number.pid"
done
cat
