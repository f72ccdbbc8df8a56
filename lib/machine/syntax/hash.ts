import { byteLength } from './runes';
import { type IgnitionSpec, isSince } from '../schema/versions';

interface HashFunction {
  readonly name: string;
  readonly since: IgnitionSpec;
  /** The length of the sum, in hex digits. */
  readonly digits: number;
}

const FUNCTIONS: readonly HashFunction[] = [
  { name: 'sha512', since: '3.0.0', digits: 128 },
  { name: 'sha256', since: '3.1.0', digits: 64 },
];

/**
 * Returns Ignition's error message for an invalid verification hash, `FUNCTION-SUM`. Ignition checks that the sum is
 * hex only when it fetches the contents.
 */
export function hashProblem(hash: string, spec: IgnitionSpec): string | undefined {
  const dash = hash.indexOf('-');
  if (dash < 0) return 'malformed hash specifier';
  const known = FUNCTIONS.find(({ name, since }) => name === hash.slice(0, dash) && isSince(spec, since));
  if (known === undefined) return 'unrecognized hash function';
  return byteLength(hash.slice(dash + 1)) === known.digits ? undefined : 'incorrect size for hash sum';
}
