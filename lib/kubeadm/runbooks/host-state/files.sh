# Restores the files, kernel parameters and services of a host.

# Functions for a host. The list of replaced files is a file, so that the next run finishes an interrupted one.
replace_files() {
  # back_up_file PATH: backs up the file, and records that the services that read it must restart.
  back_up_file() {
    local path=$1 kept=/var/lib/kvorum/before-repair
    mkdir -p "$kept" "${path%/*}"
    chmod 700 "$kept"
    echo "$path" >> /var/lib/kvorum/repaired-files
    if [ -e "$path" ]; then cp -a --backup=numbered "$path" "$kept/${path##*/}-$(date +%s)"; fi
  }
  # put_back PATH MODE: replaces the file with standard input.
  put_back() {
    local path=$1 mode=$2
    back_up_file "$path"
    (umask 077 && cat > "$path.kvorum-new")
    chmod "$mode" "$path.kvorum-new"
    sync "$path.kvorum-new"
    if [ -d "$path" ] && [ ! -L "$path" ]; then rm -r "$path"; fi
    mv -T "$path.kvorum-new" "$path"
  }
  # find_original DIGEST PATH: prints a file of this host that has the digest.
  find_original() {
    local digest=$1 path=$2
    printf '%s\n' "$path" "$record/copies$path" "/etc/kvorum/pki/${path#@pki@/}" "@pki@/${path#/etc/kvorum/pki/}" | describe_files |
      awk -v digest="$digest" '$1 == digest && !found++ { print substr($0, length($1 $2) + 3) }'
  }
}

# Sets restorable to the files that have a good copy on the host. Manifests, shared keys and binaries have their own steps.
find_restorable() {
  restorable=$(compare_files | while read -r state path; do
    if [[ $path = /etc/kubernetes/manifests/* || $'\n'$agreed$'\n' = *" $path"$'\n'* ]]; then continue; fi
    if [ "$state" = added ] || [ -n "$(find_original "$(recorded_digest "$path")" "$path")" ]; then echo "$state $path"; fi
  done)
}

# The host has the files that were delivered to it
is_restore_files() {
  on "$1" << 'HOST'
# @functions@
# @find_restorable@
find_restorable
if [ -n "$restorable" ]; then echo "no: ${restorable//$'\n'/, }"; elif has_record; then echo yes; else echo 'yes: it has no record of them'; fi
HOST
}
do_restore_files() {
  on "$1" << 'HOST'
# @functions@
# @find_restorable@
find_restorable
while read -r state path; do
  if [ -z "$path" ]; then continue; fi
  if [ "$state" = added ]; then
    back_up_file "$path"
    rm "$path"
    continue
  fi
  original=$(find_original "$(recorded_digest "$path")" "$path")
  mode=$(awk -v path="$path" 'substr($0, length($1 $2) + 3) == path { print $2 }' "$record/list")
  if [[ $path = */hosts ]] && grep -q ' # kvorum$' "$original" && [ -s "$path" ]; then
    lines=$(sed '/ # kvorum$/d' "$path" && delivered_hosts)
    put_back "$path" "$mode" <<< "$lines"
  else
    put_back "$path" "$mode" < "$original"
  fi
  if [ -e "$record/copies$path" ]; then chown --reference="$record/copies$path" "$path"; fi
done <<< "$restorable"
systemctl daemon-reload
HOST
}

# Sets agreed to a line `DIGEST PATH` for each file that the masters share, and donor to another master that has all of them. The digest is
# `none` where the masters differ and no majority agrees.
find_agreed() {
  agreed='' donor=''
  if [ "$role" = master ]; then
    for one in $masters; do
      on "$one" > "$work/votes-$one" 2> /dev/null << 'HOST' &
# @vote@
HOST
    done
    wait_for_jobs || true
    agreed=$(awk -v masters="$(wc -w <<< "$masters")" '
      { if (!votes[$0]++) versions[$2]++; if (votes[$0] * 2 > masters) winner[$2] = $1 }
      END {
        for (path in versions) {
          if (!(path in winner)) winner[path] = versions[path] > 1 ? "none" : "missing"
          if (winner[path] != "missing") print winner[path], path
        }
      }' "$work"/votes-* | sort -k 2)
    for one in $masters; do
      if [ "$one" != "$node" ] && ! grep -v '^none ' <<< "$agreed" | grep -qvxFf "$work/votes-$one"; then donor=$one; fi
    done
  fi
}
# A master votes for the file that it has, which may have been replaced on purpose. It votes for the delivered one if its own is unusable or
# its API does not work. So does a single master, except that it never gives up an encryption key that works.
vote() {
  # @functions@
  is_usable() {
    local path=$1
    case $path in
      */sa.*) [ "$(openssl pkey -passin pass: -pubout -in "${path%.*}.key")" = "$(openssl pkey -pubin -in "${path%.*}.pub")" ] && grep -q BEGIN "$path" ;;
      *.crt) openssl x509 -noout -in "$path" ;;
      *.key) [ "$(openssl pkey -passin pass: -pubout -in "$path")" = "$(openssl x509 -noout -pubkey -in "${path%.*}.crt")" ] ;;
      *) grep -q providers "$path" ;;
    esac
  }
  encryption=$({ cat /etc/kubernetes/manifests/kube-apiserver.yaml "$record/copies"/etc/kubernetes/manifests/kube-apiserver.yaml 2> /dev/null || true; } |
    sed -n 's/^ *- --encryption-provider-config=//p' | tail -n 1)
  for path in @shared@ $encryption; do
    own=$(describe_files <<< "$path" | cut -d ' ' -f 1) delivered=$(recorded_digest "$path")
    if [ -n "$delivered" ] && [ "$own" != "$delivered" ]; then
      if { [ "$addresses" = "$address" ] && [ "$path" != "$encryption" ]; } || ! is_usable "$path" > /dev/null ||
        ! kubectl "--server=https://$address:6443" --request-timeout=10s get secrets --all-namespaces -o name > /dev/null; then
        own=$delivered
      fi
    fi
    echo "${own:-missing} $path"
  done
}

# Sets mismatches to the lines of $agreed that differ from this host's files or from its record.
find_mismatches() {
  mismatches=$(while read -r digest path; do
    if [ -z "$path" ]; then continue; fi
    delivered=$(recorded_digest "$path")
    if [ "$(describe_files <<< "$path" | cut -d ' ' -f 1)" != "$digest" ]; then echo "$digest $path"; elif [ "${delivered:-$digest}" != "$digest" ]; then echo "$digest $path"; fi
  done <<< "$agreed")
}

# The master has the keys and CAs that most masters have
is_restore_shared() {
  state=$(on "$1" << 'HOST'
# @functions@
# @find_mismatches@
find_mismatches
while read -r digest path; do
  if [ "$digest" = none ]; then
    undecided="${undecided-} $path"
  elif [ -n "$path" ]; then
    echo "no: $path differs" && return
  fi
done <<< "$mismatches"
echo "yes${undecided+: left unchanged, because no majority of the masters agrees on:$undecided}"
HOST
  )
  # The command for any healthy master has to run on the donor.
  if [[ $state = no* ]]; then echo "${donor:-$1}" > "$work/serving"; else rm -f "$work/serving"; fi
  echo "$state"
}
do_restore_shared() {
  needed=$(on "$1" << 'HOST'
# @functions@
# @find_mismatches@
find_mismatches
while read -r digest path; do
  if [ -n "$path" ] && [ "$digest" != none ] && [ -z "$(find_original "$digest" "$path")" ]; then echo "$digest $path"; fi
done <<< "$mismatches"
HOST
  )
  originals=$(on serving << 'HOST'
# @functions@
while read -r digest path; do
  if [ -z "$path" ]; then continue; fi
  original=$(find_original "$digest" "$path")
  if [ -z "$original" ]; then echo "$host does not have the right $path either. Take it from the kubernetes.tar of a backup" >&2 && exit 1; fi
  echo "$digest $(base64 -w 0 "$original")"
done <<< "$needed"
HOST
  )
  on "$1" << 'HOST'
# @functions@
# @find_mismatches@
find_mismatches
while read -r digest path; do
  if [ -z "$path" ] || [ "$digest" = none ]; then continue; fi
  case $path in *.crt | *.pub) mode=644 ;; *) mode=600 ;; esac
  original=$(find_original "$digest" "$path")
  if [ -z "$original" ]; then
    content=$(printf '%s\n' "$originals" | sed -n "s/^$digest //p" | tail -n 1)
    if [ "$(printf %s "$content" | base64 -d | sha256sum)" != "$digest  -" ]; then echo "$path did not arrive intact" >&2 && exit 1; fi
    printf %s "$content" | base64 -d | put_back "$path" "$mode"
  elif [ "$original" != "$path" ]; then
    put_back "$path" "$mode" < "$original"
  fi
  if has_record; then bash /etc/kvorum/record.sh add "$path"; fi
done <<< "$mismatches"
HOST
}

# Sets problems to the reasons for restarting a service or setting a kernel parameter.
find_problems() {
  problems=$(
    compare_services
    compare_parameters | sed 's/^/unset /'
    find_outdated_kubeconfigs | sed 's/^/outdated /'
    sed 's/^/replaced /' /var/lib/kvorum/repaired-files 2> /dev/null || true
    if grep -qs '^size:.*/kubelet$' "$record/list" && pid=$(pgrep -o -x kubelet) && [[ $(readlink "/proc/$pid/exe") = *' (deleted)' ]]; then echo 'replaced kubelet'; fi
  )
}

# find_outdated_kubeconfigs: prints those that have changed since their component started, if the API rejects that component.
find_outdated_kubeconfigs() {
  local name pid running changed
  for name in $(read_failing_requests | sed -n 's/^rejected-kube-\([a-z-]*\) .*/\1/p'); do
    pid=$(pgrep -o -f "^kube-$name ") || continue
    running=$(ps -o etimes= -p "$pid") || continue
    # A file that was moved into place keeps its modification time.
    changed=$(stat -c %Z "/etc/kubernetes/$name.conf") || continue
    if [ "$running" -gt $(($(date +%s) - changed)) ]; then echo "/etc/kubernetes/$name.conf"; fi
  done
}

# The services run with the restored files
is_restart_services() {
  on "$1" << 'HOST'
# @compare_host@
# @find_outdated@
# @find_problems@
find_problems
if [ -z "$problems" ]; then echo yes; else echo "no: ${problems//$'\n'/, }"; fi
HOST
}
do_restart_services() {
  on "$1" << 'HOST'
# @compare_host@
# @find_outdated@
# @find_problems@
find_problems
if grep -qE '^unset |/sysctl\.d/|/modules-load\.d/' <<< "$problems"; then
  systemctl restart systemd-modules-load.service || true
  for parameter in $(compare_parameters); do sysctl --write "$parameter"; done
fi
# @restart_functions@
# Only a new container gets the new files.
outdated=()
for pod in etcd kube-apiserver kube-controller-manager kube-scheduler; do
  while read -r path; do
    if grep -qsF "=$path" "/etc/kubernetes/manifests/$pod.yaml" && [ -n "$(static_pod_pids "$pod")" ]; then
      # etcd reads its own certificates for each connection.
      if [[ $pod != etcd || $path = */ca.crt ]]; then outdated+=("$pod") && break; fi
    fi
  done < <(sed -nE 's/^(replaced|outdated) //p' <<< "$problems")
done
stop_for_restart "${outdated[@]}"
systemctl daemon-reload
for service in "${services[@]}"; do
  case $service in
    # Restarting it also resets the back-off of crashing Pods.
    kubelet) reads='kubelet|/kubernetes/' ;;
    haproxy) reads='haproxy|/pki/ca\.crt' ;;
    *) reads=$service ;;
  esac
  if grep -qx "disabled $service" <<< "$problems"; then systemctl unmask "$service" && systemctl enable "$service"; fi
  if grep -qE "^(looping|stopped|hung) $service$" <<< "$problems"; then
    systemctl unmask "$service"
    if grep -qsx "enabled - $service" "$record/list"; then systemctl enable "$service"; fi
    systemctl reset-failed "$service" || true
    systemctl restart "$service"
  elif grep -qE "^replaced .*($reads)" <<< "$problems" && systemctl --quiet is-active "$service"; then
    systemctl restart "$service"
  fi
done
rm -f /var/lib/kvorum/repaired-files
start_static_pods "${outdated[@]}"
HOST
}
