# shellcheck shell=sh

# sound: whether every member answers, follows the same leader, and keeps up. `why` says what is wrong otherwise.
sound() {
  leader='' highest=0 lowest=''
  for each in $urls; do
    if ! ask "$each" /v3/maintenance/status '{}' "$WORK/status.json" 10 2> "$WORK/error"; then
      why="$each does not answer: $(cat "$WORK/error")"
      return 1
    fi
    if grep -q CORRUPT "$WORK/status.json"; then
      why="$each has the alarm CORRUPT"
      return 1
    fi
    followed=$(number leader "$WORK/status.json")
    if [ "${followed:-0}" = 0 ] || [ "${leader:=$followed}" != "$followed" ]; then
      why="$each does not follow the leader of the others"
      return 1
    fi
    index=$(number raftIndex "$WORK/status.json")
    applied=$(number raftAppliedIndex "$WORK/status.json")
    if [ "$index" -gt "$highest" ]; then highest=$index; fi
    if [ -z "$lowest" ] || [ "$applied" -lt "$lowest" ]; then lowest=$applied; fi
  done
  if [ $((highest - lowest)) -gt 1000 ]; then
    why="a member is $((highest - lowest)) changes behind"
    return 1
  fi
}

# settle URL: waits until all is well again after a member was busy.
settle() {
  tries=0
  until sound; do
    tries=$((tries + 1))
    [ "$tries" -lt 60 ] || fail "$1 was the last, the others are left as they are: $why"
    sleep 5
  done
}

defragment() {
  live /v3/cluster/member/list '{}' "$WORK/list.json"
  tr '{' '\n' < "$WORK/list.json" | grep '^"ID":' > "$WORK/members" ||
    fail "nothing is done, $ENDPOINT does not list the members: $(cat "$WORK/list.json")"
  if grep -v '"clientURLs":\["https' "$WORK/members" || grep '"isLearner":true' "$WORK/members"; then
    fail "nothing is done, this member has not joined yet"
  fi
  urls=$(sed 's/.*"clientURLs":\["\([^"]*\)".*/\1/' "$WORK/members")
  count=$(wc -l < "$WORK/members")
  # A member does not answer while it is defragmented. The others need a majority.
  [ "$count" -ge 3 ] || fail "nothing is done: the cluster has $count members, and would stand still"
  sound || fail "nothing is done: $why"
  first='' last='' followers=''
  for url in $urls; do
    ask "$url" /v3/maintenance/status '{}' "$WORK/status.json" 10
    member=$(number member_id "$WORK/status.json")
    if [ "$member" = "$leader" ]; then
      last=$url
    else
      followers="$followers $url"
      first=${first:-$member}
    fi
  done
  for url in $followers $last; do
    ask "$url" /v3/maintenance/status '{}' "$WORK/status.json" 10 || fail "stopped before $url, it does not answer"
    size=$(number dbSize "$WORK/status.json")
    unused=$((100 * (size - $(number dbSizeInUse "$WORK/status.json")) / size))
    if [ "$unused" -lt "$MINIMUM_UNUSED" ]; then
      echo "etcd-defragmentation: $url has $unused % of $size bytes unused, and is left as it is"
      continue
    fi
    sound || fail "stopped before $url: $why"
    ask "$url" /v3/maintenance/status '{}' "$WORK/status.json" 10
    if [ "$(number member_id "$WORK/status.json")" = "$leader" ]; then
      : > "$WORK/answer.json"
      # Without it every write would wait until the others have elected a new one.
      ask "$url" /v3/maintenance/transfer-leadership "{\"targetID\":\"$first\"}" "$WORK/answer.json" 30 || true
      settle "$url"
      ask "$url" /v3/maintenance/status '{}' "$WORK/status.json" 10
      [ "$(number member_id "$WORK/status.json")" != "$leader" ] ||
        fail "stopped before $url, which does not hand over the lead: $(cat "$WORK/answer.json")"
    fi
    ask "$url" /v3/maintenance/defragment '{}' "$WORK/answer.json" 3600 || fail "stopped at $url"
    # An answer without contents is a good one.
    grep -q -e '^{}$' -e '"header"' "$WORK/answer.json" || fail "stopped at $url: $(cat "$WORK/answer.json")"
    settle "$url"
    ask "$url" /v3/maintenance/status '{}' "$WORK/status.json" 10
    echo "etcd-defragmentation: $url had $size bytes, and has $(number dbSize "$WORK/status.json")"
  done
  if grep -q NOSPACE "$WORK/status.json"; then
    fail "the alarm NOSPACE is still on, and stops all writes: run etcdctl alarm disarm"
  fi
}
