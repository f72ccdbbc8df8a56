# Each master has a valid admin.conf
is_recreate_admin() {
  status=0
  on "$1" << 'HOST' || status=$?
# @credentials@
if ! can_verify ca; then echo "openssl or $pki/ca.crt is missing on $host. Run repair-host" >&2 && exit 1; fi
if [ -n "$(damaged_credentials admin)" ]; then echo "no: it is missing or damaged on $host" && return; fi
collect_kubeconfig admin.conf
certificate=${certificate_of[admin.conf]-}
# A kubeconfig with a token has no certificate to check.
if [ -z "$certificate" ]; then echo yes && return; fi
if ! printf '%s\n' "$certificate" | openssl x509 -noout -checkend 0 > /dev/null; then echo "no: it has expired on $host" && return; fi
subject=$(printf '%s\n' "$certificate" | openssl x509 -noout -subject)
if [[ $subject =~ kubeadm:cluster-admins|system:masters ]]; then echo yes; else echo "no: it is not an administrator's on $host"; fi
HOST
  skip_if_lost "$1" "$status"
}
do_recreate_admin() {
  on "$1" << 'HOST'
# @sign_kubeconfig@
umask 077
admin=/etc/kubernetes/admin.conf
sign_kubeconfig 'https://@endpoint@' --client-name=kubernetes-admin --org=kubeadm:cluster-admins > "$admin.new"
mkdir -p /var/lib/kvorum/before-repair
if [ -e "$admin" ]; then cp -a "$admin" "/var/lib/kvorum/before-repair/admin.conf-$(date +%s)"; fi
sync "$admin.new"
mv "$admin.new" "$admin"
HOST
}

# Lines for a master: sets server to an API server that is ready.
find_server() {
  server=''
  for one in $address $addresses; do
    if curl --silent --fail --insecure --max-time 5 --output /dev/null "https://$one:6443/readyz"; then server=https://$one:6443 && break; fi
  done
  if [ -z "$server" ]; then echo 'no API server is ready. Run the runbook status' >&2 && exit 1; fi
}

# Administrators have all permissions
is_bind_admins() {
  on serving << 'HOST'
# @find_server@
output=$(kubectl "--server=$server" --request-timeout=10s auth can-i '*' '*' --all-namespaces 2>&1 | tail -n 1 || true)
case $output in
  yes) echo yes ;;
  no*) echo 'no: the group kubeadm:cluster-admins is not bound to an intact cluster-admin role' ;;
  *) echo "$output" >&2 && exit 1 ;;
esac
HOST
}
do_bind_admins() {
  on serving << 'HOST'
# @find_server@
# @sign_kubeconfig@
# The group system:masters needs no binding, and cannot be revoked. So its key is only in memory, and is valid for ten minutes.
scratch=$(mktemp -d /run/kvorum-admin.XXXXXX)
trap 'rm -rf "$scratch"' EXIT
sign_kubeconfig "$server" --client-name=restore-admin-access --org=system:masters --validity-period=10m > "$scratch/kubeconfig"
kubectl "--kubeconfig=$scratch/kubeconfig" --request-timeout=20s auth reconcile -f - << END
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata: {name: cluster-admin}
rules: [{apiGroups: ['*'], resources: ['*'], verbs: ['*']}, {nonResourceURLs: ['*'], verbs: ['*']}]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata: {name: 'kubeadm:cluster-admins'}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: cluster-admin}
subjects: [{apiGroup: rbac.authorization.k8s.io, kind: Group, name: 'kubeadm:cluster-admins'}]
END
HOST
}

# Each API server accepts the admin.conf of its master
is_admin_accepted() {
  status=0
  on "$1" << 'HOST' || status=$?
if ! curl --silent --insecure --max-time 5 --output /dev/null "https://$address:6443/readyz"; then echo "yes: the API server of $host does not run" && return; fi
output=$(kubectl "--server=https://$address:6443" --request-timeout=10s auth can-i '*' '*' --all-namespaces 2>&1 | tail -n 1 || true)
if [ "$output" = yes ]; then echo yes; else echo "no: $output. Run the runbook repair-host with --node $host"; fi
HOST
  skip_if_lost "$1" "$status"
}
