# Reads how ssh would log in to $target. Sets user, port, keys (the files that exist), and login: the flags of dhctl for user and bastion.
ssh_login() {
  # With -G, ssh prints its configuration and does not connect.
  user=USER port=22 keys=() bastion='' proxy_command=''
  read -ra ssh_words <<< "${KVORUM_SSH:-ssh}"
  # `logins` is set in scripts, but not if these lines are pasted from a document.
  if [ -n "${logins-}" ]; then login_name=$target find_login "$target" && bastion=$jump_host; fi
  if [[ -n ${is_openssh-} || ${ssh_words[0]} = ssh ]] && [ -n "$target" ]; then
    while read -r option value; do
      case $option in
        user) user=$value ;;
        port) port=$value ;;
        identityfile) if [ -f "${value/#\~/$HOME}" ]; then keys+=("${value/#\~/$HOME}"); fi ;;
        proxyjump) bastion=${value//[][]/} ;;
        proxycommand) if [ -z "$bastion" ]; then proxy_command=$value; fi ;;
      esac
    done <<< "$("${ssh_words[@]}" -T -G "$target" || true)"
  fi
  login=("--ssh-user=$user")
  if [ "$port" != 22 ]; then login+=("--ssh-port=$port"); fi
  if [[ $bastion =~ ^(([^@,]+)@)?([^@:,]+)(:([0-9]+))?$ ]]; then
    jump_user=${BASH_REMATCH[2]} jump_address=${BASH_REMATCH[3]} jump_port=${BASH_REMATCH[5]}
    # The jump host may be an alias in the SSH configuration, which dhctl does not have.
    while read -r option value; do
      case $option in
        hostname) jump_address=$value ;;
        user) jump_user=${jump_user:-$value} ;;
        port) jump_port=${jump_port:-$value} ;;
        identityfile) if [[ -f ${value/#\~/$HOME} && " ${keys[*]} " != *" ${value/#\~/$HOME} "* ]]; then keys+=("${value/#\~/$HOME}"); fi ;;
      esac
    done <<< "$("${ssh_words[0]}" -T -G "$jump_address" || true)"
    login+=("--ssh-bastion-host=$jump_address" "--ssh-bastion-port=${jump_port:-22}" "--ssh-bastion-user=${jump_user:-$user}")
  fi
}
