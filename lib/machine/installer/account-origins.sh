# --- how accounts were before the program changed them

# A file for each account that the program has created or changed. Earlier releases wrote none. Its lines are:
#   created:FLAGS       the program has created it, with these of FIXED_FLAGS
#   FIELD:FROM:TO       the program has changed `comment`, `shell` or `gid`. The first FROM of a field is its original
readonly ACCOUNTS=/var/lib/kvorum/accounts
# The options of useradd that usermod does not have.
readonly FIXED_FLAGS=(--system --no-user-group --no-create-home)

is_own_account() { grep -qs '^created:' "$ACCOUNTS/$1"; }

# account_field USER comment|shell|gid
account_field() {
  case $2 in
    comment) getent passwd "$1" | cut -d : -f 5 ;;
    shell) getent passwd "$1" | cut -d : -f 7 ;;
    gid) id -gn "$1" 2> /dev/null || true ;;
  esac
}

# has_option PATTERN OPTION...
has_option() {
  local option
  for option in "${@:2}"; do ! matches "$option" "$1" || return 0; done
  return 1
}

# fixed_flags OPTION...
fixed_flags() {
  local flag found=()
  for flag in "${FIXED_FLAGS[@]}"; do ! has_option "$flag" "$@" || found+=("$flag"); done
  echo "${found[*]}"
}

# add_account_line USER LINE: call it before the change, so that an interrupted run forgets nothing.
add_account_line() {
  mkdir -p "$ACCOUNTS"
  printf '%s\n' "$2" >> "$ACCOUNTS/$1"
  sync "$ACCOUNTS/$1"
}

# record_new_account USER DEFAULT_SHELL OPTION...: the originals are what useradd would choose without the options.
record_new_account() {
  local option
  rm -f "$ACCOUNTS/$1"
  add_account_line "$1" "created:$(fixed_flags "${@:3}")"
  for option in "${@:3}"; do
    case $option in
      --comment=*) add_account_line "$1" "comment::${option#*=}" ;;
      --shell=*) add_account_line "$1" "shell:$2:${option#*=}" ;;
      --gid=*)
        if has_option --no-user-group "${@:3}"; then
          add_account_line "$1" "gid:users:${option#*=}"
        elif ! getent group "$1" > /dev/null; then
          # An existing group with the user's name, such as `admin`, may have rights that the program has not granted.
          add_account_line "$1" "gid:$1:${option#*=}"
        fi
        ;;
    esac
  done
}

# is_from_user_data USER: whether cloud-init has just created the account from the program. It creates those with SSH keys.
is_from_user_data() {
  $has_own_user_data && [[ ! -e $INSTALLED && ! -e $ACCOUNTS/$1 && $1 != root && -n $(authorized_keys "$1") ]]
}

# require_same_flags USER OPTION...
require_same_flags() {
  local created wanted
  is_own_account "$1" || return 0
  created=$(sed -n 's/^created://p' "$ACCOUNTS/$1") wanted=$(fixed_flags "${@:2}")
  [ "$created" = "$wanted" ] ||
    fail "\`system\`, \`noUserGroup\` and \`noCreateHome\` cannot change: the user $1 was created with ${created:-none of them}," \
      "but the program says ${wanted:-none of them}. Revert that, or delete the account with \`shouldExist: false\`, apply, and add it again"
}

# dropped_fields USER OPTION...: the fields that the program has changed and no longer sets.
dropped_fields() {
  local field
  for field in comment shell gid; do
    if grep -qs "^$field:" "$ACCOUNTS/$1" && ! has_option "--$field=*" "${@:2}"; then echo "$field"; fi
  done
}

# original_options USER FIELD...: the options of usermod that restore the fields. A value that somebody else has set stays.
original_options() {
  local field changes
  for field in "${@:2}"; do
    changes=$(grep "^$field:" "$ACCOUNTS/$1")
    if grep -qxF -- "$(account_field "$1" "$field")" <<< "$(cut -d : -f 3 <<< "$changes")"; then
      echo "--$field=$(head -n 1 <<< "$changes" | cut -d : -f 2)"
    fi
  done
}

# forget_fields USER FIELD...
forget_fields() {
  local field
  [ "$mode" = install ] || return 0
  for field in "${@:2}"; do sed -i "/^$field:/d" "$ACCOUNTS/$1"; done
}
