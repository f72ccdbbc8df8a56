import type { Chart } from 'cdk8s';
import { Names, YamlOutputType } from 'cdk8s';
import type { IConstruct } from 'constructs';

import { serializeStream } from '../../core/output/yaml';
import type { SecretValue } from '../../core/secrets/secret-value';
import { namingOf } from '../../topology/cluster-name';
import { manifestsFolderOf } from './manifests-folders';
import type { Reveal } from './pending-file';
import { PendingFile } from './pending-file';
import type { RenderedDocument } from './render';
import { withSecrets } from './render';
import type { Markers } from './value-resolver';

/** A chart and its documents, in the order in which they are applied. */
export interface RenderedChart {
  readonly chart: Chart;
  readonly documents: readonly RenderedDocument[];
}

/** Options of `layOut`. */
export interface ManifestLayout {
  readonly type: YamlOutputType;
  readonly extension: string;
  /** The charts that depend on another. As in cdk8s, the files in their folder start with the number of their chart. */
  readonly dependentCharts: ReadonlySet<IConstruct>;
  /** The secret needed to encrypt files with secrets. Undefined if they are written in plain text. */
  readonly encryptionSecret?: SecretValue | undefined;
}

interface FolderLayout extends ManifestLayout {
  readonly numbered: boolean;
}

/**
 * Distributes the documents of all charts over files, as cdk8s does, but keeps secrets separate.
 *
 * If a file holds several objects, those with a secret go to a separate file (`prod-secrets.k8s.yaml` next to
 * `prod.k8s.yaml`), so that the main file can be reviewed. If each object has its own file, the name of a file with a
 * secret also ends in `-secrets`.
 */
export function layOut(charts: readonly RenderedChart[], layout: ManifestLayout, markers: Markers): PendingFile[] {
  return [...Map.groupBy(charts, ({ chart }) => manifestsFolderOf(chart))].flatMap(([folder, own]) => {
    const numbered = own.some(({ chart }) => layout.dependentCharts.has(chart));
    const files = layOutFolder(own, { ...layout, numbered }, markers);
    return folder === '.' ? files : files.map((file) => file.with({ path: `${folder}/${file.path}` }));
  });
}

function layOutFolder(charts: readonly RenderedChart[], layout: FolderLayout, markers: Markers): PendingFile[] {
  switch (layout.type) {
    case YamlOutputType.FILE_PER_APP:
      return filePerApp(charts, layout, markers);
    case YamlOutputType.FILE_PER_RESOURCE:
      return charts.flatMap(({ chart, documents }) =>
        documents
          .filter((d) => d.manifest !== undefined)
          .map((d) => pendingManifestFile(fileName(d, d.manifest, layout), [chart], [d], layout, markers)),
      );
    case YamlOutputType.FOLDER_PER_CHART_FILE_PER_RESOURCE:
      return charts.flatMap(({ chart, documents }, index) => {
        const folder = chartName(chart, index, layout);
        return documents.map((d) => {
          return pendingManifestFile(
            `${folder}/${fileName(d, d.object ?? d.manifest, layout)}`,
            [chart],
            [d],
            layout,
            markers,
          );
        });
      });
    case YamlOutputType.FILE_PER_CHART:
      return filePerChart(charts, layout, markers);
  }
}

function filePerApp(charts: readonly RenderedChart[], layout: ManifestLayout, markers: Markers): PendingFile[] {
  const { extension } = layout;
  const documents = charts.flatMap((c) => c.documents);
  const secret = documents.filter(isSecret);
  const holders = charts.filter((c) => c.documents.some(isSecret)).map((c) => c.chart);
  const all = charts.map((c) => c.chart);
  const open = pendingManifestFile(`app${extension}`, all, documents.filter(isOpen), layout, markers);
  return secret.length === 0
    ? [open]
    : [open, pendingManifestFile(`app-secrets${extension}`, holders, secret, layout, markers)];
}

interface FilePlan {
  readonly base: string;
  readonly charts: Set<Chart>;
  readonly documents: RenderedDocument[];
}

function filePerChart(charts: readonly RenderedChart[], layout: FolderLayout, markers: Markers): PendingFile[] {
  const own = new Map<Chart, FilePlan>();
  charts.forEach(({ chart }, index) =>
    own.set(chart, { base: chartName(chart, index, layout), charts: new Set(), documents: [] }),
  );
  const apart: FilePlan[] = [];
  const put = (plan: FilePlan, chart: Chart, documents: readonly RenderedDocument[]): void => {
    plan.charts.add(chart);
    for (const document of documents) plan.documents.push(document);
  };
  for (const { chart, documents } of charts) {
    const plan = own.get(chart)!;
    const open = isSecretsChart(chart) ? documents : documents.filter(isOpen);
    // A chart that has only secrets gets no empty main file. A chart without objects gets an empty file, as in cdk8s.
    if (open.length > 0 || documents.length === 0) put(plan, chart, open);
  }
  // A second pass, so that a chart's own objects come first in a shared file.
  for (const { chart, documents } of charts) {
    const secret = isSecretsChart(chart) ? [] : documents.filter(isSecret);
    if (secret.length === 0) continue;
    const home = own.get(secretsChartOf(chart) as Chart);
    const base = own.get(chart)!.base + SECRETS_SUFFIX;
    if (home === undefined) apart.push({ base, charts: new Set([chart]), documents: secret });
    else put(home, chart, secret);
  }
  return [...own.values(), ...apart]
    .filter((plan) => plan.charts.size > 0)
    .map((plan) =>
      pendingManifestFile(plan.base + layout.extension, [...plan.charts], plan.documents, layout, markers),
    );
}

const SECRETS_SUFFIX = '-secrets';

/** Whether the chart's name marks the whole chart as secret. */
function isSecretsChart(chart: Chart): boolean {
  return chart.node.id.endsWith(SECRETS_SUFFIX);
}

/**
 * Whether the objects of a chart keep their file when they become secret.
 *
 * @param hasSecrets Whether the chart has secrets without them.
 */
export function keepsFileName(chart: Chart, { type, encryptionSecret }: ManifestLayout, hasSecrets: boolean): boolean {
  return (
    type === YamlOutputType.FILE_PER_CHART && isSecretsChart(chart) && (hasSecrets || encryptionSecret === undefined)
  );
}

/** The sibling chart that holds a chart's secrets. */
function secretsChartOf(chart: Chart): IConstruct | undefined {
  const { scope, root, id } = chart.node;
  const name = namingOf(chart)?.name ?? (scope === root ? id : undefined);
  return name === undefined ? undefined : root.node.tryFindChild(`${name}${SECRETS_SUFFIX}`);
}

/** The name of a chart's file, without a number or an extension. */
export function chartLabel(chart: IConstruct): string {
  return namingOf(chart)?.name ?? Names.toDnsLabel(chart);
}

function chartName(chart: Chart, index: number, layout: FolderLayout): string {
  const name = chartLabel(chart);
  return layout.numbered ? `${String(index).padStart(4, '0')}-${name}` : name;
}

function resourceName(resource: unknown): string {
  const { kind, metadata } = resource as { readonly kind: unknown; readonly metadata?: { readonly name?: unknown } };
  return `${String(kind)}.${String(metadata?.name)}`.replace(/[^0-9a-zA-Z-_.]/g, '');
}

/** The file name for a single object. It is marked if the object holds a secret, like the files of whole charts. */
function fileName(document: RenderedDocument, resource: unknown, { extension }: ManifestLayout): string {
  return `${resourceName(resource)}${isSecret(document) ? SECRETS_SUFFIX : ''}${extension}`;
}

function isSecret(document: RenderedDocument): boolean {
  return document.secrets.length > 0;
}

function isOpen(document: RenderedDocument): boolean {
  return !isSecret(document);
}

const READABLE_BY_ALL = 0o644;

function pendingManifestFile(
  path: string,
  charts: readonly Chart[],
  documents: readonly RenderedDocument[],
  { extension, encryptionSecret }: ManifestLayout,
  markers: Markers,
): PendingFile {
  const produce = (reveal: Reveal): string =>
    serializeStream(documents.map((d) => (isSecret(d) ? withSecrets(d.marked, markers, reveal) : d.manifest)));
  const secrets = documents.flatMap((d) => d.secrets.map((secret) => ({ secret, scope: d.object ?? charts[0]! })));
  const file = {
    folder: 'manifests',
    path,
    kind: 'manifest',
    mode: READABLE_BY_ALL,
    sources: charts,
    secrets,
    produce,
  } as const;
  if (encryptionSecret === undefined || secrets.length === 0) return new PendingFile(file);
  return new PendingFile({
    ...file,
    // Encrypted files get a different name, so that no .gitignore line for plain-text secrets matches them.
    path: `${path.slice(0, path.length - extension.length)}.sops${extension}`,
    secrets: [...secrets, { secret: encryptionSecret, scope: charts[0]! }],
    encryptedKeys: [...new Set(documents.flatMap(keysToEncrypt))].sort(),
  });
}

/** GitOps tools must be able to identify the object in a document. Secrets in metadata are rejected. */
function keysToEncrypt({ manifest }: RenderedDocument): readonly string[] {
  return Object.keys(manifest ?? {}).filter((key) => !['apiVersion', 'kind', 'metadata'].includes(key));
}
