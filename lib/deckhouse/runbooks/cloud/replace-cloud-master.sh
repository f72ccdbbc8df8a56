# Finds out where the lost member was. Once its machine is deleted, the API has no node that would tell it, and only etcd knows.
find_lost() {
  new_address=$(address_of "$dead" || true)
  dead_address=$(on serving << 'HOST' || true
members | awk -F '[ ,/:]+' -v name="$dead" '$3 == name { print $5; exit }'
HOST
  )
  dead_address=${dead_address:-$new_address}
}
