import { pathText } from '../../audit/policy-place';
import type { Diagnostic } from '../../core/errors/diagnostic';
import { problem } from '../../core/errors/diagnostic';
import { onceFor } from '../../core/once-for';
import type { Fields } from '../../core/schema/fields-at';
import type { ObjectSchema } from '../../core/schema/schema';
import { isStandIn } from '../../core/secrets/public-values';
import { hasPlaceholder } from '../../core/secrets/secret-value';
import type { Leaf } from '../../core/secrets/secrets-in-object';
import { mapLeaves, mayHaveSecrets, secretsInLeaf } from '../../core/secrets/secrets-in-object';
import { secretSchema } from '../../deckhouse/kinds/kind';
import type { Span } from '../../yaml/node';
import { EXISTING } from '../codes';
import type { ObjectPlace, SourceObject } from '../source-object';
import { variablesIn } from './secret-text';

/** A string in an object that is a secret, or contains secrets. */
export interface ObjectSecret {
  readonly property: string;
  /** The key of its field. */
  readonly key: string;
  readonly text: string;
  /** The parts that are secrets in plain text. Empty if the string only has references, or stands for a secret. */
  readonly plain: readonly Span[];
  /** Whether the kind's schema accepts a SecretValue here. */
  readonly isDeclared: boolean;
  /** Whether the file has a number, and `text` its digits. */
  readonly isNumber: boolean;
}

/**
 * Replaces each string and number in an object.
 *
 * @param replace Gets the secret of the leaf, if it has one.
 */
function mapObjectLeaves(object: SourceObject, replace: (leaf: Leaf, secret?: ObjectSecret) => unknown): Fields {
  const schema = schemaOf(object);
  // Deckhouse keeps its configurations in Secrets.
  const isFromSecret = object.file.outer !== undefined && object.group === 'deckhouse.io';
  const publicFields = isFromSecret ? Object.keys(schema?.fields ?? {}) : undefined;
  return mapLeaves(object.value, schema, (leaf) => {
    const { isSecretPlace, spans: plain } = secretsInLeaf(leaf, publicFields);
    const text = String(leaf.value);
    const isDeclared = leaf.shape?.type === 'secret';
    const isSecret =
      plain.length > 0 ||
      variablesIn(text).length > 0 ||
      (isSecretPlace && (hasPlaceholder(text) || (isDeclared && isStandIn(text))));
    if (!isSecret) return replace(leaf);
    const isNumber = typeof leaf.value === 'number';
    return replace(leaf, { property: pathText(leaf.path), key: leaf.key, text, plain, isDeclared, isNumber });
  });
}

/** Replaces each secret in an object. */
export function mapSecrets(object: SourceObject, replace: (secret: ObjectSecret) => unknown): Fields {
  return mapObjectLeaves(object, ({ value }, secret) => (secret === undefined ? value : replace(secret)));
}

function schemaOf({ table, name }: SourceObject): ObjectSchema | undefined {
  return table && secretSchema(table, name);
}

/** The secrets of an object. */
export const secretsOfObject = onceFor((object: SourceObject): readonly ObjectSecret[] => {
  const found: ObjectSecret[] = [];
  if (mayHaveSecrets(object.value, schemaOf(object))) mapSecrets(object, (secret) => found.push(secret));
  return found;
});

/** Whether a secret is a preview placeholder, which refers to no readable value. */
export function isFromPreview({ text }: ObjectSecret): boolean {
  return hasPlaceholder(text) && variablesIn(text).length === 0;
}

/** The secrets that an object has in plain text. */
function plainSecretsOf(object: SourceObject): readonly ObjectSecret[] {
  return secretsOfObject(object).filter((secret) => secret.plain.length > 0 && !isFromPreview(secret));
}

/** A warning for each secret that an object has in plain text, with advice for files without a program. */
export function validatePlainSecret(object: SourceObject): readonly Diagnostic<ObjectPlace>[] {
  const fix = 'rotate it, and keep it out of Git: encrypt the file with sops, or take the value from a secret store';
  return plainSecretsOf(object).map(({ property }) => plainSecretWarning(object, property, fix));
}

/** The warning about one secret in plain text. */
export function plainSecretWarning(object: SourceObject, property: string, fix: string): Diagnostic<ObjectPlace> {
  return object.placed(
    problem(EXISTING.plainSecret, property, `${object.identity} holds a secret in plain text`, { fix }),
  );
}
