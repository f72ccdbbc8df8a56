# The API server of another master answers
is_another_answers() {
  on serving << 'HOST'
for one in $addresses; do
  if [ "$one" != "$its_address" ] && serves "$one"; then echo yes && return; fi
done
echo "no: $its_name is the only master that answers"
HOST
}

# The scheduled backup has saved the external etcd
is_scheduled_backup() {
  # A resumed run keeps its backup: the cluster may be unable to run a Job by now.
  is_past=$(awk '$1 == "END" { begun = past = "" } $2 == "begins" { if ($3 == "scheduled-backup") begun = 1; else past = begun } END { print past }' "$journal" 2> /dev/null || true)
  if [[ -n $is_past || -e $work/scheduled-backup ]]; then echo yes; else echo no; fi
}
do_scheduled_backup() {
  bash "$(dirname "$0")/run-scheduled-backup.sh"
  : > "$work/scheduled-backup"
}
