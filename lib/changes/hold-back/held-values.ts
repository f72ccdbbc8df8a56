import type { Change } from '../change';
import type { Comparison } from '../compare/platform-rules';
import { firstResult } from '../compare/platform-rules';
import type { ClusterRecord } from '../lock/cluster-record';
import { isSame } from '../lock/lock-text';

/** A value or an object that waits for a runbook. */
export interface HeldValue {
  /** The runbook. */
  readonly runbook: string;
  /** Its key: `NodeGroup/master spec.staticInstances`, or `StaticInstance/master-1` for an object. */
  readonly key: string;
  /** The value in the lock. */
  readonly deployed: unknown;
  /** The value in the program. */
  readonly wanted: unknown;
}

/**
 * Lists the values that the program changes but that only a runbook may change in a running cluster. If several
 * runbooks hold back a value, it belongs to the first one, which applies the new value.
 */
export function listHeldValues(
  changes: readonly Change[],
  { before: deployed, after: wanted, platforms }: Omit<Comparison, 'fieldEffects'>,
): readonly HeldValue[] {
  const from = allHeldValues(deployed);
  const to = allHeldValues(wanted);
  // An object's old form can be written only if the lock has its content. Objects with secrets have none there.
  const isKnown = ({ objects }: ClusterRecord, values: object, key: string): boolean =>
    Object.hasOwn(values, key) || !Object.hasOwn(objects, key);
  const held = new Map<string, HeldValue>();
  for (const runbook of new Set(changes.flatMap((change) => change.runbook ?? []))) {
    const names = firstResult(platforms, ({ sharedHolds }) => sharedHolds?.[runbook]) ?? [runbook];
    const keys = [deployed, wanted].flatMap((record) => names.flatMap((name) => Object.keys(record.held[name] ?? {})));
    for (const key of keys.sort()) {
      if (held.has(key) || isSame(from[key], to[key])) continue;
      if (!isKnown(deployed, from, key) || !isKnown(wanted, to, key)) continue;
      held.set(key, { runbook, key, deployed: from[key], wanted: to[key] });
    }
  }
  return [...held.values()];
}

/**
 * A host that changes its role belongs to one runbook before the change and to another after it. A value that the
 * record's release did not hold back may still be among its fields.
 */
function allHeldValues({ held, fields }: ClusterRecord): Readonly<Record<string, unknown>> {
  const tracked = Object.fromEntries(Object.entries(fields).map(([key, { value }]) => [key, value]));
  return Object.assign(tracked, ...Object.values(held)) as Record<string, unknown>;
}
