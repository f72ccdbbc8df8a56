# How scripts reach the hosts from outside the cloud's network. Written by kvorum, and loaded by `read_logins`.
#
# A gateway is a master that answers at its public address. Every other host is reached through the first gateway, at its private
# address. The public addresses come from machines.txt, which apply.sh keeps. A jump host in the program or in the SSH configuration
# takes precedence. Without a gateway, hosts are contacted at their private addresses.
#
# Host keys are known by the ID of the machine, because a public address changes at each start, and may be a stranger's afterwards.
# An operator who has already confirmed the keys under the private addresses keeps those entries.

routes_folder=$(cd "$(dirname "${BASH_SOURCE[0]}")" && pwd)
# The last result of find_gateways, which all processes share: the time, key_names, and the gateways.
routes_cache=$routes_folder/routes.cache
# A master may have failed since an earlier script has checked it.
routes_valid_since=$(($(date +%s) - 3))
# key_names is `machine` or `address`, or `direct` if the private addresses are known to work.
gateways='' key_names=machine is_probing=''
# apply.sh turns this off, because it is the script that refreshes.
may_refresh_machines=yes

# find_machine NAME_OR_ADDRESS: sets the variables machine_* from machines.txt. Fails if it is not there.
find_machine() {
  [ -r "$routes_folder/machines.txt" ] || return 1
  while read -r _ machine_name machine_id machine_address machine_public machine_status _; do
    if [[ $machine_name = "$1" || $machine_address = "$1" ]]; then return 0; fi
  done < "$routes_folder/machines.txt"
  return 1
}

# add_route ADDRESS JUMP_HOST_OPTION...: completes what find_login has set.
add_route() {
  local machine_name machine_id machine_address machine_public machine_status own_words=("${ssh_words[@]}") own_key=$login_key
  find_gateways "$1"
  if ! find_machine "$1"; then
    # The cloud has not created it yet, unless the state is lost.
    if [[ -z $gateways && $key_names != direct && -s $routes_folder/machines.txt ]]; then ssh_words+=(-o ConnectTimeout=3); fi
    machine_name=$1
  elif [[ -n $gateways && $key_names = machine ]]; then
    own_words+=(-o "HostKeyAlias=$machine_id")
  fi
  [ -n "$gateways" ] || return 0
  if [[ " $gateways " = *" $machine_name "* ]]; then
    ssh_words=("${own_words[@]}" -o "HostName=$machine_public")
    if [ "$key_names" = address ]; then ssh_words+=(-o "HostKeyAlias=$1"); fi
    return
  fi
  find_machine "${gateways%% *}"
  is_probing=yes login_name=$machine_name find_login "$machine_address"
  jump_words=("${ssh_words[@]}" "${@:2}") jump_target=$machine_address
  ssh_words=("${own_words[@]}" -o "ProxyCommand=$(quote_words "${jump_words[@]}" -W '[%h]:%p' "$jump_target")") login_key=$own_key
}

# probe_login MASTER: prints `ready`, `new` if its host key is not known yet, `rejects`, or `silent`.
probe_login() {
  local errors gateways=$1 is_probing=yes ssh_batch=yes connect_seconds=5 in_time=(timeout 20)
  if [ "$key_names" = direct ]; then gateways=''; fi
  find_machine "$1" || { echo silent && return; }
  login_name=$1 build_ssh "$machine_address" -o StrictHostKeyChecking=yes -o ControlPath=none
  if errors=$("${in_time[@]}" "${ssh_words[@]}" true < /dev/null 2>&1 9>&-); then echo ready && return; fi
  case $errors in
    *'host key is known'*) echo new ;;
    *'Connection refused'* | *'Permission denied'* | *'authentication failures'*) echo rejects ;;
    *) echo silent ;;
  esac
}

# probe_masters MASTER...: sets `answers` to a line for each, with its result and its name.
probe_masters() {
  local name
  answers=$(for name; do echo "$(probe_login "$name") $name" & done && wait)
  answers=$(sort <<< "$answers")
}

# with_answer RESULT: the masters that have it in `answers`.
with_answer() { sed -n "s/^$1 //p" <<< "$answers" | tr '\n' ' '; }

# probe_public_addresses: sets `answers` and key_names.
probe_public_addresses() {
  local masters by_machine
  read -ra masters <<< "$(awk '$1 == "master" && $5 != "-" { printf "%s ", $2 }' "$routes_folder/machines.txt" 2> /dev/null)"
  key_names=machine
  probe_masters "${masters[@]}"
  [[ -z $(with_answer ready) && -n $(with_answer new) ]] || return 0
  by_machine=$answers key_names=address
  probe_masters "${masters[@]}"
  if [ -z "$(with_answer ready)" ]; then answers=$by_machine key_names=machine; fi
}

# answers_directly: whether a master accepts the login at its private address, as it does over a VPN.
answers_directly() {
  local answers key_names=direct masters
  read -ra masters <<< "$(awk '$1 == "master" { printf "%s ", $2 }' "$routes_folder/machines.txt" 2> /dev/null)"
  probe_masters "${masters[@]}"
  [ -n "$(with_answer ready)" ]
}

# refresh_machines: an emergency must not depend on Terraform or on the cloud's API, so a failure is only a warning.
refresh_machines() {
  local output in_time=(timeout 120)
  # Other processes then do not try it too.
  touch "$routes_folder/machines.txt" 2> /dev/null || return 0
  output=$("${in_time[@]}" "$routes_folder/apply.sh" --refresh < /dev/null 2>&1 9>&-) ||
    echo "warning: the addresses of the machines could not be refreshed: ${output##*$'\n'}" >&2
}

# choose_gateways: tries all masters, and asks Terraform for their current addresses if none answers.
choose_gateways() {
  local answers
  probe_public_addresses
  if [[ -z $(with_answer ready)$(with_answer new) && -z $(find "$routes_folder/machines.txt" -mmin -1 2> /dev/null) ]]; then
    if answers_directly; then gateways='' key_names=direct && return; fi
    if [ -n "$may_refresh_machines" ]; then refresh_machines && probe_public_addresses; fi
  fi
  gateways=$(with_answer ready)$(with_answer new)
  # A master that is still booting fails at once, and with the right reason.
  gateways=${gateways:-$(with_answer rejects)}
}

# keep_gateways: whether the last result still works. A master that was silent then is not tried again, because that takes seconds.
keep_gateways() {
  local answers masters
  if [ "$key_names" = direct ]; then
    answers_directly
    return
  fi
  read -ra masters <<< "$gateways"
  probe_masters "${masters[@]}"
  gateways=$(with_answer ready)$(with_answer new)
  [ -n "$(with_answer ready)" ]
}

# find_gateways ADDRESS: sets `gateways` and key_names.
find_gateways() {
  local checked_at=''
  if [ -n "$is_probing" ]; then return; fi
  if [ "$routes_cache" -nt "$routes_folder/machines.txt" ]; then read -r checked_at key_names gateways < "$routes_cache" || true; fi
  if [[ $checked_at =~ ^[1-9][0-9]*$ ]] && ((checked_at >= routes_valid_since)); then return; fi
  if [[ $("${ssh[@]}" -T -G "$1" < /dev/null 2> /dev/null) =~ proxy(jump|command)\  ]]; then
    gateways='' key_names=direct
  elif [ -z "$checked_at" ] || ! keep_gateways; then
    choose_gateways
  fi
  save_routes "$(date +%s)"
}

# save_routes TIME: in a folder that is read-only, every login looks for the gateways again.
save_routes() { { echo "$1 $key_names $gateways" > "$routes_cache"; } 2> /dev/null || true; }

# expire_routes: a login has failed, perhaps with its gateway.
expire_routes() { if [ "$routes_cache" -nt "$routes_folder/machines.txt" ]; then save_routes 0; fi; }

# is_silent_in_network ADDRESS: a cloud drops packets to a machine that is gone. Through a jump host, ssh cannot tell that from a
# host that hangs, but the gateway can.
is_silent_in_network() {
  local machine_name machine_id machine_address machine_public machine_status in_time=(timeout 30)
  find_login "$1"
  [[ -n $jump_target && -z $jump_host && $1 =~ ^[0-9.]+$ ]] && find_machine "$jump_target" || return 1
  [ "$(login_name=$machine_name run_ssh "$machine_address" "timeout 5 bash -c ': < /dev/tcp/$1/22'; echo \$?" < /dev/null 2> /dev/null)" = 124 ]
}

# explain_route ADDRESS: what to add to the reason of a failed login, if anything.
explain_route() {
  local machine_name machine_id machine_address machine_public machine_status
  find_machine "$1" || return 0
  if [ "$machine_status" = stopped ]; then
    echo ". Its machine was last seen stopped. To start it, run: @start@ $machine_id"
    return
  fi
  { read -r _ key_names gateways < "$routes_cache"; } 2> /dev/null || return 0
  if [[ -z $gateways && $key_names != direct ]]; then echo '. No master answers at its public address: check that sshClients has yours'; fi
}
