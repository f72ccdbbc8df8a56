#!/bin/bash
# usage: ssh-network.sh SSHD COMMAND...
# Runs a command in new namespaces, with a real sshd. $HOME is the home folder of the operator and of the user `ops`.
#
#   10.0.0.1   sshd on ports 22 and 2222; port 23 accepts connections and hangs
#   10.0.0.2   drops packets
#   10.0.0.3   does not answer ARP: no route to host
#   10.0.0.4   the same sshd, as a jump host
set -euo pipefail
if [ $$ != 1 ]; then exec unshare --net --mount --pid --fork --kill-child --mount-proc bash "$0" "$@"; fi

ip link set lo up
ip link add near type veth peer name far
ip link set near up
ip link set far up
ip address add 10.0.0.1/24 dev near
ip address add 10.0.0.4/24 dev near
ip neighbour add 10.0.0.2 lladdr 02:00:00:00:00:02 dev near
ip ntable change name arp_cache dev near retrans 50

mount -t tmpfs -o mode=755 none /run
mount -t tmpfs none /etc/ssh
mkdir -p /run/sshd "$HOME/.ssh"
printf '%s\n' {laptop,ops}":*:0:0::$HOME:/bin/sh" 'sshd:*:999:999::/run/sshd:/bin/false' > /run/passwd
mount --bind /run/passwd /etc/passwd

rm -f "$HOME/my key"
for key in /run/host-key "$HOME/my key"; do ssh-keygen -q -t ed25519 -N '' -f "$key"; done
for name in 10.0.0.{1,4} '[10.0.0.1]:2222'; do echo "$name $(< /run/host-key.pub)"; done > "$HOME/.ssh/known_hosts"
echo 'KexAlgorithms curve25519-sha256' > /etc/ssh/ssh_config
echo 'ssh: connect to host 10.0.0.1 port 22: No route to host' > /run/banner
cat > /etc/ssh/sshd_config << END
HostKey /run/host-key
AuthorizedKeysFile "$HOME/my key.pub"
AllowUsers ops
StrictModes no
Banner /run/banner
ForceCommand printf 'login noise'; ${HOST_SHELL:-sh -c} "\$SSH_ORIGINAL_COMMAND"
END
"$1" -p 22 -p 2222 -o PidFile=/run/working
"$1" -p 23 -o PidFile=/run/hanging
until [[ -s /run/working && -s /run/hanging ]]; do sleep 0.01; done
kill -STOP "$(< /run/hanging)"
"${@:2}"
