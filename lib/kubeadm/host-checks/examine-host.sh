# examine_host STATE ADDRESS SYSTEM INTERFACE PORT...: runs on a host as root, and changes nothing. It prints `time`, `containerd`, and any
# number of `problem` and `warning`. SYSTEM is empty for a host without an installer.
examine_host() {
  local state=$1 address=$2 system=$3 interface=$4 found port
  set +eo pipefail
  echo "time $(date +%s)"
  if command -v containerd > /dev/null; then
    found=$(containerd --version)
  else
    found=$(apt-cache policy containerd 2> /dev/null | grep Candidate:)
  fi
  if [[ $found =~ [\ v]([0-9]+\.[0-9]+\.[0-9]+) ]]; then echo "containerd ${BASH_REMATCH[1]}"; fi
  [[ -n $system && $state != member && $state != joining ]] || return 0

  # shellcheck disable=SC1091 # the file is on the host
  found=$(. /etc/os-release && echo "$ID ${VERSION_ID:-}")
  [ "$found" = "$system" ] || echo "problem it runs $found, but the program says $system. Correct \`os\`"
  found=$(uname -m)
  [[ $found = x86_64 || $found = aarch64 ]] || echo "problem its architecture is $found. Only amd64 and arm64 are supported"
  [[ $(ip -o address) = *" $address/"* ]] || echo "problem it does not have the address $address. Correct \`address\`"
  if [ -n "$interface" ] && ! ip link show dev "$interface" &> /dev/null; then
    found=$(ip -o address show to "$address" | cut -d ' ' -f 2)
    echo "problem it has no interface $interface for the virtual IP; its address is on ${found:-none}. Correct \`interface\`"
  fi
  [ "$(wc -l < /proc/swaps)" -le 1 ] || echo 'problem swap is on, so the kubelet would exit. Turn it off, also in /etc/fstab'
  [ "$(timedatectl show --property NTPSynchronized --value 2> /dev/null)" = yes ] || echo 'warning its clock is not synchronized'
  for port in "${@:5}"; do
    [ -z "$(ss -Hlnt "sport = :$port")" ] || echo "problem port $port is in use. \`ss -lntp\` shows by which process"
  done
}
