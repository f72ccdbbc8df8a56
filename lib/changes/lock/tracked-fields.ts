import type { ClusterRecord } from './cluster-record';
import { kindOf } from './object-keys';

/**
 * The fields that the writer of a record tracks, by kind or object. `spec.kubelet` includes everything below it,
 * `!spec.kubelet.x` excludes a part, `nodeGroups.*.replicas` matches every list entry, and `*` matches everything. A
 * tracked field that is missing from the record was unset. The value of an untracked field is unknown.
 */
export type TrackedFields = Readonly<Record<string, readonly string[]>>;

/** Props that are tracked from the day they exist. A record need not list them: if it lacks one, the cluster does not set it. */
const ALWAYS_TRACKED: TrackedFields = {
  kubeadm: [
    'anonymousRequests',
    'apiServerProxy',
    'auditLog',
    'certSANs',
    'certificateRenewal',
    'clientCa',
    'drainWatches',
    'encryptionKeyNumber',
    'exposeMetrics',
    'fileContents',
    'folders',
    'hardening',
    'oidc',
    'signingCa',
    'unsavedEdits',
  ],
  machine: ['containerd', 'labels', 'mastersSchedulable', 'taints'],
};

/** The kind of Terraform stacks in a record's digests. */
export const STACK = 'stack';
/** The `terraform` block of a stack: its state location and provider versions. */
export const SETTINGS = 'terraform';
/** The resources of stacks. */
export const RESOURCE = 'resource';
/** Files that are neither manifests nor part of a machine config. */
export const FILE = 'file';
/** The machine config of a host. */
export const MACHINE = 'machine';
/** Security groups and their rules are recorded in full: they hold no secrets, and a reviewer has to see who can reach a cluster. */
export const SECURITY_RULES = /^resource\/yandex_vpc_security_group(?:_rule)?\./;
/** The scripts that prepare hypervisors and create machines. */
export const LIBVIRT_SCRIPT = /\/libvirt\/[^/]+\.sh$/;

/** Whether a record has a Kubernetes object with this key. */
export function isKubernetesObject({ objects }: { readonly objects: object }, key: string): boolean {
  return Object.hasOwn(objects, key) && ![STACK, SETTINGS, RESOURCE, FILE, MACHINE].includes(kindOf(key));
}

/**
 * Whether the writer of a record tracked a field, or a kind of object.
 *
 * @param object The object: `NodeGroup/worker`.
 * @param property The field's path. Empty for the whole object.
 * @returns Undefined if no list covers it. Strategies from other packages report their own fields.
 */
export function isTracked(
  { tracked = {} }: Pick<ClusterRecord, 'tracked'>,
  object: string,
  property = '',
): boolean | undefined {
  const rows = tracked[object] ?? tracked[kindOf(object)];
  if (rows === undefined) return undefined;
  const steps = splitPath(property);
  let longest = -1;
  let isIn = false;
  for (const row of [...rows, ...(ALWAYS_TRACKED[kindOf(object)] ?? [])]) {
    const isOut = row.startsWith('!');
    const wanted = row === '*' ? [] : splitPath(isOut ? row.slice(1) : row);
    if (wanted.length <= longest || !wanted.every((step, i) => (step === '*' ? i < steps.length : step === steps[i])))
      continue;
    [longest, isIn] = [wanted.length, !isOut];
  }
  return isIn;
}

/** The segments of a path. `a["b.c"][0]` has three. */
function splitPath(path: string): readonly string[] {
  return path.match(/"(?:[^"\\]|\\.)*"|\[\d+\]|[^.[]+/g) ?? [];
}
