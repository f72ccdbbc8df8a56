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

# pull_image IMAGE REGISTRY LOGIN_FILE: the operator's own login to the registry is replaced only if it does not work.
pull_image() {
  if "${docker[@]}" image inspect "$1" > /dev/null 2>&1 || "${docker[@]}" pull "$1"; then return; fi
  if [ -s "$3" ] && [ "${1%%/*}" = "$2" ]; then
    echo "Logging in to $2"
    if ! tail -n +2 "$3" | "${docker[@]}" login --username "$(head -n 1 "$3")" --password-stdin "$2"; then
      problems+=("cannot log in to $2 with the credentials of the program")
      return
    fi
    if "${docker[@]}" pull "$1"; then return; fi
  fi
  problems+=("cannot pull $1. If the registry has another patch release, name its image in KVORUM_INSTALLER_IMAGE")
}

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

# pass_key WANTED: gives dhctl the key file or, failing that, the agent that has this key. dhctl does not try both. It reads
# `keys` and `bastion` of ssh_login, and fails if it finds no key.
pass_key() {
  local key public wanted=() others=() count=0
  for key in "${keys[@]}"; do
    public=$(ssh-keygen -y -P '' -f "$key" 2> /dev/null) || continue
    if [[ $key != /* ]]; then key=$PWD/$key; fi
    if has_key "$1" <<< "$public"; then wanted+=("$key"); elif [ -n "$bastion" ]; then others+=("$key"); fi
  done
  if [ ${#wanted[@]} -gt 0 ]; then
    # The jump host may need one of the other keys.
    for key in "${wanted[@]}" "${others[@]}"; do
      mount "$key" "/ssh/key-$((++count))" ro
      flags+=("--ssh-agent-private-keys=/ssh/key-$count")
    done
  elif public=$(ssh-add -L 2> /dev/null) && has_key "$1" <<< "$public"; then
    mount "$SSH_AUTH_SOCK" /ssh/agent
    # From 1.77, dhctl would otherwise insist on ~/.ssh/id_rsa. Earlier releases ignore these variables.
    options+=(--env SSH_AUTH_SOCK=/ssh/agent --env DHCTL_CLI_FORCE_NO_PRIVATE_KEYS=true --env DHCTL_CLI_USE_AGENT_WITH_NO_PRIVATE_KEYS=true)
  else
    return 1
  fi
}
