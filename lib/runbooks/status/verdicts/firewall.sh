# --- firewalls whose policy drops the packets of Pods

declare -A firewalled=()
check_firewall() {
  local hook program family table chain commands
  if [ -z "${answers[$host drop-policy]-}" ]; then return; fi
  while read -r hook program family table chain; do
    if [ "$hook" = input ]; then
      if [[ $network != flannel || ($masters = "$host" && -z $workers) ]]; then continue; fi
      commands=$(accept_tunnel)
    elif [ -n "${answers[$host pod-dns-works]-}" ]; then
      # A rule was misread.
      continue
    elif [[ $network = flannel && -n ${answers[$host pod-network]-} ]]; then
      commands=$(accept_pods "${answers[$host pod-network]}")
    elif [ -n "${answers[$host pod-dns]-}" ]; then
      # Another Pod network may bypass the firewall, so only a failed request counts. Its addresses are unknown.
      commands=$(accept_forwarding)
    else
      continue
    fi
    firewalled[$host]=yes
    found firewall-drops-pods "$RANK_NODE" problem "$host" 'its firewall drops Pod traffic: the chain %s of the %s table %s has the policy drop, and no rule accepts that traffic. Accept it in the saved configuration of the firewall, and until its next reload with: %s' \
      "$chain" "${program/nft/nftables}" "$(if [ "$program" = nft ]; then echo "$family $table"; else echo "$table"; fi)" "$(at "$host" "$commands")"
    set_subject "$program/$family/$table/$chain"
  done < <(lines_of "$host" drop-policy)
}
# accept_pods NETWORK: the rules that flannel adds to its own chain.
accept_pods() {
  case $program in
    nft) echo "nft insert rule $family $table $chain ip saddr $1 accept; nft insert rule $family $table $chain ip daddr $1 accept" ;;
    *) echo "$program -I $chain -s $1 -j ACCEPT; $program -I $chain -d $1 -j ACCEPT" ;;
  esac
}
accept_forwarding() {
  case $program in
    nft) echo "nft add rule $family $table $chain accept" ;;
    *) echo "$program -A $chain -j ACCEPT" ;;
  esac
}
# VXLAN has no authentication, so only the nodes may reach its port.
accept_tunnel() {
  local one all_hosts sources='' port=${answers[$host tunnel-port]}
  read -ra all_hosts <<< "$masters $workers"
  for one in "${all_hosts[@]:0:32}"; do sources+=,$(address_of "$one" || true); done
  if [[ ${#all_hosts[@]} -gt 32 || ! $sources =~ ^(,[0-9.]+)+$ ]]; then sources=NETWORK_OF_THE_NODES; fi
  case $program in
    nft) echo "nft insert rule $family $table $chain ip saddr { ${sources#,} } udp dport $port accept" ;;
    *) echo "$program -I $chain -s ${sources#,} -p udp --dport $port -j ACCEPT" ;;
  esac
}
