# Reads how ssh would log in to $target. Sets user, port, keys (the files that exist), and login: the flags of dhctl for user and bastion.
ssh_login() {
  # With -G, ssh only says how it would log in.
  user=USER port=22 keys=() bastion=''
  read -ra ssh_words <<< "${KVORUM_SSH:-ssh}"
  # A script also knows the program's login.
  if [ -n "${logins-}" ]; then login_name=$target find_login "$target" && bastion=$jump_host; fi
  if [[ -n ${is_openssh-} || ${ssh_words[0]} = ssh ]] && [ -n "$target" ]; then
    while read -r option value; do
      case $option in
        user) user=$value ;;
        port) port=$value ;;
        identityfile) if [ -f "${value/#\~/$HOME}" ]; then keys+=("${value/#\~/$HOME}"); fi ;;
        proxyjump) bastion=${value//[][]/} ;;
      esac
    done <<< "$("${ssh_words[@]}" -T -G "$target" || true)"
  fi
  login=("--ssh-user=$user")
  if [ "$port" != 22 ]; then login+=("--ssh-port=$port"); fi
  if [[ $bastion =~ ^(([^@,]+)@)?([^@:,]+)(:([0-9]+))?$ ]]; then
    login+=("--ssh-bastion-host=${BASH_REMATCH[3]}" "--ssh-bastion-port=${BASH_REMATCH[5]:-22}" "--ssh-bastion-user=${BASH_REMATCH[2]:-$user}")
  fi
}
