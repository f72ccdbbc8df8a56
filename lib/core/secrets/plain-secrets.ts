import type { IConstruct } from 'constructs';

import { CORE } from '../errors/codes';
import { joinErrors, KvorumError, raise } from '../errors/error';
import type { Finding } from '../errors/finding';
import { qualifiedCode } from '../errors/finding';
import { isSubjectAcknowledged } from '../errors/findings';
import { propertyPath } from '../errors/format';
import { stringAt } from '../schema/fields-at';
import type { AnySchema } from '../schema/schema';
import { isPlain } from '../schema/type-guards';
import { PLAIN_PLACEHOLDER } from './secret-value';
import type { Leaf } from './secrets-in-object';
import { mapLeaves, mayHaveSecrets, secretsInLeaf } from './secrets-in-object';
import { replaceSpans } from './secrets-in-text';

/** A value that looks like a secret, or contains one, and is not a `SecretValue`. */
export interface PlainSecret {
  readonly path: Leaf['path'];
  /** The value with placeholders for its secrets. It does not depend on them, so its digest can be stored. */
  readonly masked: string;
  /** The finding whose acknowledgement declares it a false alarm. */
  readonly finding: Finding;
}

/** The values of an object that look like secrets. */
export interface PlainSecrets {
  readonly secrets: readonly PlainSecret[];
  /** The findings about those that the program has acknowledged. */
  readonly falseAlarms: readonly Finding[];
}

/** A construct whose schema says which fields hold secrets. */
interface WithSchema {
  /** @internal */
  readonly _secretSchema?: AnySchema;
}

/**
 * Finds the secrets that an object has in plain text.
 *
 * @param manifest The object, with placeholders for its `SecretValue`s.
 * @param scope The construct that writes it.
 */
export function findPlainSecrets(manifest: unknown, scope: IConstruct): PlainSecrets {
  const secrets: PlainSecret[] = [];
  const falseAlarms: Finding[] = [];
  const schema = (scope as WithSchema)._secretSchema;
  if (!isPlain(manifest) || !mayHaveSecrets(manifest, schema)) return { secrets, falseAlarms };
  mapLeaves(manifest, schema, (leaf) => {
    const { spans } = secretsInLeaf(leaf);
    if (spans.length === 0) return;
    const name = objectName(manifest);
    const details = {
      message: `${name} has a value that looks like a secret`,
      property: leaf.path.reduce<string>(appendStep, ''),
      subject: toSubject(`${name}/${fieldName(leaf)}`),
    };
    const finding = { type: CORE.plainSecret, scope, details };
    if (isSubjectAcknowledged(finding)) falseAlarms.push(finding);
    else
      secrets.push({
        path: [...leaf.path],
        masked: replaceSpans(String(leaf.value), spans, PLAIN_PLACEHOLDER),
        finding,
      });
  });
  return { secrets, falseAlarms };
}

/**
 * The error about a secret that cannot be written to a secret file.
 *
 * @param reason Why not.
 * @param fix What to change if it is a secret.
 */
export function plainSecretError({ finding }: PlainSecret, reason: string, fix: string): KvorumError {
  const { type, scope, details } = finding;
  return new KvorumError(type, scope, {
    ...details,
    message: `${details.message}, but ${reason}`,
    fix: `${fix}. If it is not a secret, add ${falseAlarmLine(finding)}`,
  });
}

/**
 * For a check of values that no secret file can hide.
 *
 * @param reason Why not.
 * @param fix What to change if a value is a secret.
 * @returns The false alarms.
 * @throws KV1110 for each other value.
 */
export function rejectPlainSecrets(found: readonly PlainSecrets[], reason: string, fix: string): readonly Finding[] {
  const errors = found.flatMap(({ secrets }) => secrets).map((secret) => plainSecretError(secret, reason, fix));
  if (errors.length > 0) raise(joinErrors(errors));
  return found.flatMap(({ falseAlarms }) => falseAlarms);
}

/** The statement that declares a value a false alarm. */
export function falseAlarmLine(finding: Finding): string {
  return `Findings.of(app).acknowledge('${qualifiedCode(finding)}', 'not a secret');`;
}

/** `Secret/monitoring/grafana`. */
export function objectName(manifest: unknown): string {
  const names = ['namespace', 'name'].map((field) => stringAt(manifest, 'metadata', field));
  return [stringAt(manifest, 'kind'), ...names].filter(Boolean).join('/');
}

/** Replaces the characters that an acknowledgement cannot have. */
export function toSubject(name: string): string {
  return name.replace(/[^\w./-]/g, '_');
}

/** Indexes shift when a list is edited, so only an item that is a string has one. A variable goes by its name. */
function fieldName({ path, key }: Leaf): string {
  const last = path.at(-1);
  return [...path.slice(0, -1).filter((step) => typeof step === 'string'), last === 'value' ? key : last].join('.');
}

function appendStep(at: string, step: string | number): string {
  return typeof step === 'number' ? `${at}[${step}]` : propertyPath(at, step);
}
