tool=@tool@ label=@label@ destination=@destination@ secret=@secret@
environment=${0%.sh}.env identity='' copy=latest parent='' action=fetch

while [ $# -gt 0 ]; do
  case $1:${2+value} in
    --identity:value) identity=$2 && shift ;;
    --copy:value) copy=${2%/} && shift ;;
    --to:value) parent=$2 && shift ;;
    --lang:value) language=$2 && shift ;;
    --list:*) action=list ;;
    --own-environment:*) environment='' ;;
    *) reject "$(tell '%s is not an option, or needs a value. See --help' "$1")" ;;
  esac
  shift
done

require() { command -v "$1" > /dev/null || fail "$(tell '%s is not installed on this machine. Install it, and run this command again' "$1")"; }
require "$tool"
if [ -n "$identity" ]; then require age; fi

# run_tool ARGUMENT...: runs rclone or restic with the variables of the backup's Secret.
run_tool() (
  # shellcheck disable=SC1090 # generated next to this script
  if [ -e "$environment" ]; then source "$(dirname "$environment")/${environment##*/}"; fi
  exec "$tool" "$@"
)
# read_storage: lists the copies, or downloads one to $work. A lost cluster may have left a lock, and the credentials may be read-only.
read_storage() {
  case $tool/$action in
    rclone/list) run_tool lsd -- "$destination/$label" ;;
    rclone/fetch) run_tool copy -- "$destination/$label/$copy" "$work" >&2 ;;
    restic/list) run_tool --no-cache --no-lock snapshots --tag=etcd-backup --host="$label" ;;
    restic/fetch) run_tool --no-cache --no-lock restore --tag=etcd-backup --host="$label" --target="$work" -- "$copy" >&2 ;;
  esac && return
  if [ -e "$environment" ]; then fail "$(tell '%s could not read the copy. Its settings are in %s' "$tool" "$environment")"; fi
  fail "$(tell '%s could not read the copy. Export the variables of the Secret %s, and run this command again' "$tool" "$secret")"
}
if [ "$action" = list ]; then
  read_storage
  exit
fi

if [ -z "$parent" ]; then
  claim_if_free
  parent=$HOME/.kvorum/fetched/$local_name
fi
if [[ $parent != /* ]]; then parent=$PWD/$parent; fi
mkdir -p "$parent"
work=$(mktemp -d "$parent/.incomplete-XXXXXX")
trap 'rm -rf "$work"' EXIT
with_progress 'the download' read_storage >&2

reject_copy() { fail "$(tell 'The copy %s is missing, incomplete or damaged. Find another one with --list, and fetch it with --copy' "$copy")"; }
sha256() { if command -v sha256sum > /dev/null; then sha256sum "$@"; else shasum -a 256 "$@"; fi; }

snapshot=$(find "$work" -type f \( -name 'snapshot.db*' -o -name 'etcd-backup.tar.gz*' \))
[ -f "$snapshot" ] || reject_copy
folder=${snapshot%/*} name=${snapshot##*/}
if [[ $name = snapshot.db* ]]; then
  (cd "$folder" && grep -q " $name\$" SHA256SUMS && sha256 -c SHA256SUMS > /dev/null) || reject_copy
fi
for file in "$folder"/*.age; do
  if [ ! -e "$file" ]; then continue; fi
  [ -n "$identity" ] || reject "$(tell 'The copy is encrypted. Pass the file with the private age key: --identity FILE')"
  age --decrypt --identity "$identity" --output "${file%.age}" "$file" || fail "$(tell 'The copy cannot be decrypted with the key in %s' "$identity")"
  rm -f "$file" "$folder/SHA256SUMS"
done
name=${name%.age}
if [ "$name" = snapshot.db ]; then
  tell 'The backup was made at %s.' "$(sed -E 's/.*"time":"(....)(..)(..)T(..)(..)(..)Z".*/\1-\2-\3 \4:\5:\6 UTC/' "$folder/manifest.json")" >&2
else
  # Deckhouse's archive has no list of checksums.
  gzip -t "$folder/$name" || reject_copy
fi

result=$(mktemp -d "$parent/$label-XXXXXX")
mv "$folder"/* "$result/"
tell 'The snapshot contains all data of the cluster. Delete its folder after the restore.' >&2
printf '%s\n' "$result/$name"
