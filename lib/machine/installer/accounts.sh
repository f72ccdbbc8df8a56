# A file for each user, with the keys of the last run.
readonly SSH_KEYS=/var/lib/kvorum/ssh-keys

# begin_change PATH: whether this run may change the path now.
begin_change() { is_selected "$1" && record_change "$1"; }

# put_group NAME GID OPTION...: GID may be empty. The options are those of groupadd.
put_group() {
  local gid entry="group $1"
  gid=$(getent group "$1" | cut -d : -f 3 || true)
  [[ -z $gid || $gid != "${2:-$gid}" ]] || return 0
  begin_change /etc/group || return 0
  # cloud-init creates the groups of its users with the next free ID.
  if [ -z "$gid" ]; then groupadd ${2:+"--gid=$2"} "${@:3}" "$1"; else groupmod "--gid=$2" "$1"; fi
}

# require_home USER HOME: for a user with SSH keys whose home is not created. The keys are written as that user.
require_home() {
  local home
  ! is_staging && is_selected /etc/passwd || return 0
  home=$(getent passwd "$1" | cut -d : -f 6) || home=$2
  [[ -d $home || -n $(find -H "$(dirname "$home")" -maxdepth 0 -perm /022 2> /dev/null) ]] ||
    fail "the user $1 has SSH keys and \`noCreateHome\`, but its home $home does not exist. Create it for that user, or remove one of the two props"
}

# put_user NAME OPTION...: the options are those of useradd. It only adds groups.
put_user() {
  local name=$1 shell=/bin/bash dropped restored entry="user $1"
  is_selected /etc/passwd || return 0
  if getent passwd "$name" > /dev/null; then
    mapfile -t dropped < <(dropped_fields "$@")
    mapfile -t restored < <(original_options "$name" "${dropped[@]}")
    if is_staging; then stage_put_user "$@" "${restored[@]}"; return; fi
    if [ "$mode" = install ] && is_from_user_data "$name"; then record_new_account "$name" "$shell" "${@:2}"; fi
    require_same_flags "$@"
    change_user "$@" "${restored[@]}"
    forget_fields "$name" "${dropped[@]}"
  elif ! is_staging && begin_change /etc/passwd; then
    ! has_option --system "${@:2}" || shell=/usr/sbin/nologin
    record_new_account "$name" "$shell" "${@:2}"
    useradd "--shell=$shell" "${@:2}" "$name" || fail "cannot create the user $name"
  fi
}

# change_user NAME OPTION...
change_user() {
  local name=$1 uid comment home shell option field group changes=()
  IFS=: read -r _ _ uid _ comment home shell < <(getent passwd "$name")
  for option in "${@:2}"; do
    case $option in
      "--uid=$uid" | "--home-dir=$home" | "--comment=$comment" | "--shell=$shell" | "--gid=$(id -gn "$name")") ;;
      --uid=* | --home-dir=*) fail "the user $name already has the ID $uid and the home $home, but the program says $option" ;;
      --comment=* | --shell=* | --gid=*) changes+=("$option") ;;
      --groups=*)
        for group in $(tr , ' ' <<< "${option#*=}"); do
          if [[ " $(id -Gn "$name") " != *" $group "* ]]; then changes+=(--append "$option") && break; fi
        done
        ;;
    esac
  done
  [ ${#changes[@]} != 0 ] || return 0
  begin_change /etc/passwd || return 0
  for option in "${changes[@]}"; do
    [[ $option =~ ^--(comment|shell|gid)= ]] || continue
    field=${BASH_REMATCH[1]}
    add_account_line "$name" "$field:$(account_field "$name" "$field"):${option#*=}"
  done
  # An account that was created with another primary group has none of its own yet.
  if has_option "--gid=$name" "${changes[@]}" && grep -q "^gid:$name:" "$ACCOUNTS/$name"; then groupadd --force "--gid=$uid" "$name"; fi
  usermod "${changes[@]}" "$name" || fail "cannot change the user $name"
}

# remove_account passwd|group NAME: the files of the account stay.
remove_account() {
  if is_staging; then stage_remove_account "$@"; return; fi
  local entry="${1/passwd/user} $2"
  getent "$1" "$2" > /dev/null || return 0
  begin_change "/etc/$1" || return 0
  if [ "$1" = passwd ]; then userdel "$2"; rm -f "$ACCOUNTS/$2"; else groupdel "$2"; fi
}

# put_password USER HASH. printf is a builtin, so the hash is in no process's arguments.
put_password() {
  local entry="user $1"
  [ "$(password_of "$1")" != "$2" ] || return 0
  begin_change /etc/shadow || return 0
  printf '%s:%s\n' "$1" "$2" | chpasswd --encrypted
}

keys_file() { echo "$(getent passwd "$1" | cut -d : -f 6)/.ssh/authorized_keys"; }

# The user owns this path, and could turn it into a link to root's files. So it is read and written as that user.
authorized_keys() { runuser -u "$1" -- cat "$(keys_file "$1")" < /dev/null 2> /dev/null || true; }

# put_ssh_keys USER KEY...: removes the keys that the program had at the last run and has no more. Other people's keys stay.
put_ssh_keys() {
  local record=$SSH_KEYS/$1 keys previous present wanted entry="user $1"
  keys=$(printf '%s\n' "${@:2}") previous=$(cat "$record" 2> /dev/null || true)
  [ -n "$keys$previous" ] || return 0
  present=$(authorized_keys "$1")
  wanted=$(grep -vxF -f <(printf '%s\n' "$previous" "$keys") <<< "$present" || true)
  wanted=$(printf '%s\n' "$wanted" "$keys" | sed '/^$/d')
  [[ $(sed '/^$/d' <<< "$present" | sort) != "$(sort <<< "$wanted")" || $keys != "$previous" ]] || return 0
  if [[ $mode = diff && $1 = "$login" ]] && is_selected "$record"; then report_login_keys "$present" "$wanted"; fi
  begin_change "$record" || return 0
  # shellcheck disable=SC2016 # the variables are for the inner shell
  [ "$present" = "$wanted" ] || runuser -u "$1" -- sh -c 'umask 077 && mkdir -p "${1%/*}" && cat > "$1.new" && sync "$1.new" && mv -T "$1.new" "$1"' \
    sh "$(keys_file "$1")" <<< "$wanted" || fail "cannot write the SSH keys of $1"
  printf '%s\n' "$keys" > "$record"
}
