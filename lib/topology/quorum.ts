/**
 * Number of masters in a control plane. An even number tolerates no more losses than the next lower odd one.
 *
 * `2+arbiter`: two masters, and a small node that only runs the third etcd member.
 */
export type Replicas = 1 | 3 | 5 | 7 | '2+arbiter';

/** All values of `Replicas`. */
export const REPLICAS: readonly Replicas[] = [1, 3, 5, 7, '2+arbiter'];

/** The number of masters for a value. The arbiter does not count. */
export function mastersOf(replicas: Replicas): number {
  return replicas === '2+arbiter' ? 2 : replicas;
}

/** The number of etcd members. */
export function etcdMembersOf(replicas: Replicas): number {
  return replicas === '2+arbiter' ? 3 : replicas;
}

/** The number of members that must be alive for etcd to accept writes. */
export function quorumOf(members: number): number {
  return Math.floor(members / 2) + 1;
}

/** The number of members that can fail. */
export function tolerated(members: number): number {
  return members - quorumOf(members);
}

/** Whether a number of masters is valid: odd, or two with an arbiter, which is a third etcd member. */
export function isQuorate(masters: number, arbiter: boolean): boolean {
  return arbiter ? masters === 2 : masters % 2 === 1;
}
