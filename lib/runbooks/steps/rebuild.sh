since_is_past() {
  if [ "$since" -gt "$(date +%s)" ]; then refuse "--since: that time is in the future"; fi
}

# Ends a check with yes for a master that has its new machine. A system gets its machine-id when it is installed or boots for the first time,
# and keeps it.
unless_new() {
  installed=$(on "$1" << 'HOST'
stat -c %Y /etc/machine-id
HOST
  )
  if [ "$installed" -ge "$since" ]; then echo yes && return; fi
}

# Ends a check with no for a master that still has its old machine.
unless_old() {
  installed=$(on "$1" << 'HOST'
stat -c %Y /etc/machine-id
HOST
  )
  if [ "$installed" -lt "$since" ]; then echo "no: it is still the old machine" && return; fi
}
