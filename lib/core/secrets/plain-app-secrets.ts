import { ApiObject, Chart } from 'cdk8s';
import type { IConstruct } from 'constructs';

import { Findings } from '../errors/findings';
import { onceFor } from '../once-for';
import { hasStockRendering } from '../output/rendered';
import type { PlainSecrets } from './plain-secrets';
import { findPlainSecrets, objectName, rejectPlainSecrets } from './plain-secrets';
import { withPlaceholders } from './secret-value';

/** Under a plain cdk8s.App, which has no secret files, makes the synth reject every object with a secret in plain text. */
export function watchPlainSecrets({ node: { root } }: IConstruct): void {
  if (!('kvorumOutdir' in root)) watchApp(root);
}

const watchApp = onceFor((app: IConstruct): void => {
  // A chart's `toJson` validates the app, and so runs this check again.
  let isRunning = false;
  Findings.of(app).addCheck(() => {
    if (isRunning) return [];
    isRunning = true;
    try {
      return rejectPlainSecrets(findInApp(app), 'the app has no secret files', 'replace App with ClusterApp');
    } finally {
      isRunning = false;
    }
  });
});

function findInApp(app: IConstruct): readonly PlainSecrets[] {
  const objects = app.node.findAll().filter((one) => ApiObject.isApiObject(one));
  const byChart = Map.groupBy(objects, ({ chart }) => chart);
  const charts = app.node.findAll().filter((one) => Chart.isChart(one));
  return charts.flatMap((chart) => {
    const own = (byChart.get(chart) ?? []).map((object) => ({ object, manifest: tryToRender(object) }));
    if (hasStockRendering(chart)) return own.map(({ object, manifest }) => findPlainSecrets(manifest, object));
    const scopes = new Map(own.map(({ object, manifest }) => [objectName(manifest), object]));
    const manifests = (tryToRender(chart) ?? []) as readonly unknown[];
    return manifests.map((manifest) => findPlainSecrets(manifest, scopes.get(objectName(manifest)) ?? chart));
  });
}

function tryToRender(construct: ApiObject | Chart): unknown {
  try {
    return withPlaceholders((): unknown => construct.toJson());
  } catch {
    // The synth renders it again, and fails.
    return undefined;
  }
}
