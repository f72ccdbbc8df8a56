# No client uses the member that is being removed
is_clients_gone() {
  on "$1" << 'HOST'
# @unless_done@
open=$(ss -Htn state established '( sport = :@port@ )')
# etcd is a client of itself.
client=$(awk '{ sub(/:[0-9]+$/, "", $3); sub(/:[0-9]+$/, "", $4) } $3 != $4 { print $4; exit }' <<< "$open")
if [ -z "$client" ]; then echo yes; else echo "no: $client still uses it"; fi
HOST
}

unless_restored() {
  if [ -e "$restored" ]; then echo yes && return; fi
}
