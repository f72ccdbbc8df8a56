import { SCALE_MASTERS } from '../../changes/compare/changed-masters';
import type { ClusterRecord, RecordedField } from '../../changes/lock/cluster-record';
import { fieldAt, fieldsAt } from '../../core/schema/fields-at';
import { isPlain } from '../../core/schema/type-guards';
import type { LabelSelector } from '../kinds/node-group-instances';
import { REMOVE_NODES } from './host-rows';

const INSTANCES = 'spec.staticInstances';

/** The selector that a record has for a node group. Deckhouse rejects a manifest of the group without it. */
export function recordedSelector(record: ClusterRecord | undefined, group: string): LabelSelector | undefined {
  const selector = record?.fields[`NodeGroup/${group} ${INSTANCES}.labelSelector`]?.value;
  return isPlain(selector) ? selector : undefined;
}

/**
 * Adds the selector and the count of a live group to a record that lacks them. They are also added to the held values,
 * from which the group is written while a runbook is pending.
 */
export function withStaticInstances(
  record: ClusterRecord,
  group: string,
  staticInstances: { readonly count: number; readonly labelSelector: LabelSelector },
): ClusterRecord {
  const key = `NodeGroup/${group}`;
  const { count, labelSelector } = staticInstances;
  const fields: Record<string, RecordedField> = {
    ...record.fields,
    [`${key} ${INSTANCES}.labelSelector`]: { value: labelSelector, change: 'refused once set' },
    ...(count > 0 && { [`${key} ${INSTANCES}.count`]: { value: count, change: 'adds or removes nodes' } }),
  };
  const hold = (runbook: string, values: object): ClusterRecord => ({
    ...record,
    fields,
    held: { ...record.held, [runbook]: { ...record.held[runbook], ...values } },
  });
  if (group === 'master') return hold(SCALE_MASTERS, { [`${key} ${INSTANCES}`]: staticInstances });
  const runbook = [SCALE_MASTERS, REMOVE_NODES].find((name) => fieldAt(record.held, name, key) !== undefined);
  if (runbook === undefined) return { ...record, fields };
  const manifest = fieldsAt(record.held, runbook, key);
  return hold(runbook, { [key]: { ...manifest, spec: { ...fieldsAt(manifest, 'spec'), staticInstances } } });
}
