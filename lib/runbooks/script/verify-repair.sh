# verify_repair: repeats the check of status.sh that has advised this run. Fails with 4 if its finding remains, and with 5 if that is unknown.
verify_repair() {
  [ -z "$fixes" ] || "$BASH" "$(dirname "$0")/status.sh" --lang "$language" --verify "$fixes" || return $(($? == 4 ? 4 : 5))
}
