# The ConfigMap kubeadm-config has the settings of the program
is_store_accepted() {
  on "$1" << 'HOST'
# @find_accepted@
stored=$(kubectl -n kube-system get configmap kubeadm-config --ignore-not-found -o 'jsonpath={.data.ClusterConfiguration}')
answer test "$stored" = "$settings"
HOST
}
do_store_accepted() {
  on "$1" << 'HOST'
# @find_accepted@
umask 077
mkdir -p /var/lib/kvorum/manifests-before
stored=$(kubectl -n kube-system get configmap kubeadm-config --ignore-not-found -o yaml)
printf '%s\n' "$stored" > /var/lib/kvorum/manifests-before/kubeadm-config
if [ -n "$stored" ]; then verb=replace; else verb=create; fi
kubectl -n kube-system create configmap kubeadm-config --from-literal="ClusterConfiguration=$settings"$'\n' --dry-run=client -o yaml | kubectl "$verb" -f -
HOST
}
