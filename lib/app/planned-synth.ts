import { mkdirSync, writeFileSync } from 'node:fs';
import { dirname, join, resolve } from 'node:path';

import type { IConstruct } from 'constructs';

import type { KvorumError } from '../core';
import { isPlain } from '../core/schema/type-guards';
import { markedClusterOf } from '../topology/cluster-mark';
import { wantedDriftAt } from './drift';
import type { PlannedApp, PlannedObjects } from './planned-app';
import { PLANNED_APP, PLANNED_OBJECTS } from './planned-app';
import type { RenderedChart } from './synth/manifests';
import type { PendingFile } from './synth/pending-file';
import { writeError } from './writer/writer';

// A synth that is called again replaces the plan of the first one.
const places = new WeakMap<object, string>();

/**
 * Writes what the command needs of a synth: the records of the clusters, and their changes.
 *
 * @param folder The folder of the command. Each app gets one of its own there, numbered in their order.
 * @param files Every file of the synth.
 * @param errors Every error of the synth.
 * @throws KV1545 when it cannot be written.
 */
export function reportPlan(
  folder: string,
  app: { readonly kvorumOutdir: string; readonly lockFile: string | undefined },
  files: readonly PendingFile[],
  errors: readonly KvorumError[],
  objects?: readonly PlannedObjects[],
): void {
  const about: PlannedApp = {
    lock: app.lockFile === undefined ? null : resolve(app.lockFile),
    output: app.kvorumOutdir,
    errors: [...new Set(errors.flatMap(({ all }) => all.map(({ code }) => code)))],
  };
  const records = files.filter((file) => file.folder === 'files' && /\/(?:shape|plan)\.json$/.test(file.path));
  // With an error, there may be no record.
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
    // The command reads no folder without it, so it comes last.
    writeFileSync(join(place, PLANNED_APP), JSON.stringify(about));
  } catch (e) {
    throw writeError(e);
  }
}

/** The objects of an app, and the drift that it wants, by cluster. */
export function plannedObjects(app: IConstruct, charts: readonly RenderedChart[]): readonly PlannedObjects[] {
  const parts = new Map<string | undefined, PlannedObjects>();
  const partOf = (construct: IConstruct): PlannedObjects => {
    const cluster = markedClusterOf(construct)?.node.path;
    if (!parts.has(cluster)) parts.set(cluster, { cluster, manifests: [], drift: [] });
    return parts.get(cluster)!;
  };
  for (const construct of app.node.findAll()) partOf(construct).drift.push(...wantedDriftAt(construct));
  for (const { chart, documents } of charts) {
    for (const { object = chart, manifest } of documents)
      if (isPlain(manifest)) partOf(object).manifests.push(manifest);
  }
  return [...parts.values()];
}

/** A program may start others, which number their apps at the same time. */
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
