import type { ClusterRecord } from '../../changes/lock/cluster-record';
import { CLUSTER_SCOPED_KINDS } from '../../changes/lock/cluster-scoped-kinds';
import type { Contents } from '../../changes/lock/contents';
import { digestsIn } from '../../changes/lock/contents';
import { keyOfObject } from '../../changes/lock/object-keys';
import { objectKeysOf } from '../../changes/lock/object-origins';
import { startObjectRow } from '../../changes/target';
import { fieldAt, fieldsAt, stringAt } from '../../core/schema/fields-at';
import type { ClusterObject, Kubectl } from '../system/kubectl';
import { ownedFieldsOf } from './field-owners';
import { nameOf, namespaceOf, resourceOf } from './live-objects';

/** The namespaces of objects whose manifests name none, by their keys. */
export type Namespaces = Readonly<Record<string, string>>;

/** Where the objects without a namespace belong. */
export interface Placement {
  /** Those of the record, and all others. */
  readonly namespaces: Namespaces;
  /** The keys of the objects whose namespace was chosen, because no delivered copy was found. */
  readonly chosen: ReadonlySet<string>;
  /** Lines about the objects that are in several namespaces. */
  readonly warnings: string;
}

/** A live object that has been applied with the name and the fields of a recorded one. */
interface Copy {
  readonly namespace: string;
  readonly created: string;
  readonly hasSameValues: boolean;
}

/** A manifest with the namespace that it belongs to. */
export function inNamespace(manifest: ClusterObject, namespaces: Namespaces = {}): ClusterObject {
  const namespace = namespaces[keyOfObject(manifest)];
  if (namespace === undefined) return manifest;
  return { ...manifest, metadata: { ...fieldsAt(manifest, 'metadata'), namespace } };
}

/**
 * Finds the namespace of each object that names none. A recorded object is where it was delivered, and a new one joins
 * the others. The context decides only if there are no others.
 *
 * @throws CommandError if the cluster is unreachable.
 */
export function placeObjects(manifests: readonly ClusterObject[], record: ClusterRecord, kubectl: Kubectl): Placement {
  const namespaces = { ...record.namespaces };
  const chosen = new Set<string>();
  const copies = findCopies(manifests, record, kubectl);
  let warnings = '';
  if (copies.size === 0) return { namespaces, chosen, warnings };
  const oldest = oldestFirst([...copies.values()].flat()).find(({ hasSameValues }) => hasSameValues);
  const known = mostFrequent(objectKeysOf(record).flatMap((key) => namespaces[key] ?? [])) ?? oldest?.namespace;
  const usual = known ?? kubectl.defaultNamespace();
  for (const [key, found] of copies) {
    const copy =
      found.find(({ namespace }) => namespace === usual) ??
      found.find(({ hasSameValues }) => hasSameValues) ??
      // A Secret may match no known value. The kubeconfig that `apply` fetches delivers to `default`.
      found.find(({ namespace }) => known === undefined && namespace === 'default');
    namespaces[key] = copy?.namespace ?? usual;
    if (copy === undefined) chosen.add(key);
    const others = found.filter((one) => one !== copy).map(({ namespace }) => namespace);
    if (others.length === 0) continue;
    warnings +=
      `warning: ${startObjectRow(key).subject} names no namespace, and also exists in ${others.join(', ')}. ` +
      `kvorum uses ${namespaces[key]}. To use another one, name it in the program\n`;
  }
  return { namespaces, chosen, warnings };
}

/** The delivered copies of each object that still needs a namespace. */
function findCopies(
  manifests: readonly ClusterObject[],
  record: ClusterRecord,
  kubectl: Kubectl,
): ReadonlyMap<string, readonly Copy[]> {
  const unplaced = manifests.filter(
    (one) => !CLUSTER_SCOPED_KINDS.has(String(one.kind)) && !namespaceOf(inNamespace(one, record.namespaces)),
  );
  // An imported object in another namespace may belong to another tool.
  const delivered = new Set(objectKeysOf(record).filter((key) => !record.imported?.includes(key)));
  const copies = new Map<string, readonly Copy[]>();
  for (const [resource, ofKind] of Map.groupBy(unplaced, resourceOf)) {
    const live = ofKind.some((one) => delivered.has(keyOfObject(one))) ? listEverywhere(resource, kubectl) : [];
    const hasNamespace = live[0] ? namespaceOf(live[0]) !== undefined : isNamespaced(ofKind[0]!, manifests, kubectl);
    if (!hasNamespace) continue;
    const byName = Map.groupBy(live, nameOf);
    for (const manifest of ofKind) {
      const key = keyOfObject(manifest);
      const recorded = record.contents?.[key] ?? record.network?.[key];
      const versions = [recorded ?? [], manifest.apiVersion === undefined ? [] : digestsIn(manifest)].flat();
      const candidates = delivered.has(key) ? (byName.get(nameOf(manifest)) ?? []) : [];
      copies.set(key, oldestFirst(candidates.flatMap((object) => asCopy(object, versions) ?? [])));
    }
  }
  return copies;
}

/** A user who may not list a kind everywhere may still do so where objects usually go. */
function listEverywhere(resource: string, kubectl: Kubectl): readonly ClusterObject[] {
  const { objects, refusal } = kubectl.get({ resource, allNamespaces: true });
  if (refusal !== 'forbidden') return objects;
  const usual = new Set(['default', kubectl.defaultNamespace()]);
  return [...usual].flatMap((namespace) => kubectl.get({ resource, namespace }).objects);
}

/** The cluster does not know a kind yet whose CRD comes with the same manifests. */
function isNamespaced(
  { apiVersion, kind }: ClusterObject,
  manifests: readonly ClusterObject[],
  kubectl: Kubectl,
): boolean {
  if (typeof apiVersion !== 'string') return false;
  const crd = manifests.find(
    (one) =>
      fieldAt(one, 'spec', 'names', 'kind') === kind && apiVersion.startsWith(`${stringAt(one, 'spec', 'group')}/`),
  );
  return crd ? fieldAt(crd, 'spec', 'scope') === 'Namespaced' : kubectl.isNamespaced(apiVersion, String(kind));
}

/** @param versions The object in the lock and in the program. The lock does not have the values of secrets. */
function asCopy(live: ClusterObject, versions: readonly Contents[]): Copy | undefined {
  const applied = ownedFieldsOf(live);
  if (applied === undefined) return undefined;
  const forms = [applied, live].map(digestsIn);
  const similar = versions
    .map((version) => Object.entries(version))
    .filter((fields) => fields.every(([path]) => forms.some((form) => Object.hasOwn(form, path))));
  if (similar.length === 0) return undefined;
  return {
    namespace: namespaceOf(live)!,
    created: stringAt(live, 'metadata', 'creationTimestamp') ?? '',
    hasSameValues: similar.some(
      (fields) => fields.length > 0 && fields.every(([path, digest]) => forms.some((form) => form[path] === digest)),
    ),
  };
}

function oldestFirst(copies: readonly Copy[]): readonly Copy[] {
  return [...copies].sort((a, b) => Date.parse(a.created) - Date.parse(b.created));
}

function mostFrequent(names: readonly string[]): string | undefined {
  return [...Map.groupBy([...names].sort(), (name) => name).values()].sort((a, b) => b.length - a.length)[0]?.[0];
}
