none_leaves() {
  # Once the removed masters have lost their role, high availability may be off again.
  roles=$(kube get nodes "${leaving[@]}" -o 'jsonpath={.items[*].metadata.labels}{.metadata.labels}')
  case $roles in *node-role.kubernetes.io/control-plane*) ;; *) echo yes && return ;; esac
}

# The target node group can accept these hosts
is_group_takes_hosts() {
  type=$(kube get nodegroup @group@ --ignore-not-found -o 'jsonpath={.spec.nodeType}')
  case $type in
    Static | CloudStatic) ;;
    *) echo "no: there is no group @group@ of static nodes" && return ;;
  esac
  instance=$(kube get staticinstances -o "jsonpath={.items[?(@.status.nodeRef.name==\"$1\")].metadata.name}")
  if [ -n "$instance" ]; then echo "no: $1 has a StaticInstance, which cannot change its group" && return; fi
  echo yes
}

# No control plane runs on the host
is_end_control_plane() {
  on "$1" << 'HOST'
for file in /etc/kubernetes/manifests/{etcd,kube-apiserver,kube-scheduler,kube-controller-manager}.yaml; do
  if [ -e "$file" ]; then echo "no: $file is still present" && return; fi
done
if runs_etcd || runs '(^|/)kube-(apiserver|controller-manager|scheduler) '; then echo no; else echo yes; fi
HOST
}
do_end_control_plane() {
  on "$1" << 'HOST'
rm -f /etc/kubernetes/manifests/{etcd,kube-apiserver,kube-scheduler,kube-controller-manager}.yaml
HOST
}

# The keys and data of the cluster are removed from the host
is_strip_control_plane() {
  on "$1" << 'HOST'
for path in /etc/kubernetes/{scheduler,controller-manager,admin,super-admin}.conf /etc/kubernetes/authorization-webhook-config.yaml /root/.kube/config /etc/kubernetes/deckhouse /etc/kubernetes/pki/{ca.key,apiserver*,etcd,front-proxy*,sa.*} /var/lib/etcd/* /var/lib/etcd-old /var/lib/kvorum/{backup,salvage,snapshot.db}; do
  if [ -e "$path" ]; then echo "no: $path still exists" && return; fi
done
echo yes
HOST
}
do_strip_control_plane() {
  on "$1" << 'HOST'
rm -rf /etc/kubernetes/{scheduler,controller-manager,admin,super-admin}.conf
rm -rf /etc/kubernetes/authorization-webhook-config.yaml
rm -rf /root/.kube/config
rm -rf /etc/kubernetes/deckhouse
rm -rf /etc/kubernetes/pki/{ca.key,apiserver*,etcd,front-proxy*,sa.*}
rm -rf /var/lib/etcd/*
rm -rf /var/lib/etcd-old
rm -rf /var/lib/kvorum/{backup,salvage,snapshot.db}
HOST
}

# The host is a worker
is_join_group() {
  current_group=$(kube get node "$1" -o 'jsonpath={.metadata.labels.node\.deckhouse\.io/group}')
  ready=$(kube get node "$1" -o 'jsonpath={.status.conditions[?(@.type=="Ready")].status}')
  if [ "$current_group" != @group@ ]; then echo "no: its group is ${current_group:-none}" && return; fi
  if [ "$ready" = True ]; then echo yes; else echo "no: the node is not Ready"; fi
}
do_join_group() {
  kube label node "$1" node.deckhouse.io/group=@group@ --overwrite
}
