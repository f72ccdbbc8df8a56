# --- backups and journals

# The folder without a suffix may have snapshots of all clusters with this name.
last_backup() {
  local file
  while IFS=/ read -r _ file; do
    if may_be_own_snapshot "$file"; then printf '%s\n' "$file" && return; fi
  done < <(find "$backups" "${backups%/*}"/@cluster@ -name etcd.db 2> /dev/null | awk -F / '{ print $(NF - 1) "/" $0 }' | sort -ru || true)
}
# Without an identity, a snapshot is recognized by its members' addresses.
may_be_own_snapshot() {
  local uid='' one urls=()
  if [ -n "$cluster_identity" ]; then uid=$(identity_in cat "$1"); fi
  for one in $addresses; do urls+=(-e "https://$one:@peer_port@"); done
  if [ -n "$uid" ]; then
    [ "$uid" = "$cluster_identity" ]
  else
    [ ${#urls[@]} = 0 ] || grep -aqF "${urls[@]}" "$1" || ! grep -aqF '"peerURLs"' "$1"
  fi
}

backup_summary=''
# A missing backup is a note: the cluster works without one.
check_backup() {
  local last made='' place=$HOSTNAME age
  last=$(last_backup)
  if [ -n "$last" ]; then made=$(date -r "$last" +%s); fi
  for host in $masters; do
    read -r age file <<< "${answers[$host backup]-}" || true
    if [ "${age:-0}" -gt "${made:-0}" ]; then made=$age last=$file place=$host; fi
  done
  if [ -n "$made" ]; then
    printf -v age '%(%s)T' -1
    age=$(((age - made) / 3600))
    if [ "$age" = 0 ]; then
      backup_summary=$(tell 'last backup: less than an hour ago, %s on %s' "$last" "$place")
    elif [ "$age" -lt 48 ]; then
      backup_summary=$(tell 'last backup: %s hours ago, %s on %s' "$age" "$last" "$place")
    else
      backup_summary=$(tell 'last backup: %s days ago, %s on %s' "$((age / 24))" "$last" "$place")
    fi
  fi
  if [ -z "$serving" ] || [ ! -e "$folder/back-up.sh" ]; then return; fi
  # @missing_keys@
  file=$(last_backup)
  if [ -e "${file%/*}/kubernetes.tar" ] && [ -n "$(missing_keys "${file%/*}")" ]; then
    found backup-keys-missing "$RANK_HOUSEKEEPING" note '' 'the last backup on this machine lacks keys: %s. Make a new one: %s' "$(missing_keys "${file%/*}")" "$(tagged_runbook back-up)"
    return
  fi
  if [ -z "$made" ]; then
    found backup-missing "$RANK_HOUSEKEEPING" note '' 'there is no backup, neither on this machine nor on a master. Make one: %s' "$(tagged_runbook back-up)"
  elif [ "$age" -ge 168 ]; then
    found backup-old "$RANK_HOUSEKEEPING" note '' 'the last backup is %s days old. Make one: %s' "$((age / 24))" "$(tagged_runbook back-up)"
  fi
}

# This runs last, because other checks are skipped once there is a problem.
check_scheduled_backups() {
  local namespace name result subject message again
  if [ -z "$admin_master" ]; then return; fi
  if ! has_problem && [ "${answers[$admin_master listed-backups]-}" != ok ]; then
    found scheduled-backup-unchecked "$RANK_HOUSEKEEPING" note '' 'the scheduled backups could not be checked: %s. Run again: %s' "${answers[$admin_master listed-backups]-?}" "$status_command"
  fi
  while read -r namespace name result subject message; do
    again=$(runbook run-scheduled-backup "--cron-job $namespace/$name" "$(kubectl_command "-n $namespace create job --from=cronjob/$name backup-\$RANDOM")")
    case $result in
      failed) found scheduled-backup-failed "$RANK_RETRIED" problem '' 'the last run of the scheduled backup %s has failed (Job %s): %s. Fix the cause, then run it: %s' "$namespace/$name" "$subject" "${message%.}" "$again" ;;
      missed) found scheduled-backup-missed "$RANK_RETRIED" problem '' 'the scheduled backup %s has missed at least two runs since %s. See why: %s. Then run it: %s' "$namespace/$name" "$subject" "$(kubectl_command "-n $namespace describe cronjob $name")" "$again" ;;
      suspended) found scheduled-backup-suspended "$RANK_HOUSEKEEPING" note '' 'the scheduled backup %s is suspended, and has missed at least two runs since %s. Resume it, or run it once: %s' "$namespace/$name" "$subject" "$again" ;;
      *) continue ;;
    esac
    set_subject "$namespace/$name"
  done < <(lines_of "$admin_master" scheduled-backup)
}

# An interrupted runbook leaves the cluster between two states until it is resumed.
check_runs() {
  local journal name given
  for journal in "$folder"/*.journal; do
    if [ ! -e "$journal" ]; then continue; fi
    name=$(basename "$journal" .journal)
    if is_unfinished "$journal"; then
      # Journals of earlier releases do not have the options.
      given=$(awk -v name="$name" '$2 == name { $1 = $2 = $3 = ""; given = $0 } END { sub(/^ +/, "", given); print given }' "$journal")
      # A journal of 0.5.0 or earlier may have a value after this flag.
      given=${given/--foreign yes/--foreign}
      unfinished=$name
      # The options include the --fixes of a run that was advised.
      found runbook-unfinished "$RANK_UNFINISHED_RUNBOOK" note '' '%s was started and has not finished. If it is running in another terminal, let it finish. Otherwise resume with the same command: %s' "$name" "$(plain_runbook "$name" "$given")"
      set_subject "$name"
    fi
  done
}
