# Sets known_keys to lines `NAME SECRET`, and key to the one on which the restore ends. Without them, the masters keep their keys.
opening() {
  known_keys=$(tr -d '\r' < "$keys_file")
  key=$(awk '$1 == "@new@" { print $2 }' <<< "$known_keys")
  if [[ -n $known_keys && ! $key =~ ^[A-Za-z0-9+/]{43}=$ ]]; then refuse "--keys: $keys_file has no line with @new@ and 32 bytes in base64"; fi
}
without_keys() {
  known_keys='' key=''
}
skip_without_key() {
  if [ -z "$key" ]; then echo 'yes: skipped, the masters keep their keys' && return; fi
}

# The keys that encrypt the snapshot's Secrets are listed
is_list_snapshot_keys() {
  on "$1" << 'HOST'
if [ -e "$restored" ] || [ -e @samples@ ]; then echo yes; else echo no; fi
HOST
}
do_list_snapshot_keys() {
  on "$1" << 'HOST'
# @list_secrets@
database=@data_dir@/restored-$identity/member/snap/db
# Free pages and old revisions also name keys that no Secret uses any more, so a temporary etcd has to tell which are needed.
if grep -aqF k8s:enc:secretbox:v1: "$database"; then
  (
    tools=etcd
    # @find_tools@
    hash -r
    umask 077
    folder=/var/lib/kvorum/snapshot-keys
    rm -rf "$folder"
    mkdir "$folder"
    trap 'kill $(jobs -p) 2> /dev/null || true; wait; rm -rf "$folder"' EXIT
    cd "$folder"
    @tool@ snapshot restore "$database" --skip-hash-check --data-dir=data
    # Its sockets are files in this private folder. The timeout stops it even if this shell is killed.
    unset ETCDCTL_CACERT ETCDCTL_CERT ETCDCTL_KEY
    export ETCDCTL_ENDPOINTS=unix://localhost:1
    timeout 600 etcd --data-dir=data --listen-peer-urls=unix://localhost:2 \
      --listen-client-urls="$ETCDCTL_ENDPOINTS" --advertise-client-urls="$ETCDCTL_ENDPOINTS" > log 2>&1 &
    until etcdctl get kvorum > /dev/null 2>&1; do
      if ! kill -0 $! 2> /dev/null; then echo "the temporary etcd has exited: $(tail -n 1 log)" && exit 1; fi
      sleep 0.2
    done
    list_secrets | awk '$1 != "-" && !seen[$1]++' | while read -r name path; do
      header=k8s:enc:secretbox:v1:$name:
      etcdctl get "$path" --print-value-only > value
      echo "$name $(od -An -v -tu4 -j "${#header}" -N 44 value | xargs)"
    done > @samples@.part
    mv @samples@.part @samples@
  )
else
  touch @samples@
fi
HOST
}

# find_key NAME SAMPLE: the key of that name which decrypts the sample, from the program's secrets or this host. Empty if there is none.
find_key() {
  local name=$1 secret candidates
  candidates=$(awk -v name="$name" '$1 == name { print $2 }' <<< "$known_keys")
  if [ -z "$key" ]; then
    # A config that stays as it is may have any layout.
    if grep -sqwF -- "$name" "$config"; then candidates=$(grep -oE '[A-Za-z0-9+/]{43}=' "$config" || true); fi
  elif [ "$name" != @new@ ]; then
    candidates+=" $(secret_of "$name")"
  fi
  for secret in $candidates; do
    if decrypts "$secret" "$2"; then echo "$secret" && return; fi
  done
}

# Every key that the snapshot needs is available
is_check_snapshot_keys() {
  on "$1" << 'HOST'
# @config@
# @find_key@
# @api_server_flag@
if [ -e "$restored" ]; then
  if [[ -z $key || ${keys%% *} = @new@ ]]; then echo yes && return; fi
  echo "no: this snapshot was already restored, and $host has had $keys since. To restore it again, use another --round" && return
fi
if [ ! -e @samples@ ]; then echo no && return; fi
if [ -z "$key" ]; then
  used=$(api_server_flag encryption-provider-config)
  if [[ -n $used && ($used != "$config" || ! -e $config) ]]; then echo "yes: not checked, because the keys are in $used" && return; fi
elif has_additions; then
  echo "no: $config on $host has manual additions, which the restore would overwrite. To keep the file, run restore-cluster with --keys /dev/null" && return
fi
problems=''
while read -r name sample; do
  if [ -n "$(find_key "$name" "$sample")" ]; then continue; fi
  if grep -qwF -- "$name" <<< "$keys $known_keys"; then problems+=", another $name than the present one"; else problems+=", $name"; fi
  if [[ -n $key && $name = @new@ ]]; then conflict=' The cluster must use another key number first.'; fi
done < @samples@
if [ -z "$problems" ]; then echo yes && return; fi
fix="Add it to $config on every master"
if [ -n "$key" ]; then fix="Put it back among the program's secrets (key1 is encryption-key, key2 is encryption-key-2), and run kvorum restore"; fi
echo "no: the snapshot needs ${problems#, }.${conflict-} $fix. The tar file next to a snapshot has its keys"
HOST
}

# choose_keys: sets pairs to names and secrets: the program's key, those of the snapshot, and the others of this host.
choose_keys() {
  local name sample secret
  pairs=(@new@ "$key")
  while read -r name sample; do
    secret=$(find_key "$name" "$sample")
    if [ "$name" != @new@ ]; then pairs+=("$name" "${secret:?}"); fi
  done < @samples@
  for name in $keys; do
    secret=$(secret_of "$name")
    if [[ -n $secret && " ${pairs[*]} " != *" $name "* ]]; then pairs+=("$name" "$secret"); fi
  done
}

# The masters have the keys of the snapshot, and write with the program's key
is_give_keys() {
  on "$1" << 'HOST'
if [ -e "$restored" ]; then echo yes && return; fi
if [ ! -e @samples@ ]; then echo no && return; fi
# @config@
# @find_key@
# @choose_keys@
choose_keys
present=()
for name in $keys; do present+=("$name" "$(secret_of "$name")"); done
answer test "${present[*]-}" = "${pairs[*]}"
HOST
}
do_give_keys() {
  on "$1" << 'HOST'
# @config@
# @find_key@
# @choose_keys@
choose_keys
# The data that the restore replaces may need keys that exist nowhere else.
saved=/var/lib/kvorum/encryption-before-$identity.yaml
if [ -e "$config" ] && [ ! -e "$saved" ]; then install -m 600 "$config" "$saved"; fi
write_keys "${pairs[@]}"
HOST
}
