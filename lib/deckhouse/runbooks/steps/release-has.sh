# release_has VERSION FIRST...: whether a Deckhouse version such as v1.77.3 has a feature that came with the releases FIRST.
release_has() {
  [[ $1 =~ ^v1\.([0-9]+)\.([0-9]+) ]] || return 1
  local minor=${BASH_REMATCH[1]} patch=${BASH_REMATCH[2]} first first_minor first_patch
  for first in "${@:2}"; do
    IFS=. read -r _ first_minor first_patch <<< "$first"
    if [ "$minor" -eq "$first_minor" ] && [ "$patch" -ge "${first_patch:-0}" ]; then return 0; fi
  done
  [ "$minor" -gt "$first_minor" ]
}
