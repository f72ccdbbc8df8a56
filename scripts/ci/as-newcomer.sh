#!/usr/bin/env bash
# Runs a command in a copy of this checkout as a newcomer would: without root or the shared data, in a folder with a space
# in its name, and with only Node, npm, git and Debian's required packages on the PATH. Run it as root, after npm ci.
#
#   scripts/ci/as-newcomer.sh npm test     KVORUM_NODE names another node binary
set -euo pipefail
if [ $# = 0 ] || [ "$EUID" != 0 ]; then
  echo 'usage, as root: scripts/ci/as-newcomer.sh COMMAND...' >&2
  exit 64
fi
# The copy is a private tmpfs, which disappears with the run: deleting so many files from a disk is slow.
[ "$1" = --unshared ] || exec unshare --mount "$0" --unshared "$@"
shift
cd "$(dirname "$0")/../.."
source scripts/ci/environment.sh
umask 022

# Jest's transform cache depends on the path, so all runs use the same one. commands.cjs has it too.
work=/var/cache/kvorum-newcomer
copy="$work/my clone"
mkdir -p "$work"
mount -t tmpfs -o mode=755 newcomer "$work"
mkdir -p "$work/bin" "$work/home"

git clone --quiet --no-hardlinks --no-checkout . "$copy"
git -C "$copy" read-tree HEAD
# The gate also tests what is not committed yet.
git ls-files -z --cached --others --exclude-standard |
  tar --create --ignore-failed-read --null --files-from - | tar --extract --directory "$copy"
cp -a node_modules build "$copy"

dpkg-query --show --showformat '${binary:Package} ${Priority} ${Essential}\n' |
  awk '$2 == "required" || $3 == "yes" { print $1 }' | xargs dpkg --listfiles git |
  sed -nE 's,^(/usr)?/bin/,/bin/,p' | sort -u | xargs ln -s -t "$work/bin"
ln -s mawk "$work/bin/awk"
# Node and npm may be in root's home folder, which other users cannot read.
cp -L "${KVORUM_NODE:-$(command -v node)}" "$work/bin/node"
cp -r "$(dirname "$(realpath "$(command -v npm)")")/.." "$work/npm"
for name in npm npx; do ln -s "../npm/bin/$name-cli.js" "$work/bin/$name"; done

chown -hR 65534:65534 "$work"
cd "$copy"
exec setpriv --reuid 65534 --regid 65534 --clear-groups \
  env -i HOME="$work/home" PATH="$work/bin" CI=true ${KVORUM_SEED:+"KVORUM_SEED=$KVORUM_SEED"} "$@"
