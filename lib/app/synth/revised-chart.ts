import type { ApiObject } from 'cdk8s';

import type { SecretValue } from '../../core';
import { revisionOf } from '../../core/output/written-manifests';
import { serializeDocument } from '../../core/output/yaml';
import type { RenderedChart } from './manifests';
import { PendingFile } from './pending-file';
import type { RenderedDocument } from './render';
import { withSecrets } from './render';
import type { Markers } from './value-resolver';

/** A chart as it is written, and the extra files for its revised objects. */
export interface RevisedChart {
  readonly rendered: RenderedChart;
  readonly files: readonly PendingFile[];
}

/** Applies a chart's revision, which replaces some of its objects. */
export function applyRevision(rendered: RenderedChart, markers: Markers): RevisedChart {
  const { chart, documents } = rendered;
  const revision = revisionOf(chart);
  if (revision === undefined) return { rendered, files: [] };
  const documentOf = (marked: unknown, object?: ApiObject): RenderedDocument => {
    const secrets: SecretValue[] = [];
    const manifest = withSecrets(marked, markers, (secret) => {
      secrets.push(secret);
      return secret.placeholder;
    });
    return { object, marked, manifest, secrets };
  };
  const own = documents.flatMap((document) => {
    const written = revision.written(document.marked);
    if (written === document.marked) return [document];
    return written === undefined ? [] : [documentOf(written, document.object)];
  });
  const others = revision.others().map((manifest) => documentOf(manifest));
  const files = revision.files().map(
    ({ path, manifest }) =>
      new PendingFile({
        folder: 'files',
        path,
        kind: 'file',
        mode: 0o644,
        sources: [chart],
        secrets: documentOf(manifest).secrets.map((secret) => ({ secret, scope: chart })),
        produce: (reveal) => serializeDocument(withSecrets(manifest, markers, reveal)),
      }),
  );
  return { rendered: { chart, documents: [...own, ...others] }, files };
}
