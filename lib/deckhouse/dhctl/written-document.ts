import { isPlain, isUnresolved } from '../../core/schema/check-schema';
import { holdsPlaceholder, SecretValue } from '../../core/secrets/secret-value';
import type { FieldValues } from '../kinds/kind';

/** A document at the time of a synth. */
export interface WrittenDocument {
  /** The secrets of the document, in the order of its fields. */
  readonly secrets: readonly SecretValue[];
  /** The document with a text of the caller's choice for each secret. */
  readonly render: (text: (secret: SecretValue) => string) => FieldValues;
}

/**
 * A manifest as a document of another file.
 *
 * @param manifest The manifest, with placeholders in place of secrets.
 * @param given What it was made of. Its secrets are put back where the manifest shows their placeholders.
 */
export function documentOf(manifest: FieldValues, given: unknown): WrittenDocument {
  if (!holdsPlaceholder(JSON.stringify(manifest))) return { secrets: [], render: () => manifest };
  return documentWithSecrets(withSecrets(manifest, given));
}

/** A document that has a SecretValue wherever a secret goes. */
export function documentWithSecrets(document: unknown): WrittenDocument {
  const secrets: SecretValue[] = [];
  replaceEach(document, (secret) => secrets.push(secret));
  return { secrets, render: (text) => replaceEach(document, text) as FieldValues };
}

function withSecrets(shown: unknown, given: unknown): unknown {
  if (SecretValue.isSecretValue(given)) return shown === given.placeholder ? given : shown;
  const { produce } = (isUnresolved(given) ? given : {}) as { readonly produce?: () => unknown };
  if (typeof produce === 'function') return withSecrets(shown, produce.call(given));
  if (Array.isArray(shown))
    return shown.map((item, i) => withSecrets(item, Array.isArray(given) ? given[i] : undefined));
  if (!isPlain(shown) || !isPlain(given)) return shown;
  return Object.fromEntries(Object.entries(shown).map(([key, value]) => [key, withSecrets(value, given[key])]));
}

function replaceEach(value: unknown, by: (secret: SecretValue) => unknown): unknown {
  if (SecretValue.isSecretValue(value)) return by(value);
  if (Array.isArray(value)) return value.map((item) => replaceEach(item, by));
  if (!isPlain(value)) return value;
  return Object.fromEntries(Object.entries(value).map(([key, inner]) => [key, replaceEach(inner, by)]));
}
