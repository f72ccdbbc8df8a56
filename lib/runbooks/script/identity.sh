# How a script tells its cluster from others with the same name. The identity is the UID of the namespace kube-system.

# This runs on hosts, too.
data() {
  # identity_in COMMAND...: the identity in the etcd database that the command prints. Empty if it cannot be read.
  identity_in() (
    set +e +o pipefail
    export LC_ALL=C
    # In protobuf, the name is followed by three empty fields and the UID.
    name=$'^\vkube-system\022\032"[*][$]'
    match=$("$@" | tr -d '\000' | grep -m 1 -aoE "${name}[0-9a-f-]{36}")
    # The first object of that name may not be the namespace. A bare UID counts only in data with another encoding, because
    # objects may mention the identities of other clusters.
    if [[ $match != *"$cluster_identity" ]] && "$@" | tr -d '\000' | grep -aqE -- "${match:+$name}$cluster_identity"; then match=$cluster_identity; fi
    printf '%s\n' "${match##*$}"
  ) 2> /dev/null
  is_other_identity() { [[ -n $1 && $1 != "$cluster_identity" ]]; }
}

member() {
  # A failed disk may never answer.
  host_identity() { identity_in timeout 10 cat @data_dir@/member/snap/db; }
}
master_without_etcd() {
  host_identity() { api_identity kubectl; }
}

question() {
  # identity_question: prints the code with which a master reports its identity, if there is one to compare it with.
  identity_question() {
    if [ -z "$cluster_identity" ]; then return; fi
    printf 'cluster_identity=%q\n' "$cluster_identity"
    declare -f @reader@
    cat << 'IDENTITY'
# @host_identity@
printf '\nidentity %s\n' "$(host_identity)"
IDENTITY
  }
}

api() {
  # api_identity KUBECTL...: empty if it cannot be read. A raw request skips the discovery, which is slow while the API is down.
  api_identity() {
    "$@" --request-timeout=5s get --raw /api/v1/namespaces/kube-system 2> /dev/null < /dev/null | sed -n 's/.*"uid": *"\([^"]*\)".*/\1/p' || true
  }
}

local_files() {
  # find_local_name NAME: sets local_name, which the cluster's files in ~/.kvorum have. The first cluster with a name keeps it, and
  # others get a suffix. ~/.kvorum/owners has the owner of each local name.
  find_local_name() {
    local file owner_identity owner_place at_same_place=''
    local_name=$1
    if [ -z "$cluster_identity$cluster_place" ]; then return; fi
    for file in "$HOME/.kvorum/owners/$1"{,.????????}; do
      read_owner "$file"
      if [[ -n $cluster_identity && -n $owner_identity ]]; then
        if [ "$owner_identity" = "$cluster_identity" ]; then local_name=${file##*/} && return; fi
      elif [[ -n $cluster_place && $owner_place = "$cluster_place" ]]; then
        at_same_place=${file##*/}
      fi
    done
    if [ -n "$at_same_place" ]; then
      local_name=$at_same_place
    elif has_local_files && { [ -e "$HOME/.kvorum/owners/$1" ] || has_only_other_snapshots; }; then
      add_suffix
    fi
  }
  read_owner() {
    local key value
    owner_identity='' owner_place=''
    if [ ! -f "$1" ]; then return; fi
    while read -r key value; do
      case $key in identity) owner_identity=${value%$'\r'} ;; place) owner_place=${value%$'\r'} ;; esac
    done < "$1"
  }
  add_suffix() {
    local sum
    sum=$(cksum <<< "${cluster_identity:-$cluster_place}")
    printf -v local_name '%s.%08x' "$local_name" "${sum%% *}"
  }
  has_local_files() {
    local file
    for file in "$HOME"/.kvorum/{"$local_name.conf","addresses/$local_name",{backups,fetched}/"$local_name"/*}; do
      if [ -e "$file" ]; then return 0; fi
    done
    return 1
  }
  has_only_other_snapshots() {
    local files=("$HOME/.kvorum/backups/$local_name"/*/etcd.db)
    [[ -n $cluster_identity && -e ${files[0]} ]] && ! grep -aqF -- "$cluster_identity" "${files[@]}" && is_other_identity "$(identity_in cat "${files[0]}")"
  }
  # Files without an owner are shared, until a kvorum command finds out whose they are.
  # shellcheck disable=SC2317 # not every script calls it
  claim_if_free() {
    if [ -n "$cluster_identity$cluster_place" ] && ! has_local_files; then claim_local_name; fi
  }
  # shellcheck disable=SC2317 # not every script calls it
  claim_local_name() {
    local owners=$HOME/.kvorum/owners
    mkdir -p "$owners" && printf 'identity %s\nplace %s\n' "$cluster_identity" "$cluster_place" > "$owners/.$$" && mv "$owners/.$$" "$owners/$local_name"
  }
}

load() {
  read_owner "$(dirname "$0")/@file@"
  cluster_identity=${KVORUM_IDENTITY:-$owner_identity} cluster_place=$owner_place
  find_local_name @cluster@
}

# Sets kubectl_identity, if kubectl leads to another cluster.
ask_kubectl() {
  if [ -n "$cluster_identity" ]; then kubectl_identity=$(api_identity "${kubectl[@]}"); fi
  if ! is_other_identity "${kubectl_identity-}"; then kubectl_identity=''; fi
}

messages() {
  describe_other_kubectl() {
    tell 'kubectl leads to another cluster: its identity is %s, but the lock has %s. Switch the context, or run: %s' "$kubectl_identity" "$cluster_identity" "export KUBECONFIG=~/.kvorum/$local_name.conf"
  }
}
host_messages() {
  # describe_other_host HOST IDENTITY
  describe_other_host() {
    tell '%s belongs to another cluster: its identity is %s, but the lock has %s. Check your network and the planned addresses. If the cluster was rebuilt on purpose, set %s' "$1" "$2" "$cluster_identity" "KVORUM_IDENTITY=$2"
  }
}

reject_other_kubectl() {
  if [ -n "$kubectl_identity" ]; then refuse "$(describe_other_kubectl)"; fi
}
reject_other_hosts() {
  for host in $masters; do
    one=$(sed -n 's/^identity //p' "$work/identity-$host")
    if is_other_identity "$one"; then refuse "$(describe_other_host "$host" "$one")"; fi
  done
}

# A restore replaces the identity of its target with that of the snapshot.
check_restore() {
  if [ -n "$cluster_identity" ]; then
    snapshot_identity=$(identity_in gzip -cdf -- "$snapshot")
    if [ "$snapshot_identity" = "$cluster_identity" ]; then
      # It may name only masters that were replaced since.
      foreign=yes
    elif [[ -n $snapshot_identity && $foreign != yes ]]; then
      refuse "$(tell 'the snapshot is of another cluster: its identity is %s, but the lock has %s. Use --foreign to restore it anyway' "$snapshot_identity" "$cluster_identity")"
    fi
    host_identities=$(sed -n 's/^identity \(.\)/\1/p' "$work"/identity-*)
    if [[ -n $host_identities && $host_identities != *"$kubectl_identity"* ]]; then refuse "$(describe_other_kubectl)"; fi
    for one in $host_identities $kubectl_identity; do
      if ! is_other_identity "$one"; then continue; fi
      tell 'The cluster at %s has the identity %s, but the lock has %s. That is expected of a new installation. The restore replaces all its data.' "${addresses% }" "$one" "$cluster_identity"
      if [ "$mode" = run ]; then
        confirm "$cluster"
        KVORUM_CONFIRMED=$cluster kubectl_identity=''
      fi
      break
    done
  fi
}

# Objects may be copied from another cluster on purpose.
warn_of_other_snapshot() {
  if [ -n "$cluster_identity" ] && is_other_identity "$(identity_in gzip -cdf -- "$snapshot")"; then
    tell 'warning: %s is a snapshot of another cluster' "$snapshot" >&2
  fi
}
