# run_apt ARGUMENT...: apt-get that asks nothing, keeps changed config files, and leaves packages of Kubernetes alone.
run_apt() {
  # apt uses the first pin that names a package.
  printf 'Package: kubelet kubeadm kubectl\nPin: version *\nPin-Priority: -1\n\n' > /run/kvorum-apt-preferences
  if [ -e /etc/apt/preferences ]; then cat /etc/apt/preferences >> /run/kvorum-apt-preferences; fi
  # The host is rebooted if a service needs a restart.
  DEBIAN_FRONTEND=noninteractive UCF_FORCE_CONFFOLD=1 NEEDRESTART_SUSPEND=1 APT_LISTCHANGES_FRONTEND=none \
    with_login_proxy apt-get --quiet --yes -o Dir::Etc::Preferences=/run/kvorum-apt-preferences -o Dpkg::Options::=--force-confold "$@"
}

# list_updates: the packages that an upgrade would install or configure. New ones are allowed, because each kernel has its own name.
list_updates() {
  # apt plans nothing while an installation is unfinished.
  if [ -n "$(dpkg --audit)" ]; then echo 'an unfinished installation' && return; fi
  run_apt --simulate upgrade --with-new-pkgs | awk '/^(Inst|Conf) / && !seen[$2]++ { print $2 }'
}

# note_reboot: creates a file that the next boot removes, if the running kernel or a service has been replaced.
note_reboot() {
  local booted process
  booted=$(($(date +%s) - $(ps -o etimes= -p 1)))
  if [ -n "$(find /boot -maxdepth 1 \( -name 'vmlinu*' -o -name 'initrd*' \) -newerct "@$booted")" ]; then touch /run/kvorum-reboot-required; fi
  # Containers have files of their own, and sessions end anyway.
  for process in $(grep -lsE '/(system\.slice|init\.scope)' /proc/[0-9]*/cgroup || true); do
    if grep -qsE ' r-xp .* /(usr|opt|lib|lib64|bin|sbin)/.* \(deleted\)$' "${process%/*}/maps"; then touch /run/kvorum-reboot-required; fi
  done
}

needs_reboot() {
  [ -e /run/reboot-required ] || [ -e /run/kvorum-reboot-required ]
}

# is_installing: the installation of an interrupted run continues on its host.
is_installing() {
  ! flock --nonblock /run/kvorum-update.lock true
}

# Sets pending: whether there is something to install, or a reason to reboot.
pending() {
  # @functions@
  pending=yes
  if ! is_installing; then
    updates=$(list_updates)
    if [ -z "$updates" ] && ! needs_reboot; then pending=no; fi
  fi
}

do_fetch_update() {
  on "$1" << 'HOST'
# @functions@
run_apt update --error-on=any
updates=$(list_updates)
# Sources that name `stable`, or that somebody has edited, lead to the next release.
if grep -qx base-files <<< "$updates"; then
  cd "$(mktemp -d)"
  run_apt -o APT::Sandbox::User=root download base-files
  offered=$(dpkg-deb --fsys-tarfile base-files_*.deb | tar -xO ./usr/lib/os-release | sed -n 's/^VERSION_CODENAME=//p')
  rm -r "$PWD" && cd /
  installed=$(sed -n 's/^VERSION_CODENAME=//p' /usr/lib/os-release)
  if [ "$offered" != "$installed" ]; then
    echo "the apt sources of $host offer the release $offered, but it runs $installed. Name $installed in them, or replace the host" >&2
    exit 1
  fi
fi
[ -n "$(dpkg --audit)" ] || run_apt --download-only upgrade --with-new-pkgs
note_reboot
touch /var/lib/kvorum/update-fetched
HOST
}

# The packages of the host are up to date
is_install_updates() {
  on "$1" << 'HOST'
# @functions@
if is_installing; then echo 'no: apt is still running' && return; fi
updates=$(list_updates)
if [ -z "$updates" ]; then echo 'yes: skipped: it has no packages to update'; else echo "no: $(head -n 5 <<< "$updates" | xargs)"; fi
HOST
}
do_install_updates() {
  on "$1" << 'HOST'
# @functions@
exec 9>> /run/kvorum-update.lock
flock 9
# With its output in a file, apt outlives the connection.
log=/var/log/kvorum-update.log status=0
{
  DEBIAN_FRONTEND=noninteractive UCF_FORCE_CONFFOLD=1 dpkg --force-confold --configure --pending || true
  { [ -z "$(dpkg --audit)" ] || finish_packages; } && run_apt upgrade --with-new-pkgs || status=$?
} > "$log" 2>&1 9>&-
note_reboot
# The fix for a failure may be a newer package.
if [ "$status" != 0 ]; then rm -f /var/lib/kvorum/update-fetched; fi
cat "$log"
exit "$status"
HOST
}

# Waits while another process, such as the daily update, holds one of apt's locks. Any other failure stops the run.
wait_for_apt() {
  if grep -qE 'Could not get lock|Unable to (lock|acquire)' <<< "$reason"; then return 75; fi
  return 1
}

# The host has rebooted
is_reboot_if_needed() {
  on "$1" << 'HOST'
# @needs_reboot@
if needs_reboot; then echo no; else echo 'yes: skipped: it needs no reboot'; fi
HOST
}
