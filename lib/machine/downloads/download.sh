#!/bin/bash
# Downloads and verifies what the lists in /etc/kvorum/downloads name. With --retry, it tries until it succeeds.
#
# Each line of a list is: KIND ARCHITECTURE TARGET URL CHECKSUM
#
#   KIND       binary; archive, a .tar.gz that is unpacked into TARGET; or extension, an image for systemd-sysext
#   CHECKSUM   a SHA-256, or the URL of a published checksum file
#
# A line is downloaded again only if it has changed or one of its files is missing, so binaries from an upgrade stay in place.
set -euo pipefail
shopt -s nullglob inherit_errexit
umask 022

readonly LISTS=/etc/kvorum/downloads RECORDS=/var/lib/kvorum/downloads

# @fail@

fetch() { curl --fail --silent --show-error --location --globoff --connect-timeout 30 --speed-time 60 --retry 3 "$@"; }

# published_checksum URL NAME: the file has either a bare checksum, or lines in the format of sha256sum.
published_checksum() {
  local text digest name
  text=$(fetch "$1") || fail "cannot download the checksum $1"
  while read -r digest name; do
    name=${name#\*}
    if [[ $digest =~ ^[0-9a-f]{64}$ && (-z $name || ${name##*/} = "$2") ]]; then echo "$digest" && return; fi
  done <<< "${text//$'\r'/}"
  fail "$1 does not contain a SHA-256 checksum for $2"
}

# is_installed RECORD LINE: a record has the line of the list, and then the paths that it installed.
is_installed() {
  local lines path
  [ -f "$1" ] || return 1
  mapfile -t lines < "$1"
  [ "${lines[0]:-}" = "$2" ] || return 1
  for path in "${lines[@]:1}"; do [ -e "$path" ] || return 1; done
}

# install_line KIND TARGET URL CHECKSUM: prints the installed paths. Files are renamed into place, so a running binary can be replaced.
install_line() {
  local kind=$1 target=$2 url=$3 digest=$4 directory=${2%/*} stage path
  [ "$kind" != archive ] || directory=$target
  [[ $digest != *://* ]] || digest=$(published_checksum "$digest" "${url##*/}")
  stage=$directory/.kvorum-download
  rm -rf "$stage"
  mkdir -p "$stage/files"
  fetch --output "$stage/download" "$url" || fail "cannot download $url"
  if [ "$(sha256sum < "$stage/download")" != "$digest  -" ]; then
    rm -r "$stage"
    fail "$url does not have the checksum $digest"
  fi
  if [ "$kind" = archive ]; then
    tar --extract --gzip --no-same-owner --file "$stage/download" --directory "$stage/files"
  else
    [ "$kind" != binary ] || chmod 755 "$stage/download"
    mv "$stage/download" "$stage/files/${target##*/}"
  fi
  sync --file-system "$stage"
  while IFS= read -r -d '' path; do
    mkdir -p "$(dirname "$directory/$path")"
    mv -fT "$stage/files/$path" "$directory/$path"
    echo "$directory/$path"
  done < <(find "$stage/files" ! -type d -printf '%P\0')
  rm -r "$stage"
}

is_merged() { [ -e "/usr/lib/extension-release.d/extension-release.$1" ]; }

# The proxy and the CAs that the machine config sets for Ignition.
use_ignition_settings() {
  local name certificates=("$LISTS"/ca-*.pem)
  for name in http_proxy https_proxy no_proxy; do
    [ ! -f "$LISTS/$name" ] || export "$name=$(< "$LISTS/$name")"
  done
  [ ${#certificates[@]} != 0 ] || return 0
  export CURL_CA_BUNDLE=$RECORDS/ca-bundle.pem
  for name in /etc/ssl/certs/ca-certificates.crt /etc/pki/tls/certs/ca-bundle.crt "${certificates[@]}"; do
    [ ! -f "$name" ] || { cat "$name" && echo; }
  done > "$CURL_CA_BUNDLE"
}

download_all() {
  local list line kind architecture target url checksum record paths name extensions=() must_merge=no own=amd64
  [ "$(uname -m)" != aarch64 ] || own=arm64
  mkdir -p "$RECORDS"
  use_ignition_settings
  for list in "$LISTS"/*.list; do
    while IFS= read -r line; do
      read -r kind architecture target url checksum <<< "$line"
      [[ $architecture = any || $architecture = "$own" ]] || continue
      record=$RECORDS/${list##*/}${target//\//-}
      if ! is_installed "$record" "$line"; then
        echo "downloading $target"
        paths=$(install_line "$kind" "$target" "$url" "$checksum" < /dev/null)
        (umask 077 && printf '%s\n' "$line" "$paths" > "$record")
        [ "$kind" != extension ] || must_merge=yes
      fi
      [ "$kind" = extension ] || continue
      name=${target##*/}
      mkdir -p /etc/extensions
      ln -sfT "$target" "/etc/extensions/$name"
      extensions+=("${name%.raw}")
      is_merged "${name%.raw}" || must_merge=yes
    done < "$list"
  done
  [ "$must_merge" = yes ] || return 0
  # Flatcar advises against `systemd-sysext refresh`: its own units are bound to this one.
  systemctl restart systemd-sysext.service
  systemctl daemon-reload
  # systemd-sysext skips an extension that was built for another system, and still succeeds.
  for name in "${extensions[@]}"; do is_merged "$name" || fail "the extension $name is not merged: see journalctl -u systemd-sysext"; done
}

if [ "${1:-}" = --retry ]; then
  # A unit that fails would let the units after it start without their binaries.
  until bash "$0"; do sleep 10; done
else
  download_all
fi
