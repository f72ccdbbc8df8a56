import { isSame } from '../../changes/lock/lock-text';
import { onceFor } from '../../core/once-for';
import { fieldAt, fieldsAt } from '../../core/schema/fields-at';
import { isPlain } from '../../core/schema/type-guards';
import { recordedSelector, withStaticInstances } from '../../deckhouse/changes/recorded-selectors';
import type { LabelSelector } from '../../deckhouse/kinds/node-group-instances';
import { isEmptySelector, matches } from '../../deckhouse/rules/engine/label-selector';
import type { ApplyRun } from '../apply/apply-run';
import type { ClusterOutput, ManifestFile } from '../apply/cluster-output';
import { reviseRecord } from '../apply/record/record-changes';
import { isEncrypted, objectsIn } from '../apply/tasks/manifest-objects';
import { predictAppliedObject } from '../drift/applied-object';
import { nameOf, readLiveObjects } from '../drift/live-objects';
import type { ClusterObject, Kubectl } from '../system/kubectl';
import { Progress } from '../system/progress';

/**
 * A live node group whose selector the lock lacks, and whose manifest Deckhouse therefore rejects. A selector stays
 * in the cluster after the group's last StaticInstance has left the program.
 */
export interface LiveSelector {
  readonly group: string;
  readonly staticInstances: { readonly count: number; readonly labelSelector: LabelSelector };
  /** The StaticInstances that a lower count could wipe. */
  readonly remaining: readonly string[];
}

/**
 * Lists the groups whose selector must come from the cluster. The run must be connected.
 *
 * @throws CommandError if the cluster is unreachable.
 */
export function findLiveSelectors(
  { cluster, kubectl }: ApplyRun,
  objects: readonly ClusterObject[],
): readonly LiveSelector[] {
  const manifests = objects
    .filter((object) => isStaticGroup(object) && recordedSelector(cluster.deployed, nameOf(object)) === undefined)
    // The lock has no fields of an object that the program has written by hand.
    .filter((object) => Object.hasOwn(cluster.wanted.fields, `NodeGroup/${nameOf(object)} spec.nodeType`));
  const progress = new Progress();
  return [...progress.during(() => readLiveObjects(manifests, kubectl, progress))].flatMap(([manifest, { object }]) => {
    const labelSelector = selectorOf(object);
    if (object === undefined || labelSelector === undefined) return [];
    if (isSame(labelSelector, selectorOf(predictAppliedObject(object, manifest)))) return [];
    const count = Number(fieldAt(object, 'spec', 'staticInstances', 'count') ?? 0);
    const remaining = count === 0 ? [] : listInstances(kubectl, labelSelector);
    return remaining === undefined
      ? []
      : { group: nameOf(object), staticInstances: { count, labelSelector }, remaining };
  });
}

function isStaticGroup(object: ClusterObject): boolean {
  const type = fieldAt(object, 'spec', 'nodeType');
  return object.kind === 'NodeGroup' && (type === 'Static' || type === 'CloudStatic');
}

function selectorOf(group: ClusterObject | undefined): LabelSelector | undefined {
  const selector = fieldAt(group, 'spec', 'staticInstances', 'labelSelector');
  return isPlain(selector) && !isEmptySelector(selector) ? selector : undefined;
}

/** Undefined if the user may not list them. */
function listInstances(kubectl: Kubectl, selector: LabelSelector): readonly string[] | undefined {
  const { objects, refusal } = kubectl.get({ resource: 'staticinstances.deckhouse.io' });
  const labelsOf = (object: ClusterObject): Record<string, string> =>
    fieldsAt(object, 'metadata', 'labels') as Record<string, string>;
  return refusal === undefined ? objects.filter((one) => matches(selector, labelsOf(one))).map(nameOf) : undefined;
}

/** Adds the selectors of live node groups to the lock, so that the synth writes them. */
export function recordSelectors(run: ApplyRun, selectors: readonly LiveSelector[]): void {
  reviseRecord(run, (record) =>
    selectors.reduce(
      (revised, { group, staticInstances }) => withStaticInstances(revised, group, staticInstances),
      record,
    ),
  );
  for (const { group } of selectors) {
    run.log.write(`Recorded the selector that the node group ${group} has in the cluster: it cannot be removed.\n`);
  }
}

/**
 * Makes a run send the live selector and count of each group that still has StaticInstances, although the program has
 * none for it. The selector stays out of the lock: the synth would write it with `count: 0`, and GitOps would apply that.
 */
export function keepLiveCounts(cluster: ClusterOutput, selectors: readonly LiveSelector[]): ClusterOutput {
  const kept = new Map(selectors.map(({ group, staticInstances }) => [group, staticInstances]));
  const isKept = (object: ClusterObject): boolean => isStaticGroup(object) && kept.has(nameOf(object));
  const revise = onceFor((file: ManifestFile): ManifestFile => {
    if (isEncrypted(file) || !objectsIn(file).some(isKept)) return file;
    const selected = objectsIn(file).map((object) =>
      isKept(object)
        ? { ...object, spec: { ...fieldsAt(object, 'spec'), staticInstances: kept.get(nameOf(object)) } }
        : object,
    );
    return { ...file, selected };
  });
  return kept.size === 0 ? cluster : { ...cluster, manifestsOf: (step) => cluster.manifestsOf(step).map(revise) };
}

/** The warning about a group whose live count is kept. */
export function describeLiveCount({ group, staticInstances, remaining }: LiveSelector): string {
  return (
    `warning: the node group ${group} still has the StaticInstances ${remaining.join(', ')}, so apply keeps its selector and ` +
    `its count of ${staticInstances.count}. Deckhouse rejects the group's manifest from other tools until you add these hosts ` +
    'to the program without `bootstrapped: true`, or delete the instances that are not in use, and apply again\n'
  );
}
