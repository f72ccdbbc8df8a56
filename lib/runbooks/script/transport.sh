# @remote@
# on HOST: runs standard input on the host, with the host functions. The code is wrapped in a function, so that nothing runs if
# it arrives truncated.
on() {
  local host=$1 name text
  text=$(cat)
  if [ "$host" = serving ]; then host=$(serving) || return 1; fi
  {
    # Bash reads a pipe one byte at a time, so cat reads all but the first line.
    # shellcheck disable=SC2016 # this is for the host's shell
    printf '%s\n' 'eval "$(cat)" && main < /dev/null' 'main() {'
    printf 'host=%q address=%q\n' "$host" "$(address_of "$host")"
    for name in $shared; do printf '%s=%q\n' "$name" "${!name-}"; done
    printf '%s\n%s\n}\n' "$host_functions" "$text"
  } | remote "$host" 'exec bash -s'
}
# failure_of HOST EXIT_CODE ERROR_FILE: why a command on a host failed, in one line.
failure_of() { login_name=$1 ssh_reason "$2" "$(< "$3")" "$(address_of "$1" || echo ADDRESS)"; }
# reachability_of HOST EXIT_CODE ERROR_FILE
reachability_of() { reachability "$2" "$(< "$3")" "$(address_of "$1" || true)"; }
