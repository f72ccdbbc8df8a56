# shellcheck shell=sh

# Copies are named after Pods. Those of a schedule have its time in their names, as minutes since 1970.
remove_old_copies() {
  young=$(($(date -u +%s) / 60 - KEEP_DAYS * 1440))
  rclone lsf --dirs-only "$PLACE" > "$TMPDIR/copies"
  sed -n 's/^\(.*-\([0-9]\{8,9\}\)-[a-z0-9]\{5\}\)\/$/\2 \1/p' "$TMPDIR/copies" | sort -rn |
    awk -v keep="$KEEP" -v young="$young" 'NR > keep && $1 < young { print $2 }' |
    while read -r old; do
      rclone purge "$PLACE/$old"
      echo "etcd-backup: removed $old"
    done
}
