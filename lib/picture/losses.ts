import { quorumOf, tolerated } from '../topology/quorum';
import type { ClusterMap, MappedHost } from './cluster-map';
import { zonesOf } from './cluster-map';

/** The states of a cluster, from best to worst. Losing the quorum does not make it read-only: etcd rejects reads too. */
const OUTCOMES = [
  'serves',
  'serves without a spare',
  'serves its nodes only',
  'unreachable',
  'no quorum',
  'gone',
] as const;

/** The state of a cluster after a loss. */
export type Outcome = (typeof OUTCOMES)[number];

const SORTS = ['master', 'arbiter', 'etcd member', 'balancer', 'etcd balancer', 'zone', 'worker', 'majority'] as const;

/** Something that can be lost, and the state of the cluster without it. */
export interface Loss {
  readonly sort: (typeof SORTS)[number];
  readonly name: string;
  readonly outcome: Outcome;
  /** The reason for the outcome, or the remedy. */
  readonly note: string;
}

type Verdict = Pick<Loss, 'outcome' | 'note'>;

const NO_WAY_TO_ETCD: Verdict = { outcome: 'unreachable', note: 'the API servers cannot reach etcd' };

/** The loss of each host, zone and balancer, and of the smallest set of members that breaks the quorum. */
export function computeLosses(map: ClusterMap): readonly Loss[] {
  const { hosts, members, route } = map;
  const ofHosts = hosts.map((host): Loss => {
    // Losing a whole hypervisor with its guests counts as losing its zone.
    const name = host.role === 'balancer' && host.zone === host.name ? `balancer on ${host.name}` : host.name;
    return {
      sort: host.role === 'etcd' ? 'etcd member' : host.role,
      name,
      ...verdictAfterLoss(map, (other) => other === host),
    };
  });
  // A host with an unknown zone could be in any zone, so no zone loss is guaranteed to be harmless.
  const isPlaced = unplacedHosts(map).length === 0;
  const ofZones = zonesOf(hosts)
    .map((name): Loss => ({ sort: 'zone', name, ...verdictAfterLoss(map, ({ zone }) => zone === name) }))
    .filter((loss) => isPlaced || !serves(loss));
  const ofBalancer: readonly Loss[] =
    route.balancer === undefined ? [] : [{ sort: 'balancer', name: route.balancer, ...withoutEndpoint(map) }];
  const ofEtcdBalancers = map.etcdBalancers.map((name): Loss => ({
    sort: 'etcd balancer',
    name,
    ...(route.etcd?.length === 1
      ? NO_WAY_TO_ETCD
      : { outcome: 'serves', note: 'the API servers have other routes to etcd' }),
  }));
  const most = members.slice(-1 - tolerated(members.length));
  const ofMost: readonly Loss[] =
    most.length < 2
      ? []
      : [
          {
            sort: 'majority',
            name: `${most.length} etcd members at once`,
            ...verdictAfterLoss(map, (host) => most.includes(host)),
          },
        ];
  return [...ofHosts, ...ofZones, ...ofBalancer, ...ofEtcdBalancers, ...ofMost].sort(
    (a, b) => SORTS.indexOf(a.sort) - SORTS.indexOf(b.sort),
  );
}

/** The hosts on which the API depends, and whose zone is unknown. */
export function unplacedHosts({ hosts }: ClusterMap): readonly MappedHost[] {
  return hosts.filter(({ role, zone }) => role !== 'worker' && zone === undefined);
}

/** Whether clients and nodes can still use the API. */
export function serves({ outcome }: Verdict): boolean {
  return OUTCOMES.indexOf(outcome) <= OUTCOMES.indexOf('serves without a spare');
}

/** The most harmful loss of a kind. Undefined if the cluster has nothing of that kind. */
export function worstOf(losses: readonly Loss[], sort: Loss['sort']): Loss | undefined {
  return losses
    .filter((loss) => loss.sort === sort)
    .sort((a, b) => OUTCOMES.indexOf(b.outcome) - OUTCOMES.indexOf(a.outcome))[0];
}

/** One line for each kind of loss that a change makes better or worse. */
export function changedOutcomes(before: ClusterMap, after: ClusterMap): readonly string[] {
  // A record whose route is unknown would be evaluated as a different cluster.
  if (Object.keys(before.route).length === 0) return [];
  const were = computeLosses(before);
  const are = computeLosses(after);
  return (['master', 'etcd member', 'balancer', 'etcd balancer', 'zone'] as const).flatMap((sort) => {
    const from = worstOf(were, sort)?.outcome;
    const to = worstOf(are, sort)?.outcome;
    return from === undefined || to === undefined || from === to
      ? []
      : [`after the loss of one ${sort}: ${from} -> ${to}`];
  });
}

function verdictAfterLoss(map: ClusterMap, isLost: (host: MappedHost) => boolean): Verdict {
  if (![...map.members, ...map.masters, ...map.holders].some(isLost))
    return { outcome: 'serves', note: 'the control plane is not affected' };
  const left = (hosts: readonly MappedHost[]): number => hosts.filter((host) => !isLost(host)).length;
  const members = left(map.members);
  const masters = left(map.masters);
  const holders = left(map.holders);
  const spare = members - quorumOf(map.members.length);
  const ofEtcd = `${members} of ${map.members.length} etcd members left`;
  if (members === 0) return { outcome: 'gone', note: 'no etcd member left; if permanently, only a backup helps' };
  if (spare < 0) return { outcome: 'no quorum', note: `${ofEtcd}: kubectl fails, Pods keep running` };
  if (masters === 0) return { outcome: 'unreachable', note: 'no API server left; etcd keeps the data' };
  if (map.askedMembers.length > 0 && left(map.askedMembers) + map.etcdBalancers.length === 0) return NO_WAY_TO_ETCD;
  if (map.holders.length > 0 && holders === 0) return withoutEndpoint(map);
  const last = [
    ...(spare === 0 ? [ofEtcd] : []),
    ...(masters === 1 ? ['1 API server left'] : []),
    ...(holders === 1 ? ['1 host left for the address'] : []),
  ];
  const isOnlyBalancer = ![...map.members, ...map.masters].some(isLost);
  return last.length > 0
    ? { outcome: 'serves without a spare', note: last.join('; ') }
    : { outcome: 'serves', note: isOnlyBalancer ? `${holders} hosts left for the address` : ofEtcd };
}

function withoutEndpoint({ route }: ClusterMap): Verdict {
  return route.nodeLocal === true
    ? { outcome: 'serves its nodes only', note: 'users and CI must connect to a master directly' }
    : { outcome: 'unreachable', note: 'no route to the API servers; Pods keep running' };
}
