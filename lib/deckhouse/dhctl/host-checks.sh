# --- Checks of static hosts

# Each line of `hosts` is: NAME ADDRESS ROLE RUNTIME SUDO PORT KEY_FILE USER. The last three are Deckhouse's own login from the
# program's `ssh`, or hyphens. dhctl installs the first host.
host_path=/opt/deckhouse/bin:/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin:/opt/bin
# By default, the sshd of a jump host drops connections once more than 10 are logging in.
max_parallel=10

# read_host INDEX
read_host() { read -r host_name host_address host_role host_runtime host_sudo host_port host_key host_user <<< "${hosts[$1]}"; }

# @inspect_host@

# probe INDEX LOGIN: saves the facts of a host, and what ssh says about the login, in the work directory.
probe() {
  local file=$work/$1.$2 code=0
  printf '%s\n' "$(declare -f print_facts)" "export PATH=$host_path LC_ALL=C" "$(quote_words print_facts "$host_user") < /dev/null" |
    run_ssh "$host_address" 'exec bash -s' -v -o ControlPath=none > "$file" 2> "$file.errors" || code=$?
  echo "$code" > "$file.code"
}

# Deckhouse's login is tried through the operator's jump host. ssh uses the first value of an option.
probe_host() (
  read_host "$1"
  login_name=$host_name
  probe "$1" operator
  if [[ -z $is_openssh || ! -s $here/$host_key ]]; then return; fi
  ssh=("${ssh[0]}" -l "$host_user" -p "$host_port" -i "$here/$host_key" -o IdentityAgent=none -o "HostName=$host_address" "${ssh[@]:1}")
  probe "$1" deckhouse
)

run_host_checks() {
  local i
  work=$(mktemp -d)
  trap 'rm -rf "$work"' EXIT
  for i in "${!hosts[@]}"; do
    probe_host "$i" &
    if (((i + 1) % max_parallel == 0)); then wait; fi
  done
  wait
  if [ ! -t 0 ]; then return; fi
  for i in "${!hosts[@]}"; do
    has_unknown_key "$i" || continue
    read_host "$i"
    # ssh shows the fingerprint, and asks.
    if (ssh_batch='' in_time=() login_name=$host_name && run_ssh "$host_address" true); then probe_host "$i"; fi
  done
}

# has_answered INDEX LOGIN
has_answered() { grep -qs '^hostname ' "$work/$1.$2"; }
has_unknown_key() { grep -q '^Host key verification failed' "$work/$1.operator.errors"; }
# has_fact INDEX NAME
has_fact() { grep -qsE "^$2( |\$)" "$work/$1".{operator,deckhouse}; }
# fact INDEX NAME
fact() { { cat "$work/$1".{operator,deckhouse} 2> /dev/null || true; } | sed -n "/^$2 /{s///p;q;}"; }
# login_failure INDEX LOGIN
login_failure() { ssh_reason "$(< "$work/$1.$2.code")" "$(grep -vE '^(OpenSSH_|Transferred: |Bytes per )' "$work/$1.$2.errors")" "$host_address"; }

# accepted_key INDEX LOGIN: the fingerprint of the key that has logged in. With a jump host, the last one is that of the target.
accepted_key() {
  if has_answered "$1" "$2"; then sed -nE 's/.*Server accepts key: .* (SHA256:[A-Za-z0-9+/]+).*/\1/p' "$work/$1.$2.errors" | tail -n 1; fi
}

# Whether the host itself has rejected Deckhouse's key. ssh then tries the operator's keys.
is_key_rejected() {
  local accepted
  accepted=$(accepted_key "$1" deckhouse)
  if [ -n "$accepted" ]; then
    [[ $(ssh-keygen -y -P '' -f "$here/$host_key" | ssh-keygen -lf -) != *" $accepted "* ]]
  else
    grep -qF "@$host_address: Permission denied" "$work/$1.deckhouse.errors"
  fi
}

check_deckhouse_login() {
  local login="Deckhouse's login $host_user@$host_address"
  if is_key_rejected "$1"; then
    if has_fact "$1" restricted; then
      warn "$host_name: $login cannot be checked from this machine, because the host limits where logins come from"
    else
      problems+=("$host_name rejects the key of $login. Add its public key to that user's authorized_keys, or correct \`ssh\` in the program")
    fi
  elif ! has_answered "$1" deckhouse; then
    if has_answered "$1" operator; then warn "$host_name: $login on port $host_port cannot be checked: $(login_failure "$1" deckhouse)"; fi
  elif [ "$host_sudo" != password ] && ! grep -qx root "$work/$1.deckhouse"; then
    problems+=("$host_name: $login cannot use sudo without a password. Allow it, or set ssh.sudoPassword in the program")
  fi
}

# If dhctl and Deckhouse have their own login, the installation can do without the operator's.
check_operator_login() {
  local problem
  if ! has_answered "$1" operator; then
    problem="cannot log in to $host_name ($host_address): $(login_failure "$1" operator)"
    if has_answered "$1" deckhouse; then
      problem="${problem%.}. Scripts do not use the program's \`ssh\`. Set login: { user: '$host_user', port: $host_port, keyFile: ... }"
    else
      problem="${problem%.}. So this host was not checked"
    fi
  elif [ "$1" = 0 ] && [ -z "$asks_password" ] && ! grep -qx root "$work/0.operator"; then
    problem="$host_name: the user of \`login\` cannot use sudo without a password, which scripts need even if the program has a sudoPassword"
  else
    return 0
  fi
  # dhctl checks no host keys.
  if [[ $1 = 0 && -z $uses_connection_file && -n $is_openssh ]] && ! has_unknown_key 0; then problems+=("$problem"); else warn "$problem"; fi
}

check_host_name() {
  local actual problem rename="sudo hostnamectl set-hostname $host_name"
  actual=$(fact "$1" hostname)
  if [[ -z $actual || $actual = "$host_name" ]]; then return; fi
  if [ "$actual" != "${actual,,}" ]; then
    problems+=("the host name of $host_address is $actual, and Deckhouse rejects capital letters. Run there: $rename")
    return
  fi
  problem="the host name of $host_address is $actual, but the program calls it $host_name. Deckhouse names the node after the host."
  problem+=" Rename it in the program, or run there: $rename"
  # Such a worker can join, but the runbooks that remove it will not find its node.
  if [ "$host_role" = worker ]; then warn "$problem"; else problems+=("$problem"); fi
}

check_host_is_unused() {
  if has_fact "$1" remains; then
    problems+=("$host_name has $(fact "$1" remains) from an earlier installation. Reinstall the host or, after Deckhouse, run its /var/lib/bashible/cleanup_static_node.sh")
  fi
  if [ "$host_runtime" = managed ] && has_fact "$1" containerd; then
    problems+=("$host_name has $(fact "$1" containerd), and Deckhouse accepts only its own containerd. Uninstall it")
  fi
}

# check_hosts starts|continues: an installation that continues has already changed its first host.
check_hosts() {
  local i
  for i in "${!hosts[@]}"; do
    read_host "$i"
    check_operator_login "$i"
    if [ -e "$work/$i.deckhouse" ] && [[ $i != 0 || -n $uses_connection_file ]]; then check_deckhouse_login "$i"; fi
    check_host_name "$i"
    if [[ $i != 0 || $1 = starts ]]; then check_host_is_unused "$i"; fi
  done
}
