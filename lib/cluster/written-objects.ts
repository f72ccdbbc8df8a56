import { ApiObject, Chart } from 'cdk8s';
import type { IConstruct } from 'constructs';

import type { GeneratedValues } from '../changes/lock/generated-values';
import { maskGenerated } from '../changes/lock/generated-values';
import { keyOfObject } from '../changes/lock/object-keys';
import { keepSecretValues, overriddenManifests, renderedManifest, secretValuesOf } from '../core/output/rendered';
import { isPlain } from '../core/schema/type-guards';
import { constructsOf } from '../topology/cluster-mark';

/** A Kubernetes object in a cluster's manifests. */
export interface WrittenObject {
  readonly chart: Chart;
  /** Its construct. Undefined if the chart's `toJson` has added or renamed it, or if its name is generated. */
  readonly object: ApiObject | undefined;
  /** It has placeholders instead of secrets. */
  readonly manifest: unknown;
}

const masks = new WeakMap<Chart, (manifest: unknown) => unknown>();

/** Hides generated values from `writtenObjects`, so that a cluster's record is the same in every run. */
export function hideGeneratedValues(cluster: Chart, generated: GeneratedValues): void {
  masks.set(cluster, maskGenerated(generated));
}

/** The objects that a cluster's charts write. */
export function writtenObjects(cluster: Chart): readonly WrittenObject[] {
  const mask = masks.get(cluster);
  return renderedObjects(constructsOf(cluster)).map((written) => {
    const manifest = mask?.(written.manifest) ?? written.manifest;
    if (manifest === written.manifest) return written;
    keepSecretValues(manifest as object, secretValuesOf(written.manifest as object));
    const isRenamed = keyOfObject(manifest) !== keyOfObject(written.manifest);
    return { ...written, manifest, object: isRenamed ? undefined : written.object };
  });
}

/** The objects that some constructs write. A chart that overrides `toJson` may drop, change and add objects. */
export function renderedObjects(constructs: readonly IConstruct[]): readonly WrittenObject[] {
  const all = constructs
    .filter((construct) => ApiObject.isApiObject(construct))
    .map((object) => ({ chart: object.chart, object, manifest: renderedManifest(object) }))
    .filter(({ manifest }) => manifest !== undefined);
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
