import type { RunbookCluster } from '../cluster';
import { OPERATIONS } from '../codes';
import type { Procedure } from '../procedure';
import type { Refusal } from '../refusal';
import { createRejection } from '../refusal';
import type { Step } from '../step';
import { backUpResult, findTools } from '../steps/backup';
import { checkSurvivor } from '../steps/members';
import { startEtcd, stopControlPlane, stopEtcd } from '../steps/processes';
import {
  beginRecovery,
  checkQuorumStillLost,
  endRecovery,
  findSurvivor,
  ONLY_SURVIVOR_SERVES,
} from '../steps/recovery';
import { prepareRestore, RESTORE_VARIABLES, restoredFolder, singleMemberLines, swapData } from '../steps/restore';
import { DATABASE, salvage, WARN_OF_LOSS } from '../steps/salvage';
import type { RunbookText } from '../text';
import { text } from '../text';

/** The parts of a recovery that depend on the platform. */
export interface Recovery {
  /** How to renew certificates, for when etcd is unreachable because they have expired. */
  readonly renewal: string;
  /** More lines before the first step; undefined for none. */
  readonly opening?: string;
  /** Code that stops the script if a host's data cannot be used. Undefined if any host's data will do. */
  readonly notWithIt?: string;
  /** The step that prevents the other masters from coming back. */
  readonly fence: Step;
  /** The step that starts the survivor's API server. Undefined for an etcd without Kubernetes. */
  readonly startApi?: Step;
  /** The steps after the survivor has responded. Undefined for none. */
  readonly more?: readonly Step[];
  /** How to get from the one remaining master back to the full set. */
  readonly afterwards: RunbookText;
}

/** Two lost masters out of three would form a quorum of their own if they were powered on together. */
export const ONE_MASTER_NOW = text(
  'The cluster now has one master. Bring the others back one at a time with replace-master. Never power on two of them with their old disks: they would form the old cluster again (split brain).',
);

/** Builds a single-master cluster from the newest remaining data. */
export function recoverQuorum(cluster: RunbookCluster, recovery: Recovery): Procedure | Refusal {
  const { masterNames: names, mastersWithApi, hasKubernetes } = cluster;
  if (names.length === 1) {
    const instead =
      'start its etcd again. If etcd cannot read its data, run restore-cluster with a snapshot or a copy of member/snap/db';
    return createRejection(OPERATIONS.onlyMaster, 'quorum recovery does not apply to a single master', instead);
  }
  const { renewal, notWithIt, fence, startApi, more = [], afterwards } = recovery;
  const survivor = ['$survivor'];
  const stopEtcdOfIt = stopEtcd(cluster, survivor);
  return {
    name: 'recover-quorum',
    purpose: text('Recovers the cluster after etcd has lost quorum.'),
    notFor: text('If the lost masters can be powered on again: the cluster then recovers automatically.'),
    needs: text(
      'One master with its data intact. Keep the unreachable masters powered off, even after this runbook ends, until `replace-master` prompts for each one.',
    ),
    options: [
      {
        name: 'survivor',
        type: 'master',
        help: text('the master whose data is kept (default: the one with the newest data)'),
        otherwise: "''",
      },
      DATABASE,
    ],
    opening: [
      findSurvivor(cluster, renewal, notWithIt),
      '# Before anything is stopped, also on the others.',
      `if [ "$mode" = run ]; then confirm "$cluster" && confirmed=${hasKubernetes ? 'stop-api' : 'stop-etcd'}; fi`,
      restoredFolder(cluster),
      singleMemberLines(cluster),
      ONLY_SURVIVOR_SERVES,
      WARN_OF_LOSS,
      ...(recovery.opening === undefined ? [] : [recovery.opening]),
    ].join('\n'),
    runsEtcd: true,
    variables: RESTORE_VARIABLES,
    steps: [
      findTools(survivor),
      checkQuorumStillLost(cluster),
      fence,
      ...(hasKubernetes
        ? [beginRecovery(stopControlPlane(cluster, survivor)), stopEtcdOfIt]
        : [beginRecovery(stopEtcdOfIt)]),
      salvage(cluster),
      prepareRestore(cluster, survivor, true),
      swapData(cluster, survivor),
      startEtcd(cluster, survivor),
      ...(startApi === undefined ? [] : [startApi]),
      checkSurvivor(cluster),
      ...more,
      backUpResult(cluster),
      endRecovery(),
    ],
    afterwards,
    cases: mastersWithApi.map((name) => {
      const others = names.filter((other) => other !== name);
      return { binding: { $survivor: [name], $others: others, $gone: others }, lost: others };
    }),
    result: survivor,
    isForLostMajority: true,
  };
}
