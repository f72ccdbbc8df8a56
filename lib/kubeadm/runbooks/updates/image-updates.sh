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

# stage_flatcar: the updater ignores newer releases while one waits for a reboot, so it has to forget that one.
stage_flatcar() {
  local state pending began forgotten=/run/kvorum-forgotten-release
  # @pending@
  if [ "$pending" = yes ]; then
    sed -n 's/^NEW_VERSION=//p' <<< "$state" > "$forgotten"
    update_engine_client -reset_status
  fi
  began=$(date +%s)
  # Its exit code does not tell a failed update from none.
  update_engine_client -update || true
  # @pending@
  if [ "$pending" = yes ]; then rm -f "$forgotten" && return; fi
  if [ "$(sed -n 's/^LAST_CHECKED_TIME=//p' <<< "$state" | grep . || echo 0)" -lt "$began" ]; then
    echo "$host has not reached its update server. See: journalctl -u update-engine" >&2
  elif [[ $(journalctl --unit=update-engine "--since=@$began" --output=cat) = *'Error event sent'* ]]; then
    echo "the update of $host has failed. See: journalctl -u update-engine" >&2
  elif [ -e "$forgotten" ]; then
    echo "$host has downloaded the release $(< "$forgotten"), but its update server now offers none. Try again later" >&2
  else
    return 0
  fi
  return 1
}

# stage_fedora_coreos: Zincati locks the release that it stages until its window. Any other reboot would discard it.
stage_fedora_coreos() {
  rpm-ostree upgrade --bypass-driver
  if [ -e /run/ostree/staged-deployment ]; then ostree admin lock-finalization --unlock; fi
}

do_fetch_update() {
  on "$1" << 'HOST'
# @stage@
if command -v update_engine_client > /dev/null; then stage=stage_flatcar agent=locksmithd.service; else stage=stage_fedora_coreos agent=zincati.service; fi
# The agent would reboot the host on its own, or lock the release again. The next boot starts it.
if systemctl is-active --quiet "$agent"; then
  systemctl stop "$agent"
  trap 'systemctl start "$agent"' EXIT
fi
"$stage"
# @pending@
if [ "$pending" = yes ]; then trap - EXIT; fi
touch /var/lib/kvorum/update-fetched /run/kvorum-update-checked
HOST
}

# No update waits for a reboot.
is_boot_update() {
  on "$1" << 'HOST'
# @pending@
if [ "$pending" = no ]; then echo 'yes: skipped: no update waits for a reboot'; else echo no; fi
HOST
}
remember_release() {
  grep '^VERSION=' /etc/os-release > /var/lib/kvorum/updated-from
}

# The host has not gone back to its old release, as Flatcar does when the new one does not boot.
is_new_release() {
  on "$1" << 'HOST'
release=$(grep '^VERSION=' /etc/os-release)
if grep -q -s -x -F "$release" /var/lib/kvorum/updated-from; then echo "no: it still runs ${release#*=}"; else echo "yes: ${release#*=}"; fi
HOST
}

# The host runs the newest release. An update server may offer it only to hosts that run an intermediate one.
is_newest_release() {
  on "$1" << 'HOST'
# @pending@
if [[ -e /run/kvorum-update-checked && $pending = no ]]; then echo yes; else echo no; fi
HOST
}
reject_pending() {
  # @pending@
  if [ "$pending" = yes ]; then echo "$host does not run the newest release yet: a newer one waits for a reboot. Run this again" >&2 && exit 1; fi
}

# Flatcar's server may offer nothing just after a reset, and Zincati's download may still run. Any other failure stops the run.
wait_for_updater() {
  if grep -qE 'now offers none|Transaction in progress' <<< "$reason"; then return 75; fi
  return 1
}
