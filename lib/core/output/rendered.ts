import type { ApiObject, Chart } from 'cdk8s';

/** The manifest of each object, and the list of manifests of each chart that overrides `toJson`. */
type Rendered = ReadonlyMap<ApiObject | Chart, unknown>;

// Module state, because cdk8s lazy values and user checks both read manifests, and both are called without arguments.
let held: Rendered = new Map();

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

/**
 * The manifests that a chart writes instead of those of its objects, because it overrides `toJson`. Undefined for other
 * charts, and outside a synth.
 *
 * @internal
 */
export function overriddenManifests(chart: Chart): readonly unknown[] | undefined {
  return held.get(chart) as readonly unknown[] | undefined;
}

const results = new WeakMap<Rendered, Map<object, unknown>>();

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
export function whileRendered<T>(manifests: Rendered, action: () => T): T {
  const before = held;
  held = manifests;
  results.set(manifests, new Map());
  try {
    return action();
  } finally {
    held = before;
  }
}

/** Whether a chart uses the standard `toJson`, from any copy of cdk8s. */
export function hasStockRendering(chart: Chart): boolean {
  for (let at: object | null = chart; at !== null; at = Object.getPrototypeOf(at) as object | null) {
    if (!Object.hasOwn(at, 'toJson')) continue;
    const type = at.constructor as unknown as Record<symbol, { readonly fqn?: string } | undefined>;
    return Object.hasOwn(at, 'constructor') && Object.hasOwn(type, JSII) && type[JSII]?.fqn === 'cdk8s.Chart';
  }
  return false;
}

const JSII = Symbol.for('jsii.rtti');

const secretValues = new WeakMap<object, unknown>();

/**
 * Remembers the form of a rendered manifest that has `SecretValue`s instead of placeholders.
 *
 * @internal
 */
export function keepSecretValues(manifest: object, withValues: unknown): void {
  secretValues.set(manifest, withValues);
}

/**
 * A rendered manifest with `SecretValue`s instead of placeholders. Undefined unless the synth found a secret in plain text.
 *
 * @internal
 */
export function secretValuesOf(manifest: object): unknown {
  return secretValues.get(manifest);
}
