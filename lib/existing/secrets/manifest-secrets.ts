import { Lazy } from 'cdk8s';

import { pathText } from '../../audit/policy-place';
import type { Diagnostic } from '../../core/errors/diagnostic';
import { problem } from '../../core/errors/diagnostic';
import type { Fields } from '../../core/schema/fields-at';
import { SecretValue } from '../../core/secrets/secret-value';
import type { Leaf } from '../../core/secrets/secrets-in-object';
import { EXISTING } from '../codes';
import type { ObjectPlace, SourceObject } from '../source-object';
import { isExemptByDefault, isSecretByDefault } from './default-secret-fields';
import { mapObjectLeaves, plainSecretWarning } from './object-secrets';
import { referenceTo, variableName, variablesIn, withReferences } from './secret-text';

/**
 * The fields of an object with its secrets as `SecretValue`s, and a warning for each secret in plain text.
 *
 * @param isStrict The option `strictSecrets` of `Manifests`.
 */
export function withSecretValues(
  source: SourceObject,
  isStrict: boolean,
): { readonly fields: Fields; readonly warnings: readonly Diagnostic<ObjectPlace>[] } {
  const warnings: Diagnostic<ObjectPlace>[] = [];
  const fields = mapObjectLeaves(source, (leaf, secret) => {
    const isHidden = isStrict
      ? secret !== undefined
      : !isExemptByDefault(source) && (variablesIn(String(leaf.value)).length > 0 || isSecretByDefault(source, leaf));
    if (secret !== undefined && secret.plain.length > 0) warnings.push(warningAbout(source, leaf, isHidden));
    return isHidden ? secretValueOf(leaf) : leaf.value;
  });
  return { fields, warnings };
}

function secretValueOf({ value: given, shape }: Leaf): unknown {
  const value = withReferences(String(given));
  const secret = typeof value === 'string' ? SecretValue.unsafePlainText(value) : value;
  // An ordinary string field accepts a lazy value, but not a secret.
  return shape?.type === 'secret' ? secret : Lazy.any({ produce: () => secret });
}

function warningAbout(source: SourceObject, { path, key }: Leaf, isHidden: boolean): Diagnostic<ObjectPlace> {
  const property = pathText(path);
  const reference = referenceTo(variableName(source.kind, source.name, key));
  const advice = `rotate it, and keep it out of Git: write ${reference} and let Manifests fill it in`;
  if (isHidden) return plainSecretWarning(source, property, advice);
  const message = `${source.identity} holds a secret in plain text that the output does not hide`;
  const fix = `${advice}, or set strictSecrets: true. Both move the object to the secret file`;
  return source.placed(problem(EXISTING.unhiddenSecret, property, message, { fix }));
}
