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
