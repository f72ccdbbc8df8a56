import type { ClusterRecord } from '../changes/lock/cluster-record';
import { keyOfObject, kindOf } from '../changes/lock/object-keys';
import { FILE } from '../changes/lock/tracked-fields';
import { isUnknown } from '../changes/lock/unknown-parts';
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
  const isGuess = isUnknown(deployed, 'unsent');
  const isNewNetwork = isGuess || deployed.network === undefined || isNetworkReplaced(deployed.network, network);
  const ofNetwork = isNewNetwork ? Object.keys(network ?? {}).filter((key) => kindOf(key) !== FILE) : [];
  const unsent = new Set([...(isGuess ? possiblyUnsent(context) : (deployed.unsent ?? [])), ...ofNetwork]);
  for (const key of imported) unsent.delete(key);
  return [...unsent].sort();
}

/** The objects of nested charts, or all objects if the cluster may have been created without a step that sends them. */
function possiblyUnsent({ chart }: ClusterContext): readonly string[] {
  const hadNoStep = stepsOf(chart).some((step) => step._needsObjects === true);
  const sent = hadNoStep ? [] : [chart, ...membersOf(chart)];
  return writtenObjects(chart)
    .filter((written) => !sent.includes(written.chart))
    .map(({ manifest }) => keyOfObject(manifest));
}
