# Finds the lost member's address in etcd, because its Node is deleted with its machine.
find_lost() {
  new_address=$(address_of "$dead" || true)
  dead_address=$(on serving << 'HOST' || true
members | awk -F '[ ,/:]+' -v name="$dead" '$3 == name { print $5; exit }'
HOST
  )
  dead_address=${dead_address:-$new_address}
}
