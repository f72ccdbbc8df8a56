#!/usr/bin/env bash
# build-cloud-image.sh FILE: a bootable qcow2 image of Debian 13 with cloud-init, and its files in the directory `root` next to it.
# Needs root, and works in the current folder.
set -euo pipefail

packages=(
  linux-image-cloud-amd64 initramfs-tools systemd systemd-sysv systemd-resolved udev dbus kmod syslinux syslinux-common mtools dosfstools
  cloud-init cloud-guest-utils netplan.io fdisk e2fsprogs procps iproute2 sudo openssh-server
  # The installer would get these from a mirror, and the hypervisors of the tests have none.
  curl xfsprogs systemd-timesyncd
)
# INITRD=No: the packages would build the initramfs twice, which takes most of the time.
INITRD=No mmdebstrap --variant=minbase --mode=root --include="${packages[*]}" --aptopt='Acquire::Languages "none"' \
  --dpkgopt=force-unsafe-io --dpkgopt='path-exclude=/usr/share/'{man,doc,locale}'/*' trixie root

: > root/etc/machine-id
rm -f root/etc/{hostname,ssh/ssh_host_*} root/var/lib/dbus/machine-id
echo 'LABEL=root / ext4 defaults 0 0' > root/etc/fstab
# Without a seed, cloud-init must not look for a metadata service. With two local sources it searches for the seed, as on a public image.
echo 'datasource_list: [NoCloud, ConfigDrive, None]' > root/etc/cloud/cloud.cfg.d/99-no-metadata-service.cfg

# An emulated machine is slow: it gets long timeouts, and no RSA host key.
echo 'ssh_genkeytypes: [ed25519]' > root/etc/cloud/cloud.cfg.d/99-host-keys.cfg
mkdir -p root/etc/systemd/system.conf.d
printf '[Manager]\nDefaultTimeoutStartSec=900\nDefaultDeviceTimeoutSec=900\n' > root/etc/systemd/system.conf.d/slow.conf
arguments=(
  root=LABEL=root rw console=ttyS0 quiet nr_cpus=1 nowatchdog no_timer_check mitigations=off audit=0 apparmor=0 fsck.mode=skip
  cryptomgr.notests systemd.mask={ldconfig,e2scrub_reap,systemd-journal-catalog-update,systemd-binfmt,getty-static}.service
)
printf 'DEFAULT linux\nLABEL linux\nKERNEL vmlinuz\nINITRD initrd\nAPPEND %s\n' "${arguments[*]}" > root/boot/syslinux.cfg
printf '%s\n' virtio_pci virtio_blk ext4 >> root/etc/initramfs-tools/modules
printf 'MODULES=list\nCOMPRESS=gzip\n' > root/etc/initramfs-tools/conf.d/small

# The disk is assembled from files, so that no loop device is needed.
# shellcheck disable=SC2016 # the variable is for the inner shell
unshare --mount bash -euc 'for folder in proc dev sys; do mount --bind "/$folder" "root/$folder"; done; chroot root bash -eu' << 'CHROOT'
systemctl enable systemd-networkd
cd /boot
mkinitramfs -o initrd "$(ls /lib/modules)"
mkfs.fat -C partition $((127 * 1024))
syslinux --install partition
mcopy -i partition vmlinuz-* ::vmlinuz
mcopy -i partition initrd syslinux.cfg ::
truncate --size 1G disk
printf 'start=1MiB, size=127MiB, type=6, bootable\nstart=128MiB, type=83\n' | sfdisk --quiet disk
dd if=/usr/lib/syslinux/mbr/mbr.bin of=disk conv=notrunc status=none
dd if=partition of=disk bs=1M seek=1 conv=notrunc,sparse status=none
rm -f partition initrd*
CHROOT
mv root/boot/disk disk
mke2fs -q -F -t ext4 -L root -d root -E offset=$((128 * 1024 * 1024)) disk 896M
qemu-img convert -f raw -O qcow2 disk "$1"
mv root "$(dirname "$1")/root"
