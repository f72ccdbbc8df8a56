# --- The installer container

# The functions below collect the container's options and dhctl's flags, and the problems that prevent a start.
problems=() options=() flags=()

# mount FILE PATH_IN_THE_CONTAINER [ro]
mount() {
  if [[ $1 == *:* ]]; then problems+=("$1 cannot be mounted in a container, because its path has a colon"); fi
  options+=(--volume "$1:$2${3:+:$3}")
}

# Sets docker to the container command.
find_docker() {
  read -ra docker <<< "${KVORUM_DOCKER:-$(if command -v docker > /dev/null; then echo docker; else echo podman; fi)}"
  if ! command -v "${docker[0]}" > /dev/null; then
    problems+=("${KVORUM_DOCKER:-docker or podman} is not installed. It runs the installer container")
  elif ! "${docker[@]}" info > /dev/null; then
    problems+=("${docker[*]} does not answer. Start it, or set another command in KVORUM_DOCKER")
  fi
}

# pull_image IMAGE REGISTRY LOGIN_FILE: the program's login is used only if the operator's own does not work.
pull_image() {
  if "${docker[@]}" image inspect "$1" > /dev/null 2>&1 || "${docker[@]}" pull "$1"; then return; fi
  if [ ! -s "$3" ] || [ "${1%%/*}" != "$2" ]; then
    problems+=("cannot pull $1. If the registry has another patch release, name its image in KVORUM_INSTALLER_IMAGE")
  elif ! pull_with_login "$@"; then
    problems+=("cannot pull $1 with the credentials of the program. If the registry has another patch release, name its image in KVORUM_INSTALLER_IMAGE")
  fi
}

# pull_with_login IMAGE REGISTRY LOGIN_FILE: `docker login` would store the password permanently, so this uses a temporary config.
pull_with_login() (
  config=$(mktemp -d) || exit
  trap 'rm -rf "$config"' EXIT
  auth=$(printf '%s:%s' "$(head -n 1 "$3")" "$(tail -n +2 "$3")" | base64)
  auths="\"auths\":{\"$2\":{\"auth\":\"${auth//$'\n'/}\"}}"
  if [[ ${docker[*]} = *podman* ]]; then
    printf '{%s}\n' "$auths" > "$config/config.json"
    "${docker[@]}" pull --authfile "$config/config.json" "$1"
  else
    # The config also says which daemon to use.
    printf '{%s,"currentContext":"%s"}\n' "$auths" "$("${docker[@]}" context show 2> /dev/null)" > "$config/config.json"
    ln -s "${DOCKER_CONFIG:-$HOME/.docker}/contexts" "$config/contexts"
    "${docker[@]}" --config "$config" pull "$1"
  fi
)

# pass_variables NAME...: passes these variables and the proxy to the container. Only the names become arguments, because a
# proxy URL may contain a password.
pass_variables() {
  local name
  for name in "$@" {HTTP,HTTPS,NO}_PROXY {http,https,no}_proxy; do
    if [ -n "${!name-}" ]; then options+=(--env "$name"); fi
  done
}

# has_key WANTED: whether one of the public keys on standard input has that base64 text or fingerprint. Empty matches any key.
has_key() {
  local line
  while read -r line; do
    if [[ $line = ?*" $1"* || ($1 = SHA256:* && $(ssh-keygen -lf - <<< "$line") = *" $1 "*) ]]; then return 0; fi
  done
  return 1
}

# find_key WANTED: prints the first of `keys` that matches, and has no passphrase.
find_key() {
  local key public
  for key in "${keys[@]}"; do
    if ! public=$(ssh-keygen -y -P '' -f "$key" 2> /dev/null) || ! has_key "$1" <<< "$public"; then continue; fi
    if [[ $key = /* ]]; then echo "$key"; else echo "$PWD/$key"; fi
    return
  done
  return 1
}

# find_jump_key: prints the one of `keys` that the jump host accepts.
find_jump_key() {
  local key identities=() accepted
  for key in "${keys[@]}"; do identities+=(-i "$key"); done
  accepted=$("${ssh_words[0]}" -v -o BatchMode=yes -o ConnectTimeout=10 -o ControlPath=none -o IdentitiesOnly=yes -o FingerprintHash=sha256 \
    "${identities[@]}" "ssh://$bastion" true 2>&1 < /dev/null | sed -nE 's/.*Server accepts key: .* (SHA256:[A-Za-z0-9+/]+).*/\1/p' | tail -n 1) || true
  [ -n "$accepted" ] && find_key "$accepted"
}

# pass_key WANTED: gives dhctl the key file or, failing that, the agent that has this key. dhctl does not try both. The operator's other
# keys stay out of the container. It reads `keys` and `bastion` of ssh_login, and fails if it finds no key.
pass_key() {
  local key jump_key public
  if key=$(find_key "$1"); then
    mount "$key" /ssh/key-1 ro
    flags+=(--ssh-agent-private-keys=/ssh/key-1)
    if [[ -n $bastion && ${#keys[@]} -gt 1 ]] && jump_key=$(find_jump_key) && [ "$jump_key" != "$key" ]; then
      mount "$jump_key" /ssh/key-2 ro
      flags+=(--ssh-agent-private-keys=/ssh/key-2)
    fi
  elif public=$(ssh-add -L 2> /dev/null) && has_key "$1" <<< "$public"; then
    mount "$SSH_AUTH_SOCK" /ssh/agent
    # From 1.77, dhctl would otherwise insist on ~/.ssh/id_rsa. Earlier releases ignore these variables.
    options+=(--env SSH_AUTH_SOCK=/ssh/agent --env DHCTL_CLI_FORCE_NO_PRIVATE_KEYS=true --env DHCTL_CLI_USE_AGENT_WITH_NO_PRIVATE_KEYS=true)
  else
    return 1
  fi
}
