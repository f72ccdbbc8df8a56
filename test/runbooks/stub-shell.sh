# bash reads this file through BASH_ENV before it runs a script under test, or one of its stubs.

# A fake clock: only `sleep` advances SECONDS, so a deadline is a number of attempts on every machine. Once unset, SECONDS is an
# ordinary variable. Fractions are rounded up.
unset SECONDS
SECONDS=0
sleep() {
  case $1 in
    # The script waits for a process of its own, which has no deadline.
    0.0*) ;;
    *.*) SECONDS=$((SECONDS + ${1%.*} + 1)) ;;
    *) SECONDS=$((SECONDS + $1)) ;;
  esac
  # Lets the awaited process run.
  command sleep 0.005
}

# unknown_command ARGUMENT...: ends a stub. The record fails the test even if the script ignores the exit code.
unknown_command() {
  echo "${0##*/} $*" >> "$UNKNOWN_COMMANDS"
  echo "${0##*/}: the stub does not know this command: $*" >&2
  exit 127
}
