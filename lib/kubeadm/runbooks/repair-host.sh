# Shows what is not as planned on the host, before anything is changed.
show_differences() {
  planned=$(cd "$(dirname "$0")/.." && pwd)/hosts/$node
  {
    on "$node" 2> "$work/said" << 'HOST' || echo "Its manifests could not be compared: $(tail -n 1 "$work/said")"
# @copies@
for file in ${copies[@]+"${copies[@]}"}; do echo "$file is a copy"; done
if [ ! -e /etc/kubernetes/admin.conf ]; then return; fi
# @works@
# @planned_manifests@
for pod in @pods@; do
  # People add flags by hand. They stay while what they are for works.
  if as_planned "$pod"; then continue; fi
  if works "$pod"; then echo "$pod.yaml differs from the planned file. It is left unchanged because $pod works."; else differences "$pod" || true; fi
done
HOST
    for file in haproxy/haproxy.cfg keepalived/keepalived.conf; do
      if [ ! -e "$planned/${file#*/}" ]; then continue; fi
      on "$node" <<< "cat /etc/$file" 2> /dev/null | diff -U 0 --label "/etc/$file" --label planned - "$planned/${file#*/}" || true
    done
  } > "$work/differences"
  if [ -s "$work/differences" ]; then
    # Somebody may look over a shoulder.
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

# Lets kubeadm write the manifests to a folder aside. The settings are those of the cluster; the first master has a copy of its own.
planned_manifests() {
  new=/run/kvorum-planned
  rm -rf "$new"
  mkdir -p "$new"
  settings=''
  # The balancer of the host may be what is broken: each API server is asked by itself.
  for one in $addresses; do
    if [ -n "$settings" ]; then break; fi
    settings=$(kubectl --server="https://$one:6443" --request-timeout=5s -n kube-system get configmap kubeadm-config \
      -o 'jsonpath={.data.ClusterConfiguration}' 2> /dev/null || true)
  done
  if [ -z "$settings" ]; then settings=$(awk -v RS='(^|\n)---\n' '/kind: ClusterConfiguration/' /etc/kvorum/kubeadm.yaml || true); fi
  if [ -z "$settings" ]; then echo 'no API server answers, and the kubeadm settings are not on this host' >&2 && exit 1; fi
  {
    printf '%s\n---\napiVersion: kubeadm.k8s.io/@api@\nkind: InitConfiguration\n' "$settings"
    echo "localAPIEndpoint: {advertiseAddress: $address}"
    echo "nodeRegistration: {name: $host, criSocket: unix:///run/containerd/containerd.sock}"
    if [ -e /etc/kvorum/patches ]; then echo 'patches: {directory: /etc/kvorum/patches}'; fi
  } > "$new/kubeadm.conf"
  KUBEADM_INIT_DRYRUN_DIR=$new kubeadm init phase control-plane all --dry-run --config="$new/kubeadm.conf" > /dev/null
  # @etcd_too@
  # differences POD. A member that has data no longer reads how the first members found each other.
  differences() {
    local file=/etc/kubernetes/manifests/$1.yaml
    diff -U 0 --label "$file" --label planned <(grep -v -e --initial-cluster "$file") <(grep -v -e --initial-cluster "$new/$1.yaml")
  }
  as_planned() {
    differences "$1" > /dev/null
  }
}

etcd_too() {
  KUBEADM_INIT_DRYRUN_DIR=$new kubeadm init phase etcd local --dry-run --config="$new/kubeadm.conf" > /dev/null
  # Without this flag, an etcd that loses its data starts a new cluster.
  sed -i -e '/--initial-cluster-state=/d' -e '/^ *- etcd$/{p;s/etcd/--initial-cluster-state=existing/;}' "$new/etcd.yaml"
}

# Lines for a master.
works() {
  # works POD: whether it answers on this host. etcd may do so without a majority.
  works() {
    local url
    case $1 in
      etcd) url='http://127.0.0.1:2381/health?serializable=true' ;;
      kube-apiserver) url=https://$address:6443/readyz ;;
      kube-controller-manager) url=https://127.0.0.1:10257/healthz ;;
      kube-scheduler) url=https://127.0.0.1:10259/healthz ;;
    esac
    curl --silent --fail --insecure --max-time 5 --output /dev/null "$url"
  }
}

# What does not answer has its planned manifest.
is_put_manifests_back() {
  on "$1" << 'HOST'
if [ ! -e /etc/kubernetes/admin.conf ]; then echo yes && return; fi
# @works@
silent=''
for pod in @pods@; do
  if ! works "$pod"; then silent="$silent $pod"; fi
done
if [ -z "$silent" ]; then echo yes && return; fi
# @unless_needed@
# @planned_manifests@
for pod in $silent; do
  if ! as_planned "$pod"; then echo "no: $pod.yaml differs from the planned file" && return; fi
  if [ -n "$(find "/etc/kubernetes/manifests/$pod.yaml" -mmin -2)" ]; then echo "no: $pod does not answer yet" && return; fi
done
echo "yes: the manifest is correct, but this component still does not answer:$silent"
HOST
}
do_put_manifests_back() {
  on "$1" << 'HOST'
# @works@
# @planned_manifests@
# @only_with_data@
mkdir -p /var/lib/kvorum/before-repair
for pod in @pods@; do
  if works "$pod" || as_planned "$pod"; then continue; fi
  manifest=/etc/kubernetes/manifests/$pod.yaml
  if [ -e "$manifest" ]; then mv "$manifest" "/var/lib/kvorum/before-repair/$pod.yaml-$(date +%s)"; fi
  while pgrep -f "^$pod " > /dev/null; do sleep 0.5; done
  install -m 600 "$new/$pod.yaml" "/etc/kubernetes/$pod.new"
  mv "/etc/kubernetes/$pod.new" "$manifest"
done
# The kubelet waits longer and longer for a Pod that fails again and again, until it is started itself.
systemctl restart kubelet
HOST
}

# What a component needs has to answer first: until then nobody can tell whether its manifest is bad.
unless_needed() {
  if ! works @needs@; then echo "yes: @needs@ does not answer and must be fixed first" && return; fi
}
# An etcd without data would begin a cluster of its own.
only_with_data() {
  if [ -z "$(ls @data_dir@/member/wal 2> /dev/null)" ]; then echo 'there is no etcd data: use replace-master' >&2 && exit 1; fi
}

# The program of a balancer runs with its planned configuration.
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
# The file keeps its owner and its rights.
cat /var/lib/kvorum/planned/@name@ > @path@
# Otherwise systemd may refuse another start, and status.sh takes the restarts that it has counted for new ones.
systemctl reset-failed @program@ || true
systemctl restart @program@
HOST
}

# Everything on the host answers
is_host_answers() {
  on "$1" << 'HOST'
if [ "$(systemctl is-active kubelet)" != active ]; then echo "no: the kubelet does not run" && return; fi
if [ ! -e /etc/kubernetes/admin.conf ]; then echo yes && return; fi
# @works@
for pod in @pods@; do
  if ! works "$pod"; then echo "no: $pod does not answer" && return; fi
done
echo yes
HOST
}
