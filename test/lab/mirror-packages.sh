#!/bin/sh
# Makes the current folder an apt repository. This machine's apt downloads from the source that debootstrap chose for ROOT.
# usage: mirror-packages.sh ROOT PACKAGE...
set -eu
root=$1
shift
state=$PWD/state
mkdir -p partial "$state/lists/partial" "$state/parts"
cat > "$state/apt.conf" << CONFIG
Dir::Etc::parts "$state/parts";
Dir::Etc::sourcelist "$root/etc/apt/sources.list";
Dir::Etc::sourceparts "-";
Dir::Etc::trustedparts "$root/etc/apt/trusted.gpg.d";
Dir::State::lists "$state/lists";
Dir::State::status "$root/var/lib/dpkg/status";
Dir::State::extended_states "$state/extended";
Dir::Cache "$state";
Dir::Cache::archives "$PWD";
APT::Install-Recommends "true";
APT::Sandbox::User "root";
Debug::NoLocking "true";
CONFIG
export APT_CONFIG="$state/apt.conf"
apt-get update --error-on=any
apt-get install --yes --download-only --reinstall "$@"
unset APT_CONFIG
rm -r partial "$state"

apt-ftparchive packages . > Packages
release=$(apt-ftparchive release .)
echo "$release" > Release
