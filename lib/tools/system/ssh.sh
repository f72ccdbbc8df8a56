# Follows the SSH functions of the scripts. Arguments: FOLDER ADDRESS NAME FUNCTION ARGUMENT...

print_command() {
  ssh_batch=$1
  build_ssh "$address"
  printf '%s\0' "${ssh_words[@]}"
}
print_jump_command() {
  build_ssh "$address"
  if [ -n "$jump_host" ]; then printf '%s\0' "${jump_words[@]}" "$jump_target"; fi
}
print_gateway_command() {
  build_ssh "$address"
  if [[ -n $jump_host || -z ${gateways-} ]]; then return; fi
  if [ -n "$jump_target" ]; then ssh_words=("${jump_words[@]}" "$jump_target"); fi
  printf '%s\0' "${ssh_words[@]}"
}
# print_reason ERRORS EXIT_CODE
print_reason() { ssh_reason "$2" "$1" "$address"; }
# print_reachability ERRORS EXIT_CODE
print_reachability() { reachability "$2" "${1%$'\n'}" "${address#*@}"; }
# run_in_time SECONDS COMMAND
run_in_time() {
  set -o pipefail
  in_time=(timeout "$1")
  run_ssh "$address" "$2"
}

read_logins "$1"
address=$2 login_name=$3
"${@:4}"
