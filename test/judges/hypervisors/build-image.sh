#!/usr/bin/env bash
# build-image.sh FILE: a bootable qcow2 image of Debian with Ignition in its initramfs. Needs root, and works in the current folder.
set -euo pipefail

packages=(
  linux-image-cloud-amd64 dracut dracut-network ignition systemd systemd-sysv systemd-timesyncd udev dbus kmod
  gdisk fdisk btrfs-progs e2fsprogs dosfstools xfsprogs syslinux syslinux-common mtools
  procps iproute2 sudo openssh-server curl
)
# INITRD=No: the packages would build the initramfs twice, which takes most of the time.
INITRD=No mmdebstrap --variant=minbase --mode=root --include="${packages[*]}" --aptopt='Acquire::Languages "none"' \
  --dpkgopt=force-unsafe-io --dpkgopt='path-exclude=/usr/share/'{man,doc,locale}'/*' bookworm root

chroot root groupadd --force wheel
# systemd applies presets, and so enables the units of a config, only on a machine without an ID.
echo uninitialized > root/etc/machine-id
rm -f root/etc/{hostname,resolv.conf} root/var/lib/dbus/machine-id
# Debian's sshd does not look where Ignition puts keys.
echo 'AuthorizedKeysFile .ssh/authorized_keys .ssh/authorized_keys.d/ignition' > root/etc/ssh/sshd_config.d/ignition.conf
# Debian's Ignition relabels files for SELinux, and fails without a policy and setfiles.
mkdir -p root/etc/selinux/none/contexts/files
printf 'SELINUX=disabled\nSELINUXTYPE=none\n' > root/etc/selinux/config
: > root/etc/selinux/none/contexts/files/file_contexts
printf '#!/bin/sh\ncat > /dev/null\n' > root/usr/sbin/setfiles
chmod +x root/usr/sbin/setfiles

# An emulated machine is slow, and on a busy host two emulated CPUs spend their time waiting for each other.
mkdir -p root/etc/systemd/system.conf.d
printf '[Manager]\nDefaultTimeoutStartSec=900\nDefaultDeviceTimeoutSec=900\n' > root/etc/systemd/system.conf.d/slow.conf
arguments=(
  root=LABEL=root rw console=ttyS0 quiet rd.shell=0 rd.emergency=poweroff
  nr_cpus=1 nowatchdog no_timer_check mitigations=off audit=0 apparmor=0 fsck.mode=skip cryptomgr.notests
  rd.systemd.mask={dracut-{cmdline,pre-udev,pre-trigger,initqueue,pre-pivot},systemd-networkd}.service
  systemd.mask={ldconfig,e2scrub_reap,systemd-journal-catalog-update,systemd-binfmt,getty-static}.service
)
boot_entry() {
  printf 'DEFAULT linux\nLABEL linux\nKERNEL vmlinuz\nINITRD initrd\nAPPEND %s\n' "${arguments[*]} $*"
}
boot_entry ignition.firstboot ignition.platform.id=qemu > root/boot/first.cfg
boot_entry > root/boot/later.cfg
cat > root/etc/systemd/system/first-boot-done.service << 'UNIT'
[Unit]
Description=Keep Ignition from running again
ConditionKernelCommandLine=ignition.firstboot
Before=ssh.service
[Service]
Type=oneshot
ExecStart=mcopy -o -i /dev/vda1 /boot/later.cfg ::syslinux.cfg
[Install]
WantedBy=multi-user.target
UNIT

# The disk is assembled from files, so that no loop device is needed.
# shellcheck disable=SC2016 # the variable is for the inner shell
unshare --mount bash -euc 'for folder in proc dev sys; do mount --bind "/$folder" "root/$folder"; done; chroot root bash -eu' << 'CHROOT'
cd /boot
dracut --force --compress 'gzip -1' --no-hostonly --no-hostonly-cmdline --no-early-microcode --add ignition \
  --omit 'plymouth resume crypt lvm mdraid dmraid multipath nfs iscsi nbd fcoe fcoe-uefi lunmask cifs bluetooth nvdimm btrfs' \
  --add-drivers 'qemu_fw_cfg virtio_blk virtio_pci virtio_net virtio_rng xfs ext4 crc32c_generic' \
  --install '/usr/sbin/setfiles /etc/systemd/system.conf.d/slow.conf' --kver "$(ls /lib/modules)" initrd
mkfs.fat -C partition $((127 * 1024))
syslinux --install partition
mcopy -i partition vmlinuz-* ::vmlinuz
mcopy -i partition initrd ::initrd
mcopy -i partition first.cfg ::syslinux.cfg
truncate --size 1G disk
printf 'start=1MiB, size=127MiB, type=6, bootable\nstart=128MiB, type=83\n' | sfdisk --quiet disk
dd if=/usr/lib/syslinux/mbr/mbr.bin of=disk conv=notrunc status=none
dd if=partition of=disk bs=1M seek=1 conv=notrunc,sparse status=none
rm -f partition initrd*
CHROOT
mv root/boot/disk disk
mke2fs -q -F -t ext4 -L root -d root -E offset=$((128 * 1024 * 1024)) disk 896M
qemu-img convert -f raw -O qcow2 disk "$1"
