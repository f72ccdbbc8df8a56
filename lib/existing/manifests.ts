import { ApiObject, Chart, JsonPatch } from 'cdk8s';
import { Construct } from 'constructs';

import { pathOf } from '../core/construct-path';
import { CORE } from '../core/errors/codes';
import type { Diagnostic } from '../core/errors/diagnostic';
import { problem, throwIfProblems } from '../core/errors/diagnostic';
import { KvorumError, raise } from '../core/errors/error';
import { ErrorCollector } from '../core/errors/error-collector';
import { isAcknowledgeable } from '../core/errors/finding-type';
import { Findings } from '../core/errors/findings';
import { orRollback } from '../core/errors/rollback';
import { ANY_TARGET, checkSchema } from '../core/schema/check-schema';
import { ANYTHING, copyProps, TEXT } from '../core/schema/props';
import { list, object, optional, text } from '../core/schema/schema';
import { watchPlainSecrets } from '../core/secrets/plain-app-secrets';
import { markNeverOrdinary } from '../core/secrets/secret-file-history';
import { DECKHOUSE } from '../deckhouse/codes';
import type { DeckhouseRelease } from '../deckhouse/release';
import { targetOf } from '../deckhouse/release';
import * as accessAndTraffic from '../deckhouse/resources/access-and-traffic';
import * as clusterObjects from '../deckhouse/resources/cluster-objects';
import { withoutAcknowledged } from '../deckhouse/unknown-fields';
import { validateObject } from './check/deckhouse';
import { EXISTING } from './codes';
import { describingRelease } from './deckhouse-object';
import { findObject, jsonPointer } from './find-object';
import type { InputFile } from './input-files';
import { readFiles } from './input-files';
import { Inventory } from './inventory';
import { withoutRepeats } from './repeated-objects';
import { plainSecretWarnings, wasAlwaysSecret, withSecretValues } from './secrets/manifest-secrets';
import { isFromPreview, secretsOfObject } from './secrets/object-secrets';
import type { SourceObject } from './source-object';
import type { FilePlace } from './source-text';

/** Options of `Manifests`. */
export interface ManifestsOptions {
  /**
   * The release that Deckhouse objects are checked against.
   *
   * @default - the release of the nearest scope that has one, otherwise `DeckhouseRelease.DEFAULT` with a warning
   */
  readonly release?: DeckhouseRelease;
  /**
   * Objects that are passed on without a check, as `Kind/name`. A single unknown field can be acknowledged instead.
   *
   * @default - every object of a known kind is checked
   */
  readonly unchecked?: readonly string[];
}

const OPTIONS = object<ManifestsOptions>({
  release: ANYTHING,
  unchecked: optional(list(text())),
});

type PlatformClass = new (scope: Construct, id: string, props: never) => ApiObject;
const CLASSES: Readonly<Record<string, PlatformClass>> = { ...accessAndTraffic, ...clusterObjects };

/**
 * Existing manifests as constructs. An object becomes an instance of its checked layer 1 class if there is one, and an
 * `ApiObject` otherwise. Its id is made of its group, kind, namespace and name, so it does not change when files move.
 *
 * A field that is null counts as absent, except in custom resources other than Deckhouse's, which keep it.
 *
 * `<secret:env:NAME>` in a string stands for an environment variable. Secrets, including those in plain text, need
 * `ClusterApp`.
 */
export class Manifests extends Construct {
  /**
   * Reads manifests in YAML or JSON.
   *
   * @param scope A chart, or a construct in one.
   * @param id The id of the construct.
   * @param paths Files and folders, relative to the working folder. Folders are read with their subfolders.
   * @param options The release, and objects that are not checked.
   * @throws KV9001 for a path that cannot be read, KV9002 and KV9003 for what kubectl rejects, KV9005 for an object
   * that is defined twice, KV9008 for a template, KV9009 if there is no object, and the errors of the classes with file
   * and line.
   */
  public static fromFiles(
    scope: Construct,
    id: string,
    paths: readonly string[],
    options: ManifestsOptions = {},
  ): Manifests {
    throwIfProblems(pathOf(scope, id), checkSchema(list(TEXT.shape, { minItems: 1 }), paths, 'paths', ANY_TARGET));
    return new Manifests(scope, id, readFiles(paths), options);
  }

  /**
   * Reads manifests from a string, such as the output of `helm template`.
   *
   * @throws Like `fromFiles`.
   */
  public static fromYaml(scope: Construct, id: string, yaml: string, options: ManifestsOptions = {}): Manifests {
    throwIfProblems(pathOf(scope, id), checkSchema(TEXT.shape, yaml, 'yaml', ANY_TARGET));
    return new Manifests(scope, id, [{ name: '<text>', content: yaml }], options);
  }

  /** The objects, in the order of the files. */
  public readonly objects: readonly ApiObject[];

  private constructor(scope: Construct, id: string, files: readonly InputFile[], options: ManifestsOptions) {
    const given = copyProps(pathOf(scope, id), options, OPTIONS);
    super(scope, id);
    this.objects = orRollback(this, () => this.addAll(new Inventory(files), given));
    watchPlainSecrets(this);
  }

  /**
   * Finds an object, so that you can patch it or depend on it.
   *
   * @throws KV9009 if there is none, or if there are several and the namespace is missing.
   */
  public find(kind: string, name: string, namespace?: string): ApiObject {
    return findObject(this, kind, name, namespace);
  }

  private addAll(inventory: Inventory, options: ManifestsOptions): readonly ApiObject[] {
    if (!this.node.scopes.some((scope) => Chart.isChart(scope))) {
      raise(new KvorumError(DECKHOUSE.noChart, this, { message: 'the manifests are not in a chart' }));
    }
    const errors = new ErrorCollector();
    const documents = inventory.objects.filter(({ file }) => file.outer === undefined);
    const { unique, problems: repeated } = withoutRepeats(documents.filter((one) => !one.isConfiguration));
    const leftOut = documents
      .filter((one) => one.isConfiguration)
      .map((one) =>
        one.placed(
          problem(EXISTING.notManifest, 'kind', `the ${one.kind} is left out, because kubectl cannot apply it`),
        ),
      );
    errors.attempt(() => report(this, [...inventory.problems, ...leftOut]));
    for (const { name } of inventory.filesOf('large')) {
      const message = `${name} is left out, because it is too large and does not start like a manifest`;
      Findings.of(this).report(EXISTING.notManifest, { message, fix: 'move it out of the folder, or split it' });
    }
    errors.attempt(() => throwIfProblems(this, repeated.map(withPlace)));
    for (const { name } of [...inventory.filesOf('template'), ...inventory.filesOf('encrypted')]) {
      errors.add(
        new KvorumError(EXISTING.notRendered, this, {
          message: `${name} cannot be applied as it is: it is a template, or is encrypted`,
        }),
      );
    }
    const objects = unique.flatMap((source) => errors.attempt(() => this.add(source, options)) ?? []);
    errors.throwAll();
    if (objects.length > 0) return objects;
    return raise(
      new KvorumError(EXISTING.noObject, this, {
        message: 'the files hold no object',
        fix: 'name files or folders with manifests',
      }),
    );
  }

  private add(source: SourceObject, options: ManifestsOptions): ApiObject {
    const lost = secretsOfObject(source).filter(isFromPreview);
    const fix = 'write <secret:env:NAME>, or take the file from a real synth';
    report(
      this,
      lost.map(({ property }) =>
        source.placed(problem(EXISTING.notRendered, property, 'the value is a placeholder of a preview', { fix })),
      ),
    );
    const isChecked = source.table !== undefined && options.unchecked?.includes(source.identity) !== true;
    const target = isChecked ? targetOf(this, options.release) : undefined;
    // The synth runs the rules again, and reports their advice.
    const problems = (target === undefined ? [] : validateObject(source, target).problems).filter(
      ({ type }) => type !== CORE.mayBeNew && (type.rule !== true || !isAcknowledgeable(type)),
    );
    report(
      this,
      withoutAcknowledged(problems, this).map((one) => source.placed(one)),
    );
    const release = target && describingRelease(source, target);
    const id = [source.kind, source.group, source.namespace, source.name].filter(Boolean).join('_');
    const props = { ...withSecretValues(source), apiVersion: source.apiVersion, kind: source.kind };
    const made =
      release === undefined
        ? new ApiObject(this, id, props)
        : new CLASSES[source.kind]!(this, id, { ...props, release } as never);
    // cdk8s drops null before it applies patches.
    for (const pointer of nullPointers(source.value)) made.addJsonPatch(JsonPatch.add(pointer, null));
    report(made, plainSecretWarnings(source));
    if (wasAlwaysSecret(source)) markNeverOrdinary(made);
    return made;
  }
}

/** The JSON pointers of the fields that are null. */
function nullPointers(value: unknown, at = ''): readonly string[] {
  if (typeof value !== 'object' || value === null) return [];
  return Object.entries(value).flatMap(([key, inner]) => {
    if (typeof inner !== 'object') return [];
    const pointer = at + jsonPointer([key]);
    return inner === null && !Array.isArray(value) ? pointer : nullPointers(inner, pointer);
  });
}

/** Throws the problems that are errors, and leaves the warnings to the synth. */
function report(scope: Construct, problems: readonly Diagnostic<FilePlace>[]): void {
  const placed = problems.map(withPlace);
  throwIfProblems(
    scope,
    placed.filter(({ type }) => type.level === 'error'),
  );
  for (const { type, details } of placed) Findings.of(scope).report(type, details);
}

function withPlace(found: Diagnostic<FilePlace>): Diagnostic {
  const { type, details, position } = found.file.finding(found, found.span);
  const { file, line, column } = position!;
  return { type, details: { ...details, property: `${file}:${line}:${column} ${details.property ?? ''}`.trimEnd() } };
}
