import { Construct } from 'constructs';

import { pathOf } from '../../core/construct-path';
import { CORE } from '../../core/errors/codes';
import type { Diagnostic } from '../../core/errors/diagnostic';
import { joinErrors, KvorumError, raise } from '../../core/errors/error';
import { show } from '../../core/errors/format';
import { hasMark } from '../../core/mark';
import { isPlain, isUnresolved } from '../../core/schema/check-schema';
import type { GuardedField } from '../../core/schema/guarded-fields';
import { listGuardedFields } from '../../core/schema/guarded-fields';
import { copyProps } from '../../core/schema/props';
import type { AnySchema } from '../../core/schema/schema';
import { wrapSecrets } from '../../core/secrets/secret-fields';
import type { FieldValues, KindTable } from '../kinds/kind';
import { apiVersionOf, rootShape, validateField, validateIdentity } from '../kinds/kind';
import type { DeckhouseRelease } from '../release';
import { targetOf } from '../release';
import { validateNewObject } from '../resources/new-object';
import { watchTree } from '../rules/run';
import type { WrittenDocument } from './written-document';
import { documentWithSecrets } from './written-document';

/** Props that every dhctl document has in addition to its own fields. */
export interface DhctlDocumentProps {
  /**
   * The release for which the document is written.
   *
   * @default - the release of the nearest scope that has one, otherwise `DeckhouseRelease.DEFAULT` with a warning
   */
  readonly release?: DeckhouseRelease;
}

const DHCTL_DOCUMENT = Symbol.for('kvorum/DhctlDocument');

/**
 * A document in a file that dhctl reads. It is not a cluster object, so it is in no manifest: `DhctlConfiguration`
 * writes several documents to one file. Fields that the target release does not support are rejected.
 */
export abstract class DhctlDocument extends Construct {
  /** Whether `x` is a dhctl document, including one from another copy of the library. */
  public static isDhctlDocument(x: unknown): x is DhctlDocument {
    return hasMark(x, DHCTL_DOCUMENT);
  }

  /** The release for which the document is written. */
  public readonly release: DeckhouseRelease;
  /** Kind of the document, for example `ClusterConfiguration`. */
  public readonly kind: string;
  private readonly table: KindTable;
  readonly #apiVersion: unknown;
  // The fields, with every secret wrapped. Hidden from code that walks the properties, because they may contain lazy
  // values.
  readonly #fields: FieldValues;

  /** @internal */
  protected constructor(scope: Construct, id: string, table: KindTable, props: DhctlDocumentProps) {
    const path = pathOf(scope, id);
    const { release, ...given } = copyProps(path, props as DhctlDocumentProps & FieldValues);
    const target = targetOf(scope, release);
    const errors = validateNewObject({ scope, path, table, release: target, given });
    if (errors.length > 0) raise(joinErrors(errors));
    super(scope, id);
    this.release = target;
    this.kind = table.kind;
    this.table = table;
    const { apiVersion, kind: _kind, ...fields } = given;
    this.#apiVersion = apiVersion ?? apiVersionOf(table, target);
    this.#fields = wrapSecrets(rootShape(table), fields) as FieldValues;
    Object.defineProperty(this, DHCTL_DOCUMENT, { value: true });
    watchTree(this);
  }

  /**
   * The document for the rules, with placeholders for secrets.
   *
   * @internal
   */
  public _document(): FieldValues {
    return this._written().render((secret) => secret.placeholder);
  }

  /**
   * The fields whose changes have effects beyond the document.
   *
   * @internal
   */
  public _guardedFields(): readonly GuardedField[] {
    return listGuardedFields(rootShape(this.table), this._document(), this.table.change);
  }

  /**
   * The current document, with lazy values in place.
   *
   * @internal
   */
  public _written(): WrittenDocument {
    const fields = tidyValue(rootShape(this.table), this.#fields) as FieldValues;
    const identity = { apiVersion: this.#apiVersion, kind: this.table.kind };
    return documentWithSecrets({ ...identity, ...fields });
  }

  /**
   * Validates the document against its schema again, after lazy values are resolved.
   *
   * @internal
   */
  public _check(document: FieldValues): readonly Diagnostic[] {
    const { apiVersion: _apiVersion, kind: _kind, ...body } = document;
    return [
      ...validateIdentity(this.table, document, this.release),
      ...validateField(this.table, body, '', this.release),
    ];
  }
}

/** A copy in schema order, with lazy values in place and absent values removed. */
function tidyValue(shape: AnySchema, value: unknown): unknown {
  if (isUnresolved(value)) return tidyValue(shape, lateValue(value));
  if (Array.isArray(value)) {
    return value.map((item: unknown) => tidyValue(shape.type === 'list' ? shape.item : { type: 'json' }, item));
  }
  if (!isPlain(value)) return value;
  const fields = shape.type === 'object' ? shape.fields : {};
  const inner: AnySchema = shape.type === 'map' ? shape.value : { type: 'json' };
  const keys = shape.type === 'object' ? Object.keys(fields) : Object.keys(value).sort();
  const known = [...keys, ...Object.keys(value).filter((key) => !keys.includes(key))];
  return Object.fromEntries(
    known
      .filter((key) => value[key] !== undefined && value[key] !== null)
      .map((key) => [key, tidyValue(fields[key]?.shape ?? inner, value[key])]),
  );
}

function lateValue(token: unknown): unknown {
  const { produce } = token as { produce?: () => unknown };
  if (typeof produce === 'function') return produce.call(token);
  return raise(
    new KvorumError(CORE.wrongType, undefined, {
      message: 'a dhctl document contains a value that is not known until Terraform runs',
      given: show(token),
      allowed: 'a value that is known at synth',
    }),
  );
}
