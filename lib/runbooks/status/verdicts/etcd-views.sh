# --- whether the etcd members agree

# Members belong to one cluster if they have the same cluster ID and at least one knows the other. The ID alone is not enough: it survives
# --force-new-cluster, and a first master that starts again from an empty directory computes the same one.
are_separate_clusters() {
  if [ -z "${answers[$1 members]-}" ] || [ -z "${answers[$2 members]-}" ]; then return 1; fi
  [ "${answers[$1 cluster-id]-}" != "${answers[$2 cluster-id]-}" ] && [ -n "${answers[$1 cluster-id]-}" ] && [ -n "${answers[$2 cluster-id]-}" ] && return
  has_member "$1" "$1" && has_member "$2" "$2" && ! has_member "$1" "$2" && ! has_member "$2" "$1"
}

# A side is a group of masters that agree with each other. It is named by its first master.
declare -A sides=()
has_two_clusters() {
  local side_names=() first kept='' stopped=() shown='' saves='' reason
  for host in $masters; do
    if [ -z "${answers[$host members]-}" ]; then continue; fi
    for first in "${side_names[@]}"; do
      if ! are_separate_clusters "$first" "$host"; then sides[$first]+=" $host" && continue 2; fi
    done
    side_names+=("$host") sides[$host]=$host
  done
  if [ "${#side_names[@]}" -lt 2 ]; then return 1; fi
  for first in "${side_names[@]}"; do ask_side "$first" & done
  wait
  for first in "${side_names[@]}"; do
    load_answers "$first"
    shown+="; $(tell '%s: %s members, revision %s, %s keys, kube-system UID %s' "${sides[$first]}" "$(($(wc -w <<< "${answers[$first members]}")))" \
      "${answers[$first revision]:-?}" "${answers[$first keys]:-?}" "${answers[$first uid]:-?}")"
    saves+="; $(at "$first" 'cat @data_dir@/member/snap/db') > $first.db"
  done
  for first in "${side_names[@]}"; do
    if reason=$(reason_to_keep "$first"); then kept=$first && break; fi
  done
  if [ -z "$kept" ]; then
    found etcd-split-brain "$RANK_SPLIT_BRAIN" problem '' 'split brain: there are separate etcd clusters (%s). The figures do not show which has the data that you need, so remove nothing. Save the data of each, and decide which side to keep: %s' "${shown#; }" "$(as_command "${saves#; }")"
    return
  fi
  for first in "${side_names[@]}"; do
    if [ "$first" != "$kept" ]; then stopped+=("${sides[$first]}"); fi
  done
  found etcd-split-brain "$RANK_SPLIT_BRAIN" problem '' 'split brain: there are separate etcd clusters (%s). Keep %s: %s. Power off %s without erasing anything, then %s' "${shown#; }" "${sides[$kept]}" "$reason" "${stopped[*]}" "$status_command"
}
ask_side() {
  ask_host "$1" << 'HOST'
etcdctl get /registry/ --prefix --count-only -w fields | sed -n 's/^"Count" : /keys /p'
echo "uid $(etcdctl get /registry/namespaces/kube-system --print-value-only | grep -aoE '[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}' | head -n 1)"
HOST
}
# reason_to_keep SIDE: prints the evidence that this side is the one to keep. Fails if another side may be.
reason_to_keep() {
  local other reason
  if [ -n "${answers[$1 empty]-}" ]; then return 1; fi
  for other in "${side_names[@]}"; do
    if [ "$other" = "$1" ]; then continue; fi
    if [ -n "${answers[$other empty]-}" ]; then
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
# was_recovered SIDE: recover-quorum stores the ID of the cluster that it has created.
was_recovered() {
  local one
  for one in ${sides[$1]}; do
    if [ "${answers[$one recovered]:--}" = "${answers[$one cluster-id]-}" ]; then return 0; fi
  done
  return 1
}
# Different cluster IDs mean that one side was restored on purpose, so the revisions are not comparable.
has_majority_and_latest_data() {
  [ "${answers[$1 cluster-id]-1}" = "${answers[$2 cluster-id]-2}" ] && [ $(($(wc -w <<< "${sides[$1]}") * 2)) -gt "$(wc -w <<< "$masters")" ] &&
    [ "${answers[$1 revision]:-0}" -gt "${answers[$2 revision]:-0}" ]
}

check_etcd_data() {
  check_empty
  check_hashes
  for host in $masters; do check_members; done
}

# A member that has started a new cluster looks healthy. Its member list must never be the reason to replace another master.
check_empty() {
  local empty=() others=()
  for host in $masters; do
    if [ -n "${answers[$host empty]-}" ]; then empty+=("$host"); else others+=("$host"); fi
  done
  if [ "${#empty[@]}" = 0 ]; then return; fi
  if [ "${#others[@]}" != 0 ]; then
    found etcd-member-empty "$RANK_SPLIT_BRAIN" problem '' 'etcd on %s has started a new, empty cluster. Your data can only be on %s: do not replace or erase these. Power off %s, make sure that the others are on, then %s' "${empty[*]}" "${others[*]}" "${empty[*]}" "$status_command"
  else
    found etcd-cluster-empty "$RANK_SPLIT_BRAIN" problem '' 'etcd on %s has started a new, empty cluster, and has none of your objects. Restore a backup: %s' "${empty[*]}" "$(restore_backup)"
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
    if [ -n "${answers[$name revision]-}" ] && [ -n "${answers[$name members]-}" ]; then echo "${answers[$name revision]} $name"; fi
  done | sort -n)
  if [[ $revisions != *$'\n'* ]]; then return; fi
  read -r revision asked <<< "$(awk '{ all[NR] = $0 } END { print all[int((NR + 1) / 2)] }' <<< "$revisions")"
  read -r size _ <<< "${answers[$asked size]-0}"
  if [ "$size" -gt 512 ]; then is_large=yes; fi
  with_functions on "$asked" > "$work/hashes" 2> /dev/null << 'HOST' || true
found=$(hashes)
# A member may be in the middle of a compaction, or a moment behind.
if [ "$(cut -d ' ' -f 3- <<< "$found" | sort -u | wc -l)" -gt 1 ]; then sleep 2 && found=$(hashes); fi
echo "$found"
HOST
}
check_hashes() {
  local place revision hash compacted majority advice
  declare -A values=() compactions=()
  if [ ! -e "$work/hashes" ] || [ -n "$slowest" ]; then return; fi
  for host in "${in_quorum[@]}"; do
    read -r place revision hash compacted <<< "$(awk -v place="$(address_of "$host")" '$1 == place' "$work/hashes")"
    if [ -z "$hash" ]; then
      found etcd-data-unchecked "$RANK_OBSERVATION" note "$host" 'its etcd data could not be compared with that of the other members. Run again: %s' "$status_command"
      continue
    fi
    values[$host]=$hash
    if [ -n "$compacted" ]; then compactions[$compacted]=yes; fi
  done
  # Hashes of members that have compacted different revisions cannot be compared.
  if [ "${#compactions[@]}" -gt 1 ] || is_uniform; then return; fi
  read -r _ revision _ < "$work/hashes"
  majority=$(majority_value)
  if [ -z "$majority" ] || [ "$majority" = missing ]; then
    found etcd-data-no-majority "$RANK_DAMAGED_STATE" problem '' 'the etcd members have different data at revision %s, and no majority agrees. Remove nothing. Save the data of each before you choose one: %s' "$revision" \
      "$(as_command "$(for name in "${in_quorum[@]}"; do printf '%s > %s.db; ' "$(at "$name" 'cat @data_dir@/member/snap/db')" "$name"; done)$status_command --report")"
    return
  fi
  for host in "${!values[@]}"; do
    if [ "${values[$host]}" = "$majority" ]; then continue; fi
    advice=$(replace_master)
    # The runbook leaves a member alone that answers.
    if [[ $advice = *"$FIXES_TAG"* ]]; then advice=$(tell 'Stop the member: %s. Then replace it. %s' "$(at "$host" '@stop_etcd@')" "$advice"); fi
    found etcd-data-differs "$RANK_DAMAGED_STATE" problem "$host" 'its etcd data differs from that of the majority at revision %s (hash: %s, theirs: %s). %s' "$revision" "${values[$host]}" "$majority" "$advice"
  done
}

# Until the flag is set, an empty data directory makes this member start a second cluster.
check_bootstrap_flag() {
  for host in $masters; do
    # The repair restarts a member, so it is advised only in a healthy cluster.
    if [ -n "${answers[$host may-bootstrap]-}" ] && ! has_problem; then
      found etcd-may-bootstrap "$RANK_BOOTSTRAP_FLAG" note "$host" 'if its etcd data is lost, it will start a new, empty cluster. %s' "$(prevent_bootstrap)"
    fi
  done
}
