# Sets etcd to the version of the binaries on a healthy master.
either_version() {
  found=$(on serving << 'HOST'
etcdctl version | sed -n 's/^etcdctl version: \(3\.[0-9]*\).*/\1/p'
HOST
  ) || true
  etcd=${found:-$etcd}
}

# Ends a check with yes once there is a snapshot.
unless_backed_up() {
  case $(is_back_up workstation) in yes*) echo yes && return ;; esac
}

# Every member can be upgraded to etcd {next}
is_ready_for_etcd() {
  on "$1" << 'HOST'
running=$(etcdctl endpoint status -w json | sed 's/.*"version":"\([0-9.]*\)".*/\1/')
case $running in @next@.*) echo yes && return ;; esac
answer=$(curl --silent --fail --max-time 5 --cacert "$ETCDCTL_CACERT" --cert "$ETCDCTL_CERT" --key "$ETCDCTL_KEY" "$ETCDCTL_ENDPOINTS/version")
agreed=$(sed 's/.*"etcdcluster":"\([0-9]*\.[0-9]*\).*/\1/' <<< "$answer")
if [ "$agreed" != @version@ ]; then echo "no: the etcd cluster version is still $agreed" && return; fi
# @more@
echo yes
HOST
}
ready_for_etcd_3_6() {
  if [ "${running##*.}" -lt @oldest@ ]; then echo "no: its etcd is version $running" && return; fi
}
ready_for_etcd_3_7() {
  if runs '(^|/)etcd .*--experimental-'; then echo "no: it has --experimental-* flags that @next@ does not support" && return; fi
  if [ "${running##*.}" -lt @oldest@ ]; then echo "yes: warning: $host runs etcd $running; upgrade to 3.6.@oldest@ or later first" && return; fi
}

# The new {first} is installed
is_new_program() {
  on "$1" << 'HOST'
# @find@
case $found in @version@) echo yes ;; *) echo "no: @name@ is ${found:-not there}" ;; esac
HOST
}
send_program() {
  send "$programs/@name@" "$1" @folder@/@name@.new
}
take_programs() {
  on "$1" << 'HOST'
for file in @files@; do
  chmod 755 "$file.new"
  mv "$file.new" "$file"
done
HOST
}
