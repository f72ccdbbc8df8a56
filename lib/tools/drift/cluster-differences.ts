import { sortByUrgency } from '../../changes/change';
import { isWithin, valuesIn } from '../../changes/lock/contents';
import { keyOfObject } from '../../changes/lock/object-keys';
import type { DraftRow, RowStart } from '../../changes/target';
import { startObjectRow } from '../../changes/target';
import { hasPlaceholder } from '../../core/secrets/secret-value';
import type { ClusterObject, Kubectl } from '../system/kubectl';
import type { Progress } from '../system/progress';
import { declaredPart, predictAppliedObject } from './applied-object';
import { driftedFields } from './drifted-fields';
import { fieldsEditedByHand, serverSideManager } from './field-owners';
import { nameOf, namespaceOf, readLiveObjects } from './live-objects';
import type { Namespaces } from './object-namespaces';
import { inNamespace } from './object-namespaces';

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
  { kubectl, asksServer, progress, namespaces }: CompareOptions,
): Differences {
  const changes: DraftRow[] = [];
  const addedByHand: AddedField[] = [];
  const unseen: Remark[] = [];
  const withSecrets: string[] = [];
  const manifests = written.map((manifest) => inNamespace(manifest, namespaces));
  const liveObjects = readLiveObjects(manifests, kubectl, progress);
  const newNamespaces = new Set(
    manifests.filter((one) => one.kind === 'Namespace' && liveObjects.get(one)!.object === undefined).map(nameOf),
  );
  for (const [i, manifest] of manifests.entries()) {
    const key = keyOfObject(written[i]);
    const start = startObjectRow(key);
    const { object: live, refusal, reason = '' } = liveObjects.get(manifest)!;
    if (refusal !== undefined) {
      if (refusal === 'unknown kind') changes.push({ ...start, ...UNKNOWN_KIND });
      else unseen.push({ ...start, reason: withoutName(reason) });
      continue;
    }
    // The server would validate a placeholder as if it were the value.
    const hasSecrets = hasPlaceholder(JSON.stringify(manifest));
    // The dry run of a Namespace does not create it, so the server would reject everything in it.
    const isInNewNamespace = live === undefined && newNamespaces.has(namespaceOf(manifest) ?? '');
    const isTried = asksServer && !hasSecrets && !isInNewNamespace;
    if (isTried) progress.show(`Trying object ${i + 1} of ${manifests.length}: ${start.subject}`);
    const tried = isTried ? kubectl.dryRun(manifest, live && serverSideManager(live)) : undefined;
    if (tried?.refusal === 'forbidden') unseen.push({ ...start, reason: withoutName(tried.reason ?? '') });
    else if (tried?.refusal !== undefined) changes.push({ ...start, effect: 'refused', note: tried.reason ?? '' });
    else if (live === undefined) changes.push({ ...start, after: 'new', effect: 'in place' });
    else {
      const applied = tried?.objects[0] ?? predictAppliedObject(live, manifest);
      changes.push(...driftedFields(key, manifest, live, applied));
      addedByHand.push(...findAddedFields(key, manifest, live, applied));
      if (hasSecrets) withSecrets.push(start.subject);
    }
  }
  return { changes: sortByUrgency(changes), addedByHand, unseen, withSecrets };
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
