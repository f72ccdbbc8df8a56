# shellcheck shell=sh
# A list of copies has a line "TIME OWNER ADDRESS COPY" for each, the oldest first. ADDRESS is that of the master that made it, with hyphens
# for colons. "-" is a missing value. Copies of kvorum 0.4.0 and earlier have the owner "unknown".
# These functions run in Pods, and in fetch-backup.sh.

# parse_rclone_files complete|incomplete: makes a list of copies from the paths on stdin, which start below DESTINATION/LABEL.
parse_rclone_files() {
  sed 's|^/||' | awk -F / -v wanted="$1" -v now="$(date +%s)" '
    # The name of a scheduled Pod has its time, in minutes since 1970. Not every awk has strftime.
    function time_of_pod(pod,    words, count, minutes, day, year, month, days) {
      count = split(pod, words, "-")
      minutes = words[count - 1]
      # A Job that somebody has named may end with another number, such as a date.
      if (minutes !~ /^[0-9]+$/ || minutes + 0 < 28000000 || minutes + 0 > now / 60 + 1440) return "-"
      day = int(minutes / 1440)
      for (year = 1970; ; year++) for (month = 1; month <= 12; month++) {
        days = 28 + substr("303232332323", month, 1) + (month == 2 && year % 4 == 0)
        if (day < days) return sprintf("%d%02d%02dT%02d%02d00Z", year, month, day + 1, minutes % 1440 / 60, minutes % 60)
        day -= days
      }
    }
    function show(is_complete, line) { if (wanted == (is_complete ? "complete" : "incomplete")) print line }
    /[^A-Za-z0-9._\/-]/ { next }
    $1 == "clusters" && NF == 4 {
      copy = $1 "/" $2 "/" $3
      names[copy] = $2
      if ($4 ~ /^owner_/) owner_files[copy] = $4
      else if ($4 == "complete") finished[copy] = 1
      else has_data[copy] = 1
    }
    $1 != "clusters" && NF == 2 { earlier[$1] = earlier[$1] " " $2 " " }
    END {
      for (copy in names) {
        split((copy in owner_files) ? owner_files[copy] : "owner_unknown_" time_of_pod(copy) "_-", facts, "_")
        show(finished[copy] && has_data[copy], facts[3] " " names[copy] "/" facts[2] " " facts[4] " " copy)
      }
      for (copy in earlier) {
        files = earlier[copy]
        has_snapshot = files ~ / snapshot[.]db([.]age)? / && files ~ / SHA256SUMS / && files ~ / manifest[.]json /
        if (copy == "latest" || !(has_snapshot || files ~ / etcd-backup[.]tar[.]gz([.]age)? /)) continue
        show(1, time_of_pod(copy) " unknown - " copy)
      }
      if ("latest" in earlier) show(1, "- unknown - latest")
    }' | LC_ALL=C sort
}

# parse_restic_snapshots LABEL: makes a list of copies from `TZ=UTC restic snapshots --compact` on stdin. Its JSON has each writer's time zone.
parse_restic_snapshots() {
  awk -v label="$1" '
    function flush() { if (owner != "") print time, owner, address, id }
    /^[0-9a-f]+ +[0-9-]+ [0-9:]+ / {
      flush()
      id = $1; address = "-"; time = $2 "T" $3 "Z"
      gsub(/[-:]/, "", time)
      owner = $4 == label ? "unknown" : index($4, label "/") == 1 ? substr($4, length(label) + 2) : ""
    }
    match($0, / address=[0-9a-f.-]+/) { address = substr($0, RSTART + 9, RLENGTH - 9) }
    END { flush() }'
}

# newest_copies: keeps the newest copy of each owner in the list on stdin. "latest" has no time, so it is only the last resort: on WebDAV,
# it may hold the first copy.
newest_copies() {
  awk '$1 != "-" || $4 == "latest" { newest[$2] = $0 } END { for (owner in newest) print newest[owner] }' | LC_ALL=C sort
}

# fitting_copies OWNER NAME IDENTITY ADDRESSES: keeps the newest copy of each owner in the list on stdin that may be the cluster. Any
# argument may be empty. OWNER is the user's choice, and overrides the others.
fitting_copies() {
  awk -v chosen="$1" -v name="$2" -v identity="$3" -v addresses="$4" '
    function identity_of(owner) { return substr(owner, index(owner, "/") + 1) }
    function has_uid(owner) { return length(identity_of(owner)) == 36 }
    function has_name(owner) { return name == "" || index(owner, name "/") == 1 }
    function rank(owner) {
      if (chosen != "") return owner == chosen
      if (owner == "unknown") return 0
      # A renamed cluster still finds its copies.
      if (identity_of(owner) == identity) return has_name(owner) ? 3 : has_uid(owner) * 2
      return has_name(owner) && (owner in has_address) && (identity == "" || !has_uid(owner))
    }
    function may_be_newer(owner) {
      if (chosen != "" || last[owner] < newest) return 0
      # The cluster may have been renamed since this output was written.
      if (owner != "unknown") return has_uid(owner) && identity_of(owner) == identity_of(owners[newest]) && (owner in has_address)
      # A cluster makes copies without an owner until it is updated, and again after a revert. But if nothing fits and the identity
      # is not known, the copies of another owner may be ours as well, after a change of name or addresses.
      return newest || identity != "" || (last[owner] == NR && !has_namesake)
    }
    { lines[NR] = $0; owners[NR] = $2; last[$2] = NR }
    $2 != "unknown" && has_name($2) { has_namesake = 1 }
    addresses == "" || $3 == "-" || index(" " addresses " ", " " $3 " ") { has_address[$2] = 1 }
    END {
      best = 1
      for (owner in last) if (rank(owner) > best) best = rank(owner)
      for (i = 1; i <= NR; i++) if (rank(owners[i]) == best) newest = i
      for (i = 1; i <= NR; i++) if (rank(owners[i]) == best || may_be_newer(owners[i])) print lines[i]
    }' | newest_copies
}

# choose_copy LIST_FILE: prints the name of the copy that a Pod fetches. A drill knows its cluster's identity, and a restore Pod does not.
choose_copy() {
  read_owner_file "$TMPDIR"
  fitting=$(fitting_copies "$OWNER" "$CLUSTER" "$identity" '' < "$1")
  if [ -n "$identity" ]; then
    # The drill is delivered with its backup, so that has neither another name nor an earlier release.
    fitting=$(echo "$fitting" | grep -F " $CLUSTER/$identity " || echo "$fitting" | grep -v ' unknown ' || echo "$fitting")
  elif [ -z "$OWNER" ]; then
    # Only its cluster's name tells a restore Pod that a copy is its own.
    case $fitting in *" $CLUSTER/"*) ;; *) fitting='' ;; esac
  fi
  if [ -z "$fitting" ] || [ "$(echo "$fitting" | wc -l)" -gt 1 ]; then
    echo 'The newest copy of each owner (time, owner, master, copy):' >&2
    newest_copies < "$1" >&2
    if [ -n "$identity" ]; then fail "the storage has no complete copy with this cluster's identity, $identity. Run a backup"; fi
    [ -n "$fitting" ] || fail "no complete copy fits. Check backupName, and set backupOwner to one of these owners"
    fail "the copies of several clusters fit. Set backupOwner to one of these owners"
  fi
  echo "etcd-backup: fetching $fitting" >&2
  echo "${fitting##* }"
}
