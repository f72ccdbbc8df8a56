#!/usr/bin/env bash
# Sets up the hosts of the cluster prod. Written by kvorum: change the program.
#
#   apply.sh [--create-cluster] [--check] [--accept-host-keys] [HOST...]
#
# It checks all hosts before it changes any. It installs new hosts in parallel, and joins them: masters one at a time, then the
# workers. Then it updates the hosts that have joined earlier, one at a time. You can interrupt it and run it again.
# Hosts without an installer are only checked and joined.
#
#   HOST...              only these hosts
#   --create-cluster     create the cluster, if every master answers and has no etcd data; or finish creating it
#   --check              only check, and list what would change
#   --list-changes       only list what differs on the hosts that have joined, for programs: the fields are separated by tabs
#   --check-hosts        only check each host, whatever the state of the cluster
#   --check-boot         only check that each host has booted: its sshd answers
#   --check-host-keys    only check the SSH keys of the hosts, and ask about new ones
#   --accept-host-keys   trust the SSH keys of new hosts without asking. KVORUM_ACCEPT_HOST_KEYS=1 does the same
#   --runbook-step NAME  for runbooks: join, balancers, repair, kubeadm or kubelet
#
# It logs in with the program's `login`, and needs root or sudo without a password. KVORUM_SSH replaces that login, for example
# KVORUM_SSH='ssh -l ops -J jump.example.org'.
#
# Exit codes: 0 done, 1 a check or a step failed, 64 invalid arguments.
set -euo pipefail
((BASH_VERSINFO[0] * 100 + BASH_VERSINFO[1] >= 404)) || { echo 'apply.sh needs bash 4.4 or later' >&2 && exit 1; }

declare -A address system
cluster_directory=..
boot_seconds=300
has_installer=true
masters=(master-0 master-1 master-2)
workers=(worker-0 worker-1 worker-2)
address=([master-0]=10.10.0.10 [master-1]=10.10.128.11 [master-2]=10.10.192.12 [worker-0]=10.10.0.20 [worker-1]=10.10.128.21 [worker-2]=10.10.192.22)
system=([master-0]='debian 13' [master-1]='debian 13' [master-2]='debian 13' [worker-0]='debian 13' [worker-1]='debian 13' [worker-2]='debian 13')
master_ports=(6443 10257 10259 2379 2380)
phase=none
init_file=/etc/kvorum/init.yaml
version=v1.34.3
supported_containerd=(1.6.39 1.7.28 2.0.6 2.1.3)
accept_joins=false
has_network=true
network_path=''
has_coredns=true
binary_directory=/usr/local/bin
encryption_file=/etc/kubernetes/encryption/config.yaml
control_plane_files=(/etc/kubernetes/encryption/config.yaml /etc/kubernetes/authentication/config.yaml)
later_files=(/etc/kubernetes/authentication/config.yaml)
join_units=(kvorum-init.service kvorum-join.service kvorum-network.service)
join_items=(/etc/kvorum/kubeadm.yaml /etc/kvorum/join.yaml /etc/kvorum/discovery.conf /etc/kvorum/network.yaml /etc/kvorum/init.sh /etc/kvorum/join.sh /etc/systemd/system/kvorum-init.service 'unit kvorum-init.service' /etc/systemd/system/kvorum-join.service 'unit kvorum-join.service' /etc/systemd/system/kvorum-network.service 'unit kvorum-network.service')

hosts=("${masters[@]}" "${workers[@]}")
binaries=("$binary_directory/"{kubeadm,kubelet,kubectl})
host_path=$binary_directory:/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin
work=$(mktemp -d)
trap 'jobs -p | xargs kill 2> /dev/null || true; rm -rf "$work"' EXIT

fail() {
  echo "$*" >&2
  exit 1
}

# run_installer HOST MODE OPTION...
run_installer() { on "$@" < "hosts/$1/install.sh"; }

# --- SSH

# Every script and command logs in through these functions.
read -ra ssh <<< "${KVORUM_SSH:-ssh}"
ssh[0]=${ssh[0]:-ssh}
# Any other command, and a script that is given by its path alone, gets only an address and a command to run.
is_openssh=''
if [ "${ssh[0]##*/}" = ssh ]; then is_openssh=yes; fi
if [[ ${ssh[*]} = */ssh && -f ${ssh[*]} ]] && read -rn 2 magic < "${ssh[*]}" && [ "$magic" = '#!' ]; then is_openssh=''; fi
connect_seconds=15 ssh_batch=yes logins='' output_mark='--- kvorum ---'
# A hung host accepts a command and never answers. Callers empty this for work that may take long.
in_time=(timeout 60)

# macOS has no `timeout`. Like that program, this ends the command's whole process group, and returns 124.
if ! command -v timeout > /dev/null; then
  # shellcheck disable=SC2317 # it is called through in_time
  timeout() {
    {
      (
        set -m
        "${@:2}" <&0 >&3 3>&- &
        set +em
        exec 2> /dev/null
        echo $!
        wait $!
        echo $?
      ) | (
        read -r pid
        trap 'kill -KILL -- "-$pid" "$pid" 2> /dev/null || true' EXIT
        read -rt "$1" exit_code || exit 124
        trap - EXIT
        exit "$exit_code"
      )
    } 3>&1
  }
fi

# read_logins FOLDER: loads the program's `login`, unless KVORUM_SSH replaces it.
read_logins() {
  if [[ ${KVORUM_SSH-} != *[![:space:]]* && -e $1/login.txt ]]; then logins=$(< "$1/login.txt"); fi
}

# quote_words WORD...: prints them as a shell command line.
quote_words() {
  local word line='' quote="'" escaped="'\\''"
  for word; do
    if [[ ! $word =~ ^[A-Za-z0-9_@%+=:,./-]+$ ]]; then word=$quote${word//$quote/"$escaped"}$quote; fi
    line+=" $word"
  done
  printf '%s\n' "${line# }"
}

# find_login ADDRESS [JUMP_HOST_OPTION...]: sets ssh_words to the command with the host's login, jump_host, and jump_words:
# the command that logs in there, without its address. A caller sets login_name to the host's name if it knows it.
find_login() {
  local name at user port jump key
  ssh_words=("${ssh[@]}") jump_host='' jump_words=(ssh "${@:2}")
  [ -n "$logins" ] || return 0
  while read -r name at user port jump key; do
    [[ $name = '*' || $name = "${login_name-}" || $at = "${1#*@}" ]] || continue
    if [[ $user != - && $1 != *@* ]]; then ssh_words+=(-l "$user"); fi
    if [ "$port" != - ]; then ssh_words+=(-p "$port"); fi
    if [ "$key" != - ]; then
      if [[ $key != /* ]]; then key=$HOME/${key#*/}; fi
      ssh_words+=(-i "$key") jump_words+=(-i "$key")
    fi
    if [ "$jump" = - ]; then return; fi
    if [ "$jump" != none ]; then jump_host=$jump; fi
    if [[ $jump = none || ${#jump_words[@]} = 1 ]]; then
      ssh_words+=(-J "$jump")
    else
      # With -J, the login at the jump host would get neither the key nor the time limits.
      ssh_words+=(-o "ProxyCommand=$(quote_words "${jump_words[@]}" -W '[%h]:%p' "ssh://$jump")")
    fi
    return 0
  done <<< "$logins"
}

# show_login ADDRESS: the command with which a person logs in there.
show_login() {
  find_login "$1"
  if [ -n "$logins" ]; then quote_words "${ssh_words[@]}" "$1"; else echo "${ssh[*]} $1"; fi
}

# build_ssh ADDRESS [OPTION...]: sets ssh_words to the whole command, up to the address. ssh takes the first value of an option,
# so those in KVORUM_SSH win.
build_ssh() {
  local seconds=$connect_seconds shared_options=(-o "ServerAliveInterval=$connect_seconds" -o ServerAliveCountMax=4)
  if [ -n "$ssh_batch" ]; then shared_options+=(-o BatchMode=yes); fi
  if [ "${KVORUM_ACCEPT_HOST_KEYS-}" = 1 ]; then shared_options+=(-o StrictHostKeyChecking=accept-new); fi
  # A jump host's "No route to host" is logged at the level INFO.
  find_login "$1" "${shared_options[@]}" -o "ConnectTimeout=$seconds" -o LogLevel=INFO
  if [ -n "$is_openssh" ]; then
    # The limit includes the login at a jump host.
    if [[ -n $jump_host || ${ssh[*]} =~ \ -J|Proxy ]]; then seconds=$((seconds * 2)); fi
    ssh_words+=("${@:2}" "${shared_options[@]}" -o "ConnectTimeout=$seconds")
  fi
  ssh_words+=("$1")
}

# run_ssh ADDRESS COMMAND [OPTION...]: prints the command's output, without anything that the login prints before it.
run_ssh() {
  local line
  build_ssh "$1" "${@:3}"
  "${in_time[@]}" "${ssh_words[@]}" "echo; echo $output_mark; $2" | (
    while IFS= read -r line; do
      if [ "$line" = "$output_mark" ]; then exec cat; fi
    done
  )
}

# reachability EXIT_CODE ERRORS ADDRESS: classifies a call of ssh.
#   reachable    the command ran, and the exit code is its own
#   unreachable  nothing answers at the address: the connection timed out, or there is no route to the host
#   unknown      the host may be running: it hangs, refuses the connection or the login, has another key, or its jump host fails
reachability() {
  local errors=${2//$'\r'/} dead='(Connection timed out|Operation timed out|No route to host|Host is down)'
  local last=${errors##*$'\n'}
  if [ "$1" = 124 ]; then
    echo unknown
  elif [ "$1" != 255 ]; then
    echo reachable
  elif [ -z "$is_openssh" ]; then
    if [[ $last =~ denied|erification\ failed|resolve ]]; then echo unknown; else echo unreachable; fi
  elif [[ $last =~ ^ssh:\ connect\ to\ host\ "$3"(\ port\ [0-9]+)?:\ $dead$ ]]; then
    echo unreachable
  elif [[ $errors =~ connect\ failed:\ $dead.stdio\ forwarding\ failed && $errors != *'UNKNOWN port'*'UNKNOWN port'* ]]; then
    # The last jump host reports it. Each hop after a dead one adds a line with UNKNOWN.
    echo unreachable
  else
    echo unknown
  fi
}

# find_old_key ERRORS: if ssh has rejected a changed host key, sets forget_key to the command that removes the old one.
find_old_key() {
  local line entry='' file=''
  forget_key=()
  while read -r line; do
    case $line in
      'Offending '*' key in '*) file=${line#* key in } ;;
      *'ost key for '*' has changed and '*) entry=${line#*ost key for } ;;
    esac
  done <<< "${1//$'\r'/}"
  # ssh names the entry as it is stored, with its port.
  if [ -n "$entry" ]; then forget_key=(ssh-keygen -R "${entry%% *}" ${file:+-f "${file%:*}"}); fi
}

# ssh_reason EXIT_CODE ERRORS ADDRESS: why a call of ssh failed, in one line. For a host key, it ends with the fix.
ssh_reason() {
  local line reason='' forget_key
  if [ "$1" = 124 ]; then echo 'it hangs: no answer within the time limit' && return; fi
  while read -r line; do
    case $line in
      '' | debug[123]:*) ;;
      # These only follow the cause.
      *'UNKNOWN port'* | kex_exchange_identification:* | 'stdio forwarding failed' | 'Connection to '*' timed out') reason=${reason:-$line} ;;
      *) reason=$line ;;
    esac
  done <<< "${2//$'\r'/}"
  find_old_key "$2"
  if [ "$reason" != 'Host key verification failed.' ]; then
    printf '%s\n' "$reason"
  elif [ ${#forget_key[@]} != 0 ]; then
    echo "the SSH host key of ${forget_key[2]} has changed. If you have reinstalled it, run: $(quote_words "${forget_key[@]}")"
  else
    echo "its SSH host key is not known yet. Set KVORUM_ACCEPT_HOST_KEYS=1, or confirm the key in a terminal: $(show_login "$3") true"
  fi
}
# --- hosts

# An installation takes as long as it takes. Only the checks have time limits.
in_time=()
# By default, the sshd of a jump host drops connections once more than 10 are logging in.
readonly MAX_PARALLEL=10

# on HOST ARGUMENT...: runs the bash script on standard input as root.
on() {
  local arguments=
  [ $# = 1 ] || arguments=$(printf ' %q' "${@:2}")
  run_ssh "${address[$1]}" "if [ \"\$(id -u)\" = 0 ]; then exec bash -s --$arguments; else exec sudo -n bash -s --$arguments; fi" \
    -o StrictHostKeyChecking=yes
}

# call HOST FUNCTION ARGUMENT...: runs a function of this script on a host. The arguments travel on standard input, too.
call() { printf '%s\n' "$(declare -f "$2")" "set -euo pipefail; export PATH=$host_path LC_ALL=C" "$(printf '%q ' "${@:2}")< /dev/null" | on "$1"; }

run_kubectl() { kubectl --kubeconfig=/etc/kubernetes/admin.conf "$@"; }
# kube ARGUMENT...: runs kubectl on a master that is a member.
kube() { call "$control" run_kubectl "$@"; }

# in_parallel FUNCTION HOST...: each call prints to $work/HOST.FUNCTION, and leaves its exit code in $work/HOST.FUNCTION.code.
in_parallel() {
  local host running=()
  for host in "${@:2}"; do
    (
      set +e
      (set -e && "$1" "$host") > "$work/$host.$1" 2>&1 < /dev/null
      echo $? > "$work/$host.$1.code"
    ) &
    running+=($!)
    if [ ${#running[@]} = $MAX_PARALLEL ]; then wait "${running[@]}" && running=(); fi
  done
  [ ${#running[@]} = 0 ] || wait "${running[@]}"
}
succeeded() { [ "$(< "$work/$2.$1.code")" = 0 ]; }
# last_line FUNCTION HOST: why the call failed.
last_line() { ssh_reason "$(< "$work/$2.$1.code")" "$(< "$work/$2.$1")" "${address[$2]}"; }

# run_step FUNCTION DONE HOST...: runs a step on hosts in parallel, and stops if it failed on one.
run_step() {
  local host failed=()
  in_parallel "$1" "${@:3}"
  for host in "${@:3}"; do
    if succeeded "$1" "$host"; then echo "$host: $2 ($SECONDS s)" && continue; fi
    sed "s/^/$host: /" "$work/$host.$1" >&2
    failed+=("$host")
  done
  [ ${#failed[@]} = 0 ] || fail "The step \"$1\" failed on ${failed[*]}. Fix the cause, and run the same command again."
}

connect() {
  local in_time=(timeout 60)
  run_ssh "${address[$1]}" true -v -o "StrictHostKeyChecking=${2:-yes}"
}
# With a jump host, the last key is that of the target.
fingerprint() { tr -d '\r' | sed -n 's/.*Server host key: //p' | tail -n 1; }

# silent_hosts HOST...: those whose sshd did not answer the last `connect`. A machine that boots, or its jump host, also refuses connections.
silent_hosts() {
  local host
  for host; do
    if succeeded connect "$host"; then continue; fi
    if [ "$(reachability "$(< "$work/$host.connect.code")" "$(< "$work/$host.connect")" "${address[$host]}")" = unreachable ] ||
      grep -qE 'Connection (refused|timed out|reset)|ssh: connect to host|connect failed' "$work/$host.connect"; then
      echo "$host"
    fi
  done
}

# verify_host_keys HOST...: shows the keys of unknown hosts, and records them once the operator agrees. A changed key stops the run.
verify_host_keys() {
  local host answer silent reported='' unknown=()
  in_parallel connect "$@"
  while ((SECONDS < boot_seconds)) && silent=$(silent_hosts "$@") && [ -n "$silent" ]; do
    [ "$silent" = "$reported" ] || echo "Waiting for these hosts to boot: ${silent//$'\n'/ }"
    reported=$silent
    sleep 3
    in_parallel connect "$@"
  done
  for host; do
    if succeeded connect "$host"; then continue; fi
    if grep -q 'REMOTE HOST IDENTIFICATION HAS CHANGED' "$work/$host.connect"; then problems+=("$host: $(last_line connect "$host")"); fi
    if grep -qE 'No [^ ]+ host key is known' "$work/$host.connect"; then unknown+=("$host"); fi
  done
  stop_on_problems
  [ ${#unknown[@]} != 0 ] || return 0
  echo 'These hosts are new. Compare their keys with "ssh-keygen -lf /etc/ssh/ssh_host_ed25519_key.pub" on their consoles:'
  for host in "${unknown[@]}"; do echo "  $host ${address[$host]} $(fingerprint < "$work/$host.connect")"; done
  if [ "${KVORUM_ACCEPT_HOST_KEYS-}" != 1 ]; then
    [ -t 0 ] || fail 'Nothing was changed. Run this on a terminal, or with --accept-host-keys.'
    read -rp 'Trust these keys? [y/N] ' answer
    [[ $answer = [yY]* ]] || fail 'Nothing was changed.'
  fi
  for host in "${unknown[@]}"; do
    # A failed login is reported with the other problems.
    answer=$(connect "$host" accept-new 2>&1 < /dev/null | fingerprint || true)
    [ "$answer" = "$(fingerprint < "$work/$host.connect")" ] ||
      fail "$host: it now offers a different key from the one shown. Run: $(quote_words ssh-keygen -R "$(sed -n 's/.* host key is known for \([^ ]*\) .*/\1/p' "$work/$host.connect")")"
  done
}

# inspect_host ADDRESS SYSTEM INTERFACE PORT...: runs on a host as root, and changes nothing. Each line is the name of a fact and its value:
# `time`, `state`, versions, and any number of `problem` and `warning`. The state is one of:
#   member    it has joined this cluster
#   joining   an earlier run has begun to join it
#   empty     it has nothing of a cluster
#   foreign   it has the remains of another cluster
# SYSTEM is empty for a host without an installer.
inspect_host() {
  local address=$1 system=$2 interface=$3 found port size
  set +eo pipefail
  # sshd answers before cloud-init has finished. Exit code 2 means that it has finished with warnings.
  if command -v cloud-init > /dev/null && [ ! -e /var/lib/kvorum/member ]; then
    timeout 300 cloud-init status --wait > /dev/null 2>&1 || [ $? = 2 ] || echo 'warning cloud-init has not finished without errors'
  fi
  echo "time $(date +%s)"
  if command -v containerd > /dev/null; then
    found=$(containerd --version)
  else
    found=$(apt-cache policy containerd 2> /dev/null | grep Candidate:)
  fi
  if [[ $found =~ [\ v]([0-9]+\.[0-9]+\.[0-9]+) ]]; then echo "containerd ${BASH_REMATCH[1]}"; fi
  if [ -e /etc/systemd/system/kvorum-join.service.d/create.conf ]; then echo 'creation unfinished'; fi

  if [ -e /var/lib/kvorum/member ] || compgen -G '/var/lib/kvorum/begun-*' > /dev/null; then
    found=$(cat /etc/kvorum/pki/ca.crt 2> /dev/null || cat /etc/kubernetes/pki/ca.crt)
    echo "ca $(tr -d '[:space:]' <<< "$found" | sha256sum | cut -d ' ' -f 1)"
    [ -e /var/lib/kvorum/member ] || { echo 'state joining' && return; }
    echo 'state member'
    # The API knows a node by its certificate. If that is damaged, the configuration with which it joined has the name.
    found=$(openssl x509 -noout -subject -nameopt multiline -in /var/lib/kubelet/pki/kubelet-client-current.pem 2> /dev/null |
      sed -n 's/.*= system:node://p')
    [ -n "$found" ] || found=$(sed -n '/^nodeRegistration:/,/^[^ ]/s/^  name: //p' /etc/kvorum/kubeadm.yaml 2> /dev/null | tr -d "\"'")
    echo "node $found"
    echo "kubeadm $(kubeadm version --output short 2> /dev/null)"
    echo "kubelet $(kubelet --version 2> /dev/null | cut -d ' ' -f 2)"
    if kubectl version --client &> /dev/null; then echo 'kubectl works'; fi
    grep -s '^size:.*/kube[a-z]*$' /var/lib/kvorum/delivered/list | while read -r size _ found; do
      [ "size:$(stat -c %s "$found" 2> /dev/null)" = "$size" ] || echo 'binaries replaced'
    done
    if [ -e /var/lib/kvorum/updating ]; then echo 'update unfinished'; fi
    if systemctl is-active --quiet keepalived; then echo 'keepalived running'; fi
    [ -e /etc/kubernetes/admin.conf ] || return 0
    sed -n 's|^ *image: .*/kube-apiserver:|apiserver |p' /etc/kubernetes/manifests/kube-apiserver.yaml
    if kubectl --kubeconfig=/etc/kubernetes/admin.conf --request-timeout=5s get --raw /readyz &> /dev/null; then echo 'api ready'; fi
    return 0
  fi
  found=$(find /var/lib/etcd/member /etc/kubernetes/kubelet.conf /etc/kubernetes/manifests/*.yaml -maxdepth 0 2> /dev/null || true)
  if [ -n "$found" ]; then
    echo 'state foreign'
    echo "problem it has the remains of a cluster: ${found//$'\n'/, }. If nothing needs them, run \`kubeadm reset\` there"
  else
    echo 'state empty'
  fi
  if [ -z "$system" ]; then
    [ -e /etc/kvorum/join.sh ] || { echo 'problem it has not booted with its machine config' && return; }
    echo "ca $(tr -d '[:space:]' < /etc/kvorum/pki/ca.crt | sha256sum | cut -d ' ' -f 1)"
    return
  fi

  # shellcheck disable=SC1091 # the file is on the host
  found=$(. /etc/os-release && echo "$ID ${VERSION_ID:-}")
  [ "$found" = "$system" ] || echo "problem it runs $found, but the program says $system. Correct \`os\`"
  found=$(uname -m)
  [[ $found = x86_64 || $found = aarch64 ]] || echo "problem its architecture is $found. Only amd64 and arm64 are supported"
  [[ $(ip -o address) = *" $address/"* ]] || echo "problem it does not have the address $address. Correct \`address\`"
  if [ -n "$interface" ] && ! ip link show dev "$interface" &> /dev/null; then
    found=$(ip -o address show to "$address" | cut -d ' ' -f 2)
    echo "problem it has no interface $interface for the virtual IP; its address is on ${found:-none}. Correct \`interface\`"
  fi
  [ "$(wc -l < /proc/swaps)" -le 1 ] || echo 'problem swap is on, so the kubelet would exit. Turn it off, also in /etc/fstab'
  [ "$(timedatectl show --property NTPSynchronized --value 2> /dev/null)" = yes ] || echo 'warning its clock is not synchronized'
  for port in "${@:4}"; do
    [ -z "$(ss -Hlnt "sport = :$port")" ] || echo "problem port $port is in use. \`ss -lntp\` shows by which process"
  done
}

# --- checks

readonly MAX_CLOCK_SKEW=60
declare -A state
problems=()

# contains WORD WORD...: whether the first word is among the others.
contains() { [[ $1 =~ ^[^\ ]+$ && " ${*:2} " = *" $1 "* ]]; }
is_master() { contains "$1" "${masters[@]}"; }
is_selected() { contains "$1" "${selected[@]}"; }

# The runbooks that the last synth has found necessary, by comparing the program with the lock.
pending_runbooks() { sed -n '/^  "runbooks": {$/,/^  }/s/^    "\([a-z-]*\)": .*/\1/p' plan.json 2> /dev/null || true; }

stop_on_problems() {
  [ ${#problems[@]} != 0 ] || return 0
  printf 'error: %s\n' "${problems[@]}" >&2
  fail 'Nothing was changed.'
}

inspect() {
  local ports=(10250) interface in_time=(timeout 180)
  if is_master "$1"; then ports+=("${master_ports[@]}"); fi
  interface=$(awk '$1 == "interface" { print $2; exit }' "hosts/$1/keepalived.conf" 2> /dev/null || true)
  {
    echo "before $(date +%s)"
    call "$1" inspect_host "${address[$1]}" "${system[$1]}" "$interface" "${ports[@]}"
    echo "after $(date +%s)"
  } > "$work/$1.facts"
}

# fact HOST NAME: what the inspection of a host printed under a name.
fact() { sed -n "s/^$2 //p" "$work/$1.facts"; }

# inspect_hosts HOST...: sets their states, and `control` to the master that runs commands for the cluster.
inspect_hosts() {
  local host node
  in_parallel inspect "$@"
  for host; do
    state[$host]=$(fact "$host" state)
    succeeded inspect "$host" && [ -n "${state[$host]}" ] || state[$host]=unreachable
    node=$(fact "$host" node)
    if [ -n "$(fact "$host" ca)" ] && [ "$(fact "$host" ca)" != "$ca" ]; then
      state[$host]=foreign
      problems+=("$host: it belongs to a cluster with another CA. Check its address, and the secrets of the program")
    elif $has_installer && [ "${node:-$host}" != "$host" ]; then
      state[$host]=foreign
      echo "problem the host at ${address[$host]} has joined as the node $node. Correct \`address\`, or remove that node first" >> "$work/$host.facts"
    fi
  done
  control=
  for host in "${masters[@]}"; do
    [ "${state[$host]:-}" = member ] || continue
    if [ "$(fact "$host" api)" = ready ]; then control=$host && break; fi
    control=${control:-$host}
  done
}

check_reachable() {
  [ "${state[$1]}" = unreachable ] || return 0
  problems+=("$1: cannot run commands as root at ${address[$1]}: $(last_line inspect "$1")")
  return 1
}

check_host() {
  local host=$1 line time
  check_reachable "$host" || return 0
  while read -r line; do problems+=("$host: $line"); done < <(fact "$host" problem)
  fact "$host" warning | sed "s/^/warning: $host: /"
  time=$(fact "$host" time)
  [[ $time =~ ^[0-9]+$ ]] || time=0
  if ((time < $(fact "$host" before) - MAX_CLOCK_SKEW || time > $(fact "$host" after) + MAX_CLOCK_SKEW)); then
    problems+=("$host: its clock differs from this machine's by more than $MAX_CLOCK_SKEW s, so certificates may be rejected")
  fi
}

# check_containerd HOST...: warns once of each version that containerd does not list for this Kubernetes.
check_containerd() {
  local host found minimum
  [ ${#supported_containerd[@]} != 0 ] || return 0
  for host; do
    found=$(fact "$host" containerd)
    [[ $found =~ ^[0-9]+\.[0-9]+\.[0-9]+$ && ! -e $work/containerd-$found ]] || continue
    touch "$work/containerd-$found"
    for minimum in "${supported_containerd[@]}"; do
      if [ "${found%.*}" = "${minimum%.*}" ] && [ "${found##*.}" -ge "${minimum##*.}" ]; then continue 2; fi
    done
    echo "warning: $host: containerd $found is not listed for Kubernetes $version; ${supported_containerd[*]} and their later patches are." \
      'ContainerRuntime.containerdRelease() installs one of them'
  done
}

# Sets `is_creating`: whether this run creates the cluster, or continues to create it.
check_cluster() {
  local host first=${masters[0]}
  is_creating=false
  if [ "$phase" = bootstrap ]; then is_creating=true; fi
  if $may_create && [[ -z $control || -n $(fact "$first" creation) ]]; then is_creating=true; fi
  if $is_creating; then
    [ "${state[$first]}" = member ] || check_creation
  elif [ -z "$control" ]; then
    problems+=("no reachable master is a member of a cluster. For a new cluster, $(creation_advice); otherwise see runbooks/README.md")
  elif [ -n "$(fact "$first" creation)" ]; then
    problems+=('the creation of the cluster was interrupted. Run apply.sh --create-cluster')
  else
    for host in "${masters[@]}"; do
      if is_selected "$host" && [[ ${state[$host]} = empty || ${state[$host]} = joining ]]; then
        problems+=("$host: a master joins a running cluster through runbooks/replace-master.md or runbooks/scale-masters.md")
      fi
    done
  fi
}

creation_advice() {
  if [ "$phase" = steady ]; then echo "remove \`phase\`, and run \`kvorum apply\`"; else echo 'run apply.sh --create-cluster'; fi
}

# Only the first master creates a cluster, and only if no master can have one: an unreachable host is not an empty one.
check_creation() {
  local host first=${masters[0]}
  is_selected "$first" || [ -n "$control" ] || problems+=("no master has a cluster yet. Include $first, which creates it")
  is_selected "$first" || return 0
  if [[ $phase = none && ${state[$first]} = joining ]]; then
    [ -n "$(fact "$first" creation)" ] || problems+=("$first has begun to join a cluster, so it cannot create one. See runbooks/README.md")
    # After a reboot, other masters may have joined the unfinished cluster.
    control=
    [ -z "$(fact "$first" creation)" ] || return 0
  fi
  for host in "${masters[@]:1}"; do
    case ${state[$host]} in
      empty) ;;
      member | joining)
        problems+=("$first would create a second cluster, because $host already has one")
        [ "$phase" = none ] || problems[-1]+=". Set phase: 'steady'"
        ;;
      *) problems+=("$first cannot create the cluster while $host is ${state[$host]}: it may have the data of one") ;;
    esac
  done
}

# A kubelet must not be newer than the API servers.
check_version_for_join() {
  local host
  [ -n "$control" ] || return 0
  for host in "${masters[@]}"; do
    if [ "${state[$host]}" = member ] && [ "$(fact "$host" apiserver)" = "$version" ]; then return; fi
  done
  problems+=("new hosts would get Kubernetes $version, but $control runs $(fact "$control" apiserver). Run the runbook upgrade-kubernetes first, or correct the program")
}

# --- new hosts

readonly JOIN_SECONDS=900 READY_SECONDS=600
# The items that the installer leaves out on new hosts.
not_yet=("${join_units[@]/#/unit }")
token=

install() { run_installer "$1" install "${not_yet[@]/#/--skip=}"; }

# join_cluster SECONDS TOKEN UNIT...: runs on a host. The units try until they succeed, also after a reboot.
join_cluster() {
  local unit discovery
  [ ! -e /var/lib/kvorum/member ] || return 0
  if [ -n "$2" ]; then
    discovery=$(sed '/^ *token: /s/token: .*/token: @token@/' /etc/kvorum/discovery.conf)
    printf '%s\n' "${discovery/@token@/$2}" > /etc/kvorum/discovery.conf
    # An attempt that has not got in yet would wait for minutes with its old token.
    compgen -G '/etc/kubernetes/*kubelet.conf' > /dev/null || systemctl stop kvorum-join.service 2> /dev/null || true
  fi
  for unit in "${@:3}"; do
    if [ -e "/etc/systemd/system/$unit" ]; then systemctl enable --quiet --now --no-block "$unit"; fi
  done
  while [ ! -e /var/lib/kvorum/member ]; do
    if ((SECONDS > $1)); then
      journalctl --unit kvorum-init --unit kvorum-join --lines 15 --output cat --no-pager
      return 1
    fi
    sleep 0.5
  done
  rm -f /etc/kvorum/discovery.conf
}
join() { call "$1" join_cluster "$JOIN_SECONDS" "$token" "${join_units[@]}"; }

# create_token MINUTES: runs on a master. The token expires even if this script is killed.
create_token() { echo "token $(kubeadm token create --kubeconfig=/etc/kubernetes/admin.conf "--ttl=$1m" --description=apply.sh)"; }

# delete_token [ID [all]]: runs on a master. The default is the program's token, which `kubeadm init` has created. With `all`, it
# also deletes the tokens of interrupted runs.
delete_token() {
  local id=${1:-$(sed -n 's/^ *- token: "\{0,1\}\([a-z0-9]\{6\}\)\..*/\1/p' /etc/kvorum/token.yaml)}
  local kube=(kubectl --kubeconfig=/etc/kubernetes/admin.conf --namespace kube-system) others=()
  if [ "${2:-}" = all ]; then
    read -ra others <<< "$("${kube[@]}" get secrets --field-selector type=bootstrap.kubernetes.io/token \
      --output "jsonpath={.items[?(@.data.description=='$(printf apply.sh | base64)')].metadata.name}")"
  fi
  "${kube[@]}" delete secret "bootstrap-token-$id" "${others[@]}" --ignore-not-found > /dev/null
}

install_hosts() {
  local host unknown=()
  run_step install installed "$@"
  # apt does not know the version of containerd before its first update.
  for host; do [ -n "$(fact "$host" containerd)" ] || unknown+=("$host"); done
  in_parallel inspect "${unknown[@]}"
  check_containerd "${unknown[@]}"
}

# join_hosts HOST...: installs them in parallel, and joins the masters one at a time, then the workers.
join_hosts() {
  local host new_workers=() scope=own
  if $has_installer; then install_hosts "$@"; fi
  if [ -z "$control" ]; then
    create_cluster "$@"
    shift
  fi
  [ $# != 0 ] || return 0
  token=$(call "$control" create_token $((60 + $#)) | sed -n 's/^token //p') || true
  [[ $token =~ ^[a-z0-9]{6}\.[a-z0-9]{16}$ ]] || fail "$control: cannot create a bootstrap token. See runbooks/status.sh"
  for host; do
    if is_master "$host"; then run_step join joined "$host"; else new_workers+=("$host"); fi
  done
  run_step join joined "${new_workers[@]}"
  # Another run may be joining the hosts that this one leaves out.
  if [ ${#selected[@]} = ${#hosts[@]} ]; then scope=all; fi
  retry call "$control" delete_token "${token%.*}" "$scope" || echo "warning: the bootstrap token ${token%.*} is valid until it expires"
}

# retry COMMAND...: the API can be away for a moment after etcd has gained a member.
retry() { "$@" 2> /dev/null || { sleep 5 && "$@"; }; }

# A cluster that began with one host has both CoreDNS Pods there, and losing it would take DNS down for minutes.
spread_coredns() {
  local nodes
  # In other clusters, the second Pod waits for a second node.
  if [ "${selected[*]}" = "${masters[0]}" ] && ((${#hosts[@]} > 1)); then return; fi
  kube --namespace kube-system rollout status deployment/coredns "--timeout=${READY_SECONDS}s" > /dev/null || return
  nodes=$(kube --namespace kube-system get pods --selector k8s-app=kube-dns --output 'jsonpath={range .items[*]}{.spec.nodeName}{"\n"}{end}') || return
  ((${#hosts[@]} > 1 && $(sort -u <<< "$nodes" | wc -l) == 1)) || return 0
  kube --namespace kube-system rollout restart deployment/coredns > /dev/null &&
    kube --namespace kube-system rollout status deployment/coredns "--timeout=${READY_SECONDS}s" > /dev/null
}

# wait_until_ready HOST...
wait_until_ready() {
  local error deadline=$((SECONDS + READY_SECONDS))
  if ! $has_network; then
    echo 'The hosts have joined. They become Ready once you have installed a Pod network.'
    return
  fi
  # kubeadm join can end before the kubelet has registered its Node, and kubectl does not wait for a missing object.
  until error=$(kube wait --for=condition=Ready "--timeout=${READY_SECONDS}s" "${@/#/node/}" 2>&1 > /dev/null); do
    if [[ $error != *'(NotFound)'* ]] || ((SECONDS > deadline)); then
      echo "$error" >&2
      fail 'Not all nodes became Ready: see BOOT.md.'
    fi
    sleep 1
  done
  if $has_coredns; then spread_coredns || fail 'CoreDNS did not become ready: see BOOT.md.'; fi
  echo "The nodes are Ready ($SECONDS s). BOOT.md has the next steps."
}

# --- a new cluster
#
# Without a phase, a machine config can only join. A drop-in makes the first master's unit run `kubeadm init` instead, also after
# a reboot. It stays until all masters have joined, and so tells the next run that the creation is unfinished.

# add_init_files SCRIPT PATH CONFIGURATION: runs on the first master.
add_init_files() {
  local drop_in=/etc/systemd/system/kvorum-join.service.d/create.conf
  put() { (umask "$1" && printf '%s\n' "${@:3}" > "$2.new") && sync "$2.new" && mv "$2.new" "$2"; }
  if [ ! -e "$drop_in" ] && [ -e /etc/systemd/system/kvorum-join.service ]; then systemctl stop kvorum-join.service; fi
  put 022 /etc/kvorum/init.sh "$1"
  put 077 "$2" "$3"
  mkdir -p "${drop_in%/*}"
  put 022 "$drop_in" '[Service]' ExecStart= 'ExecStart=/bin/sh /etc/kvorum/init.sh'
  systemctl daemon-reload
}

# remove_init_files PATH: runs on the first master.
remove_init_files() {
  rm -f /etc/kvorum/init.sh "$1" /etc/systemd/system/kvorum-join.service.d/create.conf
  systemctl daemon-reload
}

init() {
  [ "$phase" != none ] || call "$1" add_init_files "$(< create/init.sh)" "$init_file" "$(< create/init.yaml)"
  join "$1"
}

# stop_waiting: runs on a host without an installer, whose unit starts at boot. All such hosts would join at once, but etcd adds one
# member at a time.
stop_waiting() { compgen -G '/var/lib/kvorum/begun-*' > /dev/null || systemctl stop kvorum-join.service; }
pause() { call "$1" stop_waiting; }

# create_cluster FIRST_MASTER OTHER_HOST...
create_cluster() {
  $has_installer || run_step pause 'waits for its turn' "${@:2}"
  run_step init 'created the cluster' "$1"
  control=$1
  [ "$phase" != none ] || apply_network
}

# apply_manifest PATH TEXT: runs on a master. The CRDs of some Pod networks are too large for client-side apply.
apply_manifest() { kubectl --kubeconfig=/etc/kubernetes/admin.conf apply --server-side --force-conflicts "--filename=${1:--}" <<< "$2" > /dev/null; }

apply_network() {
  local manifest=
  $has_network || return 0
  [ -n "$network_path" ] || manifest=$(< create/network.yaml)
  retry call "$control" apply_manifest "$network_path" "$manifest" || fail "$control: cannot apply the manifest of the Pod network."
}

# An earlier run may have been interrupted before these steps.
finish_creation() {
  local host
  $accept_joins || retry call "$control" delete_token || fail "$control: cannot delete the bootstrap token. Run the same command again."
  wait_until_ready "${selected[@]}"
  [ "$phase" = none ] || return 0
  for host in "${masters[@]}"; do
    is_selected "$host" || [ "${state[$host]}" = member ] || return 0
  done
  call "${masters[0]}" remove_init_files "$init_file"
}

# --- hosts that have joined

readonly HEALTHY_SECONDS=180
key_files=('/etc/kvorum/pki/*' '/etc/kubernetes/pki/*')
# The installer's options for members. Files that only a join reads are left alone there, and runbooks format their files differently.
# A host may have got its keys with other line ends.
selection=("${join_items[@]/#/--skip=}" "${control_plane_files[@]/#/--loose=}" "${key_files[@]/#/--loose=}")
# Only runbooks change these items on members.
protected=("${key_files[@]}" '/etc/systemd/system/*.mount' "${control_plane_files[@]}" "${binaries[@]}")

compare() { run_installer "$1" diff "${selection[@]}" > "$work/$1.differences"; }

# compare_hosts HOST...: writes the items that differ to $work/HOST.items, and sets `changed` to the hosts that have some.
compare_hosts() {
  local host
  changed=()
  in_parallel compare "$@"
  for host; do
    succeeded compare "$host" || problems+=("$host: cannot compare its files: $(last_line compare "$host")")
    grep -E '^(/|package |unit )' "$work/$host.differences" | sort -u > "$work/$host.items" || true
    if [ -s "$work/$host.items" ]; then changed+=("$host"); fi
  done
}

# Neither this script nor a runbook replaces keys.
list_entries() { run_installer "$1" diff --entries "${selection[@]}" "${key_files[@]/#/--skip=}" > "$work/$1.entries"; }

# Prints the lines of a step's `listChanges`, whatever the state of the cluster.
list_changes() {
  local host members=()
  inspect_hosts "${selected[@]}"
  for host in "${selected[@]}"; do
    case ${state[$host]} in
      member) members+=("$host") ;;
      unreachable) printf 'unseen\t%s\t%s\n' "$host" "$(last_line inspect "$host")" ;;
      foreign) printf 'unseen\t%s\t%s\n' "$host" 'it is another node, or belongs to another cluster' ;;
      *) printf 'unseen\t%s\t%s\n' "$host" 'it has not joined yet, and gets all its files' ;;
    esac
  done
  in_parallel list_entries "${members[@]}"
  for host in "${members[@]}"; do
    if succeeded list_entries "$host"; then
      LC_ALL=C sort -u "$work/$host.entries" | awk -v host="$host" '/^(\/|package |unit )/ { print "changed\t" host "\t" $0 }'
    else
      printf 'unseen\t%s\t%s\n' "$host" "$(last_line list_entries "$host")"
    fi
  done
}

is_absent() { [ ! -e "$1" ]; }

# can_add HOST ITEM: an upgraded master lacks the files that came with the new version. No running component reads them.
can_add() { contains "$2" "${later_files[@]}" && call "$1" is_absent "$2"; }

# check_protected HOST: reports each difference that needs a runbook.
check_protected() {
  local host=$1 item name
  while read -r item; do
    if can_add "$host" "$item"; then
      continue
    elif [ "$item" = "$encryption_file" ]; then
      problems+=("$host: $item differs. Use the runbook rotate-encryption-key, or restore the cluster's key in the program")
    elif contains "$item" "${control_plane_files[@]}"; then
      problems+=("$host: $item differs. Use the runbook reconfigure-control-plane. An edited entry of \`files\` needs a new \`path\`")
    elif contains "$item" "${binaries[@]}"; then
      problems+=("$host: $item differs. Use the runbook upgrade-kubernetes, or repair-host if the file is damaged")
    elif [[ $item = /etc/kvorum/pki/* || $item = /etc/kubernetes/pki/* ]]; then
      problems+=("$host: $item differs. The keys of a running cluster cannot change: restore the secrets that it was created with")
    elif [[ $item = /etc/systemd/system/*.mount ]]; then
      problems+=("$host: $item differs, and a new mount would hide data. Use the runbook rebuild-masters, or replace the worker")
    fi
  done < "$work/$host.items"
  for name in kubeadm kubelet; do
    item=$(fact "$host" "$name")
    [ "$item" = "$version" ] && continue
    [ -z "$item" ] || problems+=("$host: $name is $item, but the program has $version. Use the runbook upgrade-kubernetes")
    [ -n "$item" ] || problems+=("$host: $name does not run. Use the runbook repair-host")
  done
}

# plan_updates HOST...: sets `changed` to the members to update, in order. A host that an earlier run left unfinished comes first,
# because it may be down. Workers come before masters, so that a bad setting does not reach the control plane.
plan_updates() {
  local host runbook unfinished=() other_workers=() other_masters=()
  compare_hosts "$@"
  for host; do
    sed -n "s/^warning: /warning: $host: /p" "$work/$host.compare"
    check_protected "$host"
    if [ -n "$(fact "$host" update)" ]; then
      unfinished+=("$host")
    elif contains "$host" "${changed[@]}"; then
      if is_master "$host"; then other_masters+=("$host"); else other_workers+=("$host"); fi
    fi
  done
  changed=("${unfinished[@]}" "${other_workers[@]}" "${other_masters[@]}")
  [ ${#changed[@]} != 0 ] || return 0
  for runbook in $(pending_runbooks); do
    problems+=("the changes to ${changed[*]} are held back. Run the runbook $runbook first, then \`kvorum accept\` and the synth")
  done
}

# take_lock OWNER: runs on a master, and holds the lock of the runbooks until the connection ends.
take_lock() {
  exec 9>> /run/kvorum.lock
  flock --timeout 10 9 || { echo "lock busy: $(cat /run/kvorum.lock)" && exit; }
  echo "$1" > /run/kvorum.lock
  echo 'lock held'
  exec cat
}

# Two runs at once could restart two masters at once.
lock_masters() {
  local host connection answer
  for host in "${masters[@]}"; do
    [ "${state[$host]}" = member ] || continue
    : > "$work/$host.lock"
    exec {connection}> >(on "$host" > "$work/$host.lock" 2> /dev/null || true; echo 'lock lost' 2> /dev/null >> "$work/$host.lock")
    printf '%s\n' "$(declare -f take_lock)" "take_lock $(printf %q "$$ $HOSTNAME apply.sh")" >&"$connection"
    until answer=$(grep -m 1 '^lock ' "$work/$host.lock"); do sleep 0.05; done
    [ "$answer" = 'lock held' ] || fail "$host: another apply.sh or a runbook may be running ($answer). No member was changed."
  done
}

# check_other_masters OWN_ADDRESS ADDRESS...: runs on a master. An API server is ready only while its etcd member has a quorum.
check_other_masters() {
  local kube=(kubectl --kubeconfig=/etc/kubernetes/admin.conf --request-timeout=5s) addresses other nodes=
  # The cluster may have masters that the program does not know.
  for other; do
    nodes=$("${kube[@]}" "--server=https://$other:6443" get nodes --selector node-role.kubernetes.io/control-plane \
      --output 'jsonpath={.items[*].status.addresses[?(@.type=="InternalIP")].address}' 2> /dev/null) && break
  done
  read -ra addresses <<< "${*:2} $nodes"
  for other in $(printf '%s\n' "${addresses[@]}" | sort -u); do
    [ "$other" != "$1" ] || continue
    until "${kube[@]}" "--server=https://$other:6443" get --raw /readyz > /dev/null 2>&1; do
      ((SECONDS < 30)) || { echo "the master at $other is not ready" && return 1; }
      sleep 2
    done
  done
}

# begin_update ITEM...: runs on a host. The file tells the next run what an interrupted one has left to do.
begin_update() { printf '%s\n' "$@" >> /var/lib/kvorum/updating; }

# finish_update SECONDS NAME ADDRESS: runs on a host. It activates the kubelet's settings, and waits until the host works.
finish_update() {
  local reason
  if grep -q '^/etc/kvorum/patches/' /var/lib/kvorum/updating; then
    [ ! -e /var/lib/kvorum/delivered/list ] || bash /etc/kvorum/record.sh begin
    kubeadm upgrade node phase kubelet-config --patches /etc/kvorum/patches > /dev/null
    [ ! -e /var/lib/kvorum/delivered/list ] || bash /etc/kvorum/record.sh end
    systemctl restart kubelet.service
  fi
  find_problem() {
    local unit started renewed
    for unit in containerd kubelet; do
      systemctl is-active --quiet "$unit" || { echo "$unit is not running" && return; }
      started=$(date +%s --date "$(systemctl show --property ExecMainStartTimestamp --value "$unit")")
      # A bad setting can make it exit some seconds after its start.
      (($(date +%s) - started >= 10)) || { echo "$unit keeps restarting" && return; }
    done
    [[ ! $(ctr plugins list) =~ cri[^$'\n']*error ]] || { echo 'the CRI plugin of containerd has failed' && return; }
    renewed=$(kubectl --kubeconfig=/etc/kubernetes/kubelet.conf --request-timeout=5s --namespace kube-node-lease get lease "$1" \
      --output 'jsonpath={.spec.renewTime}' 2> /dev/null) || { echo 'the host cannot reach the API' && return; }
    (($(date +%s --date "$renewed") >= started)) || { echo 'the kubelet does not report to the API' && return; }
    [ ! -e /etc/kubernetes/admin.conf ] ||
      kubectl --kubeconfig=/etc/kubernetes/admin.conf --request-timeout=5s "--server=https://$2:6443" get --raw /readyz &> /dev/null ||
      echo 'its API server is not ready'
  }
  while reason=$(find_problem "$2" "$3") && [ -n "$reason" ]; do
    if ((SECONDS > $1)); then
      journalctl --unit kubelet --unit containerd --lines 5 --output cat --no-pager
      echo "after the change, $reason"
      return 1
    fi
    sleep 1
  done
  # A host that joined with an older machine config has no record yet.
  [ -e /var/lib/kvorum/delivered/list ] || [ ! -e /etc/kvorum/record.sh ] || bash /etc/kvorum/record.sh start
  rm /var/lib/kvorum/updating
}

update() {
  local host others=() items item
  if is_master "$1"; then
    for host in "${masters[@]}"; do others+=("${address[$host]}"); done
    call "$1" check_other_masters "${address[$1]}" "${others[@]}" ||
      fail 'Changing this master could break etcd quorum. Run runbooks/status.sh.'
  fi
  mapfile -t items < "$work/$1.items"
  call "$1" begin_update "${items[@]}"
  run_installer "$1" install "${selection[@]}" "${protected[@]/#/--skip=}"
  for item in "${items[@]}"; do
    if can_add "$1" "$item"; then run_installer "$1" install "--only=$item"; fi
  done
  call "$1" finish_update "$HEALTHY_SECONDS" "$1" "${address[$1]}"
}

# update_members HOST...: one at a time. The first failure stops the run.
update_members() {
  local host
  lock_masters
  for host; do run_step update updated "$host"; done
}

# --- steps of runbooks
#
# A runbook has checked the quorum and holds the lock, so these steps do neither. They check only the hosts that they use. With
# --check they print a line `HOST: ITEM` for each difference.

readonly RUNBOOK_STEPS=(join balancers repair kubeadm kubelet)

deliver() { run_installer "$1" install "${selection[@]}"; }

# deliver_in_turn HOST...
deliver_in_turn() {
  local host
  stop_on_problems
  for host; do
    if $only_check; then sed "s/^/$host: /" "$work/$host.items"; else run_step deliver updated "$host"; fi
  done
}

# Stops unless the selected hosts are members.
require_members() {
  local host reason
  verify_host_keys "${selected[@]}"
  inspect_hosts "${selected[@]}"
  for host in "${selected[@]}"; do
    if ! check_reachable "$host" || [ "${state[$host]}" = member ]; then continue; fi
    reason='it is not a member of the cluster'
    [ -z "$(fact "$host" node)" ] || reason="the host at ${address[$host]} has joined as the node $(fact "$host" node)"
    problems+=("$host: $reason")
  done
  stop_on_problems
}

step_join() {
  local host used new=()
  verify_host_keys "${selected[@]}"
  mapfile -t used < <(printf '%s\n' "${masters[@]}" "${selected[@]}" | sort -u)
  inspect_hosts "${used[@]}"
  for host in "${selected[@]}"; do
    [ "${state[$host]}" = member ] || { check_host "$host" && new+=("$host"); }
  done
  [ -n "$control" ] || problems+=('no reachable master is a member of the cluster')
  check_version_for_join
  stop_on_problems
  if [ ${#new[@]} = 0 ] || $only_check; then return; fi
  # A keepalived that its peers do not know yet would take the virtual address, too. The step `balancers` starts it.
  not_yet+=('/etc/keepalived/*' 'unit keepalived.service')
  join_hosts "${new[@]}"
}

# Tells the balancers and hosts files about the masters. That restarts nothing that etcd or an API server needs.
step_balancers() {
  local host members=() running=() stopped=()
  selection=('--only=/etc/'{haproxy/\*,keepalived/\*,hosts,cloud/templates/\*} '--only=unit '{haproxy,keepalived}.service)
  inspect_hosts "${selected[@]}"
  for host in "${selected[@]}"; do
    if [ "${state[$host]}" = member ]; then members+=("$host"); else echo "warning: $host is ${state[$host]}: run apply.sh once it is back" >&2; fi
  done
  compare_hosts "${members[@]}"
  for host in "${changed[@]}"; do
    if grep -q '^/etc/keepalived/' "$work/$host.items" && [ -z "$(fact "$host" keepalived)" ]; then stopped+=("$host"); else running+=("$host"); fi
  done
  deliver_in_turn "${running[@]}" "${stopped[@]}"
}

# has_damaged_binaries HOST: a host with another version is left alone, because a repair must not upgrade it, unless its record
# shows that one binary was replaced.
has_damaged_binaries() {
  ! pending_runbooks | grep -qx upgrade-kubernetes || return 1
  case $(fact "$1" kubeadm)/$(fact "$1" kubelet) in
    / | "$version"/ | /"$version") return 0 ;;
    "$version/$version") [ -z "$(fact "$1" kubectl)" ] || [ -n "$(fact "$1" binaries)" ] ;;
    "$version"/* | */"$version") [ -n "$(fact "$1" binaries)" ] ;;
    *) return 1 ;;
  esac
}

# Restores packages, files and services. Kubelet settings need the API, which may be down, so they are left to a plain run.
step_repair() {
  local host common=("${selection[@]}" "${protected[@]/#/--skip=}" '--skip=/etc/kvorum/patches/*')
  require_members
  for host in "${selected[@]}"; do
    if has_damaged_binaries "$host"; then
      selection=("${binaries[@]/#/--only=}")
      if $only_check; then echo "$host: the Kubernetes binaries"; else run_step deliver 'binaries restored' "$host"; fi
    fi
    selection=("${common[@]}")
    compare_hosts "$host"
    deliver_in_turn "${changed[@]}"
  done
}

# upgrade_binaries NAME...: the runbook checks the versions, and restarts the kubelet.
upgrade_binaries() {
  require_members
  selection=("${@/#/--only=$binary_directory/}")
  $only_check || run_step deliver updated "${selected[@]}"
}
step_kubeadm() { upgrade_binaries kubeadm; }
step_kubelet() { upgrade_binaries kubelet kubectl; }

# --- the run

reject() {
  echo "$*" >&2
  exit 64
}

parse_arguments() {
  selected=() only_check=false may_create=false action=apply runbook_step=
  while [ $# != 0 ]; do
    case $1 in
      --create-cluster)
        [ "$phase" != steady ] || reject "the program has phase: 'steady', so its cluster exists. For a new cluster, remove \`phase\`"
        may_create=true
        ;;
      --check) only_check=true ;;
      --list-changes)
        $has_installer || reject '--list-changes is only for hosts with an installer'
        action=list_changes
        ;;
      --check-hosts) action=check_hosts ;;
      --check-host-keys) action=check_host_keys ;;
      --check-boot) action=check_boot ;;
      --accept-host-keys) export KVORUM_ACCEPT_HOST_KEYS=1 ;;
      --runbook-step)
        $has_installer || reject '--runbook-step is only for hosts with an installer'
        contains "${2:-}" "${RUNBOOK_STEPS[@]}" || reject "--runbook-step needs one of: ${RUNBOOK_STEPS[*]}"
        runbook_step=$2 action=step_$2
        shift
        ;;
      -h | --help) sed -n '2,/^set /s/^# \{0,1\}//p' "$0" && exit ;;
      *)
        contains "$1" "${hosts[@]}" || reject "unknown host or option: $1. The hosts are ${hosts[*]}"
        is_selected "$1" || selected+=("$1")
        ;;
    esac
    shift
  done
  [[ ${#selected[@]} != 0 || -z $runbook_step || $runbook_step = balancers ]] || reject "the step $runbook_step needs a host"
  [ ${#selected[@]} != 0 ] || selected=("${hosts[@]}")
}

check_host_keys() {
  boot_seconds=0
  verify_host_keys "${selected[@]}"
}

check_hosts() {
  local host
  check_host_keys
  inspect_hosts "${selected[@]}"
  for host in "${selected[@]}"; do
    # A runbook checks the hosts that it adds, and removes what an earlier installation has left.
    if [ -z "$(pending_runbooks)" ]; then check_host "$host"; else check_reachable "$host" || true; fi
  done
  stop_on_problems
}

check_boot() {
  local silent
  in_parallel connect "${selected[@]}"
  silent=$(silent_hosts "${selected[@]}")
  [ -z "$silent" ] || fail "No answer over SSH from: ${silent//$'\n'/ }"
}

apply() {
  local host used=() members=() new=() changed=()
  for host in "${hosts[@]}"; do
    if is_selected "$host" || is_master "$host"; then used+=("$host"); fi
  done
  verify_host_keys "${used[@]}"
  inspect_hosts "${used[@]}"
  for host in "${used[@]}"; do
    is_selected "$host" || continue
    check_host "$host"
    case ${state[$host]} in
      member) members+=("$host") ;;
      empty | joining) new+=("$host") ;;
    esac
  done
  check_containerd "${new[@]}"
  check_cluster
  [ ${#new[@]} = 0 ] || check_version_for_join
  if $has_installer; then plan_updates "${members[@]}"; fi
  stop_on_problems

  [ ${#new[@]} = 0 ] || echo "Checks passed. To install and join: ${new[*]}"
  for host in "${changed[@]}"; do
    echo "To update on $host:"
    if [ -s "$work/$host.items" ]; then sed 's/^/  /' "$work/$host.items"; else echo '  the rest of an interrupted run'; fi
  done
  [ "${#new[@]}${#changed[@]}" != 00 ] || echo 'All hosts are up to date.'
  ! $only_check || return 0

  if $is_creating && [ "$phase" = none ] && [ -n "$control" ]; then apply_network; fi
  [ ${#new[@]} = 0 ] || join_hosts "${new[@]}"
  [ ${#changed[@]} = 0 ] || update_members "${changed[@]}"
  if $is_creating; then
    finish_creation
  elif [ ${#new[@]} != 0 ]; then
    wait_until_ready "${new[@]}"
  fi
}

parse_arguments "$@"
cd "$(dirname "$0")/$cluster_directory"
read_logins .
grep -q 'BEGIN CERTIFICATE' ca.crt || fail 'This output is a preview, with placeholders for secrets. Run the real synth.'
ca=$(tr -d '[:space:]' < ca.crt | { sha256sum 2> /dev/null || shasum -a 256; } | cut -d ' ' -f 1) # GNU only, with a fallback
"$action"
