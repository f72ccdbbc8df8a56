# --- options

format=text report='' verified=''
while [ $# -gt 0 ]; do
  case $1 in
    --lang) language=${2-} && shift $(($# > 1)) ;;
    --json) format=json ;;
    --verify) verified=${2:-?} && shift $(($# > 1)) ;;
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
