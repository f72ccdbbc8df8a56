import type { IConstruct } from 'constructs';

import type { Diagnostic } from '../../core/errors/diagnostic';
import { KvorumError } from '../../core/errors/error';
import { isError } from '../../core/schema/check-schema';
import { validateLiteralSecret } from '../../core/secrets/secret-fields';
import type { FieldValues, KindTable } from '../kinds/kind';
import { rootShape, validateField, validateIdentity } from '../kinds/kind';
import type { DeckhouseRelease } from '../release';
import { findEarlyProblems } from '../rules/run';
import { withoutAcknowledged } from '../unknown-fields';

/** An object or document that is about to be constructed. */
export interface NewObject {
  /** The construct whose acknowledgements apply. */
  readonly scope: IConstruct;
  /** The path of its construct. */
  readonly path: string;
  /** The schema of its kind. */
  readonly table: KindTable;
  /** The release that it is checked against. */
  readonly release: DeckhouseRelease;
  /** The fields that the user gave, including `apiVersion` and `kind` if they were given. */
  readonly given: FieldValues;
  /**
   * The problems in the metadata. Documents have no metadata, and are rejected if it is given.
   *
   * @default - the kind has no metadata
   */
  readonly metadataProblems?: readonly Diagnostic[];
}

/**
 * Validates an object as far as possible before it is constructed.
 *
 * @returns The errors; empty when there are none.
 */
export function validateNewObject({
  scope,
  path,
  table,
  release,
  given,
  metadataProblems,
}: NewObject): readonly KvorumError[] {
  const { apiVersion: _apiVersion, kind: _kind, ...rest } = given;
  const { metadata, ...withoutMetadata } = rest;
  const body = metadataProblems === undefined ? rest : withoutMetadata;
  const name = (metadata as { name?: unknown } | undefined)?.name;
  const errors = [
    ...validateIdentity(table, given, release),
    ...(metadataProblems ?? []),
    ...validateField(table, body, typeof name === 'string' ? name : '', release),
    ...validateLiteralSecret(rootShape(table), body, ''),
  ].filter(isError); // The synth reports the warnings.
  const problems = withoutAcknowledged(errors, scope);
  if (problems.length > 0) return problems.map((f) => new KvorumError(f.type, path, f.details));
  return findEarlyProblems({ path, kind: table.kind, release, manifest: given });
}
