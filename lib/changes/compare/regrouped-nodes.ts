import { isPlain } from '../../core/schema/type-guards';
import type { Change } from '../change';
import type { ClusterRecord } from '../lock/cluster-record';
import { subjectOf } from '../lock/object-keys';
import { kindOf } from '../lock/tracked-fields';

type Labels = Readonly<Record<string, unknown>>;

interface Group {
  readonly name: string;
  readonly count: number;
  /** The StaticInstances that it selects. */
  readonly instances: ReadonlySet<string>;
}

const WAY =
  'Deckhouse cannot move its node to another group. Remove the host from the program, carry out remove-nodes, and then add it to the other group';
const IF_IN_USE = 'Deckhouse cannot move a node to another group: only apply it while the instance is Pending';

/** StaticInstances of workers whose new labels take them from one group to another. */
export function regroupedNodes(before: ClusterRecord, after: ClusterRecord): readonly Change[] {
  const relabelled = Object.keys(before.objects).filter(
    (key) => kindOf(key) === 'StaticInstance' && before.objects[key] !== (after.objects[key] ?? before.objects[key]),
  );
  if (relabelled.length === 0) return [];
  const [were, are] = [groupsOf(before), groupsOf(after)];
  return relabelled.flatMap((key): readonly Change[] => {
    const [from = [], to = []] = [were, are].map((groups) => groups.filter(({ instances }) => instances.has(key)));
    if (from.length === 0 || to.length === 0 || from.some(({ name }) => to.some((one) => one.name === name))) return [];
    const [was, is] = [from, to].map((groups) => groups.map(({ name }) => name).join(', '));
    const what = { subject: subjectOf(key), property: 'group', before: was, after: is };
    // Of a group with spare machines, only the cluster knows which ones are nodes.
    const isNode = from.some(({ count, instances }) => count >= instances.size);
    return [isNode ? { ...what, effect: 'refused', note: WAY } : { ...what, effect: 'unknown', note: IF_IN_USE }];
  });
}

/** Static workers and their groups are in a record in full, because they are held back while one of them leaves. */
function groupsOf({ held }: ClusterRecord): readonly Group[] {
  const objects = Object.entries(held['remove-nodes'] ?? {});
  const instances = objects.filter(([key]) => kindOf(key) === 'StaticInstance');
  return objects.flatMap(([key, group]): readonly Group[] => {
    const { count = 0, labelSelector } = fieldsAt(group, 'spec', 'staticInstances');
    if (kindOf(key) !== 'NodeGroup' || !isPlain(labelSelector)) return [];
    const selected = instances.filter(([, one]) => selects(labelSelector, fieldsAt(one, 'metadata', 'labels')));
    const name = key.slice(key.indexOf('/') + 1);
    return [{ name, count: Number(count), instances: new Set(selected.map(([identity]) => identity)) }];
  });
}

function selects(selector: Labels, labels: Labels): boolean {
  const expressions: readonly unknown[] = Array.isArray(selector.matchExpressions) ? selector.matchExpressions : [];
  return (
    Object.entries(fieldsAt(selector, 'matchLabels')).every(([key, value]) => labels[key] === value) &&
    expressions.every((expression) => {
      const { key, operator, values } = fieldsAt(expression);
      const value = labels[String(key)];
      if (operator === 'Exists' || operator === 'DoesNotExist')
        return (value !== undefined) === (operator === 'Exists');
      return (Array.isArray(values) && values.includes(value)) === (operator === 'In');
    })
  );
}

function fieldsAt(document: unknown, ...path: readonly string[]): Labels {
  const found = path.reduce<unknown>((at, key) => (isPlain(at) ? at[key] : undefined), document);
  return isPlain(found) ? found : {};
}
