#!/bin/sh
# The balancer of the cluster @cluster@ on the host @host@: haproxy and keepalived.
#
# Run it as root, in the folder in which it came. It can run any number of times: what is installed already stays as it is.
# Nothing is replaced before both programs have accepted the new files, and the old ones come back when a service does not start.
# The network of the host is not touched.
set -eu
umask 022

here=$(CDPATH='' cd -- "$(dirname -- "$0")" && pwd)

# @fail@

[ "$(id -u)" = 0 ] || fail 'run it as root'

missing=
for program in haproxy keepalived curl ip cmp mktemp; do
  command -v "$program" > /dev/null || missing="$missing $program"
done
[ -z "$missing" ] || fail "not installed:$missing (install the packages, then run it again)"
[ -x /usr/bin/curl ] || fail 'the check of keepalived needs /usr/bin/curl'

ip link show dev @interface@ > /dev/null 2>&1 ||
  fail 'there is no interface @interface@: create it first'
ip -4 -o address show dev @interface@ | grep -qF ' @address@/' ||
  fail 'the interface @interface@ does not have the address @address@: is this @host@?'
# @ca_checks@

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

install_file "$here/haproxy.cfg" @haproxy_file@ haproxy
install_file "$here/keepalived.conf" @keepalived_file@ keepalived
# @unit_files@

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
