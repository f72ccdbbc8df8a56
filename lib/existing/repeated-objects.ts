import { isDeepStrictEqual } from 'node:util';

import type { Diagnostic } from '../core/errors/diagnostic';
import { EXISTING } from './codes';
import type { ObjectPlace, SourceObject } from './source-object';

/** The problem for an object that differs from the first one with the same identity. */
export interface Repeat extends Diagnostic<ObjectPlace> {
  readonly object: SourceObject;
  readonly first: SourceObject;
}

/** The first object with each identity, and a problem for each later one that differs from it. */
export function withoutRepeats(objects: readonly SourceObject[]): {
  readonly unique: readonly SourceObject[];
  readonly problems: readonly Repeat[];
} {
  const first = new Map<string, SourceObject>();
  const problems: Repeat[] = [];
  const unique = objects.filter((object) => {
    // Each host has its own SSHHost, JoinConfiguration and static Pods.
    if (
      object.kind === 'SSHHost' ||
      isControlPlanePod(object) ||
      (object.isConfiguration && object.table === undefined && object.kind !== 'ClusterConfiguration')
    )
      return true;
    const key = `${object.group} ${object.identity}`;
    const earlier = first.get(key);
    if (earlier === undefined) first.set(key, object);
    else if (!isDeepStrictEqual(earlier.value, object.value)) {
      const details = { message: `${object.identity} is also defined at ${earlier.place}` };
      problems.push({ ...object.placed({ type: EXISTING.twice, details }), object, first: earlier });
    }
    return earlier === undefined;
  });
  return { unique, problems };
}

// Kinds without a namespace. Namespace is not listed, because Kustomize renames it.
const CLUSTER_SCOPED =
  /^Cluster[A-Z]|Class$|WebhookConfiguration$|^(?:CustomResourceDefinition|PersistentVolume|APIService|Node)$/;

/** The problems of `withoutRepeats`, except for objects that Kustomize puts into different namespaces. */
export function findRepeats(objects: readonly SourceObject[]): readonly Repeat[] {
  const placed = objects.flatMap((object) => {
    const hasNamespace = object.table === undefined && !CLUSTER_SCOPED.test(object.kind);
    const namespaces = hasNamespace ? object.file.input.namespaces : undefined;
    return [...(namespaces ?? [undefined])].map((namespace) => ({ object, namespace: namespace ?? object.namespace }));
  });
  const groups = [...Map.groupBy(placed, ({ namespace }) => namespace).values()];
  return groups.flatMap((group) => withoutRepeats(group.map(({ object }) => object)).problems);
}

/** Whether an object is a static Pod of the control plane, or its mirror in the API. */
export function isControlPlanePod({ kind, namespace, name }: SourceObject): boolean {
  return (
    kind === 'Pod' &&
    namespace === 'kube-system' &&
    /^(?:kube-(?:apiserver|controller-manager|scheduler)|etcd)(?:-|$)/.test(name)
  );
}
