# What status.sh asks each node about its firewall. Docker and ufw also set the policy `drop`, so only the rules tell whether Pods are affected.

# drops_pods CHAIN NETWORK PORT: reads a table from iptables-save or nft. Succeeds only if no rule that the chain leads to can accept a new
# connection between Pods, or with a PORT, a packet of their tunnel. A condition that is not understood may match.
drops_pods() {
  awk -v start="$1" -v network="$2" -v port="$3" '
    function number(address, part) { split(address, part, /[.\/]/); return ((part[1] * 256 + part[2]) * 256 + part[3]) * 256 + part[4] }
    function bits(address) { return address ~ /\// ? substr(address, index(address, "/") + 1) + 0 : 32 }
    function overlaps(list, all, n, size) {
      if (network == "" || list !~ /^[0-9][0-9.\/,]*$/) return 1
      for (n = split(list, all, ","); n; n--) {
        size = 2 ^ (32 - (bits(all[n]) < bits(network) ? bits(all[n]) : bits(network)))
        if (int(number(all[n]) / size) == int(number(network) / size)) return 1
      }
    }
    function has_port(list, all, n, ends, last) {
      if (list !~ /^[0-9][0-9:,-]*$/) return 1
      for (n = split(list, all, ","); n; n--) {
        last = split(all[n], ends, /[:-]/)
        if (ends[1] + 0 <= port + 0 && port + 0 <= ends[last] + 0) return 1
      }
    }
    function may_match(i, value, names) {
      for (i = 1; i <= NF; i++) {
        value = tolower($(i + 1))
        if ($i ~ /^(icmp|icmpv6|ip6)$/ || port && $i == "tcp" && value ~ /^([sd]port|flags)$/) return 0
        if (i > 1 && $(i - 1) == "!" || value ~ /^(!=|\.|@.*)$/) continue
        if ($i ~ /^(--ctstate|--state|state|status)$/ && (value == "vmap" ? $0 : value) !~ /new|untracked/) return 0
        if (value == "vmap") continue
        if ($i ~ /^(-p|protocol|l4proto)$/ && value !~ (port ? "udp|17" : "tcp|udp|17|6")) return 0
        if ($i ~ /^(--dports?|dport)$/ && !(port && has_port(value))) return 0
        if ($i ~ /^(-s|-d|saddr|daddr)$/ && !port && !overlaps(value)) return 0
        if ($i ~ /^(-i|-o|[io]if|[io]ifname)$/) names = names "," value
      }
      if (port) return names !~ /^,(lo|docker0|cni0)$/
      return names == "" || names ~ /,(cni|flannel|cali|cilium|lxc|tunl|vxlan|veth|weave|kube|antrea|ovn|[*+])/
    }
    function accepts(chain, all, n) {
      # It accepts only what kube-proxy has marked for masquerading.
      if (chain == "KUBE-FORWARD" || seen[chain]++) return 0
      if (chain in is_accepting) return 1
      for (n = split(targets[chain], all, " "); n; n--) if (accepts(all[n])) return 1
    }
    $1 == "flags" && /dormant/ { is_accepting[start] }
    $1 == "chain" || $1 == "-A" { chain = $2 }
    $1 == "type" || $1 == "chain" { next }
    {
      gsub(/comment "[^"]*"|["{}]/, ""); gsub(/, /, ",")
      if (!may_match()) next
      if (/(^|[ \t])(accept|queue|ACCEPT|NFQUEUE)( |,|$)/) is_accepting[chain]
      for (i = 1; i < NF; i++) if ($i ~ /^(-j|-g|jump|goto)$/) { target = $(i + 1); sub(/,.*/, "", target); targets[chain] = targets[chain] " " target }
    }
    END { exit accepts(start) ? 1 : 0 }'
}

# Prints `drop-policy HOOK PROGRAM FAMILY TABLE CHAIN` for each chain that drops the packets of Pods. A packet must pass all chains of its hook.
find_drop_policies() {
  local network port='' program rules family table chain hook
  network=$(sed -n 's/^FLANNEL_NETWORK=//p' /run/flannel/subnet.env)
  if [[ -n $network && $(ip -d link show flannel.1) =~ dstport\ ([0-9]+) ]]; then port=${BASH_REMATCH[1]}; fi
  # judge HOOK PROGRAM FAMILY TABLE CHAIN
  judge() {
    if [ "$1" = forward ]; then
      drops_pods "$5" "$network" '' <<< "$rules" && printf '%s\n' "drop-policy $*" "pod-network $network"
    elif [ -n "$port" ]; then
      drops_pods "$5" '' "$port" <<< "$rules" && printf '%s\n' "drop-policy $*" "tunnel-port $port"
    fi
  }
  has_nft_backend() { [[ $(iptables-save --version) = *nf_tables* ]]; }
  for program in iptables iptables-legacy; do
    # Reading a legacy table would create it.
    if [ "$program" = iptables-legacy ] && ! { grep -qx filter /proc/net/ip_tables_names && has_nft_backend; }; then continue; fi
    rules=$("$program-save" -t filter)
    for chain in FORWARD INPUT; do
      if [[ $rules = *":$chain DROP "* ]]; then judge "${chain,,}" "$program" ip filter "$chain"; fi
    done
  done
  while read -r hook family table chain; do
    if [[ "$family $table $chain" = "ip filter ${hook^^}" ]] && has_nft_backend; then continue; fi
    rules=$(nft list table "$family" "$table") && judge "$hook" nft "$family" "$table" "$chain"
  done < <(nft list chains | awk '
    $1 == "table" { table = $2 " " $3 }
    $1 == "chain" { chain = $2 }
    $3 == "hook" && $4 ~ /^(forward|input)$/ && /policy drop/ && (table " " chain) ~ /^(ip|inet) [A-Za-z0-9_.\/-]+ [A-Za-z0-9_.\/-]+$/ { print $4, table, chain }')
}
