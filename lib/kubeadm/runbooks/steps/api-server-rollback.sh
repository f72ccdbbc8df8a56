# Shell functions for a master.
functions() {
  manifest=/etc/kubernetes/manifests/kube-apiserver.yaml
  is_ready() { curl --silent --fail --insecure --max-time 5 --output /dev/null "https://$address:6443/readyz"; }
  # wait_until_ready SECONDS
  wait_until_ready() {
    local deadline=$((SECONDS + $1))
    until is_ready; do
      if ((SECONDS >= deadline)); then return 1; fi
      sleep 1
    done
  }
  # put_file SOURCE TARGET [MODE]: replaces a file in one step.
  put_file() {
    local part=${2%/*}/.kvorum-part
    mkdir -p "${2%/*}"
    cp -p "$1" "$part"
    if [ $# = 3 ]; then chmod "$3" "$part" && touch "$part"; fi
    sync "$part"
    mv "$part" "$2"
  }
  # save_file PATH: keeps a copy from an interrupted run, because that is the last working version.
  save_file() {
    if [ -e "@previous@/files$1" ] || grep -qsxF "$1" @previous@/added; then return 0; fi
    if [ -e "$1" ]; then put_file "$1" "@previous@/files$1"; else echo "$1" >> @previous@/added; fi
  }
  roll_back() {
    local saved
    # The kubelet deletes the log with the Pod. It may quote a secret file, so it is not printed.
    (umask 077 && cat /var/log/pods/kube-system_kube-apiserver-*/kube-apiserver/*.log > @failed_log@ 2> /dev/null) || true
    stop_for_restart kube-apiserver
    if [ -e @previous@/added ]; then xargs rm -f < @previous@/added; fi
    while read -r saved; do
      if [ "$saved" != "$manifest" ]; then put_file "@previous@/files$saved" "$saved"; fi
    done < <(find @previous@/files -type f -printf '/%P\n')
    set_manifest kube-apiserver "@previous@/files$manifest"
    put_back_manifests kube-apiserver
    # Restarting the kubelet resets the back-off of crashing Pods.
    systemctl restart kubelet
  }
}

# Lines for a master: they restart its API server with the new manifest and files, and roll back if it does not become ready.
restart_with_rollback() {
  # @functions@
  # Files change only while the API server is stopped, so one that is ready works with those on the disk.
  if [ -e "$manifest" ] && is_ready; then rm -rf @previous@; fi
  if ! has_settings kube-apiserver; then
    install -d -m 700 @previous@
    for entry in "$manifest" "${new_files[@]}"; do save_file "${entry%%:*}"; done
    if [ -e "$manifest" ]; then cp -p "$manifest" /var/lib/kvorum/manifests-before/; fi
    stop_for_restart kube-apiserver
    for entry in "${new_files[@]}"; do
      IFS=: read -r file mode copy <<< "$entry"
      if [ -e "$copy" ]; then put_file "$copy" "$file" "$mode"; fi
    done
    set_manifest kube-apiserver "$new/kube-apiserver.yaml"
    put_back_manifests kube-apiserver
    # @find_start_seconds@
    if ! wait_until_ready "$start_seconds"; then
      roll_back
      if wait_until_ready @return_seconds@; then
        rm -rf @previous@
        result='It was rolled back, and is ready again'
      else
        result='It was rolled back, but is still not ready'
      fi
      fail_permanently "the API server of $host was not ready $start_seconds seconds after the change. $result. Its log is in @failed_log@ there"
    fi
  fi
  rm -rf @previous@ @waiting@ @rolled_back@
}

find_start_seconds() {
  start_seconds=@start_seconds@
  if ((${given_seconds:-0} > start_seconds)); then start_seconds=$given_seconds; fi
  if [ "$start_seconds" -gt @longest_start_seconds@ ]; then start_seconds=@longest_start_seconds@; fi
}

# The script repeats a step that has failed. That would take the component down a second time.
stop_after_rollback() {
  # fail_permanently REASON: ends this attempt, and every later one of this run.
  fail_permanently() {
    printf '%s\n' "${run_id-}" "$1" > @rolled_back@
    echo "$1" >&2
    exit 1
  }
  if [ -n "${run_id-}" ] && grep -qsxF "$run_id" @rolled_back@; then tail -n 1 @rolled_back@ >&2 && exit 1; fi
}

# Commands for a master, with which a script tells a rollback from other failures.
has_rolled_back() {
  grep -qsxF "$run_id" @rolled_back@
}
rollback_succeeded() {
  test ! -e @previous@ -a ! -e @previous_etcd@
}

# No interrupted change keeps the API server down
is_roll_back_interrupted() {
  on "$1" << 'HOST'
# @functions@
if [ ! -e "@previous@/files$manifest" ] || is_ready; then echo yes; else echo no; fi
HOST
}
do_roll_back_interrupted() {
  on "$1" << 'HOST'
# @restart_functions@
# @set_manifest@
# @functions@
roll_back
wait_until_ready @return_seconds@
HOST
}

# Lines for has_settings. A file may be mounted with its folder, so that the manifest does not name it.
check_new_files() {
    if [ "$1" != kube-apiserver ]; then return 0; fi
    if [ -e @previous@ ]; then return 1; fi
    for entry in "${new_files[@]}"; do
      IFS=: read -r file _ copy <<< "$entry"
      if [ -e "$copy" ] || [ "$running" -gt $(($(date +%s) - $(stat -c %Y "$file"))) ]; then return 1; fi
    done
}
