import type { Records } from '../../changes/compare/platform-rules';
import type { ClusterRecord } from '../../changes/lock/cluster-record';
import { kindOf, nameOf } from '../../changes/lock/object-keys';
import type { DraftRow } from '../../changes/target';
import { startObjectRow } from '../../changes/target';
import { fieldsAt, itemsAt } from '../../core/schema/fields-at';
import { isPlain } from '../../core/schema/type-guards';
import { REMOVE_NODES } from './host-rows';

type Labels = Readonly<Record<string, unknown>>;

interface Group {
  readonly name: string;
  readonly count: number;
  /** The StaticInstances that the group selects. */
  readonly instances: ReadonlySet<string>;
}

const WAY =
  'Deckhouse cannot move its node to another group. Remove the host from the program, run remove-nodes, and then add it to the other group';
const IF_IN_USE = 'Deckhouse cannot move a node to another group: only apply it while the instance is Pending';

/** Lists worker StaticInstances whose new labels move them to another group. */
export function listRegroupedNodes({ before, after }: Records): readonly DraftRow[] {
  const relabelled = Object.keys(before.objects).filter(
    (key) => kindOf(key) === 'StaticInstance' && before.objects[key] !== (after.objects[key] ?? before.objects[key]),
  );
  if (relabelled.length === 0) return [];
  const oldGroups = groupsOf(before);
  const newGroups = groupsOf(after);
  return relabelled.flatMap((key): readonly DraftRow[] => {
    const from = oldGroups.filter(({ instances }) => instances.has(key));
    const to = newGroups.filter(({ instances }) => instances.has(key));
    if (from.length === 0 || to.length === 0 || from.some(({ name }) => to.some((one) => one.name === name))) return [];
    const names = (groups: readonly Group[]): string => groups.map(({ name }) => name).join(', ');
    const what = { ...startObjectRow(key), property: 'group', before: names(from), after: names(to) };
    // If a group has spare machines, only the live cluster shows which of them are nodes.
    const isNode = from.some(({ count, instances }) => count >= instances.size);
    return [isNode ? { ...what, effect: 'refused', note: WAY } : { ...what, effect: 'unknown', note: IF_IN_USE }];
  });
}

/**
 * Reads the groups from the held values. Static workers and their groups are stored there in full, because they are
 * held back while a worker is removed.
 */
function groupsOf({ held }: ClusterRecord): readonly Group[] {
  const objects = Object.entries(held[REMOVE_NODES] ?? {});
  const instances = objects.filter(([key]) => kindOf(key) === 'StaticInstance');
  return objects.flatMap(([key, group]): readonly Group[] => {
    const { count = 0, labelSelector } = fieldsAt(group, 'spec', 'staticInstances');
    if (kindOf(key) !== 'NodeGroup' || !isPlain(labelSelector)) return [];
    const selected = instances.filter(([, one]) => selects(labelSelector, fieldsAt(one, 'metadata', 'labels')));
    const name = nameOf(key);
    return [{ name, count: Number(count), instances: new Set(selected.map(([identity]) => identity)) }];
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
