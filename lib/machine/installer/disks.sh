# probe DEVICE TAG: prints nothing if the device lacks the tag.
probe() { blkid --probe --output value --match-tag "$2" "$1" || [ $? = 2 ]; }

# require_empty DEVICE MIB: no signature anywhere, and only zeros at the start. Some data has no signature, such as that of plain dm-crypt.
require_empty() {
  local found
  found=$(wipefs --no-act --noheadings --output TYPE "$1" | sort -u | xargs) || fail "cannot read $1"
  if [ -z "$found" ] && cmp --silent --bytes "${2}M" "$1" /dev/zero; then return; fi
  fail "$1 holds data (${found:-of an unknown type}), so it is not formatted. Name another disk in the program." \
    "If nothing needs the data, erase it: wipefs --all $1; dd if=/dev/zero of=$1 bs=1M count=16"
}

# require_unused DIRECTORY: a mount would hide its files.
require_unused() {
  [ ! -e "$1" ] || [ -z "$(ls -A "$1")" ] || fail "$1 is not empty, and a mount would hide its files. Move them away first"
}

# find_partition DISK LABEL: prints the partition that has the label, if any.
find_partition() {
  local name
  for name in $(lsblk --list --noheadings --paths --output NAME "$1"); do
    if [ "$(probe "$name" PART_ENTRY_NAME)" = "$2" ]; then echo "$name" && return; fi
  done
}

# put_disk DEVICE PARTITION_LABEL FORMAT LABEL MOUNT_POINT OPTIONS PACKAGE...: mounts a filesystem, and first creates it if the device
# is empty. Without a partition label, the filesystem fills the device.
put_disk() {
  local device=$1 link=/dev/disk/by-partlabel/$2 format=$3 where=$5 found packages=("${@:7}")
  [ -b "$1" ] || fail "the disk $1 for $where does not exist"
  [ -z "$2" ] || device=$(find_partition "$1" "$2")
  if found=$(findmnt --noheadings --nofsroot --output SOURCE --mountpoint "$where"); then
    [[ -n $device && $(realpath -m "${found##*$'\n'}") = "$(realpath "$device")" ]] || fail "$where is mounted from $found, not from $1"
    return
  fi
  record_change "$where" || return 0
  require_unused "$where"
  # At boot, the mount unit finds the partition by this link.
  if [[ -n $2 && -e $link && ! $link -ef $device ]]; then fail "another disk has a partition labeled $2. Set another \`label\`"; fi
  install_packages
  if [ -z "$device" ]; then
    require_empty "$1" 16
    printf 'label: gpt\nname="%s"\n' "$2" | sfdisk --quiet --lock --wipe never "$1" || fail "cannot partition $1"
    udevadm settle
    # Not every kernel reads the new table.
    [ -n "$(find_partition "$1" "$2")" ] || partx --update "$1"
    device=$(find_partition "$1" "$2")
    [ -n "$device" ] || fail "the new partition of $1 has not appeared"
  fi
  if [ "$(probe "$device" TYPE)" != "$format" ]; then
    require_empty "$device" 8
    echo "formatting $device for $where"
    "mkfs.$format" -q ${4:+-L "$4"} "$device" || fail "cannot format $device"
  fi
  mkdir -p "$where"
  mount -t "$format" ${6:+-o "$6"} "$device" "$where" || fail "cannot mount $device at $where"
}

# put_bind_mount DIRECTORY MOUNT_POINT OPTIONS
put_bind_mount() {
  ! [ "$1" -ef "$2" ] || return 0
  record_change "$2" || return 0
  require_unused "$2"
  mkdir -p "$1" "$2"
  mount -o "$3" "$1" "$2" || fail "cannot mount $1 at $2"
}
