import { stringAt } from '../../core/schema/fields-at';
import { CLUSTER_SCOPED_KINDS } from './cluster-scoped-kinds';

/** What the key of a Kubernetes object consists of. */
export interface ObjectName {
  readonly kind: string;
  readonly namespace?: string | undefined;
  readonly name: string;
}

/** A chart gives its namespace to cluster-scoped objects too. The API server ignores it there, and so does the key. */
export function formatKey({ kind, namespace, name }: ObjectName): string {
  return [kind, !CLUSTER_SCOPED_KINDS.has(kind) && namespace, name].filter(Boolean).join('/');
}

/** The reverse of `formatKey`. */
export function parseKey(key: string): ObjectName {
  const [name = '', namespace] = nameOf(key).split('/').reverse();
  return { kind: kindOf(key), namespace, name };
}

/** Removes the namespace from the key of a cluster-scoped object. Other keys stay as they are. */
export function normalizeKey(key: string): string {
  return CLUSTER_SCOPED_KINDS.has(kindOf(key)) ? formatKey(parseKey(key)) : key;
}

/** The key of an object with the namespace that it has in the cluster, even if its manifest names none. */
export function liveKey(key: string, namespaces: Readonly<Record<string, string>> = {}): string {
  return Object.hasOwn(namespaces, key) ? formatKey({ ...parseKey(key), namespace: namespaces[key] }) : key;
}

/** The key of a manifest: `ConfigMap/default/web`, or `Namespace/shop`. */
export function keyOfObject(manifest: unknown): string {
  const [namespace, name = ''] = ['namespace', 'name'].map((field) => stringAt(manifest, 'metadata', field));
  return formatKey({ kind: stringAt(manifest, 'kind') ?? '', namespace, name });
}

/** Splits a key into object and property, as in `NodeGroup/worker spec.kubelet`. `StaticInstance/master-1` has no property. */
export function splitFieldKey(key: string): readonly string[] {
  const at = key.indexOf(' ');
  return at < 0 ? [key] : [key.slice(0, at), key.slice(at + 1)];
}

export function keysOfBoth(a: object, b: object): readonly string[] {
  return [...new Set([...Object.keys(a), ...Object.keys(b)])].sort();
}

/** Returns `NodeGroup` for `NodeGroup/worker`. */
export function kindOf(object: string): string {
  return object.split('/', 1)[0]!;
}

/** Returns `worker` for `NodeGroup/worker`. Empty for an object without a name. */
export function nameOf(object: string): string {
  return object.slice(kindOf(object).length + 1);
}
