#!/bin/bash
# prepare-container.sh NAME IMAGE: pulls the image if it is missing, and mounts a fresh copy of it as the container's root.
set -euo pipefail
name=$1 image=$2 root=/run/kvorum-containers/$1

# The kubelet removes the images in its own namespace that no Pod uses.
export CONTAINERD_NAMESPACE=balancer

if [ -z "$(ctr images list --quiet "name==\"$image\"")" ]; then
  # ctr does not read the mirrors of the kubelet's runtime unless it is told to.
  ctr images pull --hosts-dir /etc/containerd/certs.d "$image" > /dev/null
fi

# An earlier run may have left any of these.
{
  ctr tasks delete --force "$name" || true
  ctr containers delete "$name" || true
  umount --lazy "$root" || true
  ctr containers delete "$name-root" || true
} 2> /dev/null

# This container never runs. It owns the snapshot, which containerd would otherwise collect as garbage.
ctr containers create "$image" "$name-root" "$name"
mkdir -p "$root"
ctr snapshots mounts "$root" "$name-root" | sh -e
