# What status.sh asks and concludes about the static Pods and files that kubeadm does not write.

ask() {
  extra_files() {
# @list@
    list_extra_files | sed 's/^/extra-file /' || echo 'extra-files unknown'
  }
  in_background extra_files
}

verdict() {
  # Prints `HOST KIND POD PATH HOLDER`. A Pod that few masters have may be meant for them alone, unless it serves the API address.
  list_lacking_files() {
    awk '
      FNR == 1 { host = FILENAME; sub(/.*\//, "", host); hosts[host]; all++ }
      $1 != "extra-file" { next }
      $4 == "missing" { if ($2 == "required") print host, "required", $3, $5, host; next }
      $2 == "required" && $3 != "kubeadm" { has[host, $5] = 1; next }
      { key = $2 == "pod" ? $3 : $5 }
      !has[host, key]++ { holders[key]++; kind[key] = $2 == "required" ? "patch" : $2; pod[key] = $3; place[key] = $5 " " host }
      END {
        for (key in holders) for (host in hosts) {
          if (has[host, key] || kind[key] == "mounted" && !has[host, pod[key]]) continue
          if (holders[key] * 2 > all || key ~ /^(kube-vip|keepalived|haproxy)$/) print host, kind[key], pod[key], place[key]
        }
      }' "$@" | sort
  }
  check_extra_files() {
    local lists=() kind pod path holder
    for host in $masters; do
      if [[ -n ${answers[$host end]-} && -z ${answers[$host blank]-}${answers[$host extra-files]-} ]]; then lists+=("$work/$host"); fi
    done
    if [ "${#lists[@]}" = 0 ]; then return; fi
    while read -r host kind pod path holder; do
      case $kind in
        required) found required-file-missing "$RANK_REQUIRED_FILE" problem "$host" '%s is missing, and %s cannot start without it. Copy it from another master or from a backup, with its mode and owner. Then run %s' "$path" "$pod" "$status_command" ;;
        pod) found static-pod-missing "$RANK_POSSIBLE_CAUSE" note "$host" 'it lacks the static Pod %s, which %s has in %s. If it should run here, copy and adapt that file, unless a runbook has kept the old one: %s' "$pod" "$holder" "$path" "$(at "$host" 'ls /etc/kubernetes/kept-manifests')" ;;
        *) found extra-file-missing "$RANK_POSSIBLE_CAUSE" note "$host" 'it lacks %s, which %s uses on most masters. Copy it from %s, and adapt it to this host. Then run %s' "$path" "$pod" "$holder" "$status_command" ;;
      esac
    done < <(list_lacking_files "${lists[@]}")
  }
  check_extra_files
}
