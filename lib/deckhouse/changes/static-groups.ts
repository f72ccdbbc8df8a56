import type { ClusterRecord } from '../../changes/lock/cluster-record';
import { kindOf, nameOf } from '../../changes/lock/object-keys';
import { fieldsAt, itemsAt } from '../../core/schema/fields-at';
import { isPlain } from '../../core/schema/type-guards';
import { REMOVE_NODES } from './host-rows';

type Labels = Readonly<Record<string, unknown>>;

/** A group of static workers. */
export interface StaticGroup {
  readonly name: string;
  /** How many of its StaticInstances Deckhouse sets up. It wipes the machines above that number. */
  readonly count: number;
  /** Without a selector, a group takes any free StaticInstance. */
  readonly hasSelector: boolean;
  /** The keys of the StaticInstances that the group can take. */
  readonly instances: ReadonlySet<string>;
}

/**
 * Reads the groups from the held values. Static workers and their groups are stored there in full, because they are
 * held back while a worker is removed.
 */
export function staticGroupsOf({ held }: ClusterRecord): readonly StaticGroup[] {
  const objects = Object.entries(held[REMOVE_NODES] ?? {});
  const instances = objects.filter(([key]) => kindOf(key) === 'StaticInstance');
  return objects
    .filter(([key]) => kindOf(key) === 'NodeGroup')
    .map(([key, group]): StaticGroup => {
      const { count = 0, labelSelector } = fieldsAt(group, 'spec', 'staticInstances');
      const selector = fieldsAt(labelSelector);
      const selected = instances.filter(([, one]) => selects(selector, fieldsAt(one, 'metadata', 'labels')));
      return {
        name: nameOf(key),
        count: Number(count),
        hasSelector: isPlain(labelSelector),
        instances: new Set(selected.map(([identity]) => identity)),
      };
    });
}

function selects(selector: Labels, labels: Labels): boolean {
  return (
    Object.entries(fieldsAt(selector, 'matchLabels')).every(([key, value]) => labels[key] === value) &&
    itemsAt(selector, 'matchExpressions').every((expression) => {
      const { key, operator, values } = fieldsAt(expression);
      const value = labels[String(key)];
      if (operator === 'Exists' || operator === 'DoesNotExist')
        return (value !== undefined) === (operator === 'Exists');
      return (Array.isArray(values) && values.includes(value)) === (operator === 'In');
    })
  );
}
