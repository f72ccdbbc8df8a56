# etcd has the data of the snapshot, and the masters have its keys
is_verify_restored() {
  uid=$(on "$1" << 'HOST'
namespace=$(etcdctl get /registry/namespaces/kube-system --print-value-only | tr -d '\0')
if [[ $namespace =~ [0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12} ]]; then echo "${BASH_REMATCH[0]}"; fi
HOST
  )
  if [ -z "$uid" ]; then echo 'yes: not checked, because the data is encrypted or has another prefix' && return; fi
  if ! grep -qaF "$uid" < <(gzip -c -d -f < "$snapshot"); then
    echo "no: etcd on $1 does not have the snapshot's namespace kube-system" && return
  fi
  on "$1" << 'HOST'
config=/etc/kubernetes/encryption/config.yaml
# An imported cluster may keep its keys elsewhere.
if [ ! -e "$config" ]; then echo yes && return; fi
used=$(ETCDCTL_COMMAND_TIMEOUT=50s etcdctl get /registry/secrets/ --prefix --print-value-only |
  { grep -a -o -E '^k8s:enc:secretbox:v1:key[0-9]+:' || [ $? = 1 ]; } | cut -d : -f 5 | sort -u)
for name in $used; do
  if ! grep -qw "$name" "$config"; then
    echo "no: Secrets are encrypted with $name. Add that key to $config on $host" && return
  fi
done
echo yes
HOST
}

# flannel uses no other Pod subnet than that of the restored Node
is_reset_pod_subnet() {
  on "$1" << 'HOST'
if [ ! -s /run/flannel/subnet.env ]; then echo yes && return; fi
# The file has the first address of the subnet.
IFS=./ read -r a b c d length <<< "$(sed -n 's/^FLANNEL_SUBNET=//p' /run/flannel/subnet.env)"
if [ -z "$length" ]; then echo yes && return; fi
# Some clusters encrypt their Nodes, or give them other names than their hosts.
node=$(etcdctl get "/registry/minions/$host" --print-value-only | tr -d '\0')
case $node in '' | k8s:enc:* | *"$a.$b.$c.$((d - 1))/$length"*) echo yes ;; *) echo no ;; esac
HOST
}
do_reset_pod_subnet() {
  on "$1" << 'HOST'
# flanneld reads its subnet only when it starts, and the bridge keeps the address that it was created with.
pkill -KILL -x flanneld || [ $? = 1 ]
# @forget_pod_subnet@
HOST
}
