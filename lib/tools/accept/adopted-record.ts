import type { ClusterRecord } from '../../changes/lock/cluster-record';
import type { TextSink } from '../system/text-sink';
import type { ClusterFact } from './cluster-facts';
import { assumedFacts, readFacts } from './cluster-facts';
import { withFacts } from './corrections';

/**
 * The record of a cluster that the lock adopts, including the values that can only be read from the cluster.
 *
 * @param context The kubectl context to read them from. Undefined to trust the program.
 * @param out Receives messages that the user should review.
 */
export function adoptedRecord(
  name: string,
  record: ClusterRecord,
  context: string | undefined,
  out: TextSink,
): ClusterRecord {
  if (context === undefined) {
    reportAssumed(name, record, out);
    return record;
  }
  const read = readFacts(record, context);
  const wrong = read.filter(({ key, value }) => String(value) !== String(record.fields[key]!.value));
  if (wrong.length === 0) {
    out.write(`${name} matches the program in: ${read.map((fact) => fact.name).join(', ')}.\n`);
    return record;
  }
  out.write(`${name} differs from the program. Correct the program:\n${wrong.map(formatFact).join('')}`);
  return withFacts(record, wrong);
}

/**
 * Fills in the values that a lock record lacks, as after a file import. They are copied from the program, so that they
 * are then read from the cluster.
 */
export function withUnread(deployed: ClusterRecord, wanted: ClusterRecord): ClusterRecord {
  const unread = assumedFacts(wanted).map(({ key }) => [key, wanted.fields[key]!] as const);
  return { ...deployed, fields: { ...Object.fromEntries(unread), ...deployed.fields } };
}

/** Lists the values that the lock takes from the program, although only the cluster can confirm them. */
export function reportAssumed(name: string, record: ClusterRecord, out: TextSink): void {
  const assumed = assumedFacts(record);
  if (assumed.length === 0) return;
  out.write(`Recorded from the program, without checking ${name}:\n${assumed.map(formatFact).join('')}`);
  out.write(`If one is wrong: kvorum accept ${name} --correct FIELD=VALUE\n`);
}

/** A line of a list of values. */
export function formatFact({ name, value }: Pick<ClusterFact, 'name' | 'value'>): string {
  return `  ${name}: ${typeof value === 'string' ? value : JSON.stringify(value)}\n`;
}
