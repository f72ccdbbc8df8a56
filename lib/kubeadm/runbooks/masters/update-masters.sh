# Automatic reboots are disabled on the masters
is_no_own_reboots() {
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

# Sets pending: whether the next boot starts another release.
pending() {
  pending=no
  if command -v update_engine_client > /dev/null; then
    state=$(update_engine_client -status 2>&1)
    if [[ $state == *UPDATE_STATUS_UPDATED_NEED_REBOOT* ]]; then pending=yes; fi
  elif [ -e /run/ostree/staged-deployment ]; then
    pending=yes
  fi
}

# The host has checked for an update
is_fetch_update() {
  on "$1" << 'HOST'
answer test "$(stat -c %Y /var/lib/kvorum/update-fetched 2> /dev/null || echo 0)" -ge "$since"
HOST
}
do_fetch_update() {
  on "$1" << 'HOST'
# @pending@
if ! command -v update_engine_client > /dev/null; then
  rpm-ostree upgrade --bypass-driver
elif [ "$pending" = no ]; then
  # It also fails when there is no update.
  update_engine_client -update || true
fi
touch /var/lib/kvorum/update-fetched
HOST
}

# No update waits for a reboot
is_boot_update() {
  on "$1" << 'HOST'
# @pending@
answer test "$pending" = no
HOST
}
do_boot_update() {
  on "$1" << 'HOST'
# @hand_over@
grep '^VERSION=' /etc/os-release > /var/lib/kvorum/updated-from
systemd-run --quiet --on-active=1s systemctl reboot
HOST
}

# The host has not gone back to its old release, as Flatcar does when the new one does not boot.
is_new_release() {
  on "$1" << 'HOST'
release=$(grep '^VERSION=' /etc/os-release)
if grep -q -s -x -F "$release" /var/lib/kvorum/updated-from; then echo "no: it still runs ${release#*=}"; else echo "yes: ${release#*=}"; fi
HOST
}
