// Heuristics for detecting secrets without a schema. A list is narrow where a false match would change a user's file,
// and broad where it would only hide a value.

const COMMON_NAMES = 'password|passwd|(?<!cluster-)token|key-data';

/** The endings of field names that hold a secret, as a regular expression. */
export const SECRET_NAMES =
  `${COMMON_NAMES}|passphrase|bindpw|client_?secret|userkey|dockercfg|serviceaccountjson|` +
  '(?:private|secret|api|license|certificate|secret_?access)_?key';

/** Matches a field name whose value is a secret. */
export const SECRET_KEY = new RegExp(`(?:${SECRET_NAMES})$`, 'i');

/** The names that a script assigns a secret to. `private-key` is not one of them, because there it usually gets a path. */
export const SECRET_VARIABLES = `${COMMON_NAMES}|secret[_-]?(?:access[_-]?)?key|client[_-]?secret|api[_-]?key|\\bauth`;

const SECRET_HINTS =
  'passw|secret|token|credential|private|licen[cs]e|(?:access|api)[_-]?key|accountjson|\\benv\\b|://[^/@]{1,200}@';
const MAY_HOLD_SECRET = new RegExp(`${SECRET_NAMES}|${SECRET_HINTS}`, 'i');

/** Whether a string must not be printed, because it may contain a secret. */
export function mayHoldSecret(text: string): boolean {
  return MAY_HOLD_SECRET.test(text);
}
