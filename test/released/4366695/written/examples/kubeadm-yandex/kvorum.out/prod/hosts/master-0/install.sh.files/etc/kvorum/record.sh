#!/bin/bash
# Keeps the record of what was delivered to this host. status.sh compares the host with it, and repair-host.sh restores it.
#
#   record.sh start         records the host as it is now
#   record.sh add PATH...   records these files as they are now, for example after a deliberate edit
#   record.sh begin, end    records what changes between the two calls
#
# `list` has a line `DIGEST MODE PATH` for each file, and `enabled - NAME` for each service. `copies` has the small files, except
# for private keys. `before` exists between `begin` and `end`.
set -euo pipefail
umask 077
export LC_ALL=C PATH=/usr/local/bin:$PATH
record=/var/lib/kvorum/delivered
# describe_files: prints `DIGEST MODE PATH` for each existing file that standard input names. A large file has its size in place of a digest.
describe_files() {
  local paths
  mapfile -t paths
  if [ "${#paths[@]}" = 0 ]; then return; fi
  {
    find -L "${paths[@]}" -maxdepth 0 -type f -size -1025k -exec sha256sum {} + || true
    find -L "${paths[@]}" -maxdepth 0 -type f -printf 'size:%s %m %p\n' || true
  } 2> /dev/null | awk '
    !/^size:/ { digest[substr($0, 67)] = $1; next }
    { path = substr($0, length($1 $2) + 3); print (path in digest ? digest[path] : $1), $2, path }'
}
services=(containerd crio kubelet haproxy keepalived)
# list_overrides: the files that change a service merely by existing.
list_overrides() {
  local service file
  for service in "${services[@]}"; do
    for file in /etc/systemd/system{,.control}/"$service".service{,.d/*.conf}; do
      if [ -f "$file" ]; then echo "$file"; fi
    done
  done
  for file in /etc/{default,sysconfig}/kubelet; do
    if grep -qsE '^KUBELET_[A-Z_]*=.*-' "$file"; then echo "$file"; fi
  done
}

# An update of the operating system may change other files, and certificates and kubeconfigs are renewed.
list_files() {
  {
    list_overrides
    printf '%s\n' /var/lib/kubelet/{config.yaml,instance-config.yaml,kubeadm-flags.env} /etc/kubernetes/*/*.{yaml,json} \
      /etc/kubernetes/pki/{{ca,front-proxy-ca,etcd/ca}.{crt,key},sa.key,sa.pub}
    cat /var/lib/kvorum/installed-files 2> /dev/null ||
      find /etc/kvorum /etc/hosts /etc/haproxy/haproxy.cfg /etc/keepalived/keepalived.conf /etc/containerd/{config.toml,certs.d} \
        /etc/crio/crio.conf.d/50-kubernetes.conf /etc/{sysctl.d/90-kube*-parameters,modules-load.d/kubernetes-modules}.conf -type f 2> /dev/null || true
  } | sort -u | while IFS= read -r path; do
    case $path in
      '/etc/kvorum/kubeadm.yaml' | '/etc/kvorum/join.yaml' | '/etc/kvorum/discovery.conf' | '/etc/kvorum/network.yaml' | '/etc/kvorum/init.sh' | '/etc/kvorum/join.sh' | '/etc/kvorum/init.yaml' | '/etc/systemd/system/kvorum-init.service' | '/etc/systemd/system/kvorum-join.service' | '/etc/systemd/system/kvorum-network.service' | /etc/hostname | /etc/cloud/* | /etc/kubernetes/stopped/* | /etc/kubernetes/tmp/*) ;;
      /etc/kubernetes/manifests/*) if [[ ${path##*/} =~ ^(etcd|kube-(apiserver|controller-manager|scheduler))\.yaml$ ]]; then echo "$path"; fi ;;
      *) if [ ! -L "$path" ]; then echo "$path"; fi ;;
    esac
  done
}

describe_host() {
  local service
  list_files | describe_files
  for service in "${services[@]}"; do
    if [ "$(systemctl is-enabled "$service" 2> /dev/null)" = enabled ]; then echo "enabled - $service"; fi
  done
}

# update: records the items on standard input as they are now, and forgets those that are gone.
update() {
  local digest path
  cat > "$record/items"
  describe_host | awk 'FILENAME != "-" { items[$0]; next } substr($0, length($1 $2) + 3) in items' "$record/items" - > "$record/new"
  while IFS= read -r path; do rm -f "$record/copies$path"; done < <(grep '^/' "$record/items")
  while read -r digest _ path; do
    if [[ $digest = size:* || $path != /* || $path = *.key ]]; then continue; fi
    mkdir -p "$record/copies${path%/*}"
    cp -p "$path" "$record/copies$path"
  done < "$record/new"
  {
    echo 'format 1'
    awk 'FILENAME == ARGV[1] { items[$0]; next } FNR > 1 && !(substr($0, length($1 $2) + 3) in items)' "$record/items" "$record/list" |
      sort -k 3 - "$record/new"
  } > "$record/list.new"
  find "$record" -type f -exec sync {} +
  mv "$record/list.new" "$record/list"
  # kubeadm needs its settings to repair a master, and the API may be down by then.
  if grep -q /manifests/ "$record/new" && kubectl --kubeconfig=/etc/kubernetes/admin.conf --request-timeout=5s --namespace kube-system \
    get configmap kubeadm-config --output 'jsonpath={.data.ClusterConfiguration}' > "$record/new" 2> /dev/null; then
    mv "$record/new" "$record/ClusterConfiguration.yaml"
  fi
  rm -f "$record/items" "$record/new"
}

mkdir -p "$record"
exec 9< "$record"
flock 9
if [ "${1-}" = start ]; then
  rm -rf "$record/copies" "$record/before"
  echo 'format 1' > "$record/list"
fi
if [ "$(head -n 1 "$record/list" 2> /dev/null)" != 'format 1' ]; then echo "$record/list is missing, or has an unknown format" >&2 && exit 1; fi
case ${1-} in
  start) update < <(describe_host | cut -d ' ' -f 3-) ;;
  add) update < <(printf '%s\n' "${@:2}") ;;
  begin)
    # An interrupted change has left its own.
    if [ -e "$record/before" ]; then exit; fi
    describe_host > "$record/before.new"
    sync "$record/before.new"
    mv "$record/before.new" "$record/before"
    ;;
  end)
    if [ ! -e "$record/before" ]; then exit; fi
    items=$(describe_host | sort - "$record/before" | uniq -u | cut -d ' ' -f 3-)
    if [ -n "$items" ]; then update <<< "$items"; fi
    rm "$record/before"
    ;;
  *) echo 'usage: record.sh start | add PATH... | begin | end' >&2 && exit 64 ;;
esac
