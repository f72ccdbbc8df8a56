# about HOST: sets its_name and its_address to the step's host. Commands on other hosts can read them, too.
about() {
  its_name=$1 its_address=$(address_of "$1" || true)
}
# serving: prints a master whose etcd member is part of the quorum. It skips masters that are leaving or lost.
serving() {
  local host answer
  if [ ! -s "$work/serving" ]; then
    for host in $masters; do
      case " ${avoid-} @arbiter@" in *" $host "*) continue ;; esac
      answer=$(on "$host" << 'HOST' || true
answer serves "$address"
HOST
)
      if [ "$answer" = yes ]; then
        echo "$host" > "$work/serving"
        break
      fi
    done
  fi
  if [ ! -s "$work/serving" ]; then
    echo 'no master is part of an etcd quorum' >&2
    return 1
  fi
  cat "$work/serving"
}
# send FILE HOST PATH: the copy is renamed into place once it is complete.
send() {
  remote "$2" "mkdir -p ${3%/*} && umask 077 && cat > $3.part && mv $3.part $3" < "$1"
}
# fetch HOST PATH FILE
fetch() {
  local host=$1
  if [ "$host" = serving ]; then host=$(serving); fi
  remote "$host" "cat $2" < /dev/null > "$3.part"
  mv "$3.part" "$3"
}
is_powered_off() { [[ ,$powered_off, = *",$1,"* ]]; }
# is_host_lost HOST EXIT_CODE ERROR_FILE: whether a failed call shows that the host is off. If ssh cannot tell, the operator must.
is_host_lost() {
  # In a cloud, the API no longer lists a machine that was deleted.
  if [ "$2" = 255 ] && [ -n "${api-}" ] && ! address_of "$1" > /dev/null; then return 0; fi
  case $(reachability_of "$@") in
    unreachable) return 0 ;;
    unknown) is_powered_off "$1" ;;
    *) return 1 ;;
  esac
}
# skip_if_lost HOST EXIT_CODE: ends a step's check. A lost host has nothing to do.
skip_if_lost() {
  if [ "$2" = 0 ]; then return; fi
  if is_host_lost "$1" "$2" "$work/check-errors-$1"; then echo "yes: $1 does not answer" && return; fi
  if [ "$(reachability_of "$1" "$2" "$work/check-errors-$1")" = unknown ]; then
    echo "$1 may be running (if it is off, add --powered-off $1): $(failure_of "$1" "$2" "$work/check-errors-$1")" >&2
  fi
  return 1
}
log_in() { on "$1" <<< true; }
# probe_hosts FUNCTION HOST...: calls it for all at once, with the output in $work/probe-HOST, and sets `silent` to the lost hosts.
# Any other failure ends the script: that host could keep running next to a recovered cluster.
probe_hosts() {
  local host code file unknown='' probes=()
  silent=''
  for host in "${@:2}"; do
    "$1" "$host" > "$work/probe-$host" 2> "$work/probe-errors-$host" &
    probes+=($!)
  done
  for host in "${@:2}"; do
    code=0 file=$work/probe-errors-$host
    wait "${probes[0]}" || code=$?
    probes=("${probes[@]:1}")
    if [ "$code" = 0 ]; then
      if is_powered_off "$host"; then refuse "$(tell '%s is in --powered-off, but it answers' "$host")"; fi
    elif is_host_lost "$host" "$code" "$file"; then
      silent="$silent $host"
    elif [ "$(reachability_of "$host" "$code" "$file")" = unknown ]; then
      unknown+=,$host
      say "$host: $(failure_of "$host" "$code" "$file")" >> "$work/unknown-hosts"
    else
      cat "$file" >&2
      refuse "$host is reachable, but the check failed: exit code $code"
    fi
  done
  if [ -z "$unknown" ]; then return; fi
  unknown=$powered_off$unknown
  refuse "$(tell 'these masters may still be running. Fix the login, or make sure that they are off and add --powered-off %s' "${unknown#,}")
$(< "$work/unknown-hosts")"
}
