import { quorumOf } from '../../topology/quorum';

/** An etcd member, as the other members see it. */
export interface Member {
  /** Whether it is a learner, which replicates but does not vote. */
  readonly isLearner: boolean;
  /** Whether it has ever started. A member that was added but never started has no name. */
  readonly isStarted: boolean;
  /** Whether the others reach it. */
  readonly isLive: boolean;
}

/** The members, by host name. */
export type Members = ReadonlyMap<string, Member>;

/** The errors with which etcd rejects a membership change, in etcd's wording. */
export type EtcdRefusal =
  | 'context deadline exceeded'
  | 'unhealthy cluster'
  | 'not enough started members'
  | 'too many learner members in cluster'
  | 'Peer URLs already exists'
  | 'member not found'
  | 'can only promote a learner member which is in sync with leader';

/** The members that vote. */
export function votersOf(members: Members): readonly Member[] {
  return [...members.values()].filter(({ isLearner }) => !isLearner);
}

/** Whether etcd accepts writes. */
export function hasMajority(members: Members): boolean {
  const voters = votersOf(members);
  return voters.length > 0 && voters.filter(({ isLive }) => isLive).length >= quorumOf(voters.length);
}

/** Adds a member that has not started yet. */
export function addMember(members: Members, name: string, isLearner: boolean): Members | EtcdRefusal {
  const voters = votersOf(members);
  const started = voters.filter((voter) => voter.isStarted).length;
  // etcd allows growing from one member to two, although the quorum then needs both.
  const isSecond = voters.length === 1 && started === 1;
  if (!isLearner && !isSecond && started < quorumOf(voters.length + 1)) return 'not enough started members';
  if (voters.some(({ isLive }) => !isLive)) return 'unhealthy cluster';
  if (members.has(name)) return 'Peer URLs already exists';
  if (isLearner && voters.length < members.size) return 'too many learner members in cluster';
  return new Map(members).set(name, { isLearner, isStarted: false, isLive: false });
}

/** Marks a member as running or down. */
export function withLife(members: Members, name: string, isLive: boolean): Members {
  const member = members.get(name);
  if (member === undefined) return members;
  return new Map(members).set(name, { ...member, isLive, isStarted: member.isStarted || isLive });
}

/** Promotes a learner to a voting member. */
export function promoteLearner(members: Members, name: string): Members | EtcdRefusal {
  if (!hasMajority(members)) return 'context deadline exceeded';
  const member = members.get(name);
  if (member === undefined) return 'member not found';
  if (!member.isLive) return 'can only promote a learner member which is in sync with leader';
  return new Map(members).set(name, { ...member, isLearner: false });
}

/** Removes a member. */
export function removed(members: Members, name: string): Members | EtcdRefusal {
  const member = members.get(name);
  if (member === undefined) return 'member not found';
  const rest = new Map(members);
  rest.delete(name);
  if (member.isLearner) return hasMajority(members) ? rest : 'context deadline exceeded';
  const voters = votersOf(members);
  const others = votersOf(rest);
  if (others.length === 0 || others.filter(({ isStarted }) => isStarted).length < quorumOf(others.length)) {
    return 'not enough started members';
  }
  const live = voters.filter(({ isLive }) => isLive).length;
  if (member.isLive && live - 1 < 1 + Math.floor((voters.length - 1) / 2)) return 'unhealthy cluster';
  return hasMajority(members) ? rest : 'context deadline exceeded';
}
