import type { ApiObject } from 'cdk8s';

// Module state, because cdk8s lazy values and user checks both read manifests, and both are called without arguments.
let held: ReadonlyMap<ApiObject, unknown> = new Map();

// An ApiObject has no field in which to store this flag.
const readers = new WeakSet<ApiObject>();

/**
 * Makes ClusterApp render an object after all unmarked objects, because its lazy values read their manifests.
 *
 * @internal
 */
export function markManifestReader(object: ApiObject): void {
  readers.add(object);
}

/**
 * The order in which objects are rendered: those that read the manifests of others come last.
 *
 * @internal
 */
export function renderingOrder(objects: readonly ApiObject[]): readonly ApiObject[] {
  return [...objects.filter((object) => !readers.has(object)), ...objects.filter((object) => readers.has(object))];
}

/**
 * The manifest of an object as it will be written, with placeholders for secrets.
 *
 * During a ClusterApp synth, every object is rendered before the first check runs, and each call returns the same
 * result: do not modify it. Outside a synth, and under a plain cdk8s.App, each call renders the object again.
 *
 * @param object The object.
 * @returns The manifest, or undefined if the object cannot be rendered. The synth reports that as an error anyway.
 */
export function renderedManifest(object: ApiObject): unknown {
  return held.has(object) ? held.get(object) : (object.toJson() as unknown);
}

const results = new WeakMap<ReadonlyMap<ApiObject, unknown>, Map<object, unknown>>();

/**
 * Calls a function of the program once per synth and caches the result. Outside a synth, it is called every time.
 *
 * @param key The object to which the result belongs.
 * @internal
 */
export function onceInSynth<T>(key: object, make: () => T): T {
  const known = results.get(held);
  if (known === undefined) return make();
  if (!known.has(key)) known.set(key, make());
  return known.get(key) as T;
}

/**
 * Makes `renderedManifest` return these manifests while an action runs. Afterwards the objects may have changed.
 *
 * @internal
 */
export function whileRendered<T>(manifests: ReadonlyMap<ApiObject, unknown>, action: () => T): T {
  const before = held;
  held = manifests;
  results.set(manifests, new Map());
  try {
    return action();
  } finally {
    held = before;
  }
}
