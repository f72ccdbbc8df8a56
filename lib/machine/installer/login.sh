# --- the login in use

login=${SUDO_USER:-root}
# The folder of stage_access, while that runs.
staging=''
is_staging() { [ -n "$staging" ]; }

# report_login_keys PRESENT WANTED: only the caller can tell with which key it has logged in.
report_login_keys() {
  local key
  ! is_staging || return 0
  grep -qvxF -e '' -f <(printf '%s\n' "$2") <<< "$1" || return 0
  while read -r key; do echo "login key now: $key"; done <<< "$1" >&2
  while read -r key; do echo "login key afterwards: $key"; done <<< "$2" >&2
}

# copy_access FOLDER: copies the sudo rules into FOLDER/etc, and lists the login's groups in FOLDER/groups.
copy_access() {
  mkdir -p "$1/etc/sudoers.d"
  [ ! -e /etc/sudoers ] || cp -pL /etc/sudoers "$1/etc"
  [ ! -e /etc/sudoers.d ] || cp -a /etc/sudoers.d/. "$1/etc/sudoers.d"
  { id -Gn "$login" || true; } | tr ' ' '\n' > "$1/groups"
}

# The functions that change accounts and sudo rules call these instead while is_staging.
drop_group() { sed -i "/^$1\$/d" "$staging/groups"; }
add_group() { grep -qxF "$1" "$staging/groups" || echo "$1" >> "$staging/groups"; }
stage_leave_group() { [ "$1" != "$login" ] || drop_group "$2"; }
stage_remove_account() {
  is_selected "/etc/$1" || return 0
  if [ "$1" = group ]; then drop_group "$2"; elif [ "$2" = "$login" ]; then echo 'its account' > "$staging/lost"; fi
}
stage_put_user() {
  local option group
  [ "$1" = "$login" ] && is_selected /etc/passwd || return 0
  for option in "${@:2}"; do
    case $option in
      --shell=*/nologin | --shell=*/false) echo 'its shell' > "$staging/lost" ;;
      --gid=*) drop_group "$(id -gn "$1")" && add_group "${option#*=}" ;;
    esac
  done
  for group in ${wanted_groups[$1]}; do add_group "$group"; done
}
stage_put_bytes() {
  claim "$1" || return 0
  rm -f "$staging$1"
  "${@:5}" > "$staging$1"
  chmod "$2" "$staging$1"
}
stage_retire_file() {
  matches "$1" /etc/sudoers '/etc/sudoers.d/*' || return 0
  if [ "${origins[$1]}" = created ]; then
    rm -f "$staging$1"
  elif is_present "${originals[$1]}"; then
    cp -aT --remove-destination "${originals[$1]}" "$staging$1"
  fi
}

# stage_access FOLDER: makes the changes of this run in a copy. FOLDER/lost names what the account itself would lose.
# It changes the run's variables, so it must run in a subshell.
stage_access() {
  local staging=$1 mode=diff
  set_up_accounts
  put_sudo_rules
  retire_old_files
  revoke_grants "${!wanted_groups[@]}"
}

# can_sudo FOLDER: runs sudo itself with the rules and groups of a copy, in a mount namespace.
can_sudo() {
  local group gid unused=2000000000
  while read -r group; do
    gid=$(getent group "$group" | cut -d : -f 3) || gid=$((unused++))
    echo "$group:x:$gid:$login"
  done < "$1/groups" > "$1/etc/group"
  # shellcheck disable=SC2016 # the variables are for the inner shell
  unshare --mount sh -ec 'for path in group sudoers sudoers.d; do mount --no-mtab --bind "$1/etc/$path" "/etc/$path"; done
    runuser -u "$2" -- sudo -kn bash -s' sh "$1" "$login" < /dev/null &> /dev/null
}

# has_sudo_rule FOLDER: whether the last rule that gives the login all commands needs no password. It does not know aliases.
has_sudo_rule() {
  local subjects
  subjects="$login|%($(paste -sd '|' "$1/groups"))"
  [[ $(grep -hsE "^($subjects)\s.*\bALL\s*$" "$1"/etc/sudoers{,.d/*} | tail -n 1) = *NOPASSWD* ]]
}

# is_allowed_by_sshd FOLDER: whether one of the login's groups is in AllowGroups.
is_allowed_by_sshd() {
  local group allowed
  mapfile -t allowed < <(sshd -T 2> /dev/null | sed -n 's/^allowgroups //p')
  while read -r group; do ! matches "$group" "${allowed[@]}" || return 0; done < "$1/groups"
  return 1
}

# Prints what this run would take from the login, although the next command needs it.
find_login_loss() (
  set -e
  folder=$(mktemp -d -p /run)
  trap 'rm -rf "$folder"' EXIT
  now=$folder/now later=$folder/later
  copy_access "$now"
  copy_access "$later"
  stage_access "$later" > /dev/null
  ! diff -r "$now" "$later" &> /dev/null || return 0
  # A container may not allow the trial.
  if can_sudo "$now"; then test=can_sudo; else test=has_sudo_rule; fi
  if [ -e "$later/lost" ]; then
    cat "$later/lost"
  elif is_allowed_by_sshd "$now" && ! is_allowed_by_sshd "$later"; then
    echo "the group that sshd's AllowGroups requires"
  elif [ "$login" != root ] && "$test" "$now" && ! "$test" "$later"; then
    echo 'sudo without a password'
  fi
)

# `install` stops before its first change. `diff` only reports, so that the caller can check all hosts first.
protect_login() {
  local loss message
  is_selected /etc/passwd || [[ ${only[*]:-sudoers} = *sudoers* ]] || return 0
  loss=$(find_login_loss)
  [ -n "$loss" ] || return 0
  message="$login is the login in use, and would lose $loss. Take two steps: 1. Revert this change, give another user an SSH key"
  message+=" and sudo without a password, and apply. 2. Name that user in \`login\` or KVORUM_SSH, make this change, and apply again"
  if [ "$mode" = diff ]; then echo "problem: $message" >&2; else fail "$message"; fi
}
