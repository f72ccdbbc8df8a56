import { BashFile } from '../../../runbooks/bash-file';
import type { Procedure } from '../../../runbooks/procedure';
import type { Step } from '../../../runbooks/step';
import { findTools } from '../../../runbooks/steps/backup';
import { suspendClone, watchClone } from '../../../runbooks/steps/clone';
import { checkSurvivor } from '../../../runbooks/steps/members';
import { startEtcd, stopControlPlane, stopEtcd } from '../../../runbooks/steps/processes';
import { checkStillUnreachable, OTHERS_ARE_GONE } from '../../../runbooks/steps/recovery';
import {
  endRestore,
  FIND_CLONE,
  FOREIGN,
  IDENTITY,
  prepareRestore,
  RESTORE_VARIABLES,
  restoredFolder,
  ROUND,
  singleMemberLines,
  SNAPSHOT,
  swapData,
} from '../../../runbooks/steps/restore';
import { text } from '../../../runbooks/text';
import { releaseHas } from '../../release-features';
import type { DeckhouseRunbookCluster } from '../cluster';
import { checkHostHealth, waitForEmptyQueue } from '../steps/checks';
import { letGoOfOthers } from '../steps/lost-machines';
import { resumeFencing, SET_MAINTENANCE, withFencingPaused } from '../steps/node-fencing';
import { FIND_ARCHIVE, findOldKeys, putOldKeys, takeOldCa } from '../steps/old-keys';
import { fenceMasters, oneMasterNow, startApi } from '../steps/recovery';
import source from './restore-static-cluster.sh';

const BASH = new BashFile(source);

/** Additional steps for a cloud, where dhctl stores its list of machines in the cluster. */
export interface StateOfDhctl {
  /** The step that saves the state before anything is stopped. */
  readonly keep: Step;
  /** The steps that restore the state once the API is up. */
  readonly putBack: readonly Step[];
}

/**
 * Restores a Deckhouse cluster from a snapshot on one master, as the Deckhouse documentation requires. The other
 * masters rejoin as new ones.
 *
 * @param dhctl Undefined if the user provides the machines.
 */
export function restoreStaticCluster(cluster: DeckhouseRunbookCluster, dhctl?: StateOfDhctl): Procedure {
  const { masterNames: names, mastersWithApi, bootstrapped } = cluster;
  const isSingle = names.length === 1;
  const survivor = ['$survivor'];
  const machine = { name: '$survivor', address: '' };
  const stopApi = stopControlPlane(cluster, isSingle ? survivor : ['$survivor', '$others']);
  const whenApiAnswers = dhctl?.putBack ?? [];
  return {
    name: 'restore-cluster',
    purpose: text('Restores the whole cluster from a snapshot.'),
    notFor: text(
      'To restore single objects, use `restore-objects`. If masters are lost, prefer `recover-quorum`: it keeps data newer than the snapshot.',
    ),
    needs: isSingle
      ? text('The snapshot. Everything that was written after it is lost.')
      : text('The snapshot. Everything written after it is lost. One master is kept, and Deckhouse wipes the others.'),
    options: [
      SNAPSHOT,
      {
        name: 'survivor',
        type: 'master',
        help: text('the master that is kept (default: the one that dhctl has set up)'),
        otherwise: bootstrapped[0] ?? names[0]!,
      },
      ROUND,
      FOREIGN,
    ],
    opening: [
      IDENTITY,
      FIND_CLONE,
      FIND_ARCHIVE,
      restoredFolder(cluster),
      singleMemberLines(cluster),
      ...(isSingle ? [] : [BASH.lines('find_others'), OTHERS_ARE_GONE]),
    ].join('\n'),
    runsEtcd: true,
    variables: [...RESTORE_VARIABLES, 'is_clone'],
    steps: [
      findTools(survivor),
      prepareRestore(cluster, survivor),
      findOldKeys(cluster),
      ...(isSingle ? [] : [checkStillUnreachable(cluster)]),
      ...(dhctl === undefined ? [] : [dhctl.keep]),
      {
        ...withFencingPaused(stopApi, ...(releaseHas(cluster.release, 'controlPlaneNodes') ? [SET_MAINTENANCE] : [])),
        confirm: '$cluster',
      },
      ...(isSingle ? [] : [fenceMasters(cluster)]),
      stopEtcd(cluster, survivor),
      swapData(cluster, survivor),
      putOldKeys(),
      startEtcd(cluster, survivor),
      watchClone('$survivor'),
      startApi(survivor),
      checkSurvivor(cluster),
      takeOldCa(),
      ...(isSingle
        ? [...whenApiAnswers, waitForEmptyQueue(), checkHostHealth(cluster, machine)]
        : letGoOfOthers(cluster, machine, whenApiAnswers)),
      resumeFencing('$survivor'),
      suspendClone('$survivor'),
      endRestore(),
    ],
    ...(isSingle ? {} : { afterwards: oneMasterNow(cluster) }),
    cases: mastersWithApi.map((name) => {
      const others = names.filter((other) => other !== name);
      return { binding: { $survivor: [name], $others: others, $gone: others }, lost: [] };
    }),
    result: survivor,
  };
}
