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
# A copy of an earlier release has its time only in its manifest, if somebody has named its Job. "latest" repeats another copy.
add_missing_times() {
  local time rest
  while read -r time rest; do
    if [[ $time = - && ${rest##* } != latest ]]; then
      time=$(run_tool cat -- "$destination/$label/${rest##* }/manifest.json" 2> /dev/null < /dev/null | sed -n 's/.*"time":"\([0-9TZ]*\)".*/\1/p') || true
    fi
    echo "${time:--} $rest"
  done | sort
}
# read_storage list|fetch: lists the copies, or downloads $copy to $work. A lost cluster may have left a lock, and the credentials may be read-only.
read_storage() {
  case $tool/$1 in
    rclone/list) run_tool lsf --recursive --files-only -- "$destination/$label" | parse_rclone_files complete | add_missing_times ;;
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

# download: fetches $copy. After `unpack`, the snapshot is $folder/$name.
download() {
  rm -rf "${work:?}"/*
  with_progress 'the download' read_storage fetch >&2
  stored=$(find "$work" -type f \( -name 'snapshot.db*' -o -name 'etcd-backup.tar.gz*' \))
  folder=${stored%/*} name=$(basename "$stored" .age)
}

# unpack: verifies and decrypts the download.
unpack() (
  [ -f "$stored" ] || reject_copy
  if [[ $name = snapshot.db* ]]; then
    (cd "$folder" && grep -q " ${stored##*/}\$" SHA256SUMS && sha256 -c SHA256SUMS > /dev/null) || reject_copy
  fi
  for file in "$folder"/*.age; do
    if [ ! -e "$file" ]; then continue; fi
    [ -n "$identity" ] || reject "$(tell 'The copy is encrypted. Pass the file with the private age key: --identity FILE')"
    age --decrypt --identity "$identity" --output "${file%.age}" "$file" || fail "$(tell 'The copy cannot be decrypted with the key in %s' "$identity")"
    rm -f "$file" "$folder/SHA256SUMS"
  done
  # Deckhouse's archive has no list of checksums.
  if [ "$name" != snapshot.db ]; then gzip -t "$folder/$name" || reject_copy; fi
)

# stop_with_list MESSAGE: shows the copies on stdin, and fails.
stop_with_list() {
  print_table >&2
  fail "$1"
}

# fetch_without_owner TIME: fetches this cluster's newest copy among those after TIME that have no owner. Only the data shows whose they are.
fetch_without_owner() {
  local candidates found tries=0 most=10
  candidates=$(awk -v after="$1" '$2 == "unknown" && $1 > after { if ($1 != "-") list = $4 " " list; else if ($4 == "latest") last = $4 }
    END { print list ? list : last }' <<< "$copies")
  for copy in $candidates; do
    if [ $((++tries)) -gt "$most" ]; then
      stop_with_list "$(tell 'None of the newest %s copies without an owner is usable. Choose with --owner, or with --list and --copy' "$most")" <<< "$fitting"
    fi
    download
    # A copy that needs a key may be a neighbor's. But if there are no others, the operator has forgotten --identity.
    unpack || case $?/$1 in 2/) exit 2 ;; *) continue ;; esac
    found=$(identity_in gzip -cdf -- "$folder/$name")
    if [[ $found = "$cluster_identity" || -z $found$1 ]]; then return 0; fi
    tell 'The copy %s is of another cluster.' "$copy"
  done
  return 1
}

describe_missing_owner() {
  tell 'The copy has no owner, because kvorum 0.4.0 or earlier made it.'
  if [ -n "$(awk '$1 == "-" && $4 != "latest"' <<< "$copies")" ]; then tell 'warning: some copies have no time in their names, and may be newer. See --list'; fi
}

fetch_newest() {
  local fitting owned copy_owner master
  fitting=$(fitting_copies "$owner" "$cluster" "$cluster_identity" "$addresses" <<< "$copies")
  if [[ -z $owner && -n $cluster_identity ]]; then
    owned=$(grep -v ' unknown ' <<< "$fitting") || true
    if fetch_without_owner "$(tail -n 1 <<< "$owned" | cut -d ' ' -f 1)"; then describe_missing_owner && return; fi
    fitting=$owned
  fi
  if [ -z "$fitting" ]; then
    stop_with_list "$(tell 'The storage has no complete copy of %s. If one of these owners is the right cluster, pass it with --owner' \
      "${owner:-$cluster${cluster_identity:+/$cluster_identity}}")" <<< "$(newest_copies <<< "$copies")"
  elif [[ $fitting = *$'\n'* ]]; then
    stop_with_list "$(tell 'The copies of several clusters fit. Choose one with --owner')" <<< "$fitting"
  fi
  read -r _ copy_owner master copy <<< "$fitting"
  download
  unpack
  if [ "$copy_owner" = unknown ]; then
    describe_missing_owner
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
  fetch_newest >&2
else
  download
  unpack
fi
if [ "$name" = snapshot.db ]; then
  tell 'The backup was made at %s.' "$(sed -E 's/.*"time":"(....)(..)(..)T(..)(..)(..)Z".*/\1-\2-\3 \4:\5:\6 UTC/' "$folder/manifest.json")" >&2
fi

result=$(mktemp -d "$parent/$label-XXXXXX")
mv "$folder"/* "$result/"
tell 'The snapshot contains all data of the cluster. Delete its folder after the restore.' >&2
printf '%s\n' "$result/$name"
