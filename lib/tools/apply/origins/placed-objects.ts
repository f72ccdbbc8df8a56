import { keyOfObject } from '../../../changes/lock/object-keys';
import type { LiveObject } from '../../drift/live-objects';
import { readLiveObjects } from '../../drift/live-objects';
import type { Namespaces } from '../../drift/object-namespaces';
import { inNamespace } from '../../drift/object-namespaces';
import type { ClusterObject, Kubectl } from '../../system/kubectl';
import { Progress } from '../../system/progress';

/**
 * Reads objects in the namespaces that they belong to.
 *
 * @returns What the cluster has, by the keys of the manifests.
 * @throws CommandError if the cluster is unreachable.
 */
export function readPlacedObjects(
  manifests: readonly ClusterObject[],
  namespaces: Namespaces | undefined,
  kubectl: Kubectl,
): ReadonlyMap<string, LiveObject> {
  const placed = manifests.map((manifest) => inNamespace(manifest, namespaces));
  const progress = new Progress();
  const live = progress.during(() => readLiveObjects(placed, kubectl, progress));
  return new Map(manifests.map((manifest, i) => [keyOfObject(manifest), live.get(placed[i]!)!]));
}
