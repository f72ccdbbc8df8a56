import { SCALE_MASTERS } from '../changes/compare/changed-masters';
import { isNewMachine, runbooksOfHosts } from '../changes/compare/deliveries';
import type { Records } from '../changes/compare/platform-rules';
import { hostOfTarget } from '../changes/compare/platform-rules';
import { isCompared } from '../changes/compare/recorded-fields';
import type { ClusterRecord } from '../changes/lock/cluster-record';
import { isWithin, recordedContents } from '../changes/lock/contents';
import { isSame } from '../changes/lock/lock-text';
import { keysOfBoth, kindOf, splitFieldKey } from '../changes/lock/object-keys';
import { withShownValues } from '../changes/lock/shown-values';
import { isTracked, MACHINE, RESOURCE, SETTINGS, STACK } from '../changes/lock/tracked-fields';
import { withKnown } from '../changes/lock/unknown-parts';
import { entryDigest } from '../changes/rows/machine-configs';
import { POD_NETWORK } from '../changes/rows/pod-network';
import { withZones } from '../changes/rows/zones';
import type { Row } from '../changes/target';
import { withoutAbsent } from '../core/schema/fields-at';
import { reportedProperty } from '../deckhouse/changes/revise-fields';
import { PLATFORMS } from './compare-clusters';

/** The rows of a plan, split by whether they have happened. */
export interface SplitRows {
  readonly taken: readonly Row[];
  readonly left: readonly Row[];
}

/** The runbooks that some of these rows are waiting for. */
export function pendingRunbooks(rows: readonly Row[]): ReadonlySet<string> {
  return new Set(rows.flatMap(({ effect, runbook }) => (effect === 'needs a runbook' ? (runbook ?? []) : [])));
}

/** The record of a cluster in which only some rows of a plan have happened. */
export function partialRecord(records: Records, rows: SplitRows): ClusterRecord {
  return new PartialRecord(records, rows).build();
}

/** For each part of a record, chooses between the deployed value and the program's. */
class PartialRecord {
  private readonly pending: ReadonlySet<string>;
  private readonly takenByObject: ReadonlyMap<string, readonly Row[]>;
  private readonly leftByObject: ReadonlyMap<string, readonly Row[]>;
  /** The kinds whose fields the deployed record did not track, and that are recorded now. */
  private readonly newKinds: readonly string[];

  public constructor(
    private readonly records: Records,
    private readonly rows: SplitRows,
  ) {
    const byObject = (some: readonly Row[]): ReadonlyMap<string, readonly Row[]> =>
      Map.groupBy(
        some.filter(({ target }) => target.type === 'object'),
        ({ target }) => target.name,
      );
    this.pending = pendingRunbooks(rows.left);
    this.takenByObject = byObject(rows.taken);
    this.leftByObject = byObject(rows.left);
    this.newKinds = rows.taken
      .filter(({ target }) => target.type === 'kind')
      .flatMap(({ target }) => (target.name === STACK ? [STACK, SETTINGS, RESOURCE] : [target.name]));
  }

  public build(): ClusterRecord {
    const { before, after } = this.records;
    const { taken, left } = this.rows;
    const fields = merge(before.fields, after.fields, (key) => this.isFieldTaken(key));
    const objects = merge(before.objects, after.objects, (key) => this.isObjectTaken(key));
    const openVersions = keysOfBoth(fields, after.fields).filter(
      (key) => (fields[key] ?? after.fields[key])!.change.startsWith('upgrades') && fields[key] !== after.fields[key],
    );
    const openValues = openVersions.map((key) => [fields[key]?.value, after.fields[key]?.value]);
    const differing = openValues.filter(([from, to]) => from !== to);
    const hasNewRoute = this.pending.size === 0 && pendingRunbooks(taken).size > 0 && before.route !== undefined;
    const record = withoutAbsent({
      ...before,
      // The result combines two programs, so it has the digest of neither.
      program: undefined,
      construct: after.construct,
      manifestsFolder: after.manifestsFolder,
      tracked: this.tracked(),
      version: differing.some(([from]) => from === before.version) ? before.version : after.version,
      kubernetes: differing.length > 0 ? before.kubernetes : after.kubernetes,
      masters: this.pending.has(SCALE_MASTERS) ? before.masters : after.masters,
      hosts: this.hosts(),
      route: hasNewRoute ? after.route : before.route,
      fields,
      held: this.held(),
      objects,
      contents: this.contents(),
      secretObjects: this.takenList(before.secretObjects, after.secretObjects),
      leaked: this.takenList(before.leaked, after.leaked),
      generated: this.generated(),
      network: this.network(),
      unsent: after.unsent,
      imported: after.imported,
      machines: this.machines(objects),
      services: after.services,
    }) as ClusterRecord;
    const known = withKnown(withShownValues(record, [before, after]), ['unsent', 'imported', ...Object.keys(fields)]);
    return withZones(known, [...taken, ...left.map((row) => ({ ...row, after: row.before }))]);
  }

  private left(object: string): readonly Row[] {
    return this.leftByObject.get(object) ?? [];
  }

  private taken(object: string): readonly Row[] {
    return this.takenByObject.get(object) ?? [];
  }

  private isObjectTaken(key: string): boolean {
    const kind = kindOf(key);
    if ([STACK, SETTINGS, RESOURCE].includes(kind)) {
      if (isTracked(this.records.before, kind) !== true) return this.newKinds.includes(kind);
      // A stack that differs only in its resources has no row of its own.
      const isOpen = ({ target, delivery }: Row): boolean =>
        delivery === 'stack' || [STACK, RESOURCE].includes(kindOf(target.name));
      if (kind !== RESOURCE && this.taken(key).length === 0 && this.rows.left.some(isOpen)) return false;
    }
    // The fields of a machine describe its hardware, and its digest describes its config.
    return this.left(key).every(({ property }) => kind === MACHINE && property !== undefined);
  }

  /** Merges two lists of objects or of their fields. Undefined if the result is empty. */
  private takenList(from: readonly string[] = [], to: readonly string[] = []): readonly string[] | undefined {
    const isTaken = (key: string): boolean => this.isObjectTaken(splitFieldKey(key)[0]!);
    const keys = [...from.filter((key) => !isTaken(key)), ...to.filter(isTaken)];
    return keys.length === 0 ? undefined : keys.sort();
  }

  private isFieldTaken(key: string): boolean {
    const { before, after } = this.records;
    const [object = ''] = splitFieldKey(key);
    if (Object.hasOwn(before.objects, object) !== Object.hasOwn(after.objects, object)) {
      return this.isObjectTaken(object);
    }
    const property = reportedProperty(key, this.records);
    const coversField = (row: Row): boolean =>
      row.property === undefined ? kindOf(object) !== MACHINE : isWithin(property, row.property);
    if (this.left(object).some(coversField)) return false;
    if (!isCompared(before, after, key)) return this.newKinds.includes(kindOf(object));
    if (this.taken(object).some(coversField)) return true;
    // Some fields have no row, such as the zone of a master that a runbook adds.
    return this.pending.size === 0 && !isSame(before.fields[key]?.value, after.fields[key]?.value);
  }

  private tracked(): ClusterRecord['tracked'] {
    const { before, after } = this.records;
    if (this.newKinds.length === 0) return before.tracked;
    return merge(before.tracked ?? {}, after.tracked ?? {}, (key) => this.newKinds.includes(kindOf(key)));
  }

  private hosts(): ClusterRecord['hosts'] {
    const { before, after } = this.records;
    const { taken, left } = this.rows;
    const runbooks = runbooksOfHosts({ before, after, platforms: PLATFORMS }, [...taken, ...left]);
    const staying = new Set(left.map(({ target }) => hostOfTarget(target, PLATFORMS)));
    return merge(before.hosts, after.hosts, (name) => {
      const runbook = runbooks.get(name);
      if (runbook !== undefined) return !this.pending.has(runbook);
      // A master's new address gets its row only after the masters have been scaled.
      const isMovedMaster = isNewMachine(this.records, name) && after.hosts[name]!.role !== 'worker';
      return !staying.has(name) && !isMovedMaster;
    });
  }

  /**
   * A released value is no longer held, although its row stays open until the manifests are applied. Otherwise the next
   * runbook would write the value from before the last one, such as a lower count of masters.
   */
  private held(): ClusterRecord['held'] {
    const { before, after } = this.records;
    const isTaken = (key: string): boolean => {
      const [object = '', property] = splitFieldKey(key);
      const left = this.left(object);
      const holds = left.filter(({ effect }) => effect === 'held back');
      const waiting = holds.filter(({ runbook = '' }) => this.pending.has(runbook));
      if (waiting.some((row) => row.property === property)) return false;
      return left.length === 0 || holds.length > waiting.length || this.taken(object).length > 0;
    };
    const runbooks = keysOfBoth(before.held, after.held).map(
      (runbook) => [runbook, merge(before.held[runbook] ?? {}, after.held[runbook] ?? {}, isTaken)] as const,
    );
    return Object.fromEntries(runbooks.filter(([, values]) => Object.keys(values).length > 0));
  }

  /** An object with open rows keeps its old contents, also if they were only stored as a held value. */
  private contents(): ClusterRecord['contents'] {
    const { before, after } = this.records;
    const contents = { ...merge(before.contents ?? {}, after.contents ?? {}, (key) => this.isObjectTaken(key)) };
    for (const [object, left] of this.leftByObject) {
      const from = recordedContents(before, object);
      if (from === undefined) continue;
      const overlaps = (path: string, { property }: Row): boolean =>
        property === undefined || isWithin(path, property) || isWithin(property, path);
      contents[object] = merge(
        from,
        recordedContents(after, object) ?? from,
        (path) => this.taken(object).some((row) => overlaps(path, row)) && !left.some((row) => overlaps(path, row)),
      );
    }
    return contents;
  }

  /** The paths go with the digest that leaves them out. */
  private generated(): ClusterRecord['generated'] {
    const { before, after } = this.records;
    const generated = merge(before.generated ?? {}, after.generated ?? {}, (key) => this.isObjectTaken(key));
    return Object.keys(generated).length === 0 ? undefined : generated;
  }

  private network(): ClusterRecord['network'] {
    const { before, after } = this.records;
    if (before.network === undefined || after.network === undefined) return after.network;
    if (this.rows.left.some(({ target }) => target.name === POD_NETWORK)) return before.network;
    return merge(before.network, after.network, (key) => this.left(key).length === 0);
  }

  /** Each host has the entries of the machine config whose digest is recorded for it. */
  private machines(objects: ClusterRecord['objects']): ClusterRecord['machines'] {
    const { before, after } = this.records;
    const hosts = keysOfBoth(before.hosts, after.hosts).filter((host) => Object.hasOwn(objects, `${MACHINE}/${host}`));
    const isUpdated = (host: string): boolean => objects[`${MACHINE}/${host}`] === after.objects[`${MACHINE}/${host}`];
    if (hosts.every(isUpdated)) return after.machines;
    const from = before.machines;
    const to = after.machines;
    if (from === undefined || to === undefined) return from;
    return Object.fromEntries(
      keysOfBoth(from, to).flatMap((entry): (readonly [string, unknown])[] => {
        const digests = hosts.map((host) => [host, entryDigest((isUpdated(host) ? to : from)[entry], host)] as const);
        const [first, ...others] = new Set(digests.map(([, digest]) => digest));
        if (others.length === 0) return first === undefined ? [] : [[entry, first]];
        return [[entry, Object.fromEntries(digests.filter(([, digest]) => digest !== undefined))]];
      }),
    ) as ClusterRecord['machines'];
  }
}

/** Merges two records. A predicate chooses which entries come from the second one. */
function merge<T>(
  from: Readonly<Record<string, T>>,
  to: Readonly<Record<string, T>>,
  isTaken: (key: string) => boolean,
): Readonly<Record<string, T>> {
  return Object.fromEntries(
    Object.keys({ ...from, ...to }).flatMap((key) => {
      const source = isTaken(key) ? to : from;
      return Object.hasOwn(source, key) ? [[key, source[key]!]] : [];
    }),
  );
}
