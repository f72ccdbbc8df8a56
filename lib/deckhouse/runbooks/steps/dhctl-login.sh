# Reads how ssh would log in to $target. Sets user, port, keys (the files that exist), and login: the flags of dhctl for user and bastion.
ssh_login() {
  # With -G, ssh only says how it would log in.
  user=USER port=22 keys=() bastion=''
  read -ra own_ssh <<< "${KVORUM_SSH:-ssh}"
  if [ "${own_ssh[0]}" = ssh ] && [ -n "$target" ]; then
    while read -r option value; do
      case $option in
        user) user=$value ;;
        port) port=$value ;;
        identityfile) if [ -f "${value/#\~/$HOME}" ]; then keys+=("${value/#\~/$HOME}"); fi ;;
        proxyjump) bastion=${value//[][]/} ;;
      esac
    done <<< "$("${own_ssh[@]}" -T -G "$target" || true)"
  fi
  login=("--ssh-user=$user")
  if [ "$port" != 22 ]; then login+=("--ssh-port=$port"); fi
  if [[ $bastion =~ ^(([^@,]+)@)?([^@:,]+)(:([0-9]+))?$ ]]; then
    login+=("--ssh-bastion-host=${BASH_REMATCH[3]}" "--ssh-bastion-port=${BASH_REMATCH[5]:-22}" "--ssh-bastion-user=${BASH_REMATCH[2]:-$user}")
  fi
}
