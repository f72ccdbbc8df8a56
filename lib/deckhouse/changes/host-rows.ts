import { needsRunbook } from '../../changes/compare/field-effects';
import type { Records } from '../../changes/compare/platform-rules';
import type { ClusterRecord } from '../../changes/lock/cluster-record';
import { kindOf, nameOf } from '../../changes/lock/object-keys';
import { listLeavingWorkers } from '../../changes/rows/hosts';
import type { DraftRow } from '../../changes/target';
import { startHostRow } from '../../changes/target';
import { stringAt } from '../../core/schema/fields-at';

export const REMOVE_NODES = 'remove-nodes';
export const ADOPT_NODES = 'adopt-nodes';

/** Lists workers that are removed, nodes that are renamed, and those that gain or lose a StaticInstance. */
export function diffHosts(records: Records): readonly DraftRow[] {
  if (records.before.platform !== 'Deckhouse') return [];
  return [
    ...listRenamedNodes(records),
    // As soon as a group's count drops, Deckhouse would pick a machine itself and clean it up.
    ...listLeavingWorkers(records, REMOVE_NODES),
    ...listAdoptedNodes(records),
    ...listAbandonedNodes(records),
  ];
}

/** Without the runbook, Deckhouse would bootstrap these hosts again, or reject their StaticInstances. */
function listAdoptedNodes({ before, after }: Records): readonly DraftRow[] {
  return hostsThatGainInstance(before, after).map((name) => ({
    ...startHostRow(name, 'node'),
    after: 'a StaticInstance',
    ...needsRunbook(ADOPT_NODES),
  }));
}

/** Nodes that stay but lose their StaticInstance. Their group's count drops, so Deckhouse wipes a machine. */
function listAbandonedNodes({ before, after }: Records): readonly DraftRow[] {
  const note =
    'without its StaticInstance, Deckhouse wipes a machine of the group. Keep `ssh` or set `existingCredentials`, and do not set `bootstrapped` or `joinBy` for this host';
  return hostsThatGainInstance(after, before).map((name) => ({
    ...startHostRow(name, 'node'),
    property: 'set up by',
    before: 'a StaticInstance',
    effect: 'refused',
    note,
  }));
}

/** A runbook would remove the host under its old name, which wipes a machine that the program still has. */
function listRenamedNodes({ before, after }: Records): readonly DraftRow[] {
  const note =
    'a node cannot be renamed, and its address cannot go to another host. Remove it from the program, apply that, and then add the new host';
  const names = new Map(Object.entries(after.hosts).map(([name, { address }]) => [address, name]));
  // `moved` renames the hosts of a record, but not their objects.
  const instances = Object.values(before.held)
    .flatMap((values) => Object.entries(values))
    .filter(([key]) => kindOf(key) === 'StaticInstance')
    .map(([key, instance]) => [stringAt(instance, 'spec', 'address'), nameOf(key)] as const);
  const hosts = Object.entries(before.hosts).map(([name, { address }]) => [address, name] as const);
  return [...new Map([...hosts, ...instances])].flatMap(([address, name]): readonly DraftRow[] => {
    const next = address === undefined ? undefined : names.get(address);
    if (next === undefined || next === name) return [];
    return [{ ...startHostRow(name, 'node'), property: 'name', before: name, after: next, effect: 'refused', note }];
  });
}

/** Hosts that have the same role in both records, but a StaticInstance only in `to`. */
function hostsThatGainInstance(from: ClusterRecord, to: ClusterRecord): readonly string[] {
  const hasInstance = ({ objects }: ClusterRecord, name: string): boolean =>
    Object.hasOwn(objects, `StaticInstance/${name}`);
  return Object.keys(from.hosts)
    .filter((name) => from.hosts[name]!.role === to.hosts[name]?.role)
    .filter((name) => !hasInstance(from, name) && hasInstance(to, name));
}
