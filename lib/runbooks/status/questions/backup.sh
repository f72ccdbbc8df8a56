# Checks the scheduled backups. It runs on one master, with the other cluster-wide checks.

schedule() {
  # matches_field VALUE FIELD MINIMUM: whether a field of a cron schedule, with numbers for names, includes the value.
  matches_field() {
    local rest=$2, item from to step
    while [ -n "$rest" ]; do
      item=${rest%%,*} rest=${rest#*,} step=1
      from=${item%%[-/]*} to=${item%/*}
      if [[ $item = */* ]]; then step=${item#*/}; fi
      case $item in
        [*?]*) from=$3 to=59 ;;
        *-*) to=${to#*-} ;;
        */*) to=59 ;;
      esac
      if ((10#$1 >= 10#$from && 10#$1 <= 10#$to && (10#$1 - 10#$from) % 10#$step == 0)); then return 0; fi
    done
    return 1
  }
  # is_due_twice SCHEDULE ZONE AFTER UNTIL: whether a CronJob has two runs between these times, which are seconds since 1970.
  is_due_twice() {
    local -x TZ=$2
    local schedule=${1,,} time=$(($3 / 60 * 60 + 60)) runs=0 number=0 name fields now needed=1 days
    case $schedule in
      '@every '*)
        awk -v text="${schedule#* }" -v span=$(($4 - $3)) 'BEGIN {
          unit["h"] = 3600; unit["m"] = 60; unit["s"] = 1
          for (; match(text, /[a-z]+/); text = substr(text, RSTART + RLENGTH)) period += substr(text, 1, RSTART - 1) * unit[substr(text, RSTART, RLENGTH)]
          exit span < 2 * period }'
        return
        ;;
      '@hourly') schedule='0 * * * *' ;;
      '@daily' | '@midnight') schedule='0 0 * * *' ;;
      '@weekly') schedule='0 0 * * 0' ;;
      '@monthly') schedule='0 0 1 * *' ;;
      '@yearly' | '@annually') schedule='0 0 1 1 *' ;;
    esac
    for name in sun mon tue wed thu fri sat; do schedule=${schedule//$name/$number} number=$((number + 1)); done
    number=1
    for name in jan feb mar apr may jun jul aug sep oct nov dec; do schedule=${schedule//$name/$number} number=$((number + 1)); done
    read -ra fields <<< "$schedule"
    # If both the day of month and the day of week are restricted, one match is enough.
    if [[ ,${fields[2]},${fields[4]}, =~ ,[*?](/1)?, ]]; then needed=2; fi
    while [ "$time" -le "$4" ]; do
      printf -v now '%(%M%H%d%m%w)T' "$time"
      days=0
      if matches_field "${now:4:2}" "${fields[2]}" 1; then days=1; fi
      if matches_field "${now:8}" "${fields[4]}" 0; then days=$((days + 1)); fi
      if [ "$days" -ge "$needed" ] && matches_field "${now:6:2}" "${fields[3]}" 1 && matches_field "${now:2:2}" "${fields[1]}" 0; then
        if matches_field "${now:0:2}" "${fields[0]}" 0 && [ $((++runs)) = 2 ]; then return 0; fi
        time=$((time + 60))
      else
        time=$((time + 3600 - 10#${now:0:2} * 60))
      fi
    done
    return 1
  }
}

scheduled_backups() {
  # Times are in UTC and have one format, so they compare as strings.
  # shellcheck disable=SC2016 # Go templates have variables of their own
  list_backup_problems() {
    local template cron_jobs namespace name label since succeeded is_suspended deadline zone schedule restored
    template='{{range .items}}{{.metadata.namespace}} {{.metadata.name}} {{with .metadata.labels}}{{or (index . "app.kubernetes.io/name") "-"}}{{else}}-{{end}}'
    # Runs count from the last edit, because the schedule may have been another one before.
    template+=' {{$edited := .metadata.creationTimestamp}}{{range .metadata.managedFields}}{{if and (not .subresource) (gt (or .time "") $edited)}}{{$edited = .time}}{{end}}{{end}}'
    template+='{{$edited}} {{or .status.lastSuccessfulTime "0"}} {{.spec.suspend}} {{or .spec.jobTemplate.spec.activeDeadlineSeconds 3600}}'
    template+=' {{or .spec.timeZone "UTC"}} {{.spec.schedule}}{{"\n"}}{{end}}'
    cron_jobs=$(own get cronjobs --all-namespaces -o "go-template=$template") || return
    while read -r namespace name label since succeeded is_suspended deadline zone schedule; do
      if [[ $label != etcd-backup && $namespace/$name != kube-system/d8-etcd-backup* ]]; then continue; fi
      # A scheduled snapshot contains its own Job as running, which fails after a restore. So the history starts with the restore.
      restored=$(TZ=UTC find @data_dir@/ -maxdepth 1 -name 'replaced-restore-*' -printf '%TY-%Tm-%TdT%TH:%TM:%.2TSZ\n' | sort | tail -n 1)
      if [[ $restored > $since ]]; then since=$restored; fi
      check_cron_job < /dev/null || return
    done <<< "$cron_jobs"
  }
  # shellcheck disable=SC2071 # the times are strings
  check_cron_job() {
    local template jobs owner job created result finished failed=0 failed_job now until
    template='{{range .items}}{{with .metadata.ownerReferences}}{{(index . 0).name}}{{else}}-{{end}} {{.metadata.name}} {{.metadata.creationTimestamp}}'
    template+='{{range .status.conditions}}{{if and (eq .status "True") (eq .type "Complete" "Failed")}} {{.type}} {{.lastTransitionTime}}{{end}}{{end}}{{"\n"}}{{end}}'
    jobs=$(own -n "$namespace" get jobs -o "go-template=$template") || return
    now=$(date +%s) && until=$now
    while read -r owner job created result finished; do
      if [[ $owner != "$name" || $created < $restored ]]; then continue; fi
      case $result in
        Complete) if [[ $finished > $succeeded ]]; then succeeded=$finished; fi ;;
        Failed) if [[ $finished > $failed ]]; then failed=$finished failed_job=$job; fi ;;
        *)
          # A run in progress is not missed, and neither are those that it delays.
          created=$(date -d "$created" +%s)
          if [ $((created + deadline)) -gt "$now" ]; then until=$created; fi
          ;;
      esac
    done <<< "$jobs"
    if [[ $succeeded > $since ]]; then since=$succeeded; fi
    if [[ $failed > $succeeded ]]; then
      echo "scheduled-backup $namespace $name failed $failed_job $(job_failure "$failed_job" own -n "$namespace")"
    # The controller gets a minute to start a run.
    elif is_due_twice "$schedule" "$zone" "$(date -d "$since" +%s)" $((until - 60)); then
      if [ "$is_suspended" = true ]; then result=suspended; else result=missed; fi
      echo "scheduled-backup $namespace $name $result $since"
    fi
  }
  in_background try listed-backups list_backup_problems
}
