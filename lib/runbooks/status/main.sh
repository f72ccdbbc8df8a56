# --- the questions

work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
exec < /dev/null
# ask_host HOST: keeps what it says to the questions on standard input, and what ssh says.
ask_host() {
  local begin status=0
  touch "$work/$1" "$work/ssh-$1"
  # In a cloud, the API may not know a host any more.
  if ! address_of "$1" > /dev/null; then return; fi
  printf -v begin '%(%s)T' -1
  on "$1" > "$work/$1" 2> "$work/ssh-$1" || status=$?
  if [ "$status" = 124 ]; then tell 'no answer within a minute' > "$work/ssh-$1"; fi
  printf '\nasked %s %(%s)T\n' "$begin" -1 >> "$work/$1"
}
ask_master() {
  ask_host "$1" << 'HOST'
# @questions@
HOST
}
# @ask_worker@
workers='@workers@'
for host in $masters; do ask_master "$host" & done
for host in $workers; do ask_worker "$host" & done
wait

# --- the answers

declare -A said=()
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
for host in $masters $workers; do hear "$host"; done
printf '%-24s' master @columns@
echo
for host in $masters; do
  printf '%-24s' "$host"
  for column in @columns@; do
    value=${said[$host $column]-}
    printf '%-24s' "${value:--}"
  done
  echo
done
echo

# --- the verdict

check_runs
check_clocks
for host in $masters; do check_master; done
check_speed
check_etcd
for host in $masters; do
  check_members
  check_api
done
for host in $workers; do
  if [ -z "${said[$host end]-}" ]; then continue; fi
  # @worker_verdict@
done
# @afterwards@
check_backup
if [ "$code" = 0 ] && [ -s "$work/findings" ]; then tell 'No problems found. Still to do:'
elif [ "$code" = 0 ]; then tell 'No problems found.'; fi
if [ -s "$work/findings" ]; then
  # What is true of several hosts is one line.
  sort -s -n -k 1,1 "$work/findings" | cut -d ' ' -f 2- | awk -v more="$(tell 'Fix the first problem, then check again: %s' ./status.sh)" '
    { whole = $0; host = "" }
    $2 ~ /:$/ { host = substr($2, 1, length($2) - 1); whole = substr($0, length($2) + 3) }
    !(whole in hosts) { order[++count] = whole; hosts[whole] = host; next }
    host != "" { hosts[whole] = hosts[whole] ", " host }
    END {
      for (i = 1; i <= count; i++) print (hosts[order[i]] == "" ? "" : "! " hosts[order[i]] ":") order[i]
      if (count > 1) print more
    }'
fi
exit "$code"
