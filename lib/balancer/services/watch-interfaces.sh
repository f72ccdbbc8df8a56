#!/bin/bash
# Restarts keepalived when one of its interfaces has been deleted and created again, as a restart of the network does with a bond
# or a VLAN. keepalived 2.2 stays a backup after that, so the virtual IP would be lost with its last holder.
set -euo pipefail
shopt -s nullglob
# The index with which each interface last had an address.
declare -A known=()

# is_back NAME: whether it has a new index, and an address. keepalived 2.2 does not notice an address that arrives after its start.
is_back() {
  local index before=${known[$1]-}
  known[$1]=${before:-none}
  read -r index 2> /dev/null < "/sys/class/net/$1/ifindex" || return 1
  [[ $index != "$before" && -n $(ip -oneline address show dev "$1" scope global) ]] || return 1
  known[$1]=$index
  [ -n "$before" ]
}

while true; do
  for file in /etc/keepalived/*.conf; do
    while read -r keyword name _; do
      if [ "$keyword" = interface ] && is_back "$name"; then
        echo "$name is back"
        # A keepalived that somebody has stopped stays so.
        systemctl try-restart --no-block keepalived.service
      fi
    done < "$file"
  done
  sleep 1
done
