# Follows the SSH functions of the scripts. Arguments: FOLDER ADDRESS NAME FUNCTION VALUE

print_command() {
  ssh_batch=$1
  build_ssh "$address"
  printf '%s\0' "${ssh_words[@]}"
}
print_jump_command() {
  build_ssh "$address"
  if [ -n "$jump_host" ]; then printf '%s\0' "${jump_words[@]}" "ssh://$jump_host"; fi
}
print_reason() { ssh_reason 255 "$1" "$address"; }

read_logins "$1"
address=$2 login_name=$3
"${@:4}"
