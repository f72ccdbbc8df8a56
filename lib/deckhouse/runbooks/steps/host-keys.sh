# --- The SSH host keys of the machines that dhctl creates

keys_asked=''

# confirm_host_keys HOST...: finds the first host whose last check failed on its host key, and prompts to trust the key. Fails if there is none.
confirm_host_keys() {
  local host errors
  for host; do
    if [[ " $keys_asked " = *" $host "* ]] || ! grep -qs '^Host key verification failed' "$work/check-errors-$host"; then continue; fi
    # A check may log in to several hosts.
    find_masters
    errors=$(remote "$host" true 2>&1 < /dev/null) || true
    if [[ $errors != *'Host key verification failed'* ]]; then continue; fi
    keys_asked+=" $host"
    confirm_host_key "$host" "$errors"
    return 0
  done
  return 1
}

# confirm_host_key HOST SSH_ERRORS
confirm_host_key() {
  local forget_key
  find_old_key "$2"
  if [ ${#forget_key[@]} != 0 ]; then
    tell '      The SSH host key of %s has changed. Continue only if its machine was replaced: this runs %s' "$1" "$(quote_words "${forget_key[@]}")"
    ask_to_type yes "$(tell '      Type %s to continue:' yes)" <&7 || give_up 30 "$(tell 'It was not confirmed.')"
    "${forget_key[@]}" >> "$log" 2>&1
  fi
  # ssh shows the fingerprint, and asks.
  tell '      Logging in to %s for the first time:' "$1"
  (ssh_batch='' in_time=() && remote "$1" true < /dev/null) || give_up 30 "$(tell 'It was not confirmed.')"
}
