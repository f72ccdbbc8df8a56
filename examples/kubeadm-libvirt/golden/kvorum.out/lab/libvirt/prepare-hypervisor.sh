#!/usr/bin/env bash
# Prepares a hypervisor for the cluster lab. --help says how.

usage() {
  cat << 'END'
Prepares a hypervisor: libvirt starts at boot, the pool and the bridge exist, and no firewall filters the bridge unnoticed.
Run it there as root, for example: ssh root@SERVER bash -s -- NAME < prepare-hypervisor.sh

  NAME                          the hypervisor in the program: node3 node4 node5
  --check                       say what would be done, and change nothing
  --write-bridge SERVICE        write the configuration of a missing bridge, for systemd-networkd or NetworkManager
  --bridge-filter off | keep    what to do if traffic on bridges passes through iptables

Exit codes: 0 done, 10 nothing was changed, 20 it is not finished.
END
}

if [ "${BASH_VERSINFO[0]}${BASH_VERSINFO[1]}" -lt 44 ]; then
  echo 'bash 4.4 or later is needed' >&2
  exit 10
fi
set -euo pipefail
shopt -s inherit_errexit
# Programs speak English, whatever the operator does.
# shellcheck disable=SC2034
language=${LC_ALL:-${LC_MESSAGES:-${LANG-}}}
export LC_ALL=C
umask 077
umask 022

names='node3 node4 node5'
domain_type=kvm
pool=default
pool_path=/var/lib/libvirt/images
bridge=br0
gateway=10.150.0.1
nat_network=''

# bridge_files HYPERVISOR SERVICE
bridge_files() {
  case "$1 $2" in
    'node3 systemd-networkd')
      plan_file /etc/systemd/network/10-br0.netdev 644 '[NetDev]
Name=br0
Kind=bridge

[Bridge]
STP=no'
      plan_file /etc/systemd/network/15-br0-eno1.network 644 '[Match]
Name=eno1

[Network]
Bridge=br0'
      plan_file /etc/systemd/network/20-br0.network 644 '[Match]
Name=br0

[Network]
DHCP=no
IPv6AcceptRA=no
Address=10.150.0.3/24
Gateway=10.150.0.1
DNS=10.150.0.1'
      ;;
    'node3 NetworkManager')
      plan_file /etc/NetworkManager/system-connections/br0.nmconnection 600 '[connection]
id=br0
type=bridge
interface-name=br0

[bridge]
stp=false

[ipv4]
method=manual
address1=10.150.0.3/24
gateway=10.150.0.1
dns=10.150.0.1;

[ipv6]
method=link-local'
      plan_file /etc/NetworkManager/system-connections/br0-eno1.nmconnection 600 '[connection]
id=br0-eno1
type=ethernet
interface-name=eno1
master=br0
slave-type=bridge'
      ;;
    'node4 systemd-networkd')
      plan_file /etc/systemd/network/10-br0.netdev 644 '[NetDev]
Name=br0
Kind=bridge

[Bridge]
STP=no'
      plan_file /etc/systemd/network/15-br0-eno1.network 644 '[Match]
Name=eno1

[Network]
Bridge=br0'
      plan_file /etc/systemd/network/20-br0.network 644 '[Match]
Name=br0

[Network]
DHCP=no
IPv6AcceptRA=no
Address=10.150.0.4/24
Gateway=10.150.0.1
DNS=10.150.0.1'
      ;;
    'node4 NetworkManager')
      plan_file /etc/NetworkManager/system-connections/br0.nmconnection 600 '[connection]
id=br0
type=bridge
interface-name=br0

[bridge]
stp=false

[ipv4]
method=manual
address1=10.150.0.4/24
gateway=10.150.0.1
dns=10.150.0.1;

[ipv6]
method=link-local'
      plan_file /etc/NetworkManager/system-connections/br0-eno1.nmconnection 600 '[connection]
id=br0-eno1
type=ethernet
interface-name=eno1
master=br0
slave-type=bridge'
      ;;
    'node5 systemd-networkd')
      plan_file /etc/systemd/network/10-br0.netdev 644 '[NetDev]
Name=br0
Kind=bridge

[Bridge]
STP=no'
      plan_file /etc/systemd/network/15-br0-eno1.network 644 '[Match]
Name=eno1

[Network]
Bridge=br0'
      plan_file /etc/systemd/network/20-br0.network 644 '[Match]
Name=br0

[Network]
DHCP=no
IPv6AcceptRA=no
Address=10.150.0.5/24
Gateway=10.150.0.1
DNS=10.150.0.1'
      ;;
    'node5 NetworkManager')
      plan_file /etc/NetworkManager/system-connections/br0.nmconnection 600 '[connection]
id=br0
type=bridge
interface-name=br0

[bridge]
stp=false

[ipv4]
method=manual
address1=10.150.0.5/24
gateway=10.150.0.1
dns=10.150.0.1;

[ipv6]
method=link-local'
      plan_file /etc/NetworkManager/system-connections/br0-eno1.nmconnection 600 '[connection]
id=br0-eno1
type=ethernet
interface-name=eno1
master=br0
slave-type=bridge'
      ;;
    *) obstacles+=("the program does not say which interface of $1 to connect to $bridge. Set its \`uplink\`") ;;
  esac
}

refuse() {
  printf 'prepare-hypervisor.sh: %s\n' "$@" >&2
  exit 10
}
libvirt() {
  virsh --quiet --connect qemu:///system "$@"
}
# plan TITLE COMMAND...
plan() {
  titles+=("$1") actions+=("$(printf '%q ' "${@:2}")")
}
# plan_file PATH MODE TEXT
plan_file() {
  if [ ! -e "$1" ]; then
    plan "write $1" write_file "$@"
  elif [ "$(cat "$1")" != "$3" ]; then
    obstacles+=("$1 exists with other contents. Move it away")
  fi
}
write_file() {
  mkdir -p "${1%/*}"
  echo "$3" > "$1.part"
  chmod "$2" "$1.part"
  mv "$1.part" "$1"
}
define_network() {
  libvirt net-define /dev/stdin <<< "$nat_network"
}
# is_listed pool|net NAME OPTION...
is_listed() {
  local all
  all=$(libvirt "$1-list" --name "${@:3}") || refuse 'libvirt does not answer'
  grep -qxF -- "$2" <<< "${all// /}"
}
# plan_start pool|net NAME
plan_start() {
  if ! is_listed "$1" "$2"; then plan "start the ${1/net/network} $2" libvirt "$1-start" "${@:2}"; fi
  if ! is_listed "$1" "$2" --all --autostart; then plan "start the ${1/net/network} $2 at boot" libvirt "$1-autostart" "$2"; fi
}

# A daemon that only its socket activates starts no machines or networks at boot.
plan_daemon() {
  local unit units=(libvirtd.service)
  if [ ! -d /run/systemd/system ]; then
    echo 'note  systemd is not running: make sure that libvirt starts at boot'
    return
  fi
  if systemctl --quiet is-active virtqemud.service; then units=(virtqemud.service ${nat_network:+virtnetworkd.service}); fi
  for unit in "${units[@]}"; do
    if ! systemctl --quiet is-enabled "$unit"; then plan "start $unit at boot" systemctl enable "$unit"; fi
  done
}

plan_pool() {
  if ! is_listed pool "$pool" --all; then
    plan "define the pool $pool in $pool_path" libvirt pool-define-as "$pool" dir --target "$pool_path"
  elif [[ $(libvirt pool-dumpxml "$pool") != *"<path>$pool_path</path>"* ]]; then
    obstacles+=("the pool $pool is not in $pool_path. Correct \`pool\` in the program")
  fi
  plan_start pool "$pool" --build
}

plan_bridge() {
  local link
  link=$(ip -details link show dev "$bridge" 2> /dev/null || true)
  if [ -n "$nat_network" ]; then
    if ! is_listed net "kvorum-$bridge" --all; then
      if [ -n "$link" ]; then obstacles+=("the interface $bridge is in use. Set another \`bridge\` in the program"); fi
      plan "define the network kvorum-$bridge" define_network
    elif [[ $(libvirt net-dumpxml "kvorum-$bridge") != *"<ip address='$gateway'"* ]]; then
      obstacles+=("the network kvorum-$bridge has another address than $gateway. Set another \`bridge\` in the program")
    fi
    plan_start net "kvorum-$bridge"
  elif [[ $link == *' bridge forward_delay '* ]]; then
    echo "ok    the bridge $bridge exists"
  elif [ -n "$link" ]; then
    obstacles+=("the interface $bridge is not a bridge. Set another \`bridge\` in the program")
  elif [ -z "$service" ]; then
    obstacles+=("there is no bridge $bridge. Create it with the tools of this system, or use --write-bridge")
  else
    bridge_files "$name" "$service"
    left="The bridge is configured, but not started, because that can cut this connection. From a console, remove the old
configuration of the uplink and reboot. Then run this script again."
  fi
}

# The bridge-nf-call settings exist only while br_netfilter is loaded, and loading it sets them to 1.
plan_filter() {
  local keys=(net.bridge.bridge-nf-call-{arptables,ip6tables,iptables}) values users=''
  values=$(sysctl -n "${keys[@]}" 2> /dev/null || true)
  if [ "$filter" = off ]; then
    # At boot, systemd loads modules before it sets parameters.
    plan_file /etc/modules-load.d/kvorum-bridge.conf 644 br_netfilter
    plan_file /etc/sysctl.d/99-kvorum-bridge.conf 644 "$(printf '%s = 0\n' "${keys[@]}")"
    if [ -z "$values" ]; then plan 'load br_netfilter' modprobe br_netfilter; fi
    if [[ ${values:-1} == *1* ]]; then plan 'stop filtering bridges' sysctl -q -p /etc/sysctl.d/99-kvorum-bridge.conf; fi
  elif [ -z "$values" ]; then
    echo 'ok    br_netfilter is not loaded. Docker and Kubernetes load it: run this again if you install one of them here'
  elif [[ $values != *1* ]]; then
    echo 'ok    br_netfilter is loaded, but bridges are not filtered'
  elif [ "$filter" = keep ]; then
    echo "note  bridges are filtered: your firewall has to forward traffic from $bridge to $bridge"
  else
    if ip link show dev docker0 > /dev/null 2>&1; then users+=$'\n  Docker is on this machine. It drops forwarded traffic, and needs the filter to isolate containers.'; fi
    if [ -d /var/lib/kubelet/pods ]; then users+=$'\n  A kubelet is on this machine. Its Services may need the filter.'; fi
    obstacles+=("br_netfilter is loaded, and bridge-nf-call is 1: the traffic of the machines passes through the firewall of this hypervisor.$users
  Either add a permanent rule such as \`iptables -I FORWARD -i $bridge -o $bridge -j ACCEPT\`, and use --bridge-filter keep,
  or use --bridge-filter off, which stops the filtering on all bridges of this machine.")
  fi
}

# One function, so that nothing runs if the script arrives in part.
main() {
  local name='' check='' service='' filter='' left='' titles=() actions=() obstacles=() i
  while [ $# -gt 0 ]; do
    case "$1 ${2-}" in
      '-h '* | '--help '*) usage && return ;;
      '--check '*) check=yes ;;
      '--write-bridge systemd-networkd' | '--write-bridge NetworkManager') service=$2 && shift ;;
      '--bridge-filter off' | '--bridge-filter keep') filter=$2 && shift ;;
      -*) refuse "$1${2:+ $2} is not an option. --help lists them" ;;
      *) name=$1 ;;
    esac
    shift
  done
  if [[ " $names " != *" $name "* ]]; then refuse "pass the name of this hypervisor: $names"; fi
  if [ "$(id -u)" != 0 ]; then refuse 'run this as root'; fi
  for i in virsh ip sysctl; do command -v "$i" > /dev/null || refuse "$i is not installed"; done
  libvirt version > /dev/null || refuse 'libvirt does not answer. Install it and QEMU, and start libvirtd'
  if [ "$domain_type" = kvm ] && [ ! -e /dev/kvm ]; then obstacles+=('there is no /dev/kvm. Enable virtualization in the firmware'); fi
  plan_daemon
  plan_pool
  plan_bridge
  plan_filter
  if [ ${#obstacles[@]} -gt 0 ]; then refuse "${obstacles[@]}"; fi
  if [ ${#actions[@]} = 0 ] && [ -z "$left" ]; then echo 'Nothing to do.'; fi
  trap 'if [ $? != 0 ]; then exit 20; fi' EXIT
  for i in "${!actions[@]}"; do
    if [ -n "$check" ]; then echo "todo  ${titles[i]}" && continue; fi
    echo "      ${titles[i]}"
    eval "${actions[i]}"
  done
  if [ -n "$left" ] && [ -z "$check" ]; then echo "$left" >&2 && exit 20; fi
}
main "$@" < /dev/null
