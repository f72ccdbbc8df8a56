import { ApiObject, Chart } from 'cdk8s';

import { keyOfObject } from '../changes/lock/object-keys';
import { overriddenManifests, renderedManifest } from '../core/output/rendered';
import { isPlain } from '../core/schema/type-guards';
import { constructsOf } from '../topology/cluster-mark';

/** A Kubernetes object in a cluster's manifests. */
export interface WrittenObject {
  readonly chart: Chart;
  /** Its construct. Undefined if the chart's `toJson` has added or renamed it. */
  readonly object: ApiObject | undefined;
  /** It has placeholders instead of secrets. */
  readonly manifest: unknown;
}

/** The objects that a cluster's charts write. A chart that overrides `toJson` may drop, change and add objects. */
export function writtenObjects(cluster: Chart): readonly WrittenObject[] {
  const constructs = constructsOf(cluster);
  const all = constructs
    .filter((construct) => ApiObject.isApiObject(construct))
    .map((object) => ({ chart: object.chart, object, manifest: renderedManifest(object) }));
  const ofOverrides = constructs
    .filter((construct) => Chart.isChart(construct))
    .flatMap((chart) => {
      const manifests = overriddenManifests(chart);
      if (manifests === undefined) return [];
      const own = all.filter((one) => one.chart === chart);
      const objects = new Map(own.map(({ manifest, object }) => [keyOfObject(manifest), object]));
      return manifests
        .filter(isPlain)
        .map((manifest) => ({ chart, object: objects.get(keyOfObject(manifest)), manifest }));
    });
  return [...all.filter(({ chart }) => overriddenManifests(chart) === undefined), ...ofOverrides];
}
