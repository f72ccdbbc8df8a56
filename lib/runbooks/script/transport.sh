# --- hosts

read -ra ssh <<< "${KVORUM_SSH:-ssh -o BatchMode=yes -o ConnectTimeout=5 -o ServerAliveInterval=5 -o ServerAliveCountMax=3}"
if [[ ${KVORUM_ACCEPT_HOST_KEYS:-} = 1 && ${ssh[0]##*/} = ssh ]]; then ssh+=(-o StrictHostKeyChecking=accept-new); fi
# A host that hangs takes a question and never answers. Work on hosts takes as long as it takes.
in_time=()
if command -v timeout > /dev/null; then in_time=(timeout 60); fi

# answered: what follows the mark. A host may print a banner before it.
mark='--- kvorum ---'
answered() {
  local line
  while IFS= read -r line; do
    if [ "$line" = "$mark" ]; then exec cat; fi
  done
}
# @remote@
# on HOST: runs the text on standard input there, in a shell that knows the functions for hosts. The text is one function: of one
# that arrives in part, nothing runs.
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
  } | remote "$(address_of "$host")" 'exec bash -s'
}
