# --- what blocks the network

# A failed connection is written as `SOURCE|TARGET|DETAIL`.
# group_failures FAILURE...: joins the sources that have the same target and detail, and then the targets that have the same sources.
group_failures() { printf '%s\n' "$@" | join_field 1 | join_field 2; }
join_field() {
  awk -F '|' -v OFS='|' -v field="$1" '
    { name = $field; $field = ""; if ($0 in names) name = names[$0] ", " name; else order[++count] = $0; names[$0] = name }
    END { for (i = 1; i <= count; i++) { $0 = order[i]; $field = names[order[i]]; print } }'
}
# hosts_by_failures FAILURE...: their hosts. The one in the most failures comes first, because it is the likely cause.
hosts_by_failures() {
  printf '%s\n' "$@" | awk -F '|' '
    { for (i = 1; i <= 2; i++) if (!failures[$i]++) order[++count] = $i }
    END { for (i = 1; i <= count; i++) print failures[order[i]], order[i] }' | sort -s -k 1,1nr | cut -d ' ' -f 2
}

# unblock HOST...: the commands that remove what drops packets on these hosts. Rules are listed only after a connection has failed.
unblock() {
  local one command commands=''
  for one in $(printf '%s\n' "$@" | awk '!seen[$0]++'); do
    if [ -n "${answers[$one end]-}" ] && ! grep -q '^listed-blockers ' "$work/$one"; then ask_blockers "$one"; fi
    while read -r command; do commands+="; $(at "$one" "$command")"; done < <(lines_of "$one" blocker | sed -n 1,3p)
  done
  if [ -z "$commands" ]; then return 1; fi
  tell 'These rules or settings drop packets. Allow the traffic in your firewall, or revert what is not intended: %s' "$(as_command "${commands#; }")"
}
# unblock_or ADVICE HOST...: a host may have such rules on purpose, so the other advice is always given.
unblock_or() {
  local rules
  if rules=$(unblock "${@:2}"); then tell '%s. If they are all intended: %s' "$rules" "$1"; else echo "$1"; fi
}
# unblock_or_inspect HOST OTHER...
unblock_or_inspect() {
  unblock "$@" || tell 'No rule on these hosts drops packets, so check the default policy of their firewalls, and the network between them: %s' \
    "$(at "$1" "iptables -S | head; ip route get $(address_of "$2" || true); ip -br link")"
}
# Kubernetes and the Pod networks manage their own rules. A rule without a condition is the firewall's default, and must stay.
ask_blockers() {
  ask_host "$1" << 'HOST'
set +e
exec 2> /dev/null
{
  for program in iptables iptables-legacy; do
    "$program-save" -c | awk -v program="$program" '
      /^\*/ { table = substr($1, 2) }
      $1 ~ /^\[[1-9]/ && / -j (DROP|REJECT)/ && $4 != "-j" && !/INVALID/ && $3 !~ /^(KUBE-|FLANNEL|CNI-|cali-|CILIUM|ufw|f2b-)/ {
        $1 = ""; $2 = "-D"
        print program (table == "filter" ? "" : " -t " table) $0
      }'
  done | awk '{ rule = $0; sub(/^[^ ]*/, "", rule) } !seen[rule]++'
  nft --handle list ruleset | awk '
    $1 == "table" { table = $2 " " $3; is_own = $3 !~ /^(filter|nat|mangle|raw|kube-proxy|flannel.*|calico.*|cilium.*|firewalld|f2b.*)$/ || $2 == "inet" && $3 == "filter" }
    $1 == "chain" { chain = $2 }
    is_own && $1 !~ /^(type|drop|reject|counter)$/ && / (drop|reject)/ && !/ invalid / && / # handle / { print "nft delete rule", table, chain, "handle", $NF }'
  ip route show table all | awk '/^(blackhole|unreachable|prohibit) [0-9]/ && !/ proto (bird|80)/ { $1 = $1; print "ip route del", $0 }'
  ip rule show | awk '/ (blackhole|unreachable|prohibit)/ && !/l3mdev/ { print "ip rule del priority", $1 + 0 }'
  tc qdisc show | awk '$2 ~ /^(netem|tbf)$/ && $6 == "root" && $5 !~ /^(veth|bwp|cali)/ { print "tc qdisc del dev", $5, "root" }'
  ip -br link show | awk '$1 ~ /^(flannel\.[0-9]+|cni0)$/ && $NF !~ /[<,]UP[,>]/ { print "ip link set", $1, "up" }'
  # flannel has derived its MTU from that of the host's interface.
  mtu=$(sed -n 's/^FLANNEL_MTU=//p' /run/flannel/subnet.env)
  if [ -n "$mtu" ] && [ -e /sys/class/net/flannel.1 ]; then
    link=$(ip -o address show to "$address" | awk '{ print $2; exit }')
    if [ "$(< "/sys/class/net/$link/mtu")" -lt $((mtu + 50)) ]; then echo "ip link set $link mtu $((mtu + 50))"; fi
    if [ "$(< /sys/class/net/flannel.1/mtu)" != "$mtu" ]; then echo "ip link set flannel.1 mtu $mtu"; fi
  fi
} | sed 's/^/blocker /'
echo 'listed-blockers yes'
HOST
}
