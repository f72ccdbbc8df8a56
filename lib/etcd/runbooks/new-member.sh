# The host has no leftovers from a previous installation
is_clear_host() {
  leftovers=$(on "$1" << 'HOST'
if [ -e @data_dir@/member ]; then echo "the host has etcd data" && return; fi
HOST
  )
  if [ -z "$leftovers" ]; then echo yes && return; fi
  state=$(on serving << 'HOST'
member_state "$its_address"
HOST
  )
  if [ "$state" = absent ]; then echo "no: $leftovers"; else echo yes; fi
}
do_clear_host() {
  on "$1" << 'HOST'
systemctl stop @unit@
mkdir -p @data_dir@-old
if [ -e @data_dir@/member ]; then mv @data_dir@/member "@data_dir@-old/$(date +%s)"; fi
HOST
}

# The new member is added to etcd
is_add_learner() {
  on serving << 'HOST'
state=$(member_state "$its_address")
answer test "$state" != absent
HOST
}
do_add_learner() {
  on serving << 'HOST'
etcdctl member add "$its_name" --learner --peer-urls="https://$its_address:@port@"
HOST
}

# The new member is running and copying the data
is_start_learner() {
  on serving << 'HOST'
state=$(member_state "$its_address")
case $state in learner | voter) echo yes ;; *) echo "no: its member is $state" ;; esac
HOST
}
do_start_learner() {
  members_now=$(on serving << 'HOST'
etcdctl member list -w simple | awk -F ', ' -v name="$its_name" '{ printf "%s%s=%s", (NR > 1 ? "," : ""), ($3 == "" ? name : $3), $4 }'
HOST
  )
  on "$1" << 'HOST'
# Without these flags, etcd would start a new cluster instead of joining.
sed -i -e 's/--initial-cluster-state=new/--initial-cluster-state=existing/' -e "s|--initial-cluster=[^ ]*|--initial-cluster=$members_now|" /etc/systemd/system/@unit@
systemctl daemon-reload
systemctl restart @unit@
HOST
}

# The new member is promoted to a voting member
is_promote_learner() {
  on serving << 'HOST'
answer serves "$its_address"
HOST
}
do_promote_learner() {
  on serving << 'HOST'
id=$(etcdctl member list -w simple | awk -F ', ' -v url="https://$its_address:@port@" '$4 == url { print $1 }')
# This fails until the learner has caught up, and is safe to repeat.
etcdctl member promote "$id"
HOST
}
