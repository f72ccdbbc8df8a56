// The names that secrets go by. A list is narrow where a false match would change a user's file, and broad where it
// would only hide a value.

/** The endings of the names of fields, variables and flags that hold a secret, as a regular expression. */
export const SECRET_NAMES = [
  'password(?:[_-]?(?:hash|encoded))?|passwd|passphrase|(?:_|key|peer|require)pass|bindpw|token_secret',
  '(?<!cluster-)token|key-data|dockercfg|dockerconfigjson|serviceaccountjson|kubeconfigdata(?:base64)?',
  '(?:client|credential|app|api|jwt|cookie|session|shared|signing|hmac)[_-]?secret|registry[_-]?auth|userkey',
  '(?:private(?:ssh)?|secret|api|auth|license|certificate|encryption|secret[_-]?access)[_-]?key',
].join('|');

const SECRET_KEY = new RegExp(`(?:${SECRET_NAMES})$`, 'i');
// Helm charts and operators name the key of a Secret this way.
const NAMES_A_KEY = /^existing|(?:password|token|ur[il])Secret_?Key$/i;

/** Whether the value of a field with this name is a secret. */
export function isSecretKey(key: string): boolean {
  return SECRET_KEY.test(key) && !NAMES_A_KEY.test(key);
}

/** Words after which a line is not shown, as a regular expression that `sed -E` accepts, too. */
export const SECRET_WORDS = 'pass|secret|token|bearer|bindpw|dockercfg|key-data|api-?key|stats +auth';

// The lookbehind keeps the search from starting again at each letter of a short word.
const BASE64_RUN = '(?<![a-z\\d+/])[a-z\\d+/]{16}';

/** Matches every string that contains a secret, the name of one, or a reference to one. It only saves time. */
export const SECRET_HINT = new RegExp(
  `${SECRET_WORDS}|key|auth|bgp|accountjson|config(?:data|json)|@|hook|telegram|curl|gh[a-z]_|glpat|xox|${BASE64_RUN}`,
  'i',
);

const SECRET_HINTS =
  'passw|bgp_?peers|secret|token|credential|private|licen[cs]e|(?:access|api)[_-]?key|accountjson|\\benv\\b|://[^/@]{1,200}@';
const MAY_HOLD_SECRET = new RegExp(`${SECRET_NAMES}|${SECRET_HINTS}`, 'i');

/** Whether a string must not be printed, because it may contain a secret. */
export function mayHoldSecret(text: string): boolean {
  return MAY_HOLD_SECRET.test(text);
}
