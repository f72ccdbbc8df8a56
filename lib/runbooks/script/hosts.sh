# about HOST: the name and address of the host that a step is about. Other hosts get them, too.
about() {
  its_name=$1 its_address=$(address_of "$1" || true)
}
# serving: a master whose etcd takes part in the majority. Those that leave, or are lost, are none.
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
# send FILE HOST PATH, fetch HOST PATH FILE: a copy takes its name when it is whole.
send() {
  remote "$(address_of "$2")" "mkdir -p ${3%/*} && umask 077 && cat > $3.part && mv $3.part $3" < "$1"
}
fetch() {
  local host=$1
  if [ "$host" = serving ]; then host=$(serving); fi
  remote "$(address_of "$host")" "cat $2" < /dev/null > "$3.part"
  mv "$3.part" "$3"
}
