# @installer_container@

# --- dhctl in the operator's terminal

# The exit code of dhctl proves nothing: it is 0 after a signal and after a declined change. Only its check counts.
planned_machines=@planned@
dhctl_container=kvorum-converge-${local_name//[^A-Za-z0-9_.-]/-}

find_ssh_hosts() {
  local name node ready ip
  # @find_ssh_hosts@
}

# Sets is_interactive if this machine can run dhctl. Otherwise `problems` may have the reason.
prepare_dhctl() {
  if [ "$mode" = check ] || [ "${KVORUM_DHCTL-}" = manual ]; then return; fi
  if [ -t 7 ] && { : > /dev/tty; } 2> /dev/null; then find_docker; else problems+=('there is no terminal'); fi
  if [ ${#problems[@]} = 0 ]; then prepare_login; fi
  if [ ${#problems[@]} = 0 ]; then prepare_image; fi
  if [ ${#problems[@]} = 0 ]; then is_interactive=yes; fi
}

prepare_login() {
  find_ssh_hosts
  # @ssh_login@
  if [ "$user" = USER ]; then problems+=('the SSH user of the masters is unknown') && return; fi
  if [[ $bastion = *,* || -n $proxy_command ]]; then problems+=('dhctl can use only one jump host, and no ProxyCommand') && return; fi
  flags+=("${login[@]}")
  pass_key @public_key@ || pass_key '' || problems+=('no SSH key was found. Set login.keyFile in the program, or run ssh-add')
  # Only the SSH variables: others could confirm dhctl's prompts automatically.
  pass_variables "${!DHCTL_CLI_SSH_@}"
}

# @release_has@

prepare_image() {
  # @find_image@
  if [[ ! $version =~ ^v1\.[0-9]+\.[0-9] ]]; then problems+=('the running Deckhouse version is unknown') && return; fi
  if release_has "$version" @dhctl_verbose_flag@; then flags+=(--verbose); fi
  if [ -n "$bastion" ] && ! release_has "$version" @jump_host_key@; then
    tell 'warning: dhctl %s drops your SSH keys when it switches to its own user, so the jump host may reject it. If it does, update Deckhouse to %s, or run this from the network of the masters.' "$version" '@jump_host_key@'
  fi
  pull_image "$image" "${repository%%/*}" "$(dirname "$0")/../dhctl/registry-login"
}

# run_dhctl CONTAINER_OPTION... -- DHCTL_ARGUMENT...
run_dhctl() {
  local own=()
  while [ "$1" != -- ]; do own+=("$1") && shift; done
  # A new machine may have another address.
  find_ssh_hosts
  "${docker[@]}" run --name "$dhctl_container" --security-opt label=disable --rm "${options[@]}" "${own[@]}" "$image" \
    dhctl "${@:2}" "${flags[@]}" "${ssh_hosts[@]/#/--ssh-host=}"
}

# stop_change EXIT_CODE REASON
stop_change() {
  if [[ " $passed " != *' converger-off '* ]]; then give_up "$1" "$2"; fi
  give_up "$1" "$2"$'\n'"$(tell 'The hourly converge stays off until this runbook has finished. To run dhctl yourself, set KVORUM_DHCTL=manual.')"
}

# wait_while FUNCTION: waits for as long as it prints a reason. The lock of a killed dhctl expires after 300 seconds.
wait_while() {
  local why last='' begin=$SECONDS limit
  limit=$(at_least 420)
  while why=$("$1") || why='kubectl has failed'; [ -n "$why" ]; do
    if [ "$why" != "$last" ]; then tell '      waiting: %s' "$why" && last=$why; fi
    if [ $((SECONDS - begin)) -ge "$limit" ]; then stop_change 20 "$(tell 'Timed out after %s seconds%s' "$limit" ": $why")"; fi
    set_progress "$why"
    sleep 15
  done
  set_progress ''
}

# Prints why no dhctl may start now. A container outlives a script that is killed.
other_dhctl() {
  local state renewed seconds
  if state=$("${docker[@]}" container inspect --format '{{.State.Status}}' "$dhctl_container" 2> /dev/null); then
    if [ "$state" = running ] || ! "${docker[@]}" rm "$dhctl_container" > /dev/null 2>&1; then
      tell 'dhctl of an earlier run is still running. If the output of %s ends with a prompt, run: %s' \
        "${docker[*]} logs $dhctl_container" "${docker[*]} stop $dhctl_container"
      return
    fi
  fi
  state=$(kube -n d8-system get lease d8-converge-lock --ignore-not-found -o 'jsonpath={.spec.renewTime} {.spec.leaseDurationSeconds}') || return 1
  read -r renewed seconds <<< "$state"
  if [ -n "$seconds" ] && [ $(($(parse_time "${renewed%.*}Z") + seconds)) -gt "$(date +%s)" ]; then
    tell 'another dhctl holds the Lease d8-converge-lock. If it was killed, the Lease expires within five minutes'
  fi
}

# Deckhouse needs some time to act on the setting that disables the hourly converge.
running_converger() {
  local deployment
  deployment=$(kube -n d8-system get deployment terraform-auto-converger --ignore-not-found -o name) || return 1
  if [ -n "$deployment" ]; then tell 'Deckhouse has not stopped the hourly converge yet'; fi
}

# Sets differences to a line `NAME STATUS` for everything that a converge would change. It stays set until dhctl changes something.
find_differences() {
  local output=$work/dhctl-check status=0 item='"name":"[^"]*","status":"[a-z_]*"'
  local result='\{"nodes":\[(.+)\],"node_templates":\[(.*)\],"cluster":\{"status":"([a-z_]+)"'
  if [ -n "${differences+set}" ]; then return; fi
  wait_while other_dhctl
  say '      dhctl terraform check'
  set_progress "$(tell 'dhctl is comparing the cloud with its settings')"
  run_dhctl -- terraform check --output=json > "$output" 2>&1 || status=$?
  set_progress ''
  cat "$output" >> "$log"
  # Log lines share the output, and may follow the result on its line.
  if [[ $status != 0 || ! $(grep -a '{"nodes":' "$output" || true) =~ $result ]]; then
    stop_change 20 "$(tell 'dhctl terraform check has no result. Its output ends with:')"$'\n'"$(tail -n 8 "$output")"
  fi
  local nodes=${BASH_REMATCH[1]} templates=${BASH_REMATCH[2]} base=${BASH_REMATCH[3]}
  differences=$(
    {
      grep -o "$item" <<< "$nodes" | awk -F '"' '{ print $4, $8 }' || echo 'nodes unreadable'
      grep -o "$item" <<< "$templates" | awk -F '"' '{ print "node-template/" $4, $8 }' || true
      echo "base-infrastructure $base"
    } | awk '$2 != "ok"'
  )
}
differs() { [[ $'\n'$differences = *$'\n'"$1 "* ]]; }

# allow_differences MACHINES: stops if a converge would change anything else.
allow_differences() {
  local others
  find_differences
  others=$(awk -v names=" $1 " 'NF && !index(names, " " $1 " ") { print "  " $1 ": " $2 }' <<< "$differences")
  if [ -n "$others" ]; then stop_change 20 "$(tell 'dhctl would also change this, which is not part of the plan. Resolve it first:')"$'\n'"$others"; fi
}

begin_change() {
  changed=yes
  note "$(date -u +%FT%TZ) begins ${current%%,*}"
  unset differences
}

# run_edit COMMAND...: runs a command that edits the settings, and stops if it fails.
run_edit() {
  local status
  begin_change
  set_progress "$(tell 'dhctl is saving the new settings')"
  # Not as a condition: bash would continue after the first command that fails.
  set +e
  (set -e; "$@") >> "$log" 2>&1
  status=$?
  set -e
  if [ "$status" != 0 ]; then stop_change 20 "$(tell 'It failed: %s' "$(tail -n 8 "$log")")"; fi
}

# edit_settings MACHINES FUNCTION [REQUIRED]: runs the function, which edits the settings. Before it, only these machines may differ.
# After it, only the planned ones may, and the required ones must: by default, all of them.
edit_settings() {
  local name
  wait_while running_converger
  allow_differences "$1"
  run_edit "$2"
  allow_differences "$planned_machines"
  for name in ${3-$planned_machines}; do
    differs "$name" || stop_change 20 "$(tell 'The settings were edited, but dhctl would not change %s.' "$name")"
  done
}

# Prints the provider configuration. It has the cloud keys, so it is only piped.
read_secret() {
  kube -n kube-system get secret d8-provider-cluster-configuration -o 'jsonpath={.data.cloud-provider-cluster-configuration\.yaml}' | base64 -d
}

# edit_secret MERGE_PATCH
edit_secret() {
  local document
  document=$(read_secret | kube patch --local --filename=- --type=merge "--patch=$1" -o yaml)
  printf '%s\n' "$document" | write_secret
}

# Lets dhctl validate and store the provider configuration on standard input.
write_secret() {
  local editor=$HOME/.kvorum/dhctl/editor
  mkdir -p "${editor%/*}"
  # shellcheck disable=SC2016 # this is for the shell in the container
  printf '%s\n' '#!/bin/bash' 'cat > "$1"' > "$editor"
  chmod 755 "$editor"
  run_dhctl --interactive --volume "$editor:/kvorum/editor:ro" -- config edit provider-cluster-configuration --editor=/kvorum/editor
}

# start_converge: hands the terminal to dhctl. Only the operator answers its prompts.
start_converge() {
  begin_change
  # After a line that ends with a colon, `kvorum apply` draws no progress line, which would overwrite the prompts.
  tell '      Starting dhctl converge:'
  converge_status=0
  run_dhctl --interactive --tty -- converge <&7 > /dev/tty 2>&1 || converge_status=$?
  follow_api
}

# The kubeconfig may name a master that dhctl has just replaced. Its CA still proves that another master is the same cluster.
follow_api() {
  local ip server
  if kube get --raw /version > /dev/null 2>&1; then return; fi
  for ip in "${ssh_hosts[@]}"; do
    server=("--server=https://$ip:6443" --tls-server-name=kubernetes)
    if ! "${kubectl[@]}" "${server[@]}" --request-timeout=15s get --raw /readyz > /dev/null 2>&1; then continue; fi
    kubectl+=("${server[@]}")
    tell '      The API no longer answers at the address in the kubeconfig, so this run uses %s.' "$ip"
    # `kvorum apply` fetches a new kubeconfig itself.
    if ! is_under_apply; then tell '      Afterwards, run kvorum kubeconfig.'; fi
    return
  done
}

# stop_unfinished MACHINE: stops after a converge that has left work on it.
stop_unfinished() {
  if [ "$converge_status" = 0 ]; then
    stop_change 30 "$(tell 'dhctl has exited without finishing %s: it was declined or interrupted.' "$1")"
  fi
  stop_change 30 "$(tell 'dhctl has exited without finishing %s: it reported an error on the terminal (exit code %s).' "$1" "$converge_status")"
}

# converge_machines ANSWERS MACHINE...: runs a converge, unless dhctl has nothing to do for these machines. Stops if one still differs afterwards.
converge_machines() {
  local name is_needed=''
  allow_differences "$planned_machines"
  for name in "${@:2}"; do
    if differs "$name"; then is_needed=yes; fi
  done
  if [ -z "$is_needed" ]; then
    tell '      dhctl has nothing to do for %s. If the wait below does not end, stop this script, and check the settings of dhctl.' "${*:2}"
    return
  fi
  wait_while other_dhctl
  show_hint "$1"
  start_converge
  find_differences
  for name in "${@:2}"; do
    if differs "$name"; then stop_unfinished "$name"; fi
  done
}
