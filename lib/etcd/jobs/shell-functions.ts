/**
 * Functions of the scripts in this module. The scripts are the same for every cluster: differences are passed in
 * environment variables, so that the shell never interprets a value of the user.
 *
 * POSIX sh with sed, awk, df, find, sha256sum and curl: the tools of BusyBox and curl. Kubernetes expands `$$` and
 * `$(NAME)` in arguments: neither is used here.
 */

/** `number`. */
export const NUMBER = `# number NAME FILE: a number in an answer of etcd, which writes those of 64 bits as texts.
number() {
  sed -n "s/.*\\"$1\\":\\"\\{0,1\\}\\([0-9][0-9]*\\).*/\\1/p" "$2" | head -n 1
}`;

/** `ask`, and `live` for the member in ENDPOINT. */
export const ASK = `# ask URL PATH BODY FILE SECONDS: the answer of a member.
ask() {
  curl --globoff --silent --show-error --max-time "$5" --cacert "$PKI/ca.crt" --cert "$PKI/healthcheck-client.crt" \\
    --key "$PKI/healthcheck-client.key" --data "$3" --output "$4" "$1$2"
}
# live PATH BODY FILE: asks the member in ENDPOINT, and ends when it does not answer.
live() {
  ask "$ENDPOINT" "$1" "$2" "$3" 60 || fail "$ENDPOINT does not answer"
}`;

/**
 * A whole script, which ends at the first command that fails.
 *
 * @param program The name at the beginning of its messages.
 * @param functions The functions that it needs besides `fail`.
 * @param lines The script itself.
 */
export function shellScript(program: string, functions: readonly string[], lines: string): string {
  const fail = `fail() {
  echo "${program}: $*" >&2
  exit 1
}`;
  return ['set -eu', 'umask 077', fail, ...functions, lines, ''].join('\n');
}
