#!/usr/bin/env bash
# The cloud's load balancers: forwards new connections to the targets that accept a TCP connection. Run it in the router's namespace.
#
#   health-checks.sh FILE
#
# Each line of FILE is a listener: ADDRESS PORT TARGET_PORT CHECK_PORT TARGET...
set -euo pipefail

# is_healthy TARGET PORT
is_healthy() { timeout 1 bash -c ": < /dev/tcp/$1/$2" 2> /dev/null; }

render_rules() {
  local address port target_port check_port targets target count choices
  while read -r address port target_port check_port targets; do
    count=0 choices=
    for target in $targets; do
      if is_healthy "$target" "$check_port"; then choices+="$((count++)) : $target, "; fi
    done
    [ "$count" = 0 ] || echo "ip daddr $address tcp dport $port dnat to numgen inc mod $count map { $choices } : $target_port"
  done < "$1"
}

applied=
while sleep 1; do
  rules=$(render_rules "$1")
  [ "$rules" != "$applied" ] || continue
  echo "$(date +%T) ${rules:-no healthy target}"
  nft --file - << RULES
table ip balancers
delete table ip balancers
table ip balancers {
  chain listeners {
    type nat hook prerouting priority dstnat;
    $rules
  }
}
RULES
  applied=$rules
done
