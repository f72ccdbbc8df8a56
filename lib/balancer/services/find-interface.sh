#!/bin/bash
# find-interface.sh ADDRESS FILE SECONDS: writes the interface that has the address to a file that keepalived.conf includes.
# It runs before each start of keepalived, because a name can change at a reboot, and waits that long for the address.
set -euo pipefail
address=$1 file=$2 seconds=$3

# A dummy or tunnel interface may have the address too, as a /32. The virtual IP belongs on the one with the subnet.
find_interface() {
  local name cidr found=
  while read -r _ name _ cidr _; do
    if [[ -z $found || ($cidr = */* && $cidr != */32) ]]; then found=$name; fi
  done < <(ip -oneline -4 address show to "$address/32")
  echo "$found"
}

while interface=$(find_interface) && [ -z "$interface" ]; do
  if ((SECONDS >= seconds)); then
    echo "no network interface has the address $address of this host, so keepalived cannot start" >&2
    exit 1
  fi
  sleep 1
done

# An unchanged file is not written, so that keepalived also starts on a full disk.
if [ "$(cat "$file" 2> /dev/null)" != "interface $interface" ]; then
  echo "interface $interface" > "$file.new"
  mv "$file.new" "$file"
fi
echo "$address is on $interface"
