import type { ClusterRecord } from './cluster-record';
import { splitFieldKey } from './object-keys';

/** Whether a record describes single constructs, and not a whole cluster. */
export function isOfConstructs({ scopes }: Pick<ClusterRecord, 'scopes'>): boolean {
  return scopes !== undefined;
}

/** A record without some of its objects and hosts. */
export function withoutParts(
  record: ClusterRecord,
  isDropped: (object: string) => boolean,
  hosts: readonly string[] = [],
): ClusterRecord {
  const others = <T>(entries: Readonly<Record<string, T>>): Record<string, T> =>
    Object.fromEntries(Object.entries(entries).filter(([key]) => !isDropped(splitFieldKey(key)[0]!)));
  return {
    ...record,
    hosts: Object.fromEntries(Object.entries(record.hosts).filter(([name]) => !hosts.includes(name))),
    fields: others(record.fields),
    held: Object.fromEntries(Object.entries(record.held).map(([runbook, values]) => [runbook, others(values)])),
    objects: others(record.objects),
    contents: others(record.contents ?? {}),
  };
}

/** Whether a construct is in one of the scopes of a record of single constructs. */
export function isInScopes({ scopes = [] }: Pick<ClusterRecord, 'scopes'>, path: string): boolean {
  return scopes.some((scope) => `${path}/`.startsWith(`${scope}/`));
}
