# shellcheck shell=bash
# Both users have a password and are in the group sudo, so only the host's record tells whom the program has put there.
getent() { echo "$2:password:27:admin,guest"; }
gpasswd() { echo "$*" >> gpasswd.log; }
runuser() { :; }
parse_arguments install
read_origins

# The records have absolute paths. These fit any folder.
deliver() {
  for name in created replaced; do put_text "/proc/self/cwd/$name" 644 "$(id -u)" "$(id -g)" delivered; done
  record_user admin sudo
  record_user guest
  record_installed_files
  rm "$PENDING"
}

retire() { SUDO_USER=ops retire_users_except && retire_old_files; }
