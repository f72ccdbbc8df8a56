import type { ClusterRecord } from '../changes/lock/cluster-record';
import { keyOfObject, kindOf } from '../changes/lock/object-keys';
import { FILE } from '../changes/lock/tracked-fields';
import { isNetworkReplaced } from '../changes/rows/pod-network';
import type { ClusterContext } from '../roles/cluster-context';
import { membersOf } from '../topology/cluster-mark';
import { stepsOf } from '../topology/cluster-step';
import { writtenObjects } from './written-objects';

/**
 * The objects that wait for their first delivery. The program's record repeats the lock's list, so that `kvorum accept`
 * keeps it. Only `kvorum apply` shortens it.
 *
 * @param imported They have a list of their own.
 */
export function unsentObjects(
  context: ClusterContext,
  network: ClusterRecord['network'],
  imported: readonly string[] = [],
): readonly string[] {
  const { deployed } = context;
  if (deployed === undefined) return [];
  const isNewNetwork =
    deployed.unsent === undefined || deployed.network === undefined || isNetworkReplaced(deployed.network, network);
  const ofNetwork = isNewNetwork ? Object.keys(network ?? {}).filter((key) => kindOf(key) !== FILE) : [];
  const unsent = new Set([...(deployed.unsent ?? skippedByEarlierReleases(context)), ...ofNetwork]);
  for (const key of imported) unsent.delete(key);
  return [...unsent].sort();
}

/** Releases up to 0.3.0 sent no nested chart, and nothing at all if a kubeadm cluster got its first object late. */
function skippedByEarlierReleases({ chart }: ClusterContext): readonly string[] {
  const hadNoStep = stepsOf(chart).some((step) => step._needsObjects === true);
  const sent = hadNoStep ? [] : [chart, ...membersOf(chart)];
  return writtenObjects(chart)
    .filter((written) => !sent.includes(written.chart))
    .map(({ manifest }) => keyOfObject(manifest));
}
