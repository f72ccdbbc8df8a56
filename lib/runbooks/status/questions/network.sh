# What status.sh asks each node about Services, DNS and starting Pods.

# Asks the cluster's DNS from the host, as a Pod with the host's network would. Bash can send UDP, and dig may be missing.
dns() {
  # resolve SERVER [PORT]: `ok` and the IPv4 address of the Service kubernetes, `timeout`, or the DNS response code.
  resolve() {
    local label name='' type='\x01' bytes
    if [[ $1 = *:* ]]; then type='\x1c'; fi
    for label in kubernetes default svc ${domain//./ }; do printf -v name '%s\\x%02x%s' "$name" "${#label}" "$label"; done
    # dd sends the query as one packet: printf would end one at each byte that is a newline.
    read -ra bytes < <({
      printf '%b' "kv\\x01\\0\\0\\x01\\0\\0\\0\\0\\0\\0$name\\0\\0$type\\0\\x01" | dd bs=512 iflag=fullblock status=none >&3
      timeout 3 dd bs=512 count=1 status=none <&3 | od -An -v -tu1 -w512
    } 3<> "/dev/udp/$1/${2:-53}")
    case ${bytes[3]:+$((bytes[3] % 16))/${bytes[7]}} in
      '') echo timeout ;;
      0/0) echo 'no record' ;;
      0/*) if [ "${bytes[*]: -6:2}" = '0 4' ]; then printf 'ok %s.%s.%s.%s\n' "${bytes[@]: -4}"; else echo ok; fi ;;
      2/*) echo SERVFAIL ;;
      3/*) echo NXDOMAIN ;;
      *) echo REFUSED ;;
    esac
  }
  read -r dns_address domain < <(awk '
    { gsub(/["[\],]/, "") }
    is_next { address = $2; is_next = 0 }
    /^clusterDNS:/ { address = $2; is_next = NF == 1 }
    /^clusterDomain:/ { domain = $2 }
    END { if (address && domain) print address, domain }' /var/lib/kubelet/config.yaml)
}

# A Service chooses a backend at random, so it is asked several times. One lost packet does not count.
services() {
  # fetch_three_times URL OPTION...: on three connections. It fails with the first that fails.
  fetch_three_times() {
    curl --silent --insecure --http1.1 --header 'Connection: close' --fail-early --connect-timeout 2 --max-time 4 "${@:2}" "$1" "$1" "$1"
  }
  ask_services() {
    local answers failures api=''
    answers=$(for _ in 1 2 3; do resolve "$dns_address" & done)
    failures=$(grep -v '^ok' <<< "$answers")
    if [ -n "$failures" ]; then failures=$(for _ in {1..8}; do resolve "$dns_address" & done | grep -v '^ok' | tail -n +2); fi
    failures=${failures##*$'\n'}
    printf '%s\n' "dns-address $dns_address" "dns ${failures:-ok}"
    if [ -n "$failures" ]; then return; fi
    if [[ $answers =~ ok\ ([0-9.]+) ]]; then api=${BASH_REMATCH[1]}; fi
    if [ -n "$api" ] && ! fetch_three_times "https://$api/livez" > /dev/null && ! fetch_three_times "https://$api/livez" > /dev/null; then echo "api-service $api"; fi
    if loses_large_packets && loses_large_packets; then echo 'large-packets lost'; fi
    ask_from_pods
  }
  # The padded request and CoreDNS's metrics each need several packets. A failed connection does not count: the Service may lack this port.
  loses_large_packets() {
    local padding times
    printf -v padding '%09000d' 0
    times=$(fetch_three_times "http://$dns_address:9153/metrics" --header "Padding: $padding" --write-out '%{time_connect}\n' -o /dev/null -o /dev/null -o /dev/null)
    [ $? = 28 ] && [[ ${times##*$'\n'} = *[1-9]* ]]
  }
  # The packets of a Pod take another path than those of its host: the bridge, forwarding and masquerading.
  ask_from_pods() {
    local pod tried=0
    for pod in /run/netns/cni-*; do
      if [ "$tried" = 3 ] || [ -z "$(nsenter --net="$pod" ip route show default)" ]; then continue; fi
      # shellcheck disable=SC2016 # the variable is for the inner shell
      if domain=${domain-} nsenter --net="$pod" bash -c "$(declare -f resolve)"'
        passes() { for _ in 1 2 3; do resolve "$0" & done | awk "!/^ok/ { exit 1 }"; }
        passes || passes' "$dns_address"; then echo 'pod-dns-works yes' && return; fi
      tried=$((tried + 1))
    done
    if [ "$tried" != 0 ]; then echo 'pod-dns fails'; fi
  }
  if [ -n "$dns_address" ]; then in_background ask_services; fi
}

# Running Pods keep working on a node that could not start another one.
new_pods() {
  # lacks PROGRAM: reports it as missing, with the package to reinstall.
  lacks() {
    local owner
    owner=$(dpkg --search "*bin/$1" "*/cni/$1" | head -n 1)
    # If the file of the package is intact, only a link to it is missing.
    if [[ $(dpkg --verify "${owner%%[:,]*}") != *"${owner##* }"* ]] && [ -x "${owner##* }" ]; then owner=''; fi
    echo "lacks-program $1 ${owner%%[:,]*}"
  }
  check_runtime() {
    local pid path
    pid=$(pgrep -o -x containerd) || return
    if grep -qsE "^ *(BinaryName|runtime_path) *= *[\"'][^\"']" /etc/containerd/config.toml || [ ! -d /run/containerd/io.containerd.runtime.v2.task/k8s.io ]; then return; fi
    path=$(tr '\0' '\n' < "/proc/$pid/environ" | sed -n 's/^PATH=//p')
    if ! PATH=$path:$PATH hash containerd-shim-runc-v2; then lacks containerd-shim-runc-v2; fi
    if [[ $(PATH=$path:$PATH runc --version) != *version* ]]; then lacks runc; fi
  }
  check_flannel() {
    local config first='' own='' plugin folder leases
    for config in /etc/cni/net.d/*; do
      case $config in *.conf | *.conflist | *.json) : "${first:=$config}" ;; *) continue ;; esac
      if [[ -z $own && $(< "$config") =~ \"type\":\ *\"flannel\" ]]; then own=$config; fi
    done
    if [ -z "$own" ]; then return; fi
    # The runtime uses the first file. Multus comes first on purpose.
    if [[ $first != "$own" && $first != *multus* ]]; then echo "other-network $(escape_path "$first")"; fi
    for plugin in flannel bridge host-local; do
      for folder in /opt/cni/bin /usr/libexec/cni /usr/lib/cni; do
        if [ -x "$folder/$plugin" ] && [ -s "$folder/$plugin" ]; then continue 2; fi
        if [ -d "$folder" ] && [ -e /run/containerd/containerd.sock ]; then break; fi
      done
      if [ "$plugin" = flannel ]; then echo "flannel-lacks /opt/cni/bin/flannel"; else lacks "$plugin"; fi
    done
    if [[ ! $(< /run/flannel/subnet.env) =~ FLANNEL_(IPV6_)?SUBNET=([^/]*)/([0-9]+) ]]; then echo 'flannel-lacks /run/flannel/subnet.env' && return; fi
    if [ -n "${BASH_REMATCH[1]}" ]; then return; fi
    leases=(/var/lib/cni/networks/*/[0-9]*.*)
    if [ "${#leases[@]}" -ge $((2 ** (32 - BASH_REMATCH[3]) - 3)) ] && [ -d /run/containerd/io.containerd.runtime.v2.task/k8s.io ]; then echo "no-pod-addresses ${#leases[@]}"; fi
    list_stale_addresses | sed -n '1s/^/stale-bridge /p'
  }
  in_background check_runtime
  in_background check_flannel
}

# list_stale_addresses: the addresses that cni0 has in front of the one from flannel. With any of them, the bridge plugin starts no Pod.
list_stale_addresses() {
  local own
  own=$(sed -n 's/^FLANNEL_SUBNET=//p' /run/flannel/subnet.env 2> /dev/null) || return 0
  { ip -4 -o address show dev cni0 2> /dev/null || true; } | awk -v own="${own%/*}/" 'own == "/" || index($4, own) == 1 { is_done = 1 } !is_done { print $4 }'
}
