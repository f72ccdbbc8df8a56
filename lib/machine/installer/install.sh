#!/bin/bash
# @title@
#
# Run it as root on the host, from standard input, so that its secrets are never in an argument or a temporary file:
#
#   bash -s diff                  lists what differs, and changes nothing
#   bash -s install [UNIT...]     installs everything, but neither enables nor starts the given units
#
# It can be interrupted and run again. It restarts only the services whose files have changed.
set -euo pipefail
umask 022
export PATH=/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin LC_ALL=C DEBIAN_FRONTEND=noninteractive

# The paths whose services have not been restarted yet. It is a file, so that the next run finishes an interrupted one.
readonly PENDING=/var/lib/kvorum/changed-files

# @config@

fail() {
  echo "$*" >&2
  exit 1
}

# record_change PATH: in the mode `diff` it prints the path, and fails so that the caller leaves the path alone.
record_change() {
  if [ "$mode" = diff ]; then echo "$1" && return 1; fi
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
  chown "$3:$4" "$1.kvorum-new"
  chmod "$2" "$1.kvorum-new"
  sync "$1.kvorum-new"
  mv -T "$1.kvorum-new" "$1"
}

# put_bytes PATH MODE USER GROUP COMMAND...: the file gets what the command prints.
put_bytes() {
  if [ -f "$1" ] && "${@:5}" | cmp -s - "$1" && has_attributes "$@"; then return; fi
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
  if [ -d "$1" ] && has_attributes "$1/." "${@:2}"; then return; fi
  record_change "$1" || return 0
  mkdir -p "$1"
  chown "$3:$4" "$1"
  chmod "0$2" "$1"
}

# put_link PATH TARGET
put_link() {
  [ "$(readlink "$1" || true)" != "$2" ] || return 0
  record_change "$1" || return 0
  ln -sfT -- "$2" "$1"
}

# put_hosts LINES: the other lines of /etc/hosts stay. cloud-init may rewrite that file from its template at every boot.
put_hosts() {
  local file others
  for file in /etc/hosts /etc/cloud/templates/hosts.debian.tmpl; do
    [ -e "$file" ] || continue
    others=$(sed '/ # kvorum$/d' "$file")
    put_text "$file" 644 root root "$others"$'\n'"${1//$'\n'/ # kvorum$'\n'}"
  done
}

fetch() { curl --fail --silent --show-error --location --globoff --connect-timeout 30 --speed-time 60 --retry 3 "$@"; }

has_digest() { [ -f "$1" ] && [ "$("${2%%-*}sum" < "$1")" = "${2#*-}  -" ]; }

# put_download PATH MODE USER GROUP ARCHITECTURE URL DIGEST: DIGEST is like sha256-HEX, or `published` for the one in URL.sha256.
put_download() {
  local path=$1 architecture=$5 url=$6 digest=$7
  [[ $architecture = any || $architecture = "$(dpkg --print-architecture)" ]] || return 0
  if [ "$digest" = published ]; then
    # The URL is recorded in a file of its own, so `diff` notices another version without the network.
    if [ "$mode" = diff ]; then [ -f "$path" ] || echo "$path" && return; fi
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

install_packages() {
  local name missing=() log=/var/log/kvorum-apt.log
  for name in "${packages[@]}"; do
    [ "$(dpkg-query --show --showformat '${db:Status-Status}' "$name" 2> /dev/null)" = installed ] || missing+=("$name")
  done
  [ ${#missing[@]} != 0 ] || return 0
  if [ "$mode" = diff ]; then printf 'package %s\n' "${missing[@]}" && return; fi
  echo "installing ${missing[*]}"
  # Without --force-confold, dpkg asks about a config file that is already there, and fails.
  local apt=(apt-get --quiet --yes -o DPkg::Lock::Timeout=600 -o Dpkg::Options::=--force-confold)
  {
    # An interrupted run leaves packages half configured. The next command reports whatever this one cannot repair.
    dpkg --force-confold --configure --pending || true
    "${apt[@]}" update && "${apt[@]}" install --no-install-recommends --no-remove "${missing[@]}"
  } > "$log" 2>&1 || fail "apt-get failed: $(tail -n 5 "$log")"
}

# has_changed PATTERN: whether a pending path begins with the extended regular expression.
has_changed() { grep -qE "^($1)" "$PENDING" 2> /dev/null; }

load_kernel_settings() {
  local file
  while read -r file; do xargs --no-run-if-empty modprobe --all < "$file"; done < <(grep '^/etc/modules-load\.d/.*\.conf$' "$PENDING" | sort -u)
  while read -r file; do sysctl --quiet --load="$file"; done < <(grep '^/etc/sysctl\.d/.*\.conf$' "$PENDING" | sort -u)
}

# start_units HELD...
start_units() {
  local unit name
  for unit in "${disabled_units[@]}"; do systemctl disable --quiet --now "$unit"; done
  for unit in "${enabled_units[@]}"; do
    [[ " $* " != *" $unit "* ]] || continue
    systemctl enable --quiet "$unit"
    name=${unit%.*}
    # apt starts a service with its packaged settings, so `start` alone would not load ours.
    if has_changed "/etc/systemd/system/$unit|/etc/(kvorum/)?$name/|/etc/systemd/${name#systemd-}\.conf"; then
      systemctl restart "$unit" || fail "$unit does not start: $(journalctl --unit "$unit" --lines 5 --output cat --no-pager)"
    else
      systemctl start "$unit"
    fi
  done
}

main() {
  mode=${1:-}
  [[ $mode = diff || $mode = install ]] || fail 'usage: bash -s diff | install [UNIT...]'
  if [ "$mode" = install ]; then
    # The installer of an interrupted run may still be at work.
    exec 9> /run/kvorum-install.lock
    flock --timeout 900 9 || fail 'another installer is still running'
  fi
  # A mirror may need these certificates.
  put_certificates
  if [ "$mode" = install ] && has_changed /usr/local/share/ca-certificates/; then update-ca-certificates > /dev/null; fi
  install_packages
  put_files
  [ "$mode" = install ] || return 0
  if [ -e "$PENDING" ]; then
    systemctl daemon-reload
    load_kernel_settings
    if has_changed '/etc/hostname$'; then hostname --file /etc/hostname; fi
  fi
  start_units "${@:2}"
  if [ -e "$PENDING" ]; then echo "$(sort -u "$PENDING" | wc -l) files written"; fi
  rm -f "$PENDING"
}

# Nothing runs unless the whole script has arrived, and no command can read the rest of it.
main "$@" < /dev/null
