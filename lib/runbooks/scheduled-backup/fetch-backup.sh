tool=@tool@ label=@label@ destination=@destination@ secret=@secret@ cluster=@cluster@ addresses=@addresses@
environment=${0%.sh}.env identity='' owner='' copy=latest parent='' action=fetch

while [ $# -gt 0 ]; do
  case $1:${2+value} in
    --identity:value) identity=$2 && shift ;;
    --owner:value) owner=$2 && shift ;;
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
if [[ -n $identity && $identity != - && ! -r $identity ]]; then reject "$(tell 'The key file %s cannot be read' "$(show_path "$identity")")"; fi

# run_tool ARGUMENT...: runs rclone or restic with the variables of the backup's Secret.
run_tool() (
  # shellcheck disable=SC1090 # generated next to this script
  if [ -e "$environment" ]; then source "$(dirname "$environment")/${environment##*/}"; fi
  TZ=UTC exec "$tool" "$@"
)
# read_storage list|fetch: lists the copies, or downloads $copy to $work. A lost cluster may have left a lock, and the credentials may be read-only.
read_storage() {
  case $tool/$1 in
    rclone/list) run_tool lsf --recursive --files-only -- "$destination/$label" | parse_rclone_files complete ;;
    rclone/fetch) run_tool copy --exclude='/owner_*' --exclude=/complete -- "$destination/$label/$copy" "$work" ;;
    restic/list) run_tool --no-cache --no-lock snapshots --compact --tag=etcd-backup | parse_restic_snapshots "$label" ;;
    restic/fetch) run_tool --no-cache --no-lock restore --target="$work" -- "$copy" ;;
  esac && return
  if [ -e "$environment" ]; then fail "$(tell '%s could not read the copy. Its settings are in %s' "$tool" "$environment")"; fi
  fail "$(tell '%s could not read the copy. Export the variables of the Secret %s, and run this command again' "$tool" "$secret")"
}
print_table() { { echo TIME OWNER MASTER COPY && cat; } | awk 'NF { printf "%-16s  %-44s  %-15s  %s\n", $1, $2, $3, $4 }'; }
sha256() { if command -v sha256sum > /dev/null; then sha256sum "$@"; else shasum -a 256 "$@"; fi; }
reject_copy() { fail "$(tell 'The copy %s is missing, incomplete or damaged. Find another one with --list, and fetch it with --copy' "$copy")"; }

# download: fetches, verifies and decrypts $copy. The snapshot is then $folder/$name.
download() {
  local snapshot file
  rm -rf "${work:?}"/*
  with_progress 'the download' read_storage fetch >&2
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
  # Deckhouse's archive has no list of checksums.
  if [ "$name" != snapshot.db ]; then gzip -t "$folder/$name" || reject_copy; fi
}
downloaded_identity() { identity_in gzip -cdf -- "$folder/$name"; }

# choose: sets copy, copy_owner and master.
choose() {
  local fitting unowned owned
  fitting=$(fitting_copies "$owner" "$cluster" "$cluster_identity" "$addresses" <<< "$copies")
  if [ -n "$cluster_identity" ] && unowned=$(grep ' unknown ' <<< "$fitting") && owned=$(grep -v ' unknown ' <<< "$fitting"); then
    # Only its data shows whether this cluster made the newer copy, after a revert, or a neighbor that is not updated yet.
    copy=${unowned##* } fitting=$owned
    tell 'The copy %s has no owner, and is newer. It is used if it has the data of this cluster.' "$copy" >&2
    if [ "$(download && downloaded_identity)" = "$cluster_identity" ]; then fitting=$unowned; fi
  fi
  if [ -z "$fitting" ]; then
    newest_copies <<< "$copies" | print_table >&2
    fail "$(tell 'The storage has no complete copy of %s. If one of these owners is the right cluster, pass it with --owner' "${owner:-$cluster${cluster_identity:+/$cluster_identity}}")"
  elif [[ $fitting = *$'\n'* ]]; then
    print_table <<< "$fitting" >&2
    fail "$(tell 'The copies of several clusters fit. Choose one with --owner')"
  fi
  read -r _ copy_owner master copy <<< "$fitting"
}

# Reports what the list could not settle about the chosen copy.
check_choice() {
  if [ "$copy_owner" = unknown ]; then
    if [[ -z $owner && -n $cluster_identity ]] && is_other_identity "$(downloaded_identity)"; then
      fail "$(tell 'The copy %s is of another cluster. Find another one with --list, and fetch it with --copy' "$copy")"
    fi
    tell 'The copy has no owner, because kvorum 0.4.0 or earlier made it.'
    if grep -q '^- ' <<< "$copies"; then tell 'warning: some copies have no time in their names, and may be newer. See --list'; fi
  elif [[ -z $owner && -n $addresses && " - $addresses " != *" $master "* ]]; then
    tell 'warning: the copy was made on %s, which is not a master in the program. If that is a clone of the cluster, see --list' "$master"
  fi
}

if [[ $action = list || $copy = latest ]]; then copies=$(read_storage list); fi
if [ "$action" = list ]; then
  print_table <<< "$copies"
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

if [ "$copy" = latest ]; then
  choose
  download
  check_choice >&2
else
  download
fi
if [ "$name" = snapshot.db ]; then
  tell 'The backup was made at %s.' "$(sed -E 's/.*"time":"(....)(..)(..)T(..)(..)(..)Z".*/\1-\2-\3 \4:\5:\6 UTC/' "$folder/manifest.json")" >&2
fi

result=$(mktemp -d "$parent/$label-XXXXXX")
mv "$folder"/* "$result/"
tell 'The snapshot contains all data of the cluster. Delete its folder after the restore.' >&2
printf '%s\n' "$result/$name"
