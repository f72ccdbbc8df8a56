# --- the image

sha256() {
  if command -v sha256sum > /dev/null; then sha256sum; else shasum -a 256; fi | cut -c 1-64
}
magic_of() {
  od -A n -t x1 -N 4 < "$1" | tr -d ' \n'
}

# Sets image to a qcow2 file that comes from one with the right digest.
provide_image() {
  local cache=${XDG_CACHE_HOME:-$HOME/.cache}/kvorum/images found unpack=''
  image=${image_file/#\~\//$HOME/}
  if [ -z "$image" ]; then
    image=$cache/$image_sha256
    if [ ! -e "$image" ]; then
      echo "download $image_url"
      if [ -n "$check" ]; then return; fi
      mkdir -p "$cache"
      curl --fail --silent --show-error --location --globoff --connect-timeout 30 --speed-time 60 \
        --output "$image.part" "$image_url" || fail "cannot download $image_url"
      mv "$image.part" "$image"
    fi
  fi
  if [ ! -f "$image" ]; then fail "the image $image is missing. Run this in the folder of the program, or use --image FILE"; fi
  found=$(sha256 < "$image")
  if [ "$found" != "$image_sha256" ]; then
    if [ -z "$image_file" ]; then rm "$image"; fi
    fail "the digest of ${image_file:-$image_url} is $found, but the program expects $image_sha256"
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
