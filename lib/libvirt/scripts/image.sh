# --- the image

# sha BITS
sha() {
  if command -v "sha$1sum" > /dev/null; then "sha$1sum"; else shasum -a "$1"; fi | cut -d ' ' -f 1
}
fetch() {
  curl --fail --silent --show-error --location --globoff --connect-timeout 30 --speed-time 60 "$@"
}
magic_of() {
  od -A n -t x1 -N 4 < "$1" | tr -d ' \n'
}

# Sets image_digest to the one that the publisher lists. A line of the list is DIGEST, a space, a space or *, and the file name.
read_published_digest() {
  local name=${image_url%%\?*} list digest file
  name=${name:-$image_file} && name=${name##*/}
  list=$(fetch "$checksums_url") || fail "cannot download $checksums_url"
  while read -r digest file; do
    if [[ ${file#\*} = "$name" && $digest =~ ^([0-9a-f]{64}){1,2}$ ]]; then image_digest=$digest && return; fi
  done <<< "$list"
  fail "$checksums_url has no SHA-256 or SHA-512 digest of $name"
}

# Verifies the digest of the download, and sets image to the unpacked qcow2 file.
provide_image() {
  local cache=${XDG_CACHE_HOME:-$HOME/.cache}/kvorum/images found unpack=''
  if [ -n "$checksums_url" ]; then read_published_digest; fi
  image=${image_file/#\~\//$HOME/}
  if [ -z "$image" ]; then
    image=$cache/$image_digest
    if [ ! -e "$image" ]; then
      echo "download $image_url"
      if [ -n "$check" ]; then return; fi
      mkdir -p "$cache"
      fetch --output "$image.part" "$image_url" || fail "cannot download $image_url"
      mv "$image.part" "$image"
    fi
  fi
  if [ ! -f "$image" ]; then fail "the image $image is missing. Run this in the folder of the program, or use --image FILE"; fi
  found=$(sha $((${#image_digest} * 4)) < "$image")
  if [ "$found" != "$image_digest" ]; then
    if [ -z "$image_file" ]; then rm "$image"; fi
    fail "the digest of ${image_file:-$image_url} is $found, but ${checksums_url:-the program} expects $image_digest"
  fi
  case $(magic_of "$image") in
    fd377a58) unpack=xz ;;
    1f8b*) unpack=gzip ;;
    425a68*) unpack=bzip2 ;;
  esac
  if [ -n "$unpack" ]; then
    "$unpack" -d < "$image" > "$work/image"
    image=$work/image
  fi
  if [ "$(magic_of "$image")" != 514649fb ]; then
    fail "${image_file:-$image_url} is not a qcow2 image. Convert it with qemu-img convert -O qcow2"
  fi
}
