# Ends the script at once for a member that must stay. The first step checks it again, under the lock.
reject_member() {
  if [[ ! $member_id =~ ^[0-9a-fA-F]{1,16}$ ]]; then refuse "--id: $member_id is not a member ID of up to 16 hexadecimal digits, as etcdctl member list prints it"; fi
  printf -v member_id %x "0x$member_id"
  verdict=$(run_check may_remove_member serving)
  case $verdict in 'no: '*) refuse "${verdict#no: }" ;; esac
}

# The member is not in the plan, and etcd keeps its quorum without it
is_may_remove_member() {
  on serving << 'HOST'
list=$(members)
# is_planned NAME URL. The address of a planned host may have changed, so a name that occurs only once counts, too.
is_planned() {
  local one
  for one in $addresses; do
    if [ "$2" = "https://$one:@port@" ]; then return; fi
  done
  [ -n "$1" ] && [[ " $masters " = *" $1 "* ]] && [ "$(awk -F ', ' -v name="$1" '$3 == name' <<< "$list" | wc -l)" = 1 ]
}
role='' unknown='' voters=0 live=0
while IFS='|' read -r member _ name peer clients learner; do
  if [ "$member" = "$member_id" ]; then
    if is_planned "$name" "$peer"; then
      echo "no: member $member_id at $peer belongs to a planned host${name:+, $name}. Use replace-master, or rerun the runbook that was adding it" && return
    fi
    if [ "$learner" = true ]; then role=learner; else role=voter; fi
    continue
  fi
  if ! is_planned "$name" "$peer"; then unknown="$unknown $member"; fi
  if [ "$learner" = true ]; then continue; fi
  voters=$((voters + 1))
  if [ -n "$clients" ] && ETCDCTL_ENDPOINTS=$clients etcdctl get kvorum > /dev/null 2>&1; then live=$((live + 1)); fi
done <<< "${list//, /|}"
if [ -z "$role" ] && [ -n "$unknown" ]; then
  echo "no: etcd has no member $member_id. These members are not in the plan:$unknown"
elif [ "$role" = voter ] && [ $((live * 2)) -le "$voters" ]; then
  echo "no: etcd would lose its quorum: only $live of the other $voters voting members respond. Repair or remove those that do not respond first"
else
  echo yes
fi
HOST
}

# The member is removed from etcd
is_remove_unplanned_member() {
  on serving << 'HOST'
list=$(members)
awk -F ', ' -v id="$member_id" '
  $1 "" == id "" { found = sprintf("no: this member would be removed:\n        %s, %s at %s: a %s that has %s", $1, $3 == "" ? "no name" : $3, $4,
    $6 == "true" ? "learner" : "voter", $2 == "started" ? "started" : "never started") }
  END { print found == "" ? "yes" : found }' <<< "$list"
HOST
}
do_remove_unplanned_member() {
  on serving << 'HOST'
etcdctl member remove "$member_id"
HOST
}
