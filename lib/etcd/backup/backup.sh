# shellcheck shell=sh
# Helper functions, and then one function for each container of a backup or a restore drill.

# served: revision and keys of the restored store, once a real etcd serves it.
served() {
  # The certificates are for the network of the host; without it the store is served as plain http.
  set -- --silent --fail --cacert "$PKI/ca.crt" --cert "$PKI/healthcheck-client.crt" --key "$PKI/healthcheck-client.key"
  tries=0
  until curl "$@" --max-time 5 --data '{}' --output "$WORK/served.json" "$RESTORED/v3/maintenance/status"; do
    tries=$((tries + 1))
    [ "$tries" -lt 120 ] || fail "the restored store does not answer"
    sleep 1
  done
  curl "$@" --show-error --max-time 60 --output "$WORK/restored.json" \
    --data '{"key":"AA==","range_end":"AA==","count_only":true}' "$RESTORED/v3/kv/range" ||
    fail "the restored store cannot be read"
  revision=$(number revision "$WORK/restored.json")
  keys=$(number count "$WORK/restored.json")
  if [ -z "$revision" ] || [ "${keys:-0}" -eq 0 ]; then fail "the restored store is empty"; fi
}

# room FOLDER KIB PERCENT: KIB more must leave PERCENT of the disk free.
room() {
  df -Pk "$1" | awk -v need="$2" -v percent="$3" 'NR == 2 { exit !($4 - need >= $2 * percent / 100) }' ||
    fail "$2 KiB more in $1 would leave less than $3 % of the disk free"
}

# known_form MANIFEST: whether this version of the script can read the backup.
known_form() {
  ! grep -q '"version":' "$1" || grep -q '"version":@version@,' "$1"
}

# backups: the finished ones, the oldest first. Whatever else is in the folder is not ours.
backups() {
  for folder in "$BACKUPS"/etcd-[0-9]*Z; do
    if [ -f "$folder/manifest.json" ] && known_form "$folder/manifest.json"; then echo "$folder"; fi
  done | sort
}

# Gives the API server's files the names that a member's have, and chooses the member for the whole run.
connect() {
  cp "$CLIENT_CA" "$PKI/ca.crt"
  cp "$CLIENT_CERTIFICATE" "$PKI/healthcheck-client.crt"
  cp "$CLIENT_KEY" "$PKI/healthcheck-client.key"
  for member in $MEMBERS; do
    # A member without a leader may be far behind the others.
    if ask "$member" /v3/maintenance/status '{}' "$PKI/status.json" 10 && [ -n "$(number leader "$PKI/status.json")" ]; then
      echo "$member" > "$PKI/member"
      exit 0
    fi
  done
  fail "none of these members answers and has a leader: $MEMBERS"
}

use_chosen_member() {
  read -r ENDPOINT < "$PKI/member"
}

# etcd's image has no shell that could give etcdctl the chosen member. A snapshot that is cut off lacks its hash, and is not restored.
save() {
  curl --globoff --silent --show-error --fail --cacert "$PKI/ca.crt" --cert "$PKI/healthcheck-client.crt" \
    --key "$PKI/healthcheck-client.key" --data '{}' "$ENDPOINT/v3/maintenance/snapshot" |
    awk -F '"' '{ for (i = 2; i < NF; i += 2) if ($i == "blob") print $(i + 2) }' | base64 -d > "$WORK/snapshot.db"
  [ -s "$WORK/snapshot.db" ] || fail "$ENDPOINT has not sent a snapshot"
}

prepare() {
  mkdir -p "$WORK/out" "$WORK/tmp"
  # What a run has left that was ended in the middle. A younger one may still be at work. `prune` reports what cannot be removed.
  find "$BACKUPS" -maxdepth 1 -name '.incomplete-*' -mmin +1440 -exec rm -rf {} + || true
  live /v3/maintenance/status '{}' "$WORK/status.json"
  live /v3/cluster/member/list '{}' "$WORK/members.json"
  bytes=$(number dbSize "$WORK/status.json")
  [ -n "$bytes" ] || fail "$ENDPOINT does not say how large its database is: $(cat "$WORK/status.json")"
  kib=$((bytes / 1024 + 1))
  room "$BACKUPS" "$kib" "$MIN_FREE"
  # The snapshot, the restored store with its log, and a copy.
  room "$WORK" $((3 * kib + 262144)) 0
}

verify() {
  bytes=$(wc -c < "$WORK/snapshot.db")
  # Pages of the database, and the hash behind them. A file without it was not saved by etcd.
  [ $((bytes % 512)) -eq 32 ] || fail "the snapshot has no hash: $bytes bytes"
  served
  before=$(number revision "$WORK/status.json")
  [ "$revision" -ge "$before" ] || fail "the snapshot is older than this run: revision $revision, the member was at $before"
  live /v3/kv/range '{"key":"AA==","range_end":"AA==","count_only":true,"serializable":true,"revision":"'"$revision"'"}' \
    "$WORK/live.json"
  if grep -q compacted "$WORK/live.json"; then
    # The restore took longer than the cluster keeps old revisions. The store was served and is not empty.
    echo "etcd-backup: the keys cannot be compared, revision $revision is compacted" >&2
    compared=false
  else
    [ "$(number count "$WORK/live.json")" = "$keys" ] ||
      fail "the restored store has $keys keys, the member at revision $revision: $(cat "$WORK/live.json")"
    compared=true
  fi
  cluster=$(number cluster_id "$WORK/status.json")
  previous=$(backups | tail -n 1)
  if [ -n "$previous" ] && [ "$(number clusterId "$previous/manifest.json")" = "$cluster" ]; then
    earlier=$(number revision "$previous/manifest.json")
    if [ "$revision" -lt "$earlier" ]; then
      # Restored without a new token, or damaged: a backup is needed in both cases. The last container says it.
      echo "${previous##*/}" > "$WORK/before"
      echo "etcd-backup: revision $revision is older than $earlier of $previous" >&2
    fi
  fi
  version=$(sed -n 's/.*"version":"\([0-9.]*\)".*/\1/p' "$WORK/status.json")
  sum=$(sha256sum "$WORK/snapshot.db")
  identity=$(live_identity)
  stamp=$(date -u +%Y%m%dT%H%M%SZ)
  write_owner_file "$WORK/tmp" "$identity" "$stamp"
  echo "$stamp" > "$WORK/stamp"
  {
    printf '{"version":@version@,"time":"%s","seconds":%s,' "$stamp" "$(date -u +%s)"
    printf '"identity":"%s","clusterId":"%s","etcdVersion":"%s",' "$identity" "$cluster" "$version"
    printf '"revision":"%s","keys":"%s","keysCompared":%s,' "$revision" "$keys" "$compared"
    if [ -f "$WORK/before" ]; then printf '"wentBackFrom":"%s",' "$(cat "$WORK/before")"; fi
    printf '"bytes":%s,"sha256":"%s"}\n' "$bytes" "${sum%% *}"
  } > "$WORK/out/manifest.json"
  cp "$WORK/members.json" "$WORK/out/members.json"
  echo "etcd-backup: verified, revision $revision, $keys keys, $bytes bytes"
}

collect() {
  set -- "$CONTROL_PLANE_KEYS"
  [ -z "$ENCRYPTION_CONFIG" ] || set -- "$@" "$ENCRYPTION_CONFIG"
  tar -cf "$WORK/control-plane.tar" "$@" || fail "the files of the control plane cannot be read"
}

store() {
  if [ -f "$WORK/out/snapshot.db.age" ]; then
    rm "$WORK/snapshot.db"
  else
    [ "$ENCRYPTED" = no ] || fail "the encrypted snapshot is missing"
    mv "$WORK/snapshot.db" "$WORK/out/snapshot.db"
  fi
  rm -f "$WORK/control-plane.tar"
  (cd "$WORK/out" && sha256sum -- * > "$WORK/sums")
  mv "$WORK/sums" "$WORK/out/SHA256SUMS"
  stamp=$(cat "$WORK/stamp")
  part=$BACKUPS/.incomplete-$stamp
  final=$BACKUPS/etcd-$stamp
  if [ -e "$final" ] || [ -e "$part" ]; then fail "$final is there already"; fi
  trap 'rm -rf "$part"' EXIT
  cp -R "$WORK/out" "$part" || fail "the backup cannot be written to $BACKUPS"
  sync
  # Read back: a disk may take what it does not keep.
  (cd "$part" && sha256sum -c SHA256SUMS > /dev/null) || fail "the copy in $BACKUPS is not what was copied"
  # What was before the step back is not pruned, until somebody removes this file.
  if [ -f "$WORK/before" ]; then touch "$BACKUPS/$(cat "$WORK/before")/keep"; fi
  mv "$part" "$final"
  trap - EXIT
  sync
  echo "etcd-backup: stored $final"
}

prune() {
  current=$BACKUPS/etcd-$(cat "$WORK/stamp")
  # Nothing goes before the new one is proven to be there.
  (cd "$current" && sha256sum -c SHA256SUMS > /dev/null) || fail "$current is damaged, nothing is pruned"
  if [ -f "$WORK/before" ]; then
    fail "the cluster has gone back behind $(cat "$WORK/before"): it was restored, or has lost data." \
      "$current is stored, nothing is pruned, and the next run ends as usual"
  fi
  others=$(backups | grep -vxF "$current" | sort -r) || true
  kept=1 stuck=''
  young=$(($(date -u +%s) - KEEP_DAYS * 86400))
  for folder in $others; do
    [ ! -f "$folder/keep" ] || continue
    kept=$((kept + 1))
    [ "$kept" -gt "$KEEP" ] || continue
    made=$(number seconds "$folder/manifest.json")
    [ "$KEEP_DAYS" = 0 ] || [ "${made:-0}" -lt "$young" ] || continue
    # Renamed first: a half-removed backup must not look like a whole one.
    if mv "$folder" "$BACKUPS/.incomplete-old-${folder##*/}"; then echo "etcd-backup: pruning $folder"; else stuck="$stuck $folder"; fi
  done
  for folder in "$BACKUPS"/.incomplete-old-* $(find "$BACKUPS" -maxdepth 1 -name '.incomplete-[0-9]*' -mmin +1440); do
    rm -rf "$folder" || stuck="$stuck $folder"
  done
  [ -z "$stuck" ] || fail "$current is stored, but these cannot be removed:$stuck"
}

# A failed container would end the Pod before its off-cluster copy. So `report` fails in the place of `prune`.
prune_and_continue() {
  set +e
  (
    set -e
    # @prune@
  ) 2> "$WORK/prune-errors"
  echo "$?" > "$WORK/prune-status"
  cat "$WORK/prune-errors" >&2
}

report() {
  [ "$(cat "$WORK/prune-status")" = 0 ] || fail "$(sed 's/^etcd-backup: //' "$WORK/prune-errors")"
}

identify() {
  identity=$(live_identity)
  write_owner_file "$WORK" "$identity" "$(date -u +%Y%m%dT%H%M%SZ)"
}

fetch() {
  newest=$(backups | tail -n 1)
  [ -n "$newest" ] || fail "there is no backup in $BACKUPS"
  mkdir "$WORK/in"
  cp -R "$newest" "$WORK/in/"
}

check() {
  # A program's own storage class may fetch several copies.
  sums=$(find "$WORK/in" -name SHA256SUMS -type f | while IFS= read -r file; do
    echo "$(number seconds "${file%/*}/manifest.json") $file"
  done | sort -n | tail -n 1 | cut -d ' ' -f 2-)
  [ -n "$sums" ] || fail "what was fetched is not a backup"
  mv "${sums%/*}" "$WORK/out"
  (cd "$WORK/out" && sha256sum -c SHA256SUMS > /dev/null) || fail "the backup is not what was stored"
  made=$(number seconds "$WORK/out/manifest.json")
  [ -n "$made" ] || fail "the backup has no manifest"
  known_form "$WORK/out/manifest.json" || fail "the backup is of a newer version of kvorum: check it with that"
  read_owner_file "$WORK"
  uid=$(sed -n 's/.*"identity":"\([0-9a-f-]*\)".*/\1/p' "$WORK/out/manifest.json")
  if [ -n "$uid" ] && [ "$uid" != "${identity:-$uid}" ]; then
    fail "the backup is of another cluster: its identity is $uid, not $identity. Give each cluster its own place in the storage"
  fi
  age=$(($(date -u +%s) - made))
  [ "$age" -le "$MAX_AGE" ] || fail "the newest backup is $age seconds old, more than $MAX_AGE"
  if [ "$ENCRYPTED" = no ]; then mv "$WORK/out/snapshot.db" "$WORK/snapshot.db"; fi
}

count() {
  served
  expected=$(number revision "$WORK/out/manifest.json")/$(number keys "$WORK/out/manifest.json")
  [ "$revision/$keys" = "$expected" ] || fail "restored revision/keys $revision/$keys, the manifest says $expected"
  echo "etcd-backup: restored, revision $revision, $keys keys"
}

archive() {
  [ -s "$ARCHIVE" ] || fail "$ARCHIVE is empty"
  age=$(($(date -u +%s) - $(stat -c %Y "$ARCHIVE")))
  [ "$age" -le "$MAX_AGE" ] || fail "$ARCHIVE is $age seconds old, more than $MAX_AGE"
  mkdir -p "$WORK/out" "$WORK/tmp"
  gzip -t "$ARCHIVE" || fail "$ARCHIVE is damaged"
  tar -xzOf "$ARCHIVE" > "$WORK/snapshot.db" || fail "$ARCHIVE cannot be unpacked"
  bytes=$(wc -c < "$WORK/snapshot.db")
  [ $((bytes % 512)) -eq 32 ] || fail "$ARCHIVE holds no snapshot that etcd has saved: $bytes bytes"
  # The last 32 bytes are the SHA-256 of all others.
  hash=$(tail -c 32 "$WORK/snapshot.db" | od -An -v -tx1 | tr -d ' \n')
  sum=$(head -c $((bytes - 32)) "$WORK/snapshot.db" | sha256sum)
  [ "${sum%% *}" = "$hash" ] || fail "the snapshot in $ARCHIVE is not the one that etcd has saved"
  identity=$(find_identity < "$WORK/snapshot.db")
  write_owner_file "$WORK/tmp" "${identity:-unknown}" "$(date -u +%Y%m%dT%H%M%SZ)"
  rm "$WORK/snapshot.db"
  echo "etcd-backup: $ARCHIVE is sound, $bytes bytes, $age seconds old"
}
