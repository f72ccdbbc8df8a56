# --- image archives

# A file for each archive that was loaded: its size and time, and then the names of its images in containerd.
readonly LOADED=/var/lib/kvorum/loaded-archives
# The images that this installer has pinned. The kubelet's garbage collection skips pinned images.
readonly PINNED=/var/lib/kvorum/pinned-images PIN_LABEL=io.cri-containerd.pinned
# By the unit that loads them at the first boot. The paths have no spaces.
declare -A archives=() image_stores=()
# By unit: the archives whose images are loaded, but not pinned. Each has a space on both sides.
declare -A unpinned_archives=()

# add_archives UNIT STORE PATH...
add_archives() { image_stores[$1]=$2 archives[$1]=${*:3}; }

archive_record() { echo "$LOADED/$(sha256sum <<< "$1 ${image_stores[$1]} $2" | cut -c 1-32)"; }

archive_stamp() { stat --dereference --format '%s %.9Y' "$1"; }

# new_archives UNIT: the archives that are new or have changed. One that was deleted after it was loaded is not needed again.
new_archives() {
  local archive record
  for archive in ${archives[$1]:-}; do
    record=$(archive_record "$1" "$archive")
    if [ ! -e "$record" ] || { [ -e "$archive" ] && [ "$(head -n 1 "$record")" != "$(archive_stamp "$archive")" ]; }; then echo "$archive"; fi
  done
}

ctr_images() { ctr --namespace k8s.io images "$@"; }

# import_and_pin ARCHIVE: prints the names of its images.
import_and_pin() {
  local options=() names name
  # containerd 2 prints whole names only with this option, which 1.6 does not have.
  [[ $(ctr_images import --help) != *--local* ]] || options=(--local)
  names=$(ctr_images import "${options[@]}" "$1" | awk '$1 == "unpacking" { print $2 }') || return
  for name in $names; do
    echo "$name" | tee -a "$PINNED" && ctr_images label "$name" "$PIN_LABEL=pinned" > /dev/null || return
  done
}

# load_archives UNIT
load_archives() {
  local store=${image_stores[$1]} archive record stamp names
  mkdir -p "$LOADED"
  for archive in $(new_archives "$1"); do
    record=$(archive_record "$1" "$archive") stamp=deleted names=
    if [ -e "$archive" ]; then
      echo "loading $archive"
      stamp=$(archive_stamp "$archive")
      [ "$store" = podman ] || systemctl start "$store.service"
      case $store in
        containerd) names=$(import_and_pin "$archive") ;;
        *) "$store" load --quiet --input "$archive" > /dev/null ;;
      esac || fail "cannot load the image archive $archive"
    elif [[ ${unpinned_archives[$1]-} = *" $archive "* ]]; then
      warn "the image archive $archive is gone, so its images cannot be pinned"
    else
      fail "the image archive $archive does not exist: copy it to the host, or remove it from the program"
    fi
    printf '%s\n' "$stamp" "$names" > "$record.new"
    mv "$record.new" "$record"
  done
  # The unit has nothing left to do.
  echo installer > "/var/lib/${1%.service}.done"
}

# Lets the kubelet delete the images that are in none of the program's archives any more.
unpin_old_images() {
  local unit archive record name records=() old existing
  [ -d "$LOADED" ] && is_selected "$PINNED" || return 0
  for unit in "${!archives[@]}"; do
    for archive in ${archives[$unit]}; do records+=("$(archive_record "$unit" "$archive")"); done
  done
  old=$(grep -svxFf <(cat "${records[@]}" 2> /dev/null) "$PINNED" | sort -u) || true
  if [ "$mode" = diff ]; then [ -z "$old" ] || print_item "$PINNED" && return; fi
  # The records go first, so that an archive that returns after an interruption is pinned again.
  for record in "$LOADED"/*; do matches "$record" "${records[@]}" || rm -f "$record"; done
  [ -n "$old" ] || return 0
  existing=$(ctr_images list --quiet)
  for name in $old; do
    if grep -qxF -- "$name" <<< "$existing"; then ctr_images label "$name" "$PIN_LABEL=" > /dev/null; fi
  done
  grep -vxF -- "$old" "$PINNED" > "$PINNED.new" || [ $? = 1 ]
  mv "$PINNED.new" "$PINNED"
}
