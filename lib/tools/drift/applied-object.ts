import { onceFor } from '../../core/once-for';
import { fieldAt, itemsAt } from '../../core/schema/fields-at';
import { isPlain } from '../../core/schema/type-guards';
import { hasPlaceholder } from '../../core/secrets/secret-value';
import { Quantity } from '../../core/values/quantity';
import type { ClusterObject } from '../system/kubectl';
import { LAST_APPLIED, ownedFieldsOf } from './field-owners';

/** GitOps tools and their kustomizations add these on every apply. */
const OF_TOOLS = /^(?:[a-z]+\.toolkit\.fluxcd\.io\/|argocd\.argoproj\.io\/|app\.kubernetes\.io\/instance$)/;
/** The keys by which Kubernetes merges lists in built-in kinds. */
const MERGE_KEYS = ['mountPath', 'containerPort', 'name'];
const MERGED_LISTS = /^(?:containers|initContainers|env|volumes|volumeMounts|ports|secrets|webhooks)$/;
const AMOUNTS = ['requests', 'limits', 'hard', 'capacity'];
const FREE_MAPS = ['labels', 'annotations', 'data', 'matchLabels', 'nodeSelector'];

/** A path in an object, with its live, wanted and owned versions. */
interface Place {
  readonly live: unknown;
  readonly wanted: unknown;
  /** The fields that earlier applies set at this path. Only those are removed when the program drops them. */
  readonly owned: unknown;
  readonly path: readonly string[];
  /** Built-in kinds are stored normalized, but custom resources are stored as given. */
  readonly isBuiltIn: boolean;
}

/**
 * Predicts the object after an apply, without contacting the server. It merges three versions: the program's, the
 * cluster's, and the fields that were applied last. Secrets keep their values from the cluster.
 */
export function predictAppliedObject(live: ClusterObject, manifest: ClusterObject): ClusterObject {
  const isBuiltIn = /^(?:v1$|[a-z]+\/)|\.k8s\.io\//.test(String(manifest.apiVersion));
  return mergeValue({
    live,
    wanted: asStored(manifest),
    owned: ownedFieldsOf(live),
    path: [],
    isBuiltIn,
  }) as ClusterObject;
}

/** An object without its status, and without the bookkeeping of servers and tools. */
export function declaredPart({ status: _, metadata, ...body }: ClusterObject, manifest: ClusterObject): ClusterObject {
  const own = (map: string): object =>
    Object.fromEntries(
      Object.entries(fieldAt(metadata, map) ?? {}).filter(
        ([key]) =>
          key !== LAST_APPLIED && (!OF_TOOLS.test(key) || fieldAt(manifest, 'metadata', map, key) !== undefined),
      ),
    );
  return {
    ...body,
    metadata: { labels: own('labels'), annotations: own('annotations'), finalizers: fieldAt(metadata, 'finalizers') },
  };
}

function mergeValue(place: Place): unknown {
  const { live, wanted, owned, path, isBuiltIn } = place;
  if (wanted === null) return undefined;
  if (isPlain(wanted)) return mergedMap(place, wanted);
  if (Array.isArray(wanted)) return mergedList(place, wanted);
  if (typeof wanted === 'string' && hasPlaceholder(wanted)) return live ?? wanted;
  if (!isBuiltIn) return wanted;
  const parent = path.at(-2) ?? '';
  // The server drops most zero values. If a zero value was applied before and is absent from the live object, it was
  // dropped.
  if (live === undefined && !wanted && owned !== undefined && !FREE_MAPS.includes(parent)) return undefined;
  return AMOUNTS.includes(parent) && isSameAmount(live, wanted) ? live : wanted;
}

function mergedMap(place: Place, wanted: ClusterObject): unknown {
  const keys = new Set([...Object.keys(isPlain(place.live) ? place.live : {}), ...Object.keys(wanted)]);
  const entries = [...keys].flatMap((key) => {
    const live = fieldAt(place.live, key);
    const owned = fieldAt(place.owned, key);
    const inner = { ...place, live, owned, wanted: fieldAt(wanted, key), path: [...place.path, key] };
    const value = inner.wanted === undefined ? leftOf(inner) : mergeValue(inner);
    return value === undefined ? [] : [[key, value] as const];
  });
  return entries.length === 0 && place.live === undefined && place.isBuiltIn ? undefined : Object.fromEntries(entries);
}

/** What remains of a field that the program does not set. */
function leftOf(place: Place): unknown {
  if (place.owned === undefined) return place.live;
  // Controllers also add entries to metadata.
  return place.path[0] === 'metadata' && isPlain(place.live) ? mergedMap(place, {}) : undefined;
}

function mergedList(place: Place, wanted: readonly unknown[]): unknown {
  if (place.live === undefined && wanted.length === 0 && place.isBuiltIn) return undefined;
  const live = itemsAt(place.live);
  const owned = itemsAt(place.owned);
  const key = MERGE_KEYS.find(
    (one) => new Set(wanted.flatMap((entry) => fieldAt(entry, one) ?? [])).size === wanted.length,
  );
  const among = (list: readonly unknown[], entry: unknown, i: number): unknown =>
    key === undefined ? list[i] : list.find((other) => fieldAt(other, key) === fieldAt(entry, key));
  // If a list is replaced as a whole, its managed fields name only the list and not its contents. Values in it that the
  // program does not set may be defaults.
  const ownedOf = (entry: unknown, i: number): unknown => (isPlain(place.owned) ? entry : among(owned, entry, i));
  const entries = wanted.map(
    (entry, i) =>
      mergeValue({ ...place, wanted: entry, live: among(live, entry, i), owned: ownedOf(entry, i) }) ?? entry,
  );
  if (key === undefined || !place.isBuiltIn || !MERGED_LISTS.test(place.path.at(-1) ?? '')) return entries;
  return [...entries, ...live.filter((entry, i) => (among(wanted, entry, i) ?? ownedOf(entry, i)) === undefined)];
}

function isSameAmount(a: unknown, b: unknown): boolean {
  const one = String(a);
  const other = String(b);
  return Quantity.isValid(one) && Quantity.isValid(other) && Quantity.parse(one).value === Quantity.parse(other).value;
}

/** The server moves `stringData` of a Secret into `data`. */
function asStored(manifest: ClusterObject): ClusterObject {
  const { stringData, ...others } = manifest;
  if (manifest.kind !== 'Secret' || !isPlain(stringData)) return manifest;
  const encoded = (text: string): string => (hasPlaceholder(text) ? text : Buffer.from(text).toString('base64'));
  const entries = Object.entries(stringData).map(([key, text]) => [key, encoded(String(text))] as const);
  return { ...others, data: { ...(others.data as object | undefined), ...Object.fromEntries(entries) } };
}

/** The API server's limit for all annotations of an object, less room for those that kubectl and controllers add. */
const MAX_ANNOTATION_BYTES = 262_144 - 512;

/** Whether an object is too large for a client-side apply, which stores it in an annotation, as JSON in which Go escapes the characters of HTML. */
export const isLarge = onceFor((object: ClusterObject): boolean => {
  const stored = JSON.stringify(object).replace(/[<>&\u2028\u2029]/g, '\\u0000');
  const others = JSON.stringify(fieldAt(object, 'metadata', 'annotations') ?? {});
  return Buffer.byteLength(stored + others) > MAX_ANNOTATION_BYTES;
});
