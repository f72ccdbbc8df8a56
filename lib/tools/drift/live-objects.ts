import { stringAt } from '../../core/schema/fields-at';
import type { ClusterObject, Kubectl, KubectlAnswer } from '../system/kubectl';
import type { Progress } from '../system/progress';

/** What the cluster has for a manifest. Without any field, the object does not exist. */
export interface LiveObject extends Pick<KubectlAnswer, 'refusal' | 'reason'> {
  readonly object?: ClusterObject | undefined;
}

type LiveEntry = readonly [manifest: ClusterObject, live: LiveObject];

// kubectl requests five names a second, and each call has a time limit.
const NAMES_PER_CALL = 50;

/**
 * Reads the objects of manifests from the cluster, with one request for each kind if the user may list it.
 *
 * @throws CommandError if the cluster is unreachable.
 */
export function readLiveObjects(
  manifests: readonly ClusterObject[],
  kubectl: Kubectl,
  progress: Progress,
): ReadonlyMap<ClusterObject, LiveObject> {
  // Objects without a namespace are in that of the context, or of a kind that has none: only kubectl knows.
  const kinds = [...Map.groupBy(manifests, (one) => `${resourceOf(one)} ${namespaceOf(one) === undefined}`).values()];
  return new Map(
    kinds.flatMap((ofKind, i) => {
      progress.show(`Reading kind ${i + 1} of ${kinds.length}: ${String(ofKind[0]!.kind)}`);
      return readKind(ofKind, kubectl);
    }),
  );
}

/** Tries the widest request first, and narrower ones if that is forbidden. */
function readKind(manifests: readonly ClusterObject[], kubectl: Kubectl): readonly LiveEntry[] {
  if (manifests.length === 1) return readByName(manifests, kubectl);
  const first = manifests[0]!;
  const namespaces = [...Map.groupBy(manifests, namespaceOf).values()];
  const place = namespaces.length > 1 ? { allNamespaces: true } : { namespace: namespaceOf(first) };
  const answer = kubectl.get({ resource: resourceOf(first), ...place });
  if (answer.refusal !== 'forbidden') return match(manifests, answer);
  return namespaces.length > 1 ? namespaces.flatMap((some) => readKind(some, kubectl)) : readByName(manifests, kubectl);
}

function readByName(manifests: readonly ClusterObject[], kubectl: Kubectl): readonly LiveEntry[] {
  const query = { resource: resourceOf(manifests[0]!), namespace: namespaceOf(manifests[0]!) };
  return Array.from({ length: Math.ceil(manifests.length / NAMES_PER_CALL) }).flatMap((_, i) => {
    const batch = manifests.slice(i * NAMES_PER_CALL, (i + 1) * NAMES_PER_CALL);
    return match(batch, kubectl.get({ ...query, names: batch.map(nameOf) }));
  });
}

function match(manifests: readonly ClusterObject[], answer: KubectlAnswer): readonly LiveEntry[] {
  const { objects, forbiddenNames, ...refusal } = answer;
  const byName = new Map([...Map.groupBy(objects, nameOf)].map(([name, same]) => [name, indexByNamespace(same)]));
  return manifests.map((manifest) => {
    const name = nameOf(manifest);
    // A role may allow only some of the names.
    if (refusal.refusal !== undefined && (forbiddenNames?.includes(name) ?? true)) return [manifest, refusal];
    const found = byName.get(name);
    const namespace = namespaceOf(manifest);
    // kubectl ignores the namespace of an object whose kind has none.
    const object = namespace === undefined ? found?.values().next().value : (found?.get(namespace) ?? found?.get(''));
    return [manifest, { object }];
  });
}

function indexByNamespace(objects: readonly ClusterObject[]): ReadonlyMap<string, ClusterObject> {
  return new Map(objects.map((object) => [namespaceOf(object) ?? '', object]));
}

/** Includes the API version, so that the server converts the object to the form that the program writes. */
export function resourceOf({ apiVersion, kind }: ClusterObject): string {
  // The lock has no API version for an object that has left the program, and the core group has only one.
  if (typeof apiVersion !== 'string' || apiVersion === 'v1') return String(kind).toLowerCase();
  const [version, group = ''] = apiVersion.split('/').reverse();
  return `${String(kind)}.${version}.${group}`;
}

/** The name of an object. */
export function nameOf(object: ClusterObject): string {
  return stringAt(object, 'metadata', 'name') ?? '';
}

/** The namespace of an object; undefined if it names none. */
export function namespaceOf(object: ClusterObject): string | undefined {
  return stringAt(object, 'metadata', 'namespace');
}
