import type { ApiObject } from 'cdk8s';

import { revisionOf } from '../../core/output/written-manifests';
import type { RenderedChart } from './manifests';
import { PendingFile } from './pending-file';
import type { RenderedDocument } from './render';

/** A chart as it is written, and the extra files for its revised objects. */
export interface RevisedChart {
  readonly rendered: RenderedChart;
  readonly files: readonly PendingFile[];
}

/** Applies a chart's revision, which replaces some of its objects. */
export function applyRevision(rendered: RenderedChart): RevisedChart {
  const { chart, documents } = rendered;
  const revision = revisionOf(chart);
  if (revision === undefined) return { rendered, files: [] };
  const own = documents.flatMap((document) => {
    if (document.secrets.length > 0) return [document];
    const manifest = revision.written(document.manifest);
    return manifest === document.manifest
      ? [document]
      : manifest === undefined
        ? []
        : [documentOf(manifest, document.object)];
  });
  const others = revision.others().map((manifest) => documentOf(manifest));
  const files = revision.files().map(
    ({ path, text }) =>
      new PendingFile({
        folder: 'files',
        path,
        kind: 'file',
        mode: 0o644,
        sources: [chart],
        secrets: [],
        produce: () => text,
      }),
  );
  return { rendered: { chart, documents: [...own, ...others] }, files };
}

function documentOf(manifest: unknown, object?: ApiObject): RenderedDocument {
  return { object, marked: manifest, manifest, secrets: [] };
}
