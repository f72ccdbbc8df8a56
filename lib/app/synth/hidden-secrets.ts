import type { IConstruct } from 'constructs';

import { SecretValue } from '../../core';
import { keepSecretValues } from '../../core/output/rendered';
import { stringAt } from '../../core/schema/fields-at';
import { isPlain } from '../../core/schema/type-guards';
import { findPlainSecrets } from '../../core/secrets/plain-secrets';
import type { Leaf } from '../../core/secrets/secrets-in-object';
import { mapLeaves } from '../../core/secrets/secrets-in-object';
import type { RenderedDocument } from './render';
import { HiddenNumber, withSecrets } from './render';
import type { Markers } from './value-resolver';

/**
 * Turns the secrets that a document has in plain text into `SecretValue`s. From then on, rules, the lock and previews see
 * only placeholders.
 *
 * @param scope The construct that writes the document.
 */
export function hidePlainSecrets(document: RenderedDocument, scope: IConstruct, markers: Markers): RenderedDocument {
  const plain = findPlainSecrets(document.manifest, scope);
  if (plain.secrets.length + plain.falseAlarms.length === 0) return document;
  if (plain.secrets.length === 0 || !isPlain(document.marked) || isNodeObject(document.manifest))
    return { ...document, plain };
  const masks = new Map(plain.secrets.map(({ path, masked }) => [JSON.stringify(path), masked]));
  const secrets = [...document.secrets];
  const marked = mapLeaves(document.marked, undefined, ({ value, path }) => {
    const masked = masks.get(JSON.stringify(path));
    if (masked === undefined) return value;
    const secret = toSecretValue(String(value), markers)._shownAs(masked);
    secrets.push(secret);
    return typeof value === 'number' ? new HiddenNumber(secret) : secret;
  });
  const manifest = withSecrets(marked, markers, (secret) => secret.placeholder) as object;
  const unmark = ({ value }: Leaf): unknown =>
    typeof value === 'string' && markers.isIn(value) ? toSecretValue(value, markers) : value;
  keepSecretValues(manifest, mapLeaves(marked, undefined, unmark));
  return { ...document, marked, manifest, secrets, plain };
}

/** Whether the lock keeps a whole copy of an object, from which it is written while a runbook is pending. */
export function isNodeObject(manifest: unknown): boolean {
  const isOfDeckhouse = stringAt(manifest, 'apiVersion')?.startsWith('deckhouse.io/') === true;
  return isOfDeckhouse && ['NodeGroup', 'StaticInstance'].includes(stringAt(manifest, 'kind') ?? '');
}

/** The string may also have markers. */
function toSecretValue(text: string, markers: Markers): SecretValue {
  const parts = markers.find(text).filter((secret) => secret !== undefined);
  if (parts.length === 0) return SecretValue.unsafePlainText(text);
  return SecretValue.combine(parts, (values) => markers.replace(text, (secret) => values[parts.indexOf(secret)]!));
}
