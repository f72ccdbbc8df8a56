import type { Records } from '../../changes/compare/platform-rules';
import { kindOf } from '../../changes/lock/object-keys';
import type { DraftRow } from '../../changes/target';
import { startObjectRow } from '../../changes/target';
import type { StaticGroup } from './static-groups';
import { staticGroupsOf } from './static-groups';

const WAY =
  'Deckhouse cannot move its node to another group. Remove the host from the program, run remove-nodes, and then add it to the other group';
const IF_IN_USE = 'Deckhouse cannot move a node to another group: only apply it while the instance is Pending';

/** Lists worker StaticInstances whose new labels move them to another group. */
export function listRegroupedNodes({ before, after }: Records): readonly DraftRow[] {
  const relabelled = Object.keys(before.objects).filter(
    (key) => kindOf(key) === 'StaticInstance' && before.objects[key] !== (after.objects[key] ?? before.objects[key]),
  );
  if (relabelled.length === 0) return [];
  const oldGroups = staticGroupsOf(before).filter(({ hasSelector }) => hasSelector);
  const newGroups = staticGroupsOf(after).filter(({ hasSelector }) => hasSelector);
  return relabelled.flatMap((key): readonly DraftRow[] => {
    const from = oldGroups.filter(({ instances }) => instances.has(key));
    const to = newGroups.filter(({ instances }) => instances.has(key));
    if (from.length === 0 || to.length === 0 || from.some(({ name }) => to.some((one) => one.name === name))) return [];
    const names = (groups: readonly StaticGroup[]): string => groups.map(({ name }) => name).join(', ');
    const what = { ...startObjectRow(key), property: 'group', before: names(from), after: names(to) };
    // If a group has spare machines, only the live cluster shows which of them are nodes.
    const isNode = from.some(({ count, instances }) => count >= instances.size);
    return [isNode ? { ...what, effect: 'refused', note: WAY } : { ...what, effect: 'unknown', note: IF_IN_USE }];
  });
}
