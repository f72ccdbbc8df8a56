# --- the SSH host keys of new machines

keys_asked=''

# may_confirm_host_keys KIND: whether a step can meet a new machine, and the operator is there to check its key.
may_confirm_host_keys() {
  if [ -n "$is_interactive" ]; then return 0; fi
  [[ ' @kinds@ ' = *" $1 "* && -n $is_openssh && -t 7 ]] && { : > /dev/tty; } 2> /dev/null
}

# confirm_host_keys HOST...: finds the first host whose last check failed on its host key, and prompts to trust the key. Fails if there is none.
confirm_host_keys() {
  local host errors
  for host; do
    if [[ " $keys_asked " = *" $host "* ]] || ! grep -qs '^Host key verification failed' "$work/check-errors-$host"; then continue; fi
    # @find_masters@
    # A check may log in to several hosts.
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
  local forget_key errors
  find_old_key "$2"
  if [ ${#forget_key[@]} != 0 ]; then
    tell '      The SSH host key of %s has changed. Continue only if its machine was replaced: this runs %s' "$1" "$(quote_words "${forget_key[@]}")"
    ask_to_type yes "$(tell '      Type %s to continue:' yes)" <&7 || give_up 30 "$(tell 'It was not confirmed.')"
    "${forget_key[@]}" >> "$log" 2>&1
  fi
  # ssh shows the fingerprint, and asks.
  tell '      Logging in to %s for the first time:' "$1"
  errors=$(ssh_batch='' in_time=() && remote "$1" true 2>&1 < /dev/null) || true
  # Other errors may pass, because the machine may still be booting.
  if [[ $errors = *'Host key verification failed'* ]]; then give_up 30 "$(tell 'It was not confirmed.')"; fi
}
