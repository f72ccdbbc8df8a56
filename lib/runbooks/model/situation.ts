import type { RunbookCluster } from '../cluster';
import { quorumOf } from '../../topology/quorum';
import type { Ailing, Ailment } from './ailments';
import { isHeard } from './ailments';
import type { Members } from './etcd-members';
import { votersOf, withLife } from './etcd-members';

/** A host as the plan has left it. */
export interface HostState {
  /** Whether it has a copy of the data of etcd, of this cluster and up to date. Without etcd: the keys of a master. */
  readonly hasData: boolean;
  /** Whether its API server runs. */
  readonly hasApi: boolean;
  /** Whether it is the etcd arbiter: it has a member, and runs no API server. */
  readonly isArbiter: boolean;
  /** Whether the API has a Node of its name. */
  readonly isNode: boolean;
  /** Whether there is a machine that answers. */
  readonly hasMachine: boolean;
  /** What is wrong with it. */
  readonly ailments: readonly Ailment[];
  /** Whether it is certain that nothing of an earlier life is on it. */
  readonly isClear: boolean;
  /** The parts that have the new version. */
  readonly upgraded: readonly UpgradedPart[];
  /** The members of an external etcd that its API server knows. */
  readonly etcdServers: readonly string[];
  /** The keys with which its API server reads Secrets. It writes with the first one. */
  readonly keys: readonly ('old' | 'new')[];
}

/** A part of a host that has a version of its own. */
export type UpgradedPart = 'control plane' | 'etcd' | 'kubelet';

/** The cluster at one moment of a plan, and what the steps before have made sure of. */
export interface Situation {
  /**
   * Whether the masters carry the etcd members. Where they do not, `members` are the masters themselves, and one that answers is
   * enough.
   */
  readonly hasEtcd: boolean;
  /** The etcd members, by the names of their hosts. */
  readonly members: Members;
  /**
   * The masters, and the other hosts that the plan has changed. The map belongs to one proof, which changes it in place: an upgrade is about
   * thousands of hosts, and a copy for each of them would take time by the square of their number.
   */
  readonly hosts: Map<string, HostState>;
  /** The workers at the beginning. Those that are not in `hosts` are as they were. */
  readonly workers: ReadonlySet<string>;
  /** How many hosts have a copy of the data. */
  readonly copies: number;
  /** How many API servers run. */
  readonly serving: number;
  /** Hosts whose Pods were sent away, and no new ones come. */
  readonly drained: readonly string[];
  /** Whether a snapshot has been proven by a restore, and is outside of the cluster. */
  readonly isSaved: boolean;
  /** Whether somebody has looked twice, and the majority was lost both times. */
  readonly isLost: boolean;
  /** Whether every member has answered since the last change, but for those that are known to be lost. */
  readonly isChecked?: boolean;
  /** Whether nothing has changed since then but that lost members were removed: more of them may go. */
  readonly isCheckedBesideLost?: boolean;
  /** The hosts that have each answered by themselves since the last change. */
  readonly asked?: readonly string[];
  /** The member that is certainly not the leader; without etcd on the masters, one beside which another answers. */
  readonly follower?: string;
  /** The lost members to which nobody sends any more. */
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
  ...{ hasData: false, hasApi: false, isArbiter: false, isNode: false, hasMachine: false, isClear: false },
  ailments: [],
  ...{ upgraded: [], etcdServers: [], keys: ['old'] },
};
const WORKER: HostState = { ...NOTHING, isNode: true, hasMachine: true };

/** A cluster in which everything works, but for hosts that are lost, and those with which something else is wrong. */
export function situationOf(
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
    ...{ hosts, workers: new Set(workers.map(({ name }) => name)), copies: hosts.size, drained: [] },
    serving: [...hosts.values()].filter(({ hasApi }) => hasApi).length,
    // Nothing that is done to masters without etcd touches its data.
    isSaved: !hasEtcd,
    ...{ isLost: false, reached: etcdServers, unused: [], fenced: [] },
  };
}

/** How many of the members must live for the cluster to take writes. */
export function neededOf({ hasEtcd, members }: Situation): number {
  return hasEtcd ? quorumOf(votersOf(members).length) : 1;
}

/** Whether the cluster takes writes. */
export function takesWrites(now: Situation): boolean {
  return votersOf(now.members).filter(({ isLive }) => isLive).length >= neededOf(now);
}

/** The state of a host. One that the plan has not named before is a new machine. */
export function hostOf({ hosts, workers }: Situation, name: string): HostState {
  return hosts.get(name) ?? (workers.has(name) ? WORKER : NOTHING);
}

/** Changes some hosts in place. Of the situation before, only what is not about single hosts still holds. */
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

/** The situation with some members stopped or started. What was known of the others is no longer known. */
export function withMembers(now: Situation, names: readonly string[], isLive: boolean): Situation {
  const members = names.reduce((all, name) => withLife(all, name, isLive), now.members);
  return unchecked({ ...now, members });
}

/** After a change the members have to be asked again, and may have another leader. */
export function unchecked({
  isChecked: _,
  isCheckedBesideLost: __,
  asked: ___,
  follower: ____,
  ...rest
}: Situation): Situation {
  return rest;
}
