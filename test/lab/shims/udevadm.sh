#!/bin/sh
# Stands in for udev, which does not run in a host. `udevadm settle` creates the nodes and links of the partitions on its data disks.
[ "${1:-}" = settle ] || exec /usr/bin/udevadm "$@"
set -eu
PATH=/usr/sbin:/usr/bin

# link_by DEVICE TAG FOLDER
link_by() {
  value=$(blkid --probe --output value --match-tag "$2" "$1") || return 0
  [ -z "$value" ] || { mkdir -p "/dev/disk/$3" && ln -sfn "$1" "/dev/disk/$3/$value"; }
}

for link in /dev/disk/by-id/*; do
  disk=$(realpath "$link")
  # The machine's kernel may be unable to read partition tables.
  [ -z "$(blkid --probe --output value --match-tag PTTYPE "$disk")" ] || partx --update "$disk"
  rm -f "$disk"p*
  lsblk --raw --noheadings --paths --output NAME,MAJ:MIN "$disk" | while read -r device numbers; do
    [ -b "$device" ] || mknod -m 660 "$device" b "${numbers%:*}" "${numbers#*:}"
    link_by "$device" PART_ENTRY_NAME by-partlabel
    link_by "$device" LABEL by-label
    link_by "$device" UUID by-uuid
  done
done
