import { sortByUrgency } from '../../changes/change';
import type { Row, RowStart } from '../../changes/target';
import { startObjectRow } from '../../changes/target';
import { fieldAt } from '../../core/schema/fields-at';
import { hasPlaceholder } from '../../core/secrets/secret-value';
import type { ClusterObject, Kubectl } from '../system/kubectl';
import { predictAppliedObject } from './applied-object';
import { driftedFields } from './drifted-fields';

/** An object that was not compared, or not in full. */
export interface Remark extends RowStart {
  readonly reason: string;
}

/** The result of comparing manifests with a running cluster. */
export interface Differences {
  readonly changes: readonly Row[];
  /** Objects that the user is not allowed to read or dry-run. */
  readonly unseen: readonly Remark[];
  /** Objects whose secret values were not compared, because the program is run without them. */
  readonly withSecrets: readonly string[];
}

/** kubectl takes their names as arguments. */
const MOST_AT_ONCE = 200;

/**
 * The changes that an apply of the manifests would make.
 *
 * @param asksServer Whether to predict them with a server-side dry run.
 * @throws CommandError if the cluster is unreachable.
 */
export function findDifferences(
  manifests: readonly ClusterObject[],
  kubectl: Kubectl,
  asksServer: boolean,
): Differences {
  const changes: Row[] = [];
  const unseen: Remark[] = [];
  const withSecrets: string[] = [];
  for (const batch of batchesOf(manifests)) {
    const { objects, refusal, reason = '' } = kubectl.get({ ...placeOf(batch[0]!), names: batch.map(nameOf) });
    for (const manifest of batch) {
      const key = [manifest.kind, placeOf(manifest).namespace, nameOf(manifest)].filter(Boolean).join('/');
      const start = startObjectRow(key);
      if (refusal === 'unknown kind') {
        changes.push({
          ...start,
          after: 'new',
          effect: 'unknown',
          note: 'the cluster does not serve this kind or version',
        });
        continue;
      }
      const live = objects.find((object) => nameOf(object) === nameOf(manifest));
      const hasSecrets = hasPlaceholder(JSON.stringify(manifest));
      // The server would validate a placeholder as if it were the value.
      const tried = asksServer && !hasSecrets && refusal === undefined ? kubectl.dryRun(manifest) : undefined;
      if (refusal !== undefined || tried?.refusal === 'forbidden')
        unseen.push({ ...start, reason: withoutName(tried?.reason ?? reason) });
      else if (tried?.refusal !== undefined) changes.push({ ...start, effect: 'refused', note: tried.reason ?? '' });
      else if (live === undefined) changes.push({ ...start, after: 'new', effect: 'in place' });
      else {
        changes.push(...driftedFields(key, manifest, live, tried?.objects[0] ?? predictAppliedObject(live, manifest)));
        if (hasSecrets) withSecrets.push(start.subject);
      }
    }
  }
  return { changes: sortByUrgency(changes), unseen, withSecrets };
}

/** The server names only one object of a batch, but the reason applies to all. */
function withoutName(reason: string): string {
  return reason.split(' is forbidden: ').at(-1)!;
}

function nameOf(object: ClusterObject): string {
  return String(fieldAt(object, 'metadata', 'name'));
}

/** Includes the API version, so that the server converts the object to the form that the program writes. */
function placeOf(object: ClusterObject): { readonly resource: string; readonly namespace: string | undefined } {
  const [version, group = ''] = String(object.apiVersion).split('/').reverse();
  return {
    resource: `${String(object.kind)}.${version}.${group}`,
    namespace: fieldAt(object, 'metadata', 'namespace') as string | undefined,
  };
}

function batchesOf(manifests: readonly ClusterObject[]): readonly (readonly ClusterObject[])[] {
  const open = new Map<string, ClusterObject[]>();
  const batches: ClusterObject[][] = [];
  for (const manifest of manifests) {
    const place = JSON.stringify(placeOf(manifest));
    const batch = open.get(place);
    if (batch !== undefined && batch.length < MOST_AT_ONCE) batch.push(manifest);
    else {
      batches.push([manifest]);
      open.set(place, batches.at(-1)!);
    }
  }
  return batches;
}
