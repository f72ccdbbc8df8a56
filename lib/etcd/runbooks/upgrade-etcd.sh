find_etcd() {
  found=$(etcd --version | sed -n 's/^etcd Version: //p' || true)
}

# The member runs etcd {version}
is_upgrade_etcd() {
  on "$1" << 'HOST'
running=$(etcdctl endpoint status -w json | sed 's/.*"version":"\([0-9.]*\)".*/\1/')
case $running in @version@) echo yes ;; *) echo "no: it runs $running" ;; esac
HOST
}
do_upgrade_etcd() {
  on "$1" << 'HOST'
# @hand_over@
systemctl daemon-reload
systemctl restart --no-block @unit@
HOST
}

# The etcd cluster version is {version}
is_works_as_new() {
  on serving << 'HOST'
response=$(curl --silent --fail --max-time 5 --cacert "$ETCDCTL_CACERT" --cert "$ETCDCTL_CERT" --key "$ETCDCTL_KEY" "$ETCDCTL_ENDPOINTS/version")
cluster_version=$(sed 's/.*"etcdcluster":"\([0-9]*\.[0-9]*\).*/\1/' <<< "$response")
if [ "$cluster_version" = @version@ ]; then echo yes; else echo "no: the etcd cluster version is still $cluster_version"; fi
HOST
}
