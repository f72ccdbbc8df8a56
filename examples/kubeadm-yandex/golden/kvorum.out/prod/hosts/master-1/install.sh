#!/bin/bash
# master-1: Debian 13. Written by kvorum: change the program.
#
# Run it as root on the host, from standard input, so that its secrets are never in an argument or a temporary file:
#
#   bash -s diff [OPTION...]      lists the items that differ, and changes nothing
#   bash -s install [OPTION...]   installs them
#
# An item is a path, `package NAME` or `unit NAME`. `--only=PATTERN` and `--skip=PATTERN` select items. For files that match
# `--loose=PATTERN`, differences in quotes, white space and permissions do not count. All options can be repeated.
# With `--entries`, `diff` adds a tab and the machine config entry that each item belongs to.
# `--wait=SECONDS` is how long `install` waits for apt's locks (default 600) and for another installer (default 900).
#
# It can be interrupted and run again. It restarts only the services whose files have changed, and removes the files of an earlier
# run that the program no longer has. If such a file has replaced one of the system, the original is put back.
# It does not install a config that would take sudo from the user who runs it.
set -euo pipefail
umask 022
export PATH=/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin LC_ALL=C DEBIAN_FRONTEND=noninteractive

# The paths whose services have not been restarted yet. It is a file, so that the next run finishes an interrupted one.
readonly PENDING=/var/lib/kvorum/changed-files
# The files and links of the last run.
readonly INSTALLED=/var/lib/kvorum/installed-files
# The previous version of each file that was replaced.
readonly REPLACED=/var/lib/kvorum/replaced
readonly APT_LOG=/var/log/kvorum-apt.log
apt_lock_seconds=600 installer_lock_seconds=900
only=() skip=() loose=() paths=() shows_entries=false entry=

# --- files that leave the program

# Lines `ORIGIN PATH`, of which the last one for a path counts. The origins are:
#   untouched   the installer has not written the file
#   created     the system had no such file
#   replaced    the system's file is in ORIGINALS
#   unknown     the system may have had one, but there is no copy of it
readonly ORIGINS=/var/lib/kvorum/file-origins ORIGINALS=/var/lib/kvorum/originals
# By path: its origin and, if that is `replaced`, the file that has the original.
declare -A origins=() originals=()

read_origins() {
  local line
  while IFS= read -r line; do
    origins[${line#* }]=${line%% *} originals[${line#* }]=$ORIGINALS${line#* }
  done < <(grep -as '^[a-z]* /' "$ORIGINS")
}

# set_origin PATH ORIGIN [ORIGINAL]
set_origin() {
  [ "${origins[$1]:-}" != "$2" ] || return 0
  origins[$1]=$2 originals[$1]=${3-}
  [ "$mode" = install ] || return 0
  mkdir -p "${ORIGINS%/*}"
  if [ "$2" = replaced ]; then
    (umask 077 && mkdir -p "$ORIGINALS${1%/*}" && cp -aT --remove-destination "$3" "$ORIGINALS$1") || fail "cannot keep a copy of $1"
    [ -L "$3" ] || sync "$ORIGINALS$1"
    originals[$1]=$ORIGINALS$1
  fi
  printf '%s %s\n' "$2" "$1" >> "$ORIGINS" || fail "cannot write to $ORIGINS"
  [ "$2" != replaced ] || sync "$ORIGINS"
}

is_present() { [[ -f $1 || -L $1 ]]; }

# Runbooks and kubeadm write some of these before the installer does.
is_own_file() { [[ $1 = /etc/kvorum/* || $1 = /etc/kubernetes/* || ${1##*/} = *kvorum* ]]; }

# The system works without these, and one that stayed would keep its effect.
is_addition() {
  matches "$1" '/etc/'{sudoers.d,systemd/system,systemd/\*.conf.d,sysctl.d,modules-load.d,containerd/certs.d}'/*' '/usr/local/share/ca-certificates/*'
}

# keep_original PATH [COMMAND...]: records what the system has there before the first delivery. The command prints the new contents.
keep_original() {
  [ "${origins[$1]:-untouched}" = untouched ] || return 0
  if is_own_file "$1"; then
    set_origin "$1" created
  elif ! is_selected "$1"; then
    set_origin "$1" untouched
  elif ! is_present "$1"; then
    set_origin "$1" created
  elif [ $# != 1 ] && is_addition "$1" && "${@:2}" | cmp -s - "$1"; then
    # cloud-init delivers the program's sudo rules first, and a deleted cluster leaves its units behind.
    set_origin "$1" created
  else
    set_origin "$1" replaced "$1"
  fi
}

# A unit stops with its file, unless the system has one of that name. A mount stays until the next boot.
retire_unit() {
  if is_quadlet "$1" && [ -f "$1" ] && has_quadlet_generator; then stop_if_active "$(quadlet_unit "$1")"; fi
  [[ $1 =~ ^/etc/systemd/system/([^/]+\.(service|timer|socket|path))$ && ! -L $1 ]] || return 0
  [ -e "/usr/lib/systemd/system/${BASH_REMATCH[1]}" ] || systemctl disable --quiet --now "${BASH_REMATCH[1]}"
}

retire_file() {
  if is_staging; then stage_retire_file "$@"; return; fi
  if [ "${origins[$1]}" = replaced ] && ! is_present "${originals[$1]}"; then set_origin "$1" unknown; fi
  if [ "${origins[$1]}" = replaced ]; then
    record_change "$1" || return 0
    cp -aT --remove-destination "${originals[$1]}" "$1.kvorum-new"
    [ -L "$1.kvorum-new" ] || sync "$1.kvorum-new"
    mv -T "$1.kvorum-new" "$1"
  elif is_present "$1" && [ "${origins[$1]}" = created ]; then
    record_change "$1" || return 0
    retire_unit "$1"
    rm "$1"
  elif is_present "$1"; then
    warn "$1 has left the program, but stays: it may have replaced a system file whose original is unknown. Restore or delete it yourself"
  fi
  set_origin "$1" untouched
}

# retire_old_files [PATTERN]
retire_old_files() {
  local path
  while IFS= read -r path; do
    # The system needs these, whoever wrote them last.
    ! matches "$path" '' /etc/hostname /etc/hosts '/etc/cloud/templates/*' || continue
    if ! matches "$path" "${1:-*}" || [ "${origins[$path]}" = untouched ]; then continue; fi
    if is_selected "$path"; then retire_file "$path"; else paths+=("$path"); fi
  done < <(printf '%s\n' "${!origins[@]}" | grep -vxFf <(printf '%s\n' "${paths[@]}") | sort)
}

# --- what keeps running after its file has left the program

# Lines `NAME=VALUE`: what the kernel had before the program first set a parameter. A line `NAME` says that this is unknown.
readonly SYSTEM_PARAMETERS=/var/lib/kvorum/system-parameters

# parameter_names FILE...
parameter_names() { sed -nE 's/^ *([a-z][^ =*]*) *=.*/\1/p' "$@" 2> /dev/null || true; }

installed_parameter_files() { grep -as '^/etc/sysctl\.d/.*\.conf$' "$INSTALLED"; }

without_saved_parameters() { grep -vxFf <(cut -d = -f 1 "$SYSTEM_PARAMETERS" 2> /dev/null) || true; }

# save_system_parameters FILE: call it before the file is loaded.
save_system_parameters() {
  local name value
  for name in $(parameter_names "$1" | without_saved_parameters); do
    if value=$(sysctl --values "$name" 2> /dev/null); then printf '%s=%s\n' "$name" "$value" >> "$SYSTEM_PARAMETERS"; fi
  done
}

warn_about_parameter() { warn "the kernel parameter $1 has left the program, but keeps its value until the next boot"; }

# Puts back the parameters that no file sets any more.
restore_system_parameters() {
  local names line
  [ -e "$SYSTEM_PARAMETERS" ] && has_changed /etc/sysctl.d/ || return 0
  names=$(parameter_names /etc/sysctl.d/*.conf)
  while IFS= read -r line; do
    if grep -qxF -- "${line%%=*}" <<< "$names"; then
      printf '%s\n' "$line"
    elif [[ $line = *=* ]]; then
      sysctl --quiet --write "$line" >&2 || warn_about_parameter "${line%%=*}"
    fi
  done < "$SYSTEM_PARAMETERS" > "$SYSTEM_PARAMETERS.new"
  mv "$SYSTEM_PARAMETERS.new" "$SYSTEM_PARAMETERS"
}

# A service stops if the program had both its package and a drop-in, and has neither now: keepalived would keep its address. A
# balancer from the image has its config in place of a package. A time service goes on with the system's settings.
retire_services() {
  local name former=()
  while read -r name; do
    [ -e "$name" ] || former+=("${name##*/}")
  done < <(grep '^/etc/kvorum/installer/packages/' "$PENDING")
  for name in haproxy keepalived; do
    if has_changed "/etc/$name/" && [[ " ${paths[*]}" != *" /etc/$name/"* ]]; then former+=("$name"); fi
  done
  for name in "${former[@]}"; do
    if matches "$name.service" "${enabled_units[@]}"; then continue; fi
    if has_changed "/etc/systemd/system/$name\.service\.d/"; then systemctl disable --quiet --now "$name.service"; fi
  done
  for name in chrony systemd-timesyncd; do
    if matches "$name.service" "${enabled_units[@]}" || ! has_changed "/etc/$name/|/etc/systemd/${name#systemd-}\.conf"; then continue; fi
    if systemctl is-active --quiet "$name.service"; then systemctl restart "$name.service"; fi
  done
}

# Call it before the files are replaced.
warn_about_former_modules() {
  local file name
  while read -r file; do
    is_selected "$file" || continue
    while read -r name; do
      matches "$name" "${modules[@]}" ||
        warn "the kernel module $name has left the program, but stays loaded until the next boot. To unload it, run: modprobe --remove $name"
    done < <(grep -s '^\w' "$file")
  done < <(grep -s '^/etc/modules-load\.d/.*\.conf$' "$INSTALLED")
}

# Names the parameters whose former values are unknown. Call it before the files are replaced.
warn_about_former_parameters() {
  local file name saved
  saved=$(parameter_names "$SYSTEM_PARAMETERS")
  while read -r file; do
    is_selected "$file" || continue
    for name in $(parameter_names "$file"); do
      matches "$name" "${parameters[@]}" || grep -qxF -- "$name" <<< "$saved" || warn_about_parameter "$name"
    done
  done < <(installed_parameter_files)
}

# Other software may need a package by now.
warn_about_former_packages() {
  local request name
  while read -r request; do
    name=${request##*/}
    # Without it, a host could reach no registry, so nobody should be told to remove it.
    if [ "$name" = ca-certificates ]; then continue; fi
    if is_selected "$request" && ! matches "$name" "${packages[@]}" && has_package "$name"; then
      warn "the package $name has left the program, but stays installed. If nothing needs it, run: apt-get remove $name"
    fi
  done < <(grep -s '^/etc/kvorum/installer/packages/' "$INSTALLED")
}

warn_about_former_hostname() {
  local file=/etc/hostname
  local original=${originals[$file]-}
  is_selected $file && grep -qsxF $file "$INSTALLED" && ! matches $file "${paths[@]}" && [ -s "$original" ] || return 0
  cmp -s $file "$original" ||
    warn "the host name has left the program, but stays. To restore the former one, run: hostnamectl set-hostname $(< "$original")"
}

# --- image archives

# A file for each archive that was loaded: its size and time, and then the names of its images in containerd.
readonly LOADED=/var/lib/kvorum/loaded-archives
# The images that this installer has pinned. The kubelet's garbage collection skips pinned images.
readonly PINNED=/var/lib/kvorum/pinned-images PIN_LABEL=io.cri-containerd.pinned
# By the unit that loads them at the first boot. The paths have no spaces.
declare -A archives=() image_stores=()
# By unit: the archives whose images are loaded, but not pinned. Each has a space on both sides.
declare -A unpinned_archives=()

# add_archives UNIT STORE PATH...
add_archives() { image_stores[$1]=$2 archives[$1]=${*:3}; }

archive_record() { echo "$LOADED/$(sha256sum <<< "$1 ${image_stores[$1]} $2" | cut -c 1-32)"; }

archive_stamp() { stat --dereference --format '%s %.9Y' "$1"; }

# new_archives UNIT: the archives that are new or have changed. One that was deleted after it was loaded is not needed again.
new_archives() {
  local archive record
  for archive in ${archives[$1]:-}; do
    record=$(archive_record "$1" "$archive")
    if [ ! -e "$record" ] || { [ -e "$archive" ] && [ "$(head -n 1 "$record")" != "$(archive_stamp "$archive")" ]; }; then echo "$archive"; fi
  done
}

ctr_images() { ctr --namespace k8s.io images "$@"; }

# import_and_pin ARCHIVE: prints the names of its images.
import_and_pin() {
  local options=() names name
  # containerd 2 prints whole names only with this option, which 1.6 does not have.
  [[ $(ctr_images import --help) != *--local* ]] || options=(--local)
  names=$(ctr_images import "${options[@]}" "$1" | awk '$1 == "unpacking" { print $2 }') || return
  for name in $names; do
    echo "$name" | tee -a "$PINNED" && ctr_images label "$name" "$PIN_LABEL=pinned" > /dev/null || return
  done
}

# load_archives UNIT
load_archives() {
  local store=${image_stores[$1]} archive record stamp names
  mkdir -p "$LOADED"
  for archive in $(new_archives "$1"); do
    record=$(archive_record "$1" "$archive") stamp=deleted names=
    if [ -e "$archive" ]; then
      echo "loading $archive"
      stamp=$(archive_stamp "$archive")
      [ "$store" = podman ] || systemctl start "$store.service"
      case $store in
        containerd) names=$(import_and_pin "$archive") ;;
        *) "$store" load --quiet --input "$archive" > /dev/null ;;
      esac || fail "cannot load the image archive $archive"
    elif [[ ${unpinned_archives[$1]-} = *" $archive "* ]]; then
      warn "the image archive $archive is gone, so its images cannot be pinned"
    else
      fail "the image archive $archive does not exist: copy it to the host, or remove it from the program"
    fi
    printf '%s\n' "$stamp" "$names" > "$record.new"
    mv "$record.new" "$record"
  done
  # The unit has nothing left to do.
  echo installer > "/var/lib/${1%.service}.done"
}

# Lets the kubelet delete the images that are in none of the program's archives any more.
unpin_old_images() {
  local unit archive record name records=() old existing
  [ -d "$LOADED" ] && is_selected "$PINNED" || return 0
  for unit in "${!archives[@]}"; do
    for archive in ${archives[$unit]}; do records+=("$(archive_record "$unit" "$archive")"); done
  done
  old=$(grep -svxFf <(cat "${records[@]}" 2> /dev/null) "$PINNED" | sort -u) || true
  if [ "$mode" = diff ]; then [ -z "$old" ] || print_item "$PINNED" && return; fi
  # The records go first, so that an archive that returns after an interruption is pinned again.
  for record in "$LOADED"/*; do matches "$record" "${records[@]}" || rm -f "$record"; done
  [ -n "$old" ] || return 0
  existing=$(ctr_images list --quiet)
  for name in $old; do
    if grep -qxF -- "$name" <<< "$existing"; then ctr_images label "$name" "$PIN_LABEL=" > /dev/null; fi
  done
  grep -vxF -- "$old" "$PINNED" > "$PINNED.new" || [ $? = 1 ]
  mv "$PINNED.new" "$PINNED"
}

# --- the units that podman generates from root's quadlets. They cannot be enabled.

is_quadlet() { [[ $1 =~ ^/etc/containers/systemd/[^/]*[^/@]\.(container|volume|network|kube|image|build|pod)$ ]]; }

has_quadlet_generator() {
  local folder
  for folder in /usr/lib /usr/local/lib /etc; do [ ! -e "$folder/systemd/system-generators/podman-system-generator" ] || return 0; done
  return 1
}

# quadlet_unit FILE
quadlet_unit() {
  local file=${1##*/} name
  name=$(sed -n 's/^ServiceName=//p' "$1" | tail -n 1)
  case $file in
    *.container | *.kube) echo "${name:-${file%.*}}.service" ;;
    *) echo "${name:-${file%.*}-${file##*.}}.service" ;;
  esac
}

# starts_at_boot FILE: otherwise another unit has to start it.
starts_at_boot() { grep -qE '^(Wanted|Required|Upheld)By=.' "$1"; }

stop_if_active() { ! systemctl is-active --quiet "$1" || systemctl stop "$1"; }

# Prints lines `FILE UNIT` for the program's quadlets that systemd can start.
list_quadlets() {
  local file unit
  has_quadlet_generator || return 0
  for file in "${paths[@]}"; do
    if ! is_quadlet "$file" || [ ! -f "$file" ]; then continue; fi
    unit=$(quadlet_unit "$file")
    if matches "$unit" "${disabled_units[@]}" || [ "/etc/systemd/system/$unit" -ef /dev/null ]; then continue; fi
    matches "unit $unit" "${skip[@]}" || echo "$file $unit"
  done
}

warn_about_missing_podman() {
  local file
  ! has_quadlet_generator || return 0
  if [ "$mode" = diff ] && matches podman "${packages[@]}" && ! has_package podman; then return; fi
  for file in "${paths[@]}"; do
    if is_quadlet "$file" && is_selected "$file"; then warn "$file does not start without podman 4.4 or later. Add podman to \`packages\`"; fi
  done
}

list_stopped_quadlets() {
  local file unit
  while read -r file unit; do
    if is_selected "unit $unit" && starts_at_boot "$file" && ! is_running "$unit"; then entry=$file print_item "unit $unit"; fi
  done < <(list_quadlets)
}

# Stops the units that a changed quadlet has renamed, or no longer starts. A unit that needs one starts it again.
stop_former_quadlets() {
  local file unit former
  while read -r file unit; do
    if ! has_changed "$file\$" || [ ! -f "$REPLACED$file" ]; then continue; fi
    former=$(quadlet_unit "$REPLACED$file")
    if [ "$former" != "$unit" ] || { starts_at_boot "$REPLACED$file" && ! starts_at_boot "$file"; }; then stop_if_active "$former"; fi
  done < <(list_quadlets)
}

start_quadlets() {
  local file unit
  while read -r file unit; do
    if has_changed "$file|/etc/systemd/system/$unit"; then
      if starts_at_boot "$file" || systemctl is-active --quiet "$unit"; then start_unit restart "$unit"; fi
    elif is_selected "unit $unit" && starts_at_boot "$file"; then
      start_unit start "$unit"
    fi
  done < <(list_quadlets)
}

# --- the state that older releases have left

# predates_installer PATH: whether it was last modified before the first run. Without birth times, the answer is no.
predates_installer() {
  local modified first_run
  is_present "$1" && modified=$(stat -c %.3Y "$1") && first_run=$(stat -c %.3W "${INSTALLED%/*}") || return 1
  [[ $modified$first_run != *[^0-9.]* ]] && ((10#${modified/./} < 10#${first_run/./}))
}

# Release 0.3.0 recorded no origins. REPLACED has the previous version of a file, which is the original until a second edit.
migrate_origins() {
  local path
  while IFS= read -r path; do
    if [ -n "${origins[$path]-}" ]; then
      continue
    elif is_own_file "$path" || [[ $path = /etc/sudoers.d/* ]]; then
      set_origin "$path" created
    elif predates_installer "$REPLACED$path"; then
      set_origin "$path" replaced "$REPLACED$path"
    elif predates_installer "$path"; then
      set_origin "$path" replaced "$path"
    elif ! is_addition "$path" && { is_present "$REPLACED$path" || [ -L "$path" ]; }; then
      set_origin "$path" unknown
    else
      set_origin "$path" created
    fi
  done < <(grep -as '^/' "$INSTALLED")
}

# was_created_from_program USER: whether cloud-init or the installer has created the account.
was_created_from_program() {
  local created first_run
  ! $has_own_user_data || return 0
  created=$(stat -c %.3W "$(getent passwd "$1" | cut -d : -f 6)" 2> /dev/null) && first_run=$(stat -c %.3W "${INSTALLED%/*}") || return 1
  [[ $created$first_run != *[^0-9.]* ]] && ((10#${first_run/./} > 0 && 10#${created/./} >= 10#${first_run/./}))
}

# has_other_login USER: whether the user has a password, or SSH keys that are not the program's.
has_other_login() { has_password "$1" || grep -qvxF -e '' -f "$SSH_KEYS/$1" <<< "$(authorized_keys "$1")"; }

# Release 0.3.0 recorded only a user's keys. A file of 0.4.0 is empty, or has the line `sudo` if the program has ever listed that group.
migrate_grants() {
  local name group
  is_selected /etc/passwd || return 0
  while read -r name; do
    ! grep -qsx grants "$USERS/$name" || continue
    grants[$name]=''
    if grep -qsx sudo "$USERS/$name"; then
      grants[$name]='group sudo'
    elif [[ ! -e $USERS/$name && -z ${wanted_groups[$name]+set} ]] && ! has_other_login "$name"; then
      # An account that nobody else can use has its rights from the program.
      grants[$name]='group sudo'
    fi
    for group in $(groups_of "$name"); do
      if has_grant "$name" "group $group"; then
        continue
      elif [[ " ${wanted_groups[$name]-} " != *" $group "* ]]; then
        unknown_groups[$name]+=" $group"
      elif was_created_from_program "$name"; then
        grants[$name]+=$'\n'"group $group"
      fi
    done
    if [ -z "${wanted_passwords[$name]-}" ] && has_password "$name"; then unknown_passwords[$name]=yes; fi
  done < <(recorded_users)
}

# Up to 0.4.0 only the unit loaded image archives, and its mark is empty.
migrate_archives() {
  local unit file mark archive
  for unit in "${!archives[@]}"; do
    file=/etc/systemd/system/$unit mark=/var/lib/${unit%.service}.done
    if has_changed "$file"; then file=$REPLACED$file; fi
    [[ -e $mark && ! -s $mark && -e $file ]] || continue
    for archive in ${archives[$unit]}; do
      if [[ $(< "$file") = *" $archive"$'\n'* ]]; then unpinned_archives[$unit]+=" $archive "; fi
    done
  done
}

# Up to 0.4.0 nothing recorded what the kernel had before the program set a parameter.
migrate_parameters() {
  local file name
  [ "$mode" = install ] || return 0
  while read -r file; do
    # The kernel does not have the values of a pending file yet.
    ! has_changed "$file\$" || continue
    for name in $(parameter_names "$file" | without_saved_parameters); do echo "$name" >> "$SYSTEM_PARAMETERS"; done
  done < <(installed_parameter_files)
}

# Converts what was read, so that `diff` and `install` see the same. The functions that save it write nothing for `diff`.
migrate_state() {
  migrate_origins
  migrate_grants
  migrate_archives
  migrate_parameters
}

has_own_user_data=true
packages=(systemd-timesyncd haproxy containerd containernetworking-plugins ca-certificates curl openssl conntrack iptables)
enabled_units=(var-lib-etcd.mount kubelet.service systemd-timesyncd.service chrony.service haproxy.service containerd.service kvorum-approve-kubelets.timer kvorum-renew-certificates.timer kvorum-join.service)
disabled_units=()
modules=(overlay br_netfilter)
parameters=(net.ipv4.ip_forward net.bridge.bridge-nf-call-iptables)

# shellcheck disable=SC2016,SC1003 # file contents and password hashes are quoted text
choose_alternatives() {
  if has_package chrony; then skip+=(/etc/systemd/timesyncd.conf.d/10-servers.conf 'package systemd-timesyncd' 'unit systemd-timesyncd.service'); else skip+=(/etc/chrony/conf.d/kvorum.conf 'unit chrony.service'); fi
}

# probe DEVICE TAG: prints nothing if the device lacks the tag.
probe() { blkid --probe --output value --match-tag "$2" "$1" || [ $? = 2 ]; }

# require_empty DEVICE MIB: no signature anywhere, and only zeros at the start. Some data has no signature, such as that of plain dm-crypt.
require_empty() {
  local found
  found=$(wipefs --no-act --noheadings --output TYPE "$1" | sort -u | xargs) || fail "cannot read $1"
  if [ -z "$found" ] && cmp --silent --bytes "${2}M" "$1" /dev/zero; then return; fi
  fail "$1 holds data (${found:-of an unknown type}), so it is not formatted. Name another disk in the program." \
    "If nothing needs the data, erase it: wipefs --all $1; dd if=/dev/zero of=$1 bs=1M count=16"
}

# require_unused DIRECTORY: a mount would hide its files.
require_unused() {
  [ ! -e "$1" ] || [ -z "$(ls -A "$1")" ] || fail "$1 is not empty, and a mount would hide its files. Move them away first"
}

# find_partition DISK LABEL: prints the partition that has the label, if any.
find_partition() {
  local name
  for name in $(lsblk --list --noheadings --paths --output NAME "$1"); do
    if [ "$(probe "$name" PART_ENTRY_NAME)" = "$2" ]; then echo "$name" && return; fi
  done
}

# put_disk DEVICE PARTITION_LABEL FORMAT LABEL MOUNT_POINT OPTIONS PACKAGE...: mounts a filesystem, and first creates it if the device
# is empty. Without a partition label, the filesystem fills the device.
put_disk() {
  local device=$1 link=/dev/disk/by-partlabel/$2 format=$3 where=$5 found packages=("${@:7}")
  [ -b "$1" ] || fail "the disk $1 for $where does not exist"
  [ -z "$2" ] || device=$(find_partition "$1" "$2")
  if found=$(findmnt --noheadings --nofsroot --output SOURCE --mountpoint "$where"); then
    [[ -n $device && $(realpath -m "${found##*$'\n'}") = "$(realpath "$device")" ]] || fail "$where is mounted from $found, not from $1"
    return
  fi
  record_change "$where" || return 0
  require_unused "$where"
  # At boot, the mount unit finds the partition by this link.
  if [[ -n $2 && -e $link && ! $link -ef $device ]]; then fail "another disk has a partition labeled $2. Set another \`label\`"; fi
  install_packages
  if [ -z "$device" ]; then
    require_empty "$1" 16
    printf 'label: gpt\nname="%s"\n' "$2" | sfdisk --quiet --lock --wipe never "$1" || fail "cannot partition $1"
    udevadm settle
    # Not every kernel reads the new table.
    [ -n "$(find_partition "$1" "$2")" ] || partx --update "$1"
    device=$(find_partition "$1" "$2")
    [ -n "$device" ] || fail "the new partition of $1 has not appeared"
  fi
  if [ "$(probe "$device" TYPE)" != "$format" ]; then
    require_empty "$device" 8
    echo "formatting $device for $where"
    "mkfs.$format" -q ${4:+-L "$4"} "$device" || fail "cannot format $device"
  fi
  mkdir -p "$where"
  mount -t "$format" ${6:+-o "$6"} "$device" "$where" || fail "cannot mount $device at $where"
}

# put_bind_mount DIRECTORY MOUNT_POINT OPTIONS
put_bind_mount() {
  ! [ "$1" -ef "$2" ] || return 0
  record_change "$2" || return 0
  require_unused "$2"
  mkdir -p "$1" "$2"
  mount -o "$3" "$1" "$2" || fail "cannot mount $1 at $2"
}

# A file for each user, with the keys of the last run.
readonly SSH_KEYS=/var/lib/kvorum/ssh-keys

# begin_change PATH: whether this run may change the path now.
begin_change() { is_selected "$1" && record_change "$1"; }

# put_group NAME GID OPTION...: GID may be empty. The options are those of groupadd.
put_group() {
  local gid entry="group $1"
  gid=$(getent group "$1" | cut -d : -f 3 || true)
  [[ -z $gid || $gid != "${2:-$gid}" ]] || return 0
  begin_change /etc/group || return 0
  # cloud-init creates the groups of its users with the next free ID.
  if [ -z "$gid" ]; then groupadd ${2:+"--gid=$2"} "${@:3}" "$1"; else groupmod "--gid=$2" "$1"; fi
}

# require_home USER HOME: for a user with SSH keys whose home is not created. The keys are written as that user.
require_home() {
  local home
  ! is_staging && is_selected /etc/passwd || return 0
  home=$(getent passwd "$1" | cut -d : -f 6) || home=$2
  [[ -d $home || -n $(find -H "$(dirname "$home")" -maxdepth 0 -perm /022 2> /dev/null) ]] ||
    fail "the user $1 has SSH keys and \`noCreateHome\`, but its home $home does not exist. Create it for that user, or remove one of the two props"
}

# put_user NAME OPTION...: the options are those of useradd. It only adds groups.
put_user() {
  local name=$1 shell=/bin/bash dropped restored entry="user $1"
  is_selected /etc/passwd || return 0
  if getent passwd "$name" > /dev/null; then
    mapfile -t dropped < <(dropped_fields "$@")
    mapfile -t restored < <(original_options "$name" "${dropped[@]}")
    if is_staging; then stage_put_user "$@" "${restored[@]}"; return; fi
    if [ "$mode" = install ] && is_from_user_data "$name"; then record_new_account "$name" "$shell" "${@:2}"; fi
    require_same_flags "$@"
    change_user "$@" "${restored[@]}"
    forget_fields "$name" "${dropped[@]}"
  elif ! is_staging && begin_change /etc/passwd; then
    ! has_option --system "${@:2}" || shell=/usr/sbin/nologin
    record_new_account "$name" "$shell" "${@:2}"
    useradd "--shell=$shell" "${@:2}" "$name" || fail "cannot create the user $name"
  fi
}

# change_user NAME OPTION...
change_user() {
  local name=$1 uid comment home shell option field group changes=()
  IFS=: read -r _ _ uid _ comment home shell < <(getent passwd "$name")
  for option in "${@:2}"; do
    case $option in
      "--uid=$uid" | "--home-dir=$home" | "--comment=$comment" | "--shell=$shell" | "--gid=$(id -gn "$name")") ;;
      --uid=* | --home-dir=*) fail "the user $name already has the ID $uid and the home $home, but the program says $option" ;;
      --comment=* | --shell=* | --gid=*) changes+=("$option") ;;
      --groups=*)
        for group in $(tr , ' ' <<< "${option#*=}"); do
          if [[ " $(id -Gn "$name") " != *" $group "* ]]; then changes+=(--append "$option") && break; fi
        done
        ;;
    esac
  done
  [ ${#changes[@]} != 0 ] || return 0
  begin_change /etc/passwd || return 0
  for option in "${changes[@]}"; do
    [[ $option =~ ^--(comment|shell|gid)= ]] || continue
    field=${BASH_REMATCH[1]}
    add_account_line "$name" "$field:$(account_field "$name" "$field"):${option#*=}"
  done
  # An account that was created with another primary group has none of its own yet.
  if has_option "--gid=$name" "${changes[@]}" && grep -q "^gid:$name:" "$ACCOUNTS/$name"; then groupadd --force "--gid=$uid" "$name"; fi
  usermod "${changes[@]}" "$name" || fail "cannot change the user $name"
}

# remove_account passwd|group NAME: the files of the account stay.
remove_account() {
  if is_staging; then stage_remove_account "$@"; return; fi
  local entry="${1/passwd/user} $2"
  getent "$1" "$2" > /dev/null || return 0
  begin_change "/etc/$1" || return 0
  if [ "$1" = passwd ]; then userdel "$2"; rm -f "$ACCOUNTS/$2"; else groupdel "$2"; fi
}

# put_password USER HASH. printf is a builtin, so the hash is in no process's arguments.
put_password() {
  local entry="user $1"
  [ "$(password_of "$1")" != "$2" ] || return 0
  begin_change /etc/shadow || return 0
  printf '%s:%s\n' "$1" "$2" | chpasswd --encrypted
}

keys_file() { echo "$(getent passwd "$1" | cut -d : -f 6)/.ssh/authorized_keys"; }

# The user owns this path, and could turn it into a link to root's files. So it is read and written as that user.
authorized_keys() { runuser -u "$1" -- cat "$(keys_file "$1")" < /dev/null 2> /dev/null || true; }

# put_ssh_keys USER KEY...: removes the keys that the program had at the last run and has no more. Other people's keys stay.
put_ssh_keys() {
  local record=$SSH_KEYS/$1 keys previous present wanted entry="user $1"
  keys=$(printf '%s\n' "${@:2}") previous=$(cat "$record" 2> /dev/null || true)
  [ -n "$keys$previous" ] || return 0
  present=$(authorized_keys "$1")
  wanted=$(grep -vxF -f <(printf '%s\n' "$previous" "$keys") <<< "$present" || true)
  wanted=$(printf '%s\n' "$wanted" "$keys" | sed '/^$/d')
  [[ $(sed '/^$/d' <<< "$present" | sort) != "$(sort <<< "$wanted")" || $keys != "$previous" ]] || return 0
  if [[ $mode = diff && $1 = "$login" ]] && is_selected "$record"; then report_login_keys "$present" "$wanted"; fi
  begin_change "$record" || return 0
  # shellcheck disable=SC2016 # the variables are for the inner shell
  [ "$present" = "$wanted" ] || runuser -u "$1" -- sh -c 'umask 077 && mkdir -p "${1%/*}" && cat > "$1.new" && sync "$1.new" && mv -T "$1.new" "$1"' \
    sh "$(keys_file "$1")" <<< "$wanted" || fail "cannot write the SSH keys of $1"
  printf '%s\n' "$keys" > "$record"
}

# --- how accounts were before the program changed them

# A file for each account that the program has created or changed. Earlier releases wrote none. Its lines are:
#   created:FLAGS       the program has created it, with these of FIXED_FLAGS
#   FIELD:FROM:TO       the program has changed `comment`, `shell` or `gid`. The first FROM of a field is its original
readonly ACCOUNTS=/var/lib/kvorum/accounts
# The options of useradd that usermod does not have.
readonly FIXED_FLAGS=(--system --no-user-group --no-create-home)

is_own_account() { grep -qs '^created:' "$ACCOUNTS/$1"; }

# account_field USER comment|shell|gid
account_field() {
  case $2 in
    comment) getent passwd "$1" | cut -d : -f 5 ;;
    shell) getent passwd "$1" | cut -d : -f 7 ;;
    gid) id -gn "$1" 2> /dev/null || true ;;
  esac
}

# has_option PATTERN OPTION...
has_option() {
  local option
  for option in "${@:2}"; do ! matches "$option" "$1" || return 0; done
  return 1
}

# fixed_flags OPTION...
fixed_flags() {
  local flag found=()
  for flag in "${FIXED_FLAGS[@]}"; do ! has_option "$flag" "$@" || found+=("$flag"); done
  echo "${found[*]}"
}

# add_account_line USER LINE: call it before the change, so that an interrupted run forgets nothing.
add_account_line() {
  mkdir -p "$ACCOUNTS"
  printf '%s\n' "$2" >> "$ACCOUNTS/$1"
  sync "$ACCOUNTS/$1"
}

# record_new_account USER DEFAULT_SHELL OPTION...: the originals are what useradd would choose without the options.
record_new_account() {
  local option
  rm -f "$ACCOUNTS/$1"
  add_account_line "$1" "created:$(fixed_flags "${@:3}")"
  for option in "${@:3}"; do
    case $option in
      --comment=*) add_account_line "$1" "comment::${option#*=}" ;;
      --shell=*) add_account_line "$1" "shell:$2:${option#*=}" ;;
      --gid=*)
        if has_option --no-user-group "${@:3}"; then
          add_account_line "$1" "gid:users:${option#*=}"
        elif ! getent group "$1" > /dev/null; then
          # An existing group with the user's name, such as `admin`, may have rights that the program has not granted.
          add_account_line "$1" "gid:$1:${option#*=}"
        fi
        ;;
    esac
  done
}

# is_from_user_data USER: whether cloud-init has just created the account from the program. It creates those with SSH keys.
is_from_user_data() {
  $has_own_user_data && [[ ! -e $INSTALLED && ! -e $ACCOUNTS/$1 && $1 != root && -n $(authorized_keys "$1") ]]
}

# require_same_flags USER OPTION...
require_same_flags() {
  local created wanted
  is_own_account "$1" || return 0
  created=$(sed -n 's/^created://p' "$ACCOUNTS/$1") wanted=$(fixed_flags "${@:2}")
  [ "$created" = "$wanted" ] ||
    fail "\`system\`, \`noUserGroup\` and \`noCreateHome\` cannot change: the user $1 was created with ${created:-none of them}," \
      "but the program says ${wanted:-none of them}. Revert that, or delete the account with \`shouldExist: false\`, apply, and add it again"
}

# dropped_fields USER OPTION...: the fields that the program has changed and no longer sets.
dropped_fields() {
  local field
  for field in comment shell gid; do
    if grep -qs "^$field:" "$ACCOUNTS/$1" && ! has_option "--$field=*" "${@:2}"; then echo "$field"; fi
  done
}

# original_options USER FIELD...: the options of usermod that restore the fields. A value that somebody else has set stays.
original_options() {
  local field changes
  for field in "${@:2}"; do
    changes=$(grep "^$field:" "$ACCOUNTS/$1")
    if grep -qxF -- "$(account_field "$1" "$field")" <<< "$(cut -d : -f 3 <<< "$changes")"; then
      echo "--$field=$(head -n 1 <<< "$changes" | cut -d : -f 2)"
    fi
  done
}

# forget_fields USER FIELD...
forget_fields() {
  local field
  [ "$mode" = install ] || return 0
  for field in "${@:2}"; do sed -i "/^$field:/d" "$ACCOUNTS/$1"; done
}

# --- the groups and passwords that the program has granted

# A file for each user of the program. After the line `grants`, it has:
#   group NAME        the installer has put the user into this group
#   found NAME        the program lists this group, but the user was in it already
#   password DIGEST   the installer has set the password hash with this SHA-256 digest
readonly USERS=/var/lib/kvorum/users
# By user: what the program lists, and the lines of the user's file.
declare -A wanted_groups=() wanted_passwords=() grants=()
# By user: what the program does not list, but may have granted.
declare -A unknown_groups=() unknown_passwords=()

# The groups of a user in /etc/group, without the primary one.
groups_of() { getent -s files group | awk -F : -v user="$1" 'index("," $4 ",", "," user ",") { print $1 }'; }
is_in_group() { grep -qxF "$2" <<< "$(groups_of "$1")"; }
password_of() { getent shadow "$1" | cut -d : -f 2 || true; }
has_password() { [[ $(password_of "$1") = [^\!*]* ]]; }
# Locking a password puts `!` before its hash.
password_digest() { printf '%s' "${1#!}" | sha256sum | cut -d ' ' -f 1; }
has_grant() { grep -qxF "$2" <<< "${grants[$1]-}"; }
recorded_users() { find "$SSH_KEYS" "$USERS" -type f -printf '%f\n' 2> /dev/null | sort -u; }

# want_grants USER HASH GROUP...: HASH may be empty.
want_grants() {
  is_selected /etc/passwd || return 0
  wanted_groups[$1]=${*:3} wanted_passwords[$1]=${2:+$(password_digest "$2")}
}

read_grants() {
  local name
  for name in $(recorded_users) "${!wanted_groups[@]}"; do grants[$name]=$(grep -svx grants "$USERS/$name" || true); done
}

write_grants() {
  [ "$mode" = install ] || return 0
  mkdir -p "$USERS"
  (umask 077 && printf 'grants\n%s\n' "${grants[$1]}" | sed '/^$/d' > "$USERS.new")
  sync "$USERS.new"
  mv "$USERS.new" "$USERS/$1"
}

# has_grants_from_user_data USER: whether cloud-init has just created the user from the program.
has_grants_from_user_data() { $has_own_user_data && [[ ! -e $INSTALLED && ! -e $USERS/$1 ]]; }

warn_about_unknown_grants() {
  local group start="the program does not give the user $1" why='It stays, because an earlier release has not recorded who'
  for group in ${unknown_groups[$1]-}; do
    warn "$start the group $group. $why granted it. To revoke it, run: gpasswd --delete $1 $group"
  done
  [ -z "${unknown_passwords[$1]-}" ] || warn "$start its password. $why set it. To revoke it, run: usermod --password '*' $1"
}

# record_grants USER: runs before the user gets them, so that an interrupted run forgets nothing.
record_grants() {
  local group line
  is_selected /etc/passwd || return 0
  for group in ${wanted_groups[$1]}; do
    if ! is_in_group "$1" "$group" || has_grants_from_user_data "$1"; then line="group $group"; else line="found $group"; fi
    has_grant "$1" "group $group" || grants[$1]=$(grep -vxF "found $group" <<< "${grants[$1]}" || true)$'\n'$line
  done
  line="password ${wanted_passwords[$1]}"
  [ -z "${wanted_passwords[$1]}" ] || has_grant "$1" "$line" || grants[$1]+=$'\n'$line
  warn_about_unknown_grants "$1"
  write_grants "$1"
}

leave_group() {
  if is_staging; then stage_leave_group "$@"; return; fi
  record_change /etc/group || return 0
  gpasswd --delete "$1" "$2" > /dev/null || fail "cannot remove $1 from the group $2"
}

# With `!` instead of `*`, an sshd without PAM would also reject the user's keys.
remove_password() {
  record_change /etc/shadow || return 0
  usermod --password '*' "$1" || fail "cannot remove the password of $1"
}

# revoke_grants USER...: revokes what the program has granted and no longer lists. A password that somebody has changed stays.
revoke_grants() {
  local name type value kept entry
  for name; do
    kept='' entry="user $name"
    while read -r type value; do
      if [[ -z $type || " ${wanted_groups[$name]-} ${wanted_passwords[$name]-} " = *" $value "* ]]; then
        kept+=${type:+$type $value$'\n'}
      elif [ "$type" = group ] && is_in_group "$name" "$value"; then
        leave_group "$name" "$value"
      elif [[ $type = password && $value = "$(password_digest "$(password_of "$name")")" ]]; then
        remove_password "$name"
      else
        if [ "$type" = found ] && is_in_group "$name" "$value"; then
          warn "the user $name stays in the group $value, which it had before the program listed it. To revoke that, run: gpasswd --delete $name $value"
        fi
        # Somebody else may grant the same later.
        record_change "$USERS/$name" || true
      fi
    done <<< "${grants[$name]}"
    grants[$name]=$kept
    write_grants "$name"
  done
}

# --- users who leave the program

# With a user's name appended: the sudo rules of a login that has left the program while it was in use.
readonly KEPT_RULES=/etc/sudoers.d/zz-kvorum-login-

# keep_sudo_rules USER: copies the delivered rules that apply to the user, because this run may edit or remove their files.
keep_sudo_rules() {
  local path subject rule rules='' subjects
  subjects=" $1 %$(id -Gn "$1" | sed 's/ / %/g') "
  if [ -e "$KEPT_RULES$1" ]; then
    rules=$(< "$KEPT_RULES$1")$'\n'
  else
    while IFS= read -r path; do
      while read -r subject rule; do
        if [[ $subjects = *" $subject "* ]]; then rules+="$1 $rule"$'\n'; fi
      done < <(grep -s '[^\\]$' "$path")
    done < <(grep -s '^/etc/sudoers\.d/[^.]*$' "$INSTALLED" | sort)
  fi
  # Like any other file, it is removed by the first run that does not deliver it.
  [ -z "$rules" ] || put_text "$KEPT_RULES$1" 440 root root "$rules"
}

# retire_user NAME: the account and its home folder stay.
retire_user() {
  warn_about_unknown_grants "$1"
  revoke_grants "$1"
  put_ssh_keys "$1"
  # The originals of an account that the program has created could give it a shell that it never had.
  if is_own_account "$1"; then
    warn "the user $1 has left the program, but its account and home folder stay. To delete both, run: userdel --remove $1"
  else
    put_user "$1"
  fi
}

# retire_users_except NAME...
# shellcheck disable=SC2120 # a program may have no users
retire_users_except() {
  local name
  is_selected /etc/passwd || return 0
  while read -r name; do
    if matches "$name" "$@" || ! is_selected "$SSH_KEYS/$name"; then continue; fi
    if [ "$name" = "$login" ]; then
      warn "the user $name has left the program, but is the login in use, and keeps its SSH keys and sudo rules." \
        "To revoke them, run \`kvorum apply --all-steps\` with another login"
      keep_sudo_rules "$name"
      continue
    fi
    if getent passwd "$name" > /dev/null; then retire_user "$name"; fi
    [ "$mode" = diff ] || rm -f "$SSH_KEYS/$name" "$USERS/$name"
  done < <(recorded_users)
}

# --- the login in use

login=${SUDO_USER:-root}
# The folder of stage_access, while that runs.
staging=''
is_staging() { [ -n "$staging" ]; }

# report_login_keys PRESENT WANTED: only the caller can tell with which key it has logged in.
report_login_keys() {
  local key
  ! is_staging || return 0
  grep -qvxF -e '' -f <(printf '%s\n' "$2") <<< "$1" || return 0
  while read -r key; do echo "login key now: $key"; done <<< "$1" >&2
  while read -r key; do echo "login key afterwards: $key"; done <<< "$2" >&2
}

# copy_access FOLDER: copies the sudo rules into FOLDER/etc, and lists the login's groups in FOLDER/groups.
copy_access() {
  mkdir -p "$1/etc/sudoers.d"
  [ ! -e /etc/sudoers ] || cp -pL /etc/sudoers "$1/etc"
  [ ! -e /etc/sudoers.d ] || cp -a /etc/sudoers.d/. "$1/etc/sudoers.d"
  { id -Gn "$login" || true; } | tr ' ' '\n' > "$1/groups"
}

# The functions that change accounts and sudo rules call these instead while is_staging.
drop_group() { sed -i "/^$1\$/d" "$staging/groups"; }
add_group() { grep -qxF "$1" "$staging/groups" || echo "$1" >> "$staging/groups"; }
stage_leave_group() { [ "$1" != "$login" ] || drop_group "$2"; }
stage_remove_account() {
  is_selected "/etc/$1" || return 0
  if [ "$1" = group ]; then drop_group "$2"; elif [ "$2" = "$login" ]; then echo 'its account' > "$staging/lost"; fi
}
stage_put_user() {
  local option group
  [ "$1" = "$login" ] && is_selected /etc/passwd || return 0
  for option in "${@:2}"; do
    case $option in
      --shell=*/nologin | --shell=*/false) echo 'its shell' > "$staging/lost" ;;
      --gid=*) drop_group "$(id -gn "$1")" && add_group "${option#*=}" ;;
    esac
  done
  for group in ${wanted_groups[$1]}; do add_group "$group"; done
}
stage_put_bytes() {
  claim "$1" || return 0
  rm -f "$staging$1"
  "${@:5}" > "$staging$1"
  chmod "$2" "$staging$1"
}
stage_retire_file() {
  matches "$1" /etc/sudoers '/etc/sudoers.d/*' || return 0
  if [ "${origins[$1]}" = created ]; then
    rm -f "$staging$1"
  elif is_present "${originals[$1]}"; then
    cp -aT --remove-destination "${originals[$1]}" "$staging$1"
  fi
}

# stage_access FOLDER: makes the changes of this run in a copy. FOLDER/lost names what the account itself would lose.
# It changes the run's variables, so it must run in a subshell.
stage_access() {
  local staging=$1 mode=diff
  set_up_accounts
  put_sudo_rules
  retire_old_files
  revoke_grants "${!wanted_groups[@]}"
}

# can_sudo FOLDER: runs sudo itself with the rules and groups of a copy, in a mount namespace.
can_sudo() {
  local group gid unused=2000000000
  while read -r group; do
    gid=$(getent group "$group" | cut -d : -f 3) || gid=$((unused++))
    echo "$group:x:$gid:$login"
  done < "$1/groups" > "$1/etc/group"
  # shellcheck disable=SC2016 # the variables are for the inner shell
  unshare --mount sh -ec 'for path in group sudoers sudoers.d; do mount --no-mtab --bind "$1/etc/$path" "/etc/$path"; done
    runuser -u "$2" -- sudo -kn bash -s' sh "$1" "$login" < /dev/null &> /dev/null
}

# has_sudo_rule FOLDER: whether the last rule that gives the login all commands needs no password. It does not know aliases.
has_sudo_rule() {
  local subjects
  subjects="$login|%($(paste -sd '|' "$1/groups"))"
  [[ $(grep -hsE "^($subjects)\s.*\bALL\s*$" "$1"/etc/sudoers{,.d/*} | tail -n 1) = *NOPASSWD* ]]
}

# is_allowed_by_sshd FOLDER: whether one of the login's groups is in AllowGroups.
is_allowed_by_sshd() {
  local group allowed
  mapfile -t allowed < <(sshd -T 2> /dev/null | sed -n 's/^allowgroups //p')
  while read -r group; do ! matches "$group" "${allowed[@]}" || return 0; done < "$1/groups"
  return 1
}

# Prints what this run would take from the login, although the next command needs it.
find_login_loss() (
  set -e
  folder=$(mktemp -d -p /run)
  trap 'rm -rf "$folder"' EXIT
  now=$folder/now later=$folder/later
  copy_access "$now"
  copy_access "$later"
  stage_access "$later" > /dev/null
  ! diff -r "$now" "$later" &> /dev/null || return 0
  # A container may not allow the trial.
  if can_sudo "$now"; then test=can_sudo; else test=has_sudo_rule; fi
  if [ -e "$later/lost" ]; then
    cat "$later/lost"
  elif is_allowed_by_sshd "$now" && ! is_allowed_by_sshd "$later"; then
    echo "the group that sshd's AllowGroups requires"
  elif [ "$login" != root ] && "$test" "$now" && ! "$test" "$later"; then
    echo 'sudo without a password'
  fi
)

# `install` stops before its first change. `diff` only reports, so that the caller can check all hosts first.
protect_login() {
  local loss message
  is_selected /etc/passwd || [[ ${only[*]:-sudoers} = *sudoers* ]] || return 0
  loss=$(find_login_loss)
  [ -n "$loss" ] || return 0
  message="$login is the login in use, and would lose $loss. Take two steps: 1. Revert this change, give another user an SSH key"
  message+=" and sudo without a password, and apply. 2. Name that user in \`login\` or KVORUM_SSH, make this change, and apply again"
  if [ "$mode" = diff ]; then echo "problem: $message" >&2; else fail "$message"; fi
}


# shellcheck disable=SC2016,SC1003 # file contents and password hashes are quoted text
choose_grants() {
  want_grants ops '' sudo
}

# shellcheck disable=SC2016,SC1003 # file contents and password hashes are quoted text
set_up_accounts() {
  record_grants ops
  put_user ops --groups=sudo --create-home
  put_ssh_keys ops 'ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIPlaceholderReplaceItWithYourOwnPublicKey000 placeholder'
  retire_users_except ops
}

# shellcheck disable=SC2016,SC1003 # file contents and password hashes are quoted text
set_up_host() {
  if is_selected /etc/systemd/system/var-lib-etcd.mount; then put_disk /dev/disk/by-id/virtio-etcd etcd xfs etcd /var/lib/etcd '' fdisk xfsprogs; fi
  set_up_accounts
}

# shellcheck disable=SC2016,SC1003 # file contents and password hashes are quoted text
put_mirror_access() {
  :
}

# shellcheck disable=SC2016,SC1003 # file contents and password hashes are quoted text
put_sudo_rules() {
  put_text /etc/sudoers.d/ops 440 root root 'ops ALL=(root) NOPASSWD: ALL
'
}

# shellcheck disable=SC2016,SC1003 # file contents and password hashes are quoted text
put_files() {
  [ /etc/kvorum/patches -ef /var/lib/etcd ] || put_directory /etc/kvorum/patches 755 root root
  put_download /usr/local/bin/kubeadm 755 root root amd64 https://dl.k8s.io/release/v1.34.3/bin/linux/amd64/kubeadm published /etc/kvorum/installer/downloads/kubernetes.json
  put_download /usr/local/bin/kubelet 755 root root amd64 https://dl.k8s.io/release/v1.34.3/bin/linux/amd64/kubelet published /etc/kvorum/installer/downloads/kubernetes.json
  put_download /usr/local/bin/kubectl 755 root root amd64 https://dl.k8s.io/release/v1.34.3/bin/linux/amd64/kubectl published /etc/kvorum/installer/downloads/kubernetes.json
  put_download /usr/local/bin/kubeadm 755 root root arm64 https://dl.k8s.io/release/v1.34.3/bin/linux/arm64/kubeadm published /etc/kvorum/installer/downloads/kubernetes.json
  put_download /usr/local/bin/kubelet 755 root root arm64 https://dl.k8s.io/release/v1.34.3/bin/linux/arm64/kubelet published /etc/kvorum/installer/downloads/kubernetes.json
  put_download /usr/local/bin/kubectl 755 root root arm64 https://dl.k8s.io/release/v1.34.3/bin/linux/arm64/kubectl published /etc/kvorum/installer/downloads/kubernetes.json
  put_text /etc/systemd/timesyncd.conf.d/10-servers.conf 644 root root '[Time]
NTP=0.debian.pool.ntp.org 1.debian.pool.ntp.org
'
  put_text /etc/chrony/conf.d/kvorum.conf 644 root root 'server 0.debian.pool.ntp.org iburst prefer
server 1.debian.pool.ntp.org iburst prefer
authselectmode ignore
'
  put_text /etc/kvorum/installer/packages/systemd-timesyncd 644 root root ''
  put_text /etc/kvorum/installer/alternatives/chrony.json 644 root root '{
  "package": "chrony",
  "ifInstalled": [
    "/etc/chrony/conf.d/kvorum.conf",
    "unit chrony.service"
  ],
  "otherwise": [
    "/etc/systemd/timesyncd.conf.d/10-servers.conf",
    "package systemd-timesyncd",
    "unit systemd-timesyncd.service"
  ]
}
'
  put_text /etc/haproxy/haproxy.cfg 644 root root 'global
    log stdout format raw daemon info
    user haproxy
    group haproxy
    maxconn 4000
    hard-stop-after 30s
    spread-checks 5

defaults
    log global
    mode tcp
    option tcplog
    option dontlognull
    option dontlog-normal
    option redispatch 1
    option clitcpka
    option srvtcpka
    retries 3
    clitcpka-idle 15s
    clitcpka-intvl 5s
    clitcpka-cnt 3
    srvtcpka-idle 10s
    srvtcpka-intvl 3s
    srvtcpka-cnt 3
    maxconn 3800
    timeout connect 500ms
    timeout queue 5s
    timeout client 60s
    timeout server 60s
    timeout tunnel 1h
    timeout client-fin 10s
    timeout server-fin 10s
    timeout check 5s

frontend kube-apiserver
    bind 127.0.0.1:7445
    default_backend api-servers

frontend health
    bind 127.0.0.1:8404
    mode http
    option dontlog-normal
    timeout client 2s
    timeout http-request 2s
    monitor-uri /healthz
    monitor fail if { nbsrv(api-servers) lt 1 }

backend api-servers
    balance leastconn
    option httpchk
    http-check connect ssl sni kubernetes
    http-check send meth GET uri /livez ver HTTP/1.1 hdr Host kubernetes hdr User-Agent haproxy-check
    http-check expect status 200,401
    http-check connect ssl sni kubernetes
    http-check send meth GET uri /readyz ver HTTP/1.1 hdr Host kubernetes hdr User-Agent haproxy-check
    http-check expect status 200,401 error-status L7OKC
    default-server check inter 1s fastinter 100ms downinter 1s fall 3 rise 2 verify required ca-file /etc/kubernetes/pki/ca.crt tcp-ut 8s observe layer4 error-limit 3 on-error mark-down on-marked-down shutdown-sessions
    server master-0 10.10.0.10:6443
    server master-1 10.10.128.11:6443
    server master-2 10.10.192.12:6443
'
  put_text /etc/kvorum/installer/packages/haproxy 644 root root ''
  put_hosts '127.0.0.1 api.prod.example.org
10.10.0.10 master-0
10.10.128.11 master-1
10.10.192.12 master-2
'
  put_text /etc/kvorum/containerd/config-1.toml 644 root root 'version = 2

[plugins."io.containerd.grpc.v1.cri"]
sandbox_image = "registry.k8s.io/pause:3.10.1"

[plugins."io.containerd.grpc.v1.cri".cni]
bin_dir = "/opt/cni/bin"
conf_dir = "/etc/cni/net.d"

[plugins."io.containerd.grpc.v1.cri".containerd.runtimes.runc]
runtime_type = "io.containerd.runc.v2"

[plugins."io.containerd.grpc.v1.cri".containerd.runtimes.runc.options]
SystemdCgroup = true

[plugins."io.containerd.grpc.v1.cri".registry]
config_path = "/etc/containerd/certs.d"
'
  put_text /etc/kvorum/containerd/config-2.toml 644 root root 'version = 3

[plugins."io.containerd.cri.v1.images".pinned_images]
sandbox = "registry.k8s.io/pause:3.10.1"

[plugins."io.containerd.cri.v1.images".registry]
config_path = "/etc/containerd/certs.d"

[plugins."io.containerd.cri.v1.runtime".cni]
bin_dirs = ["/opt/cni/bin"]
conf_dir = "/etc/cni/net.d"

[plugins."io.containerd.cri.v1.runtime".containerd.runtimes.runc]
runtime_type = "io.containerd.runc.v2"

[plugins."io.containerd.cri.v1.runtime".containerd.runtimes.runc.options]
SystemdCgroup = true
'
  put_text /etc/kvorum/containerd/config-2.0.toml 644 root root 'version = 3

[plugins."io.containerd.cri.v1.images".pinned_images]
sandbox = "registry.k8s.io/pause:3.10.1"

[plugins."io.containerd.cri.v1.images".registry]
config_path = "/etc/containerd/certs.d"

[plugins."io.containerd.cri.v1.runtime".cni]
bin_dir = "/opt/cni/bin"
conf_dir = "/etc/cni/net.d"

[plugins."io.containerd.cri.v1.runtime".containerd.runtimes.runc]
runtime_type = "io.containerd.runc.v2"

[plugins."io.containerd.cri.v1.runtime".containerd.runtimes.runc.options]
SystemdCgroup = true
'
  put_text /etc/kvorum/containerd/select-config.sh 755 root root '#!/bin/sh
# Runs before each start of containerd. Ubuntu moves to new major versions within a release, and each has its own config format.
set -eu
version=$(containerd --version | awk '\''{ sub(/^v/, "", $3); print $3 }'\'')
case $version in
  1.*) config=1 ;;
  2.0.*) config=2.0 ;;
  *) config=2 ;;
esac
mkdir -p /etc/containerd /opt/cni/bin
cp "/etc/kvorum/containerd/config-$config.toml" /etc/containerd/config.toml

# The package has its plugins in /usr/lib/cni, Pod networks install theirs into /opt/cni/bin, and 1.x searches only one directory.
for plugin in /usr/lib/cni/*; do
  [ ! -e "$plugin" ] || [ -e "/opt/cni/bin/${plugin##*/}" ] || ln -sf "$plugin" /opt/cni/bin/
done
'
  put_text /etc/kvorum/installer/packages/containerd 644 root root ''
  put_text /etc/kvorum/installer/packages/containernetworking-plugins 644 root root ''
  put_text /etc/kvorum/raise-limits.sh 644 root root '#!/bin/bash
# Runs before each start of the container runtime, whose unit is the argument. The system'\''s limits are too low for a node'\''s Pods.
# Only the host knows what its kernel and the packaged unit set, so a static file could lower a higher value.
set -u

# raise_parameter NAME MINIMUM: a value in /etc/sysctl.d is the operator'\''s choice. In a container the kernel'\''s are read-only.
raise_parameter() {
  local file=/proc/sys/${1//./\/}
  grep -qsE "^\s*-?$1\s*=" /etc/sysctl.d/*.conf || (($(< "$file") >= $2)) || echo "$2" > "$file"
}

# raise_open_files UNIT: containers inherit the limit. With this name, every other drop-in takes precedence.
raise_open_files() {
  local drop_in=/run/systemd/system/$1.d/00-kvorum-limits.conf wanted=1048576 soft hard
  [ ! -e "$drop_in" ] || return 0
  soft=$(systemctl show --property LimitNOFILESoft --value "$1") && hard=$(systemctl show --property LimitNOFILE --value "$1") || return
  [[ $soft != infinity && $soft -lt $wanted ]] || return 0
  [[ $hard = infinity || $hard -gt $wanted ]] || hard=$wanted
  mkdir -p "${drop_in%/*}"
  printf '\''%s\n'\'' '\''[Service]'\'' "LimitNOFILE=1048576:$hard" > "$drop_in"
  systemctl daemon-reload
}

raise_parameter fs.inotify.max_user_instances 8192
raise_parameter fs.inotify.max_user_watches 524288
raise_open_files "$1"
'
  put_text /etc/kvorum/installer/packages/ca-certificates 644 root root ''
  put_text /etc/kvorum/installer/packages/curl 644 root root ''
  put_text /etc/kvorum/installer/packages/openssl 644 root root ''
  put_text /etc/kvorum/installer/downloads/kubernetes.json 644 root root '[
  {
    "path": "/usr/local/bin/kubeadm",
    "architecture": "amd64",
    "url": "https://dl.k8s.io/release/v1.34.3/bin/linux/amd64/kubeadm"
  },
  {
    "path": "/usr/local/bin/kubelet",
    "architecture": "amd64",
    "url": "https://dl.k8s.io/release/v1.34.3/bin/linux/amd64/kubelet"
  },
  {
    "path": "/usr/local/bin/kubectl",
    "architecture": "amd64",
    "url": "https://dl.k8s.io/release/v1.34.3/bin/linux/amd64/kubectl"
  },
  {
    "path": "/usr/local/bin/kubeadm",
    "architecture": "arm64",
    "url": "https://dl.k8s.io/release/v1.34.3/bin/linux/arm64/kubeadm"
  },
  {
    "path": "/usr/local/bin/kubelet",
    "architecture": "arm64",
    "url": "https://dl.k8s.io/release/v1.34.3/bin/linux/arm64/kubelet"
  },
  {
    "path": "/usr/local/bin/kubectl",
    "architecture": "arm64",
    "url": "https://dl.k8s.io/release/v1.34.3/bin/linux/arm64/kubectl"
  }
]
'
  put_text /etc/kvorum/installer/packages/conntrack 644 root root ''
  put_text /etc/kvorum/installer/packages/iptables 644 root root ''
  put_text /etc/modules-load.d/kubernetes-modules.conf 644 root root 'overlay
br_netfilter
'
  put_text /etc/sysctl.d/90-kubernetes-parameters.conf 644 root root 'net.ipv4.ip_forward = 1
net.bridge.bridge-nf-call-iptables = 1
'
  put_text /etc/apt/apt.conf.d/52kvorum-unattended-upgrades 644 root root '// An upgrade of these packages restarts them. Upgrade them yourself, on one master at a time.
Unattended-Upgrade::Package-Blacklist:: "containerd$";
Unattended-Upgrade::Package-Blacklist:: "runc$";
Unattended-Upgrade::Package-Blacklist:: "haproxy$";
Unattended-Upgrade::Package-Blacklist:: "keepalived$";
Unattended-Upgrade::Package-Blacklist:: "systemd$";
'
  put_text /etc/needrestart/conf.d/50-kvorum.conf 644 root root '# needrestart would restart these services after an upgrade of a library.
$nrconf{override_rc}{qr(^containerd\.service$)} = 0;
$nrconf{override_rc}{qr(^kubelet\.service$)} = 0;
$nrconf{override_rc}{qr(^haproxy\.service$)} = 0;
$nrconf{override_rc}{qr(^keepalived\.service$)} = 0;
$nrconf{override_rc}{qr(^systemd-networkd\.service$)} = 0;
'
  put_text /etc/kvorum/record.sh 644 root root '#!/bin/bash
# Keeps the record of what was delivered to this host. status.sh compares the host with it, and repair-host.sh restores it.
#
#   record.sh start         records the host as it is now
#   record.sh add PATH...   records these files as they are now, for example after a deliberate edit
#   record.sh begin, end    records what changes between the two calls
#
# `list` has a line `DIGEST MODE PATH` for each file, and `enabled - NAME` for each service. `copies` has the small files, except
# for private keys. `before` exists between `begin` and `end`.
set -euo pipefail
umask 077
export LC_ALL=C PATH=/usr/local/bin:$PATH
record=/var/lib/kvorum/delivered
# describe_files: prints `DIGEST MODE PATH` for each existing file that standard input names. A large file has its size in place of a digest.
describe_files() {
  local paths
  mapfile -t paths
  if [ "${#paths[@]}" = 0 ]; then return; fi
  {
    find -L "${paths[@]}" -maxdepth 0 -type f -size -1025k -exec sha256sum {} + || true
    find -L "${paths[@]}" -maxdepth 0 -type f -printf '\''size:%s %m %p\n'\'' || true
  } 2> /dev/null | awk '\''
    !/^size:/ { digest[substr($0, 67)] = $1; next }
    { path = substr($0, length($1 $2) + 3); print (path in digest ? digest[path] : $1), $2, path }'\''
}
services=(containerd crio kubelet haproxy keepalived)
# list_overrides: the files that change a service merely by existing.
list_overrides() {
  local service file
  for service in "${services[@]}"; do
    for file in /etc/systemd/system{,.control}/"$service".service{,.d/*.conf}; do
      if [ -f "$file" ]; then echo "$file"; fi
    done
  done
  for file in /etc/{default,sysconfig}/kubelet; do
    if grep -qsE '\''^KUBELET_[A-Z_]*=.*-'\'' "$file"; then echo "$file"; fi
  done
}

# An update of the operating system may change other files, and certificates and kubeconfigs are renewed.
list_files() {
  {
    list_overrides
    printf '\''%s\n'\'' /var/lib/kubelet/{config.yaml,instance-config.yaml,kubeadm-flags.env} /etc/kubernetes/*/*.{yaml,json} \
      /etc/kubernetes/pki/{{ca,front-proxy-ca,etcd/ca}.{crt,key},sa.key,sa.pub}
    cat /var/lib/kvorum/installed-files 2> /dev/null ||
      find /etc/kvorum /etc/hosts /etc/haproxy/haproxy.cfg /etc/keepalived/keepalived.conf /etc/containerd/{config.toml,certs.d} \
        /etc/crio/crio.conf.d/50-kubernetes.conf /etc/{sysctl.d/90-kube*-parameters,modules-load.d/kubernetes-modules}.conf -type f 2> /dev/null || true
  } | sort -u | while IFS= read -r path; do
    case $path in
      '\''/etc/kvorum/kubeadm.yaml'\'' | '\''/etc/kvorum/join.yaml'\'' | '\''/etc/kvorum/discovery.conf'\'' | '\''/etc/kvorum/network.yaml'\'' | '\''/etc/kvorum/init.sh'\'' | '\''/etc/kvorum/join.sh'\'' | '\''/etc/kvorum/init.yaml'\'' | '\''/etc/systemd/system/kvorum-init.service'\'' | '\''/etc/systemd/system/kvorum-join.service'\'' | '\''/etc/systemd/system/kvorum-network.service'\'' | /etc/hostname | /etc/cloud/* | /etc/kubernetes/stopped/* | /etc/kubernetes/tmp/*) ;;
      /etc/kubernetes/manifests/*) if [[ ${path##*/} =~ ^(etcd|kube-(apiserver|controller-manager|scheduler))\.yaml$ ]]; then echo "$path"; fi ;;
      *) if [ ! -L "$path" ]; then echo "$path"; fi ;;
    esac
  done
}

describe_host() {
  local service
  list_files | describe_files
  for service in "${services[@]}"; do
    if [ "$(systemctl is-enabled "$service" 2> /dev/null)" = enabled ]; then echo "enabled - $service"; fi
  done
}

# update: records the items on standard input as they are now, and forgets those that are gone.
update() {
  local digest path
  cat > "$record/items"
  describe_host | awk '\''FILENAME != "-" { items[$0]; next } substr($0, length($1 $2) + 3) in items'\'' "$record/items" - > "$record/new"
  while IFS= read -r path; do rm -f "$record/copies$path"; done < <(grep '\''^/'\'' "$record/items")
  while read -r digest _ path; do
    if [[ $digest = size:* || $path != /* || $path = *.key ]]; then continue; fi
    mkdir -p "$record/copies${path%/*}"
    cp -p "$path" "$record/copies$path"
  done < "$record/new"
  {
    echo '\''format 1'\''
    awk '\''FILENAME == ARGV[1] { items[$0]; next } FNR > 1 && !(substr($0, length($1 $2) + 3) in items)'\'' "$record/items" "$record/list" |
      sort -k 3 - "$record/new"
  } > "$record/list.new"
  find "$record" -type f -exec sync {} +
  mv "$record/list.new" "$record/list"
  # kubeadm needs its settings to repair a master, and the API may be down by then.
  if grep -q /manifests/ "$record/new" && kubectl --kubeconfig=/etc/kubernetes/admin.conf --request-timeout=5s --namespace kube-system \
    get configmap kubeadm-config --output '\''jsonpath={.data.ClusterConfiguration}'\'' > "$record/new" 2> /dev/null; then
    mv "$record/new" "$record/ClusterConfiguration.yaml"
  fi
  rm -f "$record/items" "$record/new"
}

mkdir -p "$record"
exec 9< "$record"
flock 9
if [ "${1-}" = start ]; then
  rm -rf "$record/copies" "$record/before"
  echo '\''format 1'\'' > "$record/list"
fi
if [ "$(head -n 1 "$record/list" 2> /dev/null)" != '\''format 1'\'' ]; then echo "$record/list is missing, or has an unknown format" >&2 && exit 1; fi
case ${1-} in
  start) update < <(describe_host | cut -d '\'' '\'' -f 3-) ;;
  add) update < <(printf '\''%s\n'\'' "${@:2}") ;;
  begin)
    # An interrupted change has left its own.
    if [ -e "$record/before" ]; then exit; fi
    describe_host > "$record/before.new"
    sync "$record/before.new"
    mv "$record/before.new" "$record/before"
    ;;
  end)
    if [ ! -e "$record/before" ]; then exit; fi
    items=$(describe_host | sort - "$record/before" | uniq -u | cut -d '\'' '\'' -f 3-)
    if [ -n "$items" ]; then update <<< "$items"; fi
    rm "$record/before"
    ;;
  *) echo '\''usage: record.sh start | add PATH... | begin | end'\'' >&2 && exit 64 ;;
esac
'
  put_text /etc/kubernetes/pki/ca.crt 644 root root '<secret:file:~/.kvorum/prod/pki/ca.crt>'
  put_text /etc/kvorum/pki/ca.crt 644 root root '<secret:file:~/.kvorum/prod/pki/ca.crt>'
  put_text /etc/kvorum/pki/signing/ca.crt 644 root root '<secret:file:~/.kvorum/prod/pki/ca.crt>'
  put_text /etc/kvorum/discovery.conf 600 root root 'apiVersion: v1
kind: Config
clusters:
  - name: prod
    cluster:
      server: https://api.prod.example.org:7445
      certificate-authority-data: <secret:file:~/.kvorum/prod/pki/ca.crt|base64>
users:
  - name: joining
    user:
      token: <secret:file:~/.kvorum/prod/bootstrap-token|line>
contexts:
  - name: prod
    context:
      cluster: prod
      user: joining
current-context: prod
'
  put_text /etc/kvorum/pki/ca.key 600 root root '<secret:file:~/.kvorum/prod/pki/ca.key+file:~/.kvorum/prod/pki/ca.crt>'
  put_text /etc/kvorum/pki/front-proxy-ca.crt 644 root root '<secret:file:~/.kvorum/prod/pki/front-proxy-ca.crt>'
  put_text /etc/kvorum/pki/front-proxy-ca.key 600 root root '<secret:file:~/.kvorum/prod/pki/front-proxy-ca.key+file:~/.kvorum/prod/pki/front-proxy-ca.crt>'
  put_text /etc/kvorum/pki/sa.pub 644 root root '<secret:file:~/.kvorum/prod/pki/sa.pub>'
  put_text /etc/kvorum/pki/sa.key 600 root root '<secret:file:~/.kvorum/prod/pki/sa.key+file:~/.kvorum/prod/pki/sa.pub>'
  put_text /etc/kvorum/pki/etcd/ca.crt 644 root root '<secret:file:~/.kvorum/prod/pki/etcd/ca.crt>'
  put_text /etc/kvorum/pki/etcd/ca.key 600 root root '<secret:file:~/.kvorum/prod/pki/etcd/ca.key+file:~/.kvorum/prod/pki/etcd/ca.crt>'
  put_text /etc/kubernetes/audit/policy.yaml 644 root root 'apiVersion: audit.k8s.io/v1
kind: Policy
omitStages:
  - RequestReceived
rules:
  - level: None
    verbs:
      - get
    nonResourceURLs:
      - /healthz*
      - /livez*
      - /readyz*
      - /version
      - /openapi*
      - /api*
  - level: None
    resources:
      - group: ""
        resources:
          - events
      - group: events.k8s.io
        resources:
          - events
      - group: coordination.k8s.io
        resources:
          - leases
  - level: Metadata
    resources:
      - group: ""
        resources:
          - secrets
          - serviceaccounts/token
      - group: authentication.k8s.io
        resources:
          - tokenreviews
  - level: None
    userGroups:
      - system:nodes
    verbs:
      - get
      - list
      - watch
  - level: None
    users:
      - system:apiserver
      - system:kube-controller-manager
      - system:kube-scheduler
      - system:kube-proxy
      - system:serviceaccount:kube-system:kube-proxy
    verbs:
      - get
      - list
      - watch
  - level: Request
    resources:
      - group: ""
        resources:
          - pods/exec
          - pods/attach
          - pods/portforward
          - pods/proxy
          - services/proxy
          - nodes/proxy
  - level: Request
    verbs:
      - create
      - update
      - patch
      - delete
      - deletecollection
    resources:
      - group: rbac.authorization.k8s.io
      - group: admissionregistration.k8s.io
      - group: certificates.k8s.io
      - group: apiregistration.k8s.io
  - level: Metadata
    userGroups:
      - system:unauthenticated
  - level: Metadata
    verbs:
      - create
      - update
      - patch
      - delete
      - deletecollection
'
  put_text /etc/kubernetes/encryption/config.yaml 600 root root 'apiVersion: apiserver.config.k8s.io/v1
kind: EncryptionConfiguration
resources:
  - resources:
      - secrets
    providers:
      - secretbox:
          keys:
            - name: key1
              secret: <secret:file:~/.kvorum/prod/encryption-key|line>
      - identity: {}
'
  put_text /etc/kubernetes/authentication/config.yaml 644 root root 'apiVersion: apiserver.config.k8s.io/v1
kind: AuthenticationConfiguration
anonymous:
  enabled: true
  conditions:
    - path: /livez
    - path: /readyz
    - path: /healthz
'
  put_text /etc/kubernetes/pod-security/config.yaml 644 root root 'apiVersion: apiserver.config.k8s.io/v1
kind: AdmissionConfiguration
plugins:
  - name: PodSecurity
    configuration:
      apiVersion: pod-security.admission.config.k8s.io/v1
      kind: PodSecurityConfiguration
      defaults:
        enforce: baseline
        warn: baseline
        audit: baseline
      exemptions:
        namespaces:
          - kube-flannel
          - kube-system
'
  put_text /etc/kvorum/token.yaml 600 root root 'apiVersion: kubeadm.k8s.io/v1beta4
kind: InitConfiguration
bootstrapTokens:
  - token: <secret:file:~/.kvorum/prod/bootstrap-token|line>
    ttl: 24h0m0s
    usages:
      - signing
      - authentication
    groups:
      - system:bootstrappers:kubeadm:default-node-token
---
apiVersion: kubeadm.k8s.io/v1beta4
kind: ClusterConfiguration
kubernetesVersion: v1.34.3
'
  put_text /etc/kvorum/token.sh 644 root root '#!/bin/sh
# Makes the bootstrap token of the cluster valid for another day. kubeadm prints the token: it must not reach the journal.
set -eu
KUBECONFIG=/etc/kubernetes/admin.conf
export KUBECONFIG
id=$(sed -n '\''s/^ *- token: "\{0,1\}\([a-z0-9]\{6\}\)\..*/\1/p'\'' /etc/kvorum/token.yaml)
/usr/local/bin/kubeadm token delete "$id" > /dev/null 2>&1 || true
/usr/local/bin/kubeadm token create --config=/etc/kvorum/token.yaml > /dev/null
'
  put_text /etc/profile.d/kubeconfig.sh 644 root root 'if [ "$(id -u)" = 0 ]; then
  export KUBECONFIG='\''/etc/kubernetes/admin.conf'\''
fi
'
  put_text /etc/kvorum/patches/kubeletconfiguration-os+merge.json 644 root root '{
  "failSwapOn": false
}
'
  put_text /etc/kvorum/kubelet-labels 644 root root 'topology.kubernetes.io/zone=ru-central1-d
'
  put_text /etc/kvorum/patches/kubeletconfiguration-hardening+merge.json 644 root root '{
  "serverTLSBootstrap": true,
  "seccompDefault": true
}
'
  put_text /etc/kvorum/restrict-files.sh 644 root root '#!/bin/sh
# Sets the permissions and owners that the CIS Kubernetes Benchmark requires. It runs before each start of the kubelet, because
# kubeadm and packages write these files again.
set -u

for file in /var/lib/kubelet/config.yaml /etc/systemd/system/kubelet.service /usr/lib/systemd/system/kubelet.service \
  /etc/systemd/system/kubelet.service.d/10-kubeadm.conf /usr/lib/systemd/system/kubelet.service.d/10-kubeadm.conf; do
  # A file in a read-only /usr cannot be changed.
  if [ -f "$file" ] && [ -w "$file" ] && [ "$(stat -L -c %a "$file")" != 600 ]; then chmod 600 "$file"; fi
done

etcd_data=${1:-}
[ -n "$etcd_data" ] || exit 0
# On a joining master, the kubelet starts before kubeadm creates the directory.
mkdir -p "$etcd_data"
chmod 700 "$etcd_data"
# With the feature gate RootlessControlPlane, etcd runs as a user of kubeadm, who must remain the owner.
[ "$(stat -L -c %u "$etcd_data")" = 0 ] || exit 0
getent passwd etcd > /dev/null || systemd-sysusers --inline "u etcd - etcd $etcd_data"
chown etcd:etcd "$etcd_data"
'
  put_text /etc/kvorum/installer/private.json 644 root root '{
  "units": [
    "kubelet.service"
  ],
  "directories": [
    "/var/lib/etcd"
  ]
}
'
  put_text /etc/kvorum/approve-kubelets.sh 644 root root '#!/bin/sh
# Approves a request for a kubelet serving certificate if a planned host makes it, for exactly its planned name and address.
# Node objects are not consulted, because a kubelet can change its own. Other requests stay pending, and expire.
set -eu
export LC_ALL=C

kube() { '\''/usr/local/bin/kubectl'\'' --kubeconfig=/etc/kubernetes/admin.conf --cache-dir=/run/kvorum-kubectl --request-timeout=15s "$@"; }

# The unit drops journal lines below this priority, so that runs with nothing to do leave none.
log() { echo "<5>$*"; }

hex() { od -An -v -tx1 | tr -d '\''\n'\''; }

# decode BASE64: prints the bytes of a request as ` 30 82 ...`. It must be a single PEM block, or the signer might read another one.
decode() {
  pem=$(printf %s "$1" | base64 -d | tr '\''\0\n'\'' '\''?|'\'') || return 1
  printf '\''%s\n'\'' "$pem" | grep -Eqx -e '\''-----BEGIN CERTIFICATE REQUEST-----\|([A-Za-z0-9+/=]+\|)+-----END CERTIFICATE REQUEST-----\|'\'' || return 1
  printf %s "$pem" | tr '\''|'\'' '\''\n'\'' | grep -v -e ----- | base64 -d | hex
}

# has_only BYTES OID VALUE: whether the object identifier occurs once, and has this value. Bytes are compared because a name can
# contain commas and line breaks, and so forge the text that openssl prints.
has_only() {
  case $1 in
    *"$2"*"$2"*) return 1 ;;
    *"$2$3"*) return 0 ;;
    *) return 1 ;;
  esac
}

# is_for BYTES HOST ADDRESS: whether the request has the common name and the alternative names of this host, and no others.
# The signer itself rejects other organizations and key usages.
is_for() {
  common_name=$(printf '\'' 13 %02x'\'' $((${#2} + 12)) && printf %s "system:node:$2" | hex)
  # shellcheck disable=SC2046 # the address is split into its four numbers
  alternative_names=$(printf '\'' 04 %02x 30 %02x 82 %02x'\'' $((${#2} + 10)) $((${#2} + 8)) ${#2} && printf %s "$2" | hex &&
    printf '\'' %02x'\'' 0x87 4 $(echo "$3" | tr . '\'' '\''))
  has_only "$1" '\'' 06 03 55 04 03'\'' "$common_name" && has_only "$1" '\'' 06 03 55 1d 11'\'' "$alternative_names"
}

# The requester chooses the name of a request. Unescaped, it could add lines to this list.
template='\''{{range .items}}{{if not .status.conditions}}{{urlquery .metadata.name}} {{urlquery .spec.username}} {{.spec.request}}{{"\n"}}{{end}}{{end}}'\''
# The next run tries again. An API that is down is not a failure of this unit.
pending=$(kube get certificatesigningrequests --field-selector=spec.signerName=kubernetes.io/kubelet-serving "--output=go-template=$template" 2> /dev/null) ||
  { log '\''cannot list the certificate requests'\'' && exit; }
[ -n "$pending" ] || exit 0

# A master that boots from an Ignition config keeps its first list, so the ConfigMap has the hosts that were planned later.
planned=$(kube --namespace=kube-system get configmap kvorum-planned-hosts --ignore-not-found '\''--output=jsonpath={.data.hosts}'\'' 2> /dev/null) ||
  { log '\''cannot read the planned hosts'\'' && exit; }
[ -n "$planned" ] || planned=$(cat /etc/kvorum/planned-hosts)

printf '\''%s\n'\'' "$pending" | while read -r name user request; do
  case $name in -* | *[!a-z0-9-]*) log "$name stays pending: a kubelet would not choose this name" && continue ;; esac
  host=${user#system%3Anode%3A}
  address=$(printf '\''%s\n'\'' "$planned" | awk -v host="$host" '\''$1 "" == host "" { print $2 }'\'')
  if [ "$host" = "$user" ] || [ -z "$address" ]; then
    log "$name stays pending: $host is not a planned node"
  elif ! bytes=$(decode "$request") || ! is_for "$bytes" "$host" "$address"; then
    log "$name stays pending: it is not for exactly $host and $address"
  elif kube certificate approve "$name" > /dev/null 2>&1; then
    log "approved $name for $host"
  else
    log "cannot approve $name for $host"
  fi
done
'
  put_text /etc/kvorum/planned-hosts 644 root root 'master-0 10.10.0.10
master-1 10.10.128.11
master-2 10.10.192.12
worker-0 10.10.0.20
worker-1 10.10.128.21
worker-2 10.10.192.22
'
  put_text /etc/kvorum/renew-certificates.sh 644 root root '#!/bin/bash
# Renews the control-plane certificates of this master from 90 days before they expire. A timer runs it every hour.
# It waits for runbooks, for a master that is renewing, and, except in the last 14 days, for unhealthy masters.
# It can be interrupted at any moment: the next run finishes the renewal.
# shellcheck disable=SC2034,SC2317 # the functions of the runbook use the variables and call `on`
set -euo pipefail
umask 077
export LC_ALL=C KUBECONFIG=/etc/kubernetes/admin.conf PATH=/usr/local/bin:$PATH
export host=master-1 address=10.10.128.11
has_etcd=true
pods='\''etcd kube-apiserver kube-controller-manager kube-scheduler'\''
pki=/etc/kubernetes/pki
lease=kvorum-certificate-renewal
# Longer than systemd lets this script run, so only the lease of a dead holder expires.
lease_seconds=1800
# status.sh reports this file.
status=/var/lib/kvorum/renewal-status
# /etc/kubernetes before the renewal. It has this name until the components have loaded the new certificates.
# The empty files NAME.urgent and NAME.renewed tell the next run how far an interrupted one got.
archive=/var/lib/kvorum/renewal-unfinished.tar
# Exists while manifests may be in /etc/kubernetes/stopped because of this script, and not because of a runbook.
restarting=/var/lib/kvorum/renewal-restarting
finished=/var/lib/kvorum/renewal-finished

files=("$pki"/{apiserver,apiserver-kubelet-client,front-proxy-client}.crt /etc/kubernetes/{admin,controller-manager,scheduler}.conf)
if $has_etcd; then
  files+=("$pki"/apiserver-etcd-client.crt "$pki"/etcd/{server,peer,healthcheck-client}.crt)
  export ETCDCTL_ENDPOINTS=https://$address:2379 ETCDCTL_COMMAND_TIMEOUT=5s ETCDCTL_DIAL_TIMEOUT=2s ETCDCTL_CACERT=$pki/etcd/ca.crt
  export ETCDCTL_CERT=$pki/etcd/healthcheck-client.crt ETCDCTL_KEY=$pki/etcd/healthcheck-client.key
  # A host may have etcdctl only inside the etcd container.
  PATH=$PATH:/var/lib/kvorum/bin:/proc/$(pgrep -o -x etcd || true)/root/usr/local/bin
fi

# --- steps of the runbook renew-certificates

# on HOST: runs the lines on standard input here. The limit leaves time to report a failure before systemd ends the run.
on() { timeout 420 bash -euo pipefail -c "step() { $(cat)"$'\''\n}\nstep'\'' < /dev/null; }

# Another member leads etcd before something stops on a host.
hand_over() {
  # Another member leads from here on: an election would stop all writes.
  other=$(etcdctl member list -w simple | awk -F '\'', '\'' -v name="$host" '\''$2 == "started" && $3 != name && $6 != "true" { print $1; exit }'\'')
  if [ -n "$other" ]; then (etcdctl move-leader "$other" 2>&1 || true) | grep -E '\''transferred|no leader endpoint'\''; fi
}

# Everything on the host works with the new certificates
is_restart_pods() {
  on "$1" << '\''HOST'\''
renewed=$(($(date +%s) - $(stat -c %Y /etc/kubernetes/pki/apiserver.crt)))
for pod in etcd kube-apiserver kube-controller-manager kube-scheduler; do
  pid=$(pgrep -o -f "^$pod ") || { echo "no: $pod does not run" && return; }
  running=$(ps -o etimes= -p "$pid")
  if [ "$running" -gt "$renewed" ]; then echo "no: $pod has not restarted since the renewal" && return; fi
done
echo '\''yes: skipped: its control plane has already restarted'\''
HOST
}

do_restart_pods() {
  on "$1" << '\''HOST'\''
# static_pod_pids POD: prints its processes. An etcd with other data is not the member.
static_pod_pids() {
  local flags='\'''\''
  if [ "$1" = etcd ]; then flags='\''.*--data-dir=/var/lib/etcd( |$)'\''; fi
  pgrep -f "^([^ ]*/)?$1 $flags" || [ $? = 1 ]
}
# stop_static_pods POD...: moves their manifests to /etc/kubernetes/stopped, and waits a minute at most. They stay there if it fails.
stop_static_pods() {
  local pod pid pids running listeners half_seconds open_at=0
  for pod; do
    mkdir -p /etc/kubernetes/stopped
    if [ -e "/etc/kubernetes/manifests/$pod.yaml" ]; then mv "/etc/kubernetes/manifests/$pod.yaml" /etc/kubernetes/stopped/; fi
  done
  for ((half_seconds = 0; half_seconds < 120; half_seconds++)); do
    running='\'''\''
    for pod; do
      pids=$(static_pod_pids "$pod")
      for pid in $pids; do
        running+=" $pod"
        # The kubelet notices within 20 seconds. But if it has not reached an API server since it started, it stops nothing.
        case $half_seconds in 70) kill "$pid" || true ;; 100) kill -KILL "$pid" || true ;; esac
        if [ "$pod" != kube-apiserver ]; then continue; fi
        # An API server that has closed its port may wait a minute for its watches. Its last requests get 6 seconds.
        if ! listeners=$(ss -Hlntp) || [[ $listeners = *'\''"kube-apiserver"'\''* ]]; then open_at=$half_seconds; fi
        if [ $((half_seconds - open_at)) = 12 ]; then kill -KILL "$pid" || true; fi
      done
    done
    if [ -z "$running" ]; then return 0; fi
    sleep 0.5
  done
  echo "still running on $host after 60 seconds and SIGKILL:$running. See: journalctl -u kubelet" >&2
  return 1
}
# require_kubelet_certificate: fails if it has expired. Such a kubelet exits, and would start no stopped Pod again.
require_kubelet_certificate() {
  local pem=/var/lib/kubelet/pki/kubelet-client-current.pem
  if [ -e "$pem" ] && command -v openssl > /dev/null && ! openssl x509 -noout -checkend 0 -in "$pem" > /dev/null; then
    echo "the kubelet certificate of $host has expired, so its control plane could not start again. Run renew-certificates first" >&2
    return 1
  fi
}
# put_back_manifests POD...: lets the kubelet start them, without waiting for it.
put_back_manifests() {
  local pod
  for pod; do
    if [ -e "/etc/kubernetes/stopped/$pod.yaml" ]; then mv "/etc/kubernetes/stopped/$pod.yaml" /etc/kubernetes/manifests/; fi
  done
}
# stop_for_restart POD...: stops them, and puts their manifests back when this shell exits, whatever has failed by then. With
# the API server, it also restarts the controller manager. It stops nothing unless the kubelet can start it again.
stop_for_restart() {
  local also='\'''\'' pod
  for pod; do
    if [ -z "$(static_pod_pids "$pod")" ]; then continue; fi
    require_kubelet_certificate || return
    if ! systemctl is-active --quiet kubelet; then
      echo "the kubelet on $host is not running, so $pod could not start again. See: journalctl -u kubelet" >&2
      return 1
    fi
  done
  # A controller manager can stay the leader while its API server restarts. Its watches may then return so late that it sees no
  # heartbeat, and marks every Node and its Pods as not ready.
  if [[ " $* " = *'\'' kube-apiserver '\''* && " $* " != *'\'' kube-controller-manager '\''* ]] &&
    [[ -e /etc/kubernetes/manifests/kube-controller-manager.yaml || -e /etc/kubernetes/stopped/kube-controller-manager.yaml ]]; then
    also=kube-controller-manager
  fi
  restarting_pods+=("$@" ${also:+"$also"})
  trap '\''put_back_manifests "${restarting_pods[@]}"'\'' EXIT
  stop_static_pods "$@" ${also:+"$also"}
  put_back_manifests ${also:+"$also"}
}
# start_static_pods POD...: starts them in this order, and waits two minutes at most for the process of each.
start_static_pods() {
  local pod half_seconds
  for pod; do
    put_back_manifests "$pod"
    for ((half_seconds = 0; half_seconds < 240; half_seconds++)); do
      if [ -n "$(static_pod_pids "$pod")" ]; then continue 2; fi
      # Restarting the kubelet resets the back-off of a Pod that has exited several times.
      if [ "$half_seconds" = 60 ]; then systemctl restart kubelet; fi
      sleep 0.5
    done
    echo "$pod has not started on $host within 120 seconds. See: journalctl -u kubelet" >&2
    return 1
  done
}
# The API server goes before the etcd that it uses, and comes after it: the kubelet may be waiting for its answer, and would start nothing.
stop_for_restart kube-apiserver kube-controller-manager kube-scheduler
stop_for_restart etcd
start_static_pods etcd kube-apiserver kube-controller-manager kube-scheduler
# status.sh reports an automatic renewal that is postponed or has failed.
rm -f /var/lib/kvorum/renewal-status
HOST
}

# --- this master

report() { echo "$*" | tee "$status"; }
postpone() { report postponed "$*" && exit 0; }
fail() { report failed "$*" && exit 1; }
kube() { kubectl --request-timeout=10s --namespace=kube-system "$@"; }
is_ready() { curl --silent --fail --output /dev/null --max-time 5 --cacert "$pki/ca.crt" "https://$1:6443/readyz"; }

wait_until_ready() {
  for _ in {1..60}; do
    if is_ready "$address"; then return; fi
    sleep 2
  done
  return 1
}

certificate_in() {
  case $1 in
    *.conf) sed -n '\''s/^ *client-certificate-data: //p'\'' "$1" | base64 -d ;;
    *) cat "$1" ;;
  esac
}

# expires_within DAYS. A file that cannot be read has no date: status.sh reports it.
expires_within() {
  local file
  for file in "${files[@]}"; do
    case $(certificate_in "$file" | openssl x509 -noout -checkend $(($1 * 86400))) in *'\''will expire'\''*) return 0 ;; esac
  done
  return 1
}

put_manifests_back() {
  local pod
  [ -e "$restarting" ] || return 0
  for pod in $pods; do
    if [ -e "/etc/kubernetes/stopped/$pod.yaml" ]; then mv -n "/etc/kubernetes/stopped/$pod.yaml" /etc/kubernetes/manifests/; fi
  done
  sync
  rm "$restarting"
}

renew() {
  local file output
  if [ ! -e "$archive" ]; then
    tar -cf "$archive.part" -C / etc/kubernetes
    sync
    mv "$archive.part" "$archive"
  fi
  # A power cut may have left a file empty, and kubeadm renews only what it can read.
  for file in "${files[@]}"; do
    [ -s "$file" ] || tar -xf "$archive" -C / "${file#/}" || fail "$file is missing or empty"
  done
  output=$(timeout 180 kubeadm certs renew all 2>&1) || fail "kubeadm certs renew: $(tail -n 2 <<< "$output" | tr '\''\n'\'' '\'' '\'')"
  echo "$output"
  sync
  touch "$archive.renewed"
}

restart() {
  local verdict
  [[ $(is_restart_pods "$host") != yes* ]] || return 0
  # Without a quorum there is no leadership to move.
  if $has_etcd; then hand_over || true; fi
  touch "$restarting"
  sync
  do_restart_pods "$host" || true
  put_manifests_back
  verdict=$(is_restart_pods "$host")
  [[ $verdict = yes* ]] || fail "${verdict#no: }"
}

# --- the other masters

# take_lease: prints who has it instead, and fails if the API does not say. The resource version makes one of two claims fail.
take_lease() {
  local found version holder renewed verb=create
  found=$(kube get lease "$lease" --ignore-not-found --output '\''jsonpath={.metadata.resourceVersion}|{.spec.holderIdentity}|{.spec.renewTime}'\'') || return
  IFS='\''|'\'' read -r version holder renewed <<< "$found"
  if [ -n "$holder" ] && [ "$holder" != "$host" ] && (($(date +%s) < $(date +%s --date "${renewed:-@0}") + lease_seconds)); then
    echo "$holder" && return
  fi
  [ -z "$version" ] || verb=replace
  kube "$verb" --validate=false --filename - > /dev/null << END
apiVersion: coordination.k8s.io/v1
kind: Lease
metadata: {name: $lease, resourceVersion: "$version"}
spec: {holderIdentity: "$host", leaseDurationSeconds: $lease_seconds, renewTime: "$(date -u +%FT%T.000000Z)"}
END
}

release_lease() {
  local mine="{\"op\": \"test\", \"path\": \"/spec/holderIdentity\", \"value\": \"$host\"}"
  kube patch lease "$lease" --type json --patch "[$mine, {\"op\": \"remove\", \"path\": \"/spec/holderIdentity\"}]" > /dev/null 2>&1 || true
}

# Prints why this master cannot be spared. The cluster lists the masters, because a machine config may be older than they are.
find_unhealthy() {
  local list name other state peer clients learner
  list=$(kube get nodes --selector node-role.kubernetes.io/control-plane \
    --output '\''jsonpath={range .items[*]}{.metadata.name} {.status.addresses[?(@.type=="InternalIP")].address}{"\n"}{end}'\'') ||
    { echo '\''the API does not respond'\'' && return; }
  while read -r name other _; do
    [ -z "$name" ] || [ "$name" = "$host" ] || is_ready "$other" || { echo "the API server of $name is not ready" && return; }
  done <<< "$list"
  list=$(kube get pods --selector tier=control-plane \
    --output '\''jsonpath={range .items[*]}{.metadata.name} {.spec.nodeName} {.status.conditions[?(@.type=="Ready")].status}{"\n"}{end}'\'') ||
    { echo '\''the API does not respond'\'' && return; }
  while read -r name other state; do
    [ -z "$name" ] || [ "$other" = "$host" ] || [ "$state" = True ] || { echo "the Pod $name is not ready" && return; }
  done <<< "$list"
  $has_etcd || return 0
  list=$(etcdctl member list -w simple) || { echo '\''the etcd members cannot be listed'\'' && return; }
  while IFS='\''|'\'' read -r _ _ name peer clients learner; do
    if [ "$name" = "$host" ] || [ "$learner" = true ]; then continue; fi
    if [ -z "$clients" ] || ! ETCDCTL_ENDPOINTS=$clients etcdctl get kvorum > /dev/null; then
      echo "the etcd member at $peer does not respond" && return
    fi
  done <<< "${list//, /|}"
}

wait_for_turn() {
  local holder reason
  # After a lost race, only the next attempt finds the winner. That goes for the race after the pause, too.
  if holder=$(take_lease || { sleep 5 && { take_lease || take_lease; }; }); then
    [ -z "$holder" ] || postpone "$holder is renewing its certificates"
  elif ! $is_urgent; then
    postpone '\''the API does not respond'\''
  fi
  ! $is_urgent || return 0
  reason=$(find_unhealthy)
  [ -z "$reason" ] || { release_lease && postpone "$reason"; }
}

# --- the run

command -v openssl > /dev/null || fail '\''openssl is not installed'\''
if [ ! -e "$archive" ]; then
  rm -f "$archive".*
  expires_within 90 || { rm -f "$status" && exit 0; }
  # Otherwise the control plane would restart every hour.
  [ -z "$(find "$finished" -mtime -1 2> /dev/null)" ] || fail '\''a renewed certificate expires within 90 days, too'\''
fi

exec 9>> /run/kvorum.lock
flock --nonblock 9 || postpone "another operation has the lock: $(cat /run/kvorum.lock)"
echo "$$ $HOSTNAME kvorum-renew-certificates.service" > /run/kvorum.lock
trap put_manifests_back EXIT
if [ -e "$restarting" ]; then
  put_manifests_back
  wait_until_ready || true
fi
# A runbook may have stopped a component on purpose.
for pod in $pods; do
  [ -e "/etc/kubernetes/manifests/$pod.yaml" ] || postpone "/etc/kubernetes/manifests/$pod.yaml is missing"
done
systemctl is-active --quiet kubelet || postpone '\''the kubelet is not running'\''

is_urgent=false
if expires_within 14; then is_urgent=true; fi
# The components may still use the old certificates, whose dates are no longer in the files.
if [ -e "$archive.urgent" ]; then is_urgent=true; fi
wait_for_turn
if $is_urgent; then touch "$archive.urgent"; fi

has_expired=false
if expires_within 0; then has_expired=true; fi
# kubeadm writes a key and its certificate separately, so an interrupted renewal starts again.
[ -e "$archive.renewed" ] || renew
# The kubelet waits longer and longer for a Pod that keeps failing, until it is restarted.
if $has_expired; then systemctl restart kubelet; fi
restart
mv "$archive" "/var/lib/kvorum/kubernetes-$(date +%s).tar"
rm -f "$archive".* "$status"
touch "$finished"

# The next master starts only once this one works. If it does not, the lease expires, and status.sh reports the API server.
wait_until_ready || { echo '\''the certificates are renewed, but the API server is not ready'\'' && exit 0; }
release_lease
echo '\''the certificates are renewed'\''
'
  put_text /etc/kvorum/patches/kubeletconfiguration-client-ca+merge.json 644 root root '{
  "authentication": {
    "x509": {
      "clientCAFile": "/etc/kvorum/pki/signing/ca.crt"
    }
  }
}
'
  put_text /etc/kvorum/kubeadm.yaml 644 root root 'apiVersion: kubeadm.k8s.io/v1beta4
kind: JoinConfiguration
discovery:
  file:
    kubeConfigPath: /etc/kvorum/discovery.conf
nodeRegistration:
  name: master-1
  criSocket: unix:///var/run/containerd/containerd.sock
  kubeletExtraArgs:
    - name: node-ip
      value: 10.10.128.11
    - name: node-labels
      value: topology.kubernetes.io/zone=ru-central1-d
controlPlane:
  localAPIEndpoint:
    advertiseAddress: 10.10.128.11
    bindPort: 6443
patches:
  directory: /etc/kvorum/patches
'
  put_text /etc/kvorum/join.sh 644 root root '#!/bin/sh
# Makes the host master-1 a member of the cluster prod.
#
# A unit of systemd runs it until it succeeds, and never again after that. Data of etcd are never removed here: this may be the
# last host that has them.
set -eu
umask 022
PATH=/usr/local/bin:$PATH
export PATH

# ready URL: whether the API server there is ready, and one of this cluster.
ready() {
  curl --silent --fail --output /dev/null --max-time 5 --cacert /etc/kubernetes/pki/ca.crt "$1/readyz"
}

# run_kubeadm COMMAND CONFIG [OPTION...]
run_kubeadm() {
  command=$1
  config=$2
  shift 2
  kubeadm "$command" --config="$config" --ignore-preflight-errors="$known" "$@"
  # An etcd without data must not start a new cluster.
  echo '\''[{"op": "add", "path": "/spec/containers/0/command/-", "value": "--initial-cluster-state=existing"}]'\'' > /etc/kvorum/patches/etcd-existing+json.json
  # The host works without a record, too.
  [ ! -e /etc/kvorum/record.sh ] || bash /etc/kvorum/record.sh start || true
  touch /var/lib/kvorum/member
  sync
  # It contains the bootstrap token. A runbook that joins this host again brings a new one.
  rm -f /etc/kvorum/discovery.conf
}

ready https://api.prod.example.org:7445 || echo '\''waiting for https://api.prod.example.org:7445'\''
until ready https://api.prod.example.org:7445; do sleep 2; done

# has_earlier_node: whether the cluster still counts an earlier machine of this name among its masters.
has_earlier_node() {
  [ ! -e /var/lib/kvorum/begun-join ] || return 1
  kubectl --kubeconfig=/etc/kvorum/discovery.conf --request-timeout=10s get node master-1 --ignore-not-found --output=jsonpath='\''{.metadata.labels}'\'' | grep -q node-role.kubernetes.io/control-plane
}

! has_earlier_node || echo '\''waiting until the cluster has no node master-1 any more: replace-master removes the node of the previous machine'\''
while has_earlier_node; do sleep 5; done

mkdir -p /var/lib/kvorum
known=FileAvailable--etc-kubernetes-pki-ca.crt
if [ -e /var/lib/kvorum/begun-join ]; then
  echo '\''an earlier attempt did not finish: resuming it'\''
  systemctl stop kubelet.service
  # A power cut may have left any of them empty. kubeadm makes them again, from the cluster'\''s CAs.
  find /etc/kubernetes -maxdepth 1 -name '\''*.conf'\'' -delete
  find /etc/kubernetes/pki -type f ! -path /etc/kubernetes/pki/ca.crt -delete
  rm -rf /var/lib/kubelet/pki
  known=$known,Port-6443,Port-10257,Port-10259,Port-2379,Port-2380,Port-10250,FileAvailable--etc-kubernetes-manifests-kube-apiserver.yaml,FileAvailable--etc-kubernetes-manifests-kube-controller-manager.yaml,FileAvailable--etc-kubernetes-manifests-kube-scheduler.yaml,FileAvailable--etc-kubernetes-manifests-etcd.yaml,DirAvailable--var-lib-etcd
elif [ -e /var/lib/etcd/member ]; then
  echo '\''there is etcd data in /var/lib/etcd from an earlier installation of this host. See BOOT.md'\'' >&2
  exit 1
fi
cp -R /etc/kvorum/pki/. /etc/kubernetes/pki/
# This patch is for a member that has data. The first one could not start with it.
[ -d /var/lib/etcd/member/wal ] || rm -f /etc/kvorum/patches/etcd-existing+json.json
# One CoreDNS Pod waits for a second node. Otherwise both would start on the first one, and stay there.
echo '\''{"spec":{"template":{"spec":{"topologySpreadConstraints":[{"topologyKey":"kubernetes.io/hostname","maxSkew":1,"minDomains":2,"whenUnsatisfiable":"DoNotSchedule","nodeTaintsPolicy":"Honor","labelSelector":{"matchLabels":{"k8s-app":"kube-dns"}},"matchLabelKeys":["pod-template-hash"]}]}}}}'\'' > /etc/kvorum/patches/corednsdeployment-spread.json
touch /var/lib/kvorum/begun-join
sync

run_kubeadm join /etc/kvorum/kubeadm.yaml
'
  put_sudo_rules
  put_text /etc/systemd/system/var-lib-etcd.mount 644 root root '[Unit]
Description=/var/lib/etcd
Before=local-fs.target

[Mount]
What=/dev/disk/by-partlabel/etcd
Where=/var/lib/etcd
Type=xfs

[Install]
WantedBy=local-fs.target
'
  put_text /etc/systemd/system/kubelet.service 600 root root '[Unit]
Description=The Kubernetes node agent
Wants=network-online.target
After=network-online.target
StartLimitIntervalSec=0
ConditionPathExists=/var/lib/kubelet/config.yaml

[Service]
EnvironmentFile=-/var/lib/kubelet/kubeadm-flags.env
EnvironmentFile=-/etc/default/kubelet
ExecStart=/usr/local/bin/kubelet \
  --bootstrap-kubeconfig=/etc/kubernetes/bootstrap-kubelet.conf \
  --kubeconfig=/etc/kubernetes/kubelet.conf \
  --config=/var/lib/kubelet/config.yaml \
  $KUBELET_KUBEADM_ARGS \
  $KUBELET_EXTRA_ARGS
Restart=always
RestartSec=10

[Install]
WantedBy=multi-user.target
'
  put_text /etc/systemd/system/kubelet.service.d/10-etcd.conf 644 root root '[Unit]
RequiresMountsFor=/var/lib/etcd
'
  put_text /etc/systemd/system/kubelet.service.d/30-restrict-files.conf 644 root root '[Service]
ExecStartPre=-/bin/sh /etc/kvorum/restrict-files.sh /var/lib/etcd
'
  put_text /etc/systemd/system/haproxy.service.d/10-always.conf 644 root root '[Unit]
Before=kubelet.service
StartLimitIntervalSec=0

[Service]
Restart=always
RestartSec=500ms
'
  put_text /etc/systemd/system/containerd.service.d/50-kubernetes.conf 644 root root '[Service]
ExecStartPre=rm \
  -f \
  /etc/cni/net.d/10-containerd-net.conflist \
  /etc/cni/net.d/10-crio-bridge.conf \
  /etc/cni/net.d/10-crio-bridge.conflist \
  /etc/cni/net.d/11-crio-ipv4-bridge.conflist \
  /etc/cni/net.d/87-podman-bridge.conflist \
  /etc/cni/net.d/100-crio-bridge.conf \
  /etc/cni/net.d/100-crio-bridge.conflist
ExecStartPre=/etc/kvorum/containerd/select-config.sh
ExecStartPre=-/bin/bash /etc/kvorum/raise-limits.sh containerd.service
'
  put_text /etc/systemd/system/kvorum-token.service 644 root root '[Unit]
Description=Make the bootstrap token valid for another day
ConditionPathExists=/etc/kubernetes/admin.conf

[Service]
Type=oneshot
ExecStart=/bin/sh /etc/kvorum/token.sh
Restart=on-failure
RestartSec=30
'
  put_text /etc/systemd/system/kvorum-approve-kubelets.service 644 root root '[Unit]
Description=Approve the serving certificates of planned kubelets
ConditionPathExists=/etc/kubernetes/admin.conf

[Service]
Type=oneshot
ExecStart=/bin/sh /etc/kvorum/approve-kubelets.sh
LogLevelMax=notice
'
  put_text /etc/systemd/system/kvorum-approve-kubelets.timer 644 root root '[Unit]
Description=Look for certificate requests of kubelets

[Timer]
OnCalendar=*-*-* *:*:00/20
AccuracySec=10

[Install]
WantedBy=timers.target
'
  put_text /etc/systemd/system/kvorum-renew-certificates.service 644 root root '[Unit]
Description=Renew the control-plane certificates if they expire within 90 days
After=kubelet.service
ConditionPathExists=/var/lib/kvorum/member

[Service]
Type=oneshot
ExecStart=/bin/bash /etc/kvorum/renew-certificates.sh
Restart=on-abnormal
RestartSec=10
TimeoutStartSec=1200
'
  put_text /etc/systemd/system/kvorum-renew-certificates.timer 644 root root '[Unit]
Description=Check the control-plane certificates every hour

[Timer]
OnCalendar=hourly
OnBootSec=30s
RandomizedDelaySec=1min

[Install]
WantedBy=timers.target
'
  put_text /etc/systemd/system/kvorum-join.service 644 root root '[Unit]
Description=Join the Kubernetes cluster
Wants=network-online.target containerd.service
After=network-online.target containerd.service haproxy.service time-sync.target
StartLimitIntervalSec=0
ConditionPathExists=!/var/lib/kvorum/member

[Service]
Type=oneshot
RemainAfterExit=yes
ExecStart=/bin/sh /etc/kvorum/join.sh
Restart=on-failure
RestartSec=15

[Install]
WantedBy=multi-user.target
'
}

fail() {
  echo "$*" >&2
  exit 1
}

# take_lock PATH OWNER [SECONDS_TO_WAIT]: locks a file, or a FOLDER/, for as long as any process has descriptor 9 open.
# Returns 1 if it is locked already, and 2 if it cannot be opened. Hosts also run it in `sh -c`, so it has no single quotes.
take_lock() {
  case $1 in */) exec 9< "$1" ;; *) exec 9>> "$1" ;; esac || return 2
  if command -v flock > /dev/null; then
    if [ -n "${3-}" ]; then flock -w "$3" 9; else flock -n 9; fi || return 1
  else
    perl -MFcntl=:flock -e "flock(STDIN, LOCK_EX | LOCK_NB) or exit 1" <&9 || return 1
  fi
  [ -d "$1" ] || echo "$2" > "$1" || true
}
# Requests to the cluster must not use the proxy of a host's login, and kubeadm would copy it into static Pods.
ignore_login_proxy() {
  export -n {http,https,ftp,all,no}_proxy {HTTP,HTTPS,FTP,ALL,NO}_PROXY
}
# finish_packages: completes an installation that was interrupted while dpkg unpacked. apt neither unpacks a package again, nor
# adds a missing dependency while it is asked for other packages. The script must define `run_apt`.
finish_packages() {
  local damaged folder
  mapfile -t damaged < <(dpkg-query --show --showformat '${db:Status-Eflag} ${binary:Package}\n' | sed -n 's/^reinstreq //p')
  if [ ${#damaged[@]} != 0 ]; then
    folder=$(mktemp -d)
    (
      trap 'rm -r "$folder"' EXIT
      cd "$folder" && run_apt download "${damaged[@]}" && dpkg --unpack ./*.deb
    ) || return
  fi
  run_apt install --no-install-recommends --no-remove --fix-broken
}

# time_out SECONDS REASON
time_out() { fail "timed out after $1 s, and --wait allows more: $2"; }

warn() { is_staging || echo "warning: $*" >&2; }

# matches ITEM PATTERN...
matches() {
  local pattern
  for pattern in "${@:2}"; do
    # shellcheck disable=SC2053 # it is a pattern
    [[ $1 != $pattern ]] || return 0
  done
  return 1
}
is_selected() { matches "$1" "${only[@]:-*}" && ! matches "$1" "${skip[@]}"; }

# claim PATH [COMMAND...]: records that the program has this file or link, and tells whether this run handles it.
claim() {
  paths+=("$1")
  [ "$mode" = diff ] || keep_original "$@"
  is_selected "$1"
}

# print_item ITEM: a caller sets `entry` if the item's name does not tell its entry.
print_item() {
  local owner=${1#unit }
  $shows_entries || { echo "$1" && return; }
  if [[ $1 =~ ^/etc/systemd/system/([^/]+)\.d/[^/]+$ || $1 =~ ^/etc/systemd/system/([^/]+)$ ]]; then owner=${BASH_REMATCH[1]}; fi
  printf '%s\t%s\n' "$1" "${entry:-$owner}"
}

# record_change PATH: in the mode `diff` it prints the path, and fails so that the caller leaves the path alone.
record_change() {
  if [ "$mode" = diff ]; then print_item "$1" && return 1; fi
  mkdir -p "$(dirname "$1")" "${PENDING%/*}" || fail "cannot create the directory of $1"
  echo "$1" >> "$PENDING" || fail "cannot write to $PENDING"
}

# has_attributes PATH MODE USER GROUP: an owner is a name or a number.
has_attributes() {
  local permissions user uid group gid
  read -r permissions user uid group gid < <(stat -c '%a %U %u %G %g' "$1")
  [[ $permissions = "$2" && ($3 = "$user" || $3 = "$uid") && ($4 = "$group" || $4 = "$gid") ]]
}

# replace PATH MODE USER GROUP: moves the staged file into place in one step.
replace() {
  if [ -f "$1" ]; then (umask 077 && mkdir -p "$REPLACED${1%/*}" && cp -a "$1" "$REPLACED$1"); fi
  chown "$3:$4" "$1.kvorum-new"
  chmod "$2" "$1.kvorum-new"
  sync "$1.kvorum-new"
  mv -T "$1.kvorum-new" "$1"
}

squeeze() { tr -d "[:space:]\"'"; }

# put_bytes PATH MODE USER GROUP COMMAND...: the file gets what the command prints.
put_bytes() {
  if is_staging; then stage_put_bytes "$@"; return; fi
  claim "$1" "${@:5}" || return 0
  if [ -f "$1" ] && "${@:5}" | cmp -s - "$1" && has_attributes "$@"; then return; fi
  if [ -f "$1" ] && matches "$1" "${loose[@]}" && [ "$("${@:5}" | squeeze)" = "$(squeeze < "$1")" ]; then return; fi
  record_change "$1" || return 0
  rm -f "$1.kvorum-new"
  (umask 077 && "${@:5}" > "$1.kvorum-new")
  replace "$@"
}

# put_text PATH MODE USER GROUP TEXT. printf is a builtin, so the text is in no process's arguments.
put_text() { put_bytes "${@:1:4}" printf '%s' "$5"; }

decode() { printf '%s' "$1" | base64 --decode; }

# put_base64 PATH MODE USER GROUP BASE64
put_base64() { put_bytes "${@:1:4}" decode "$5"; }

# put_directory PATH MODE USER GROUP
put_directory() {
  is_selected "$1" || return 0
  if [ -d "$1" ] && has_attributes "$1/." "${@:2}"; then return; fi
  record_change "$1" || return 0
  mkdir -p "$1"
  chown "$3:$4" "$1"
  chmod "0$2" "$1"
}

# put_link PATH TARGET
put_link() {
  claim "$1" || return 0
  [ "$(readlink "$1" || true)" != "$2" ] || return 0
  record_change "$1" || return 0
  ln -sfT -- "$2" "$1"
}

# put_hosts LINES: the other lines of /etc/hosts stay. cloud-init may rewrite that file from its template at every boot.
put_hosts() {
  local file others entry=/etc/hosts
  for file in /etc/hosts /etc/cloud/templates/hosts.debian.tmpl; do
    [ -e "$file" ] || continue
    others=$(sed '/ # kvorum$/d' "$file")
    put_text "$file" 644 root root "$others"$'\n'"${1//$'\n'/ # kvorum$'\n'}"
  done
}

fetch() { curl --fail --silent --show-error --location --globoff --connect-timeout 30 --speed-time 60 --retry 3 "$@"; }

has_digest() { [ -f "$1" ] && [ "$("${2%%-*}sum" < "$1")" = "${2#*-}  -" ]; }

# put_download PATH MODE USER GROUP ARCHITECTURE URL DIGEST [ENTRY]: DIGEST is like sha256-HEX, or `published` for the one in URL.sha256.
put_download() {
  local path=$1 architecture=$5 url=$6 digest=$7 entry=${8:-}
  [[ $architecture = any || $architecture = "$(dpkg --print-architecture)" ]] || return 0
  claim "$path" || return 0
  if [ "$digest" = published ]; then
    # The URL is recorded in a file of its own, so `diff` notices another version without the network.
    if [ "$mode" = diff ]; then [ -f "$path" ] || print_item "$path" && return; fi
    digest=$(fetch "$url.sha256") || fail "cannot download the checksum $url.sha256"
    [[ $digest =~ ^([0-9a-f]{64})([[:space:]]|$) ]] || fail "$url.sha256 does not contain a SHA-256 checksum"
    digest=sha256-${BASH_REMATCH[1]}
  fi
  if has_digest "$path" "$digest" && has_attributes "$@"; then return; fi
  record_change "$path" || return 0
  (umask 077 && fetch --output "$path.kvorum-new" "$url") || fail "cannot download $url"
  if ! has_digest "$path.kvorum-new" "$digest"; then
    rm "$path.kvorum-new"
    fail "$url does not have the checksum $digest"
  fi
  replace "$@"
}

record_installed_files() {
  mkdir -p "${INSTALLED%/*}"
  printf '%s\n' "${paths[@]}" > "$INSTALLED.new"
  mv "$INSTALLED.new" "$INSTALLED"
}

has_package() { [ "$(dpkg-query --show --showformat '${db:Status-Status}' "$1" 2> /dev/null)" = installed ]; }

# run_apt ARGUMENT...: waits while another process, such as the daily update, holds one of apt's locks. apt's own option for that
# covers neither its package lists nor its archives.
run_apt() {
  local start deadline=$((SECONDS + apt_lock_seconds))
  while true; do
    start=$(wc -c < "$APT_LOG")
    # Without --force-confold, dpkg asks about a config file that is already there, and fails.
    if apt-get --quiet --yes -o Dpkg::Options::=--force-confold "$@" >> "$APT_LOG" 2>&1; then return; fi
    if [[ $(tail -c "+$((start + 1))" "$APT_LOG") != *'Could not get lock'* ]]; then
      fail "apt-get failed: $(tail -n 5 "$APT_LOG")"
    elif ((SECONDS >= deadline)); then
      time_out "$apt_lock_seconds" "apt is still locked: $(grep 'Could not get lock' "$APT_LOG" | tail -n 1)"
    fi
    sleep 2
  done
}

install_packages() {
  local name missing=()
  for name in "${packages[@]}"; do
    if is_selected "package $name" && ! has_package "$name"; then missing+=("$name"); fi
  done
  [ ${#missing[@]} != 0 ] || return 0
  if [ "$mode" = diff ]; then
    for name in "${missing[@]}"; do entry=/etc/kvorum/installer/packages/$name print_item "package $name"; done
    return
  fi
  echo "installing ${missing[*]}"
  # An interrupted run leaves packages half configured, and apt does nothing before this command has run.
  dpkg --force-confold --configure --pending > "$APT_LOG" 2>&1 || true
  run_apt update
  [ -z "$(dpkg --audit)" ] || finish_packages >> "$APT_LOG"
  run_apt install --no-install-recommends --no-remove "${missing[@]}"
}

# has_changed PATTERN: whether a pending path begins with the extended regular expression.
has_changed() { grep -qE "^($1)" "$PENDING" 2> /dev/null; }

# changed_files PATTERN: the pending paths that match, without those that were removed.
changed_files() {
  local file
  while read -r file; do [ ! -e "$file" ] || echo "$file"; done < <(grep "$1" "$PENDING" | sort -u)
}

load_kernel_settings() {
  local file
  while read -r file; do xargs --no-run-if-empty modprobe --all < "$file"; done < <(changed_files '^/etc/modules-load\.d/.*\.conf$')
  while read -r file; do
    save_system_parameters "$file"
    sysctl --quiet --load="$file"
  done < <(changed_files '^/etc/sysctl\.d/.*\.conf$')
  restore_system_parameters
}

# is_running UNIT: a one-shot service, and a unit whose condition is not met, count as running.
is_running() {
  local state
  state=" $(systemctl show --property UnitFileState,ActiveState,Type,ConditionResult,ConditionTimestampMonotonic "$1" | tr '\n' ' ')"
  [[ $state =~ \ UnitFileState=(enabled|static|alias|indirect|generated)\  ]] || return 1
  [[ ! $state =~ \ ActiveState=(inactive|failed)\  ]] && return
  [[ $state = *' Type=oneshot '* && $state != *' ActiveState=failed '* ]] && return
  [[ $state = *' ConditionResult=no '* && $state != *' ConditionTimestampMonotonic=0 '* ]]
}

list_unfinished() {
  local item unit
  if [ -e "$PENDING" ]; then
    while IFS= read -r item; do ! is_selected "$item" || print_item "$item"; done < "$PENDING"
  fi
  for unit in "${enabled_units[@]}"; do
    if is_selected "unit $unit" && { ! is_running "$unit" || [ -n "$(new_archives "$unit")" ]; }; then print_item "unit $unit"; fi
  done
  for unit in "${disabled_units[@]}"; do
    if is_selected "unit $unit" && [ "$(systemctl is-enabled "$unit" 2> /dev/null)" = enabled ]; then print_item "unit $unit"; fi
  done
}

# start_unit ACTION UNIT
start_unit() {
  systemctl reset-failed "$2" 2> /dev/null || true
  systemctl "$1" "$2" || fail "$2 does not start: $(journalctl --unit "$2" --lines 5 --output cat --no-pager)"
}

start_units() {
  local unit name action
  for unit in "${disabled_units[@]}"; do ! is_selected "unit $unit" || systemctl disable --quiet --now "$unit"; done
  for unit in "${enabled_units[@]}"; do
    ! matches "unit $unit" "${skip[@]}" || continue
    name=${unit%.*}
    # apt starts a service with its packaged settings, so `start` alone would not load ours.
    if [[ $unit = *.mount ]]; then
      # A restart would take the disk away from the services that use it.
      is_selected "unit $unit" || continue
      action=start
    elif [ -n "${archives[$unit]:-}" ]; then
      # A restart would also restart the services that need the images.
      is_selected "unit $unit" || continue
      load_archives "$unit"
      action=start
    elif has_changed "/etc/systemd/system/$unit"; then
      action=restart
    elif matches "$unit" containerd.service crio.service && has_changed /usr/local/share/ca-certificates/; then
      # A runtime reads the system's CAs only once. Its containers keep running.
      action=restart
    elif has_changed "/etc/(kvorum/)?$name/|/etc/systemd/${name#systemd-}\.conf"; then
      action=reload-or-restart
    elif is_selected "unit $unit"; then
      action=start
    else
      continue
    fi
    [ "$(systemctl is-enabled "$unit")" != masked ] || systemctl unmask --quiet "$unit"
    systemctl enable --quiet "$unit"
    start_unit "$action" "$unit"
  done
}

# A Kubernetes host keeps a record of what was delivered to it. It gets the changes of this run, however the run ends.
keep_record() {
  [ -e /var/lib/kvorum/delivered/list ] && bash /etc/kvorum/record.sh begin || return 0
  trap 'ignore_login_proxy; bash /etc/kvorum/record.sh end' EXIT
}

read_state() {
  choose_grants
  read_origins
  read_grants
  migrate_state
}

parse_arguments() {
  local option usage='usage: bash -s diff | install [--only=PATTERN] [--skip=PATTERN] [--loose=PATTERN] [--entries] [--wait=SECONDS]'
  mode=${1:-}
  [[ $mode = diff || $mode = install ]] || fail "$usage"
  for option in "${@:2}"; do
    case $option in
      --entries) shows_entries=true ;;
      --only=*) only+=("${option#*=}") ;;
      --skip=*) skip+=("${option#*=}") ;;
      --loose=*) loose+=("${option#*=}") ;;
      --wait=*) apt_lock_seconds=${option#*=} installer_lock_seconds=${option#*=} ;;
      *) fail "$usage" ;;
    esac
  done
  [[ $apt_lock_seconds =~ ^[1-9][0-9]{0,8}$ ]] || fail "--wait needs a whole number of seconds, not $apt_lock_seconds"
}

main() {
  parse_arguments "$@"
  if [ "$mode" = install ]; then
    # The installer of an interrupted run may still be running.
    take_lock /run/kvorum-install.lock $$ "$installer_lock_seconds" || time_out "$installer_lock_seconds" 'another installer is still running'
    keep_record
  fi
  choose_alternatives
  read_state
  protect_login
  # apt needs the program's certificates and proxy, and must not use a former proxy.
  put_mirror_access
  retire_old_files /etc/apt/apt.conf.d/000kvorum-proxy
  if [ "$mode" = install ] && has_changed /usr/local/share/ca-certificates/ && has_package ca-certificates; then
    update-ca-certificates > /dev/null
  fi
  set_up_host
  install_packages
  warn_about_former_packages
  warn_about_former_modules
  warn_about_former_parameters
  put_files
  warn_about_former_hostname
  warn_about_missing_podman
  retire_old_files
  # The login may need a group until its new sudo rule is there.
  revoke_grants "${!wanted_groups[@]}"
  [ "$mode" = install ] || { list_unfinished; list_stopped_quadlets; unpin_old_images; return; }
  record_installed_files
  if [ -e "$PENDING" ]; then
    # The reload would drop the stop commands of a renamed unit.
    stop_former_quadlets
    systemctl daemon-reload
    retire_services
    load_kernel_settings
    if has_changed /usr/local/share/ca-certificates/; then update-ca-certificates > /dev/null; fi
    if has_changed '/etc/hostname$'; then hostname --file /etc/hostname; fi
  fi
  start_units
  start_quadlets
  unpin_old_images
  if [ -e "$PENDING" ]; then echo "$(sort -u "$PENDING" | wc -l) files changed"; fi
  rm -f "$PENDING"
}

# Nothing runs unless the whole script has arrived, and no command can read the rest of it.
main "$@" < /dev/null
