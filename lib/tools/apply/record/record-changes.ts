import { describeChange } from '../../../changes/change-report';
import type { Acceptance, ClusterRecord } from '../../../changes/lock/cluster-record';
import { Lock } from '../../../changes/lock/lock';
import { isSame } from '../../../changes/lock/lock-text';
import type { ObjectOrigins } from '../../../changes/lock/object-origins';
import { withOrigins } from '../../../changes/lock/object-origins';
import { descendsFrom, digestOfCluster, nextRevision } from '../../../changes/lock/revision';
import { withKnown } from '../../../changes/lock/unknown-parts';
import type { Row } from '../../../changes/target';
import { takeChanges } from '../../../plan/delivered-changes';
import { withMissedUpdates } from '../../../plan/missed-updates';
import { keysIn } from '../../accept/accept-changes';
import { changeLock } from '../../accept/locked-file';
import { currentCommit, digestOfProgram } from '../../project/program-digest';
import { CommandError } from '../../system/errors';
import type { ApplyRun } from '../apply-run';
import type { ClusterOutput } from '../cluster-output';
import { undeliveredKeys } from '../cluster-output';
import { problemOf } from '../preflight';
import { listSecretObjects } from '../review/live-changes';
import type { PlacedValue } from '../secrets/secret-history';
import type { Task } from '../tasks/tasks';
import type { AppliedSecret } from './applied-record';
import { APPLIED_SECRET, describeApplied } from './applied-record';

/** The cluster as the program describes it, in the form that the lock stores. */
export function recordOfProgram({ wanted, folder }: ClusterOutput): ClusterRecord {
  const { moved: _moved, defaulted: _defaulted, ...record } = wanted;
  const keys = keysIn(folder);
  const program = digestOfProgram(folder);
  return { ...record, ...(keys && { keys }), ...(program !== undefined && { program }) };
}

/** Adds a cluster to the lock, with its identity. */
export async function recordCluster(run: ApplyRun, record: ClusterRecord): Promise<void> {
  const { name, lockPath } = run.cluster;
  const identified = await identify(run, record);
  changeLock(lockPath, (lock = Lock.EMPTY) => lock.with(name, identified));
  run.hasRecorded = true;
  run.log.write(`Recorded ${name} in the lock.\n`);
}

/** Adds the cluster's identity to a lock that has none. Connecting has compared the cluster with that lock. */
export async function recordIdentity(run: ApplyRun): Promise<void> {
  const { name, lockPath, deployed } = run.cluster;
  if (deployed === undefined || (deployed.identity !== undefined && deployed.revision !== undefined)) return;
  const { identity, revision } = await identify(run, deployed);
  if (identity === undefined) return;
  changeLock(lockPath, (lock = Lock.EMPTY) => {
    const { formerly } = entryIn(lock, run.cluster);
    return lock.with(formerly, { ...lock.cluster(formerly)!, identity, revision });
  });
  run.hasRecorded = true;
  run.log.write(`Recorded the identity of ${name}.\n`);
}

/** Records origins before their objects are sent, because afterwards nothing shows who has created those. */
export function recordOrigins(run: ApplyRun, origins: ObjectOrigins): void {
  const { lockPath } = run.cluster;
  const { formerly, deployed } = entryIn(Lock.read(lockPath) ?? Lock.EMPTY, run.cluster);
  if (isSame(deployed, withOrigins(deployed, origins))) return;
  changeLock(lockPath, (lock = Lock.EMPTY) => lock.with(formerly, withOrigins(lock.cluster(formerly)!, origins)));
  run.hasRecorded = true;
}

/** Corrects the cluster's entry in the lock, as a new revision. */
export function reviseRecord(run: ApplyRun, revise: (record: ClusterRecord) => ClusterRecord): void {
  changeLock(run.cluster.lockPath, (lock = Lock.EMPTY) => {
    const { formerly } = entryIn(lock, run.cluster);
    return lock._revised(formerly, revise(lock.cluster(formerly)!));
  });
  run.hasRecorded = true;
}

/** Gives hosts a row in every later plan. The journal could not: it ends with the run, and colleagues do not have it. */
export async function recordMissedUpdates(run: ApplyRun, hosts: readonly string[]): Promise<void> {
  if (!hosts.some((host) => Object.hasOwn(run.cluster.deployed?.hosts ?? {}, host))) return;
  reviseRecord(run, (record) => withMissedUpdates(record, hosts));
  await storeInCluster(run);
}

/**
 * Records that objects no longer wait for their first delivery.
 *
 * @param delivered The keys of the objects that the cluster now has as the program describes them.
 */
export async function recordFirstDeliveries(run: ApplyRun, delivered: ReadonlySet<string>): Promise<void> {
  const { wanted } = run.cluster;
  const isWaiting = (key: string): boolean => !delivered.has(key);
  const waiting = {
    unsent: (wanted.unsent ?? []).filter(isWaiting),
    ...(wanted.imported && { imported: wanted.imported.filter(isWaiting) }),
  };
  const count = [...undeliveredKeys(run.cluster)].filter((key) => delivered.has(key)).length;
  if (count === 0) return;
  reviseRecord(run, (record) => withKnown({ network: wanted.network, ...record, ...waiting }, ['unsent', 'imported']));
  run.log.write(`Recorded the first delivery of ${count} ${count === 1 ? 'object' : 'objects'}.\n`);
  await storeInCluster(run);
}

/** Gives a record the identity of the connected cluster, and a revision that continues the cluster's history. */
async function identify(run: ApplyRun, record: ClusterRecord): Promise<ClusterRecord> {
  const { api, cluster } = run;
  const { identity } = await api.connect(cluster.deployed === undefined);
  if (identity === undefined) return record;
  const applied = run.readSecret()?.applied;
  const isApplied = applied?.record !== undefined && digestOfCluster(applied.record) === digestOfCluster(record);
  return { ...record, identity, revision: isApplied ? applied.revision : nextRevision(record, applied?.revision) };
}

/** A cluster's record with the hosts' new names, and its name in the lock. */
export function entryIn(
  lock: Lock,
  { name, lockPath, wanted }: ClusterOutput,
): { readonly formerly: string; readonly deployed: ClusterRecord } {
  const { name: formerly, record: deployed } = lock._moved(name, wanted.moved ?? {});
  if (deployed === undefined) throw new CommandError(`${name} has disappeared from ${lockPath}`);
  return { formerly, deployed };
}

/**
 * Copies the cluster's entry from the lock into the cluster, if the lock is ahead. The lock is always written first, so a
 * failure or a kill here leaves a lock that the next run accepts, and copies.
 */
export async function storeInCluster(run: ApplyRun): Promise<void> {
  const { cluster, log } = run;
  const { deployed: record } = entryIn(Lock.read(cluster.lockPath) ?? Lock.EMPTY, cluster);
  const { revision } = record;
  if (revision === undefined) return;
  await updateSecret(run, (secret) => {
    const { applied } = secret;
    if (applied !== undefined && !descendsFrom(revision, applied.revision)) {
      throw new CommandError(`another run has stored ${describeApplied(applied)}`);
    }
    if (applied?.revision.number === revision.number) return;
    const time = new Date().toISOString().replace(/\.\d+Z$/, 'Z');
    const secretObjects = listSecretObjects(cluster, applied);
    if (secret.write({ revision, time, commit: currentCommit(), secretObjects, record })) return;
    log.write(`warning: the record is too large for ${APPLIED_SECRET}, which only keeps its revision\n`);
  });
}

/**
 * Notes in the cluster that a host update has begun or ended. If it is interrupted and reverted, no plan shows what the
 * hosts have received, and the next run may be in a checkout without the journal.
 */
export async function recordHostUpdate(run: ApplyRun, task: Task, state: 'todo' | 'done'): Promise<void> {
  if (run.cluster.deployed === undefined || task.delivers !== 'host update' || task.listChanges === undefined) return;
  await updateSecret(run, (secret) => secret.writeUnfinishedStep(state === 'todo' ? task.id : undefined));
}

/** Notes in the cluster which values its secrets have now. */
export async function recordSecrets(run: ApplyRun, values: readonly PlacedValue[]): Promise<void> {
  if (values.length > 0) await updateSecret(run, (secret) => secret.writeSecrets(values));
}

/** A failure is only a warning. */
async function updateSecret(run: ApplyRun, update: (secret: AppliedSecret) => void): Promise<void> {
  const [problem] = await problemOf(async () => {
    await run.api.connect();
    const secret = run.readSecret();
    if (secret !== undefined) update(secret);
  });
  if (problem !== undefined) run.log.write(`warning: ${APPLIED_SECRET} was not updated: ${problem}\n`);
}

/**
 * Records the rows that have been delivered, and no others. A skipped host has received nothing.
 *
 * @param accepted The evidence, if a runbook has delivered them.
 * @returns Whether there were any.
 */
export async function recordRows(
  run: ApplyRun,
  isDelivered: (row: Row) => boolean,
  accepted?: Acceptance,
): Promise<boolean> {
  const { name, lockPath, rows } = run.cluster;
  const hasArrived = (row: Row): boolean => isDelivered(row) && !run.skippedHosts.holdsUp(row);
  if (!rows.some(hasArrived)) return false;
  let recorded: readonly Row[] = [];
  changeLock(lockPath, (lock = Lock.EMPTY) => {
    const { formerly, deployed } = entryIn(lock, run.cluster);
    const { program, ...described } = recordOfProgram(run.cluster);
    // With a runbook's rows in the lock, the same program writes different output, so its digest would mislead.
    const digest = accepted === undefined && program !== undefined ? { program } : {};
    const { record, taken, left } = takeChanges(deployed, { ...described, ...digest }, hasArrived);
    recorded = taken;
    if (taken.length === 0) return lock;
    // Only a runbook changes the keys of a running cluster.
    const keys = left.some(({ delivery }) => delivery === 'runbook')
      ? deployed.keys
      : (described.keys ?? deployed.keys);
    const evidence = accepted ?? deployed.accepted;
    return lock._revised(name, { ...record, ...(keys && { keys }), ...(evidence && { accepted: evidence }) }, formerly);
  });
  if (recorded.length === 0) return false;
  run.hasRecorded = true;
  run.log.write(`Recorded in the lock: ${recorded.map(describeChange).join('; ')}\n`);
  await storeInCluster(run);
  return true;
}
