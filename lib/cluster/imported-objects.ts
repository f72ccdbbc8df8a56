import type { ApiObject } from 'cdk8s';

import type { ClusterRecord } from '../changes/lock/cluster-record';
import { keyOfObject } from '../changes/lock/object-keys';
import { isUnknown } from '../changes/lock/unknown-parts';
import { PlatformObject } from '../deckhouse/resources/platform-object';
import type { ClusterContext } from '../roles/cluster-context';
import { recordedKey } from './recorded-output';
import { writtenObjects } from './written-objects';

/**
 * The objects that were taken over with a running cluster, and that `kvorum apply` has no consent to send. The list is
 * made once, for a cluster that is not in the lock, or whose list is unknown.
 * So an object that the program gets later is not in it.
 *
 * @param mayBeImported Undefined if the distribution is never imported.
 */
export function importedObjects(
  { chart, deployed }: ClusterContext,
  mayBeImported: ((object: ApiObject) => boolean) | undefined,
): ClusterRecord['imported'] {
  if (deployed !== undefined && !isUnknown(deployed, 'imported')) {
    if (deployed.imported === undefined) return undefined;
    const written = new Set(writtenObjects(chart).map(({ manifest }) => keyOfObject(manifest)));
    return deployed.imported.filter((key) => written.has(key) || Object.hasOwn(deployed.objects, key));
  }
  if (mayBeImported === undefined) return undefined;
  const candidates = writtenObjects(chart).flatMap(({ object, manifest }) =>
    object !== undefined && mayBeImported(object) ? { object, key: keyOfObject(manifest) } : [],
  );
  if (candidates.length === 0) return undefined;
  const imported = candidates.filter(({ object }) =>
    // The Deckhouse objects of a new import are the cluster's own configuration.
    deployed === undefined
      ? !PlatformObject.isPlatformObject(object)
      : Object.hasOwn(deployed.objects, recordedKey(object)),
  );
  return [...new Set(imported.map(({ key }) => key))].sort();
}
