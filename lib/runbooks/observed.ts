import { quorumOf } from '../topology/quorum';
import type { RunbookCluster } from './cluster';
import { OPERATIONS } from './codes';
import type { Procedure, ProcedureCase } from './procedure';
import { ONLY_CASE } from './procedure';
import type { Refusal } from './refusal';
import { createRejection } from './refusal';

/** The state of a cluster, as far as it is known. */
export interface Observed {
  /**
   * The masters that are lost.
   *
   * @default - unknown: the script checks the cluster
   */
  readonly dead?: readonly string[];
}

/** Why a procedure does not fit the observed state of the cluster. Undefined if it does. */
export function checkObservedState(
  cluster: RunbookCluster,
  { isForLostMajority = false, isForAnyLoss = false, cases = ONLY_CASE }: Procedure,
  { dead }: Observed,
): Refusal | undefined {
  if (dead === undefined) return undefined;
  const { masterNames: names } = cluster;
  const unknown = dead.find((host) => !names.includes(host));
  if (unknown !== undefined) {
    return createRejection(OPERATIONS.unknownHost, `no master is called ${unknown}`, `name one of ${names.join(', ')}`);
  }
  if (!isForLostMajority && dead.length > 0 && names.every((name) => dead.includes(name))) {
    const instead = 'power them on again. If they are lost permanently, create a new cluster, then run restore-cluster';
    return createRejection(OPERATIONS.noMajority, 'no master is left', instead);
  }
  const isLost = names.length - new Set(dead).size < (cluster.hasEtcd ? quorumOf(names.length) : 1);
  if (isLost !== isForLostMajority) {
    return isLost
      ? createRejection(
          OPERATIONS.noMajority,
          `${dead.join(' and ')} are lost, and they are the majority`,
          cluster.hasEtcd ? 'switch one of them on again, or run recover-quorum' : 'switch one of them on again',
        )
      : createRejection(
          OPERATIONS.hasMajority,
          'etcd still accepts writes',
          'replace-master, for one lost master at a time',
        );
  }
  if (isLost || isForAnyLoss) return undefined;
  // A case's first lost host is the procedure's target and must match. For the others, only their number matters.
  const fits = ({ lost: [about, ...others] }: ProcedureCase): boolean =>
    about === undefined ? dead.length === 0 : dead.includes(about) && others.length === new Set(dead).size - 1;
  if (cases.some(fits)) return undefined;
  const usual = cases.filter(({ result }) => result === undefined);
  const expected = usual.flatMap(({ lost }) => lost);
  // With an external etcd, masters are replaced one at a time, in any order.
  if (!cluster.hasEtcd && dead.some((host) => expected.includes(host))) return undefined;
  const other = dead.find((host) => !expected.includes(host)) ?? (expected.length > 0 ? dead[1] : undefined);
  if (other !== undefined) {
    const instead = other === cluster.arbiter ? 'replace-arbiter first' : `replace-master for ${other} first`;
    return createRejection(OPERATIONS.otherIsDead, `${other} is lost, too`, instead);
  }
  if (usual.length === 1 && expected[0] !== undefined && dead.length === 0) {
    const instead = 'rebuild-masters recreates healthy masters; restart-masters reboots them';
    return createRejection(OPERATIONS.isAlive, `${expected[0]} is alive`, instead);
  }
  return undefined;
}
