// Heuristics for detecting secrets without a schema. A list is narrow where a false match would change a user's file,
// and broad where it would only hide a value.

/** The endings of field names that hold a secret, as a regular expression. */
export const SECRET_NAMES =
  'password|passwd|passphrase|bindpw|(?<!cluster-)token|client[_-]?secret|' +
  '(?:private|secret|api|license|certificate|secret[_-]?access)[_-]?key|userkey|dockercfg|serviceaccountjson|key-data';

/** Matches a field name whose value is a secret. */
export const SECRET_KEY = new RegExp(`(?:${SECRET_NAMES})$`, 'i');

const SECRET_HINTS =
  'passw|secret|token|credential|private|licen[cs]e|access[_-]?key|accountjson|\\benv\\b|://[^/@]{1,200}@';
const MAY_HOLD_SECRET = new RegExp(`${SECRET_NAMES}|${SECRET_HINTS}`, 'i');

/** Whether a string must not be printed, because it may contain a secret. */
export function mayHoldSecret(text: string): boolean {
  return MAY_HOLD_SECRET.test(text);
}
