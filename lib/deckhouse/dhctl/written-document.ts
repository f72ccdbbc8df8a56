import { isPlain, isUnresolved } from '../../core/schema/check-schema';
import { hasPlaceholder, SecretValue } from '../../core/secrets/secret-value';
import type { FieldValues } from '../kinds/kind';

/** A document at synth time. */
export interface WrittenDocument {
  /** The secrets of the document, in the order of its fields. */
  readonly secrets: readonly SecretValue[];
  /** Renders the document, replacing each secret with a string chosen by the caller. */
  readonly render: (text: (secret: SecretValue) => string) => FieldValues;
}

/**
 * Converts a manifest to a document for another file.
 *
 * @param manifest The manifest, with placeholders for secrets.
 * @param given The input that the manifest was built from. Its secrets replace their placeholders.
 */
export function toDocument(manifest: FieldValues, given: unknown): WrittenDocument {
  if (!hasPlaceholder(JSON.stringify(manifest))) return { secrets: [], render: () => manifest };
  return documentWithSecrets(withSecrets(manifest, given));
}

/** Wraps a document whose secrets are SecretValues. */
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
