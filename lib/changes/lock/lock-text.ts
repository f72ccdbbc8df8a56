import { isPlain } from '../../core/schema/type-guards';
import type { ClusterRecord } from './cluster-record';

/**
 * The version of the form of locks. Older ones are read. Version 2 says which fields its writer looked at, and later releases may add fields
 * to it: another version is only for what older releases must not read over.
 */
export const LOCK_VERSION = 2;

/** The text of a lock: always the same for the same clusters. */
export function lockText(clusters: Readonly<Record<string, ClusterRecord>>): string {
  return `${entries({ version: LOCK_VERSION, clusters }, 0, DEEPEST)}\n`;
}

/** The depth at which an entry is a line: a host, a field, a digest. */
const DEEPEST = 4;

function entries(value: unknown, depth: number, deepest: number): string {
  if (!isPlain(value)) return JSON.stringify(value);
  const present = Object.keys(value).filter((key) => value[key] !== undefined);
  if (present.length === 0) return '{}';
  if (depth >= deepest) return JSON.stringify(sorted(value));
  // The version comes first, so that a reader of another one meets it at once.
  const keys = depth === 0 ? present : present.sort();
  const indent = '  '.repeat(depth + 1);
  // What is held back stands one level deeper, by its runbook.
  const lines = keys.map((key) => {
    const inner = entries(value[key], depth + 1, key === 'held' ? deepest + 1 : deepest);
    return `${indent}${JSON.stringify(key)}: ${inner}`;
  });
  return `{\n${lines.join(',\n')}\n${'  '.repeat(depth)}}`;
}

/** A value of JSON with its keys in order. */
export function sorted(value: unknown): unknown {
  if (Array.isArray(value)) return value.map(sorted);
  if (!isPlain(value)) return value;
  return Object.fromEntries(
    Object.keys(value)
      .sort()
      .map((key) => [key, sorted(value[key])]),
  );
}

/** Whether two values of JSON are the same, whatever the order of their keys. */
export function isSame(a: unknown, b: unknown): boolean {
  return JSON.stringify(sorted(a)) === JSON.stringify(sorted(b));
}
