import type { ClusterRecord, RecordedField } from '../../changes/lock/cluster-record';
import type { Lock } from '../../changes/lock/lock';
import { splitFieldKey } from '../../changes/lock/object-keys';
import { findClosest } from '../../core/errors/format';
import { CommandError, UsageError } from '../system/errors';
import type { ClusterFact } from './cluster-facts';

/**
 * Corrects wrongly recorded values of a cluster in the lock. The cluster itself does not change.
 *
 * @param names The cluster. May be empty if the lock has only one.
 * @param corrections `FIELD=VALUE` each.
 * @throws CommandError for a field that is not in the lock, or that is mutable.
 */
export function applyCorrections(lock: Lock, names: readonly string[], corrections: readonly string[]): Lock {
  const [name, more] = names.length === 0 ? lock.clusters : names;
  if (name === undefined || more !== undefined) throw new UsageError('--correct requires the name of one cluster');
  const record = lock.cluster(name);
  if (record === undefined) throw new CommandError(`the lock has no cluster ${JSON.stringify(name)}`);
  const facts = corrections.map((text): ClusterFact => {
    const [, field = '', value = ''] = /^([^=]+)=(.+)$/s.exec(text) ?? [];
    if (field === '') throw new UsageError(`--correct takes FIELD=VALUE, not ${JSON.stringify(text)}`);
    const key = findFieldKey(record, name, field);
    return { key, name: field, value: parseValueLike(record.fields[key]!.value, value, field) };
  });
  return lock._revised(name, {
    ...withFacts(record, facts),
    accepted: { byHand: `corrected ${facts.map((fact) => fact.name).join(', ')}` },
  });
}

/** Replaces field values in a record. The result no longer comes from any program. */
export function withFacts(
  { program: _program, ...record }: ClusterRecord,
  facts: readonly ClusterFact[],
): ClusterRecord {
  const fields = facts.map(({ key, value }) => [key, { ...record.fields[key]!, value }] as const);
  return { ...record, fields: { ...record.fields, ...Object.fromEntries(fields) } };
}

/** All other fields can change in the cluster, so `kvorum accept` records them. */
function cannotChange({ change }: RecordedField): boolean {
  return ['refused', 'refused once set', 'stays on'].includes(change);
}

function findFieldKey({ fields }: ClusterRecord, cluster: string, given: string): string {
  const known = Object.keys(fields).filter((key) => cannotChange(fields[key]!));
  const found = known.filter((key) => key === given || `.${splitFieldKey(key).at(-1)}`.endsWith(`.${given}`));
  const [key, another] = found;
  if (another !== undefined) throw new CommandError(`${given} is the name of several fields: ${found.join(', ')}`);
  if (key !== undefined) return key;
  const names = [...new Set(known.map((one) => splitFieldKey(one).at(-1)!))];
  const guess = findClosest(given, names) ?? names.join(', ');
  throw new CommandError(`the lock has no immutable field ${given} for ${cluster}; it has ${guess}`);
}

/** Parses a value as the type that the field has in the lock. */
function parseValueLike(before: unknown, text: string, field: string): unknown {
  if (typeof before === 'string') return text;
  try {
    const value = JSON.parse(text) as unknown;
    if (typeof value === typeof before && Array.isArray(value) === Array.isArray(before)) return value;
  } catch {
    // The error below states what is expected.
  }
  throw new CommandError(`${field} requires a value like ${JSON.stringify(before)}, not ${text}`);
}
