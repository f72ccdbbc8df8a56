#!/bin/sh
# start-isolated.sh FAKE_CLOUD FOLDER: becomes the fake cloud. Run it in new network and mount namespaces.
set -eu
ip link set lo up
mount --bind "$2/hosts" /etc/hosts
echo $$ > "$2/pid"
exec "$@"
