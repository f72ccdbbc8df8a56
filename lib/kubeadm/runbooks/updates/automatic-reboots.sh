# Automatic reboots are disabled
is_no_own_reboots() {
  if grep -qsxF "$1" "$(dirname "$0")/@list@"; then echo 'yes: skipped: the program lets it reboot automatically' && return; fi
  on "$1" << 'HOST'
if command -v update_engine_client > /dev/null; then
  answer test "$(readlink /etc/systemd/system/locksmithd.service)" = /dev/null
elif command -v rpm-ostree > /dev/null; then
  answer grep -q -s -x 'enabled = false' /etc/zincati/config.d/90-reboots.toml
else
  echo "$host runs neither Flatcar nor Fedora CoreOS" >&2 && exit 1
fi
HOST
}
do_no_own_reboots() {
  on "$1" << 'HOST'
if command -v update_engine_client > /dev/null; then
  systemctl mask --now locksmithd.service
else
  systemctl stop zincati.service
  mkdir -p /etc/zincati/config.d
  printf '[updates]\nenabled = false\n' | install -m 644 /dev/stdin /etc/zincati/config.d/90-reboots.toml
fi
HOST
}
