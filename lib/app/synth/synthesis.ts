import type { ApiObject, App, Chart, YamlOutputType } from 'cdk8s';
import type { IConstruct } from 'constructs';

import type { Finding, FindingSet, SecretValue } from '../../core';
import { collectFindings, KvorumError } from '../../core';
import { whileCollecting } from '../../core/errors/findings';
import { reasonOf } from '../../core/errors/format';
import { withProp } from '../../core/errors/given-props';
import { isUnusedHook, spentHooksOf } from '../../core/output/helm-hooks';
import { listItemsOf } from '../../core/output/list-items';
import { renderingOrder, whileRendered } from '../../core/output/rendered';
import { fieldAt } from '../../core/schema/fields-at';
import { objectName } from '../../core/secrets/plain-secrets';
import { markedClusters } from '../../topology/cluster-mark';
import { APP } from '../codes';
import { reportFile } from '../report';
import type { OutputPlaces } from '../writer/output';
import { collectAdditions } from './additions';
import { ConstructIndex } from './construct-index';
import { Dependencies } from './dependencies';
import { findDuplicateObjects, validatePath } from './duplicates';
import { hidePlainSecrets } from './hidden-secrets';
import { isUnpacked, unpackLists } from './lists';
import type { RenderedChart } from './manifests';
import { layOut } from './manifests';
import { SynthOrder } from './order';
import { toPendingFiles } from './output-files';
import { PendingFile } from './pending-file';
import { planPhases } from './phases';
import type { RenderedDocument } from './render';
import { Renderer } from './render';
import { applyRevision } from './revised-chart';
import type { SharedPlaces } from './shared-places';
import { stackDigestFiles } from './stack-digests';
import type { StepPhase } from './step-phases';
import { stepPhases } from './step-phases';
import type { LocalState } from './terraform';
import { markSecretStates, renderStacks } from './terraform';
import type { TerraformHost } from './terraform-host';
import { validatePlainSecrets } from './validate-plain-secrets';
import type { ValueResolver } from './value-resolver';
import { Markers } from './value-resolver';

/** Options of a synth. */
export interface SynthesisOptions {
  readonly type: YamlOutputType;
  readonly extension: string;
  readonly encryptionSecret: SecretValue | undefined;
  readonly recordConstructMetadata: boolean;
  readonly resolver: ValueResolver;
  readonly host: TerraformHost;
  readonly places: OutputPlaces;
  readonly sharedPlaces: SharedPlaces;
  /** Whether cdktf started the synth: it reads a manifest afterwards, even without stacks. */
  readonly isCalledByCdktf: boolean;
  /** Whether an object may move to a secret file only with an acknowledgement. */
  readonly asksBeforeMoves: boolean;
}

/** The result of a synth, before anything is written. */
export interface Synthesis {
  /** Every file. */
  readonly files: readonly PendingFile[];
  /** The charts with their documents, in the order in which they are applied. */
  readonly charts: readonly RenderedChart[];
  readonly steps: readonly StepPhase[];
  readonly states: readonly LocalState[];
  readonly findings: FindingSet;
  /** All errors, including those among the findings. */
  readonly errors: readonly KvorumError[];
}

/**
 * Renders a whole app in memory, in one pass, and collects all of its errors.
 *
 * @param earlier Findings from before the synth.
 */
export function synthesize(app: App, options: SynthesisOptions, earlier: readonly Finding[]): Synthesis {
  return whileCollecting(app, () => run(app, options, earlier));
}

function run(app: App, options: SynthesisOptions, earlier: readonly Finding[]): Synthesis {
  let tree = new ConstructIndex(app);
  if (unpackLists(tree.objects())) tree = new ConstructIndex(app);
  const stacks = renderStacks(app, tree.stacks(), options.host, options.isCalledByCdktf);
  // References between stacks add constructs and dependencies.
  if (tree.stacks().length > 0) tree = new ConstructIndex(app);
  const dependencies = new Dependencies(tree);
  const order = new SynthOrder(tree, dependencies);
  const orderProblems = [...dependencies.problems, ...order.problems()];
  const chartNumbers = orderProblems.length > 0 ? [] : order.charts();

  const markers = new Markers();
  const renderer = new Renderer(options.resolver, markers);
  const { documents, charts: made, overridden } = renderAll(tree, order, chartNumbers, renderer, markers);

  return whileRendered(new Map<ApiObject | Chart, unknown>([...manifestsOf(tree, documents), ...overridden]), () => {
    const revisions = made.map((chart) => applyRevision(chart, markers));
    const spent = new Set<unknown>(markedClusters(app).flatMap(spentHooksOf));
    const charts = revisions.map(({ rendered }) => ({
      ...rendered,
      documents: rendered.documents.filter(({ object }) => !spent.has(object)),
    }));
    const { type, extension, encryptionSecret } = options;
    const layout = { type, extension, encryptionSecret, dependentCharts: dependencies.dependentCharts };
    const files = toPendingFiles(tree.constructs);
    const additions = collectAdditions(app, tree.constructs);
    const pending = [
      ...layOut(charts, layout, markers),
      ...stacks.pending,
      ...files.pending,
      ...additions.flatMap((added) => added.files),
      ...revisions.flatMap((revision) => revision.files),
    ];
    pending.push(...stackDigestFiles(tree.stacks(), pending, options.places));
    if (options.recordConstructMetadata) pending.push(constructMetadata(charts));
    const plain = validatePlainSecrets(made, layout, options.asksBeforeMoves);
    const duplicates = findDuplicateObjects(app, [...documents.values()]);
    const shared = options.sharedPlaces.take(app, options.places);
    const extra = [...earlier, ...stacks.findings, ...plain.findings, ...duplicates, ...shared];
    extra.push(...additions.flatMap((added) => added.findings));
    const collected = collectFindings(app, extra, tree.constructs);
    const findings = { ...collected, warnings: [...collected.warnings].sort(byPathAndCode) };
    const plan = planPhases(tree, dependencies, chartNumbers, pending);
    const steps = stepPhases(app);
    pending.push(reportFile({ pending: [...pending], findings, phases: plan.phases, steps }));

    const errors = [
      ...stacks.errors,
      ...orderProblems,
      ...renderer.errors,
      ...plain.errors,
      ...findings.errors,
      ...files.errors,
    ];
    // The app's own files come first, so that a clash is reported at the construct that uses one of their paths.
    const ownFirst = [...pending].sort((a, b) => Number(a.sources.length > 0) - Number(b.sources.length > 0));
    for (const error of [...plan.problems, ...validatePath(ownFirst, options.places)]) errors.push(error);
    if (errors.length === 0) for (const error of contentErrors(pending)) errors.push(error);
    for (const error of checkLateConstructs(app, tree)) errors.push(error);
    const named = errors.map((error) => withProp(app, error));
    const states = markSecretStates(stacks.states ?? [], pending);
    return { files: pending, charts, steps, states, findings, errors: named };
  });
}

/** Reports constructs that were added by a lazy value, a check or a validation. They come too late to be written to a file. */
function checkLateConstructs(app: App, tree: ConstructIndex): KvorumError[] {
  if (tree.isComplete()) return [];
  const now = new ConstructIndex(app).constructs;
  const known = new Set(tree.constructs);
  const isTopmost = (construct: IConstruct): boolean =>
    construct.node.scope === undefined || known.has(construct.node.scope);
  return now
    .filter((construct) => !known.has(construct) && isTopmost(construct))
    .map(
      (construct) =>
        new KvorumError(APP.lateConstruct, construct, {
          message: 'it was created during the synth, too late to be written',
        }),
    );
}

interface RenderedTree {
  readonly documents: ReadonlyMap<ApiObject, RenderedDocument>;
  readonly charts: readonly RenderedChart[];
  /** The manifests of each chart that overrides `toJson`. */
  readonly overridden: ReadonlyMap<Chart, readonly unknown[]>;
}

/** Renders every object once. Secrets are markers only during this step, so rules see placeholders. */
function renderAll(
  tree: ConstructIndex,
  order: SynthOrder,
  charts: readonly number[],
  renderer: Renderer,
  markers: Markers,
): RenderedTree {
  return renderer.run(() => {
    const made = new Map<ApiObject, RenderedDocument | undefined>();
    const marked = new Map<ApiObject, unknown>();
    whileRendered(marked, () => {
      for (const object of renderingOrder(tree.objects().filter((one) => !isUnpacked(one)))) {
        const document = renderer.render(object);
        made.set(object, document);
        marked.set(object, document?.marked);
      }
    });
    const documents = new Map<ApiObject, RenderedDocument>();
    for (const object of tree.objects()) {
      const document = made.get(object);
      if (document === undefined || isUnusedHook(document.manifest)) continue;
      documents.set(object, hidePlainSecrets(document, object, markers));
    }
    const overridden = new Map<Chart, readonly unknown[]>();
    const rendered = charts.map((number): RenderedChart => {
      const chart = tree.at(number) as Chart;
      const objects = order.objects(number).map((i) => tree.objectAt(i));
      const own = objects.map((object) => documents.get(object));
      const ofChart = renderer.chart(chart);
      const custom = ofChart && hideSecretsOfChart(chart, writtenDocuments(ofChart, objects), own, markers);
      if (custom !== undefined)
        overridden.set(
          chart,
          custom.map(({ manifest }) => manifest),
        );
      return { chart, documents: custom ?? own.filter((d) => d !== undefined) };
    });
    return { documents, charts: rendered, overridden };
  });
}

/** A document that has the name of one of the chart's objects gets the schema and the acknowledgements of that object. */
function hideSecretsOfChart(
  chart: Chart,
  documents: readonly RenderedDocument[],
  own: readonly (RenderedDocument | undefined)[],
  markers: Markers,
): readonly RenderedDocument[] {
  const objects = new Map(own.map((document) => [objectName(document?.manifest), document?.object]));
  return documents.map((one) => hidePlainSecrets(one, objects.get(objectName(one.manifest)) ?? chart, markers));
}

/** A chart that overrides `toJson` gets a List together with the constructs of its items, and may add Lists itself. */
function writtenDocuments(custom: readonly RenderedDocument[], objects: readonly ApiObject[]): RenderedDocument[] {
  const lists = new Set<unknown>(objects.filter(isUnpacked).map(({ name }) => name));
  const isRepeated = (manifest: unknown): boolean =>
    lists.has(fieldAt(manifest, 'metadata', 'name')) && listItemsOf(manifest) !== undefined;
  return custom.filter(({ manifest }) => !isUnusedHook(manifest) && !isRepeated(manifest));
}

/** The manifest of each object as rules see it; undefined for those that cannot be rendered, or are not written. */
function manifestsOf(
  tree: ConstructIndex,
  documents: ReadonlyMap<ApiObject, RenderedDocument>,
): ReadonlyMap<ApiObject, unknown> {
  return new Map(tree.objects().map((object) => [object, documents.get(object)?.manifest]));
}

/** The file by which cdk8s-cli finds the construct behind an object. */
function constructMetadata(charts: readonly RenderedChart[]): PendingFile {
  const resources: Record<string, { readonly path: string }> = {};
  for (const { object } of charts.flatMap((c) => c.documents)) {
    if (object !== undefined) resources[object.name] = { path: object.node.path };
  }
  return new PendingFile({
    folder: 'manifests',
    path: 'construct-metadata.json',
    kind: 'construct-metadata',
    mode: 0o644,
    sources: [],
    secrets: [],
    produce: () => JSON.stringify({ version: '1.0.0', resources }),
  });
}

function contentErrors(pending: readonly PendingFile[]): KvorumError[] {
  const errors: KvorumError[] = [];
  for (const file of pending) {
    if (file.isSecret) continue;
    try {
      file.publicContent();
    } catch (e) {
      const message = `${file.path} cannot be written as text: ${reasonOf(e)}`;
      errors.push(new KvorumError(APP.notRenderable, file.sources[0], { message }));
    }
  }
  return errors;
}

function byPathAndCode(a: Finding, b: Finding): number {
  const key = ({ type, scope, details }: Finding): string => [scope.node.path, type.code, details.message].join('\0');
  return key(a) < key(b) ? -1 : 1;
}
