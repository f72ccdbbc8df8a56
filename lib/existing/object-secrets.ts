import type { PathStep } from '../audit/policy-place';
import { pathText } from '../audit/policy-place';
import type { Diagnostic } from '../core/errors/diagnostic';
import { problem } from '../core/errors/diagnostic';
import { findClosest } from '../core/errors/format';
import { onceFor } from '../core/once-for';
import type { Fields } from '../core/schema/fields-at';
import type { AnySchema } from '../core/schema/schema';
import { canHoldSecret } from '../core/schema/schema';
import { isPlain } from '../core/schema/type-guards';
import { SECRET_KEY } from '../core/secrets/secret-names';
import { hasPlaceholder } from '../core/secrets/secret-value';
import { secretSchema } from '../deckhouse/kinds/kind';
import { AUDIT_SECRET } from '../deckhouse/rules/audit';
import type { Span } from '../yaml/node';
import { EXISTING } from './codes';
import { referenceTo, SECRET_HINT, secretsInText, variableName, variablesIn } from './secret-text';
import type { ObjectPlace, SourceObject } from './source-object';

/** A string in an object that is a secret, or contains secrets. */
export interface ObjectSecret {
  readonly property: string;
  /** The key of its field. */
  readonly key: string;
  readonly text: string;
  /** The parts that are secrets in plain text. Empty if the string only has references. */
  readonly plain: readonly Span[];
  /** Whether the kind's schema accepts a SecretValue here. */
  readonly isDeclared: boolean;
}

// The schemas accept a secret here because the URL may contain a password.
const PROXIES = ['httpProxy', 'httpsProxy'];

/**
 * Replaces each secret in an object. Secrets are the fields that the kind's schema declares, the data of a Secret, and
 * anything else whose key or value looks like one.
 */
export function mapSecrets(object: SourceObject, replace: (secret: ObjectSecret) => unknown): Fields {
  const path: PathStep[] = [];
  const isSecretData = (key: string): boolean =>
    object.kind === 'Secret' &&
    (path[0] === 'data' || path[0] === 'stringData') &&
    !(object.name === AUDIT_SECRET.name && key === AUDIT_SECRET.key);

  const ofString = (text: string, key: string, shape: AnySchema | undefined): unknown => {
    const isDeclared = shape?.type === 'secret';
    const isByName =
      shape === undefined &&
      (SECRET_KEY.test(key) || (key === 'secret' && HAVE_SECRET.includes(object.kind))) &&
      !/^(?:true|false)$/.test(text);
    // Deployment tools keep a copy of the whole object in an annotation.
    const isCopy = path[1] === 'annotations' && /"kind": ?"(?:Secret|SSHCredentials)"/.test(text);
    const isWhole = text !== '' && (isDeclared ? !PROXIES.includes(key) : isByName || isCopy || isSecretData(key));
    const refers = variablesIn(text).length > 0;
    const plain = isWhole && !refers ? [{ start: 0, end: text.length }] : secretsInText(text);
    return refers || plain.length > 0 ? replace({ property: pathText(path), key, text, plain, isDeclared }) : text;
  };
  const inside = (step: PathStep, value: unknown, key: string, shape: AnySchema | undefined): unknown => {
    path.push(step);
    const result = visit(value, key, shape);
    path.pop();
    return result;
  };
  const visit = (value: unknown, key: string, shape: AnySchema | undefined): unknown => {
    if (typeof value === 'string') return ofString(value, key, shape);
    if (typeof value === 'number' && (shape?.type === 'secret' || isSecretData(key)))
      return ofString(String(value), key, shape);
    if (Array.isArray(value))
      return value.map((item, i) => inside(i, item, key, shape?.type === 'list' ? shape.item : undefined));
    if (!isPlain(value)) return value;
    const copy = { ...value };
    for (const name of Object.keys(value)) {
      // Container variables and kubeadm flags are name-value pairs.
      const meaning = name === 'value' && typeof value.name === 'string' ? value.name : name;
      copy[name] = inside(name, value[name], meaning, fieldSchema(shape, name));
    }
    return copy;
  };
  if (WITHOUT_SECRETS.includes(object.kind)) return object.value;
  return visit(object.value, '', object.table && secretSchema(object.table, object.name)) as Fields;
}

// These kinds describe, name or encrypt secrets, but contain none in plain text.
const WITHOUT_SECRETS = ['CustomResourceDefinition', 'SealedSecret', 'ExternalSecret', 'ClusterExternalSecret'];
// In other kinds, a field with the name `secret` refers to a Secret.
const HAVE_SECRET = ['EncryptionConfiguration', 'OAuth2Client'];

/** The schema of a field. A misspelled name gets the schema of the intended field, so that a misspelled secret stays secret. */
function fieldSchema(shape: AnySchema | undefined, name: string): AnySchema | undefined {
  if (shape?.type !== 'object' || ['apiVersion', 'kind', 'metadata'].includes(name)) return undefined;
  const meant = Object.hasOwn(shape.fields, name) ? name : findClosest(name, Object.keys(shape.fields));
  return meant === undefined ? undefined : shape.fields[meant]!.shape;
}

/** The secrets of an object. */
export const secretsOfObject = onceFor((object: SourceObject): readonly ObjectSecret[] => {
  const found: ObjectSecret[] = [];
  if (mayHaveSecrets(object)) mapSecrets(object, (secret) => found.push(secret));
  return found;
});

// A quick pre-check: every secret that `mapSecrets` finds without a schema matches this in its key, value or kind.
const SIGNS = new RegExp(`${SECRET_HINT.source}|"annotations"`, 'i');

/** Most objects have no secrets, and a single search detects that much faster than checking each field. */
function mayHaveSecrets({ table, name, value }: SourceObject): boolean {
  return (table !== undefined && canHoldSecret(secretSchema(table, name))) || SIGNS.test(JSON.stringify(value));
}

/** Whether a secret is a preview placeholder, which refers to no readable value. */
export function isFromPreview({ text }: ObjectSecret): boolean {
  return hasPlaceholder(text) && variablesIn(text).length === 0;
}

/** A warning for each secret that an object has in plain text. */
export function validatePlainSecret(object: SourceObject): readonly Diagnostic<ObjectPlace>[] {
  return secretsOfObject(object)
    .filter((secret) => secret.plain.length > 0 && !isFromPreview(secret))
    .map(({ property, key }) => {
      const reference = referenceTo(variableName(object.kind, object.name, key));
      const fix = `rotate it, and keep it out of Git: encrypt the file, or write ${reference} and let Manifests fill it in`;
      return object.placed(
        problem(EXISTING.plainSecret, property, `${object.identity} holds a secret in plain text`, { fix }),
      );
    });
}
