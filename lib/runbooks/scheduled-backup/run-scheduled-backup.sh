# Each is NAMESPACE/NAME. An empty namespace is that of the kubectl context.
cron_jobs=(@all@)
is_new_cluster='' fixes='' start_timeout=300
if [[ ${KVORUM_WAIT-} =~ ^[1-9][0-9]{0,8}$ ]]; then start_timeout=$KVORUM_WAIT; fi
while [ $# -gt 0 ]; do
  if [ "$1" = --new-cluster ]; then
    is_new_cluster=yes cron_jobs=(@at_creation@)
  elif [[ $1 = --start-timeout && ${2-} =~ ^(0|[1-9][0-9]*)$ ]]; then
    start_timeout=$2 && shift
  elif [[ $1 = --cron-job && ${2-} = */[a-z0-9]* ]]; then
    cron_jobs=("$2") && shift
  elif [[ $1 = --fixes && $# -gt 1 ]]; then
    fixes=$2 && shift
  elif [[ $1 = --lang && $# -gt 1 ]]; then
    language=$2 && shift
  else
    tell '%s is not an option, or needs a value. See --help' "$1" >&2
    exit 2
  fi
  shift
done

# @ask_kubectl@
if [ -n "$kubectl_identity" ]; then describe_other_kubectl >&2 && exit 1; fi

in_namespace() { kube ${namespace:+"--namespace=$namespace"} "$@"; }

# Prints what keeps the Job's Pod from running, such as a missing image or Secret. Prints nothing while the Pod makes progress.
find_obstacle() {
  local pod started message template
  template='{range .items[*]}{.metadata.name}|{.status.initContainerStatuses[0].containerID}|{.status.conditions[?(@.reason=="Unschedulable")].message}'
  template+='{.status.initContainerStatuses[*].state.waiting.message}{.status.containerStatuses[*].state.waiting.message}{end}'
  IFS='|' read -r pod started message <<< "$(in_namespace get pods --selector="job-name=$job" -o "jsonpath=$template")"
  if [ -n "$started$message" ]; then
    printf '%s\n' "$message"
  else
    # Only events show a rejected Pod, or a failed mount or network setup.
    in_namespace get events --field-selector="type=Warning,involvedObject.name=${pod:-$job}" -o 'jsonpath={range .items[*]}{.message}{"\n"}{end}' | tail -n 1
  fi
}

# The Job's own deadline ends a run that hangs.
wait_for_job() {
  local conditions obstacle shown='' last_progress=$SECONDS
  while :; do
    if conditions=$(in_namespace get job "$job" -o 'jsonpath={.status.conditions[?(@.status=="True")].type}' 2>&1); then
      case " ${conditions##*$'\n'} " in
        *' Complete '*) tell 'The backup %s has succeeded.' "$job" && return ;;
        *' Failed '*) tell 'The backup %s has failed: %s' "$job" "$(job_failure "$job" in_namespace)" >&2 && return 1 ;;
      esac
      obstacle=$(find_obstacle)
    else
      obstacle=$conditions
    fi
    if [ -z "$obstacle" ]; then
      last_progress=$SECONDS
    elif [ $((SECONDS - last_progress)) -ge "$start_timeout" ]; then
      # Otherwise it would start after the fix, at the same time as the next attempt.
      in_namespace delete job "$job" --wait=false --ignore-not-found
      tell 'Timed out after %s seconds%s' "$start_timeout" . >&2
      tell 'The backup %s cannot run: %s' "$job" "$obstacle" >&2
      return 1
    elif [ "$obstacle" != "$shown" ]; then
      shown=$obstacle
      tell '      waiting: %s' "$obstacle"
    fi
    sleep 2
  done
}

if [ -n "$is_new_cluster" ]; then
  ready=$(kube get nodes -o 'jsonpath={.items[*].status.conditions[?(@.type=="Ready")].status}')
  if [[ $ready != *True* ]]; then
    tell 'No node is Ready, so the scheduled backup was not tested. Install a Pod network, then run %s' "$(runbook_command run-scheduled-backup "$(dirname "$0")")"
    exit 0
  fi
fi

has_failed=''
for cron_job in "${cron_jobs[@]}"; do
  namespace=${cron_job%/*} name=${cron_job#*/}
  printf -v now '%(%s)T' -1
  # The name ends with the minute, like that of a scheduled Job: the copies of a CronJob of kvorum 0.4.0 are sorted by it.
  prefix=${name:0:32}
  job=${prefix%.}-manual-$RANDOM-$((now / 60))
  in_namespace create job "$job" --from="cronjob/$name" && with_progress "the backup $job" wait_for_job || has_failed=yes
done
if [ -n "$has_failed" ]; then exit 1; fi
verify_repair
