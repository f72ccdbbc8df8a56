#!/usr/bin/env bash
# runtime-host.sh FOLDER_OF_CONTAINERD SCRIPT: runs a script on an empty host with a real containerd, and a stand-in for systemd.
# Start it in new network, mount and PID namespaces, in a folder with installers and image archives.
set -euo pipefail
[ $$ = 1 ] || { echo 'this script needs its own namespaces' >&2 && exit 1; }

# stub NAME LINE...
stub() { printf '%s\n' '#!/bin/bash' "${@:2}" > "/usr/local/sbin/$1" && chmod +x "/usr/local/sbin/$1"; }

# deliver PROGRAM [OPTION...]
deliver() { bash -s install "${@:2}" < "$1.sh" 2>&1 | sed '/ files changed$/d'; }
compare() { bash -s diff < "$1.sh"; }

# The tags of the pinned images. containerd also lists each image under its ID.
pinned() { ctr --namespace k8s.io images list --quiet 'labels."io.cri-containerd.pinned"==pinned' | sed -n 's|.*/image:||p' | xargs echo pinned:; }

# The units that were restarted since the last call.
restarts() { sed -n 's/^[a-z-]*restart //p' /run/calls | xargs echo restarted: && : > /run/calls; }

mount -t tmpfs tmpfs /run
cp -a /etc /run/etc && mount --bind /run/etc /etc
mkdir /run/bin && cp "$1"/{containerd,ctr} /run/bin
for path in /opt /usr/local /var/lib /var/log; do mount -t tmpfs tmpfs "$path"; done
mkdir /usr/local/sbin && ln -s /run/bin/* /usr/local/sbin
export PATH=/usr/local/sbin:/usr/sbin:/usr/bin
cp ./*.tar /opt
stub update-ca-certificates
stub dpkg-query 'printf installed'
# shellcheck disable=SC2016 # for the stub's shell
stub systemctl 'echo "$*" >> /run/calls' '[ "$1" != show ] || echo UnitFileState=enabled ActiveState=active'

# The CRI plugin labels imported images, too.
echo 'version = 2' > /run/containerd.toml
containerd --config /run/containerd.toml &> containerd.log &
until [ -S /run/containerd/containerd.sock ]; do
  kill -0 $! || { cat containerd.log >&2 && exit 1; }
  sleep 0.1
done
eval "$2"
