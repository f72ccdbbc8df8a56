import type { RunbookCluster } from '../cluster';
import { quorumOf } from '../../topology/quorum';
import type { Ailing, Ailment } from './ailments';
import { isHeard } from './ailments';
import type { Members } from './etcd-members';
import { votersOf, withLife } from './etcd-members';

/** The state of a host at some point in a plan. */
export interface HostState {
  /** Whether it has a current copy of this cluster's etcd data. With an external etcd: whether it has a master's keys. */
  readonly hasData: boolean;
  /** Whether its API server runs. */
  readonly hasApi: boolean;
  /** Whether it is the etcd arbiter: it has a member, and runs no API server. */
  readonly isArbiter: boolean;
  /** Whether a Node with its name exists. */
  readonly isNode: boolean;
  /** Whether it has a reachable machine. */
  readonly hasMachine: boolean;
  /** What is wrong with it. */
  readonly ailments: readonly Ailment[];
  /** Whether it is certain to have no leftovers from an earlier membership. */
  readonly isClear: boolean;
  /** The parts that have the new version. */
  readonly upgraded: readonly UpgradedPart[];
  /** The external etcd members that its API server is configured with. */
  readonly etcdServers: readonly string[];
  /** The keys with which its API server reads Secrets. It writes with the first one. */
  readonly keys: readonly ('old' | 'new')[];
}

/** A host component that has its own version. */
export type UpgradedPart = 'control plane' | 'etcd' | 'kubelet';

/** The cluster at one point in a plan, and what the earlier steps have established. */
export interface Situation {
  /** Whether the masters run the etcd members. If not, `members` are the masters themselves, and one live master is enough. */
  readonly hasEtcd: boolean;
  /** The etcd members, by host name. */
  readonly members: Members;
  /**
   * The masters, and the other hosts that the plan has changed. The map belongs to one proof, which mutates it. An
   * upgrade can involve thousands of hosts, so copying the map for each would take quadratic time.
   */
  readonly hosts: Map<string, HostState>;
  /** The workers at the start. Those that are not in `hosts` are unchanged. */
  readonly workers: ReadonlySet<string>;
  /** How many hosts have a copy of the data. */
  readonly copies: number;
  /** How many API servers run. */
  readonly serving: number;
  /** Hosts that are drained and cordoned. */
  readonly drained: readonly string[];
  /** Whether a snapshot has been verified by a restore, and is stored outside the cluster. */
  readonly isSaved: boolean;
  /** Whether two checks have both found the quorum lost. */
  readonly isLost: boolean;
  /** Whether every member has responded since the last change, except those that are known to be lost. */
  readonly isChecked?: boolean;
  /** Whether the only changes since that check were removals of lost members, so that more of them may be removed. */
  readonly isCheckedBesideLost?: boolean;
  /** The hosts that have responded to a direct check since the last change. */
  readonly asked?: readonly string[];
  /** The member that is known not to be the leader. With an external etcd, a master that is not the only live one. */
  readonly follower?: string;
  /** The lost members to which the others no longer send. */
  readonly silent?: readonly string[];
  /** Members of an external etcd that every master has reached. */
  readonly reached: readonly string[];
  /** Whether every Secret is encrypted with the new key. */
  readonly isRewritten?: boolean;
  /** Members that no client uses any more. */
  readonly unused: readonly string[];
  /** Hosts that cannot come back with old data while the plan runs. */
  readonly fenced: readonly string[];
}

const NOTHING: HostState = {
  hasData: false,
  hasApi: false,
  isArbiter: false,
  isNode: false,
  hasMachine: false,
  isClear: false,
  ailments: [],
  upgraded: [],
  etcdServers: [],
  keys: ['old'],
};
const WORKER: HostState = { ...NOTHING, isNode: true, hasMachine: true };

/** The initial situation: a healthy cluster, except for the lost and ailing hosts. */
export function initialSituation(
  { masters, workers, hasKubernetes: isNode, hasEtcd, arbiter, etcdServers = [] }: RunbookCluster,
  lost: readonly string[],
  ailing: Ailing = {},
): Situation {
  const isLive = (name: string): boolean => !lost.includes(name) && isHeard(ailing[name] ?? []);
  const stateOf = (name: string): HostState => {
    const isArbiter = name === arbiter;
    const hasApi = isNode && isLive(name) && !isArbiter;
    const state = { hasMachine: !lost.includes(name), ailments: ailing[name] ?? [] };
    return { ...NOTHING, ...state, hasData: true, hasApi, isArbiter, isNode, etcdServers };
  };
  const hosts = new Map(masters.map(({ name }) => [name, stateOf(name)]));
  return {
    hasEtcd,
    members: new Map(masters.map(({ name }) => [name, { isLearner: false, isStarted: true, isLive: isLive(name) }])),
    hosts,
    workers: new Set(workers.map(({ name }) => name)),
    copies: hosts.size,
    drained: [],
    serving: [...hosts.values()].filter(({ hasApi }) => hasApi).length,
    // With an external etcd, nothing that is done to the masters affects its data.
    isSaved: !hasEtcd,
    isLost: false,
    reached: etcdServers,
    unused: [],
    fenced: [],
  };
}

/** How many members must be live for the cluster to accept writes. */
export function neededOf({ hasEtcd, members }: Situation): number {
  return hasEtcd ? quorumOf(votersOf(members).length) : 1;
}

/** Whether the cluster accepts writes. */
export function canWrite(now: Situation): boolean {
  return votersOf(now.members).filter(({ isLive }) => isLive).length >= neededOf(now);
}

/** The state of a host. A host that the plan has not mentioned yet is a new machine. */
export function hostOf({ hosts, workers }: Situation, name: string): HostState {
  return hosts.get(name) ?? (workers.has(name) ? WORKER : NOTHING);
}

/** Updates some hosts in place. This invalidates the per-host state of the previous situation. */
export function withHosts(now: Situation, names: readonly string[], change: Partial<HostState>): Situation {
  let { copies, serving } = now;
  for (const name of names) {
    const before = hostOf(now, name);
    const state = { ...before, ...change };
    copies += Number(state.hasData) - Number(before.hasData);
    serving += Number(state.hasApi) - Number(before.hasApi);
    now.hosts.set(name, state);
  }
  return { ...now, copies, serving };
}

/** Stops or starts some members. This invalidates earlier checks of the others. */
export function withMembers(now: Situation, names: readonly string[], isLive: boolean): Situation {
  const members = names.reduce((all, name) => withLife(all, name, isLive), now.members);
  return unchecked({ ...now, members });
}

/** Resets the checks after a change. The members must be checked again, and the leader may have changed. */
export function unchecked({
  isChecked: _,
  isCheckedBesideLost: __,
  asked: ___,
  follower: ____,
  ...rest
}: Situation): Situation {
  return rest;
}
