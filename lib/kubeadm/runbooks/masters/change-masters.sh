# Ends a check with yes once the host is an etcd member.
unless_master() {
  state=$(on serving << 'HOST'
member_state "$its_address"
HOST
  )
  if [ "$state" != absent ]; then echo yes && return; fi
}

# The host does not hold the API virtual IP
is_stop_balancer() {
  on "$1" << 'HOST'
# @unless_pods_run@
if systemctl --quiet is-active keepalived; then echo no; else echo yes; fi
HOST
}
do_stop_balancer() {
  on "$1" << 'HOST'
# @stop_pods@
if systemctl cat keepalived > /dev/null 2>&1; then systemctl disable --now keepalived; fi
HOST
}
