# The host has no leftovers from a previous installation
is_empty_host() {
  leftovers=$(on "$1" << 'HOST'
for path in /var/lib/etcd/member /var/lib/bashible; do
  if [ -e "$path" ]; then echo "$path still exists" && return; fi
done
HOST
  )
  if [ -z "$leftovers" ]; then echo yes && return; fi
  phase=$(kube get staticinstance "$1" --ignore-not-found -o 'jsonpath={.status.currentStatus.phase}')
  case $phase in Bootstrapping | Running) echo yes && return ;; esac
  # A master that was set up by hand has no StaticInstance. It is in use as long as it is an etcd member.
  state=$(on serving << 'HOST'
member_state "$its_address"
HOST
  )
  if [ "$state" = absent ]; then echo "no: $leftovers"; else echo yes; fi
}
do_empty_host() {
  on "$1" << 'HOST'
mkdir -p /var/lib/etcd-old
if [ -e /var/lib/etcd/member ]; then mv /var/lib/etcd/member "/var/lib/etcd-old/$(date +%s)"; fi
# Deckhouse's cleanup script wipes the node and reboots it.
clean=/var/lib/bashible/cleanup_static_node.sh
if [ -e "$clean" ]; then bash "$clean" --yes-i-am-sane-and-i-understand-what-i-am-doing; fi
HOST
}

# The machine has a pending StaticInstance
is_announce_instance() {
  credentials=$(kube get staticinstance "$1" --ignore-not-found -o 'jsonpath={.spec.credentialsRef.name}')
  if [ -z "$credentials" ]; then echo no && return; fi
  found=$(kube get sshcredentials "$credentials" --ignore-not-found -o name)
  if [ -n "$found" ]; then echo yes; else echo "no: apply the SSHCredentials $credentials"; fi
}
do_announce_instance() {
  kube label --local --filename=- --output=yaml node.deckhouse.io/allow-bootstrap=false < "$manifests"/*-StaticInstance-"$1".yaml |
    kube apply --filename=-
}

# The master group count includes all of them
is_open_master_group() {
  instances=$(kube get staticinstance "${managed[@]}" --ignore-not-found -o name)
  count=$(kube get nodegroup master -o 'jsonpath={.spec.staticInstances.count}')
  answer test "${count:-0}" -ge "$(wc -w <<< "$instances")"
}
do_open_master_group() {
  # The count is the number of the masters' StaticInstances.
  count=$(kube get staticinstance "${managed[@]}" --ignore-not-found --output=name | wc -l)
  kube patch --local --filename=- --type=merge --patch="{\"spec\":{\"staticInstances\":{\"count\":$count}}}" --output=yaml < "$manifests"/*-NodeGroup-master.yaml |
    kube apply --filename=-
}

# The host is a master
is_take_in_instance() {
  phase=$(kube get staticinstance "$1" --ignore-not-found -o 'jsonpath={.status.currentStatus.phase}')
  if [ "$phase" != Running ]; then echo "no: its StaticInstance is ${phase:-new}" && return; fi
# @is_master@
}
do_take_in_instance() {
  kube label staticinstance "$1" node.deckhouse.io/allow-bootstrap-
}

# The host has left etcd
is_dismiss_master() {
  on serving << 'HOST'
state=$(member_state "$its_address")
answer test "$state" = absent
HOST
}
do_dismiss_master() {
  on "$1" << 'HOST'
# @hand_over@
HOST
  kube label node "$1" node-role.kubernetes.io/control-plane- node-role.kubernetes.io/master- node.deckhouse.io/group-
}

# Deckhouse has cleaned the host
is_give_back_instance() {
  node=$(kube get node "$1" --ignore-not-found -o name)
  instance=$(kube get staticinstance "$1" --ignore-not-found -o name)
  phase=$(kube get staticinstance "$1" --ignore-not-found -o 'jsonpath={.status.currentStatus.phase}')
  if [ -n "$instance" ] && [ "$phase" != Pending ]; then echo "no: its StaticInstance is $phase" && return; fi
  answer test -z "$node"
}
do_give_back_instance() {
  kube label staticinstance "$1" node.deckhouse.io/allow-bootstrap=false --overwrite
}

# Deckhouse will not replace the host
is_forget_instance() {
  instance=$(kube get staticinstance "$1" --ignore-not-found -o name)
  if [ -n "$instance" ]; then echo no && return; fi
  leftovers=$(kube get staticinstance "${managed[@]}" --ignore-not-found -o name)
  count=$(kube get nodegroup master -o 'jsonpath={.spec.staticInstances.count}')
  answer test "${count:-0}" -le "$(wc -w <<< "$leftovers")"
}
do_forget_instance() {
  kube delete staticinstance "$1" --ignore-not-found
  # The count is the number of the masters' StaticInstances.
  count=$(kube get staticinstance "${managed[@]}" --ignore-not-found --output=name | wc -l)
  kube patch nodegroup master --type=merge --patch="{\"spec\":{\"staticInstances\":{\"count\":$count}}}"
}

# While a change is pending, its NodeGroup and StaticInstance manifests are in a folder next to the script.
find_manifests() {
  manifests=${0%.sh}
  for file in @files@; do
    compgen -G "$manifests/*-$file.yaml" > /dev/null || refuse "there is no $manifests/01-$file.yaml with the new manifest"
  done
}
