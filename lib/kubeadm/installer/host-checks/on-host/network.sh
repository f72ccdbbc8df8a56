examine_address() {
  [ -n "$(ip -o address show to "$own_address")" ] || report_problem "it does not have the address $own_address. Correct \`address\`"
}

# is_in_subnet ADDRESS OTHER_ADDRESS/LENGTH: whether both are in one subnet of that prefix length.
is_in_subnet() {
  local a b
  IFS=. read -ra a <<< "$1"
  IFS=./ read -ra b <<< "$2"
  ((((a[0] ^ b[0]) << 24 | (a[1] ^ b[1]) << 16 | (a[2] ^ b[2]) << 8 | (a[3] ^ b[3])) >> (32 - ${b[4]:-32}) == 0))
}

# examine_found_interface NAME ADDRESS/LENGTH: keepalived takes the interface that has the host's address.
examine_found_interface() {
  [[ -n $1 && $host_state = empty ]] || return 0
  # A network may route an address from elsewhere to its hosts, so this is no proof.
  if [[ $2 = */* && $2 != */32 ]] && ! is_in_subnet "$virtual_ip" "$2"; then
    report warn "the virtual IP $virtual_ip is not in the subnet of its address $2 on $1, so clients may not reach it. Correct \`virtualIp\`"
  elif ip -o -4 address show scope global | awk -v own="$1" '$2 != own { found = 1 } END { exit !found }'; then
    report note "it has several interfaces, and will hold the virtual IP on $1"
  fi
  return 0
}

examine_interface() {
  local given=$virtual_ip_interface right cidr has_subnet=false advice
  read -r _ right _ cidr _ < <(ip -o address show to "$own_address")
  if [ -z "$given" ]; then examine_found_interface "$right" "$cidr" && return; fi
  advice="its address is on ${right:-no interface}. Correct \`interface\`, or remove it, so that each host finds its own"
  ip link show dev "$given" &> /dev/null || { report_problem "it has no interface $given for the virtual IP; $advice" && return; }
  while read -r _ _ _ cidr _; do
    [ "${cidr%/*}" != "$own_address" ] || return 0
    if [ "${cidr%/*}" != "$virtual_ip" ] && is_in_subnet "$virtual_ip" "$cidr"; then has_subnet=true; fi
  done < <(ip -o -4 address show dev "$given")
  if $has_subnet; then
    report warn "keepalived may not receive the other masters' VRRP advertisements on $given; $advice"
  else
    report_problem "$given is not in the subnet of the virtual IP $virtual_ip, so every master would take that address; $advice"
  fi
}

examine_ports() {
  local port listener process
  for port in "${free_ports[@]}" ${balancer_port:+"$balancer_port"}; do
    listener=$(ss -Hlntp "sport = :$port")
    [ -n "$listener" ] || continue
    process='another process'
    if [[ $listener =~ \(\(\"([^\"]+)\",pid=([0-9]+) ]]; then process="${BASH_REMATCH[1]} (PID ${BASH_REMATCH[2]})"; fi
    if [ "$port" != "$balancer_port" ]; then
      report_problem "port $port is in use by $process. Stop it: \`systemctl status PID\` shows its unit"
    elif [[ $process != 'haproxy '* ]]; then
      # An interrupted run leaves haproxy running, and the installer replaces its config.
      report_problem "port $port is in use by $process. Stop it, or change the endpoint's \`port\`"
    fi
  done
}

# try_port SECONDS ADDRESS PORT: succeeds if the address accepts or refuses a connection, which both show that packets pass. Otherwise
# it prints the reason.
try_port() {
  local error
  # shellcheck disable=SC2016 # the inner shell expands them
  error=$(timeout "$1" bash -c ': < "/dev/tcp/$0/$1"' "$2" "$3" 2>&1) && return
  [[ $error != *'Connection refused'* ]] || return 0
  error=${error##*: }
  echo "${error:-no answer}"
  return 1
}

# list_blocked_ports ADDRESS PORTS: prints `PORT REASON` for each.
list_blocked_ports() {
  local port reason
  for port in ${2//,/ }; do
    { reason=$(try_port 5 "$1" "$port") || echo "$port $reason"; } &
  done
  wait
}

# examine_peer NAME ADDRESS PORTS LEVEL
examine_peer() {
  local port reason results blocked=''
  results=$(list_blocked_ports "$2" "$3" | sort -n)
  [ -n "$results" ] || return 0
  while read -r port _; do blocked+=${blocked:+,}$port; done <<< "$results"
  read -r _ reason <<< "$results"
  # No firewall was reached. The host's `parts` may still add the route.
  if [ "$reason" = 'Network is unreachable' ]; then
    report warn "it has no route to $1 at $2. Add one, or correct \`address\`"
    return
  fi
  report "$4" "it cannot connect to $1 at TCP port $blocked ($reason). The Pod network and VRRP need" \
    "more than TCP, so open the firewall for all traffic between the hosts, for example on $1: ufw allow from $own_address"
}

examine_firewall() {
  local peer fields count=0
  for peer in "${peers[@]}"; do
    read -ra fields <<< "$peer"
    examine_peer "${fields[@]}" &
    ((++count % 100)) || wait
  done
  wait
}

examine_virtual_ip() {
  local level=fail neighbor responder='another machine'
  # A free address never answers, so the first attempt is short.
  if ! try_port 1 "$virtual_ip" "$virtual_ip_port" > /dev/null; then
    [[ $(ip neighbour show to "$virtual_ip") = *REACHABLE* ]] || return 0
    # Some networks answer ARP requests for every address, so such an answer alone is no proof.
    try_port 5 "$virtual_ip" "$virtual_ip_port" > /dev/null || level=warn
  fi
  neighbor=$(ip neighbour show to "$virtual_ip")
  if [[ $neighbor =~ lladdr\ ([0-9a-f:]+) ]]; then responder="the machine with the MAC address ${BASH_REMATCH[1]}"; fi
  [ -z "$(ip -o address show to "$virtual_ip")" ] || responder='this host'
  echo "virtual-ip $level $responder"
}
