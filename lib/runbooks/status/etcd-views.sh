# --- whether the etcd members agree

# Members belong to one cluster if they have the same cluster ID and at least one knows the other. The ID alone is not enough: it survives
# --force-new-cluster, and a first master that starts again from an empty directory computes the same one.
are_apart() {
  if [ -z "${said[$1 members]-}" ] || [ -z "${said[$2 members]-}" ]; then return 1; fi
  [ "${said[$1 cluster-id]-}" != "${said[$2 cluster-id]-}" ] && [ -n "${said[$1 cluster-id]-}" ] && [ -n "${said[$2 cluster-id]-}" ] && return
  knows "$1" "$1" && knows "$2" "$2" && ! knows "$1" "$2" && ! knows "$2" "$1"
}

# A side is a group of masters that agree with each other. It is named by its first master.
declare -A sides=()
has_two_clusters() {
  local firsts=() first kept='' stopped=() shown='' saves='' reason
  for host in $masters; do
    if [ -z "${said[$host members]-}" ]; then continue; fi
    for first in "${firsts[@]}"; do
      if ! are_apart "$first" "$host"; then sides[$first]+=" $host" && continue 2; fi
    done
    firsts+=("$host") sides[$host]=$host
  done
  if [ "${#firsts[@]}" -lt 2 ]; then return 1; fi
  for first in "${firsts[@]}"; do ask_side "$first" & done
  wait
  for first in "${firsts[@]}"; do
    hear "$first"
    shown+="; $(tell '%s: %s members, revision %s, %s keys, kube-system UID %s' "${sides[$first]}" "$(($(wc -w <<< "${said[$first members]}")))" \
      "${said[$first revision]:-?}" "${said[$first keys]:-?}" "${said[$first uid]:-?}")"
    saves+="; $(at "$first" 'cat @data_dir@/member/snap/db') > $first.db"
  done
  for first in "${firsts[@]}"; do
    if reason=$(why_kept "$first"); then kept=$first && break; fi
  done
  if [ -z "$kept" ]; then
    found etcd-split-brain 8 4 '' 'split brain: there are separate etcd clusters (%s). The figures do not show which has the data that you need, so remove nothing. Save the data of each, and decide which side to keep: %s' "${shown#; }" "${saves#; }"
    return
  fi
  for first in "${firsts[@]}"; do
    if [ "$first" != "$kept" ]; then stopped+=("${sides[$first]}"); fi
  done
  found etcd-split-brain 8 4 '' 'split brain: there are separate etcd clusters (%s). Keep %s: %s. Power off %s without erasing anything, then %s' "${shown#; }" "${sides[$kept]}" "$reason" "${stopped[*]}" ./status.sh
}
ask_side() {
  ask_host "$1" << 'HOST'
etcdctl get /registry/ --prefix --count-only -w fields | sed -n 's/^"Count" : /keys /p'
echo "uid $(etcdctl get /registry/namespaces/kube-system --print-value-only | grep -aoE '[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}' | head -n 1)"
HOST
}
# why_kept SIDE: prints the evidence that this side is the one to keep. Fails if another side may be.
why_kept() {
  local other reason
  if [ -n "${said[$1 empty]-}" ]; then return 1; fi
  for other in "${firsts[@]}"; do
    if [ "$other" = "$1" ]; then continue; fi
    if [ -n "${said[$other empty]-}" ]; then
      reason=$(tell 'the other side has started from an empty directory, and has none of your objects')
    elif was_recovered "$other"; then
      return 1
    elif was_recovered "$1"; then
      reason=$(tell 'recover-quorum has kept this side')
    elif has_majority_and_latest_data "$1" "$other"; then
      reason=$(tell 'it has most of the masters and the higher revision. Writes that only the other side has accepted will be lost')
    else
      return 1
    fi
  done
  echo "$reason"
}
# was_recovered SIDE: recover-quorum leaves the ID of the cluster that it has made.
was_recovered() {
  local one
  for one in ${sides[$1]}; do
    if [ "${said[$one recovered]:--}" = "${said[$one cluster-id]-}" ]; then return 0; fi
  done
  return 1
}
# With different cluster IDs, somebody has restored one side on purpose, and its revision says nothing.
has_majority_and_latest_data() {
  [ "${said[$1 cluster-id]-1}" = "${said[$2 cluster-id]-2}" ] && [ $(($(wc -w <<< "${sides[$1]}") * 2)) -gt "$(wc -w <<< "$masters")" ] &&
    [ "${said[$1 revision]:-0}" -gt "${said[$2 revision]:-0}" ]
}

check_etcd_data() {
  check_empty
  check_hashes
  for host in $masters; do check_members; done
}

# A member that has started a new cluster answers like a healthy one. No other master is given up on its word.
check_empty() {
  local empty=() others=()
  for host in $masters; do
    if [ -n "${said[$host empty]-}" ]; then empty+=("$host"); else others+=("$host"); fi
  done
  if [ "${#empty[@]}" = 0 ]; then return; fi
  if [ "${#others[@]}" != 0 ]; then
    found etcd-member-empty 8 4 '' 'etcd on %s has started a new, empty cluster. Your data can only be on %s: do not replace or erase these. Power off %s, make sure that the others are on, then %s' "${empty[*]}" "${others[*]}" "${empty[*]}" ./status.sh
  else
    found etcd-cluster-empty 8 4 '' 'etcd on %s has started a new, empty cluster, and has none of your objects. Restore a backup: %s' "${empty[*]}" "$(restore_backup)"
  fi
}

# ask_hashes: all members hash their data at one revision. It is the median, so that a member that is behind lacks it.
# Hashing reads the whole database, so for a large one the members only show that they have the revision.
ask_hashes() {
  local revisions size asked='' shared="$shared revision is_large" revision is_large=''
  # The last master has tried its own revision already. If all members agree there, nothing is left to ask.
  lines_of "${masters##* }" early-hash > "$work/hashes"
  if awk -v masters="$masters" '{ $1 = ""; kinds += !seen[$0]++ } END { exit NR != split(masters, all) || kinds != 1 }' "$work/hashes"; then return; fi
  rm "$work/hashes"
  revisions=$(for name in $masters; do
    if [ -n "${said[$name revision]-}" ] && [ -n "${said[$name members]-}" ]; then echo "${said[$name revision]} $name"; fi
  done | sort -n)
  if [[ $revisions != *$'\n'* ]]; then return; fi
  read -r revision asked <<< "$(awk '{ all[NR] = $0 } END { print all[int((NR + 1) / 2)] }' <<< "$revisions")"
  read -r size _ <<< "${said[$asked size]-0}"
  if [ "$size" -gt 512 ]; then is_large=yes; fi
  on "$asked" > "$work/hashes" 2> /dev/null << 'HOST' || true
set +e
# @hashes@
found=$(hashes)
# A member may be in the middle of a compaction, or a moment behind.
if [ "$(cut -d ' ' -f 3- <<< "$found" | sort -u | wc -l)" -gt 1 ]; then sleep 2 && found=$(hashes); fi
echo "$found"
HOST
}
check_hashes() {
  local place revision hash compacted usual
  declare -A values=() compactions=()
  if [ ! -e "$work/hashes" ] || [ -n "$slowest" ]; then return; fi
  for host in "${safe[@]}"; do
    read -r place revision hash compacted <<< "$(awk -v place="$(address_of "$host")" '$1 == place' "$work/hashes")"
    if [ -z "$hash" ]; then
      found etcd-data-unchecked 89 0 "$host" 'its etcd data could not be compared with that of the other members. Run again: %s' ./status.sh
      continue
    fi
    values[$host]=$hash
    if [ -n "$compacted" ]; then compactions[$compacted]=yes; fi
  done
  # Hashes of members that have compacted different revisions cannot be compared.
  if [ "${#compactions[@]}" -gt 1 ] || is_uniform; then return; fi
  read -r _ revision _ < "$work/hashes"
  usual=$(majority_value)
  if [ -z "$usual" ] || [ "$usual" = missing ]; then
    found etcd-data-no-majority 54 4 '' 'the etcd members have different data at revision %s, and no majority agrees. Remove nothing. Save the data of each before you choose one: %s' "$revision" \
      "$(for name in "${safe[@]}"; do printf '%s > %s.db; ' "$(at "$name" 'cat @data_dir@/member/snap/db')" "$name"; done)./status.sh --report"
    return
  fi
  for host in "${!values[@]}"; do
    if [ "${values[$host]}" = "$usual" ]; then continue; fi
    found etcd-data-differs 54 4 "$host" 'its etcd data differs from that of the majority at revision %s (hash: %s, theirs: %s). %s' "$revision" "${values[$host]}" "$usual" "$(replace_master)"
  done
}

# Until the flag is set, an empty data directory makes this member start a second cluster.
check_bootstrap_flag() {
  for host in $masters; do
    # The repair restarts a member, so it is advised for one master at a time, and only in a healthy cluster.
    if [ -n "${said[$host may-bootstrap]-}" ] && [ "$code" = 0 ]; then
      found etcd-may-bootstrap 92 0 "$host" 'if its etcd data is lost, it will start a new, empty cluster. %s' "$(prevent_bootstrap)"
      return
    fi
  done
}
