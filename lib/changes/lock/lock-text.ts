import { isPlain } from '../../core/schema/type-guards';
import { LIBRARY_VERSION } from '../../core/version';
import type { ClusterRecord } from './cluster-record';

/** The lock format version. It goes up whenever a record needs a migration: see `migrations/`. */
export const LOCK_VERSION = 3;

/** Serializes a lock. The same clusters always give the same text. */
export function serializeLock(clusters: Readonly<Record<string, ClusterRecord>>): string {
  return `${entries({ version: LOCK_VERSION, writer: LIBRARY_VERSION, clusters }, 0, DEEPEST)}\n`;
}

/** The depth at which each entry is written on one line: a host, a field, a digest. */
const DEEPEST = 4;

function entries(value: unknown, depth: number, deepest: number, path: readonly string[] = []): string {
  // An audit policy has a line for each rule.
  if (Array.isArray(value) && path[2] === 'auditPolicies') {
    const indent = '  '.repeat(depth);
    return `[\n${value.map((item) => `${indent}  ${JSON.stringify(sortKeys(item))}`).join(',\n')}\n${indent}]`;
  }
  if (!isPlain(value)) return JSON.stringify(value);
  const present = Object.keys(value).filter((key) => value[key] !== undefined);
  if (present.length === 0) return '{}';
  if (depth >= deepest) return JSON.stringify(sortKeys(value));
  // The version comes first, so that anyone who reads the file sees it immediately.
  const keys = depth === 0 ? present : present.sort();
  const indent = '  '.repeat(depth + 1);
  // Held values are nested one level deeper, by runbook.
  const lines = keys.map((key) => {
    const inner = entries(value[key], depth + 1, key === 'held' ? deepest + 1 : deepest, [...path, key]);
    return `${indent}${JSON.stringify(key)}: ${inner}`;
  });
  return `{\n${lines.join(',\n')}\n${'  '.repeat(depth)}}`;
}

/** Sorts the keys of a JSON value. */
export function sortKeys(value: unknown): unknown {
  if (Array.isArray(value)) return value.map(sortKeys);
  if (!isPlain(value)) return value;
  return Object.fromEntries(
    Object.keys(value)
      .sort()
      .map((key) => [key, sortKeys(value[key])]),
  );
}

/** Whether two JSON values are equal, ignoring key order. */
export function isSame(a: unknown, b: unknown): boolean {
  return JSON.stringify(sortKeys(a)) === JSON.stringify(sortKeys(b));
}
