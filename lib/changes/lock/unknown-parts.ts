import type { ClusterRecord } from './cluster-record';

/**
 * What a record may list as unknown, besides the keys of fields. The keys are stored in locks, and the values are for
 * messages.
 */
const PARTS = {
  program: 'the digest of the program',
  zones: 'the route to the API, and the zones of the hosts',
  entryHosts: 'which hosts have which files',
  libvirtScripts: 'the scripts for libvirt',
  nodeSettings: 'the labels and taints of the hosts',
  unsent: 'which objects have never been sent',
  imported: 'which objects were imported',
} as const;

/** A part of a record, or the key of a field: `kubeadm anonymousRequests`. */
export type UnknownPart = keyof typeof PARTS | `${string} ${string}`;

type PartlyKnown = Pick<ClusterRecord, 'unknown'>;

/** Whether a record lacks a part because it is unknown, and not because the cluster has none. */
export function isUnknown({ unknown = [] }: PartlyKnown, part: UnknownPart): boolean {
  return unknown.includes(part);
}

/** Lists more parts of a record as unknown. */
export function withUnknown<T extends PartlyKnown>(record: T, parts: readonly UnknownPart[]): T {
  return withList(record, [...(record.unknown ?? []), ...parts]);
}

/** Stops listing these parts of a record as unknown. */
export function withKnown<T extends PartlyKnown>(record: T, parts: readonly string[]): T {
  return withList(record, record.unknown?.filter((part) => !parts.includes(part)) ?? []);
}

/** Describes the parts that one record lists as unknown, and its successor does not. */
export function describeFilledIn({ unknown = [] }: PartlyKnown, next: PartlyKnown): readonly string[] {
  const labels: Readonly<Record<string, string>> = PARTS;
  return unknown.filter((part) => !next.unknown?.includes(part)).map((part) => labels[part] ?? part);
}

function withList<T extends PartlyKnown>({ unknown: _unknown, ...record }: T, parts: readonly string[]): T {
  return { ...record, ...(parts.length > 0 && { unknown: [...new Set(parts)].sort() }) } as T;
}
