# --- the groups and passwords that the program has granted

# A file for each user of the program. After the line `grants`, it has:
#   group NAME        the installer has put the user into this group
#   found NAME        the program lists this group, but the user was in it already
#   password DIGEST   the installer has set the password hash with this SHA-256 digest
readonly USERS=/var/lib/kvorum/users
# By user: what the program lists, and the lines of the user's file.
declare -A wanted_groups=() wanted_passwords=() grants=()
# By user: what the program does not list, but may have granted.
declare -A unknown_groups=() unknown_passwords=()

# The groups of a user in /etc/group, without the primary one.
groups_of() { getent -s files group | awk -F : -v user="$1" 'index("," $4 ",", "," user ",") { print $1 }'; }
is_in_group() { grep -qxF "$2" <<< "$(groups_of "$1")"; }
password_of() { getent shadow "$1" | cut -d : -f 2 || true; }
has_password() { [[ $(password_of "$1") = [^\!*]* ]]; }
# Locking a password puts `!` before its hash.
password_digest() { printf '%s' "${1#!}" | sha256sum | cut -d ' ' -f 1; }
has_grant() { grep -qxF "$2" <<< "${grants[$1]-}"; }
recorded_users() { find "$SSH_KEYS" "$USERS" -type f -printf '%f\n' 2> /dev/null | sort -u; }

# want_grants USER HASH GROUP...: HASH may be empty.
want_grants() {
  is_selected /etc/passwd || return 0
  wanted_groups[$1]=${*:3} wanted_passwords[$1]=${2:+$(password_digest "$2")}
}

read_grants() {
  local name
  for name in $(recorded_users) "${!wanted_groups[@]}"; do grants[$name]=$(grep -svx grants "$USERS/$name" || true); done
}

write_grants() {
  [ "$mode" = install ] || return 0
  mkdir -p "$USERS"
  (umask 077 && printf 'grants\n%s\n' "${grants[$1]}" | sed '/^$/d' > "$USERS.new")
  sync "$USERS.new"
  mv "$USERS.new" "$USERS/$1"
}

# has_grants_from_user_data USER: whether cloud-init has just created the user from the program.
has_grants_from_user_data() { $has_own_user_data && [[ ! -e $INSTALLED && ! -e $USERS/$1 ]]; }

warn_about_unknown_grants() {
  local group start="the program does not give the user $1" why='It stays, because an earlier release has not recorded who'
  for group in ${unknown_groups[$1]-}; do
    warn "$start the group $group. $why granted it. To revoke it, run: gpasswd --delete $1 $group"
  done
  [ -z "${unknown_passwords[$1]-}" ] || warn "$start its password. $why set it. To revoke it, run: usermod --password '*' $1"
}

# record_grants USER: runs before the user gets them, so that an interrupted run forgets nothing.
record_grants() {
  local group line
  is_selected /etc/passwd || return 0
  for group in ${wanted_groups[$1]}; do
    if ! is_in_group "$1" "$group" || has_grants_from_user_data "$1"; then line="group $group"; else line="found $group"; fi
    has_grant "$1" "group $group" || grants[$1]=$(grep -vxF "found $group" <<< "${grants[$1]}" || true)$'\n'$line
  done
  line="password ${wanted_passwords[$1]}"
  [ -z "${wanted_passwords[$1]}" ] || has_grant "$1" "$line" || grants[$1]+=$'\n'$line
  warn_about_unknown_grants "$1"
  write_grants "$1"
}

leave_group() {
  if is_staging; then stage_leave_group "$@"; return; fi
  record_change /etc/group || return 0
  gpasswd --delete "$1" "$2" > /dev/null || fail "cannot remove $1 from the group $2"
}

# With `!` instead of `*`, an sshd without PAM would also reject the user's keys.
remove_password() {
  record_change /etc/shadow || return 0
  usermod --password '*' "$1" || fail "cannot remove the password of $1"
}

# revoke_grants USER...: revokes what the program has granted and no longer lists. A password that somebody has changed stays.
revoke_grants() {
  local name type value kept entry
  for name; do
    kept='' entry="user $name"
    while read -r type value; do
      if [[ -z $type || " ${wanted_groups[$name]-} ${wanted_passwords[$name]-} " = *" $value "* ]]; then
        kept+=${type:+$type $value$'\n'}
      elif [ "$type" = group ] && is_in_group "$name" "$value"; then
        leave_group "$name" "$value"
      elif [[ $type = password && $value = "$(password_digest "$(password_of "$name")")" ]]; then
        remove_password "$name"
      else
        if [ "$type" = found ] && is_in_group "$name" "$value"; then
          warn "the user $name stays in the group $value, which it had before the program listed it. To revoke that, run: gpasswd --delete $name $value"
        fi
        # Somebody else may grant the same later.
        record_change "$USERS/$name" || true
      fi
    done <<< "${grants[$name]}"
    grants[$name]=$kept
    write_grants "$name"
  done
}
