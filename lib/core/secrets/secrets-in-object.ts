// The one definition of a secret in an object, for the synth, `check`, `import`, `diff` and `plan`.
import { findClosest } from '../errors/format';
import type { Fields } from '../schema/fields-at';
import { stringAt } from '../schema/fields-at';
import type { AnySchema } from '../schema/schema';
import { canHoldSecret } from '../schema/schema';
import { isPlain } from '../schema/type-guards';
import type { TextSpan } from './assigned-value';
import { bgpPasswords } from './bgp-peers';
import { isPublicValue, isSetting } from './public-values';
import { looksRandom } from './random-words';
import { isSecretKey, SECRET_HINT } from './secret-names';
import {
  PUBLIC_CONFIGURATION_FIELD,
  PUBLIC_PROVIDER_FIELD,
  PUBLIC_SECRET_KEY,
  SECRET_FIELDS,
  SECRET_STORE_KINDS,
} from './secret-tables';
import { mergeSpans, secretsInText, withoutPlaceholders } from './secrets-in-text';

/** A string or a number in an object. */
export interface Leaf {
  readonly value: string | number;
  /** The steps from the root. The array is reused: copy it to keep it. */
  readonly path: readonly (string | number)[];
  /** The key of its field, or the name that goes with it in a pair or after a flag. */
  readonly key: string;
  readonly shape: AnySchema | undefined;
  /** The innermost object that holds it, and the length of the path to that object. */
  readonly owner: { readonly object: Fields; readonly depth: number };
}

/** Where a leaf has secrets. */
export interface LeafSecrets {
  /** Whether its place is meant for a secret, whatever it holds. */
  readonly isSecretPlace: boolean;
  /** The parts of its text that are secrets in plain text. */
  readonly spans: readonly TextSpan[];
}

/** The schemas accept a secret in these fields because the URL may contain a password. */
export const PROXY_FIELDS = ['httpProxy', 'httpsProxy'];
// The values in these maps are names.
const NAMES_ONLY = /^(?:labels|matchLabels|nodeSelector|secretKeys)$|Ref$/;
// Words with hyphens, dots or a namespace. A single word may as well be a password.
const OBJECT_NAME = /^[a-z][a-z\d]{0,62}(?:[./-][a-z\d]{1,63}){1,20}$/;

/** Replaces each string and number in an object. */
export function mapLeaves(root: Fields, schema: AnySchema | undefined, replace: (leaf: Leaf) => unknown): Fields {
  const path: (string | number)[] = [];
  const inside = (step: string | number, ...rest: Parameters<typeof visit>): unknown => {
    path.push(step);
    const result = visit(...rest);
    path.pop();
    return result;
  };
  const visit = (value: unknown, key: string, shape: AnySchema | undefined, outer: Leaf['owner']): unknown => {
    if (typeof value === 'string' || typeof value === 'number')
      return replace({ value, path, key, shape, owner: outer });
    if (Array.isArray(value)) {
      const itemShape = shape?.type === 'list' ? shape.item : undefined;
      return value.map((item, i) => inside(i, item, flagBefore(value, i) ?? key, itemShape, outer));
    }
    if (!isPlain(value)) return value;
    const isObject =
      value.kind === 'Secret' || (typeof value.kind === 'string' && typeof value.apiVersion === 'string');
    // Whatever is in the data of a Secret stays the Secret's.
    const owner = isObject && outer.object.kind !== 'Secret' ? { object: value, depth: path.length } : outer;
    const copy = { ...value };
    for (const name of Object.keys(value)) {
      // Container variables and kubeadm flags are name-value pairs.
      const meaning = name === 'value' && typeof value.name === 'string' ? value.name : name;
      copy[name] = inside(name, value[name], meaning, fieldSchema(shape, name), owner);
    }
    return copy;
  };
  return visit(root, '', schema, { object: root, depth: 0 }) as Fields;
}

/**
 * Finds the secrets in a leaf: the whole of it if a schema, a table or its name says so, otherwise the parts that look
 * like secrets.
 *
 * @param publicFields For a document from a Secret: the top-level fields of its schema. Unknown fields are secrets.
 */
export function secretsInLeaf(leaf: Leaf, publicFields?: readonly string[]): LeafSecrets {
  const text = String(leaf.value);
  // Its descriptions and examples only speak of secrets.
  if (leaf.owner.object.kind === 'CustomResourceDefinition' || isAuditPolicy(leaf))
    return { isSecretPlace: false, spans: [] };
  const isSecretPlace = isListed(leaf, publicFields) || (isNamedSecret(leaf) && !refersToSecret(leaf));
  if (!isSecretPlace)
    return { isSecretPlace, spans: mergeSpans([...secretsInText(text), ...bgpPasswords(text, leaf.key)]) };
  return {
    isSecretPlace,
    spans: isPublicValue(text) ? [] : withoutPlaceholders(text, [{ start: 0, end: text.length }]),
  };
}

/** Most objects have no secrets, and a single search detects that much faster than checking each field. */
export function mayHaveSecrets(object: Fields, schema: AnySchema | undefined): boolean {
  if (SECRET_FIELDS.has(String(object.kind)) || (schema !== undefined && canHoldSecret(schema))) return true;
  try {
    const text = JSON.stringify(object);
    return SECRET_HINT.test(text) || /ClusterConfiguration|SSHCredentials|secureJsonData/.test(text);
  } catch {
    // It has a BigInt, which only YAML can write.
    return true;
  }
}

/** Whether an object, or a part of one that is nested at its place, has a secret in plain text. */
export function hasPlainSecret(object: Fields): boolean {
  let isFound = false;
  mapLeaves(object, undefined, (leaf) => (isFound ||= secretsInLeaf(leaf).spans.length > 0));
  return isFound;
}

/** Whether a leaf is an annotation whose value is the name of a Secret. */
export function isSecretNameAnnotation({ value, path, key }: Leaf): boolean {
  const text = String(value);
  // A UUID has the form of a name, too.
  const isName = OBJECT_NAME.test(text) && !looksRandom(text) && /[g-z]/.test(text);
  return isName && /annotations$/i.test(String(path.at(-2))) && /secret$/i.test(key);
}

/** Whether a leaf names a Secret or one of its keys. */
function refersToSecret(leaf: Leaf): boolean {
  const isInReference = leaf.path.slice(0, -1).some((step) => /secret(?:Key)?Refs?$/i.test(String(step)));
  return isSecretNameAnnotation(leaf) || (isInReference && !looksRandom(String(leaf.value)));
}

function isListed({ value, path, key, shape, owner }: Leaf, publicFields: readonly string[] | undefined): boolean {
  if (shape?.type === 'secret') return !PROXY_FIELDS.includes(key);
  const kind = String(owner.object.kind);
  const [top, inner] = [path[owner.depth], path[owner.depth + 1]];
  if (kind === 'Secret' && (top === 'data' || top === 'stringData')) return !PUBLIC_SECRET_KEY.test(String(inner));
  if (typeof value === 'string') {
    // Deployment tools keep a copy of the whole object in an annotation.
    if (inner === 'annotations' && /"kind": ?"(?:Secret|SSHCredentials)"/.test(value)) return true;
    if (inner === 'annotations' && hasPlainSecret(parseObject(value))) return true;
    if (shape === undefined && kind.endsWith('ClusterConfiguration') && isUnknownField(top, inner, publicFields))
      return true;
  }
  const names = (): readonly unknown[] => path.slice(owner.depth).filter((step) => typeof step === 'string');
  return SECRET_FIELDS.get(kind)?.test(names().join('.')) === true;
}

function isUnknownField(top: unknown, inner: unknown, publicFields: readonly string[] | undefined): boolean {
  if (top === 'provider') return typeof inner === 'string' && !PUBLIC_PROVIDER_FIELD.test(inner);
  return publicFields?.includes(String(top)) === false && !PUBLIC_CONFIGURATION_FIELD.test(String(top));
}

function isNamedSecret({ value, path, key, shape, owner }: Leaf): boolean {
  if (shape !== undefined || SECRET_STORE_KINDS.has(String(owner.object.kind))) return false;
  // Numbers under other names are limits, such as `maxToken`.
  if (typeof value === 'number') return /passw(?:or)?d$/i.test(key) && !isSetting(String(value));
  const parent = String(path.at(-2));
  const isNamed =
    isSecretKey(key) ||
    // Such a variable often names a Secret, but names have no capitals.
    (/(?:^|_)SECRET$/.test(key) && /[A-Z]/.test(value) && looksRandom(value)) ||
    parent === 'secureJsonData' ||
    (key === 'auth' && path.at(-3) === 'auths') ||
    (isUrlWithToken(value) && (/hook/i.test(key) || /hook/i.test(parent + String(path.at(-3)))));
  return isNamed && !NAMES_ONLY.test(parent) && !isSetting(value);
}

function isUrlWithToken(text: string): boolean {
  const host = /^https?:\/\/[^/\s]+/.exec(text)?.[0];
  return host !== undefined && looksRandom(text.slice(host.length));
}

/** Deckhouse reads the audit policy from a Secret, but it is an ordinary file. */
function isAuditPolicy({ key, owner: { object } }: Leaf): boolean {
  return key === 'audit-policy.yaml' && stringAt(object, 'metadata', 'name') === 'audit-policy';
}

/** The flag whose value is an item of a command line, as in `[--password, a]`. */
function flagBefore(items: readonly unknown[], index: number): string | undefined {
  const [flag, item] = [items[index - 1], items[index]];
  return typeof flag === 'string' && /^--[\w.-]+$/.test(flag) && !String(item).startsWith('--') ? flag : undefined;
}

function parseObject(text: string): Fields {
  try {
    // JSON.parse sets no limit on the depth, and the walk is recursive.
    const isShallow = text.startsWith('{') && text.split(/[{[]/, 1000).length < 1000;
    return isShallow ? (JSON.parse(text) as Fields) : {};
  } catch {
    return {};
  }
}

/** The schema of a field. A misspelled name gets the schema of the intended field, so that a misspelled secret stays secret. */
function fieldSchema(shape: AnySchema | undefined, name: string): AnySchema | undefined {
  if (shape?.type !== 'object' || ['apiVersion', 'kind', 'metadata'].includes(name)) return undefined;
  const meant = Object.hasOwn(shape.fields, name) ? name : findClosest(name, Object.keys(shape.fields));
  return meant === undefined ? undefined : shape.fields[meant]!.shape;
}
