import type { ApiObject } from 'cdk8s';

// Variables of the module: lazy values of cdk8s and checks of users ask for manifests, and both are called without arguments.
let held: ReadonlyMap<ApiObject, unknown> = new Map();

// An ApiObject has no place for a remark of ours.
const readers = new WeakSet<ApiObject>();

/**
 * Has ClusterApp render an object after those that are not readers themselves, because its lazy values read their
 * manifests.
 *
 * @internal
 */
export function readsManifests(object: ApiObject): void {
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
 * During a synth of ClusterApp, every object is rendered before the first check runs, and each call returns the same
 * result: do not change it. Outside a synth, and under a plain cdk8s.App, each call renders the object again.
 *
 * @param object The object.
 * @returns The manifest; undefined when the object cannot be rendered, which is an error of the synth in any case.
 */
export function renderedManifest(object: ApiObject): unknown {
  return held.has(object) ? held.get(object) : (object.toJson() as unknown);
}

const results = new WeakMap<ReadonlyMap<ApiObject, unknown>, Map<object, unknown>>();

/**
 * Calls a function of the program once in a synth, whoever asks for its result. Outside of one it is called each time.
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
 * Lets `renderedManifest` answer from these manifests while an action runs. Afterwards the objects may have changed.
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
