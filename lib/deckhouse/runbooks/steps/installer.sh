# Prints the commands for the second terminal. dhctl pairs the addresses with the masters by their order, and loses its connection to one that leaves.
installer() {
  of_deckhouse() { kube -n d8-system get deployment deckhouse -o "jsonpath={.metadata.annotations.core\.deckhouse\.io/$1}" || true; }
  edition=$(of_deckhouse edition | tr '[:upper:]' '[:lower:]') version=$(of_deckhouse version) ssh_hosts=()
  for name in @staying@; do
    node=$(kube get node "$name" --ignore-not-found \
      -o 'jsonpath={.status.conditions[?(@.type=="Ready")].status} {.status.addresses[?(@.type=="InternalIP")].address}' || true)
    read -r ready ip _ <<< "$node"
    if [ "$ready" = True ]; then ssh_hosts+=("$ip"); fi
  done
  target=${ssh_hosts[0]-}
  # @ssh_login@
  login=(--ssh-agent-private-keys=/tmp/key "${login[@]}")
  for ip in "${ssh_hosts[@]:-ADDRESS}"; do login+=("--ssh-host=$ip"); done
  printf 'docker run --pull=always -it -v %q registry.deckhouse.io/deckhouse/%q/install:%q bash\n' \
    "${keys[0]:-KEY_FILE}:/tmp/key:ro" "${edition:-EDITION}" "${version:-VERSION}"
  # @commands@
}

dhctl() {
  echo "dhctl @command@$(printf ' %q' "${login[@]}")"
}
