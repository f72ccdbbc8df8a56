# Keeps a runbook from cutting off its own SSH connections.
check_jump_host() {
  # resolve_name NAME: prints its IP addresses. macOS has no getent.
  resolve_name() {
    if [[ $1 =~ ^[0-9.]+$ ]]; then return; fi
    if command -v getent > /dev/null; then
      getent ahosts "$1" | awk '{ print $1 }' # GNU only, with a fallback
    else
      dscacheutil -q host -a name "$1" | awk '$1 == "ip_address:" { print $2 }'
    fi 2> /dev/null || true
  }
  # list_jump_addresses MASTER: prints the names and addresses of the jump hosts on the way to it.
  list_jump_addresses() {
    local address settings hops hop name
    address=$(address_of "$1") || return 0
    login_name=$1 find_login "$address"
    # A master that the script has chosen itself is replaced by another one when it fails.
    if [[ -n $jump_target && -z $jump_host ]]; then return; fi
    # With -G, ssh prints its configuration and does not connect.
    settings=$("${ssh_words[@]}" -T -G "$address" 2> /dev/null) || true
    if [[ -z $jump_host && ! $settings =~ proxy(jump|command)\  ]]; then return; fi
    IFS=, read -ra hops <<< "${jump_host:-$(sed -n 's/^proxyjump //p' <<< "$settings")}"
    for hop in "${hops[@]}"; do
      hop=${hop#ssh://} && hop=${hop##*@} && hop=${hop%:*} && hop=${hop//[][]/}
      name=$("${ssh[@]}" -T -G "$hop" 2> /dev/null | sed -n 's/^hostname //p') || true
      echo "${name:-$hop}"
      resolve_name "${name:-$hop}"
    done
    if [ -e "$work/no-answer-$1" ]; then return; fi
    # Behind NAT or a ProxyCommand, only the master knows where the connection comes from.
    # shellcheck disable=SC2016 # this is for the host's shell
    login_name=$1 run_ssh "$address" 'echo "${SSH_CONNECTION%% *}"' 2> /dev/null || true
  }
  is_jump_host() {
    local address
    for address in $(address_of "$1" || true) $(node_addresses "$1" '*'); do
      if grep -qxF -- "$address" <<< "$jump_addresses"; then return 0; fi
    done
    return 1
  }
  # @node_addresses@
  describe_jump_host() {
    local public
    public=$(node_addresses "$1" '?(@.type=="ExternalIP")')
    if [ -n "$public" ]; then echo "$1 (${public%% *})"; else tell '%s (%s, or its public address)' "$1" "$(address_of "$1")"; fi
  }
  advise_jump_host() {
    local host previous
    for host in $masters; do
      if [[ " ${outages[*]} " = *" $host "* || -e $work/no-answer-$host ]]; then continue; fi
      tell 'Set login.jumpHost in the program, or -J in KVORUM_SSH, to %s, which stays up.' "$(describe_jump_host "$host")"
      return
    done
    tell 'Set login.jumpHost in the program, or -J in KVORUM_SSH, to a machine outside the cluster.'
    read -r host previous <<< "@last_master@"
    if [ -z "$host" ]; then return; fi
    tell 'Or set it to %s, and run: %s' "$(describe_jump_host "$host")" "$own_command --until $previous"
    tell 'Then set it to a master that is done, and run the rest.'
  }
  guard_jump_host() {
    # Each entry has a host, what happens to it, and the ID and the kind of the step.
    local outages=(@outages@) jump_addresses entry host outage id kind
    if [[ -z $is_openssh || $mode = check ]]; then return; fi
    jump_addresses=$(for host in $masters; do list_jump_addresses "$host"; done)
    if [ -z "$jump_addresses" ]; then return; fi
    for entry in "${outages[@]}"; do
      read -r host outage id kind <<< "$entry"
      if [[ -n $last_step && " ${ids// /  } " = *" $last_step "*" $id "* ]]; then return; fi
      if ! is_jump_host "$host"; then continue; fi
      case $(run_check "$kind" "$host") in yes*) continue ;; esac
      if [ "$outage" = cutoff ]; then
        refuse "$(tell '%s is the jump host of this run, and the step %s would take it down. Nothing was changed.' "$host" "$id")"$'\n'"$(advise_jump_host)"
      fi
      tell 'warning: %s is the jump host of this run, and the step %s reboots or resets it. While it is down, no host can be reached.' "$host" "$id"
    done
  }
  guard_jump_host
}

addresses_from_api() {
  # node_addresses NODE FILTER
  node_addresses() { kube get node "$1" --ignore-not-found -o "jsonpath={.status.addresses[$2].address}" 2> /dev/null || true; }
}
addresses_from_program() {
  node_addresses() { :; }
}
