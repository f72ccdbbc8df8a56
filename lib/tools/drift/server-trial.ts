import { fieldAt, itemsAt, stringAt } from '../../core/schema/fields-at';
import { mayProvideModule } from '../../deckhouse/modules/missing-dependency';
import type { ClusterObject, Kubectl } from '../system/kubectl';
import type { Progress } from '../system/progress';
import { nameOf, namespaceOf } from './live-objects';

/** An object that the API server has not accepted in a dry run. */
export interface TrialFailure {
  /**
   * - `invalid`: the object does not fit its schema.
   * - `denied`: a webhook, a policy or an admission plugin rejects it. They may look at other objects.
   * - `no verdict`: the request has failed, which says nothing about the object.
   */
  readonly cause: 'invalid' | 'denied' | 'unknown kind' | 'forbidden' | 'no verdict';
  /** The server's message. It may quote values of the object. */
  readonly reason: string;
}

/** The object as an apply would leave it, or the reason why that is unknown. */
export interface TrialResult {
  readonly applied?: ClusterObject | undefined;
  readonly failure?: TrialFailure;
}

const CAUSES: readonly (readonly [TrialFailure['cause'], RegExp])[] = [
  ['no verdict', /failed calling webhook|conversion webhook for .* failed|does not support dry run/],
  ['forbidden', /forbidden: User ".*" cannot /],
  ['unknown kind', /no matches for kind/],
  ['denied', /denied (?:the )?request| is forbidden: |namespaces ".*" not found/],
  [
    'invalid',
    / is invalid|cannot be handled as|strict decoding|cannot unmarshal|typed patch object|unrecognized type|error decoding/,
  ],
];

/** One call saves the start of kubectl for each object, but has one time limit for all. */
const OBJECTS_PER_CALL = 20;

/**
 * Applies objects in a server-side dry run, each to the cluster as it is now.
 *
 * @param managerOf The field manager of an object that is applied on the server side.
 */
export function tryObjects(
  objects: readonly ClusterObject[],
  managerOf: (object: ClusterObject) => string | undefined,
  kubectl: Kubectl,
  progress: Progress,
): ReadonlyMap<ClusterObject, TrialResult> {
  const results = new Map<ClusterObject, TrialResult>();
  const tryBatch = (batch: readonly ClusterObject[]): void => {
    progress.show(`Trying object ${results.size + 1} of ${objects.length}`);
    const { objects: applied, error } = kubectl.dryRun(batch, managerOf(batch[0]!));
    if (error === undefined) batch.forEach((object, i) => results.set(object, { applied: applied[i] }));
    else if (batch.length === 1) results.set(batch[0]!, { failure: parseFailure(error) });
    // An error does not always name its object.
    else for (const object of batch) tryBatch([object]);
  };
  for (const same of Map.groupBy(objects, managerOf).values()) {
    for (let i = 0; i < same.length; i += OBJECTS_PER_CALL) tryBatch(same.slice(i, i + OBJECTS_PER_CALL));
  }
  return results;
}

/** Reads the error output of `kubectl apply`. The copies of the object, which precede the reason, are left out. */
export function parseFailure(stderr: string): TrialFailure {
  const reason = stderr
    .replace(/^Warning: .*$/gm, '')
    .replace(/^[^]*"STDIN": /, '')
    .replace(/patch: Invalid value: "(?:[^"\\]|\\.)*": /, '')
    .trim()
    .replace(/\s+/g, ' ');
  return { cause: CAUSES.find(([, pattern]) => pattern.test(reason))?.[0] ?? 'no verdict', reason };
}

/**
 * Finds the object whose change may end a failure. A dry run stores nothing, so no object sees the changes of the others.
 *
 * @param changed All objects that are new or changed.
 */
export function findDependency(
  object: ClusterObject,
  { cause, reason }: TrialFailure,
  changed: readonly ClusterObject[],
): ClusterObject | undefined {
  const others = changed.filter((other) => other !== object);
  const definition = others.find((other) => definesKind(other, object));
  if (definition !== undefined) return definition;
  // An operator or a module installs CRDs that no manifest shows.
  if (cause === 'unknown kind') return others.find(({ apiVersion }) => ![object.apiVersion, 'v1'].includes(apiVersion));
  if (cause !== 'denied') return undefined;
  const words = new Set(reason.match(/\w(?:[\w.-]*\w)?/g));
  // The objects of an application often share a name, and most reasons start with that of the rejected one.
  if (!reason.includes(`"${nameOf(object)}" not found`)) words.delete(nameOf(object));
  return others.find((other) => {
    if (other.kind === 'Namespace') return nameOf(other) === namespaceOf(object) || words.has(nameOf(other));
    if (['LimitRange', 'ResourceQuota'].includes(String(other.kind))) return namespaceOf(other) === namespaceOf(object);
    if (mayProvideModule(other, reason)) return true;
    const webhooks = itemsAt(other, 'webhooks').flatMap((webhook) => stringAt(webhook, 'name') ?? []);
    return [nameOf(other), ...webhooks].some((name) => words.has(name));
  });
}

function definesKind(crd: ClusterObject, { apiVersion, kind }: ClusterObject): boolean {
  return (
    crd.kind === 'CustomResourceDefinition' &&
    fieldAt(crd, 'spec', 'names', 'kind') === kind &&
    fieldAt(crd, 'spec', 'group') === String(apiVersion).split('/')[0]
  );
}
