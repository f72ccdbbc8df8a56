import { sortByUrgency } from '../../changes/change';
import { isWithin, valuesIn } from '../../changes/lock/contents';
import type { GeneratedValues } from '../../changes/lock/generated-values';
import { withLiveValues } from '../../changes/lock/generated-values';
import { keyOfObject } from '../../changes/lock/object-keys';
import type { DraftRow, RowStart } from '../../changes/target';
import { startObjectRow } from '../../changes/target';
import { hasPlaceholder } from '../../core/secrets/secret-value';
import type { ClusterObject, Kubectl } from '../system/kubectl';
import type { Progress } from '../system/progress';
import { declaredPart, isLarge, predictAppliedObject } from './applied-object';
import { reviseAuditDrift } from './audit-drift';
import { driftedFields } from './drifted-fields';
import { fieldsEditedByHand, serverSideManager } from './field-owners';
import type { LiveObject } from './live-objects';
import { readLiveObjects } from './live-objects';
import type { Namespaces } from './object-namespaces';
import { inNamespace } from './object-namespaces';
import type { TrialResult } from './server-trial';
import { findDependency, tryObjects } from './server-trial';

/** An object that was not compared, or not in full. */
export interface Remark extends RowStart {
  readonly reason: string;
}

/** A field that somebody has added with kubectl or a similar client. An apply leaves it as it is. */
export interface AddedField extends RowStart {
  readonly property: string;
  /** Undefined if it may be a secret. */
  readonly value?: unknown;
}

/** The result of comparing manifests with a running cluster. */
export interface Differences {
  readonly changes: readonly DraftRow[];
  readonly addedByHand: readonly AddedField[];
  /** Objects that the user is not allowed to read or dry-run. */
  readonly unseen: readonly Remark[];
  /** Objects whose dry run gave no verdict, as when a webhook is down. They were compared without it. */
  readonly untried: readonly Remark[];
  /** Objects whose secret values were not compared, because the program is run without them. */
  readonly withSecrets: readonly string[];
}

/** How to compare. */
export interface CompareOptions {
  readonly kubectl: Kubectl;
  /** Whether to predict changes with a server-side dry run. */
  readonly asksServer: boolean;
  readonly progress: Progress;
  readonly namespaces: Namespaces | undefined;
  /** The values that an apply leaves as they are in the cluster. */
  readonly generated?: GeneratedValues | undefined;
}

const UNKNOWN_KIND = {
  after: 'new',
  effect: 'unknown',
  note: 'the cluster does not serve this kind or version',
} as const;

/**
 * The changes that an apply of the manifests would make.
 *
 * @throws CommandError if the cluster is unreachable.
 */
export function findDifferences(
  written: readonly ClusterObject[],
  { kubectl, asksServer, progress, namespaces, generated = {} }: CompareOptions,
): Differences {
  const changes: DraftRow[] = [];
  const addedByHand: AddedField[] = [];
  const unseen: Remark[] = [];
  const untried: Remark[] = [];
  const withSecrets: string[] = [];
  const manifests = written.map((manifest) => inNamespace(manifest, namespaces));
  const liveObjects = readLiveObjects(manifests, kubectl, progress);
  const trials = asksServer ? tryManifests(liveObjects, kubectl, progress) : undefined;
  for (const [i, manifest] of manifests.entries()) {
    const key = keyOfObject(written[i]);
    const start = startObjectRow(key);
    const { object: live, refusal, reason = '' } = liveObjects.get(manifest)!;
    if (refusal !== undefined) {
      if (refusal === 'unknown kind') changes.push({ ...start, ...UNKNOWN_KIND });
      else unseen.push({ ...start, reason: withoutName(reason) });
      continue;
    }
    const { failure, applied: tried } = trials?.get(manifest) ?? {};
    if (failure?.cause === 'no verdict') untried.push({ ...start, reason: failure.reason });
    if (failure?.cause === 'invalid' || failure?.cause === 'denied')
      changes.push({ ...start, effect: 'refused', note: failure.reason });
    else if (failure?.cause === 'forbidden') unseen.push({ ...start, reason: withoutName(failure.reason) });
    else if (live === undefined) changes.push({ ...start, after: 'new', effect: 'in place' });
    else {
      const applied = withLiveValues(tried ?? predictAppliedObject(live, manifest), live, generated[key]);
      const rows = driftedFields(key, manifest, live, applied);
      changes.push(...rows.map((row) => reviseAuditDrift(row, { live, applied }, manifests)));
      addedByHand.push(...findAddedFields(key, manifest, live, applied));
      if (hasSecrets(manifest)) withSecrets.push(start.subject);
    }
  }
  return { changes: sortByUrgency(changes), addedByHand, unseen, untried, withSecrets };
}

/** The results of a dry run. An object that may depend on the change of another has none. */
function tryManifests(
  live: ReadonlyMap<ClusterObject, LiveObject>,
  kubectl: Kubectl,
  progress: Progress,
): ReadonlyMap<ClusterObject, TrialResult> {
  // The server would validate a placeholder as if it were the value.
  const triable = [...live].flatMap(([manifest, { refusal }]) =>
    refusal !== undefined || hasSecrets(manifest) ? [] : [manifest],
  );
  const changed = [...live].flatMap(([manifest, { object }]) => {
    const fields =
      object && driftedFields(keyOfObject(manifest), manifest, object, predictAppliedObject(object, manifest));
    return fields?.length === 0 ? [] : [manifest];
  });
  const managerOf = (manifest: ClusterObject): string | undefined => {
    const { object } = live.get(manifest)!;
    return (object && serverSideManager(object)) ?? (isLarge(manifest) ? 'kubectl' : undefined);
  };
  const results = [...tryObjects(triable, managerOf, kubectl, progress)];
  return new Map(results.filter(([manifest, { failure }]) => !(failure && findDependency(manifest, failure, changed))));
}

function hasSecrets(manifest: ClusterObject): boolean {
  return hasPlaceholder(JSON.stringify(manifest));
}

function findAddedFields(
  key: string,
  manifest: ClusterObject,
  live: ClusterObject,
  applied: ClusterObject,
): readonly AddedField[] {
  const edited = fieldsEditedByHand(live).flatMap((fields) => Object.keys(valuesIn(fields)));
  if (edited.length === 0) return [];
  // What an apply would create from nothing has exactly the fields of the program.
  const declared = predictAppliedObject({}, manifest);
  const wanted = valuesIn(declared);
  const kept = valuesIn(declaredPart(applied, manifest));
  return driftedFields(key, manifest, live, declared).flatMap(({ target, subject, property = '', before }) => {
    const isAdded = Object.hasOwn(kept, property) && !Object.hasOwn(wanted, property);
    if (!isAdded || !edited.some((path) => isWithin(property, path))) return [];
    return [{ target, subject, property, ...(before !== undefined && { value: before }) }];
  });
}

/** The server names only one object of a batch, but the reason applies to all. */
function withoutName(reason: string): string {
  return reason.split(' is forbidden: ').at(-1)!;
}
