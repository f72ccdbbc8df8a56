# Chooses the master that serves the snapshot, and the file for the objects.
choose_helper() {
  helper=$(serving 2> /dev/null || true)
  if [ -z "$helper" ]; then refuse "no master is part of an etcd quorum"; fi
  if [ "$object_kind" = all ] && [ -z "$object_namespace" ]; then refuse '--kind all needs a --namespace'; fi
  # Stop the temporary servers if the run fails.
  clean_up() { do_stop_serving "$helper"; }
  objects_file=$backups/$(cksum < "$snapshot" | tr " " -)-$object_kind-${object_namespace:-cluster}-${object_name:-all}.json
}

# A temporary API server serves the snapshot on the loopback address of a master
is_serve_snapshot() {
  if [ -s "$objects_file" ]; then echo yes && return; fi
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
  --secure-port=16443 --bind-address=127.0.0.1 --advertise-address=127.0.0.1 --endpoint-reconciler-type=none --authorization-mode=RBAC
HOST
}

# without_recreated TABLE: removes the objects that controllers create again, and those that only such objects own.
# shellcheck disable=SC2016 # awk programs
without_recreated() {
  local objects=$1
  query "$objects" "$objects" '
    function is_recreated(id,    i) {
      if (!(id in recreated)) {
        recreated[id] = 0
        for (i = 1; i <= owner_count[id] && is_recreated(objects[owners[id, i]]); i++) continue
        recreated[id] = i > 1 && i > owner_count[id]
      }
      return recreated[id]
    }
    table == 2 { if (!is_recreated($1)) print; next }
    $2 == ".metadata.uid" { objects[text] = $1 }
    $2 ~ /^[.]metadata[.]ownerReferences.*[.]uid$/ { owners[$1, ++owner_count[$1]] = text }
    $1 == "configmap/kube-root-ca.crt" { recreated[$1] = 1 }
    $1 ~ /^pod\// && $2 ~ /^[.]metadata[.]ownerReferences.*[.]controller$/ && text == "true" { recreated[$1] = 1 }
    $1 ~ /^job[.]batch\// && $2 ~ /^[.]metadata[.]ownerReferences.*[.]kind$/ && text == "CronJob" { recreated[$1] = 1 }
    $1 ~ /^service\// && $2 == ".spec.selector" { recreated["endpoints" substr($1, 8)] = 1 }
    $2 == ".metadata.labels.endpointslice.kubernetes.io/managed-by" && text ~ /-controller[.]k8s[.]io$/ { recreated[$1] = 1 }'
}

# in_creation_order TABLE: what workloads need comes first. An owner comes after its dependents, which it would otherwise
# create again: a claim empty, or a Secret with a new password. A new quota rejects everything until it has counted.
# shellcheck disable=SC2016 # awk programs
in_creation_order() {
  local objects=$1
  query "$objects" '
    function rank(id,    i, below) {
      if (id in ranks) return ranks[id]
      ranks[id] = 3
      for (i = 1; i <= dependent_count[uids[id]]; i++) {
        below = rank(dependents[uids[id], i])
        if (below >= ranks[id]) ranks[id] = below + 1
      }
      return ranks[id]
    }
    !($1 in first) { first[$1] = count + 1; order[++objects] = $1 }
    { rows[++count] = $0; last[$1] = count }
    $2 == ".metadata.uid" { uids[$1] = text }
    $2 ~ /^[.]metadata[.]ownerReferences.*[.]uid$/ { dependents[text, ++dependent_count[text]] = $1 }
    $1 ~ /^(namespace|serviceaccount)\// { ranks[$1] = 0 }
    $1 ~ /^(secret|configmap|persistentvolumeclaim|service|(role|rolebinding|networkpolicy)[.][a-z.]*k8s[.]io)\// { ranks[$1] = 1 }
    $1 ~ /^limitrange\// { ranks[$1] = 2 }
    $1 ~ /^resourcequota\// { ranks[$1] = 99 }
    END {
      for (i = 1; i <= objects; i++) if (rank(order[i]) > highest) highest = rank(order[i])
      for (now = 0; now <= highest; now++) for (i = 1; i <= objects; i++) {
        if (rank(order[i]) == now) for (row = first[order[i]]; row <= last[order[i]]; row++) print rows[row]
      }
    }'
}

# The objects are saved in a file on your machine
is_find_objects() {
  answer test -s "$objects_file"
}
do_find_objects() {
  objects=$(on "$1" << 'HOST'
server=(kubectl --server=https://127.0.0.1:16443 --tls-server-name=kubernetes)
get=("${server[@]}" get --show-managed-fields -o json ${object_namespace:+--namespace="$object_namespace"})
if [ "$object_kind" = all ]; then
  # The objects of an aggregated API are not in the snapshot, and its discovery may fail here.
  aggregated=$("${server[@]}" get apiservices -o 'jsonpath={range .items[?(@.spec.service.name)]}|[^.]+[.]{.spec.group}{end}')
  kinds=$("${server[@]}" api-resources --namespaced --verbs=list,create -o name) || [ -n "$aggregated" ]
  "${get[@]}" namespace "$object_namespace"
  "${get[@]}" "$(grep -vxE "events|events.events.k8s.io|leases.coordination.k8s.io$aggregated" <<< "$kinds" | paste -s -d , -)"
else
  "${get[@]}" "$object_kind" ${object_name:+--field-selector="metadata.name=$object_name"}
fi
HOST
  )
  # @functions@
  wanted=$(to_table <<< "$objects")
  if [ -z "$wanted" ]; then echo "the snapshot has no such object" >&2 && exit 1; fi
  if [ "$object_kind" = all ]; then wanted=$(without_recreated "$wanted"); fi
  wanted=$(without_assigned "$wanted")
  in_creation_order "$wanted" | to_json > "$objects_file.part"
  : > "$objects_file.created"
  mv "$objects_file.part" "$objects_file"
}

# find_missing: prints the table of the objects to create. A Pod that has finished would run again.
# shellcheck disable=SC2016 # awk programs
find_missing() {
  local wanted live
  wanted=$(to_table < "$objects_file")
  live=$(get_live "$wanted")
  query "$live" "$wanted" "$wanted" '
    table == 1 || table == 2 && $1 ~ /^pod\// && $2 == ".status" { is_skipped[$1] = 1 }
    table == 3 && !is_skipped[$1]'
}

# create_objects TABLE KUBECTL_ARGUMENT...: creates objects without their owners, whose UIDs are new. A finished Job is suspended
# until it has its status again. The list is written first, so that an interrupted run loses no name.
# shellcheck disable=SC2016 # awk programs
create_objects() {
  local objects=$1 accounts=''
  if [ -z "$objects" ]; then return; fi
  if [[ ${*:2} != *--dry-run* ]]; then cut -f 1 <<< "$objects" | uniq >> "$objects_file.created"; fi
  if [[ $objects = *kubernetes.io/service-account-token* ]]; then
    accounts=$(kube get serviceaccounts --namespace="${object_namespace:-default}" -o json | to_table)
  fi
  query "$accounts" "$objects" "$objects" '
    table == 1 && $2 == ".metadata.uid" { accounts[text] = 1 }
    $2 == ".metadata.annotations.kubernetes.io/service-account.uid" && !(text in accounts) { has_stale_token[$1] = 1 }
    table == 2 && $2 == ".status" { has_finished[$1] = 1 }
    table < 3 || $2 ~ /^[.](status($|[.[])|metadata[.](uid|ownerReferences))/ { next }
    # `kubectl create` would put the whole object there, and the next `kubectl apply` would remove what its manifest lacks.
    $2 ~ /^[.]metadata[.]annotations[.]kubectl.*last-applied-configuration$/ { next }
    # Kubernetes would delete the token of a former ServiceAccount. Without one, it issues a new token.
    has_stale_token[$1] && $2 ~ /^[.]data|service-account[.]uid$/ { next }
    has_finished[$1] && $2 == ".spec.suspend" { $4 = "true" }
    { print }' | to_json | kube "${@:2}" -f -
}

# list_claims TABLE: prints the namespace, name and volume of each claim that has one.
# shellcheck disable=SC2016 # awk programs
list_claims() {
  local objects=$1
  query "$objects" '
    $1 !~ /^persistentvolumeclaim\// { next }
    $2 == ".metadata.namespace" { namespace = text }
    $2 == ".spec.volumeName" { print namespace, substr($1, index($1, "/") + 1), text }'
}

# describe_volume NAME: prints its reclaim policy, its phase and its claim, or nothing if it does not exist.
describe_volume() {
  local name=$1
  kube get persistentvolume "$name" --ignore-not-found < /dev/null \
    -o 'jsonpath={.spec.persistentVolumeReclaimPolicy} {.status.phase} {.spec.claimRef.namespace}/{.spec.claimRef.name}'
}

# The objects exist in the cluster
is_create_objects() {
  # @functions@
  # A controller may delete an object at once. The comparison then names it.
  if [ -n "$acted" ]; then echo yes && return; fi
  missing=$(find_missing)
  answer test -z "$missing"
}
do_create_objects() {
  # @functions@
  missing=$(find_missing)
  # The dry run of other objects needs these. They are applied, because Kubernetes also creates the ServiceAccount default.
  # shellcheck disable=SC2016 # awk programs
  create_objects "$(query "$missing" '$1 ~ /^(namespace|serviceaccount)\//')" apply --server-side --field-manager=kubectl-create
  # shellcheck disable=SC2016 # awk programs
  missing=$(query "$missing" '$1 !~ /^(namespace|serviceaccount)\//')
  # A dry run first, so that one invalid object does not leave a partial restore.
  create_objects "$missing" create --dry-run=server
  # A retained volume still has the UID of the deleted claim. Without that, it is reserved for a claim of the same name.
  list_claims "$missing" | while read -r namespace claim volume; do
    state=$(describe_volume "$volume")
    if [[ $state != 'Retain '*" $namespace/$claim" ]]; then continue; fi
    kube patch persistentvolume "$volume" --type=merge --patch='{"spec":{"claimRef":{"uid":null,"resourceVersion":null}}}' < /dev/null
  done
  create_objects "$missing" create
}

# find_patches CREATED LIVE: prints the table of the patches that give objects their owners again, as far as those exist, and the
# annotation of `kubectl apply`.
# shellcheck disable=SC2016 # awk programs
find_patches() {
  local created=$1 references owners
  references='
    $2 ~ /^[.]metadata[.]ownerReferences\[/ { at = $2; sub(/\].*/, "", at); field = substr($2, length(at) + 3) }
    $2 !~ /^[.]metadata[.]ownerReferences\[/ { at = field = "" }
    field == "apiVersion" { group = text; group = sub(/\/.*/, "", group) ? "." group : "" }
    field == "kind" { kind = tolower(text) }
    field == "name" { owner = kind group "/" text }'
  # An owner whose kind no longer exists is an error here, and a difference later.
  owners=$(query "$created" "$references"'
    $2 == ".metadata.namespace" { namespace = $4 }
    field != "" { values[field] = $4 }
    field == "uid" && !is_listed[owner]++ {
      printf "{\"apiVersion\":%s,\"kind\":%s,", values["apiVersion"], values["kind"]
      printf "\"metadata\":{\"name\":%s,\"namespace\":%s}}\n", values["name"], namespace == "" ? "\"\"" : namespace
    }')
  if [ -n "$owners" ]; then owners=$(kube get --ignore-not-found -o json -f - <<< "$owners" | to_table) || true; fi
  query "$owners" "$2" "$created" "$created" "$references"'
    table == 1 && $2 == ".metadata.uid" { uids[$1] = $4 }
    { is_applied = $2 == ".metadata.annotations.kubectl.kubernetes.io/last-applied-configuration" }
    table == 2 { exists[$1] = 1; if (field == "uid") is_owned[$1, $4] = 1; if (is_applied) has_applied[$1] = 1 }
    table == 3 && is_applied && exists[$1] && !has_applied[$1] { needs_patch[$1] = 1 }
    table == 3 && field == "uid" && (owner in uids) {
      new_uids[$1, at] = uids[owner]
      if (exists[$1] && !is_owned[$1, uids[owner]]) needs_patch[$1] = 1
    }
    table < 4 || !needs_patch[$1] { next }
    field == "uid" && (($1, at) in new_uids) { $4 = new_uids[$1, at] }
    is_applied || (($1, at) in new_uids) || $2 ~ /^([.](apiVersion|kind|metadata([.](name|namespace|annotations|ownerReferences))?))?$/'
}

# find_unfinished: sets `created` to the table of the created objects, `patches` to that of what they lack, and `finished_jobs` to those
# that lack their status, or are still suspended for it.
# shellcheck disable=SC2016 # awk programs
find_unfinished() {
  local live
  created=$(to_table < "$objects_file")
  created=$(query "$(cat "$objects_file.created")" "$created" 'table == 1 { is_created[$1] = 1 } table == 2 && is_created[$1]')
  live=$(get_live "$created")
  patches=$(find_patches "$created" "$live")
  finished_jobs=$(query "$(without_assigned "$live")" "$created" '
    $2 == ".spec.suspend" { is_suspended[table, $1] = text == "true" }
    table == 1 && $2 == ".status" { has_status[$1] = 1 }
    table == 2 && $2 $4 == ".status{" && is_suspended[1, $1] && !(has_status[$1] && is_suspended[2, $1]) { print $1 }')
}

# The objects have their owners, and finished Jobs have their status
is_link_objects() {
  # @functions@
  find_unfinished
  answer test -z "$patches$finished_jobs"
}
do_link_objects() {
  # @functions@
  find_unfinished
  if [ -n "$patches" ]; then to_json <<< "$patches" | kube apply --server-side --force-conflicts --field-manager=kvorum-restore -f -; fi
  # shellcheck disable=SC2016 # awk programs
  for job in $finished_jobs; do
    rows=$(query "$job" "$created" 'table == 1 { job = $1 } table == 2 && $1 == job')
    patch=(patch "$job" --namespace="${object_namespace:-default}" --type=merge)
    kube "${patch[@]}" --subresource=status --patch="$(query "$rows" '$2 == "" || $2 ~ /^[.]status/' | to_json | tr -d '\n')"
    kube "${patch[@]}" --patch="{\"spec\":{\"suspend\":$(query "$rows" '$2 == ".spec.suspend" { print text }')}}"
  done
}

# list_differences: prints a line for each object that is not as in the snapshot, with paths but no values. A line that starts with
# "note: " is no failure.
# shellcheck disable=SC2016 # awk programs
list_differences() {
  local wanted live namespace claim volume state
  wanted=$(to_table < "$objects_file")
  live=$(get_live "$wanted")
  query "$wanted" "$(without_assigned "$live")" "$live" "$object_name" '
    function add(id, path) {
      sub(/ownerReferences.*/, "ownerReferences", path)
      if (has_new_token(id) && path ~ /^[.]data[.]|service-account[.]uid$/) return
      if (!is_named[id, path]++) paths[id] = paths[id] " " path
    }
    function has_new_token(id) { return accounts[1, id] != accounts[2, id] }
    table == 4 { has_name = 1 }
    table == 3 && $2 == ".metadata.deletionTimestamp" { is_deleting[$1] = 1 }
    table > 2 { next }
    !exists[table, $1]++ && table == 1 { order[++count] = $1 }
    table == 1 && $2 == ".status" { has_finished[$1] = 1 }
    $2 == ".spec.ttlSecondsAfterFinished" { expires[$1] = 1 }
    $2 == ".metadata.uid" { uids[table, $1] = text }
    $2 == ".metadata.annotations.kubernetes.io/service-account.uid" { accounts[table, $1] = text }
    $1 ~ /^replicaset[.]apps\// && $2 == ".metadata.ownerReferences" { is_scaled[$1] = 1 }
    $4 ~ /^[][{}]$/ || $2 ~ /^[.](status[.[]|metadata[.](uid|ownerReferences.*[.]uid|annotations[.]deployment[.]kubernetes[.]io\/))/ { next }
    is_scaled[$1] && $2 == ".spec.replicas" { next }
    { values[table, $1, $2] = $4; objects[++fields] = $1; field_paths[fields] = $2 }
    END {
      for (i = 1; i <= fields; i++) {
        if (values[1, objects[i], field_paths[i]] "" != values[2, objects[i], field_paths[i]] "") add(objects[i], field_paths[i])
      }
      for (i = 1; i <= count; i++) {
        id = order[i]
        if (is_deleting[id]) print id " is being deleted"
        else if (exists[2, id]) {
          if (has_new_token(id)) print "note: " id " has a new token"
          if (paths[id] == "") continue
          if (uids[1, id] == uids[2, id] && !has_name) print "note: " id " was not deleted, and keeps its changes"
          else print id " differs in" paths[id]
        } else if (!has_finished[id]) print id " is missing"
        else if (!expires[id]) print id " is missing: it had finished, and is not run again"
      }
    }'
  list_claims "$(query "$live" "$live" 'table == 1 && $2 == ".status.phase" && text == "Bound" { is_bound[$1] = 1 } table == 2 && !is_bound[$1]')" |
    while read -r namespace claim volume; do
      state=$(describe_volume "$volume")
      case $state in
        '') state='which no longer exists' ;;
        *' Available '* | *" Bound $namespace/$claim") state='which is still being bound' ;;
        *) state=${state#* } && state="which is ${state% *}, and has the claim ${state#* }" ;;
      esac
      echo "persistentvolumeclaim/$claim lacks its volume $volume, $state"
    done
}

# The objects are as in the snapshot
is_compare_objects() {
  # @functions@
  differences=$(list_differences)
  if grep -q -v -e '^note: ' -e '^$' <<< "$differences"; then echo no && return; fi
  differences=${differences//note: /}
  echo "yes${differences:+: ${differences//$'\n'/; }}"
}
do_compare_objects() {
  # @functions@
  for _ in {1..30}; do
    differences=$(list_differences)
    if [[ $differences != *'still being bound'* ]]; then break; fi
    sleep 2
  done
  if ! grep -v -e '^note: ' -e '^$' <<< "$differences"; then return; fi
  echo 'some objects are not as in the snapshot' >&2
  exit 1
}
fallback_compare_objects() {
  # @functions@
  list_differences | sed 's/^/      /'
  tell '      Existing objects are never replaced. To restore one, delete it. To accept a difference, remove the object from %s. That file may have Secrets.' "$objects_file"
  return 1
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
  answer test ! -e "$objects_file"
}
do_remove_objects() {
  rm -f "$objects_file"
}
