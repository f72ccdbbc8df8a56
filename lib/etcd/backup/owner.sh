# shellcheck shell=sh
# The owner of an off-cluster copy is NAME/IDENTITY. The identity is the UID of the namespace kube-system. It is part of the data, so it
# needs no lock, survives a restore and a new CA, and differs between clusters that share a name and keys.

# find_identity: prints the identity in etcd's data on stdin, if there is one. It reads the words of the namespace's protobuf encoding.
find_identity() {
  LC_ALL=C tr -cs 'a-zA-Z0-9$-' '\n' | grep -x -F -B 2 -A 6 Namespace | awk '
    before ~ /k8s$/ && last == "v1" && $0 == "Namespace" { start = NR }
    start && NR <= start + 6 && last == "kube-system" && /^[$][0-9a-f-]+$/ { print substr($0, 2, 36); exit }
    { before = last; last = $0 }'
}

# live_identity: prints the identity of the cluster at ENDPOINT. An etcd without a readable namespace is known by its cluster ID.
live_identity() {
  key=$(printf /registry/namespaces/kube-system | base64)
  live /v3/kv/range '{"key":"'"$key"'","serializable":true}' "$WORK/namespace.json"
  cluster_id=$(number cluster_id "$WORK/namespace.json")
  [ -n "$cluster_id" ] || fail "the cluster's identity cannot be read: $(cat "$WORK/namespace.json")"
  uid=$(sed -n 's/.*"value":"\([^"]*\)".*/\1/p' "$WORK/namespace.json" | base64 -d | find_identity)
  echo "${uid:-etcd-$cluster_id}"
}

# write_owner_file FOLDER IDENTITY TIME: the facts are in the file's name, so that one listing of a storage shows them for all copies.
write_owner_file() {
  echo "$2" > "$1/owner_$2_$3_$(echo "$MASTER_ADDRESS" | tr : -)"
}

# read_owner_file FOLDER: sets identity and address, which are empty if there is no such file.
# shellcheck disable=SC2034 # not every script needs both
read_owner_file() {
  identity='' address=''
  for file in "$1"/owner_*; do
    if [ -f "$file" ]; then identity=$(cat "$file") address=${file##*_}; fi
  done
}
