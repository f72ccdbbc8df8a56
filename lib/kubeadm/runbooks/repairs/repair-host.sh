# Shows how the host differs from the plan, before anything is changed.
show_differences() {
  planned=$(cd "$(dirname "$0")/.." && pwd)/hosts/$node
  case " $masters " in *" $node "*) role=master ;; *) role=worker ;; esac
  case $role/$manifest in
    */) ;;
    worker/*) refuse "--manifest: $node is not a master" ;;
    *) if [[ ' @pods@ ' != *" $manifest "* ]]; then refuse "--manifest: $manifest is not one of @pods@"; fi ;;
  esac
  # @find_agreed@
  {
    on "$node" 2> "$work/compare-errors" << 'HOST' || echo "Its manifests could not be compared: $(tail -n 1 "$work/compare-errors")"
# @compare_files@
compare_files | sed -n '\#/manifests/#!s/^\([a-z]*\) \(.*\)/\2: \1/p'
# @copies@
for file in ${copies[@]+"${copies[@]}"}; do echo "$file is a copy"; done
# @credentials@
if [ "$role" != master ]; then damaged_credentials kubelet | sed 's/$/: damaged/' && return; fi
damaged_credentials certificates admin controller-manager scheduler kubelet | sed 's/$/: damaged/'
# @works@
# @planned_manifests@
write_planned_manifests
for pod in @pods@; do
  # Manual edits are kept as long as the component is healthy.
  if is_as_planned "$pod"; then continue; fi
  if [ "$pod" != "$manifest" ] && works "$pod"; then
    echo "$pod.yaml differs from the planned file. It is left unchanged because $pod works. To replace it, add --manifest $pod"
  else
    diff_manifest "$pod" || true
  fi
done
HOST
    for file in haproxy/haproxy.cfg keepalived/keepalived.conf; do
      if [ ! -e "$planned/${file#*/}" ]; then continue; fi
      on "$node" <<< "cat /etc/$file" 2> /dev/null | diff -U 0 --label "/etc/$file" --label planned - "$planned/${file#*/}" || true
    done
  } > "$work/differences"
  if [ -s "$work/differences" ]; then
    # Mask secrets in the diff.
    sed -E 's/((@secret_words@)[a-z_-]*[\ =:]+).*/\1.../I' "$work/differences"
  else
    say "$node has all files as planned."
  fi
}

# The manifests directory has no stray copies
is_put_copies_away() {
  on "$1" << 'HOST'
if [ ! -e /etc/kubernetes/manifests ]; then echo yes && return; fi
# @copies@
if [ "${#copies[@]}" = 0 ]; then echo yes; else echo "no: the kubelet also runs ${copies[*]}"; fi
HOST
}
do_put_copies_away() {
  on "$1" << 'HOST'
# @move_copies@
HOST
}

planned_manifests() {
  # @find_settings@
  # write_planned_manifests: lets kubeadm write them to the temporary folder $new.
  write_planned_manifests() {
    new=/run/kvorum-planned
    rm -rf "$new"
    mkdir -p "$new"
    find_settings
    # @write_settings@
    KUBEADM_INIT_DRYRUN_DIR=$new kubeadm init phase control-plane all --dry-run --config="$new/kubeadm.conf" > /dev/null
    # @etcd_too@
    # kubeadm 1.31 writes them to a subfolder.
    find "$new" -mindepth 2 -name '*.yaml' -exec mv {} "$new" ';'
  }
  # diff_manifest POD: ignores the --initial-cluster flags, which a member with data does not read.
  diff_manifest() {
    local file=/etc/kubernetes/manifests/$1.yaml
    diff -U 0 --label "$file" --label planned <(grep -v -e --initial-cluster "$file") <(grep -v -e --initial-cluster "$new/$1.yaml")
  }
  is_as_planned() { diff_manifest "$1" > /dev/null; }
}

etcd_too() {
  KUBEADM_INIT_DRYRUN_DIR=$new kubeadm init phase etcd local --dry-run --config="$new/kubeadm.conf" > /dev/null
  # Without this flag, an etcd that loses its data starts a new cluster.
  sed -i -e '/--initial-cluster-state=/d' -e '/^ *- etcd$/{p;s/etcd/--initial-cluster-state=existing/;}' "$new/etcd.yaml"
}

# Ends a check about the edits on a master with yes if no manifest is replaced. The edits on the broken master may be the cause,
# so they count only if there is no other master.
unless_manifests_stay() {
  if [ "$role" != master ] || { [ "$1" = "$node" ] && [ "$masters" != "$node" ]; }; then echo yes && return; fi
  broken=$(on "$node" << 'HOST'
# @works@
for pod in @pods@; do
  if ! works "$pod"; then echo "$pod"; fi
done
HOST
  )
  if [ -z "$broken$manifest" ]; then echo yes && return; fi
}

# Each component that is down, or is named in --manifest, has its planned manifest.
is_put_manifests_back() {
  on "$1" << 'HOST'
if [ "$role" != master ]; then echo yes && return; fi
# @works@
# @planned_manifests@
# @compare_files@
# check_manifests DEPENDENCY POD...: while the component that they depend on is down, their failure says nothing about their manifests.
check_manifests() {
  local pod silent='' named=''
  for pod in "${@:2}"; do
    if [ "$pod" = "$manifest" ]; then named=$pod; fi
    if ! works "$pod"; then silent="$silent $pod"; fi
  done
  if [ -z "$silent$named" ]; then echo yes && return; fi
  if [ -n "$1" ] && ! works "$1"; then echo "yes: $1 does not answer and must be fixed first" && return; fi
  write_planned_manifests
  for pod in $silent $named; do
    if ! is_as_planned "$pod"; then echo "no: $pod.yaml differs from the planned file" && return; fi
  done
  if [ -n "$named" ] && [[ $(compare_files) = *"/manifests/$named.yaml"* ]]; then echo "no: $named.yaml is not recorded yet" && return; fi
  if [ -z "$silent" ]; then echo yes && return; fi
  for pod in $silent; do
    if [ -n "$(find "/etc/kubernetes/manifests/$pod.yaml" -mmin -2)" ]; then echo "no: $pod does not answer yet" && return; fi
  done
  echo "yes: the manifest is correct, but this component still does not answer:$silent"
}
check_manifests '@needs@' @pods@
HOST
}
do_put_manifests_back() {
  on "$1" << 'HOST'
# @works@
# @planned_manifests@
# @restart_functions@
# @set_manifest@
# replace_manifests POD...
replace_manifests() {
  mkdir -p /var/lib/kvorum/before-repair
  for pod; do
    if [ "$pod" != "$manifest" ] && works "$pod"; then continue; fi
    file=/etc/kubernetes/manifests/$pod.yaml
    if ! is_as_planned "$pod"; then
      if [ -e "$file" ]; then cp -p "$file" "/var/lib/kvorum/before-repair/$pod.yaml-$(date +%s)"; fi
      mkdir -p /etc/kubernetes/manifests
      stop_for_restart "$pod"
      set_manifest "$pod" "$new/$pod.yaml"
      put_back_manifests "$pod"
    fi
    if [ -e /var/lib/kvorum/delivered/list ]; then bash /etc/kvorum/record.sh add "$file"; fi
  done
  # Restarting the kubelet resets the back-off of crashing Pods.
  systemctl restart kubelet
}
write_planned_manifests
# @only_with_data@
replace_manifests @pods@
HOST
}

# An etcd without data would start a new cluster.
only_with_data() {
  if [ -z "$(ls @data_dir@/member/wal 2> /dev/null)" ]; then echo 'there is no etcd data: use replace-master' >&2 && exit 1; fi
  # Stop a healthy member only if all others are healthy, too.
  if works etcd && [ "$addresses" != "$address" ]; then
    for one in $addresses; do
      if [ "$one" != "$address" ] && ! serves "$one"; then echo "the etcd member at $one does not answer: repair it first" >&2 && exit 1; fi
    done
  fi
}

# haproxy or keepalived runs with its planned configuration. The file is written in place, which keeps its owner and mode.
# The restart counter is reset: systemd may have reached its start limit, and status.sh would report a crash loop.
is_put_configuration_back() {
  if [ ! -e "$planned/@name@" ]; then echo yes && return; fi
  state=$(on "$1" << 'HOST'
cksum < @path@ || true
systemctl is-active @program@ || true
HOST
  )
  case $state in
    "$(cksum < "$planned/@name@")"$'\n'active) echo yes ;;
    "$(cksum < "$planned/@name@")"*) echo "no: @program@ does not run" ;;
    *) echo "no: @path@ is not as planned" ;;
  esac
}
do_put_configuration_back() {
  send "$planned/@name@" "$1" /var/lib/kvorum/planned/@name@
  on "$1" << 'HOST'
mkdir -p /var/lib/kvorum/before-repair
if [ -e @path@ ]; then cp -a @path@ "/var/lib/kvorum/before-repair/@name@-$(date +%s)"; fi
# @prepare@
cat /var/lib/kvorum/planned/@name@ > @path@
if [ -e /var/lib/kvorum/delivered/list ]; then bash /etc/kvorum/record.sh add @path@; fi
systemctl reset-failed @program@ || true
systemctl restart @program@
HOST
}

# keepalived.conf may include this file. A master that was installed with an explicit interface does not create it.
write_interface() {
  interface_file=$(dirname @path@)/interface.conf
  if [ ! -e "$interface_file" ]; then ip -o address show to "$address" | awk 'NR == 1 { print "interface " $2 }' > "$interface_file"; fi
}

# Everything on the host answers
is_host_answers() {
  on "$1" << 'HOST'
if [ "$(systemctl is-active kubelet)" != active ]; then echo "no: the kubelet does not run" && return; fi
# @compare_host@
if ! kubelet_answers; then echo 'no: the kubelet does not answer on its health port' && return; fi
# A kubelet with a bad setting may exit some seconds after its start.
if pid=$(pgrep -o -x kubelet) && [ "$(ps -o etimes= -p "$pid")" -lt 15 ]; then echo 'no: the kubelet has only just started' && return; fi
left=$(compare_services && compare_parameters && compare_files | sed '\#^changed .*/manifests/#d')
if [ -n "$left" ]; then echo "no: ${left//$'\n'/, }" && return; fi
if [ "$role" != master ]; then echo yes && return; fi
undecided=$(sed -n 's/^none //p' <<< "$agreed" | xargs)
if [ -n "$undecided" ]; then echo "no: no majority of the masters agrees on $undecided. Take the right file from the kubernetes.tar of a backup" && return; fi
# @works@
for pod in @pods@; do
  if ! works "$pod"; then echo "no: $pod does not answer" && return; fi
done
echo yes
HOST
}
