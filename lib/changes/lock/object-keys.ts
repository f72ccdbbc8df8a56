import { stringAt } from '../../core/schema/fields-at';

/** The key of a manifest: `ConfigMap/default/web`, or `Namespace/shop`. */
export function keyOfObject(manifest: unknown): string {
  const metadata = ['namespace', 'name'].map((field) => stringAt(manifest, 'metadata', field));
  return [stringAt(manifest, 'kind'), ...metadata].filter(Boolean).join('/');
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
