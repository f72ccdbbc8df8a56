import { isWithin, valuesIn } from '../../../changes/lock/contents';
import { isSame } from '../../../changes/lock/lock-text';
import { keyOfObject, kindOf } from '../../../changes/lock/object-keys';
import { startObjectRow } from '../../../changes/target';
import { hasPlaceholder } from '../../../core/secrets/secret-value';
import { predictAppliedObject } from '../../drift/applied-object';
import { fieldsEditedByHand, ownedFieldsOf, serverSideManager } from '../../drift/field-owners';
import type { ClusterObject } from '../../system/kubectl';
import type { ApplyRun } from '../apply-run';
import type { ClusterOutput } from '../cluster-output';
import { readPlacedObjects } from '../origins/placed-objects';
import type { LiveChanges } from '../review/live-changes';
import { readableObjects } from '../tasks/manifest-objects';
import type { Task } from '../tasks/tasks';
import type { ComparedSecrets, Doubt, ProgramSecret, SecretChange } from './secret-change';
import type { SecretHistory } from './secret-history';

/** The cluster accepts any new value of these, but then loses access unless somebody has prepared the other side. */
const DANGERS = [
  {
    kind: 'Secret',
    path: /^data\.(?:RESTIC_PASSWORD|RCLONE_(?:CRYPT|CONFIG_\w+)_PASSWORD2?)$/,
    danger: 'is the password of a backup repository. Unless the repository accepts the new one, every backup fails',
  },
  {
    kind: 'SSHCredentials',
    path: /^spec\.privateSSHKey$/,
    danger:
      'is the SSH key of the nodes. Unless every host accepts the new one, the cluster cannot set up or clean them',
  },
];

interface ObjectSecret extends ProgramSecret {
  readonly object: ClusterObject;
  readonly path: string;
}

/** The secret values in the objects that tasks send. Those that sops cannot decrypt are left out. */
export function listObjectSecrets({ constructs }: ClusterOutput, tasks: readonly Task[]): readonly ObjectSecret[] {
  return readableObjects(tasks, (key) => constructs.get(key)?.redacted !== undefined).flatMap((object) => {
    const key = keyOfObject(object);
    const values = storedValues(object);
    return Object.entries(storedValues(constructs.get(key)!.redacted))
      .filter(([, shown]) => hasPlaceholder(JSON.stringify(shown)))
      .map(([path]) => {
        const name = `${startObjectRow(key).subject}  ${path}`;
        return { key, name, place: `${key} ${path}`, value: values[path], object, path };
      });
  });
}

/**
 * Compares the secrets in objects with the cluster. The run must be connected.
 *
 * @throws CommandError if the cluster is unreachable.
 */
export function compareObjectSecrets(
  { cluster, kubectl }: ApplyRun,
  secrets: readonly ObjectSecret[],
  live: LiveChanges,
  history: SecretHistory,
): ComparedSecrets {
  const rows = Map.groupBy(live.changes, ({ target }) => target.name);
  const unseen = new Set(live.unseen.map(({ target }) => target.name));
  const differs = ({ key, path }: ObjectSecret): boolean =>
    rows.get(key)?.some(({ property = path }) => isWithin(property, path) || isWithin(path, property)) === true;
  const compared = secrets.filter(({ key }) => !unseen.has(key));
  const changed = compared.filter(differs);
  const objects = [...new Set(changed.map(({ object }) => object))];
  const liveObjects = readPlacedObjects(objects, cluster.deployed?.namespaces, kubectl);
  return {
    matching: compared.filter((secret) => !differs(secret)),
    changes: changed.map((secret) => describeChange(secret, liveObjects.get(secret.key)!.object, history)),
  };
}

function describeChange(secret: ObjectSecret, object: ClusterObject | undefined, history: SecretHistory): SecretChange {
  const live = object && valuesIn(object)[secret.path];
  if (object === undefined || live === undefined) {
    return { ...secret, doubt: history.ageOf(secret) === 'former' ? 'stale' : undefined };
  }
  const { danger } = DANGERS.find(({ kind, path }) => kind === kindOf(secret.key) && path.test(secret.path)) ?? {};
  return { ...secret, live, danger, doubt: findDoubt(secret, object, live, history) };
}

function findDoubt(
  secret: ObjectSecret,
  object: ClusterObject,
  live: unknown,
  history: SecretHistory,
): Doubt | undefined {
  if (history.ageOf(secret) === 'former') return 'stale';
  const age = history.ageOf({ place: secret.place, value: live });
  if (age !== 'unknown place') return age === 'current' ? undefined : 'edited';
  // Without a history, the object's own bookkeeping tells. Only a client-side apply keeps the values that it has sent.
  const applied = serverSideManager(object) === undefined ? ownedFieldsOf(object) : undefined;
  const isEdited =
    applied === undefined
      ? fieldsEditedByHand(object).some((fields) => Object.hasOwn(valuesIn(fields), secret.path))
      : !isSame(storedValues(applied)[secret.path], live);
  return isEdited ? 'edited' : undefined;
}

/** The values of a manifest at the paths that they have in the cluster. */
function storedValues(manifest: unknown): Readonly<Record<string, unknown>> {
  return valuesIn(predictAppliedObject({}, manifest as ClusterObject));
}
