# shellcheck shell=sh disable=SC2164 # the scripts run with set -e
# Helper functions, and then one function for each container that runs before a restore.

# part OFFSET COUNT: bytes of the input, in hex.
part() {
  head -c $(($1 + $2)) | tail -c "$2" | od -An -v -tx1 | tr -d ' \n'
}

# names: names of files on one line that a terminal can show.
names() {
  tr '\n' ' ' | tr -c 'A-Za-z0-9 ._/@+=-' '?' | head -c 500
}

# databases: the files below this folder that begin as a database of etcd does, whatever their names are.
databases() {
  find . -type f | while IFS= read -r file; do
    if [ "$(part 16 4 < "$file")" = edda0ced ]; then printf '%s\n' "$file"; fi
  done
}

# Runs in a folder of EtcdBackup, or in a downloaded copy.
check() {
  sums=$(find "$FROM" -type f -name SHA256SUMS)
  if [ -n "$sums" ]; then
    folder=${sums%/*}
    [ -f "$sums" ] || fail "$GIVEN holds several backups. Name one of them"
    (cd "$folder" && sha256sum -c SHA256SUMS) >&2 ||
      fail "$GIVEN is damaged: its files are not those that were stored. Take another backup"
    found=$(find "$folder" -type f -name 'snapshot.db*')
    [ -n "$found" ] || fail "$GIVEN has no snapshot. Take another backup"
    [ -f "$found" ] || fail "$GIVEN has two snapshots, snapshot.db and snapshot.db.age. Name one of them"
    grep -q " ${found##*/}\$" "$sums" || fail "$GIVEN is not whole: SHA256SUMS does not name the snapshot. Take another backup"
  else
    # DeckhouseArchiveCopy keeps the archive alone. Whether it is whole shows when it is unpacked.
    found=$(find "$FROM" -type f -name 'etcd-backup.tar.gz*')
    [ -f "$found" ] || fail "$GIVEN is not a backup, or not a whole one: it has no SHA256SUMS"
  fi
  case $ENCRYPTED$found in
    false*.age) fail "the snapshot in $GIVEN is encrypted. Set encryption, with the Secret of the private key" ;;
    true*.age | false*) ;;
    *) fail "the snapshot in $GIVEN is not encrypted. Leave encryption out" ;;
  esac
  ln -s "$found" "$TO"
  echo "etcd-restore: $GIVEN is whole"
}

unpack() {
  [ -s "$FROM" ] || fail "$GIVEN is empty. Take another backup"
  if [ "$(part 0 2 < "$FROM")" = 1f8b ]; then
    gzip -t < "$FROM" || fail "$GIVEN is damaged or cut off. Copy it again, or take another backup"
    mkdir "$TO.files"
    cd "$TO.files"
    if [ "$(gzip -dc < "$FROM" 2> /dev/null | part 257 5)" = 7573746172 ]; then
      # Root without capabilities cannot give files to others.
      tar -xzof "$FROM" || fail "$GIVEN cannot be unpacked: it is cut off, or storeSize is too small"
      chmod -R u+rwX .
    else
      gzip -dc < "$FROM" > snapshot || fail "$GIVEN cannot be unpacked: storeSize is too small"
    fi
    found=$(databases)
    [ -n "$found" ] || fail "$GIVEN holds no database of etcd, but $(find . -type f | names)"
    [ -f "$found" ] ||
      fail "$GIVEN holds several databases. Unpack it on the node, and name one of them: $(echo "$found" | names)"
    mv "$found" "$TO"
    cd /
    rm -rf "$TO.files"
  else
    [ "$(part 16 4 < "$FROM")" = edda0ced ] || fail "$GIVEN is not a database of etcd"
    ln -s "$FROM" "$TO"
  fi
  bytes=$(wc -c < "$TO")
  # Pages of the database, and the hash behind them, which the restore compares.
  rest=$((bytes % 512))
  if [ "$rest" -ne 32 ] && [ "$COPIED/$rest" != true/0 ]; then
    fail "the database in $GIVEN has no hash, $bytes bytes. It is cut off: take another backup." \
      "Or it is a copy of member/snap/db: then set copiedDatabase, and it is restored unchecked"
  fi
  echo "etcd-restore: $GIVEN holds a database of $bytes bytes"
}
