# --- volumes

# volumes_of HOST: the names of the volumes that the program gives it.
volumes_of() {
  local disk
  for disk in ${disks[$1]}; do echo "$prefix-$1-${disk%:*}.qcow2"; done
  if [ "$setup" = ignition ]; then echo "$prefix-$1.ign"; else echo "$prefix-$1.iso"; fi
}
# pool_volumes HYPERVISOR
pool_volumes() {
  on "$1" vol-list "$pool" | awk '{ print $1 }'
}
# capacity HYPERVISOR VOLUME: in bytes.
capacity() {
  on "$1" vol-info --pool "$pool" --bytes "$2" | awk '$1 == "Capacity:" { print $2 }'
}
# download HYPERVISOR VOLUME
download() {
  on "$1" vol-download --pool "$pool" "$2" /dev/stdout
}
# upload HYPERVISOR VOLUME: a new volume with the bytes of standard input. libvirt creates it with mode 0600.
upload() {
  on "$1" vol-create-as "$pool" "$2" 0 --format raw < /dev/null
  on "$1" vol-upload --pool "$pool" "$2" /dev/stdin
}
# copy_volume FROM TO VOLUME: the copy is read back, because the original is deleted afterwards.
copy_volume() {
  local sent stored
  sent=$({ download "$1" "$3" | tee /dev/fd/4 | upload "$2" "$3" >&2; } 4>&1 | sha 256)
  stored=$(download "$2" "$3" | sha 256)
  if [ "$sent" != "$stored" ]; then fail "the copy of $3 on $2 differs from the original on $1"; fi
}

# size_disks HOST: creates the disks that are missing, and grows those that are too small. The machine is off.
size_disks() {
  local at=${home[$1]} present disk volume bytes found allocation
  # libvirt notices the format of an uploaded volume only when it reads the pool again.
  on "$at" pool-refresh "$pool"
  present=$(pool_volumes "$at")
  for disk in ${disks[$1]}; do
    volume=$prefix-$1-${disk%:*}.qcow2 bytes=$((${disk#*:} << 30)) allocation=(--allocation 0)
    if has "$volume" "$present"; then
      found=$(capacity "$at" "$volume")
      if [ "$found" -lt "$bytes" ]; then on "$at" vol-resize --pool "$pool" "$volume" "$bytes"; fi
    else
      # Preallocate, so that etcd neither waits for an allocation nor loses its space to another volume.
      if [ "${disk%:*}" = etcd ]; then allocation=(--allocation "$bytes" --prealloc-metadata); fi
      on "$at" vol-create-as "$pool" "$volume" "$bytes" --format qcow2 "${allocation[@]}"
    fi
  done
}

# config_of HOST: "erased" or "present". A machine that boots with cloud-init has no Ignition config.
config_of() {
  local rest
  if ! has "$pool_path/$prefix-$1.ign" "$(files_of "$1" "${home[$1]}")"; then echo erased && return; fi
  rest=$(download "${home[$1]}" "$prefix-$1.ign" | tr -d ' ')
  if [[ $rest =~ ^\{\"ignition\":\{\"version\":\"[^\"]*\"\}\}$ ]]; then echo erased; else echo present; fi
}
# erase_config HOST: overwrites it in place. QEMU does not start without the file, although only the first boot reads it.
erase_config() {
  local bytes
  bytes=$(download "${home[$1]}" "$prefix-$1.ign" | wc -c)
  printf '%-*s' "$((bytes))" "$empty_config" | on "${home[$1]}" vol-upload --pool "$pool" "$prefix-$1.ign" /dev/stdin
}
