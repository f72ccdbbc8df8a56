import type { Change, ChangeEffect } from '../changes/change';
import { compareClusters } from '../changes/compare/compare';
import { withZones } from '../changes/compare/zone-changes';
import type { ClusterRecord } from '../changes/lock/cluster-record';
import { sorted } from '../changes/lock/lock-text';
import { split, subjectOf } from '../changes/lock/object-keys';

/** A cluster of which the lock takes the ordinary changes. */
export interface OrdinaryPart {
  /** The cluster with them. */
  readonly record: ClusterRecord;
  /** The changes that it takes. */
  readonly taken: readonly Change[];
  /** The changes that somebody has to accept. */
  readonly left: readonly Change[];
}

/** What happens by itself once the output is applied. Of everything else somebody has to say that it is done. */
const ORDINARY: ReadonlySet<ChangeEffect> = new Set([
  'in place',
  'new machines only',
  'adds or removes nodes',
  'replaces nodes',
  'replaces resources',
  'stops machines',
  'disrupts nodes',
  'runs on nodes',
  'restarts kubelet',
  'restarts the control plane',
]);

/**
 * A cluster with the ordinary changes of the program, and without those that need a runbook, or a look.
 *
 * @param changes All changes from `deployed` to `wanted`.
 */
export function ordinaryPart(
  deployed: ClusterRecord,
  { moved: _moved, ...wanted }: ClusterRecord,
  changes: readonly Change[],
): OrdinaryPart {
  const guarded = changes.filter(({ runbook }) => runbook !== undefined).map(({ subject }) => hostOf(subject));
  const known = [deployed.hosts, wanted.hosts];
  const hosts = new Set(guarded.filter((name) => known.some((all) => Object.hasOwn(all, name))));
  const isTaken = ({ subject, effect }: Change): boolean =>
    ORDINARY.has(effect) &&
    !hosts.has(hostOf(subject)) &&
    !(guarded.length > 0 && isOtherMaster(hostOf(subject), deployed, wanted));
  const taken = changes.filter(isTaken);
  const left = changes.filter((change) => !isTaken(change));
  if (taken.length === 0) return { record: deployed, taken, left };
  if (left.length === 0) {
    // No pipeline knows the keys of the cluster.
    const { keys } = deployed;
    return { record: { ...wanted, ...(keys === undefined ? {} : { keys }) }, taken, left };
  }
  const record = withZones(mixed(deployed, wanted, taken, left), taken);
  // Whoever accepts the rest later must find all of it, and a guard that is gone would not be missed.
  const rest = new Set(compareClusters(record, wanted).map(textOf));
  const isWhole = left.every((change) => rest.has(textOf(change)));
  const isSafe = compareClusters(deployed, record).every(isTaken);
  return isWhole && isSafe ? { record, taken, left } : { record: deployed, taken: [], left: changes };
}

/** `worker-2` of `host worker-2` and `machine worker-2`. */
function hostOf(subject: string): string {
  return subject.slice(subject.indexOf(' ') + 1);
}

/** Whether a host becomes a master, or is one no longer: its changes go with the runbook of the masters. */
function isOtherMaster(name: string, { hosts: were }: ClusterRecord, { hosts: are }: ClusterRecord): boolean {
  const [before, after] = [were, are].map((hosts) => (Object.hasOwn(hosts, name) ? hosts[name]!.role : undefined));
  return before !== after && [before, after].some((role) => role !== undefined && role !== 'worker');
}

function textOf(change: Change): string {
  return JSON.stringify(sorted(change));
}

/** Two programs have a share in it, so it has the digest of neither. */
function mixed(
  { program: _program, ...deployed }: ClusterRecord,
  wanted: ClusterRecord,
  taken: readonly Change[],
  left: readonly Change[],
): ClusterRecord {
  const staying = new Set(left.map(({ subject }) => subject));
  const stayingHosts = new Set([...staying].map((subject) => subject.split(' ').at(-1)));
  const runbooks = new Set(left.flatMap(({ runbook }) => runbook ?? []));
  const properties = new Map<string, Set<string | undefined>>();
  for (const { subject, property } of taken) {
    properties.set(subject, (properties.get(subject) ?? new Set()).add(property));
  }
  const isTaken = (object: string, property: string): boolean => {
    const known = properties.get(subjectOf(object));
    return known !== undefined && (known.has(undefined) || known.has(property));
  };
  const isWhole = (object: string): boolean => !staying.has(subjectOf(object));
  const [contents, wantedContents] = [deployed.contents ?? {}, wanted.contents ?? {}];
  return {
    ...deployed,
    hosts: chosen(deployed.hosts, wanted.hosts, (name) => {
      const isWorker = [deployed, wanted].every(({ hosts }) => (hosts[name]?.role ?? 'worker') === 'worker');
      return !stayingHosts.has(name) && (isWorker || runbooks.size === 0);
    }),
    fields: chosen(deployed.fields, wanted.fields, (key) => {
      const [object = '', property = ''] = split(key);
      // A node group of dhctl that comes or goes has one row, that of its replicas.
      const group = /^nodeGroups\.(?:"[^"]+"|[^.]+)/.exec(property)?.[0];
      const [was, is] = [deployed, wanted].map(({ fields }) => Object.hasOwn(fields, `${object} ${group}.replicas`));
      return isTaken(object, was === is ? property : `${group}.replicas`);
    }),
    // An adopted node may be a master or a worker, so its runbook shares what the others hold back.
    held: chosen(deployed.held, wanted.held, (name) => !runbooks.has(name) && !runbooks.has('adopt-nodes')),
    objects: chosen(deployed.objects, wanted.objects, isWhole),
    contents: {
      ...chosen(contents, wantedContents, isWhole),
      // Of an object that a runbook holds back, the rest may have changed.
      ...Object.fromEntries(
        Object.keys(contents)
          .filter((object) => !isWhole(object) && Object.hasOwn(wantedContents, object))
          .map((object) => [
            object,
            chosen(contents[object]!, wantedContents[object]!, (place) => isTaken(object, place)),
          ]),
      ),
    },
    ...(wanted.machines === undefined ? {} : { machines: wanted.machines }),
  };
}

/** The entries of one record, and of the other those that a function chooses. */
function chosen<T>(
  from: Readonly<Record<string, T>>,
  to: Readonly<Record<string, T>>,
  isTaken: (key: string) => boolean,
): Readonly<Record<string, T>> {
  const keys = [...new Set([...Object.keys(from), ...Object.keys(to)])];
  return Object.fromEntries(
    keys.flatMap((key) => {
      const source = isTaken(key) ? to : from;
      return Object.hasOwn(source, key) ? [[key, source[key]!]] : [];
    }),
  );
}
