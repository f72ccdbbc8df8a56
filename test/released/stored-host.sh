# shellcheck shell=bash
# Both users have a password and are in the group sudo, so only the host's record tells whom the program has put there.
members=admin,guest
getent() { if [ "${*: -1}" = group ]; then echo "sudo:x:27:$members"; else echo "$2:password:27:$members"; fi; }
gpasswd() { echo "$*" >> gpasswd.log; }
runuser() { :; }
parse_arguments install
if declare -F read_state > /dev/null; then read_state; else read_origins; fi

# The records have absolute paths. These fit any folder.
deliver() {
  for name in created replaced; do put_text "/proc/self/cwd/$name" 644 "$(id -u)" "$(id -g)" delivered; done
  if declare -F record_grants > /dev/null; then
    members=guest record_grants admin '' sudo && record_grants guest ''
  else
    record_user admin sudo && record_user guest
  fi
  record_installed_files
  rm "$PENDING"
}

retire() { SUDO_USER=ops retire_users_except && retire_old_files; }
