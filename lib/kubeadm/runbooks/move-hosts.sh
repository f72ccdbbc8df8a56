# A moving host has its old address until it has left the cluster. Then its name belongs to the new machine.
places() {
  # moved_address_of HOST: `address_of` tries this first.
  moved_address_of() {
    [ -e "$work/left-$1" ] || return 1
    case $1 in
      # @places@
      *) return 1 ;;
    esac
  }
  former_address_of() { hosts_move='' address_of "$1"; }
  hosts_move=yes addresses="$addresses @coming@"
}

# Ends a check with yes when etcd has no member at the address that a master leaves.
until_no_member() {
  its_address=$(former_address_of "$1")
  state=$(on serving << 'HOST'
member_state "$its_address"
HOST
  )
  if [ "$state" = absent ]; then touch "$work/left-$1" && echo yes && return; fi
}

# The same for a host without a member: the API has no node at that address.
until_no_node() {
  state=$(kube get node "$1" --ignore-not-found -o 'jsonpath={.status.addresses[?(@.type=="InternalIP")].address}')
  if [ "$state" != "$(former_address_of "$1")" ]; then touch "$work/left-$1" && echo yes && return; fi
}

# The files on the host have the new addresses
is_know_places() {
  on "$1" << 'HOST'
for file in /etc/hosts /etc/haproxy/haproxy.cfg /etc/keepalived/keepalived.conf; do
  if grep -qswF @former@ "$file"; then echo "no: $file has an old address" && return; fi
done
echo yes
HOST
}
do_know_places() {
  on "$1" << 'HOST'
for file in /etc/hosts /etc/haproxy/haproxy.cfg /etc/keepalived/keepalived.conf; do
  if ! grep -qswF @former@ "$file"; then continue; fi
  sed -i @changes@ "$file"
  if [ "$file" != /etc/hosts ]; then systemctl restart "$(basename "${file%/*}")"; fi
done
HOST
}
