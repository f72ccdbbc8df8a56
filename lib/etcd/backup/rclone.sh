# shellcheck shell=sh
# One function for each container that needs a shell.

choose() {
  parse_rclone_files complete < "$TMPDIR/files" > "$TMPDIR/copies"
  copy=$(choose_copy "$TMPDIR/copies")
  printf '%s\n' "- /$copy/owner_*" "- /$copy/complete" "+ /$copy/**" '- **' > "$TMPDIR/filter"
}

remove_old_copies() {
  read_owner_file "$TMPDIR"
  # old_copies STATE NUMBER DAYS: this cluster's earlier copies, except the newest NUMBER and those of the last DAYS.
  old_copies() {
    young=$(date -u -d "@$(($(date +%s) - $3 * 86400))" +%Y%m%dT%H%M%SZ)
    sed "s|^|clusters/$CLUSTER/|" "$TMPDIR/files" | parse_rclone_files "$1" | LC_ALL=C sort -r |
      awk -v owner="$CLUSTER/${identity:-unknown}" -v current="clusters/$CLUSTER/$POD_NAME" -v keep="$2" -v young="$young" \
        '$2 == owner && $4 != current && $1 != "-" && ++count > keep && $1 < young { print $4 }'
  }
  # Exit code 3: another cluster has just removed a folder. A partial listing only keeps more copies.
  rclone lsf --recursive --files-only "$PLACE/clusters/$CLUSTER" > "$TMPDIR/files" || [ $? = 3 ]
  complete=$(old_copies complete $((KEEP - 1)) "$KEEP_DAYS")
  # A half-removed copy must not look complete.
  for copy in $complete; do rclone deletefile "$PLACE/$copy/complete"; done
  # A younger upload may still be running.
  for copy in $complete $(old_copies incomplete 0 1); do
    # `purge` would also delete the versions that a bucket keeps, or fail if they are locked.
    rclone delete "$PLACE/$copy"
    rclone rmdirs "$PLACE/$copy"
    echo "etcd-backup: removed $copy"
  done
}
