import type { ApiObject } from 'cdk8s';

import { sourceOf } from '../app/synth/lists';
import { keyOfObject } from '../changes/lock/object-keys';
import { isUnknown } from '../changes/lock/unknown-parts';
import { hookEventsOf, runsOnce, showsInstallation } from '../core/output/helm-hooks';
import type { ClusterContext } from '../roles/cluster-context';
import { writtenObjects } from './written-objects';

/**
 * The Jobs and Pods that only install a chart which the lock has. GitOps would run them again once they are cleaned up.
 * Other install hooks, such as Secrets, must stay in the manifests, or GitOps would prune them.
 */
export function findSpentHooks({ chart, deployed }: ClusterContext): readonly ApiObject[] {
  if (deployed === undefined || isUnknown(deployed, 'unsent')) return [];
  const unsent = new Set(deployed.unsent);
  const isDelivered = (key: string): boolean => Object.hasOwn(deployed.objects, key) && !unsent.has(key);
  const charts = Map.groupBy(writtenObjects(chart), (written) => sourceOf(written.object ?? written.chart));
  return [...charts.values()].flatMap((objects) => {
    const hooks = objects.flatMap(({ object, manifest }) =>
      object !== undefined && runsOnce(manifest) && hookEventsOf(manifest)?.includes('upgrade') === false ? object : [],
    );
    const isInstalled = (): boolean =>
      objects.some(({ manifest }) => showsInstallation(manifest) && isDelivered(keyOfObject(manifest)));
    return hooks.length > 0 && isInstalled() ? hooks : [];
  });
}
