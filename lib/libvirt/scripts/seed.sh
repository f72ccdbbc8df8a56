# --- the seed of cloud-init

# The three programs take the same options.
find_iso_tool() {
  iso_tool=$(type -P xorrisofs genisoimage mkisofs | sed -n 1p || true)
  if [ -z "$iso_tool" ]; then obstacle 'xorrisofs is needed for the cloud-init seed. Install the package xorriso'; fi
}
# build_seed HOST: prints an ISO image. cloud-init finds it by its label.
build_seed() {
  "$iso_tool" -quiet -volid cidata -joliet -rational-rock "$here/$1"/{user-data,meta-data,network-config} 2> "$work/iso.log" ||
    fail "cannot build the seed of $1: $(cat "$work/iso.log")"
}
