# The new zones are set
is_set_zones() {
  zones=''
  # @migrated@
  if [ -z "$zones" ]; then zones=$(@of_masters@); fi
  if [ -z "$zones" ]; then zones=$(@of_cluster@); fi
  for zone in @zones@; do
    case $zones in *"\"$zone\""*) ;; *) echo "no: $zone is not among them" && return ;; esac
  done
  echo yes
}
