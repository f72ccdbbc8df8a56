# The etcd binaries are on the hosts
is_find_tools() {
  on "$1" << 'HOST'
for tool in $tools; do
  case $(command -v "$tool" || true) in
    "") echo "no: $tool was not found" && return ;;
    /proc/*) echo "no: $tool is only in the etcd container" && return ;;
  esac
  version=$("$tool" version 2> /dev/null || "$tool" --version)
  case "$version" in
    *" $etcd."*) ;;
    *) echo "no: $tool is not that of etcd $etcd" && return ;;
  esac
done
echo yes
HOST
}
do_find_tools() {
  on "$1" << 'HOST'
mkdir -p /var/lib/kvorum/bin
has_right_version() {
  local binary=$1
  case "$("$binary" version 2> /dev/null || "$binary" --version 2> /dev/null || true)" in *" $etcd."*) ;; *) return 1 ;; esac
}
for tool in $tools; do
  # A copy from an earlier run may be for an older etcd.
  if [ -e "/var/lib/kvorum/bin/$tool" ]; then
    if has_right_version "/var/lib/kvorum/bin/$tool"; then continue; fi
    rm "/var/lib/kvorum/bin/$tool"
  fi
  program=''
  # Another version may come first on the PATH.
  for one in $(type -aP "$tool" || true); do
    if has_right_version "$one"; then program=$one && break; fi
  done
  # While etcd is stopped its container is gone, and its image is still there. containerd 2.2 unpacks images only for containers,
  # and Deckhouse keeps one running.
  if [ -z "$program" ]; then
    find /var/lib/containerd /var/lib/containers -type f -path "*/bin/$tool" > /var/lib/kvorum/found 2> /dev/null || true
    for id in $(crictl ps --quiet --name image-holder-etcd 2> /dev/null || true); do
      echo "/proc/$(crictl inspect --output go-template --template '{{.info.pid}}' "$id")/root/usr/bin/$tool" >> /var/lib/kvorum/found
    done
    while IFS= read -r one; do
      if has_right_version "$one"; then program=$one; fi
    done < /var/lib/kvorum/found
    rm /var/lib/kvorum/found
  fi
  # etcd 3.5 images may lack etcdutl, but their etcdctl can restore.
  if [ -z "$program" ] && [ "$tool $etcd" = 'etcdutl 3.5' ]; then
    printf '#!/bin/sh\nexec etcdctl "$@"\n' > /var/lib/kvorum/bin/etcdutl
    chmod 755 /var/lib/kvorum/bin/etcdutl
    continue
  fi
  if [ -z "$program" ]; then echo "$tool is missing. Copy it from etcd $etcd to /opt/bin on $(uname -n)" >&2 && exit 1; fi
  case $program in
    /proc/* | /var/lib/container*) cp "$program" "/var/lib/kvorum/bin/$tool" ;;
    "$(command -v "$tool")") ;;
    *) ln -sf "$program" "/var/lib/kvorum/bin/$tool" ;;
  esac
done
HOST
}

# Lines for a master that save the files of the control plane. In a cloud, their folder is a symbolic link.
archive() {
  tar -cf @file@ -C /etc/kubernetes/ --transform='s,^\.,etc/kubernetes,S' .
}

missing_keys() {
  # missing_keys FOLDER: the keys that the cluster uses, but that the backup in the folder lacks.
  missing_keys() {
    local archive=$1/kubernetes.tar files file absent=() needed=(@pki@/{ca.crt,sa.key,sa.pub,front-proxy-ca.crt})
    files=$(tar -tvf "$archive" 2> /dev/null | awk '/^[-h]/ { sub(/ link to .*/, ""); print $NF }' || true)
    manifest() { tar -xOf "$archive" "etc/kubernetes/manifests/$1.yaml" 2> /dev/null; }
    flag() { manifest "$1" | sed -nE "s/^ *- [\"']?--$2(=[^\"' ]*).*/\1/p" || true; }
    # path_on_host PATH: where a file of the API server's Pod is on the master. The longest mount point wins.
    path_on_host() {
      local local_kubectl
      read -ra local_kubectl <<< "${KVORUM_KUBECTL:-kubectl}"
      # shellcheck disable=SC2016 # these are variables of the template
      manifest kube-apiserver | "${local_kubectl[@]}" patch --local --type=merge --patch={} --filename=- --output=go-template='
        {{- range $mount := (index .spec.containers 0).volumeMounts}}{{range $.spec.volumes}}
        {{- if eq .name $mount.name}}{{println $mount.mountPath .hostPath.path}}{{end}}{{end}}{{end}}' 2> /dev/null | awk -v path="$1" '
        { sub(/\/$/, "", $1); sub(/\/$/, "", $2) }
        index(path "/", $1 "/") == 1 && length($1) > longest { longest = length($1); folder = $2 }
        END { print folder substr(path, longest + 1) }' || true
    }
    # With an external CA, the controller manager has no key to sign with, and the masters have none.
    if [ "$(flag kube-controller-manager cluster-signing-key-file)" != = ]; then needed+=(@pki@/{ca,front-proxy-ca,etcd/ca}.key); fi
    file=$(flag kube-apiserver encryption-provider-config)
    if [ -n "$file" ] && ! grep -qxF "etc/kubernetes/${file#=*/kubernetes/}" <<< "$files"; then file="=$(path_on_host "${file#=}")"; fi
    if [ -n "$file" ]; then needed+=("${file#=*/kubernetes/}"); fi
    for file in @pki@/etcd/ca.crt "${needed[@]}"; do grep -qxF "etc/kubernetes/$file" <<< "$files" || absent+=("${file#=}"); done
    echo "${absent[*]}"
  }
}

# The backup has the keys of the cluster
is_backup_has_keys() {
  recent=$(find "$backups" -path '*Z/etcd.db' | sort | tail -n 1)
  if [ -z "$recent" ]; then echo no && return; fi
  # @find_missing@
  if [ -z "$missing" ]; then echo yes; else echo "no: ${recent%/*} has a snapshot, but lacks $missing"; fi
}

# A snapshot is verified by a test restore and copied to your machine
is_back_up() {
  # When this step began. An earlier run of the same command counts only if it reached a later step.
  begun=$(awk -v operation="$operation" -v mode="$mode" '
    $1 == "END" { begun = resumes = "" }
    $2 == operation { $1 = ""; if (!resumes || $0 != command) begun = resumes = ""; command = $0 }
    $2 == "begins" { if ($3 == "@id@") begun = $1; else resumes = begun }
    END { if (resumes || mode == "run") print begun }
  ' "$journal" 2> /dev/null || true)
  recent=''
  for file in "$backups"/*Z/etcd.db; do
    if [[ -z $begun || $file < $backups/${begun//[-:]/} ]]; then continue; fi
    if grep -sqaF @own@ "$file"; then recent=$file && break; fi
  done
  if [ -z "$recent" ]; then echo no && return; fi
  made=$(basename "$(dirname "$recent")")
  # @find_missing@
  echo "yes: made at ${made:9:2}:${made:11:2} UTC, ${made:0:4}-${made:4:2}-${made:6:2}, in ${recent%/*}${missing:+. Warning: this backup lacks $missing}"
}
find_missing() {
  # @missing_keys@
  missing=$(missing_keys "${recent%/*}")
}
do_back_up() {
  on serving << 'HOST'
umask 077
rm -rf /var/lib/kvorum/backup
mkdir -p /var/lib/kvorum/backup
cd /var/lib/kvorum/backup
ETCDCTL_COMMAND_TIMEOUT=540s etcdctl snapshot save etcd.db
# Only a restore proves that a snapshot is intact.
@tool@ snapshot restore etcd.db --data-dir=proof
rm -rf proof
# @archive@
HOST
  mkdir -p "$backups/new"
  fetch serving /var/lib/kvorum/backup/etcd.db "$backups/new/etcd.db"
  fetch serving /var/lib/kvorum/backup/kubernetes.tar "$backups/new/kubernetes.tar"
  sums=$(on serving << 'HOST'
cd /var/lib/kvorum/backup
cksum etcd.db kubernetes.tar
HOST
  )
  if [ "$(cd "$backups/new" && cksum etcd.db kubernetes.tar)" != "$sums" ]; then echo 'the checksum of the copy does not match the original' && return 1; fi
  echo format @format@ > "$backups/new/format"
  # If a folder with this timestamp existed, mv would put the new one inside it.
  until made=$backups/$(date -u +%Y%m%dT%H%M%SZ) && [ ! -e "$made" ]; do sleep 1; done
  mv "$backups/new" "$made"
  on serving << 'HOST'
rm -rf /var/lib/kvorum/backup
HOST
}

# A repair must not depend on what it repairs.
use_earlier_snapshot() {
  local recent
  recent=$(find "$backups" -path '*Z/etcd.db' -mmin -@minutes@ -exec grep -alF @own@ {} + | sort | tail -n 1 || true)
  if [ -z "$recent" ]; then return 1; fi
  tell 'warn  %s: no new snapshot could be taken: %s' backup "$reason"
  tell '      Continuing with a snapshot that is %s minutes old: %s' "$((($(date +%s) - $(date -r "$recent" +%s)) / 60))" "$recent"
}

# The upgrade or recovery has succeeded, even without its last snapshot.
warn_of_no_snapshot() {
  tell 'warn  %s: no new snapshot could be taken: %s' final-backup "$reason"
  tell 'Warning: there is no snapshot of the result. Take one: %s' "$(runbook_command back-up)" >> "$work/at-the-end"
}

# Lines for a master that set etcd to the minor version that runs there.
running_version() {
  running=$(etcdctl endpoint status -w fields | sed -n 's/^"Version" : "\(3\.[0-9]*\).*/\1/p')
  etcd=${running:-$etcd}
}

# The backup of an etcd that is not part of a Kubernetes cluster.
do_back_up_etcd() {
  on serving << 'HOST'
umask 077
rm -rf /var/lib/kvorum/backup
mkdir -p /var/lib/kvorum/backup
cd /var/lib/kvorum/backup
ETCDCTL_COMMAND_TIMEOUT=540s etcdctl snapshot save etcd.db
# Only a restore proves that a snapshot is intact.
@tool@ snapshot restore etcd.db --data-dir=proof
rm -rf proof
HOST
  mkdir -p "$backups/new"
  fetch serving /var/lib/kvorum/backup/etcd.db "$backups/new/etcd.db"
  sums=$(on serving << 'HOST'
cd /var/lib/kvorum/backup
cksum etcd.db
HOST
  )
  if [ "$(cd "$backups/new" && cksum etcd.db)" != "$sums" ]; then echo 'the checksum of the copy does not match the original' && return 1; fi
  echo format @format@ > "$backups/new/format"
  # If a folder with this timestamp existed, mv would put the new one inside it.
  until made=$backups/$(date -u +%Y%m%dT%H%M%SZ) && [ ! -e "$made" ]; do sleep 1; done
  mv "$backups/new" "$made"
  on serving << 'HOST'
rm -rf /var/lib/kvorum/backup
HOST
}
