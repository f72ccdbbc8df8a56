# Sets version to the running Deckhouse version, and image to its installer.
find_image() {
  deckhouse_annotation() { kube -n d8-system get deployment deckhouse -o "jsonpath={.metadata.annotations.core\.deckhouse\.io/$1}" || true; }
  repository=@repository@ version=$(deckhouse_annotation version)
  if [ -z "$repository" ]; then
    edition=$(deckhouse_annotation edition | tr '[:upper:]' '[:lower:]')
    repository=registry.deckhouse.io/deckhouse/${edition:-EDITION}
  fi
  image=${KVORUM_INSTALLER_IMAGE:-$repository/install:${version:-VERSION}}
}

# Sets ssh_hosts to the addresses of the Ready masters that stay. dhctl connects through one of them, and takes the other addresses from its state.
find_ssh_hosts() {
  ssh_hosts=()
  for name in @staying@; do
    node=$(kube get node "$name" --ignore-not-found \
      -o 'jsonpath={.status.conditions[?(@.type=="Ready")].status} {.status.addresses[?(@.type=="InternalIP")].address}' || true)
    read -r ready ip _ <<< "$node"
    if [ "$ready" = True ]; then ssh_hosts+=("$ip"); fi
  done
  target=${ssh_hosts[0]-}
}

# Prints the commands for a second terminal.
installer() {
  # @find_image@
  # @find_ssh_hosts@
  # @ssh_login@
  login=(--ssh-agent-private-keys=/tmp/key "${login[@]}")
  for ip in "${ssh_hosts[@]:-ADDRESS}"; do login+=("--ssh-host=$ip"); done
  printf 'docker run --pull=always -it -v %q %q bash\n' "${keys[0]:-KEY_FILE}:/tmp/key:ro" "$image"
  # @commands@
}

dhctl() {
  echo "dhctl @command@$(printf ' %q' "${login[@]}")"
}

announce_second_terminal() {
  if [ ${#problems[@]} != 0 ]; then
    tell 'This script cannot start dhctl, and will print its commands for a second terminal: %s' "${problems[0]}"
  fi
}
