import type { ClusterObject } from '../../system/kubectl';

/** The bytes of a string value, one character each. Secrets and CA bundles are decoded, so that their copies can be found. */
export function decodeValue(object: ClusterObject, path: string, value: string): string {
  return Buffer.from(value, encodingOf(object, path)).toString('latin1');
}

/** The reverse of `decodeValue`. */
export function encodeValue(object: ClusterObject, path: string, text: string): string {
  return Buffer.from(text, 'latin1').toString(encodingOf(object, path));
}

/** Whether a value is the CA by which the API server verifies a webhook or an APIService. */
export function isCaBundle(path: string): boolean {
  return path.endsWith('.caBundle');
}

/** A shorter value may occur in another one by chance. */
const SHORTEST_COPY = 8;

/** Replaces each copy of a value in a string, also in base64. Longer values come first, because they may contain others. */
export function replaceCopies(text: string, replacements: ReadonlyMap<string, string>): string {
  const base64 = (value: string): string => Buffer.from(value, 'latin1').toString('base64');
  return [...replacements]
    .filter(([from]) => from.length >= SHORTEST_COPY)
    .flatMap(([from, to]) => [[from, to] as const, [base64(from), base64(to)] as const])
    .toSorted(([a], [b]) => b.length - a.length)
    .reduce((result, [from, to]) => result.replaceAll(from, () => to), text);
}

function encodingOf({ kind }: ClusterObject, path: string): 'base64' | 'utf8' {
  return isCaBundle(path) || (kind === 'Secret' && path.startsWith('data.')) ? 'base64' : 'utf8';
}
