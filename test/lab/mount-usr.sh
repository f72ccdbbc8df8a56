#!/bin/sh
# Mounts a host's /usr: the image's, with the host's own changes on top. Run it in the host's folder, in a mount namespace.
set -eu
mkdir -p usr-work
mount -t overlay overlay -o "lowerdir=$PWD/image/usr,upperdir=$PWD/usr,workdir=$PWD/usr-work" root/usr
