# --- the state that older releases have left

# predates_installer PATH: whether it was last modified before the first run. Without birth times, the answer is no.
predates_installer() {
  local modified first_run
  is_present "$1" && modified=$(stat -c %.3Y "$1") && first_run=$(stat -c %.3W "${INSTALLED%/*}") || return 1
  [[ $modified$first_run != *[^0-9.]* ]] && ((10#${modified/./} < 10#${first_run/./}))
}

# Release 0.3.0 recorded no origins. REPLACED has the previous version of a file, which is the original until a second edit.
migrate_origins() {
  local path
  while IFS= read -r path; do
    if [ -n "${origins[$path]-}" ]; then
      continue
    elif is_own_file "$path" || [[ $path = /etc/sudoers.d/* ]]; then
      set_origin "$path" created
    elif predates_installer "$REPLACED$path"; then
      set_origin "$path" replaced "$REPLACED$path"
    elif predates_installer "$path"; then
      set_origin "$path" replaced "$path"
    elif ! is_addition "$path" && { is_present "$REPLACED$path" || [ -L "$path" ]; }; then
      set_origin "$path" unknown
    else
      set_origin "$path" created
    fi
  done < <(grep -as '^/' "$INSTALLED")
}

# was_created_from_program USER: whether cloud-init or the installer has created the account.
was_created_from_program() {
  local created first_run
  ! $has_own_user_data || return 0
  created=$(stat -c %.3W "$(getent passwd "$1" | cut -d : -f 6)" 2> /dev/null) && first_run=$(stat -c %.3W "${INSTALLED%/*}") || return 1
  [[ $created$first_run != *[^0-9.]* ]] && ((10#${first_run/./} > 0 && 10#${created/./} >= 10#${first_run/./}))
}

# has_other_login USER: whether the user has a password, or SSH keys that are not the program's.
has_other_login() { has_password "$1" || grep -qvxF -e '' -f "$SSH_KEYS/$1" <<< "$(authorized_keys "$1")"; }

# Release 0.3.0 recorded only a user's keys. A file of 0.4.0 is empty, or has the line `sudo` if the program has ever listed that group.
migrate_grants() {
  local name group
  is_selected /etc/passwd || return 0
  while read -r name; do
    ! grep -qsx grants "$USERS/$name" || continue
    grants[$name]=''
    if grep -qsx sudo "$USERS/$name"; then
      grants[$name]='group sudo'
    elif [[ ! -e $USERS/$name && -z ${wanted_groups[$name]+set} ]] && ! has_other_login "$name"; then
      # An account that nobody else can use has its rights from the program.
      grants[$name]='group sudo'
    fi
    for group in $(groups_of "$name"); do
      if has_grant "$name" "group $group"; then
        continue
      elif [[ " ${wanted_groups[$name]-} " != *" $group "* ]]; then
        unknown_groups[$name]+=" $group"
      elif was_created_from_program "$name"; then
        grants[$name]+=$'\n'"group $group"
      fi
    done
    if [ -z "${wanted_passwords[$name]-}" ] && has_password "$name"; then unknown_passwords[$name]=yes; fi
  done < <(recorded_users)
}

# Up to 0.4.0 only the unit loaded image archives, and its mark is empty.
migrate_archives() {
  local unit file mark archive
  for unit in "${!archives[@]}"; do
    file=/etc/systemd/system/$unit mark=/var/lib/${unit%.service}.done
    if has_changed "$file"; then file=$REPLACED$file; fi
    [[ -e $mark && ! -s $mark && -e $file ]] || continue
    for archive in ${archives[$unit]}; do
      if [[ $(< "$file") = *" $archive"$'\n'* ]]; then unpinned_archives[$unit]+=" $archive "; fi
    done
  done
}

# Up to 0.4.0 nothing recorded what the kernel had before the program set a parameter.
migrate_parameters() {
  local file name
  [ "$mode" = install ] || return 0
  while read -r file; do
    # The kernel does not have the values of a pending file yet.
    ! has_changed "$file\$" || continue
    for name in $(parameter_names "$file" | without_saved_parameters); do echo "$name" >> "$SYSTEM_PARAMETERS"; done
  done < <(installed_parameter_files)
}

# Converts what was read, so that `diff` and `install` see the same. The functions that save it write nothing for `diff`.
migrate_state() {
  migrate_origins
  migrate_grants
  migrate_archives
  migrate_parameters
}
