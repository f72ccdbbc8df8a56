#!/bin/sh
# Runs before each start of containerd. Ubuntu moves to new major versions within a release, and each has its own config format.
set -eu
version=$(containerd --version | awk '{ sub(/^v/, "", $3); print $3 }')
case $version in
  1.*) config=1 ;;
  2.0.*) config=2.0 ;;
  *) config=2 ;;
esac
mkdir -p /etc/containerd /opt/cni/bin
cp "/etc/kvorum/containerd/config-$config.toml" /etc/containerd/config.toml

# The package has its plugins in /usr/lib/cni, Pod networks install theirs into /opt/cni/bin, and 1.x searches only one directory.
for plugin in /usr/lib/cni/*; do
  [ ! -e "$plugin" ] || [ -e "/opt/cni/bin/${plugin##*/}" ] || ln -sf "$plugin" /opt/cni/bin/
done
