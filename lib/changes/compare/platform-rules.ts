import type { ClusterRecord } from '../lock/cluster-record';
import { kindOf, nameOf } from '../lock/object-keys';
import { MACHINE } from '../lock/tracked-fields';
import type { DraftRow, Row, Target } from '../target';
import type { FieldEffects, Verdict } from './field-effects';

/**
 * What a distribution or an infrastructure adds to the comparison of two cluster records, and to the delivery of their
 * differences. Every rule gets every cluster.
 */
export interface PlatformRules {
  /** The field effects that this platform defines. */
  readonly fieldEffects?: FieldEffects;
  /** The kinds of objects that stand for a host, and have its name. */
  readonly hostKinds?: readonly string[];
  /** The kinds that GitOps does not delete when they leave the program. */
  readonly neverPruned?: readonly string[];
  /** For each runbook, the other runbooks whose held values it changes. */
  readonly sharedHolds?: Readonly<Record<string, readonly string[]>>;
  /** The runbooks whose rows are independent changes, so that an operator can make and record one of them alone. */
  readonly separateRows?: readonly string[];
  /** Whether a row may be a new default of the library, which gives way to other changes. */
  readonly mayBeNewDefault?: (row: DraftRow) => boolean;
  /** The order in which kinds are applied when masters are added. It is reversed otherwise. */
  readonly applyOrder?: readonly string[];
  /** Lists the host changes that need a runbook or a review. */
  readonly diffHosts?: (records: Records) => readonly DraftRow[];
  /** Whether the row of an object changes hosts in a way that needs a runbook, for records that list no hosts. */
  readonly changesGuardedHosts?: (row: DraftRow) => boolean;
  /** Whether a host's Node gets its zone as a label, so that a worker's zone matters too. */
  readonly labelsZone?: (record: ClusterRecord, host: string) => boolean;
  /** Lists the object changes that no single field shows. */
  readonly diffObjects?: (records: Records) => readonly DraftRow[];
  /** Drops, annotates or adds rows of changed fields. */
  readonly reviseFields?: (rows: readonly DraftRow[], records: Records) => readonly DraftRow[];
  /** Annotates the row of an object that is added, removed or edited. */
  readonly reviseObjectRow?: (row: DraftRow, records: Records) => DraftRow;
  /** Whether a changed file gets no row. `hasOtherRows` is true if anything but files has changed. */
  readonly hidesFile?: (key: string, hasOtherRows: boolean, records: Records) => boolean;
  /** The effect of editing an object. `property` is undefined if the lock cannot tell which one differs. */
  readonly editEffect?: (key: string, property: string | undefined, records: Records) => Partial<Verdict> | undefined;
  /** The effect of adding or removing an object. */
  readonly presenceEffect?: (key: string, records: Records) => Partial<Verdict> | undefined;
  /** The effect of changing a machine config. `entries` are the paths and unit names that differ. */
  readonly machineConfigEffect?: (records: Records, host: string, entries: readonly string[]) => Verdict | undefined;
  /** What delivers a row, if the kind of its target does not tell. */
  readonly delivery?: (row: DraftRow, records: Records) => RowDelivery | undefined;
  /** Whether the rows of a plan can be delivered while a worker does not answer. */
  readonly canSkipWorkers?: (record: ClusterRecord, rows: readonly Row[]) => boolean;
  /** What follows an interrupted runbook whose change has left the program. */
  readonly interruptions?: (record: ClusterRecord) => InterruptionRules | undefined;
  /** Why live Nodes cannot be those of a recorded cluster. Undefined if they can. */
  readonly compareNodes?: (record: ClusterRecord, nodes: readonly object[]) => string | undefined;
  /** The platform's add-ons, if the cluster rejects one until those that it depends on exist. */
  readonly addOns?: AddOnRules;
}

/** Runbooks, by what `kvorum apply` does if their change is reverted halfway. */
export interface InterruptionRules {
  /** The runbook that the synth also writes for the lock's own settings, so that it runs again. */
  readonly rollsBack: string;
  /** The runbooks that stop `apply` until their change is back in the program. */
  readonly mustFinish: readonly string[];
}

/** An error of kubectl that ends when something in the cluster has started. */
export interface StartupError {
  readonly error: RegExp;
  /** How long to try again in a running cluster. */
  readonly seconds: number;
  /** What the wait is for, as in `a webhook answers`. */
  readonly title: string;
}

/** Objects that make a platform install an add-on, which may bring kinds of its own. */
export interface AddOnRules {
  readonly kind: string;
  /** How the cluster rejects an add-on whose dependency is missing. A match must quote no value of the object. */
  readonly missingDependency: StartupError;
}

/** What delivers a row. The note is used if the row has none. */
export type RowDelivery = Pick<Row, 'delivery' | 'command' | 'nextCommand' | 'note'>;

/** A cluster as it is deployed, and as the program describes it. */
export interface Records {
  readonly before: ClusterRecord;
  readonly after: ClusterRecord;
}

/** Two cluster records, and the rules to compare them with. */
export interface Comparison extends Records {
  readonly platforms: readonly PlatformRules[];
  /** The field effects of all platforms. */
  readonly fieldEffects: FieldEffects;
}

/** The first result that one of the platforms returns. */
export function firstResult<T>(
  platforms: readonly PlatformRules[],
  rule: (platform: PlatformRules) => T | undefined,
): T | undefined {
  return platforms.map(rule).find((result) => result !== undefined);
}

/** The host name of a target that is a host or belongs to one. Undefined for other targets. */
export function hostOfTarget({ type, name }: Target, platforms: readonly PlatformRules[]): string | undefined {
  if (type !== 'object') return type === 'host' ? name : undefined;
  const kind = kindOf(name);
  return kind === MACHINE || platforms.some(({ hostKinds }) => hostKinds?.includes(kind)) ? nameOf(name) : undefined;
}
