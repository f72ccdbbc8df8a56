# shellcheck shell=sh
# The scripts of this module are the same for every cluster. Differences are passed in environment variables, so that the shell never
# interprets a user's value. They need only POSIX sh, the tools of BusyBox, and curl. Kubernetes expands `$$` and `$(NAME)` in
# arguments, so the scripts use neither.

fail() {
  echo "@program@: $*" >&2
  exit 1
}

# number NAME FILE: a number in an answer of etcd, which writes those of 64 bits as texts.
number() {
  sed -n "s/.*\"$1\":\"\{0,1\}\([0-9][0-9]*\).*/\1/p" "$2" | head -n 1
}

# ask URL PATH BODY FILE SECONDS: the answer of a member.
ask() {
  curl --globoff --silent --show-error --max-time "$5" --cacert "$PKI/ca.crt" --cert "$PKI/healthcheck-client.crt" \
    --key "$PKI/healthcheck-client.key" --data "$3" --output "$4" "$1$2"
}

# live PATH BODY FILE: asks the member in ENDPOINT, and ends when it does not answer.
live() {
  ask "$ENDPOINT" "$1" "$2" "$3" 60 || fail "$ENDPOINT does not answer"
}
