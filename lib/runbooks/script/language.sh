# --- language

# in_language TEXT: translates it for the locale, or for --lang. Messages from hosts stay in English.
in_language() {
  case $language in
    ru*) in_russian "$1" ;;
    *) printf '%s\n' "$1" ;;
  esac
}
# tell FORMAT VALUE...: prints a translated message.
tell() {
  local format
  format=$(in_language "$1")
  shift
  # shellcheck disable=SC2059 # a value is never a format
  printf "$format\n" "$@"
}
in_russian() {
  case $1 in
    # @russian@
    *) printf '%s\n' "$1" ;;
  esac
}
