import { join } from 'node:path';

import type { Chart } from 'cdk8s';
import { App } from 'cdk8s';

import type { Finding } from '../core';
import { formatWarning, joinErrors, KvorumError, raise } from '../core';
import { isEmergency } from '../core/errors/emergency';
import { printWarning } from '../core/errors/warn';
import { serializeStream } from '../core/output/yaml';
import { paintFinding, styleOf } from '../core/terminal/style';
import type { ClusterAppProps } from './app-props';
import { validateAppProps } from './app-props';
import { APP } from './codes';
import { emergencyFiles, withoutTolerated } from './emergency-output';
import { sortErrors } from './error-order';
import { KeptFiles } from './kept-files';
import { rememberSynth } from './last-synth';
import { PLAN_FOLDER, PLAN_OBJECTS, PLAN_OUTPUT, PLAN_WITHOUT_LOCK } from './planned-app';
import { listObjectConstructs, plannedObjects, reportPlan } from './planned-synth';
import type { SopsEncryption } from './sops-encryption';
import { ConstructIndex } from './synth/construct-index';
import { Dependencies } from './synth/dependencies';
import { findExampleKeys } from './synth/example-keys';
import { SynthOrder } from './synth/order';
import type { PendingFile, Reveal } from './synth/pending-file';
import type { RenderedFile } from './synth/rendered-file';
import type { ResolvedSecrets } from './synth/secrets';
import { findSecretWarnings, resolveSecrets } from './synth/secrets';
import type { Synthesis, SynthesisOptions } from './synth/synthesis';
import { synthesize } from './synth/synthesis';
import { TerraformHost } from './synth/terraform-host';
import { ValueResolver } from './synth/value-resolver';
import { expectSynth, markAppUsed, printAdoptionHint, printSynthSummary } from './synth-notes';
import { settleKilledRuns } from './writer/ended-runs';
import type { Caller, OutputPlaces } from './writer/output';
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
    const app = new ClusterApp({ ...given, outdir, kvorumOutdir, lock });
    app.#isTesting = true;
    // A test sets a folder only if someone wants to inspect the files.
    app.#isSilent = given.outdir === undefined;
    markAppUsed(app);
    // Ignores the test's environment variables.
    (app as { terraformOutdir: string }).terraformOutdir = given.terraformOutdir ?? join(folder, 'cdktf.out');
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
  #isTesting = false;
  #isSilent = false;
  #isSynthesizing = false;

  /** @throws KV1201 for unknown props, KV1203 and similar codes for invalid ones. */
  public constructor(props: ClusterAppProps = {}) {
    const given = validateAppProps(props);
    // cdk8s treats an empty variable as the working folder.
    super({ ...given, outdir: given.outdir ?? setting('CDK8S_OUTDIR') ?? 'dist' });
    const beside = given.outdir === undefined ? '.' : join(given.outdir, '..');
    this.kvorumOutdir = given.kvorumOutdir ?? setting('KVORUM_OUTDIR') ?? join(beside, 'kvorum.out');
    this.terraformOutdir = setting('CDKTF_OUTDIR') ?? given.terraformOutdir ?? join(beside, 'cdktf.out');
    this.lockFile = given.lock === false ? undefined : (given.lock ?? 'kvorum.lock.json');
    this.#encryption = given.encryption;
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
   * When `cdk8s synth` runs the program (it sets CDK8S_OUTDIR), the stacks are left out; when `cdktf synth` does (it
   * sets CDKTF_OUTDIR), only the stacks are written. The output is byte-identical on every run. When `kvorum plan` runs
   * the program, nothing is written, and no secret is read.
   *
   * @throws KvorumError with every error of the program in `all`. Nothing is written or removed in that case.
   */
  public override synth(): void {
    const asked = setting(PLAN_FOLDER);
    if (asked !== undefined && isOnlyPlanned()) return this.plan(asked);
    const { places, caller } = this;
    const placeErrors = validatePlace(places);
    // Cleans up even if this program has errors, because the leftovers of an earlier run may contain secrets.
    const cut =
      placeErrors.length > 0 ? [] : settleKilledRuns(outputsOf(places, caller, OutputLock.hasRuns(places.terraform)));
    for (const note of cut) printWarning(`warning ${APP.cutOff.code}: ${note}`);
    const earlier = cut.map((message): Finding => ({ type: APP.cutOff, scope: this, details: { message } }));
    const { files: rendered, charts, states, errors, findings } = this.synthesize(earlier);
    const files = isEmergency() ? emergencyFiles(rendered) : rendered;
    const kept = this.keptFiles;
    const secrets = this.#isTesting ? placeholders : resolveSecrets(files, this);
    const hasStacks = files.some(({ folder }) => folder === 'terraform');
    const outputs = outputsOf(places, caller, hasStacks);
    // Files can be rendered only if there is no error.
    const keys = findExampleKeys(this, this.#isTesting || errors.length > 0 ? [] : files);
    const all = withoutTolerated([
      ...errors,
      ...keys,
      ...secrets.errors,
      ...placeErrors,
      ...(kept?.validate(states) ?? []),
    ]);
    const ofSecrets = this.#isTesting || all.length > 0 ? [] : findSecretWarnings(files, secrets.reveal);
    const warnings = [...findings.warnings, ...secrets.warnings, ...ofSecrets];
    const ready = all.length > 0 ? files : this.encrypted(files, secrets.reveal);
    const written = writeOutput({
      outputs,
      errors: all,
      holdsSecrets: !this.#isTesting,
      plan: () => writersOf(this, places, outputs, ready, secrets.reveal),
      warn: () =>
        printWarnings(
          warnings.filter(
            ({ type }) => type !== APP.cutOff && (asked === undefined || type.code !== WAITS_FOR_RUNBOOK),
          ),
        ),
    });
    kept?.ignore(states);
    if (caller !== 'cdktf') kept?.move(states);
    if (asked !== undefined && !this.#isTesting)
      reportPlan(asked, this, files, [], { constructs: listObjectConstructs(charts) });
    if (this.#isSilent) return;
    printSynthSummary(this, written, warnings.length);
    if (!this.#isTesting && asked === undefined) printAdoptionHint(this, written);
    if (!isEmergency()) rememberSynth(places.files);
  }

  private encrypted(files: readonly PendingFile[], reveal: Reveal): readonly PendingFile[] {
    const encryption = this.#encryption;
    if (encryption === undefined || this.#isTesting || this.caller === 'cdktf') return files;
    return files.map((file) =>
      file.encryptedKeys === undefined ? file : encryption._encrypt(file, this.outdir, reveal),
    );
  }

  /** Writes the plan for the command, instead of the output. */
  private plan(folder: string): void {
    const { files, charts, steps, states, errors, findings } = this.synthesize();
    const all = [...errors, ...validatePlace(this.places), ...(this.keptFiles?.validate(states) ?? [])];
    const objects = setting(PLAN_OBJECTS) === undefined ? undefined : plannedObjects(this, charts);
    reportPlan(folder, this, files, all, { steps, objects });
    if (all.length > 0) raise(joinErrors(sortErrors(all)));
    printWarnings(findings.warnings.filter(({ type }) => type.code !== WAITS_FOR_RUNBOOK));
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
   * Whether the synth will read the values of secrets.
   *
   * @internal
   */
  public get _readsSecrets(): boolean {
    return !this.#isTesting && !isOnlyPlanned();
  }

  /**
   * The folder from which the synth will move the journals of runs, if there is one.
   *
   * @internal
   */
  public get _formerKvorumOutdir(): string | undefined {
    return this.keptFiles?.formerOutput;
  }

  /** Tests and previews have no state. */
  private get keptFiles(): KeptFiles | undefined {
    return this.#isTesting ? undefined : (this.#keptFiles ??= new KeptFiles(this, this.places));
  }

  private checked(): Synthesis {
    const synthesis = this.synthesize();
    if (synthesis.errors.length > 0) raise(joinErrors(sortErrors(synthesis.errors)));
    return synthesis;
  }

  private synthesize(earlier: readonly Finding[] = []): Synthesis {
    if (this.#isSynthesizing) {
      const message = 'synth, render or synthYaml was called while a synth of the app is already running';
      raise(new KvorumError(APP.nestedSynth, this, { message }));
    }
    this.#isSynthesizing = true;
    markAppUsed(this);
    try {
      return synthesize(this, this.options, earlier);
    } finally {
      this.#isSynthesizing = false;
    }
  }

  private get options(): SynthesisOptions {
    const { recordConstructMetadata } = this as unknown as { readonly recordConstructMetadata: boolean };
    return {
      type: this.yamlOutputType,
      extension: this.outputFileExtension,
      encryptionSecret: this.#encryption?._secret,
      recordConstructMetadata,
      resolver: this.#resolver,
      host: this.#host,
      places: this.places,
      isCalledByCdktf: this.caller === 'cdktf',
      // Neither a test nor the recovery of a lock writes files that GitOps reads.
      asksBeforeMoves: !this.#isTesting && setting(PLAN_WITHOUT_LOCK) === undefined,
    };
  }

  /** The command that runs the program, detected from its environment variable. */
  private get caller(): Caller {
    if (this.#isTesting) return 'nobody';
    if (setting('CDKTF_OUTDIR') !== undefined) return 'cdktf';
    return setting('CDK8S_OUTDIR') === undefined ? 'nobody' : 'cdk8s';
  }

  private get places(): OutputPlaces {
    return { manifests: this.outdir, files: this.kvorumOutdir, terraform: this.terraformOutdir };
  }
}

/** The plan already shows this as a row. */
const WAITS_FOR_RUNBOOK = 'KV8512';

/** Whether a command runs the program only for its plan. */
function isOnlyPlanned(): boolean {
  return setting(PLAN_FOLDER) !== undefined && setting(PLAN_OUTPUT) === undefined;
}

function printWarnings(warnings: readonly Finding[]): void {
  for (const warning of warnings)
    printWarning(paintFinding(formatWarning(warning), 'warning', styleOf(process.stderr)));
}

const placeholders: ResolvedSecrets = { reveal: (secret) => secret.placeholder, errors: [], warnings: [] };

/** An environment variable; an empty one counts as not set. */
function setting(name: string): string | undefined {
  const value = process.env[name];
  return value === '' ? undefined : value;
}
