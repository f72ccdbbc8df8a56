# shellcheck shell=bash disable=SC2034,SC2317 # the installer uses the variables and the mocks
# Mocks and actions for the functions of an installer, of any release. The records are in the current folder.

getent() {
  case $* in
    *group) echo "sudo:x:27:$members" ;;
    # Where the program's users are recorded, both have a password. So only the record tells whom the program has put into sudo.
    'shadow admin') if [ -d var/lib/kvorum/users ]; then echo admin:hash; else echo 'admin:*'; fi ;;
    'shadow guest') echo guest:hash ;;
    'passwd '*) echo "$2:x:1000:1000::/nonexistent:$login_shell" ;;
  esac
}
id() { if [ $# = 1 ]; then command id "$1"; else echo "$2"; fi; }
gpasswd() { echo "gpasswd $*" >> commands; }
usermod() { echo "usermod $*" >> commands; }
sysctl() { if [ "$1" = --values ]; then echo 60; else echo "sysctl $*" >> commands; fi; }
runuser() { :; }
has_function() { declare -F "$1" > /dev/null; }

begin() {
  parse_arguments "$1"
  if has_function read_state; then read_state; elif has_function read_origins; then read_origins; fi
}

deliver() {
  members=guest login_shell=/bin/sh
  begin install
  set_up_host
  # The records have absolute paths. These fit any folder.
  for name in created replaced; do put_text "/proc/self/cwd/$name" 644 "$(id -u)" "$(id -g)" delivered; done
  if has_function save_system_parameters; then save_system_parameters <(echo vm.swappiness=1); fi
  record_installed_files
  rm -f "$PENDING" commands
}

# retire diff|install: for a program without users, files and kernel parameters.
retire() {
  members=admin,guest login_shell=/bin/bash login=ops
  begin "$1"
  retire_users_except
  retire_old_files
  if [ "$1" = install ]; then
    has_changed() { :; }
    parameter_names() { :; }
    restore_system_parameters
  fi
}
