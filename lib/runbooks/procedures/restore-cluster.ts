import type { RunbookCluster } from '../cluster';
import type { RunbookHost } from '../host';
import type { Procedure } from '../procedure';
import type { Step } from '../step';
import { findTools } from '../steps/backup';
import { suspendClone, watchClone } from '../steps/clone';
import { startControlPlane, startEtcd, stopControlPlane, stopEtcd } from '../steps/processes';
import {
  FIND_CLONE,
  FOREIGN,
  IDENTITY,
  prepareRestore,
  RESTORE_VARIABLES,
  restoredFolder,
  ROUND,
  SNAPSHOT,
  swapData,
} from '../steps/restore';
import type { RunbookText } from '../text';
import { text } from '../text';

/** Advice for the API servers that use an external etcd. If they must be stopped, a step in `beforeStop` checks that. */
function clientsOf({ etcd }: RunbookCluster): RunbookText {
  return etcd.bumpsRevision
    ? text(' API servers may run on without a restart: etcd closes their watches, and they reload everything.')
    : text(
        ' Stop every API server of this etcd before the restore, and start them again afterwards. Otherwise they keep serving stale cached data.',
      );
}

interface PlatformSteps {
  /** What must be true before anything is stopped. */
  readonly beforeStop?: readonly Step[];
  /** The steps while etcd has the restored data, and no API server runs. */
  readonly beforeApi?: readonly Step[];
}

/**
 * Restores the whole cluster from a snapshot: all masters at once, or the only one.
 *
 * @param works The platform's step that checks a host's health.
 */
export function restoreCluster(
  cluster: RunbookCluster,
  works: (host: RunbookHost) => Step,
  { beforeStop = [], beforeApi = [] }: PlatformSteps,
): Procedure {
  const { masterNames: names, hasKubernetes } = cluster;
  const members = cluster.masters.map(({ name, address }) => `${name}=${cluster.peerUrl(address)}`).join(',');
  return {
    name: 'restore-cluster',
    purpose: text('Restores the whole cluster from a snapshot.'),
    notFor: text(
      'To restore single objects, use `restore-objects`. If masters are lost, prefer `recover-quorum`: it keeps data newer than the snapshot.',
    ),
    needs: text('The snapshot, and all masters powered on. Everything written after the snapshot is lost.{clients}', {
      clients: hasKubernetes ? '' : clientsOf(cluster),
    }),
    options: [SNAPSHOT, ROUND, FOREIGN],
    opening: [IDENTITY, FIND_CLONE, restoredFolder(cluster), `members_after=${members}`].join('\n'),
    variables: [...RESTORE_VARIABLES, 'is_clone'],
    steps: [
      findTools(names),
      prepareRestore(cluster, names),
      ...beforeStop,
      ...(hasKubernetes ? [{ ...stopControlPlane(cluster, names), confirm: '$cluster' }] : []),
      { ...stopEtcd(cluster, names), ...(hasKubernetes ? {} : { confirm: '$cluster' }) },
      swapData(cluster, names),
      startEtcd(cluster, names),
      ...beforeApi,
      ...(hasKubernetes ? [watchClone(names[0]!), startControlPlane(names)] : []),
      ...cluster.masters.map(works),
      ...(hasKubernetes ? [suspendClone(names[0]!)] : []),
    ],
    afterwards: text(
      'To restore the same snapshot again later, add `--round 2`. Otherwise the restore counts as already done.',
    ),
  };
}
