# Every master can reach the members in the new list, and they belong to the same etcd cluster
is_reach_servers() {
  on "$1" << 'HOST'
pid=$(pgrep -o -f '^kube-apiserver ') || { echo 'no: the API server does not run' && return; }
flag() { tr "\0" "\n" < "/proc/$pid/cmdline" | sed -n "s/^--$1=//p"; }
identity='' wanted='@servers@'
for server in $(flag etcd-servers | tr , ' ') $wanted; do
  # This read needs a quorum. The key, "kvorum" in base64, does not exist.
  output=$(curl --silent --fail --max-time 5 --cacert "$(flag etcd-cafile)" --cert "$(flag etcd-certfile)" \
    --key "$(flag etcd-keyfile)" --data '{"key":"a3ZvcnVt"}' "$server/v3/kv/range" || true)
  found=$(sed -n 's/.*"cluster_id":"\([0-9]*\)".*/\1/p' <<< "$output")
  if [ -z "$found" ]; then
    case " $wanted " in *" $server "*) echo "no: $server does not serve yet" && return ;; esac
  elif [ "${identity:-$found}" != "$found" ]; then
    echo "no: $server belongs to another etcd cluster" && return
  else
    identity=$found
  fi
done
echo yes
HOST
}

# The kubeadm configuration has the new list
is_record_servers() {
  on serving << 'HOST'
config=$(kubectl -n kube-system get configmap kubeadm-config -o 'jsonpath={.data.ClusterConfiguration}')
found=$(awk '$1 == "endpoints:" { on = 1; next } on && $1 == "-" { print $2; next } { on = 0 }' <<< "$config" | tr "\n" " ")
if [ "$found" = '@servers@ ' ]; then echo yes; else echo "no: the kubeadm configuration has ${found:-no external etcd}"; fi
HOST
}
do_record_servers() {
  on serving << 'HOST'
config=$(kubectl -n kube-system get configmap kubeadm-config -o 'jsonpath={.data.ClusterConfiguration}')
{
  printf 'data:\n  ClusterConfiguration: |\n'
  awk -v servers='@servers@' '
    $1 == "endpoints:" {
      print
      indent = substr($0, 1, index($0, "e") - 1)
      count = split(servers, all, " ")
      for (i = 1; i <= count; i++) print indent "- " all[i]
      old = 1
      next
    }
    old && $1 == "-" { next }
    { old = 0; print }' <<< "$config" | sed 's/^/    /'
} > /run/kvorum-kubeadm-config.yaml
kubectl -n kube-system patch configmap kubeadm-config --type=merge --patch-file=/run/kvorum-kubeadm-config.yaml
rm /run/kvorum-kubeadm-config.yaml
HOST
}

# The API server lists both the old and the new members
is_learn_servers() {
  on "$1" << 'HOST'
pid=$(pgrep -o -f '^kube-apiserver ') || { echo 'no: the API server does not run' && return; }
flag() { tr "\0" "\n" < "/proc/$pid/cmdline" | sed -n "s/^--$1=//p"; }
running=$(flag etcd-servers)
for server in @coming@; do
  case ",$running," in *",$server,"*) ;; *) echo "no: it runs with $running" && return ;; esac
done
echo yes
HOST
}
do_learn_servers() {
  on "$1" << 'HOST'
umask 077
mkdir -p /etc/kubernetes/stopped
# The kubelet must never see half of a manifest: it is written elsewhere, and moved.
sed 's|^\( *- --etcd-servers=\).*|\1@list@|' /etc/kubernetes/manifests/kube-apiserver.yaml > /etc/kubernetes/stopped/kube-apiserver.next
mv /etc/kubernetes/stopped/kube-apiserver.next /etc/kubernetes/manifests/kube-apiserver.yaml
HOST
}

# The API server has the new list of members
is_use_servers() {
  on "$1" << 'HOST'
pid=$(pgrep -o -f '^kube-apiserver ') || { echo 'no: the API server does not run' && return; }
flag() { tr "\0" "\n" < "/proc/$pid/cmdline" | sed -n "s/^--$1=//p"; }
running=$(flag etcd-servers)
if [ "$running" != '@list@' ]; then echo "no: it runs with $running" && return; fi
echo yes
HOST
}
do_use_servers() {
  on "$1" << 'HOST'
umask 077
mkdir -p /etc/kubernetes/stopped
# The kubelet must never see half of a manifest: it is written elsewhere, and moved.
sed 's|^\( *- --etcd-servers=\).*|\1@list@|' /etc/kubernetes/manifests/kube-apiserver.yaml > /etc/kubernetes/stopped/kube-apiserver.next
mv /etc/kubernetes/stopped/kube-apiserver.next /etc/kubernetes/manifests/kube-apiserver.yaml
HOST
}
