# No client uses the member that is being removed
is_clients_gone() {
  on "$1" << 'HOST'
# @unless_done@
connections=$(ss -Htn state established '( sport = :@port@ )')
# etcd also connects to itself, so skip connections from its own address.
client=$(awk '{ sub(/:[0-9]+$/, "", $3); sub(/:[0-9]+$/, "", $4) } $3 != $4 { print $4; exit }' <<< "$connections")
if [ -n "$client" ]; then echo "no: $client still uses it" && return; fi
# @warning@
echo yes
HOST
}

# shellcheck disable=SC2154 # the restore sets restored
unless_restored() {
  if [ -e "$restored" ]; then echo yes && return; fi
}

# A member that is not running has no connections, even while API servers run.
# shellcheck disable=SC2154 # `on` sets host
warn_if_stopped() {
  if ! runs_etcd; then echo "yes: warning: etcd is not running on $host, so this cannot be checked there. Make sure that every API server is stopped" && return; fi
}
