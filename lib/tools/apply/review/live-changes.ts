import { formatRows } from '../../../changes/change-report';
import { isSame } from '../../../changes/lock/lock-text';
import { keyOfObject, normalizeKey } from '../../../changes/lock/object-keys';
import type { DraftRow } from '../../../changes/target';
import { targetId } from '../../../changes/target';
import type { Differences } from '../../drift/cluster-differences';
import { findDifferences } from '../../drift/cluster-differences';
import { Progress } from '../../system/progress';
import { section } from '../../system/section';
import type { ApplyRun } from '../apply-run';
import type { ClusterOutput } from '../cluster-output';
import type { AppliedRecord } from '../record/applied-record';
import { updatesHosts } from '../secrets/host-secrets';
import { decrypted, isEncrypted, keysOf, objectsIn } from '../tasks/manifest-objects';
import { objectTasks } from '../tasks/select-tasks';
import type { Task } from '../tasks/tasks';
import { tasksOf } from '../tasks/tasks';
import type { HostChanges } from './host-changes';
import { isPlannedEntry } from './host-changes';

/** How the running cluster differs from the manifests that `apply` sends. */
export interface LiveChanges extends Pick<Differences, 'changes' | 'unseen'> {
  /** The keys of the objects with secrets. Their changes may have real values, which must not be shown. */
  readonly secret: ReadonlySet<string>;
  /** The keys of the objects that sops cannot decrypt, and that were not compared. */
  readonly encrypted: readonly string[];
}

/**
 * Compares all manifests of a cluster with its live objects. The run must be connected.
 *
 * @throws CommandError if the cluster is unreachable.
 */
export function compareLiveObjects(
  { cluster, kubectl }: ApplyRun,
  applied: AppliedRecord | undefined,
  skipsManifests = false,
): LiveChanges {
  const files = [...new Set(objectTasks(cluster, skipsManifests).flatMap(({ manifests }) => manifests))].map(
    (file) => decrypted(file) ?? file,
  );
  const objects = files.filter((file) => !isEncrypted(file)).flatMap((file) => objectsIn(file));
  const namespaces = cluster.deployed?.namespaces;
  const progress = new Progress();
  const { changes, unseen } = progress.during(() =>
    findDifferences(objects, { kubectl, asksServer: false, progress, namespaces }),
  );
  const secrets = objects.filter(({ kind }) => kind === 'Secret').map(keyOfObject);
  return {
    changes,
    unseen,
    secret: new Set([...secrets, ...listSecretObjects(cluster, applied)]),
    encrypted: files.filter(isEncrypted).flatMap((file) => objectsIn(file).map(keyOfObject)),
  };
}

/** The keys of the objects that have secret values now, or had them in an earlier apply. */
export function listSecretObjects(cluster: ClusterOutput, applied: AppliedRecord | undefined): readonly string[] {
  const files = objectTasks(cluster, false).flatMap(({ manifests }) => manifests);
  const objects = files.filter((file) => file.isSecret || isEncrypted(file)).flatMap((file) => objectsIn(file));
  return [...new Set([...objects.map(keyOfObject), ...(applied?.secretObjects ?? []).map(normalizeKey)])].sort();
}

/** The part of a comparison that is about some objects. */
export function narrowChanges(live: LiveChanges, isSelected: (key: string) => boolean): LiveChanges {
  return {
    ...live,
    changes: live.changes.filter(({ target }) => isSelected(target.name)),
    unseen: live.unseen.filter(({ target }) => isSelected(target.name)),
    encrypted: live.encrypted.filter(isSelected),
  };
}

/** The live changes that no row of the plan shows. An object with secrets is only named. */
export function unplannedChanges({ changes, secret }: LiveChanges, plan: readonly DraftRow[]): readonly DraftRow[] {
  const planned = Map.groupBy(plan, ({ target }) => targetId(target));
  return [...Map.groupBy(changes, ({ target }) => targetId(target))].flatMap(([id, ofObject]): readonly DraftRow[] => {
    const rows = planned.get(id) ?? [];
    const unplanned = ofObject.filter((change) => !rows.some((row) => shows(row, change)));
    const [first] = unplanned;
    if (first?.property === undefined || !secret.has(first.target.name)) return unplanned;
    return [{ target: first.target, subject: first.subject, effect: 'in place' }];
  });
}

/** A row that starts from another value than the live one misleads: `2 -> 3` may really be `5 -> 3`. */
function shows(row: DraftRow, change: DraftRow): boolean {
  if (row.property !== change.property) return false;
  const hasValues = row.before !== undefined || row.after !== undefined;
  return (
    (row.property !== undefined && !hasValues) || (isSame(row.before, change.before) && isSame(row.after, change.after))
  );
}

/**
 * Describes what the tasks change in addition to the plan, what differs and stays so, and what was not compared.
 *
 * @param secrets The keys of the objects and host files that are already listed as changed secrets.
 */
export function describeLiveChanges(
  run: ApplyRun,
  live: LiveChanges,
  hosts: HostChanges,
  tasks: readonly Task[],
  secrets: ReadonlySet<string>,
): string {
  const { cluster } = run;
  const objects = unplannedChanges(live, cluster.rows).filter(({ target }) => !secrets.has(target.name));
  const sent = keysOf(tasks);
  const changing = formatRows(
    objects.filter(({ target }) => sent.has(target.name)),
    run.log.style,
  );
  const staying = formatRows(
    objects.filter(({ target }) => !sent.has(target.name)),
    run.log.style,
  );
  const unplanned = hosts.changed.filter(
    ({ host, name }) => !isPlannedEntry(cluster, host, name) && !secrets.has(`host/${host} ${name}`),
  );
  const files = [...Map.groupBy(unplanned, ({ host }) => host)].map(
    ([host, entries]) => `~ host ${host}  ${entries.map(({ name }) => name).join(', ')}`,
  );
  return [
    section('This run also changes (cluster -> program):', [...changing, ...files]),
    section('These differ, and stay as they are without --all-steps (cluster -> program):', staying),
    section('Not compared:', [
      ...live.unseen.map(({ subject, reason }) => `${subject}: ${reason}`),
      ...hosts.unseen
        .filter(({ host }) => Object.hasOwn(cluster.deployed!.hosts, host))
        .map(({ host, reason }) => `host ${host}: ${reason}`),
      ...live.encrypted.map((key) => `${key.replace('/', ' ')}: sops cannot decrypt it`),
    ]),
    tasks.length === 0 ? describeUncomparedSecrets(run) : '',
  ].join('');
}

function describeUncomparedSecrets({ cluster, options }: ApplyRun): string {
  const hasIgnition = Object.keys(cluster.wanted.machines ?? {}).length > 0 && !tasksOf(cluster).some(updatesHosts);
  return [
    options.skipsManifests ? 'Secret values in objects were not compared, because of --skip-manifests.\n' : '',
    hasIgnition ? 'Secret values on hosts were not compared. A host gets a new one when it is reinstalled.\n' : '',
  ].join('');
}
