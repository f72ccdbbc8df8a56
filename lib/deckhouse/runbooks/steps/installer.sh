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
  # With -G, ssh only says how it would log in.
  user=USER key='' bastion=''
  read -ra own_ssh <<< "${KVORUM_SSH:-ssh}"
  if [ "${own_ssh[0]}" = ssh ] && [ "${#ssh_hosts[@]}" != 0 ]; then
    while read -r option value; do
      case $option in
        user) user=$value ;;
        identityfile) if [ -z "$key" ] && [ -f "${value/#\~/$HOME}" ]; then key=${value/#\~/$HOME}; fi ;;
        proxyjump) bastion=$value ;;
      esac
    done <<< "$("${own_ssh[@]}" -T -G "${ssh_hosts[0]}" || true)"
  fi
  login=(--ssh-agent-private-keys=/tmp/key "--ssh-user=$user")
  if [[ $bastion =~ ^(([^@,]+)@)?([^@:,]+)(:([0-9]+))?$ ]]; then
    login+=("--ssh-bastion-host=${BASH_REMATCH[3]}" "--ssh-bastion-port=${BASH_REMATCH[5]:-22}" "--ssh-bastion-user=${BASH_REMATCH[2]:-$user}")
  fi
  for ip in "${ssh_hosts[@]:-ADDRESS}"; do login+=("--ssh-host=$ip"); done
  printf 'docker run --pull=always -it -v %q registry.deckhouse.io/deckhouse/%q/install:%q bash\n' \
    "${key:-KEY_FILE}:/tmp/key:ro" "${edition:-EDITION}" "${version:-VERSION}"
  # @commands@
}

dhctl() {
  echo "dhctl @command@$(printf ' %q' "${login[@]}")"
}
