# grow-disks.sh DISK...: grows the last partition of each disk, and the filesystem on it, to the end of the disk.
set -euo pipefail
shopt -s nullglob

# 16 MiB in sectors: more than alignment and the backup of the partition table leave free.
slack=32768

for link; do
  if [ ! -e "$link" ]; then continue; fi
  disk=$(realpath "$link")
  sys=/sys/class/block/${disk##*/}
  last='' end=0
  for start in "$sys"/*/start; do
    its_end=$(($(cat "$start") + $(cat "${start%/*}/size")))
    if [ "$its_end" -gt "$end" ]; then last=${start%/*} end=$its_end; fi
  done
  if [ -z "$last" ]; then continue; fi
  partition=/dev/${last##*/} number=$(cat "$last/partition")
  # A partition that is not mounted directly, such as an encrypted one, is left alone.
  read -r type mount < <(findmnt --noheadings --raw --output FSTYPE,TARGET --options rw --source "$partition") || continue
  if [ $(($(cat "$sys/size") - end)) -gt "$slack" ]; then
    echo ', +' | flock "$disk" sfdisk --quiet --force --no-reread --no-tell-kernel -N "$number" "$disk"
    partx --update --nr "$number" "$disk"
  fi
  case $type in
    xfs) xfs_growfs "$mount" > /dev/null ;;
    ext4) resize2fs "$partition" ;;
    btrfs) btrfs filesystem resize max "$mount" ;;
  esac
done
