# Nothing of an earlier life is on the host
is_clear_host() {
  left=$(on "$1" << 'HOST'
if [ -e /var/lib/etcd/member ]; then echo "there are data of etcd" && return; fi
for file in @marks@; do
  if [ -e "$file" ]; then echo "it was a master" && return; fi
done
HOST
  )
  if [ -z "$left" ]; then echo yes && return; fi
  state=$(on serving << 'HOST'
standing "$its_address"
HOST
  )
  if [ "$state" = absent ]; then echo "no: $left"; else echo yes; fi
}
do_clear_host() {
  on "$1" << 'HOST'
# @stop_joining@
# Without this phase kubeadm leaves the data of etcd alone: it would delete the last copy, too.
kubeadm reset --force --skip-phases=remove-etcd-member
mkdir -p /var/lib/etcd-old
if [ -e /var/lib/etcd/member ]; then mv /var/lib/etcd/member "/var/lib/etcd-old/$(date +%s)"; fi
rm -rf /etc/kubernetes/stopped /var/lib/kvorum/member /var/lib/kvorum/begun-*
# Hosts that join when they boot have their CAs here.
if [ -e /etc/kvorum/pki ]; then mkdir -p /etc/kubernetes/pki && cp -R /etc/kvorum/pki/. /etc/kubernetes/pki/; fi
HOST
}

# apply.sh enables the unit once the installer has finished.
is_installed() {
  if systemctl is-enabled --quiet kvorum-join.service; then echo yes; else echo "no: apply.sh has not installed it yet"; fi
}

stop_joining() {
  for unit in kvorum-init kvorum-join; do
    if [ -e "/etc/systemd/system/$unit.service" ]; then systemctl stop "$unit"; fi
  done
}

# Token and key are in files of root, and in no list of processes. The kubeconfig has a token, because clusters that let nobody in without a name
# do not tell strangers who they are.
do_join_master() {
  discovery=$(on serving << 'HOST'
token=$(kubeadm token create --ttl=1h)
server=$(kubectl config view -o 'jsonpath={.clusters[0].cluster.server}')
ca=$(base64 -w 0 /etc/kubernetes/pki/ca.crt)
clusters="[{name: c, cluster: {server: \"$server\", certificate-authority-data: $ca}}]"
users="[{name: u, user: {token: $token}}]"
echo "{apiVersion: v1, kind: Config, clusters: $clusters, users: $users, contexts: [{name: x, context: {cluster: c, user: u}}], current-context: x}"
HOST
  )
  certificate_key=$(on serving << 'HOST'
key=$(kubeadm certs certificate-key)
kubeadm init phase upload-certs --upload-certs --certificate-key="$key" > /dev/null
echo "$key"
HOST
  )
  on "$1" << 'HOST'
umask 077
mkdir -p /run/kvorum-join
echo "$discovery" > /run/kvorum-join/discovery.conf
cat > /run/kvorum-join/join.yaml << END
apiVersion: kubeadm.k8s.io/@api@
kind: JoinConfiguration
discovery: {file: {kubeConfigPath: /run/kvorum-join/discovery.conf}}
nodeRegistration: {name: "$host", ignorePreflightErrors: [@leftovers@]}
controlPlane: {certificateKey: "$certificate_key", localAPIEndpoint: {advertiseAddress: "$address"}}
END
kubeadm join --config=/run/kvorum-join/join.yaml
rm -r /run/kvorum-join
HOST
}

# A host that joins when it boots: one that is at work already is left alone.
do_start_join() {
  on serving << 'HOST'
# The token with which hosts join ends after a day.
systemctl start kvorum-token
HOST
  on "$1" << 'HOST'
for unit in kvorum-init kvorum-join; do
  if [ -e "/etc/systemd/system/$unit.service" ]; then systemctl start --no-block "$unit"; fi
done
HOST
}

# The host is a master, where the masters carry no member of etcd.
is_master_without_member() {
  on serving << 'HOST'
state=$(standing "$its_address")
if [ "$state" = voter ]; then echo yes; else echo "no: it is not a master yet"; fi
HOST
}

# The host is a worker
is_join_worker() {
  ready='jsonpath={.status.conditions[?(@.type=="Ready")].status}'
  answer test "$(kube get node "$1" --ignore-not-found -o "$ready")" = True
}
do_join_worker() {
  discovery=$(on serving << 'HOST'
token=$(kubeadm token create --ttl=1h)
server=$(kubectl config view -o 'jsonpath={.clusters[0].cluster.server}')
ca=$(base64 -w 0 /etc/kubernetes/pki/ca.crt)
clusters="[{name: c, cluster: {server: \"$server\", certificate-authority-data: $ca}}]"
users="[{name: u, user: {token: $token}}]"
echo "{apiVersion: v1, kind: Config, clusters: $clusters, users: $users, contexts: [{name: x, context: {cluster: c, user: u}}], current-context: x}"
HOST
  )
  on "$1" << 'HOST'
umask 077
mkdir -p /run/kvorum-join
echo "$discovery" > /run/kvorum-join/discovery.conf
cat > /run/kvorum-join/join.yaml << END
apiVersion: kubeadm.k8s.io/@api@
kind: JoinConfiguration
discovery: {file: {kubeConfigPath: /run/kvorum-join/discovery.conf}}
nodeRegistration: {name: "$host", ignorePreflightErrors: [@leftovers@]}
END
kubeadm join --config=/run/kvorum-join/join.yaml
rm -r /run/kvorum-join
HOST
}
