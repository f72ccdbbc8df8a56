import { join } from 'node:path';

import type { Chart } from 'cdk8s';
import { App } from 'cdk8s';
import type { IConstruct } from 'constructs';

import type { Finding } from '../core';
import { formatWarning, joinErrors, KvorumError, raise } from '../core';
import { isEmergency } from '../core/errors/emergency';
import { toFailures } from '../core/errors/failing-warnings';
import { printWarning } from '../core/errors/warn';
import { serializeStream } from '../core/output/yaml';
import { setting } from '../core/settings';
import { paintFinding, styleOf } from '../core/terminal/style';
import { nameOf } from '../topology/cluster-name';
import { resolvePlaces } from './app-folders';
import type { ClusterAppProps } from './app-props';
import { validateAppProps } from './app-props';
import { ClusterSelection } from './cluster-selection';
import { APP } from './codes';
import { emergencyFiles, withoutTolerated } from './emergency-output';
import { sortErrors } from './error-order';
import { KeptFiles } from './kept-files';
import { rememberSynth } from './last-synth';
import { PLAN_FOLDER, PLAN_OBJECTS, PLAN_OUTPUT, PLAN_WITHOUT_LOCK } from './planned-app';
import { listObjectConstructs, plannedObjects, reportPlan } from './planned-synth';
import { guardPreview, isPreview, removePreviewMarker, toPreviewFiles, toPreviewPlaces } from './preview';
import type { SopsEncryption } from './sops-encryption';
import { ConstructIndex } from './synth/construct-index';
import { Dependencies } from './synth/dependencies';
import { findExampleKeys } from './synth/example-keys';
import { namedClusters } from './synth/manifests-folders';
import { SynthOrder } from './synth/order';
import type { PendingFile, Reveal } from './synth/pending-file';
import type { RenderedFile } from './synth/rendered-file';
import type { ResolvedSecrets } from './synth/secrets';
import { findSecretWarnings, resolveSecrets } from './synth/secrets';
import { SharedPlaces } from './synth/shared-places';
import type { Synthesis, SynthesisOptions } from './synth/synthesis';
import { synthesize } from './synth/synthesis';
import { TerraformHost } from './synth/terraform-host';
import { ValueResolver } from './synth/value-resolver';
import { expectSynth, markAppUsed, printAdoptionHint, printSynthSummary } from './synth-notes';
import { settleKilledRuns } from './writer/ended-runs';
import type { OutputPlaces } from './writer/output';
import { outputsOf, validatePlace, writersOf } from './writer/output';
import { OutputLock } from './writer/output-lock';
import { createTemporaryFolder } from './writer/temporary-folder';
import { writeOutput } from './writer/write-output';

/**
 * The root of a program: a cdk8s.App whose synth also writes Terraform stacks and all other files of a cluster, and
 * keeps secrets in separate files. It reports all errors at once, and writes nothing if there are any. Its run time is
 * linear in the number of constructs.
 */
export class ClusterApp extends App {
  /**
   * An app for tests. It writes to a new temporary folder, with placeholders for secrets, so it reads neither the
   * environment nor files.
   *
   * @param props As for any app. Folders that are given are used.
   */
  public static forTesting(props: ClusterAppProps = {}): ClusterApp {
    const folder = createTemporaryFolder('kvorum-');
    const given = validateAppProps(props);
    const { outdir = join(folder, 'dist'), kvorumOutdir = join(folder, 'kvorum.out'), lock = false } = given;
    const { terraformOutdir = join(folder, 'cdktf.out') } = given;
    const folders = { outdir, kvorumOutdir, terraformOutdir };
    const testProps = { ...given, ...folders, lock };
    ofTests.add(testProps);
    const app = new ClusterApp(testProps);
    // A test sets a folder only if someone wants to inspect the files.
    app.#isSilent = given.outdir === undefined;
    markAppUsed(app);
    return app;
  }

  /** Folder of everything that is neither a manifest nor a stack. */
  public readonly kvorumOutdir: string;
  /** Folder of the Terraform stacks. */
  public readonly terraformOutdir: string;
  /**
   * The lock file, which records how the clusters are deployed; undefined if nothing is compared. The file may not
   * exist yet.
   */
  public readonly lockFile: string | undefined;

  readonly #resolver: ValueResolver;
  readonly #host: TerraformHost;
  readonly #encryption: SopsEncryption | undefined;
  #keptFiles: KeptFiles | undefined;
  readonly #isTesting: boolean;
  readonly #isPreview: boolean;
  /** The folders of a real synth, also in a preview. */
  readonly #realPlaces: OutputPlaces;
  #isSilent = false;
  #isSynthesizing = false;

  /** @throws KV1201 for unknown props, KV1203 and similar codes for invalid ones. */
  public constructor(props: ClusterAppProps = {}) {
    const given = validateAppProps(props);
    const isTesting = ofTests.has(props);
    const real = resolvePlaces(given, isTesting);
    const inPreview = !isTesting && isPreview();
    const places = inPreview ? toPreviewPlaces(real) : real;
    super({ ...given, outdir: places.manifests });
    this.kvorumOutdir = places.files;
    this.terraformOutdir = places.terraform;
    this.#realPlaces = real;
    this.#isTesting = isTesting;
    this.#isPreview = inPreview;
    this.lockFile = given.lock === false ? undefined : (given.lock ?? 'kvorum.lock.json');
    this.#encryption = given.encryption;
    for (const [key, value] of Object.entries(given.context ?? {})) this.node.setContext(key, value);
    this.#host = new TerraformHost(this);
    const resolvers = this.resolvers;
    this.#resolver = new ValueResolver([...resolvers], (given.resolvers ?? []).length > 0);
    resolvers.splice(0, resolvers.length, this.#resolver);
    expectSynth(this);
  }

  /** All charts, each after the charts that it depends on. */
  public override get charts(): Chart[] {
    const tree = new ConstructIndex(this);
    const dependencies = new Dependencies(tree);
    const order = new SynthOrder(tree, dependencies);
    const problems = [...dependencies.problems, ...order.problems()];
    if (problems.length > 0) raise(joinErrors(problems));
    return order.charts().map((i) => tree.at(i) as Chart);
  }

  /**
   * Writes everything.
   *
   * When `cdktf synth` runs the program, only the stacks are written. The output is byte-identical on every run. With
   * `KVORUM_PREVIEW=1` it goes to `preview/`, cannot be deployed, and needs no secrets. When `kvorum plan` runs the
   * program, nothing is written, and a command for one cluster writes only the files of that cluster.
   *
   * @throws KvorumError with every error of the program in `all`, and with its warnings if `KVORUM_FAIL_ON_WARNINGS=1`
   * is set. Nothing is written or removed in that case.
   */
  public override synth(): void {
    const asked = setting(PLAN_FOLDER);
    const selection = ClusterSelection.ofRun(this);
    if (asked !== undefined && selection.isEmpty) return this.plan(asked);
    const { places, isCalledByCdktf, hasRealOutput } = this;
    const placeErrors = validatePlace(places);
    // Cleans up even if this program has errors, because the leftovers of an earlier run may contain secrets.
    const unsettled = outputsOf(places, isCalledByCdktf, OutputLock.hasRuns(places.terraform));
    const cut = placeErrors.length > 0 ? [] : settleKilledRuns(unsettled);
    for (const note of cut) printWarning(`warning ${APP.cutOff.code}: ${note}`);
    const earlier = cut.map((message): Finding => ({ type: APP.cutOff, scope: this, details: { message } }));
    const { files: rendered, charts, states, errors, findings } = this.synthesize(this.sharedPlaces, earlier);
    const clusters = namedClusters(this)
      .filter((cluster) => selection.has(cluster))
      .map(nameOf);
    const selected = selection.filterFiles(rendered);
    const files = isEmergency() ? emergencyFiles(selected, clusters) : selected;
    const secrets = hasRealOutput ? resolveSecrets(files, this) : placeholders;
    const hasStacks = files.some(({ folder }) => folder === 'terraform');
    const outputs = outputsOf(places, isCalledByCdktf, hasStacks);
    // Files can be rendered only if there is no error.
    const keys = findExampleKeys(this, hasRealOutput && errors.length === 0 ? files : []);
    const kept = this.keptFiles;
    const problems = withoutTolerated([
      ...errors,
      ...keys,
      ...secrets.errors,
      ...placeErrors,
      ...(kept?.validate(states) ?? []),
    ]);
    const ofSecrets = hasRealOutput && problems.length === 0 ? findSecretWarnings(files, secrets.reveal) : [];
    const warnings = selection.filterWarnings([...findings.warnings, ...secrets.warnings, ...ofSecrets]);
    const all = [...problems, ...this.failures(warnings)];
    const ready = all.length > 0 ? files : this.finish(files, secrets.reveal);
    const written = writeOutput({
      outputs,
      errors: all,
      holdsSecrets: hasRealOutput,
      plan: () => writersOf(this, places, outputs, ready, secrets.reveal, selection.ownership([...rendered, ...files])),
      warn: () =>
        printWarnings(
          warnings.filter(
            ({ type }) => type !== APP.cutOff && (asked === undefined || type.code !== WAITS_FOR_RUNBOOK),
          ),
        ),
    });
    if (this.#isPreview) guardPreview(setting('CDK8S_OUTDIR'));
    if (hasRealOutput) kept?.ignore(states);
    if (hasRealOutput && !isCalledByCdktf) kept?.move(states);
    if (hasRealOutput && !isCalledByCdktf && !isEmergency() && selection.isWholeApp)
      removePreviewMarker(places.manifests);
    if (asked !== undefined && !this.#isTesting)
      reportPlan(asked, this, rendered, [], { constructs: listObjectConstructs(charts) });
    if (this.#isSilent) return;
    printSynthSummary(clusters, written, warnings.length);
    if (hasRealOutput && asked === undefined) printAdoptionHint(this, written);
    const folders = clusters.map((name) => join(places.files, name));
    if (!isEmergency()) rememberSynth(selection.isWholeApp ? [places.files, ...folders] : folders);
  }

  /** Gives the files of a program without errors their final form. */
  private finish(files: readonly PendingFile[], reveal: Reveal): readonly PendingFile[] {
    if (this.#isPreview) return toPreviewFiles(files);
    const encryption = this.#encryption;
    if (encryption === undefined || this.#isTesting || this.isCalledByCdktf) return files;
    return files.map((file) =>
      file.encryptedKeys === undefined ? file : encryption._encrypt(file, this.outdir, reveal),
    );
  }

  /** Writes the plan for the command, instead of the output. */
  private plan(folder: string): void {
    const { files, charts, steps, states, errors, findings } = this.synthesize(this.sharedPlaces);
    // The command is about a cluster of another app.
    const warnings = setting(PLAN_OUTPUT) === undefined ? findings.warnings : [];
    const kept = this.keptFiles?.validate(states) ?? [];
    const all = [...errors, ...validatePlace(this.places), ...kept, ...this.failures(warnings)];
    const objects = setting(PLAN_OBJECTS) === undefined ? undefined : plannedObjects(this, charts);
    reportPlan(folder, this, files, all, { steps, objects });
    if (all.length > 0) raise(joinErrors(sortErrors(all)));
    printWarnings(warnings.filter(({ type }) => type.code !== WAITS_FOR_RUNBOOK));
  }

  /** A pending runbook and an interrupted synth are no problems of the program. */
  private failures(warnings: readonly Finding[]): readonly KvorumError[] {
    if (this.#isTesting) return [];
    return toFailures(warnings.filter(({ type }) => type !== APP.cutOff && type.code !== WAITS_FOR_RUNBOOK));
  }

  /**
   * Renders every file in memory and writes none. Secrets are not resolved: the files contain placeholders, so that you
   * can print and compare them.
   *
   * @throws KvorumError as `synth`, except for problems with folders and secret values.
   */
  public render(): readonly RenderedFile[] {
    return this.checked().files.map((file) => file.toRenderedFile());
  }

  /**
   * All manifests as one string, in the order in which they are applied. It contains placeholders for secrets: use it
   * for reading and comparison, not to apply it.
   *
   * @throws KvorumError as `render`.
   */
  public override synthYaml(): string {
    return serializeStream(this.checked().charts.flatMap(({ documents }) => documents.map(({ manifest }) => manifest)));
  }

  /**
   * Whether the synth will read the values of a cluster's secrets.
   *
   * @internal
   */
  public _readsSecretsOf(cluster: IConstruct): boolean {
    return this.hasRealOutput && ClusterSelection.ofRun(this).has(cluster);
  }

  /**
   * The folder from which the synth will move the journals of runs, if there is one.
   *
   * @internal
   */
  public get _formerKvorumOutdir(): string | undefined {
    return this.hasRealOutput ? this.keptFiles?.formerOutput : undefined;
  }

  private get hasRealOutput(): boolean {
    return !this.#isTesting && !this.#isPreview;
  }

  /** Tests have no state. */
  private get keptFiles(): KeptFiles | undefined {
    return this.#isTesting ? undefined : (this.#keptFiles ??= new KeptFiles(this, this.#realPlaces));
  }

  private checked(): Synthesis {
    // What is not written takes no place from another app.
    const synthesis = this.synthesize(new SharedPlaces());
    if (synthesis.errors.length > 0) raise(joinErrors(sortErrors(synthesis.errors)));
    return synthesis;
  }

  private synthesize(sharedPlaces: SharedPlaces, earlier: readonly Finding[] = []): Synthesis {
    if (this.#isSynthesizing) {
      const message = 'synth, render or synthYaml was called while a synth of the app is already running';
      raise(new KvorumError(APP.nestedSynth, this, { message }));
    }
    this.#isSynthesizing = true;
    markAppUsed(this);
    try {
      return synthesize(this, { ...this.options, sharedPlaces }, earlier);
    } finally {
      this.#isSynthesizing = false;
    }
  }

  /** Each app of a test is a program of its own. */
  private get sharedPlaces(): SharedPlaces {
    return this.#isTesting || 'it' in globalThis ? new SharedPlaces() : SharedPlaces.OF_PROGRAM;
  }

  private get options(): Omit<SynthesisOptions, 'sharedPlaces'> {
    const { recordConstructMetadata } = this as unknown as { readonly recordConstructMetadata: boolean };
    return {
      type: this.yamlOutputType,
      extension: this.outputFileExtension,
      encryptionSecret: this.#encryption?._secret,
      recordConstructMetadata,
      resolver: this.#resolver,
      host: this.#host,
      places: this.places,
      isCalledByCdktf: this.isCalledByCdktf,
      // Neither a test nor the recovery of a lock writes files that GitOps reads.
      asksBeforeMoves: !this.#isTesting && setting(PLAN_WITHOUT_LOCK) === undefined,
    };
  }

  private get isCalledByCdktf(): boolean {
    return !this.#isTesting && setting('CDKTF_OUTDIR') !== undefined;
  }

  private get places(): OutputPlaces {
    return { manifests: this.outdir, files: this.kvorumOutdir, terraform: this.terraformOutdir };
  }
}

/** The plan already shows this as a row. */
const WAITS_FOR_RUNBOOK = 'KV8512';

/** The props that `forTesting` has made. */
const ofTests = new WeakSet<ClusterAppProps>();

function printWarnings(warnings: readonly Finding[]): void {
  for (const warning of warnings)
    printWarning(paintFinding(formatWarning(warning), 'warning', styleOf(process.stderr)));
}

const placeholders: ResolvedSecrets = { reveal: (secret) => secret.placeholder, errors: [], warnings: [] };
