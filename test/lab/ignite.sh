#!/bin/sh
# Applies an Ignition config to a host's disk. Run it in the host's folder, in a mount namespace.
# usage: ignite.sh IGNITION CONFIG
set -eu
sh "$(dirname "$0")/mount-usr.sh"
mount -o remount,bind,ro root/usr

# Debian's Ignition always labels the files for SELinux, which the image does not have.
mkdir -p tools root/etc/selinux
printf 'SELINUX=disabled\nSELINUXTYPE=targeted\n' > root/etc/selinux/config
printf '#!/bin/sh\ncat > /dev/null\n' > tools/setfiles
chmod +x tools/setfiles

export PATH="$PWD/tools:$PATH" IGNITION_CONFIG_FILE="$2"
for stage in fetch files; do
  "$1" -platform file -root "$PWD/root" -log-to-stdout -config-cache "$PWD/config.ign" -state-file "$PWD/ignition-state" -stage "$stage"
done
