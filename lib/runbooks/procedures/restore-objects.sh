# Chooses the master that serves the snapshot, and the file for the objects.
choose_helper() {
  helper=$(serving 2> /dev/null || true)
  if [ -z "$helper" ]; then refuse "no master is part of an etcd quorum"; fi
  if [ "$object_kind" = all ] && [ -z "$object_namespace" ]; then refuse '--kind all needs a --namespace'; fi
  # Stop the temporary servers if the run fails.
  clean_up() { do_stop_serving "$helper"; }
  found=$backups/$(cksum < "$snapshot" | tr " " -)-$object_kind-${object_namespace:-cluster}-${object_name:-all}.yaml
}

# A temporary API server serves the snapshot on the loopback address of a master
is_serve_snapshot() {
  if [ -s "$found" ]; then echo yes && return; fi
  on "$1" << 'HOST'
if kubectl --server=https://127.0.0.1:16443 --tls-server-name=kubernetes --request-timeout=5s get --raw=/readyz > /dev/null; then echo yes && return; fi
if [ -e /var/lib/kvorum/objects ]; then echo "no: the temporary API server is not ready. To see why, run journalctl -u kvorum-objects-api -u kvorum-objects-etcd on $host"; else echo no; fi
HOST
}
do_serve_snapshot() {
  send "$snapshot" "$1" /var/lib/kvorum/objects/snapshot.db
  on "$1" << 'HOST'
umask 077
cd /var/lib/kvorum/objects
systemctl stop kvorum-objects-api kvorum-objects-etcd 2> /dev/null || true
rm -rf data
# @to_snapshot@
@tool@ snapshot restore snapshot.db --data-dir=data
cp "/proc/$(pgrep -o -x kube-apiserver)/exe" apiserver
# It gets the flags of the real API server, so that it can decrypt Secrets.
flags=()
while IFS= read -r -d '' flag; do
  if [[ $flag == --* && ! $flag =~ ^--(etcd-servers|secure-port|bind-address|advertise-address|audit-|authorization-) ]]; then flags+=("$flag"); fi
done < "/proc/$(pgrep -o -x kube-apiserver)/cmdline"
# The timeouts stop both servers even if this script is killed.
systemd-run --quiet --collect --unit=kvorum-objects-etcd timeout 900 "$(command -v etcd)" --data-dir="$PWD/data" \
  --listen-client-urls=https://127.0.0.1:23790 --advertise-client-urls=https://127.0.0.1:23790 --listen-peer-urls=http://127.0.0.1:23800 \
  --client-cert-auth --trusted-ca-file=@pki@/etcd/ca.crt --cert-file=@pki@/etcd/server.crt --key-file=@pki@/etcd/server.key
# An API server gives up when its etcd takes long to start, as on a busy master.
echo 'until "$@"; do sleep 2; done' > again
systemd-run --quiet --collect --unit=kvorum-objects-api timeout 900 sh "$PWD/again" "$PWD/apiserver" "${flags[@]}" --etcd-servers=https://127.0.0.1:23790 \
  --secure-port=16443 --bind-address=127.0.0.1 --authorization-mode=RBAC
HOST
}

# The objects are saved in a file on your machine
is_find_objects() {
  answer test -s "$found"
}
do_find_objects() {
  objects=$(on "$1" << 'HOST'
server=(kubectl --server=https://127.0.0.1:16443 --tls-server-name=kubernetes)
get=("${server[@]}" get ${object_namespace:+--namespace="$object_namespace"})
if [ "$object_kind" = all ]; then
  # Dependencies come first. Objects that their owner or the cluster recreates are left out.
  first='serviceaccounts secrets configmaps persistentvolumeclaims roles.rbac.authorization.k8s.io services'
  made='events|events.events.k8s.io|endpoints|endpointslices.discovery.k8s.io|leases.coordination.k8s.io'
  others=$("${server[@]}" api-resources --namespaced --verbs=list,create -o name | grep -vxE "$made|${first// /|}")
  names=$("${get[@]}" namespace "$object_namespace" -o name)
  for kind in $first $others; do
    names="$names $("${get[@]}" "$kind" -o 'jsonpath={range .items[*]}{.metadata.name} {.metadata.ownerReferences[0].kind}{"\n"}{end}' | awk -v kind="$kind" 'NF == 1 { print kind "/" $1 }')"
  done
else
  names=$("${get[@]}" "$object_kind" -o name ${object_name:+--field-selector="metadata.name=$object_name"})
fi
if [ -z "$names" ]; then echo "the snapshot has no such object" >&2 && exit 1; fi
for one in $names; do
  echo ---
  "${get[@]}" "$one" -o yaml | awk '/^[^ ]/ { section = $1; drop = section == "status:" }
/^kind:/ { kind = $2 }
/^  [^ -]/ {
  drop = section == "status:"
  if (section == "metadata:" && $1 ~ /^(uid|resourceVersion|creationTimestamp|deletionTimestamp|generation|selfLink|ownerReferences|managedFields):/) drop = 1
  if (section == "spec:" && kind == "Service" && $1 ~ /^clusterIPs?:/) drop = 1
}
!drop'
done
HOST
  )
  printf "%s\n" "$objects" > "$found"
}

# The objects exist in the cluster
is_create_objects() {
  if kube get -f - < "$found" > /dev/null; then echo yes; else echo no; fi
}
do_create_objects() {
  # Only missing objects are created. They are passed on standard input, because kubectl may run on another machine.
  rm -f "$work"/object-* "$work/missing"
  awk -v file="$work/object-" '/^---$/ { close(file n); n++; next } { print > (file n) }' "$found"
  for one in "$work"/object-*; do
    there=$(kube get --ignore-not-found -o name -f - < "$one")
    if [ -n "$there" ]; then continue; fi
    # The namespace must exist before the dry run of its objects.
    if grep -q '^kind: Namespace$' "$one"; then
      kube create -o name -f - < "$one" >> "$found.created"
    else
      { echo --- && cat "$one"; } >> "$work/missing"
    fi
  done
  if [ ! -e "$work/missing" ]; then return; fi
  # A dry run first, so that one invalid object does not leave a partial restore.
  kube create --dry-run=server -f - < "$work/missing"
  kube create -o name -f - < "$work/missing" >> "$found.created"
}

# The temporary copy of the snapshot is removed from the master
is_stop_serving() {
  on "$1" << 'HOST'
if [ -e /var/lib/kvorum/objects ]; then echo no; else echo yes; fi
HOST
}
do_stop_serving() {
  on "$1" << 'HOST'
systemctl stop kvorum-objects-api kvorum-objects-etcd || true
rm -rf /var/lib/kvorum/objects
HOST
}

# The file with the objects is removed from your machine
is_remove_objects() {
  answer test ! -e "$found"
}
do_remove_objects() {
  rm -f "$found"
}
