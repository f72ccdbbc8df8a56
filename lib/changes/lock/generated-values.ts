import { propertyPath } from '../../core/errors/format';
import { hookEventsOf } from '../../core/output/helm-hooks';
import type { Fields } from '../../core/schema/fields-at';
import { fieldAt, fieldsAt, itemsAt, stringAt } from '../../core/schema/fields-at';
import { isPlain } from '../../core/schema/type-guards';
import { keyOfObject, parseKey } from './object-keys';

/**
 * The paths of the values that differ in each run of a program, by the keys of their objects. In the key of an object
 * whose name differs, each generated character is `*`.
 */
export type GeneratedValues = Readonly<Record<string, readonly string[]>>;

/** The path that marks an object with a generated name. */
export const GENERATED_NAME = 'metadata.name';

const MASK = '<generated>';

/** Makes a function that returns the key of an object in `generated`, or else its own key. */
export function stableKeys(generated: GeneratedValues): (key: string) => string {
  const patterns = Object.keys(generated).filter((key) => key.endsWith('*'));
  return (key) =>
    patterns.find(
      (pattern) => pattern.length === key.length && key.startsWith(pattern.slice(0, pattern.indexOf('*'))),
    ) ?? key;
}

/** Makes a `hookEventsOf` that also takes an object with a generated name for a hook: each apply would create it again. */
export function chartEventsIn(generated: GeneratedValues = {}): typeof hookEventsOf {
  const stableKey = stableKeys(generated);
  return (manifest) =>
    hookEventsOf(manifest) ?? (stableKey(keyOfObject(manifest)).endsWith('*') ? ['install', 'upgrade'] : undefined);
}

/** Makes a function that gives a manifest the same form in every run. Other manifests are returned as they are. */
export function maskGenerated(generated: GeneratedValues): (manifest: unknown) => unknown {
  const stableKey = stableKeys(generated);
  return (manifest) => {
    const key = stableKey(keyOfObject(manifest));
    if (!Object.hasOwn(generated, key)) return manifest;
    const paths = new Set(generated[key]);
    const masked = mapValues(manifest, undefined, (path, value) => (paths.has(path) ? MASK : value)) as Fields;
    if (!paths.has(GENERATED_NAME)) return masked;
    return { ...masked, metadata: { ...fieldsAt(masked, 'metadata'), name: parseKey(key).name } };
  };
}

/** A manifest with the values that its live object has at these paths. */
export function withLiveValues(manifest: Fields, live: Fields | undefined, paths: readonly string[] = []): Fields {
  if (live === undefined || paths.length === 0) return manifest;
  return mapValues(manifest, live, (path, value, other) => (paths.includes(path) ? (other ?? value) : value)) as Fields;
}

/**
 * Copies a value, replacing each scalar in it.
 *
 * @param other Another version of the value. `replace` gets the scalar that it has in the same place.
 */
export function mapValues(
  value: unknown,
  other: unknown,
  replace: (path: string, value: unknown, other: unknown) => unknown,
  path = '',
): unknown {
  if (isPlain(value)) {
    const entries = Object.entries(value).map(([key, inner]) => [
      key,
      mapValues(inner, fieldAt(other, key), replace, propertyPath(path, key)),
    ]);
    return Object.fromEntries(entries);
  }
  if (!Array.isArray(value)) return replace(path, value, other);
  const labels = labelsOf(value);
  const others = itemsAt(other);
  const otherLabels = labelsOf(others);
  const byLabel = new Map(others.map((entry, i) => [otherLabels[i], entry]));
  return value.map((entry, i) => mapValues(entry, byLabel.get(labels[i]), replace, `${path}[${labels[i]}]`));
}

/** An index shifts when entries are added, so an entry is known by its `name` or as `--flag=`, if that is unique. */
function labelsOf(list: readonly unknown[]): readonly string[] {
  const names = list.map((entry) =>
    typeof entry === 'string' ? /^--?[a-z][\w.-]*(?==)/i.exec(entry)?.[0] : stringAt(entry, 'name'),
  );
  const counts = Map.groupBy(names, (name) => name);
  return names.map((name, i) => {
    if (name !== undefined && counts.get(name)!.length === 1) return name;
    const flag = list[i - 1];
    return typeof flag === 'string' && /^--[a-z][\w.-]*$/i.test(flag) && list.indexOf(flag) === i - 1
      ? `after ${flag}`
      : String(i);
  });
}
