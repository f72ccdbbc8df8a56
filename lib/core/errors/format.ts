import { HIDDEN, hideSecretsIn, isKnownSecret } from '../secrets/misplaced-secret';
import { SecretValue } from '../secrets/secret-value';
import { toPrintable } from './printable';
import { typeName } from './type-name';

export { reasonOf, typeName } from './type-name';

const LONGEST = 80;

/** Formats a given value for an error: short, on one line, and never a secret. */
export function show(value: unknown): string {
  if (typeof value !== 'string') return abbreviate(value);
  return isKnownSecret(value) ? HIDDEN : abbreviate(hideSecretsIn(value));
}

function abbreviate(value: unknown): string {
  if (value === undefined) return 'nothing';
  if (SecretValue.isSecretValue(value)) return value.placeholder;
  if (typeof value === 'function') return 'a function';
  if (typeof value === 'object' && value !== null) return typeName(value);
  const plain =
    typeof value === 'string'
      ? toPrintable(JSON.stringify(value))
      : typeof value === 'symbol'
        ? toPrintable(value.toString())
        : `${value as number}`;
  return plain.length > LONGEST ? `${plain.slice(0, LONGEST)}… (${plain.length} characters)` : plain;
}

/** The path of a property of an object: `spec.cri.type`, `metadata.labels."example.com/role"`. */
export function propertyPath(at: string, key: string): string {
  const step = /^[A-Za-z_][A-Za-z0-9_-]{0,62}$/.test(key) ? key : abbreviate(key);
  return at === '' ? step : `${at}.${step}`;
}

/**
 * The candidate that is at most two typos away, if there is one. A difference in a digit or in a one-letter part is not
 * a typo: it means another version or another zone.
 */
export function findClosest(word: string, candidates: readonly string[]): string | undefined {
  if (word.length > LONGEST) return undefined;
  let best: string | undefined;
  let bestDistance = 3;
  for (const candidate of candidates) {
    if (isAnother(word, candidate)) continue;
    const same = candidate.toLowerCase() === word.toLowerCase();
    const d = same ? 0 : editDistance(word, candidate);
    // Two typos turn a short word into a different word.
    if (d < bestDistance && (d < 2 ? d < candidate.length / 2 : candidate.length > 6)) {
      best = candidate;
      bestDistance = d;
    }
  }
  return best;
}

function isAnother(word: string, candidate: string): boolean {
  if (word.replace(/\D/g, '') !== candidate.replace(/\D/g, '')) return true;
  const [given = [], known = []] = [word, candidate].map((text) => text.toLowerCase().split(/[-_.]/));
  if (given.length !== known.length) return false;
  const other = given.findIndex((part, i) => part !== known[i]);
  return given.length > 1 && given[other]?.length === 1 && known[other]?.length === 1;
}

/** The number of typos between two words: extra, missing or wrong letters, and swapped pairs. */
function editDistance(a: string, b: string): number {
  let before: number[] = [];
  let previous = Array.from({ length: b.length + 1 }, (_, i) => i);
  for (let i = 1; i <= a.length; i++) {
    const current = [i];
    for (let j = 1; j <= b.length; j++) {
      const substitution = (previous[j - 1] ?? 0) + (a[i - 1] === b[j - 1] ? 0 : 1);
      const isSwapped = i > 1 && j > 1 && a[i - 1] === b[j - 2] && a[i - 2] === b[j - 1];
      const swap = isSwapped ? (before[j - 2] ?? 0) + 1 : Infinity;
      current.push(Math.min((previous[j] ?? 0) + 1, (current[j - 1] ?? 0) + 1, substitution, swap));
    }
    [before, previous] = [previous, current];
  }
  return previous[b.length] ?? 0;
}

/** `1 error`, `2 errors`. */
export function counted(count: number, noun: string): string {
  return `${count} ${noun}${count === 1 ? '' : 's'}`;
}
