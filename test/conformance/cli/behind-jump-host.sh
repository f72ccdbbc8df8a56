#!/bin/bash
# usage: ssh-network.sh SSHD behind-jump-host.sh API_SOCKET COMMAND...
# Adds the master 192.0.2.1 with its API, and runs the command on a machine that reaches only the jump host 10.0.0.4. It prints the
# tunnels that outlive the command. OWN_TUNNEL is a local port that the operator forwards to the API.
set -euo pipefail
ip address add 192.0.2.1/32 dev lo
node "${0%/*}/../../judges/etcd-hosts/relay.cjs" "$1" 192.0.2.1 6443 &
until (: < /dev/tcp/192.0.2.1/6443) 2> /dev/null; do sleep 0.05; done
ip netns add operator
ip link set far netns operator
ip -n operator address add 10.0.0.9/24 dev far
ip -n operator link set far up
ip -n operator link set lo up
echo "192.0.2.1 $(< /run/host-key.pub)" >> "$HOME/.ssh/known_hosts"
if [ -n "${OWN_TUNNEL-}" ]; then
  ip netns exec operator ssh -fN -L "$OWN_TUNNEL:192.0.2.1:6443" -i ~/"my key" ops@10.0.0.4 2> /dev/null
fi
ip netns exec operator "${@:2}"
for _ in {1..300}; do
  pgrep -f '^ssh -N -M' > /dev/null || exit 0
  sleep 0.1
done
pgrep -af '^ssh -N -M' >&2
