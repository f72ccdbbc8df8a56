# Every etcd member is known and answers
is_members_answer() {
  on serving << 'HOST'
verify_members
HOST
}

# Every etcd member is known and answers
is_present_members_answer() {
  on serving << 'HOST'
verify_members "$coming"
HOST
}

# The same check, except for a master that is still joining.
is_members_answer_but_one() {
  on serving << 'HOST'
# @but_halfway@
verify_members "$coming"
HOST
}

# Lines for a host: sets coming to the address of another master that is still joining.
but_halfway() {
  # A resumed run may find another master half joined.
  coming=''
  for one in $addresses; do
    if [ "$one" = "$address" ]; then continue; fi
    case $(member_state "$one") in unstarted | learner) coming=$one ;; esac
  done
}

# The surviving master is the only etcd member and responds
is_survivor_answers() {
  on "$1" << 'HOST'
verify_members
HOST
}

# Every other etcd member answers
is_others_answer() {
  on serving << 'HOST'
verify_members "@address@" "$new_address"
HOST
}

# The same check if more masters may be lost.
is_others_answer_except_lost() {
  on serving << 'HOST'
silent_hint='. If its master is lost permanently, too, add --lost with its name'
verify_members "@address@" "$new_address" $lost_addresses
HOST
}

# The existing etcd members respond
is_others_wait() {
  on serving << 'HOST'
if serves "$its_address"; then echo yes; else verify_members "$its_address"; fi
HOST
}

# Lists the connections that make removing a lost member unsafe: it has sent data in the last 15 s, or the send buffer will be full
# within 15 s at its average rate so far. A full buffer blocks etcd, and a removal then stops all writes for seconds.
early_connections() {
  ss -Htnim state established dst "@address@" and '( sport = :@port@ or dport = :@port@ )' |
    awk '/rto:/ {
      heard = room = queued = 0
      n = split($0, part, /[ (),:]+/)
      for (i = 1; i <= n; i++) {
        if (part[i] == "lastrcv") heard = part[i + 1]
        if (part[i] ~ /^tb[0-9]/) room = substr(part[i], 3)
        if (part[i] ~ /^w[0-9]/) queued = substr(part[i], 2)
      }
      if (heard + 0 < 15000 || queued * (heard + 15000) > room * heard) print
    }'
}

# The lost member has sent no traffic for 15 s
is_wait_for_silence() {
  on "$1" << 'HOST'
for one in @lost@; do
  # A removed member may still try to connect. A member that responds is the replacement.
  state=$(member_state "$one")
  if [ "$state" = absent ] || serves "$one"; then continue; fi
  recent=$(@connections@)
  if [ -n "$recent" ]; then echo "no: it sent traffic recently, or a lot of data is still queued for it" && return; fi
done
echo yes
HOST
}

# The lost member is removed from etcd
is_remove_lost_member() {
  on serving << 'HOST'
state=$(member_state "@address@")
if [ "$state" = absent ]; then echo yes && return; fi
if [ "$state" = voter ]; then answer serves "@address@" && return; fi
echo "no: etcd still lists its member: $state"
HOST
}
do_remove_lost_member() {
  on serving << 'HOST'
id=$(etcdctl member list -w simple | awk -F ', ' -v url="https://@address@:@port@" '$4 == url { print $1 }')
etcdctl member remove "$id"
HOST
}

# The members of the other lost masters are removed from etcd
is_remove_others_lost() {
  on serving << 'HOST'
state=$(member_state "$its_address")
if [ "$state" = absent ]; then echo yes && return; fi
if serves "$its_address"; then echo "$its_name is healthy. Rerun this script without listing it in --lost" >&2 && exit 1; fi
echo "no: etcd still lists its member: $state"
HOST
}

# The host is removed from etcd
is_remove_member() {
  on serving << 'HOST'
state=$(member_state "$its_address")
answer test "$state" = absent
HOST
}
do_remove_member() {
  on "$1" << 'HOST'
# @hand_over@
HOST
  on serving << 'HOST'
id=$(etcdctl member list -w simple | awk -F ', ' -v url="https://$its_address:@port@" '$4 == url { print $1 }')
etcdctl member remove "$id"
HOST
}

# Whether a host is a master: its member votes, and its node has the role.
is_master() {
  on serving << 'HOST'
state=$(member_state "$its_address")
if [ "$state" != voter ]; then echo "no: its member is $state" && return; fi
node=$(kubectl get nodes -l node-role.kubernetes.io/control-plane -o name)
answer grep -qx "node/$its_name" <<< "$node"
HOST
}

# Ends a check with yes when the host is no longer an etcd member.
unless_absent() {
  state=$(on serving << 'HOST'
member_state "$its_address"
HOST
  )
  if [ "$state" = absent ]; then echo yes && return; fi
}

# Sets others to the healthy masters, except the one that is replaced.
find_others() {
  avoid=$dead others=''
  # After a recovery, other masters may be down, too.
  for host in $masters; do
    if [ "$host" = "$dead" ]; then continue; fi
    answer=$(on "$host" 2> /dev/null << 'HOST' || true
answer serves "$address"
HOST
)
    if [ "$answer" = yes ]; then others="$others $host"; fi
  done
}

# Sets lost_addresses to the addresses of the masters in --lost.
find_others_lost() {
  lost=${lost//,/ } lost_addresses=''
  for host in $lost; do
    if [ "$host" = "$dead" ]; then refuse "--lost: $host is in --dead already"; fi
    lost_addresses="$lost_addresses $(address_of "$host")" avoid="$avoid $host"
  done
}

# For masters without etcd: adds those that do not respond to avoid.
find_silent_masters() {
  avoid=$dead others=''
  # After a recovery, other masters may be down, too.
  for host in $masters; do
    if [ "$host" = "$dead" ]; then continue; fi
    answer=$(on "$host" 2> /dev/null << 'HOST' || true
answer serves "$address"
HOST
)
    if [ "$answer" != yes ]; then avoid="$avoid $host"; fi
  done
}

# Exits if the master in --dead is healthy, unless an unfinished run has replaced it and has steps left.
end_if_it_works() {
  if ! awk '$2 == "begins" { begun = 1 } $1 == "END" { begun = 0 } END { exit !begun }' "$journal" 2> /dev/null; then
    answer=$(on "$dead" 2> /dev/null << 'HOST' || true
answer serves "$address"
HOST
)
    if [ "$answer" = yes ]; then
      say "$dead works: there is nothing to replace."
      if [ "$mode" = run ]; then verify_repair; fi
      exit
    fi
  fi
}
