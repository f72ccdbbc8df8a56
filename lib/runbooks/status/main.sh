# --- options

format=text report=''
while [ $# -gt 0 ]; do
  case $1 in
    --lang) language=${2-} && shift $(($# > 1)) ;;
    --json) format=json ;;
    --report)
      printf -v report 'status-%s-%(%Y%m%d-%H%M%S)T.tar.gz' @cluster@ -1
      if [[ ${2--} != -* ]]; then report=$2 && shift; fi
      ;;
    *) tell '%s is not an option, and is ignored. --help names the options' "$1" >&2 ;;
  esac
  shift
done

# Requests to etcd time out after five seconds, so a higher threshold would hide the slowest members.
slow_etcd_ms=${KVORUM_SLOW_ETCD_MS:-300}
if [[ ! $slow_etcd_ms =~ ^[1-9][0-9]{0,3}$ ]] || [ "$slow_etcd_ms" -gt 5000 ]; then
  tell 'KVORUM_SLOW_ETCD_MS is "%s". Set it to a whole number of milliseconds from 1 to 5000, without a unit' "$slow_etcd_ms" >&2
  exit 5
fi

# --- the questions

work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
exec < /dev/null
# ask_host HOST: adds what it says to the questions on standard input to its answers, and keeps what ssh says.
ask_host() {
  local status=0
  touch "$work/$1" "$work/ssh-$1"
  # In a cloud, the API may not know a host any more.
  if ! address_of "$1" > /dev/null; then return; fi
  on "$1" >> "$work/$1" 2> "$work/ssh-$1" || status=$?
  if [ "$status" = 124 ]; then tell 'timed out after %s s; KVORUM_WAIT=SECONDS allows more' "${in_time[1]}" > "$work/ssh-$1" && touch "$work/hangs-$1"; fi
}
ask_master() {
  local begin
  printf -v begin '%(%s)T' -1
  {
    identity_question
    # @early_questions@
    cat << 'HOST'
# @questions@
HOST
  } | ask_host "$1"
  printf '\nasked %s %(%s)T\n' "$begin" -1 >> "$work/$1"
}
# @ask_worker@
workers='@workers@'
declare -A said=()
# Findings about another cluster would lead to repairs of that cluster.
stop_at_other_cluster() {
  touch "$work/last-backup"
  "print_$format"
  exit "$code"
}
has_addresses_from_api='@has_addresses_from_api@'
if [[ -n ${kubectl_identity-} && -n $has_addresses_from_api ]]; then
  found wrong-cluster 1 5 '' '%s' "$(describe_other_kubectl)"
  stop_at_other_cluster
elif [ -n "${kubectl_identity-}" ]; then
  # All checks run on the hosts, but some repairs use this kubectl.
  found wrong-context 87 0 '' '%s' "$(describe_other_kubectl)"
fi
for host in $masters; do ask_master "$host" & done
running=0
for host in $workers; do
  if [ $((++running)) -gt 32 ]; then wait -n || true; fi
  ask_worker "$host" &
done
wait

# --- the answers

# hear HOST: takes what it has said.
hear() {
  local word value name version
  while read -r word value; do
    case $word in
      '' | *[!a-z-]*) ;;
      # The version of its kubelet is in the line of its own node.
      node)
        IFS='|' read -r name _ _ version _ <<< "$value"
        if [ "$name" = "$1" ]; then said[$1 kubelet]=$version; fi
        ;;
      *) said[$1 $word]=$value ;;
    esac
  done < "$work/$1"
}
for host in $masters $workers; do
  hear "$host"
  lock_holder=${said[$host lock]-$lock_holder}
done
has_own_master=''
for host in $masters; do
  if is_other_identity "${said[$host identity]-}"; then
    found wrong-cluster 9 5 '' '%s' "$(describe_other_host "$host" "${said[$host identity]}")"
  elif [ -n "${said[$host identity]-}" ]; then
    has_own_master=yes
  fi
done
if [ "$code" != 0 ] && [ -z "$has_own_master" ]; then stop_at_other_cluster; fi
# These questions need the first answers.
has_etcd='@has_etcd@'
if [ -n "$has_etcd" ]; then ask_hashes & fi
# @ask_cluster@
wait

# --- the verdict

check_runs
check_clocks
for host in $masters; do check_master; done
check_speed
check_connections
# With two clusters, everything else is a consequence, and advice about it could harm the side that has the data.
if [ -z "$has_etcd" ] || ! has_two_clusters; then
  check_etcd
  if [ -n "$has_etcd" ]; then check_etcd_data; fi
  for host in $masters; do
    check_peers
    check_api
  done
  # @afterwards@
  if [ -n "$has_etcd" ]; then check_bootstrap_flag; fi
fi
if [ -n "$has_etcd" ]; then check_scheduled_backups; fi
check_backup > "$work/last-backup"

"print_$format"
if [ -n "$report" ]; then write_report; fi
exit "$code"
