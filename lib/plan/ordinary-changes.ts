import type { ChangeEffect } from '../changes/change';
import { hostOfTarget } from '../changes/compare/platform-rules';
import type { ClusterRecord } from '../changes/lock/cluster-record';
import { sortKeys } from '../changes/lock/lock-text';
import { splitFieldKey } from '../changes/lock/object-keys';
import { withZones } from '../changes/rows/zones';
import type { Row } from '../changes/target';
import { ADOPT_NODES } from '../deckhouse/changes/host-rows';
import { reportedProperty } from '../deckhouse/changes/revise-fields';
import { compareClusters, PLATFORMS } from './compare-clusters';

/** The result of accepting only the ordinary changes of a cluster. */
export interface OrdinaryPart {
  /** The cluster record with those changes applied. */
  readonly record: ClusterRecord;
  /** The changes that were accepted. */
  readonly taken: readonly Row[];
  /** The changes that must be accepted manually. */
  readonly left: readonly Row[];
}

/** Effects that happen automatically when the output is applied. All others need a person to confirm that they are done. */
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

/** Applies the ordinary changes of a program to a cluster record, and leaves those that need a runbook or a review. */
export function takeOrdinaryChanges(deployed: ClusterRecord, program: ClusterRecord): OrdinaryPart {
  const { moved: _moved, ...wanted } = program;
  const changes = compareClusters(deployed, program);
  const guarded = changes.filter(({ runbook }) => runbook !== undefined);
  const guardedHosts = new Set(guarded.map(({ target }) => hostOfTarget(target, PLATFORMS)));
  const waitsForRunbook = (host: string): boolean =>
    guardedHosts.has(host) || (guarded.length > 0 && changesMasterRole(host, deployed, wanted));
  const isTaken = ({ target, effect }: Row): boolean => {
    const host = hostOfTarget(target, PLATFORMS);
    return ORDINARY.has(effect) && (host === undefined || !waitsForRunbook(host));
  };
  const taken = changes.filter(isTaken);
  const left = changes.filter((change) => !isTaken(change));
  if (taken.length === 0) return { record: deployed, taken, left };
  if (left.length === 0) {
    // A pipeline has no access to the cluster's keys.
    const { keys } = deployed;
    return { record: { ...wanted, ...(keys === undefined ? {} : { keys }) }, taken, left };
  }
  const record = withZones(mixed(deployed, wanted, taken, left), taken);
  // Every change that is not accepted must still show up in the next plan. Otherwise a guard could disappear unnoticed.
  const rest = new Set(compareClusters(record, wanted).map(serializeRow));
  const isWhole = left.every((change) => rest.has(serializeRow(change)));
  const isSafe = compareClusters(deployed, record).every(isTaken);
  return isWhole && isSafe ? { record, taken, left } : { record: deployed, taken: [], left: changes };
}

/** Whether a host becomes a master or stops being one. */
function changesMasterRole(host: string, deployed: ClusterRecord, wanted: ClusterRecord): boolean {
  const roleIn = ({ hosts }: ClusterRecord): string => (Object.hasOwn(hosts, host) ? hosts[host]!.role : 'worker');
  return roleIn(deployed) !== roleIn(wanted);
}

function serializeRow(change: Row): string {
  return JSON.stringify(sortKeys(change));
}

/** The result combines two programs, so it has the digest of neither. */
function mixed(
  { program: _program, ...deployed }: ClusterRecord,
  wanted: ClusterRecord,
  taken: readonly Row[],
  left: readonly Row[],
): ClusterRecord {
  const staying = new Set(left.filter(({ target }) => target.type === 'object').map(({ target }) => target.name));
  const stayingHosts = new Set(left.map(({ target }) => hostOfTarget(target, PLATFORMS)));
  const runbooks = new Set(left.flatMap(({ runbook }) => runbook ?? []));
  const properties = new Map<string, Set<string | undefined>>();
  for (const { target, property } of taken) {
    if (target.type === 'object') properties.set(target.name, (properties.get(target.name) ?? new Set()).add(property));
  }
  const isTaken = (object: string, property: string): boolean => {
    const known = properties.get(object);
    return known !== undefined && (known.has(undefined) || known.has(property));
  };
  const isWhole = (object: string): boolean => !staying.has(object);
  const contents = deployed.contents ?? {};
  const wantedContents = wanted.contents ?? {};
  return {
    ...deployed,
    hosts: mergeRecords(deployed.hosts, wanted.hosts, (name) => {
      const isWorker = [deployed, wanted].every(({ hosts }) => (hosts[name]?.role ?? 'worker') === 'worker');
      return !stayingHosts.has(name) && (isWorker || runbooks.size === 0);
    }),
    fields: mergeRecords(deployed.fields, wanted.fields, (key) =>
      isTaken(splitFieldKey(key)[0]!, reportedProperty(key, { before: deployed, after: wanted })),
    ),
    // An adopted node may be a master or a worker, so its runbook shares the held values of the other runbooks.
    held: mergeRecords(deployed.held, wanted.held, (name) => !runbooks.has(name) && !runbooks.has(ADOPT_NODES)),
    objects: mergeRecords(deployed.objects, wanted.objects, isWhole),
    contents: {
      ...mergeRecords(contents, wantedContents, isWhole),
      // An object that a runbook holds back may also have ordinary changes in its other fields.
      ...Object.fromEntries(
        Object.keys(contents)
          .filter((object) => !isWhole(object) && Object.hasOwn(wantedContents, object))
          .map((object) => [
            object,
            mergeRecords(contents[object]!, wantedContents[object]!, (place) => isTaken(object, place)),
          ]),
      ),
    },
    ...(wanted.machines === undefined ? {} : { machines: wanted.machines }),
  };
}

/** Merges two records. A predicate chooses which entries come from the second one. */
function mergeRecords<T>(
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
