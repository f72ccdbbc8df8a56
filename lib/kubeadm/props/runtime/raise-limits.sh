#!/bin/bash
# Runs before each start of the container runtime, whose unit is the argument. The system's limits are too low for a node's Pods.
# Only the host knows what its kernel and the packaged unit set, so a static file could lower a higher value.
set -u

# raise_parameter NAME MINIMUM: a value in /etc/sysctl.d is the operator's choice. In a container the kernel's are read-only.
raise_parameter() {
  local file=/proc/sys/${1//./\/}
  grep -qsE "^\s*-?$1\s*=" /etc/sysctl.d/*.conf || (($(< "$file") >= $2)) || echo "$2" > "$file"
}

# raise_open_files UNIT: containers inherit the limit. With this name, every other drop-in takes precedence.
raise_open_files() {
  local drop_in=/run/systemd/system/$1.d/00-kvorum-limits.conf wanted=@open_files@ soft hard
  [ ! -e "$drop_in" ] || return 0
  soft=$(systemctl show --property LimitNOFILESoft --value "$1") && hard=$(systemctl show --property LimitNOFILE --value "$1") || return
  [[ $soft != infinity && $soft -lt $wanted ]] || return 0
  [[ $hard = infinity || $hard -gt $wanted ]] || hard=$wanted
  mkdir -p "${drop_in%/*}"
  printf '%s\n' '[Service]' "LimitNOFILE=@open_files@:$hard" > "$drop_in"
  systemctl daemon-reload
}

raise_parameter fs.inotify.max_user_instances 8192
raise_parameter fs.inotify.max_user_watches 524288
raise_open_files "$1"
