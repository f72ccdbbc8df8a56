# --- changes that would lock this script out

# key_fingerprints FILE
key_fingerprints() { { ssh-keygen -lf "$1" 2> /dev/null || true; } | cut -d ' ' -f 2; }

# accepted_key HOST OPTION...: the fingerprint of the key with which a new connection logs in. With a jump host, that is the last one.
accepted_key() {
  local log in_time=(timeout "$(answer_limit 60)")
  log=$(run_ssh "${address[$1]}" true -v -o StrictHostKeyChecking=yes -o ControlPath=none -o FingerprintHash=sha256 "${@:2}" 2>&1 < /dev/null) || return 0
  sed -nE 's/.*Server accepts key: .* (SHA256:[A-Za-z0-9+/]+).*/\1/p' <<< "$log" | tail -n 1
}

# keeps_login_key HOST NOW AFTERWARDS: the lists have the fingerprints of the login's authorized keys.
keeps_login_key() {
  local option key is_known=false
  # The agent may offer the old key first, although login.keyFile names the new one.
  for option in '' IdentitiesOnly=yes IdentityAgent=none; do
    key=$(accepted_key "$1" ${option:+-o "$option"})
    [ -n "$key" ] || continue
    if [[ $3 = *"$key"* || $2 != *"$key"* ]]; then return 0; fi
    is_known=true
  done
  ! $is_known || return 1
  # A command other than OpenSSH does not tell its key.
  find_login "${address[$1]}"
  key=$(key_fingerprints "$login_key")
  if [[ -n $key && $2 = *"$key"* ]]; then [[ $3 = *"$key"* ]]; else grep -qxF "$2" <<< "$3"; fi
}

# diff_host HOST OPTION...: runs the installer's `diff`. Each lock-out is a line `problem: TEXT` on standard error.
diff_host() {
  local now afterwards code=0 notes=$work/$1.notes
  run_installer "$1" diff "${@:2}" 2> "$notes" || code=$?
  [ -s "$notes" ] || return "$code"
  cat "$notes" >&2
  [ "$code" = 0 ] && grep -q '^login key now: ' "$notes" || return "$code"
  now=$(sed -n 's/^login key now: //p' "$notes" | key_fingerprints -)
  afterwards=$(sed -n 's/^login key afterwards: //p' "$notes" | key_fingerprints -)
  keeps_login_key "$1" "$now" "$afterwards" ||
    echo 'problem: the login in use would lose its SSH key. Take two steps: 1. List both the old and the new key, and apply.' \
      '2. Name the new key in login.keyFile or KVORUM_SSH, remove the old one from the program, and apply again' >&2
}

# lock_outs FUNCTION HOST: those that a call of diff_host has found.
lock_outs() { sed -n 's/^problem: //p' "$work/$2.$1"; }

# add_lock_outs FUNCTION HOST
add_lock_outs() {
  local line
  while read -r line; do problems+=("$2: $line"); done < <(lock_outs "$@")
}

compare_access() { diff_host "$1" '--only=/etc/'{passwd,group,sudoers\*} '--only=/var/lib/kvorum/ssh-keys/*'; }

# check_new_logins HOST...: on a new host, the program's rules may replace or override those that the login has.
check_new_logins() {
  local host
  in_parallel compare_access "$@"
  for host; do
    succeeded compare_access "$host" || problems+=("$host: cannot compare its users: $(last_line compare_access "$host")")
    add_lock_outs compare_access "$host"
  done
}
