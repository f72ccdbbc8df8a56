import type { ApiObjectMetadata } from 'cdk8s';
import { ApiObject, Chart, JsonPatch } from 'cdk8s';
import type { Construct, IConstruct } from 'constructs';

import { pathOf } from '../../core/construct-path';
import { CORE } from '../../core/errors/codes';
import type { Diagnostic } from '../../core/errors/diagnostic';
import { joinErrors, KvorumError, raise } from '../../core/errors/error';
import { hasMark } from '../../core/mark';
import { renderedManifest } from '../../core/output/rendered';
import type { GuardedField } from '../../core/schema/guarded-fields';
import { listGuardedFields } from '../../core/schema/guarded-fields';
import { copyProps } from '../../core/schema/props';
import type { ObjectSchema } from '../../core/schema/schema';
import { watchPlainSecrets } from '../../core/secrets/plain-app-secrets';
import { collectSecrets, replaceSecrets, wrapSecrets } from '../../core/secrets/secret-fields';
import { DECKHOUSE } from '../codes';
import type { WrittenDocument } from '../dhctl/written-document';
import { toDocument } from '../dhctl/written-document';
import type { FieldValues, PlatformKind } from '../kinds/kind';
import { apiVersionOf, secretSchema, validateField, validateIdentity } from '../kinds/kind';
import type { DeckhouseRelease } from '../release';
import { targetOf } from '../release';
import { watchTree } from '../rules/run';
import { validateNewObject } from './new-object';
import { validateMetadata } from './object-metadata';
import { withPruneProtection } from './prune-protection';

/** Props that every object of layer 1 has in addition to its own fields. */
export interface PlatformObjectProps {
  /**
   * Name, labels and annotations. There is no namespace, because all kinds of Deckhouse are cluster-scoped. Module
   * settings and the objects of nodes also get annotations against pruning.
   */
  readonly metadata: ApiObjectMetadata;
  /**
   * The release for which the object is written.
   *
   * @default - the release of the nearest scope that has one, otherwise `DeckhouseRelease.DEFAULT` with a warning
   */
  readonly release?: DeckhouseRelease;
  /**
   * An API version that is newer than the library. It must be acknowledged, as the error KV3003 describes.
   *
   * @default - the version that the release stores
   */
  readonly apiVersion?: string;
}

const PLATFORM_OBJECT = Symbol.for('kvorum/PlatformObject');

/**
 * A Deckhouse object, one to one: it has the fields of the kind, writes the API version of the target release, and
 * rejects fields and values that this release does not have.
 */
export abstract class PlatformObject extends ApiObject {
  /** Whether `x` is an object of layer 1, also one from another copy of the library. */
  public static isPlatformObject(x: unknown): x is PlatformObject {
    return hasMark(x, PLATFORM_OBJECT);
  }

  /** The release for which the object is written. */
  public readonly release: DeckhouseRelease;
  private readonly table: PlatformKind;
  readonly #given: FieldValues;

  /** @internal */
  protected constructor(scope: Construct, id: string, table: PlatformKind, props: PlatformObjectProps) {
    const path = pathOf(scope, id);
    const { release, ...given } = copyProps(path, props);
    const target = targetOf(scope, release);
    const problems = validateMetadata(table, given.metadata, target);
    const errors = validateNewObject({
      scope,
      path,
      table,
      release: target,
      given: { ...given },
      metadataProblems: problems,
    });
    if (errors.length > 0) raise(joinErrors(errors));
    const chart = chartOf(scope, path);
    const own = { apiVersion: given.apiVersion ?? apiVersionOf(table, target), kind: table.kind };
    const fields = { ...given, metadata: withPruneProtection(table.kind, given.metadata) };
    const body = { ...(wrapSecrets(secretSchema(table, given.metadata.name ?? ''), fields) as FieldValues), ...own };
    super(scope, id, body);
    this.#given = body;
    this.release = target;
    this.table = table;
    Object.defineProperty(this, PLATFORM_OBJECT, { value: true });
    // A chart's namespace is set on every object, and the API server rejects it on cluster-scoped kinds.
    if (chart.namespace !== undefined) this.addJsonPatch(JsonPatch.remove('/metadata/namespace'));
    watchTree(this);
    watchPlainSecrets(this);
  }

  /**
   * The schema that locates its secrets.
   *
   * @internal
   */
  public get _secretSchema(): ObjectSchema {
    return secretSchema(this.table, this.name);
  }

  /**
   * Adds fields to the spec of an object that was created without them.
   *
   * @throws the errors that the constructor would have thrown for the whole object.
   * @internal
   */
  public _addToSpec(fields: FieldValues): void {
    const whole = { ...this.#given, spec: { ...(this.#given.spec as FieldValues), ...fields } };
    const { release, table } = this;
    const errors = validateNewObject({
      scope: this,
      path: this.node.path,
      table,
      release,
      given: whole,
      metadataProblems: [],
    });
    if (errors.length > 0) raise(joinErrors(errors));
    // cdk8s renders the original props object, so it is updated in place.
    Object.assign(this.#given.spec as object, fields);
  }

  /**
   * Under a plain cdk8s.App, rejects a secret with the library's own error, which cdk8s would otherwise wrap.
   *
   * @internal
   */
  public override toJson(): ReturnType<ApiObject['toJson']> {
    try {
      return super.toJson();
    } catch (e) {
      const [secret] = collectSecrets(this._secretSchema, this.#given);
      if (secret !== undefined && String(e).includes(CORE.secretNeedsClusterApp.code)) secret.resolve();
      throw e;
    }
  }

  /**
   * The object for the rules. If the app cannot write secrets, an object with secrets cannot be rendered, so this
   * returns the input object with placeholders for the secrets.
   *
   * @internal
   */
  public _document(): FieldValues {
    const shape = this._secretSchema;
    try {
      return renderedManifest(this) as FieldValues;
    } catch (e) {
      if (collectSecrets(shape, this.#given).length === 0) throw e;
      return replaceSecrets(shape, this.#given, (secret) => secret.placeholder) as FieldValues;
    }
  }

  /**
   * The fields whose changes have effects beyond the object.
   *
   * @internal
   */
  public _guardedFields(): readonly GuardedField[] {
    return listGuardedFields(this._secretSchema, this._document());
  }

  /**
   * The object as a document of a file that is not a manifest.
   *
   * @param manifest The rendered object.
   * @internal
   */
  public _written(manifest: FieldValues): WrittenDocument {
    return toDocument(manifest, this.#given);
  }

  /**
   * Checks the rendered object against its schema again, because patches and lazy values may have changed it.
   *
   * @internal
   */
  public _check(manifest: Readonly<Record<string, unknown>>): readonly Diagnostic[] {
    const { apiVersion: _apiVersion, kind: _kind, metadata, ...body } = manifest;
    return [
      ...validateIdentity(this.table, manifest, this.release),
      ...validateMetadata(this.table, metadata, this.release),
      ...validateField(this.table, body, this.name, this.release),
    ];
  }
}

function chartOf(scope: IConstruct, path: string): Chart {
  for (let at: IConstruct | undefined = scope; at !== undefined; at = at.node.scope) {
    if (Chart.isChart(at)) return at;
  }
  return raise(
    new KvorumError(DECKHOUSE.noChart, path, {
      message: 'the object is not in a chart',
      fix: 'create it below a cdk8s.Chart, for example the MultiMasterCluster',
    }),
  );
}
