import { fieldAt, itemsAt, stringAt } from '../../core/schema/fields-at';
import type { ClusterObject } from '../system/kubectl';

/** The annotation in which a client-side apply records its fields. */
export const LAST_APPLIED = 'kubectl.kubernetes.io/last-applied-configuration';
/** Other managers are controllers, whose fields an apply leaves alone. */
const APPLIERS = ['kubectl', 'kustomize-controller', 'argocd-controller'];
/** The managers that kubectl's editing commands, k9s, Lens and browsers write as. */
const EDITORS = /^(?:kubectl-(?:edit|patch|replace|label|annotate|set|taint)|k9s|node-fetch|Mozilla)$/;

/** The manager that applies an object on the server side; undefined if there is none. */
export function serverSideManager(live: ClusterObject): string | undefined {
  return stringAt(lastServerSideApply(live), 'manager');
}

/** Whether a tool that delivers a program's objects has written this one. */
export function wasDelivered(live: ClusterObject): boolean {
  return ownedFieldsOf(live) !== undefined || managersOf(live).some(isDeliverer);
}

/** Whether the fields that date from an object's creation belong to another tool, such as kubeadm. False if none are left. */
export function hasOtherCreator(live: ClusterObject): boolean {
  const created = stringAt(live, 'metadata', 'creationTimestamp');
  const first = managersOf(live).filter(
    (entry) => stringAt(entry, 'time') === created && fieldAt(entry, 'subresource') === undefined,
  );
  return !first.some(isDeliverer) && first.some((entry) => !EDITORS.test(stringAt(entry, 'manager') ?? ''));
}

function isDeliverer(entry: unknown): boolean {
  return [...APPLIERS, 'kubectl-client-side-apply', 'dhctl'].includes(stringAt(entry, 'manager') ?? '');
}

/** The fields that the last apply has set; undefined if the object was never applied. */
export function ownedFieldsOf(live: ClusterObject): unknown {
  const applied = lastServerSideApply(live);
  if (applied !== undefined) return fieldsOf(applied);
  try {
    return JSON.parse(String(fieldAt(live, 'metadata', 'annotations', LAST_APPLIED)));
  } catch {
    return undefined;
  }
}

/** The fields that people have set, one object for each tool that they have used. */
export function fieldsEditedByHand(live: ClusterObject): readonly object[] {
  return managersOf(live)
    .filter((entry) => EDITORS.test(stringAt(entry, 'manager') ?? ''))
    .map(fieldsOf);
}

function managersOf(live: ClusterObject): readonly unknown[] {
  return itemsAt(live, 'metadata', 'managedFields');
}

function lastServerSideApply(live: ClusterObject): unknown {
  return managersOf(live).findLast(
    (entry) => fieldAt(entry, 'operation') === 'Apply' && APPLIERS.includes(stringAt(entry, 'manager') ?? ''),
  );
}

function fieldsOf(entry: unknown): object {
  return parseManagedFields((fieldAt(entry, 'fieldsV1') ?? {}) as ClusterObject);
}

/** Converts managed fields to a plain object. `f:` marks a field, and `k:` a list entry. */
function parseManagedFields(fields: ClusterObject): object {
  const marked = (mark: string): readonly (readonly [string, object])[] =>
    Object.entries(fields).flatMap(([key, inner]) =>
      key.startsWith(mark) ? [[key.slice(mark.length), parseManagedFields(inner as ClusterObject)] as const] : [],
    );
  // A list entry's key also has fields that the server has filled in, such as the protocol of a port.
  const entries = marked('k:').map(([key, inner]) => ({
    ...inner,
    ...Object.fromEntries(
      Object.entries(JSON.parse(key) as object).filter(([name]) => name === 'name' || name in inner),
    ),
  }));
  return entries.length > 0 ? entries : Object.fromEntries(marked('f:'));
}
