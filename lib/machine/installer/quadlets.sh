# --- the units that podman generates from root's quadlets. They cannot be enabled.

is_quadlet() { [[ $1 =~ ^/etc/containers/systemd/[^/]*[^/@]\.(container|volume|network|kube|image|build|pod)$ ]]; }

has_quadlet_generator() {
  local folder
  for folder in /usr/lib /usr/local/lib /etc; do [ ! -e "$folder/systemd/system-generators/podman-system-generator" ] || return 0; done
  return 1
}

# quadlet_unit FILE
quadlet_unit() {
  local file=${1##*/} name
  name=$(sed -n 's/^ServiceName=//p' "$1" | tail -n 1)
  case $file in
    *.container | *.kube) echo "${name:-${file%.*}}.service" ;;
    *) echo "${name:-${file%.*}-${file##*.}}.service" ;;
  esac
}

# starts_at_boot FILE: otherwise another unit has to start it.
starts_at_boot() { grep -qE '^(Wanted|Required|Upheld)By=.' "$1"; }

stop_if_active() { ! systemctl is-active --quiet "$1" || systemctl stop "$1"; }

# Prints lines `FILE UNIT` for the program's quadlets that systemd can start.
list_quadlets() {
  local file unit
  has_quadlet_generator || return 0
  for file in "${paths[@]}"; do
    if ! is_quadlet "$file" || [ ! -f "$file" ]; then continue; fi
    unit=$(quadlet_unit "$file")
    if matches "$unit" "${disabled_units[@]}" || [ "/etc/systemd/system/$unit" -ef /dev/null ]; then continue; fi
    matches "unit $unit" "${skip[@]}" || echo "$file $unit"
  done
}

warn_about_missing_podman() {
  local file
  ! has_quadlet_generator || return 0
  if [ "$mode" = diff ] && matches podman "${packages[@]}" && ! has_package podman; then return; fi
  for file in "${paths[@]}"; do
    if is_quadlet "$file" && is_selected "$file"; then warn "$file does not start without podman 4.4 or later. Add podman to \`packages\`"; fi
  done
}

list_stopped_quadlets() {
  local file unit
  while read -r file unit; do
    if is_selected "unit $unit" && starts_at_boot "$file" && ! is_running "$unit"; then entry=$file print_item "unit $unit"; fi
  done < <(list_quadlets)
}

# Stops the units that a changed quadlet has renamed, or no longer starts. A unit that needs one starts it again.
stop_former_quadlets() {
  local file unit former
  while read -r file unit; do
    if ! has_changed "$file\$" || [ ! -f "$REPLACED$file" ]; then continue; fi
    former=$(quadlet_unit "$REPLACED$file")
    if [ "$former" != "$unit" ] || { starts_at_boot "$REPLACED$file" && ! starts_at_boot "$file"; }; then stop_if_active "$former"; fi
  done < <(list_quadlets)
}

start_quadlets() {
  local file unit
  while read -r file unit; do
    if has_changed "$file|/etc/systemd/system/$unit"; then
      if starts_at_boot "$file" || systemctl is-active --quiet "$unit"; then start_unit restart "$unit"; fi
    elif is_selected "unit $unit" && starts_at_boot "$file"; then
      start_unit start "$unit"
    fi
  done < <(list_quadlets)
}
