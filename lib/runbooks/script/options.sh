# --- options

# @give_address@
mode=run last_step='' changed='' confirmed='' current='the beginning' rollback='there is nothing to roll back'
again='' announced='' passed='' powered_off='' skipped='' is_interactive='' fixes=''
# The hosts whose steps are not run.
left_out=''
harmless=@harmless@ in_turn=@in_turn@
# The seconds of `--wait`, or 0. Hosts get it too, for the waits inside a step.
given_seconds=$(at_least 0)
# @unset@
own_command=$(quote_words "$0" "$@")
if [ -n "${KVORUM_RUN-}" ]; then own_command="$KVORUM_RUN $(quote_words "$operation" "$@")"; fi
# The options for the journal, from which status.sh builds the command that resumes this run.
typed='' word_of=''
for word; do
  case $word_of$word in
    --check) ;;
    --until | --lang) word_of=value- ;;
    value-*) word_of='' ;;
    *) printf -v word ' %q' "$word" && typed+=$word ;;
  esac
done
value() { if [ $# -lt 2 ]; then refuse "$1 needs a value"; fi; }
while [ $# -gt 0 ]; do
  case $1 in
    --check) mode=check ;;
    --lang) value "$@" && language=$2 && shift ;;
    --fixes) value "$@" && fixes=$2 && shift ;;
    --until) value "$@" && last_step=$2 && shift ;;
    --powered-off) value "$@" && powered_off+=${powered_off:+,}$2 && shift ;;
    --accept-host-keys) export KVORUM_ACCEPT_HOST_KEYS=1 ;;
    # @take@
    *) refuse "$1 is not an option. --help names them" ;;
  esac
  shift
done
work=$(mktemp -d) journal=${0%.sh}.journal log=${0%.sh}.log
trap 'rm -rf "$work"' EXIT
# Reports the progress until the first step.
exec 6> >(repeat_progress "$operation" <&0 &)
set_progress "$(tell 'checking %s' "$masters")"
# @choose_cluster@
# @check_kubectl@
# @check@
for one in ${powered_off//,/ }; do
  if [[ " $masters " != *" $one "* ]]; then refuse "--powered-off: $one is not one of $masters"; fi
done
ids='@ids@'
if [ -n "$last_step" ] && ! grep -qxF -- "$last_step" <<< "${ids// /$'\n'}"; then refuse "there is no step $last_step. The steps are: $ids"; fi
trap 'give_up 30 "The script was interrupted."' INT TERM
# Only prompts read the operator's input, from descriptor 7.
exec 7<&0 < /dev/null
# The terminal, for steps whose output goes to the log.
exec 8>&1
claim_if_free
mkdir -p "$backups"
# @demand_addresses@
command -v "${ssh[0]}" > /dev/null || refuse "${ssh[0]} was not found"
read -ra hosts <<< "$masters"
identify_hosts "${hosts[@]}"
# @check_hosts@
set_progress "$(tell 'reading the state of the cluster')"
# @opening@
if [ "$mode" = run ]; then
  is_known "$journal" || refuse "$journal has a newer format than this script supports. Use the runbooks of the newer kvorum"
  # The step in which a run of another plan stopped: an older script, or one for another change.
  left=$(awk -v operation="$operation" -v plan="$plan" '
    $2 == operation { other = $3 != plan; at = "" }
    $2 == "begins" { at = $3 }
    $2 == "done" || $1 == "END" { at = "" }
    END { if (other) print at }
  ' "$journal" 2> /dev/null || true)
  if [ -n "$left" ]; then say "An earlier run of another plan stopped at step $left. Checking the cluster to see what is done."; fi
  if [ ! -s "$journal" ]; then note 'format @format@' || refuse "$journal cannot be written"; fi
  note "$(date -u +%FT%TZ) $operation $plan$typed" || refuse "$journal cannot be written"
  for host in $masters; do lock_host "$host"; done
fi
