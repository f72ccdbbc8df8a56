import { SCALE_MASTERS } from '../../changes/compare/changed-masters';
import type { Records } from '../../changes/compare/platform-rules';
import type { ClusterRecord } from '../../changes/lock/cluster-record';
import { kindOf, nameOf } from '../../changes/lock/object-keys';
import type { DraftRow } from '../../changes/target';
import { startObjectRow } from '../../changes/target';
import { fieldAt } from '../../core/schema/fields-at';
import { ARBITER } from '../nodes/arbiter';
import { staticGroupsOf } from './static-groups';

const OF_WORKERS =
  'Deckhouse would choose a machine of the group, and wipe it. Remove a host from the program, so that remove-nodes wipes that one. ' +
  'For a StaticNode, remove it and delete its StaticInstance before you lower the count';
const OF_MASTERS =
  'Deckhouse would choose a master, and wipe it. Change `replicas` and the hosts, so that scale-masters removes it';

/**
 * Lists the groups whose count falls by more than a runbook removes, while the program keeps some of their machines.
 *
 * @param reported Rows of StaticInstances that already explain a lower count.
 */
export function listShrunkenGroups(records: Records, reported: readonly DraftRow[]): readonly DraftRow[] {
  const explained = new Set(reported.map(({ target }) => target.name));
  return [...listWorkerGroups(records, explained), ...listMasterGroups(records)];
}

function listWorkerGroups({ before, after }: Records, explained: ReadonlySet<string>): readonly DraftRow[] {
  const counts = new Map(staticGroupsOf(after).map(({ name, count }) => [name, count]));
  const stays = (key: string): boolean => Object.hasOwn(after.objects, key);
  // A host that loses its StaticInstance has a row of its own.
  const hasRow = (key: string): boolean =>
    explained.has(key) || (!stays(key) && Object.hasOwn(before.hosts, nameOf(key)));
  return staticGroupsOf(before).flatMap(({ name, count, instances }) => {
    const others = [...instances].filter((key) => !hasRow(key));
    const nodes = Math.min(count, instances.size);
    const wanted = counts.get(name) ?? 0;
    const isWiped = others.some(stays) && wanted < nodes - (instances.size - others.length);
    return isWiped ? [rejectCount(name, nodes, wanted, OF_WORKERS)] : [];
  });
}

/** If the masters change, their groups are held back. */
function listMasterGroups({ before, after }: Records): readonly DraftRow[] {
  const members = ({ masters, hosts, objects }: ClusterRecord): string => {
    const names = Object.keys(hosts).filter((name) => hosts[name]!.role !== 'worker');
    return [masters, ...names.sort().map((name) => [name, `StaticInstance/${name}` in objects])].join();
  };
  // `kvorum apply` records a live count whose StaticInstances are gone.
  const hasInstances = Object.keys(after.held[SCALE_MASTERS] ?? {}).some((key) => kindOf(key) === 'StaticInstance');
  if (!hasInstances || members(before) !== members(after)) return [];
  const countIn = ({ held }: ClusterRecord, group: string): number => {
    const values = held[SCALE_MASTERS];
    const key = `NodeGroup/${group}`;
    const instances = fieldAt(values, `${key} spec.staticInstances`) ?? fieldAt(values, key, 'spec', 'staticInstances');
    return Number(fieldAt(instances, 'count') ?? 0);
  };
  return ['master', ARBITER]
    .filter((group) => countIn(after, group) < countIn(before, group))
    .map((group) => rejectCount(group, countIn(before, group), countIn(after, group), OF_MASTERS));
}

function rejectCount(group: string, before: number, after: number, note: string): DraftRow {
  return { ...startObjectRow(`NodeGroup/${group}`), property: 'static nodes', before, after, effect: 'refused', note };
}
