# --- what keeps running after its file has left the program

# Lines `NAME=VALUE`: what the kernel had before the program first set a parameter. A line `NAME` says that this is unknown.
readonly SYSTEM_PARAMETERS=/var/lib/kvorum/system-parameters

# parameter_names FILE...
parameter_names() { sed -nE 's/^ *([a-z][^ =*]*) *=.*/\1/p' "$@" 2> /dev/null || true; }

installed_parameter_files() { grep -as '^/etc/sysctl\.d/.*\.conf$' "$INSTALLED"; }

without_saved_parameters() { grep -vxFf <(cut -d = -f 1 "$SYSTEM_PARAMETERS" 2> /dev/null) || true; }

# save_system_parameters FILE: call it before the file is loaded.
save_system_parameters() {
  local name value
  for name in $(parameter_names "$1" | without_saved_parameters); do
    if value=$(sysctl --values "$name" 2> /dev/null); then printf '%s=%s\n' "$name" "$value" >> "$SYSTEM_PARAMETERS"; fi
  done
}

warn_about_parameter() { warn "the kernel parameter $1 has left the program, but keeps its value until the next boot"; }

# Puts back the parameters that no file sets any more.
restore_system_parameters() {
  local names line
  [ -e "$SYSTEM_PARAMETERS" ] && has_changed /etc/sysctl.d/ || return 0
  names=$(parameter_names /etc/sysctl.d/*.conf)
  while IFS= read -r line; do
    if grep -qxF -- "${line%%=*}" <<< "$names"; then
      printf '%s\n' "$line"
    elif [[ $line = *=* ]]; then
      sysctl --quiet --write "$line" >&2 || warn_about_parameter "${line%%=*}"
    fi
  done < "$SYSTEM_PARAMETERS" > "$SYSTEM_PARAMETERS.new"
  mv "$SYSTEM_PARAMETERS.new" "$SYSTEM_PARAMETERS"
}

# A service stops if the program had both its package and a drop-in, and has neither now: keepalived would keep its address. A
# balancer from the image has its config in place of a package. A time service goes on with the system's settings.
retire_services() {
  local name former=()
  while read -r name; do
    [ -e "$name" ] || former+=("${name##*/}")
  done < <(grep '^/etc/kvorum/installer/packages/' "$PENDING")
  for name in haproxy keepalived; do
    if has_changed "/etc/$name/" && [[ " ${paths[*]}" != *" /etc/$name/"* ]]; then former+=("$name"); fi
  done
  for name in "${former[@]}"; do
    if matches "$name.service" "${enabled_units[@]}"; then continue; fi
    if has_changed "/etc/systemd/system/$name\.service\.d/"; then systemctl disable --quiet --now "$name.service"; fi
  done
  for name in chrony systemd-timesyncd; do
    if matches "$name.service" "${enabled_units[@]}" || ! has_changed "/etc/$name/|/etc/systemd/${name#systemd-}\.conf"; then continue; fi
    if systemctl is-active --quiet "$name.service"; then systemctl restart "$name.service"; fi
  done
}

# Call it before the files are replaced.
warn_about_former_modules() {
  local file name
  while read -r file; do
    is_selected "$file" || continue
    while read -r name; do
      matches "$name" "${modules[@]}" ||
        warn "the kernel module $name has left the program, but stays loaded until the next boot. To unload it, run: modprobe --remove $name"
    done < <(grep -s '^\w' "$file")
  done < <(grep -s '^/etc/modules-load\.d/.*\.conf$' "$INSTALLED")
}

# Names the parameters whose former values are unknown. Call it before the files are replaced.
warn_about_former_parameters() {
  local file name saved
  saved=$(parameter_names "$SYSTEM_PARAMETERS")
  while read -r file; do
    is_selected "$file" || continue
    for name in $(parameter_names "$file"); do
      matches "$name" "${parameters[@]}" || grep -qxF -- "$name" <<< "$saved" || warn_about_parameter "$name"
    done
  done < <(installed_parameter_files)
}

# Other software may need a package by now.
warn_about_former_packages() {
  local request name
  while read -r request; do
    name=${request##*/}
    # Without it, a host could reach no registry, so nobody should be told to remove it.
    if [ "$name" = ca-certificates ]; then continue; fi
    if is_selected "$request" && ! matches "$name" "${packages[@]}" && has_package "$name"; then
      warn "the package $name has left the program, but stays installed. If nothing needs it, run: apt-get remove $name"
    fi
  done < <(grep -s '^/etc/kvorum/installer/packages/' "$INSTALLED")
}

warn_about_former_hostname() {
  local file=/etc/hostname
  local original=${originals[$file]-}
  is_selected $file && grep -qsxF $file "$INSTALLED" && ! matches $file "${paths[@]}" && [ -s "$original" ] || return 0
  cmp -s $file "$original" ||
    warn "the host name has left the program, but stays. To restore the former one, run: hostnamectl set-hostname $(< "$original")"
}
