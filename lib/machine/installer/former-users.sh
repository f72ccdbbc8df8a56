# --- users who leave the program

# With a user's name appended: the sudo rules of a login that has left the program while it was in use.
readonly KEPT_RULES=/etc/sudoers.d/zz-kvorum-login-

# keep_sudo_rules USER: copies the delivered rules that apply to the user, because this run may edit or remove their files.
keep_sudo_rules() {
  local path subject rule rules='' subjects
  subjects=" $1 %$(id -Gn "$1" | sed 's/ / %/g') "
  if [ -e "$KEPT_RULES$1" ]; then
    rules=$(< "$KEPT_RULES$1")$'\n'
  else
    while IFS= read -r path; do
      while read -r subject rule; do
        if [[ $subjects = *" $subject "* ]]; then rules+="$1 $rule"$'\n'; fi
      done < <(grep -s '[^\\]$' "$path")
    done < <(grep -s '^/etc/sudoers\.d/[^.]*$' "$INSTALLED" | sort)
  fi
  # Like any other file, it is removed by the first run that does not deliver it.
  [ -z "$rules" ] || put_text "$KEPT_RULES$1" 440 root root "$rules"
}

# retire_user NAME: the account and its home folder stay.
retire_user() {
  warn_about_unknown_grants "$1"
  revoke_grants "$1"
  put_ssh_keys "$1"
  # The originals of an account that the program has created could give it a shell that it never had.
  if is_own_account "$1"; then
    warn "the user $1 has left the program, but its account and home folder stay. To delete both, run: userdel --remove $1"
  else
    put_user "$1"
  fi
}

# retire_users_except NAME...
# shellcheck disable=SC2120 # a program may have no users
retire_users_except() {
  local name
  is_selected /etc/passwd || return 0
  while read -r name; do
    if matches "$name" "$@" || ! is_selected "$SSH_KEYS/$name"; then continue; fi
    if [ "$name" = "$login" ]; then
      warn "the user $name has left the program, but is the login in use, and keeps its SSH keys and sudo rules." \
        "To revoke them, run \`kvorum apply --all-steps\` with another login"
      keep_sudo_rules "$name"
      continue
    fi
    if getent passwd "$name" > /dev/null; then retire_user "$name"; fi
    [ "$mode" = diff ] || rm -f "$SSH_KEYS/$name" "$USERS/$name"
  done < <(recorded_users)
}
