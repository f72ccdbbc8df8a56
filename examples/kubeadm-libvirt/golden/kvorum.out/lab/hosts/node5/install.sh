#!/bin/sh
# The balancer of the cluster lab on the host node5: haproxy and keepalived.
#
# Run it as root, in the folder in which it came. It can run any number of times: what is installed already stays as it is.
# Nothing is replaced before both programs have accepted the new files, and the old ones come back when a service does not start.
# The network of the host is not touched.
set -eu
umask 022

here=$(CDPATH='' cd -- "$(dirname -- "$0")" && pwd)

fail() {
  echo "install.sh: $*" >&2
  exit 1
}

[ "$(id -u)" = 0 ] || fail 'run it as root'

missing=
for program in haproxy keepalived curl ip cmp mktemp; do
  command -v "$program" > /dev/null || missing="$missing $program"
done
[ -z "$missing" ] || fail "not installed:$missing (install the packages, then run it again)"
[ -x /usr/bin/curl ] || fail 'the check of keepalived needs /usr/bin/curl'

ip link show dev br0 > /dev/null 2>&1 ||
  fail 'there is no interface br0: create it first'
ip -4 -o address show dev br0 | grep -qF ' 10.150.0.5/' ||
  fail 'the interface br0 does not have the address 10.150.0.5: is this node5?'
[ -r /etc/haproxy/kubernetes-ca.crt ] || fail 'the CA of the cluster is missing: /etc/haproxy/kubernetes-ca.crt'

id haproxy > /dev/null 2>&1 || useradd --system --no-create-home --shell /usr/sbin/nologin haproxy

# haproxy says with -dW whether it would warn, too.
haproxy -c -dW -f "$here/haproxy.cfg" > /dev/null || fail 'haproxy rejects haproxy.cfg: nothing was changed'
# keepalived tells by what it prints, not by its exit code; 2.2.7 ends itself here, which is no fault.
said=$({ keepalived -t -f "$here/keepalived.conf" || true; } 2>&1 | grep -v '^Terminated$') || true
[ -z "$said" ] || fail "keepalived rejects keepalived.conf: nothing was changed
$said"

work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
changed=

# install_file NEW TARGET UNIT: keeps the file that was there as TARGET.before.
install_file() {
  if cmp -s "$1" "$2"; then return; fi
  mkdir -p "$(dirname -- "$2")"
  rm -f "$2.before"
  if [ -e "$2" ]; then cp -p "$2" "$2.before"; fi
  cp "$1" "$2.new"
  chmod 0644 "$2.new"
  mv -f "$2.new" "$2"
  changed="$changed $3"
  echo "$2" >> "$work/installed"
  echo "installed $2"
}

# put_back: undoes what install_file did in this run.
put_back() {
  [ -e "$work/installed" ] || return 0
  while read -r file; do
    if [ -e "$file.before" ]; then mv -f "$file.before" "$file"; else rm -f "$file"; fi
  done < "$work/installed"
}

install_file "$here/haproxy.cfg" /etc/haproxy/haproxy.cfg haproxy
install_file "$here/keepalived.conf" /etc/keepalived/keepalived.conf keepalived

cat > "$work/file" << 'END'
[Unit]
StartLimitIntervalSec=0

[Service]
Restart=always
RestartSec=500ms
END
install_file "$work/file" /etc/systemd/system/haproxy.service.d/10-always.conf units

cat > "$work/file" << 'END'
[Service]
ExecStartPost=/bin/sleep 3
END
install_file "$work/file" /etc/systemd/system/haproxy.service.d/20-checked.conf units

cat > "$work/file" << 'END'
[Unit]
Wants=network-online.target haproxy.service
After=network-online.target haproxy.service
StartLimitIntervalSec=0

[Service]
Restart=always
RestartSec=500ms
END
install_file "$work/file" /etc/systemd/system/keepalived.service.d/10-always.conf units

cat > "$work/file" << 'END'
[Unit]
Description=Restart keepalived when its interface is recreated
Before=keepalived.service
StartLimitIntervalSec=0

[Service]
ExecStart=/bin/bash /etc/kvorum/kvorum-interfaces/watch.sh
Restart=always
RestartSec=500ms

[Install]
WantedBy=multi-user.target
END
install_file "$work/file" /etc/systemd/system/kvorum-interfaces.service units

cat > "$work/file" << 'END'
#!/bin/bash
# Restarts keepalived when one of its interfaces has been deleted and created again, as a restart of the network does with a bond
# or a VLAN. keepalived 2.2 stays a backup after that, so the virtual IP would be lost with its last holder.
set -euo pipefail
shopt -s nullglob
# The index with which each interface last had an address.
declare -A known=()

# is_back NAME: whether it has a new index, and an address. keepalived 2.2 does not notice an address that arrives after its start.
is_back() {
  local index before=${known[$1]-}
  known[$1]=${before:-none}
  read -r index 2> /dev/null < "/sys/class/net/$1/ifindex" || return 1
  [[ $index != "$before" && -n $(ip -oneline address show dev "$1" scope global) ]] || return 1
  known[$1]=$index
  [ -n "$before" ]
}

while true; do
  for file in /etc/keepalived/*.conf; do
    while read -r keyword name _; do
      if [ "$keyword" = interface ] && is_back "$name"; then
        echo "$name is back"
        # A keepalived that somebody has stopped stays so.
        systemctl try-restart --no-block keepalived.service
      fi
    done < "$file"
  done
  sleep 1
done
END
install_file "$work/file" /etc/kvorum/kvorum-interfaces/watch.sh kvorum-interfaces

if ! [ -d /run/systemd/system ]; then
  echo 'systemd does not run here: start haproxy, then keepalived, by other means'
  exit 0
fi

case $changed in *units*) systemctl daemon-reload ;; esac
for unit in haproxy kvorum-interfaces keepalived; do
  systemctl --quiet enable "$unit"
  case $changed in
    *"$unit"*) systemctl reload-or-restart "$unit" || true ;;
    *) systemctl start "$unit" || true ;;
  esac
  if ! systemctl --quiet is-active "$unit"; then
    put_back
    systemctl daemon-reload
    systemctl restart haproxy keepalived || true
    fail "$unit does not start with the new files: the old ones were restored (journalctl -u $unit)"
  fi
done
echo 'haproxy and keepalived are running'
