#!/usr/bin/env bash
# hypervisor.sh FOLDER NUMBER: a libvirtd with the bridge br0, whose /etc, /run and state are in the folder.
set -euo pipefail
root=$1
mkdir -p "$root"/{run,var/lib,var/log,var/cache}
cp -a /etc "$root/etc"
rm -rf "$root/etc/libvirt"
for folder in etc run var/lib var/log var/cache; do mount --bind "$root/$folder" "/$folder"; done
hostname "node$2"
# Machines are emulated everywhere, so that all runs are alike.
install -m 0 /dev/null /run/no-kvm
if [ -e /dev/kvm ]; then mount --bind /run/no-kvm /dev/kvm; fi

# QEMU runs as a user of its own, as on a real hypervisor, where it has to read files with mode 0600.
groupadd --force --system kvm
id libvirt-qemu || useradd --system --user-group libvirt-qemu
mkdir /etc/libvirt
printf '%s\n' 'auth_unix_rw = "none"' 'unix_sock_rw_perms = "0700"' > /etc/libvirt/libvirtd.conf
printf '%s\n' 'security_driver = "none"' 'namespaces = []' 'cgroup_controllers = []' 'stdio_handler = "file"' \
  'remember_owner = 0' > /etc/libvirt/qemu.conf

ip link set lo up
ip link add br0 type bridge
ip link set eno1 master br0 up
ip address add "10.150.0.$2/24" dev br0
ip link set br0 up
exec libvirtd
