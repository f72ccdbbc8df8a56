# Sets identity, which depends only on the snapshot and the round.
name_restore() {
  identity=restore-$(cksum < "$snapshot" | tr ' ' -)-$round
}

# Sets restored: the folder of the old data.
name_folder() {
  restored=@data_dir@/replaced-$identity
}

# Sets is_clone: whether the snapshot's cluster may still run elsewhere. If it is unknown, the masters' addresses decide.
find_clone() {
  if [[ -z $cluster_identity || ${snapshot_identity-} != "$cluster_identity" ]]; then
    is_clone=${foreign/no/unknown}
  elif [[ ${host_identities-} = *"$cluster_identity"* ]]; then
    is_clone=no
  else
    is_clone=unknown
  fi
}

# Sets members_after to one master.
survivor_alone() {
  members_after=$survivor=https://$(address_of "$survivor"):@port@
}
survivor_alone_if_known() {
  address_of "$survivor" > /dev/null || refuse "the address of $survivor is unknown. Pass --address $survivor=IP"
  members_after=$survivor=https://$(address_of "$survivor"):@port@
}

# The snapshot is restored next to the current etcd data
is_prepare_restore() {
  on "$1" << 'HOST'
if [ -e "$restored" ] || [ -e @data_dir@/restored-"$identity" ]; then echo yes; else echo no; fi
HOST
}
do_prepare_restore() {
  send "$snapshot" "$1" /var/lib/kvorum/snapshot.db
  on "$1" << 'HOST'
rm -rf @data_dir@/part-"$identity"
# @to_snapshot@
# @own_snapshot@
@tool@ snapshot restore /var/lib/kvorum/snapshot.db --data-dir=@data_dir@/part-"$identity" --name="$host" \
  --initial-cluster="$members_after" --initial-advertise-peer-urls="https://$address:@port@" \
  --initial-cluster-token="$identity"@revision@
if [ "$(@tool@ snapshot status /var/lib/kvorum/snapshot.db -w simple | cut -d, -f2)" -lt 2 ]; then
  rm -rf @data_dir@/part-"$identity"
  echo 'the snapshot is empty' && exit 1
fi
# @mark_clone@
chown -R --reference=@data_dir@ @data_dir@/part-"$identity"
mv @data_dir@/part-"$identity" @data_dir@/restored-"$identity"
HOST
}

# Unpacks a Deckhouse backup. A copy of member/snap/db lacks a snapshot's final hash, so it gets one, and its pages are verified instead.
to_snapshot() {
  file=@file@
  if gzip -t "$file" 2> /dev/null; then
    rm -rf "$file.files" && mkdir "$file.files"
    tar -xzf "$file" -C "$file.files"
    find "$file.files" -type f > "$file.names"
    while IFS= read -r one; do
      if [ "$(od -An -tx1 -j16 -N4 "$one" | tr -d ' ')" = edda0ced ]; then mv "$one" "$file"; fi
    done < "$file.names"
    rm -rf "$file.files" "$file.names"
    if gzip -t "$file" 2> /dev/null; then echo 'the archive contains no etcd database' && exit 1; fi
  fi
  if [ $(($(wc -c < "$file") % 512)) = 0 ]; then
    hash=$(sha256sum < "$file" | cut -c1-64 | sed 's/../\\x&/g')
    printf '%b' "$hash" >> "$file"
    @tool@ snapshot status "$file" > /dev/null 2>&1 || { echo 'the snapshot is truncated: use another one' && exit 1; }
  fi
}

# A snapshot contains the peer URLs of its members, which tell whether it comes from this cluster.
own_snapshot() {
  known=no
  for one in $addresses; do
    if grep -aqF "https://$one:@port@" /var/lib/kvorum/snapshot.db; then known=yes; fi
  done
  if [[ $known != yes && $foreign != yes ]]; then
    echo 'the snapshot names none of these masters: it comes from another cluster. Use --foreign to restore it anyway' && exit 1
  fi
}
mark_clone() {
  if [[ $is_clone = yes || ($is_clone = unknown && $known = no) ]]; then touch @data_dir@/part-"$identity"/clone; fi
}

# The restored data is in place
is_swap_data() {
  on "$1" << 'HOST'
if [ -e "$restored" ]; then echo yes; else echo no; fi
HOST
}
do_swap_data() {
  on "$1" << 'HOST'
cd @data_dir@
mkdir -p "old-$identity"
if [ -e "restored-$identity/member" ]; then
  if [ -e member ]; then mv -T member "old-$identity/member-$(date +%s)"; fi
  mv -T "restored-$identity/member" member
fi
if [ -e "restored-$identity/clone" ]; then touch "old-$identity/clone"; fi
mv -T "old-$identity" "$restored"
rm -rf "restored-$identity" /var/lib/kvorum/snapshot.db
HOST
}

# The restore is complete
is_end_restore() {
  on "$1" << 'HOST'
answer test -e "$restored/over"
HOST
}
do_end_restore() {
  on "$1" << 'HOST'
touch "$restored/over"
HOST
}
