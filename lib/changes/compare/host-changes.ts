import { tolerated } from '../../topology/quorum';
import type { Change } from '../change';
import type { ClusterRecord, RecordedHost } from '../lock/cluster-record';
import type { MastersOfCluster } from './changed-masters';
import { hasOtherMasters, movedMasters } from './changed-masters';
import { hostsInOtherZones } from './moved-hosts';

/** The runbook that changes which hosts are masters. */
const SCALE = 'scale-masters';
/** The runbook that takes workers out of a cluster. */
const REMOVE = 'remove-nodes';
/** The runbook that hands nodes over to Deckhouse. */
const ADOPT = 'adopt-nodes';

/** The runbook that gives hosts of kubeadm new machines in other zones. */
const MOVE = 'move-hosts';

/** Changes of hosts that need a runbook: other masters, hosts that move, workers that leave, nodes that Deckhouse takes over. */
export function guardedHostChanges(before: ClusterRecord, after: ClusterRecord): readonly Change[] {
  const moved = movedHosts(before, after);
  const known = new Set(moved.map(({ subject }) => subject));
  return [
    ...masterChanges(before, after).filter(({ subject }) => !known.has(subject)),
    ...moved,
    ...leavingWorkers(before, after),
    ...adoptedNodes(before, after),
    ...abandonedNodes(before, after),
  ];
}

/** Hosts whose zone is no longer for them. A disk cannot follow its machine there. */
function movedHosts(before: ClusterRecord, after: ClusterRecord): readonly Change[] {
  if (before.platform !== 'kubeadm') return [];
  return hostsInOtherZones(before.hosts, after.hosts).map(({ name, role, from, to }): Change => {
    const what = { subject: `${role} ${name}`, property: 'zone', before: from, after: to };
    return { ...what, effect: 'needs a runbook', runbook: MOVE };
  });
}

function namesOf({ hosts }: ClusterRecord, ...roles: readonly RecordedHost['role'][]): readonly string[] {
  return Object.keys(hosts)
    .filter((name) => roles.includes(hosts[name]!.role))
    .sort();
}

/** The members of etcd that may fail. Two masters always have an arbiter, which is the third member. */
function spareOf({ masters }: ClusterRecord): number {
  return tolerated(masters === 2 ? 3 : masters);
}

function mastersOf(record: ClusterRecord): MastersOfCluster {
  const addressed = (...roles: readonly RecordedHost['role'][]): (readonly [string, string | undefined])[] =>
    namesOf(record, ...roles).map((name) => [name, record.hosts[name]!.address]);
  return { count: record.masters, masters: new Map(addressed('master')), arbiter: addressed('arbiter')[0] };
}

function masterChanges(before: ClusterRecord, after: ClusterRecord): readonly Change[] {
  const [were, are] = [mastersOf(before), mastersOf(after)];
  const needs = { effect: 'needs a runbook' as const };
  if (!hasOtherMasters(were, are)) {
    return movedMasters(were, are).map(({ name, role, runbook }): Change => {
      const [from, to] = [before.hosts[name]!.address, after.hosts[name]!.address];
      return { subject: `${role} ${name}`, property: 'address', before: from, after: to, ...needs, runbook };
    });
  }
  if (were.count !== are.count) {
    const [from, to] = [were, are].map(({ count }) => (count === 2 ? '2+arbiter' : count));
    const note = `spare members ${spareOf(before)} -> ${spareOf(after)}`;
    return [{ subject: 'masters', before: from, after: to, ...needs, runbook: SCALE, note }];
  }
  const [from, to] = [were, are].map(({ masters }) => [...masters.keys()].join(', '));
  if (from !== to) return [{ subject: 'masters', before: from, after: to, ...needs, runbook: SCALE }];
  return [{ subject: 'arbiter', before: were.arbiter?.[0], after: are.arbiter?.[0], ...needs, runbook: SCALE }];
}

/** What happens to the machine of a worker that leaves, by the platforms that have a runbook for it. */
const MACHINE_OF_LEAVING: Readonly<Record<string, Pick<Change, 'note'>>> = {
  // As soon as the count of their group is lower, it would empty a machine of its own choice.
  Deckhouse: {},
  kubeadm: { note: 'its machine stays until that is accepted' },
};

/** Workers that the program no longer has. */
function leavingWorkers(before: ClusterRecord, after: ClusterRecord): readonly Change[] {
  if (!Object.hasOwn(MACHINE_OF_LEAVING, before.platform)) return [];
  const more = MACHINE_OF_LEAVING[before.platform];
  return Object.entries(before.hosts).flatMap(([name, { role, address }]): readonly Change[] =>
    role !== 'worker' || address === undefined || Object.hasOwn(after.hosts, name)
      ? []
      : [{ subject: `host ${name}`, before: address, effect: 'needs a runbook', runbook: REMOVE, ...more }],
  );
}

function isManaged({ objects }: ClusterRecord, name: string): boolean {
  return Object.hasOwn(objects, `StaticInstance/${name}`);
}

/** Hosts that keep their role, and have a StaticInstance in the second record only. */
function managedOnlyIn(one: ClusterRecord, other: ClusterRecord): readonly string[] {
  return Object.keys(one.hosts)
    .filter((name) => one.hosts[name]!.role === other.hosts[name]?.role)
    .filter((name) => !isManaged(one, name) && isManaged(other, name));
}

/** Nodes that get a StaticInstance. Without the runbook Deckhouse would set their hosts up again, or refuse the object. */
function adoptedNodes(before: ClusterRecord, after: ClusterRecord): readonly Change[] {
  return managedOnlyIn(before, after).map((name) => ({
    subject: `node ${name}`,
    after: 'a StaticInstance',
    effect: 'needs a runbook',
    runbook: ADOPT,
  }));
}

/**
 * Nodes that are meant to stay, and lose their StaticInstance: by `bootstrapped: true`, or with `ssh`. The count of their group falls
 * with it. For masters that may cost the quorum, so it is held back.
 */
function abandonedNodes(before: ClusterRecord, after: ClusterRecord): readonly Change[] {
  const note = 'the count of its group falls, and Deckhouse cleans up a machine: keep its StaticInstance';
  return managedOnlyIn(after, before).map((name): Change => {
    const what = { subject: `node ${name}`, property: 'set up by', before: 'a StaticInstance', note };
    const isWorker = after.hosts[name]!.role === 'worker';
    return isWorker ? { ...what, effect: 'unknown' } : { ...what, effect: 'needs a runbook', runbook: SCALE };
  });
}

/** Workers that come, go or move. */
export function workerChanges(before: ClusterRecord, after: ClusterRecord): readonly Change[] {
  const [were, are] = [namesOf(before, 'worker'), namesOf(after, 'worker')];
  const isHost = (record: ClusterRecord, name: string): boolean => Object.hasOwn(record.hosts, name);
  const come = are.filter((name) => !isHost(before, name));
  const gone = were.filter((name) => !isHost(after, name));
  const placeOf = ({ role, address }: RecordedHost): string => `${role} ${address}`;
  const moved = are.filter(
    (name) => isHost(before, name) && placeOf(before.hosts[name]!) !== placeOf(after.hosts[name]!),
  );
  const address = (record: ClusterRecord, name: string): string => record.hosts[name]?.address ?? 'a host';
  return [
    ...come.map((name): Change => ({
      subject: `host ${name}`,
      after: address(after, name),
      effect: 'adds or removes nodes',
    })),
    ...gone.map((name): Change => ({
      subject: `host ${name}`,
      before: address(before, name),
      effect: 'adds or removes nodes',
    })),
    ...moved.map((name): Change => {
      const [from, to] = [before.hosts[name]!.role, after.hosts[name]!.role];
      const subject = `host ${name}`;
      // The runbook for the masters makes a worker of it.
      if (from !== to)
        return { subject, property: 'role', before: from, after: to, effect: 'held back', runbook: SCALE };
      return { subject, before: address(before, name), after: address(after, name), effect: 'replaces nodes' };
    }),
  ];
}
