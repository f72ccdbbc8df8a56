#!/bin/bash
# @title@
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

# @originals@
# @former_settings@
# @images@
# @quadlets@
# @migrate_state@
# @config@

# @prelude@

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
  retire_old_files @apt_proxy@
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
