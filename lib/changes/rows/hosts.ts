import { tolerated } from '../../topology/quorum';
import type { MastersOfCluster } from '../compare/changed-masters';
import { hasOtherMasters, movedMasters, SCALE_MASTERS } from '../compare/changed-masters';
import { isMachineConfigRow, isNewMachine } from '../compare/deliveries';
import { needsRunbook } from '../compare/field-effects';
import type { Comparison, Records } from '../compare/platform-rules';
import { hostOfTarget } from '../compare/platform-rules';
import type { ClusterRecord, RecordedHost } from '../lock/cluster-record';
import { nameOf } from '../lock/object-keys';
import type { DraftRow } from '../target';
import { startHostRow, startRow, targetId } from '../target';

/** The host changes that need a runbook or a review: changed masters, and whatever the platforms guard. */
export function diffGuardedHosts(comparison: Comparison): readonly DraftRow[] {
  const platformRows = comparison.platforms.flatMap((platform) => platform.diffHosts?.(comparison) ?? []);
  // A master in another zone also has another address. The runbook for the move covers both.
  const moved = new Set(
    platformRows.filter(({ property }) => property === 'zone').map(({ target }) => targetId(target)),
  );
  return [...diffMasters(comparison).filter(({ target }) => !moved.has(targetId(target))), ...platformRows];
}

/** Rows for the workers that the program no longer has, for a platform with a runbook that removes them. */
export function listLeavingWorkers({ before, after }: Records, runbook: string): readonly DraftRow[] {
  return Object.entries(before.hosts)
    .filter(
      ([name, { role, address }]) => role === 'worker' && address !== undefined && !Object.hasOwn(after.hosts, name),
    )
    .map(([name, { address }]) => ({ ...startHostRow(name), before: address, ...needsRunbook(runbook) }));
}

/**
 * Rows for the workers that are added, removed or moved.
 *
 * @param reported Earlier rows. A worker that already has one gets no second row, unless only its machine config has
 * one, which does not show an address.
 */
export function diffWorkers(
  { before, after, platforms }: Comparison,
  reported: readonly DraftRow[],
): readonly DraftRow[] {
  const hidesAddress = (row: DraftRow): boolean => {
    const host = nameOf(row.target.name);
    return isMachineConfigRow(row) && before.hosts[host]?.role === 'worker' && isNewMachine({ before, after }, host);
  };
  const reportedHosts = new Set(
    reported.filter((row) => !hidesAddress(row)).map(({ target }) => hostOfTarget(target, platforms)),
  );
  const workersOf = (record: ClusterRecord): readonly string[] =>
    hostNamesWithRole(record, 'worker').filter((name) => !reportedHosts.has(name));
  const addressIn = (record: ClusterRecord, name: string): string => record.hosts[name]?.address ?? 'a host';
  const effect = 'adds or removes nodes';

  const added = workersOf(after)
    .filter((name) => !Object.hasOwn(before.hosts, name))
    .map((name): DraftRow => ({ ...startHostRow(name), after: addressIn(after, name), effect }));
  const removed = workersOf(before)
    .filter((name) => !Object.hasOwn(after.hosts, name))
    .map((name): DraftRow => ({ ...startHostRow(name), before: addressIn(before, name), effect }));
  const changed = workersOf(after)
    .filter((name) => Object.hasOwn(before.hosts, name))
    .flatMap((name): readonly DraftRow[] => {
      const { role, address } = before.hosts[name]!;
      if (role !== 'worker') {
        const values = { property: 'role', before: role, after: 'worker' };
        return [{ ...startHostRow(name), ...values, effect: 'held back', runbook: SCALE_MASTERS }];
      }
      if (address === after.hosts[name]!.address) return [];
      const values = { before: addressIn(before, name), after: addressIn(after, name) };
      return [{ ...startHostRow(name), ...values, effect: 'replaces nodes' }];
    });
  return [...added, ...removed, ...changed];
}

function diffMasters({ before, after }: Records): readonly DraftRow[] {
  const from = recordedMasters(before);
  const to = recordedMasters(after);
  if (!hasOtherMasters(from, to)) {
    return movedMasters(from, to).map(({ name, role, runbook }) => {
      const values = { before: before.hosts[name]!.address, after: after.hosts[name]!.address };
      return { ...startHostRow(name, role), property: 'address', ...values, ...needsRunbook(runbook) };
    });
  }
  const verdict = needsRunbook(SCALE_MASTERS);
  if (from.count !== to.count) {
    const replicas = ({ count }: MastersOfCluster): number | string => (count === 2 ? '2+arbiter' : count);
    const note = `spare members ${spareMembers(before)} -> ${spareMembers(after)}`;
    return [{ ...startRow('cluster', 'masters'), before: replicas(from), after: replicas(to), ...verdict, note }];
  }
  const names = ({ masters }: MastersOfCluster): string => [...masters.keys()].join(', ');
  if (names(from) !== names(to)) {
    return [{ ...startRow('cluster', 'masters'), before: names(from), after: names(to), ...verdict }];
  }
  return [{ ...startRow('cluster', 'arbiter'), before: from.arbiter?.[0], after: to.arbiter?.[0], ...verdict }];
}

function hostNamesWithRole({ hosts }: ClusterRecord, role: RecordedHost['role']): readonly string[] {
  return Object.keys(hosts)
    .filter((name) => hosts[name]!.role === role)
    .sort();
}

/** How many etcd members may fail. Two masters always have an arbiter, which is the third member. */
function spareMembers({ masters }: ClusterRecord): number {
  return tolerated(masters === 2 ? 3 : masters);
}

function recordedMasters(record: ClusterRecord): MastersOfCluster {
  const addresses = (role: RecordedHost['role']): (readonly [string, string | undefined])[] =>
    hostNamesWithRole(record, role).map((name) => [name, record.hosts[name]!.address]);
  return { count: record.masters, masters: new Map(addresses('master')), arbiter: addresses('arbiter')[0] };
}
