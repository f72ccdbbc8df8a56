import { Chart } from 'cdk8s';

import { CORE } from '../../../core/errors/codes';
import { problem, throwIfProblems } from '../../../core/errors/diagnostic';
import { typeName } from '../../../core/errors/type-name';
import { HOOK, isUnusedHook } from '../../../core/output/helm-hooks';
import { listItemsOf } from '../../../core/output/list-items';
import { serializeStream } from '../../../core/output/yaml';
import { withPlaceholders } from '../../../core/secrets/secret-value';
import type { ManifestObject } from '../../../yaml/kubernetes/objects';
import { readObjects } from '../../../yaml/kubernetes/objects';
import { CLUSTER } from '../../facts/codes/cluster';
import { validateNetworkObjects } from './validate-objects';

/** A manifest that `helm template` may have rendered, without its delete, rollback and test hooks. It must be valid YAML. */
export function withoutUnusedHooks(manifest: string): string {
  const objects = manifest.includes(HOOK) ? readObjects(manifest) : [];
  return objects.some(isUnusedHook) ? serializeStream(objects.filter((object) => !isUnusedHook(object))) : manifest;
}

/**
 * Renders the chart of a Pod network as one manifest.
 *
 * @throws KV1203 for a value that is not a chart, KV6610 for an empty chart, KV6611 for a different subnet, KV6705 for
 * a secret.
 */
export function renderNetworkChart(chart: Chart, podSubnet: string): string {
  if (!Chart.isChart(chart)) {
    throwIfProblems('', [
      problem(CORE.wrongType, 'chart', `the chart is ${typeName(chart)}`, { allowed: 'a cdk8s Chart' }),
    ]);
  }
  const rendered = withPlaceholders(() => JSON.parse(JSON.stringify(chart.toJson())) as readonly ManifestObject[]);
  const objects = rendered.flatMap((object) => listItemsOf(object) ?? object).filter((object) => !isUnusedHook(object));
  if (objects.length === 0) {
    const more = { given: chart.node.path, fix: 'add its objects before you call ClusterNetwork.chart()' };
    throwIfProblems('', [problem(CLUSTER.badNetwork, 'chart', 'the chart is empty', more)]);
  }
  throwIfProblems(
    '',
    validateNetworkObjects(objects, podSubnet, {
      secret: 'chart',
      subnet: 'podSubnet',
    }),
  );
  return serializeStream(objects);
}
