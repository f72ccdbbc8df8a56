import { mkdirSync, writeFileSync } from 'node:fs';
import { dirname, join, resolve } from 'node:path';

import { ApiObject, Chart } from 'cdk8s';
import type { IConstruct } from 'constructs';

import type { KvorumError } from '../core';
import { stringAt } from '../core/schema/fields-at';
import { isPlain } from '../core/schema/type-guards';
import { LIBRARY_VERSION } from '../core/version';
import { markedClusterOf } from '../topology/cluster-mark';
import { nameOf } from '../topology/cluster-name';
import { wantedDriftAt } from './drift';
import type { ObjectConstruct, PlannedApp, PlannedObjects } from './planned-app';
import { PLANNED_APP, PLANNED_OBJECTS } from './planned-app';
import { sourceOf } from './synth/lists';
import type { RenderedChart } from './synth/manifests';
import type { PendingFile } from './synth/pending-file';
import { writeError } from './writer/writer';

/** The files that say what a cluster is, and where its scripts log in. */
const PLANNED_FILE = /\/(?:shape\.json|plan\.json|login\.txt|runbooks\/(?:identity\.txt|[^/]+\.owner))$/;

// A repeated synth replaces the plan of the first one.
const places = new WeakMap<object, string>();

/**
 * Writes what the command needs from a synth: the cluster records, their changes and their logins.
 *
 * @param folder The command's folder. Each app gets its own subfolder, numbered in order.
 * @param files Every file of the synth.
 * @param errors Every error of the synth.
 * @throws KV1545 if the plan cannot be written.
 */
export function reportPlan(
  folder: string,
  app: Readonly<Record<'outdir' | 'kvorumOutdir' | 'terraformOutdir', string>> & {
    readonly lockFile: string | undefined;
  },
  files: readonly PendingFile[],
  errors: readonly KvorumError[],
  {
    steps,
    constructs,
    objects,
  }: Pick<PlannedApp, 'steps' | 'constructs'> & { readonly objects?: readonly PlannedObjects[] },
): void {
  const about: PlannedApp = {
    library: LIBRARY_VERSION,
    lock: app.lockFile === undefined ? null : resolve(app.lockFile),
    output: app.kvorumOutdir,
    folders: { manifests: app.outdir, terraform: app.terraformOutdir },
    steps,
    constructs,
    outsideCharts: listOutsideCharts(files),
    errors: [...new Set(errors.flatMap(({ all }) => all.map(({ code }) => code)))],
  };
  const records = files.filter((file) => file.folder === 'files' && PLANNED_FILE.test(file.path));
  // If the synth has errors, a record may fail to render.
  const contents = records.flatMap((file): readonly (readonly [string, Uint8Array])[] => {
    try {
      return [[file.path, file.publicContent()]];
    } catch (e) {
      if (errors.length === 0) throw e;
      return [];
    }
  });
  try {
    const place = places.get(app) ?? nextFolder(folder);
    places.set(app, place);
    for (const [name, content] of contents) {
      const path = join(place, name);
      mkdirSync(dirname(path), { recursive: true });
      writeFileSync(path, content);
    }
    if (objects !== undefined) writeFileSync(join(place, PLANNED_OBJECTS), JSON.stringify(objects));
    // The command ignores a folder without this file, so it is written last.
    writeFileSync(join(place, PLANNED_APP), JSON.stringify(about));
  } catch (e) {
    throw writeError(e);
  }
}

function listOutsideCharts(files: readonly PendingFile[]): readonly string[] {
  const charts = new Set(files.flatMap(({ kind, sources }) => (kind === 'manifest' ? sources : [])));
  const hasObjects = (chart: IConstruct): boolean =>
    chart.node.findAll().some((one) => ApiObject.isApiObject(one) && one.chart === chart);
  return [...charts].filter((chart) => !markedClusterOf(chart) && hasObjects(chart)).map(({ node }) => node.path);
}

/** The objects of an app and its acknowledged drift, by cluster. */
export function plannedObjects(app: IConstruct, charts: readonly RenderedChart[]): readonly PlannedObjects[] {
  const parts = new Map<string | undefined, PlannedObjects>();
  const partOf = (construct: IConstruct): PlannedObjects => {
    const cluster = clusterNameAt(construct);
    if (!parts.has(cluster)) parts.set(cluster, { cluster, manifests: [], charts: [], drift: [] });
    return parts.get(cluster)!;
  };
  for (const construct of app.node.findAll()) partOf(construct).drift.push(...wantedDriftAt(construct));
  for (const { chart, documents } of charts) {
    for (const { object = chart, manifest } of documents) {
      if (!isPlain(manifest)) continue;
      partOf(object).manifests.push(manifest);
      partOf(object).charts.push(chart.node.path);
    }
  }
  return [...parts.values()];
}

/** The construct of each object, so that the command can say where an object comes from. */
export function listObjectConstructs(charts: readonly RenderedChart[]): readonly ObjectConstruct[] {
  return charts.flatMap(({ chart, documents }) =>
    documents.map(({ object = chart, manifest, secrets }) => ({
      cluster: clusterNameAt(object),
      kind: stringAt(manifest, 'kind') ?? '',
      namespace: stringAt(manifest, 'metadata', 'namespace'),
      name: stringAt(manifest, 'metadata', 'name') ?? '',
      path: object.node.path,
      source: sourceOf(object).node.path,
      isRendered: readsManifests(sourceOf(object)),
      ...(secrets.length > 0 && { redacted: manifest }),
    })),
  );
}

function clusterNameAt(construct: IConstruct): string | undefined {
  const cluster = markedClusterOf(construct);
  return cluster && nameOf(cluster);
}

/** `Helm` and `Include` may come from another copy of cdk8s, and `Manifests` is in a higher module. */
function readsManifests(source: IConstruct): boolean {
  return !Chart.isChart(source) && ('apiObjects' in source || ('objects' in source && 'find' in source));
}

/** A program may start other programs, which number their apps concurrently. */
function nextFolder(folder: string): string {
  for (let number = 1; ; number++) {
    const place = join(folder, String(number).padStart(6, '0'));
    try {
      mkdirSync(place);
      return place;
    } catch (e) {
      if ((e as NodeJS.ErrnoException).code !== 'EEXIST') throw e;
    }
  }
}
