import { Lazy } from 'cdk8s';

import type { Diagnostic } from '../../core/errors/diagnostic';
import type { Fields } from '../../core/schema/fields-at';
import { hasPlaceholder, SecretValue } from '../../core/secrets/secret-value';
import type { ObjectPlace, SourceObject } from '../source-object';
import type { ObjectSecret } from './object-secrets';
import { mapSecrets, plainSecretWarning, secretsOfObject } from './object-secrets';
import { referenceTo, variableName, withReferences } from './secret-text';

/**
 * The fields of an object, with `SecretValue`s for its references and for the secret fields of its schema. The synth finds
 * all other secrets, as in every object.
 */
export function withSecretValues(source: SourceObject): Fields {
  return mapSecrets(source, ({ text, isDeclared }) => {
    if (!isDeclared && !hasPlaceholder(text)) return text;
    const value = withReferences(text);
    const secret = typeof value === 'string' ? SecretValue.unsafePlainText(value) : value;
    // An ordinary string field accepts a lazy value, but not a secret.
    return isDeclared ? secret : Lazy.any({ produce: () => secret });
  });
}

/** A warning for each secret that the file has in plain text. */
export function plainSecretWarnings(source: SourceObject): readonly Diagnostic<ObjectPlace>[] {
  return plainSecrets(source).map(({ property, key }) => {
    const reference = referenceTo(variableName(source.kind, source.name, key));
    const fix = `rotate it, and keep it out of Git: write ${reference} and let Manifests fill it in`;
    return plainSecretWarning(source, property, fix);
  });
}

/** Whether `Manifests` of every release has written the object to the secret file, so that it cannot be moving there. */
export function wasAlwaysSecret(source: SourceObject): boolean {
  return plainSecrets(source).some(
    ({ key, text, property, isNumber }) =>
      (source.kind === 'Secret' && /^(?:data|stringData)\./.test(property)) ||
      (!isNumber && /^(?!--).*(?:passw(?:or)?d|token)$/i.test(key)) ||
      /-----END [A-Z ]{0,20}PRIVATE KEY-----|:\/\/[\w.-]{0,200}:\w[^\s/@]{0,500}@/.test(text),
  );
}

function plainSecrets(source: SourceObject): readonly ObjectSecret[] {
  return secretsOfObject(source).filter(({ plain }) => plain.length > 0);
}
