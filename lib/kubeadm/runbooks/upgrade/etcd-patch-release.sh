# Lines for a master: sets running to the version of its etcd member.
find_running() {
  running=$(etcdctl endpoint status -w json | sed -n 's/.*"version":"\([0-9][0-9.]*\).*/\1/p')
  if [ -z "$running" ]; then echo 'etcd does not report its version' >&2 && exit 1; fi
  is_recent() { printf '%s\n' @oldest@ "$running" | sort -C -V; }
}

# Lines for a master: sets image to the patch release, with the repository and the tag format of the current image.
find_image() {
  file=/etc/kubernetes/manifests/etcd.yaml
  old_image=$(awk '/^[ -]*image: .*etcd/ { gsub(/["\047]/, "", $NF); print $NF; exit }' "$file")
  image=${old_image%@*}
  case ${image##*/} in
    *:v3.*) image=${image%:*}:v@version@ ;;
    *:3.*-*) image=${image%:*}:@version@-0 ;;
    *:3.*) image=${image%:*}:@version@ ;;
    *) echo "the image in $file has no version tag. Set an image of etcd @version@ or later there, on one master at a time" >&2 && exit 1 ;;
  esac
}

# The host has the image of etcd {version}
is_pull_etcd() {
  on "$1" << 'HOST'
# @find_running@
if is_recent; then echo yes && return; fi
# @find_image@
answer grep -qsxF "$image" /run/kvorum-etcd-image
HOST
}
do_pull_etcd() {
  on "$1" << 'HOST'
# @find_image@
# The kubelet pulls with the host's mirrors and credentials, and uses an image that was loaded from an archive.
pod=kvorum-pull-$host
remove_pod() { kubectl -n kube-system delete pod "$pod" --ignore-not-found --force --grace-period=0 > /dev/null 2>&1 || true; }
remove_pod
trap remove_pod EXIT
spec='"hostNetwork": true, "automountServiceAccountToken": false, "tolerations": [{"operator": "Exists"}]'
kubectl -n kube-system run "$pod" --image="$image" --restart=Never --overrides="{\"spec\": {\"nodeName\": \"$host\", $spec,
  \"containers\": [{\"name\": \"etcd\", \"image\": \"$image\", \"command\": [\"etcd\", \"--version\"]}]}}"
for ((i = 0; i < 280; i++)); do
  state=$(kubectl -n kube-system get pod "$pod" -o 'jsonpath={.status.phase} {.status.message}{.status.containerStatuses[0].state.*.reason} {.status.containerStatuses[0].state.*.message}')
  case $state in
    Succeeded*) echo "$image" > /run/kvorum-etcd-image && return ;;
    Failed* | *ErrImage* | *ImagePullBackOff* | *InvalidImageName*) break ;;
  esac
  sleep 1
done
echo "$host cannot pull and run $image (${state//$'\n'/ }). Add the image to that registry, or load it on the masters" >&2
exit 1
HOST
}

# The etcd member runs {version} or later
is_patch_etcd() {
  on "$1" << 'HOST'
if ! runs_etcd; then echo 'no: its etcd is not running' && return; fi
# @find_running@
if ! is_recent; then echo "no: its etcd is version $running" && return; fi
# An API server uses only its local member, and must be back before the next member restarts.
if [ "$running" = @version@ ] && ! curl --silent --fail --insecure --max-time 5 --output /dev/null "https://$address:6443/readyz"; then
  echo 'no: its API server is not ready' && return
fi
echo yes
HOST
}
do_patch_etcd() {
  on "$1" << 'HOST'
# @find_running@
# @restart_functions@
# @set_manifest@
if ! is_recent; then
  # @find_image@
  # @hand_over@
  mkdir -p /var/lib/kvorum/manifests-before
  cp -p "$file" /var/lib/kvorum/manifests-before/
  (umask 077 && sed "/^[ -]*image: /s|$old_image|$image|" "$file" > /run/kvorum-etcd.yaml)
  # Before it starts the new etcd, the kubelet calls this API server. Without an etcd, that call would hang for 34 seconds.
  stop_for_restart kube-apiserver
  stop_for_restart etcd
  set_manifest etcd /run/kvorum-etcd.yaml
  rm /run/kvorum-etcd.yaml
fi
start_static_pods etcd kube-apiserver
HOST
}
