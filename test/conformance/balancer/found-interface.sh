#!/bin/bash
# found-interface.sh FOLDER KEEPALIVED SCENARIO: runs in the namespaces that found-interface.test.ts makes.
set -euo pipefail
folder=$1 keepalived=$2
declare -A pid_of watcher_of

mount -t tmpfs none /run
ip link add cluster up type bridge

# add_master NUMBER CARD OTHER_CARD: the other card comes first, and leads nowhere.
add_master() {
  local host=m$1
  ip netns add "$host"
  ip link add "nat$1" up type veth peer name "$3" netns "$host"
  ip -n "$host" address add 10.0.2.15/24 dev "$3"
  for card in lo "$3"; do ip -n "$host" link set "$card" up; done
  add_card "$1" "$2"
}

# add_card NUMBER CARD [COMMAND...]: the command runs before the card has its address.
add_card() {
  ip link add "port$1" up master cluster type veth peer name "$2" netns "m$1"
  "${@:3}"
  ip -n "m$1" address add "10.77.0.1$1/24" dev "$2"
  ip -n "m$1" link set "$2" up
}

# with_files HOST COMMAND...: runs in the mount namespace of `ip netns exec`. No haproxy runs, so its health check is replaced.
with_files() {
  mount -t overlay none -o "lowerdir=$folder/$1/etc:/etc" /etc
  mount --bind "$folder/$1/etc/keepalived" /etc/keepalived
  mount -t tmpfs none /run
  mount --bind /usr/bin/true /usr/bin/curl
  exec "${@:2}"
}
export -f with_files
export folder
readonly ON_HOST=(bash -ec 'with_files "$@"' bash)

start() {
  local before
  read -ra before <<< "$(cat "$folder/$1/before-start")"
  ip netns exec "$1" "${ON_HOST[@]}" "$1" "${before[@]}" > /dev/null
  ip netns exec "$1" "${ON_HOST[@]}" "$1" "$keepalived" --dont-fork --log-console --vrrp &> "$folder/$1.log" &
  pid_of[$1]=$!
}

stop() {
  kill "${pid_of[$1]}"
  wait "${pid_of[$1]}"
}

holders() {
  local host
  for host in m1 m2 m3; do ip -n "$host" -oneline address show to 10.77.0.100 | awk -v host="$host" '{ print host, $2 }'; done
}

# wait_for COMMAND...
wait_for() {
  local limit=$((SECONDS + 120))
  until "$@"; do
    ((SECONDS < limit)) || { tail "$folder"/*.log >&2 && exit 1; }
    sleep 0.2
  done
}
holds() { [[ $(holders) = *"$1 "* ]]; }
delivered_packets() { ip netns exec "$1" cat /proc/net/snmp | awk '/^Ip: [0-9]/ { print $10 }'; }
has_heard_master() { (($(delivered_packets "$1") >= 5)); }

failover() {
  add_master 1 eth1 eth0
  add_master 2 ens19 ens18
  add_master 3 enp3s0 eth1
  start m1
  wait_for holds m1
  start m2
  start m3
  # A master that listened on the wrong card would have taken the address after four advertisements.
  wait_for has_heard_master m2
  wait_for has_heard_master m3
  holders
  stop m1
  wait_for holds m2
  holders
  stop m2
  wait_for holds m3
  holders
  stop m3
  ip link delete nat1
  ip link delete port1
  ip netns delete m1
  add_master 1 eth0 eth1
  start m1
  wait_for holds m1
  holders
}

# Stands for systemd, which runs the watcher and restarts keepalived for it.
recreated() {
  local number
  printf '#!/bin/sh\necho "$*" > "$RESTARTS"\n' | install -D /dev/stdin "$folder/bin/systemctl"
  for number in 1 2 3; do
    add_master "$number" eth1 eth0
    start "m$number"
    RESTARTS=$folder/m$number.restart PATH=$folder/bin:$PATH ip netns exec "m$number" "${ON_HOST[@]}" "m$number" \
      bash /etc/kvorum/kvorum-interfaces/watch.sh > /dev/null &
    watcher_of[m$number]=$!
  done
  wait_for holds m1
  wait_for has_heard_master m3
  # Another interface does not concern keepalived.
  ip link delete nat1
  ip link add nat1 up type veth peer name eth0 netns m1
  for number in 3 2 1; do
    ip link delete "port$number"
    add_card "$number" eth1 expect_no_restart "m$number"
    wait_for test -s "$folder/m$number.restart"
    stop "m$number"
    start "m$number"
  done
  sort -u "$folder"/m?.restart
  wait_for is_held_once
  echo 'one master holds it'
}
# The watcher has looked twice once it runs its third `sleep`.
expect_no_restart() {
  local sleeping previous=''
  for _ in 1 2 3; do
    until sleeping=$(pgrep -P "${watcher_of[$1]}" -x sleep) && [ "$sleeping" != "$previous" ]; do sleep 0.1; done
    previous=$sleeping
  done
  [ ! -e "$folder/$1.restart" ] || echo "$1 was restarted too early"
}
is_held_once() { [ "$(holders | wc -l)" = 1 ]; }

missing_file() {
  add_master 1 eth1 eth0
  timeout 60 ip netns exec m1 "${ON_HOST[@]}" m1 "$keepalived" --dont-fork --log-console --vrrp &> "$folder/m1.log" ||
    [ $? != 124 ]
  grep -m 1 interface.conf "$folder/m1.log"
  echo 'keepalived has stopped'
}

addresses() {
  local file=$folder/interface.conf
  find_interface() { bash "$folder/m1/etc/kvorum/keepalived/find-interface.sh" 10.77.0.11 "$file" "$1"; }
  ip link add second type veth peer name first
  ip address add 10.77.0.110/24 dev second
  find_interface 0 2>&1 || [ -e "$file" ] || echo 'no file'
  find_interface 120 &
  sleep 0.5
  ip address add 10.77.0.11/32 dev first
  wait $!
  ip address add 10.77.0.11/24 dev second
  find_interface 0
  cat "$file"
}

"$3"
