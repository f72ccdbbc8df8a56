import { existsSync, readFileSync, renameSync } from 'node:fs';
import { join } from 'node:path';

import type { Change } from '../../changes/change';
import type { ChangedCluster } from '../../changes/change-report';
import { describeChange, describeRunbookConflict, runbooksIn } from '../../changes/change-report';
import type { Acceptance, ClusterRecord } from '../../changes/lock/cluster-record';
import { Lock } from '../../changes/lock/lock';
import { withOrigins } from '../../changes/lock/object-origins';
import { isOfConstructs } from '../../changes/lock/record-parts';
import { withUnknown } from '../../changes/lock/unknown-parts';
import { EMERGENCY_FILE } from '../../core/errors/emergency';
import { counted } from '../../core/errors/format';
import { withoutAbsent } from '../../core/schema/fields-at';
import { isPlain } from '../../core/schema/type-guards';
import type { ClusterFiles, SynthesizedCluster } from '../project/deployed-clusters';
import { compareWithLock, lockPath, outputPath, readPlan, synthesizedRecords } from '../project/deployed-clusters';
import { digestOfProgram } from '../project/program-digest';
import { CommandError, UsageError } from '../system/errors';
import { Kubectl } from '../system/kubectl';
import type { TextSink } from '../system/text-sink';
import { withDefaultsRead, withUnreadDefaults } from './adopted-defaults';
import { adoptedRecord, reportAssumed, withUnread } from './adopted-record';
import { confirmAssumedZones } from './assumed-zones';
import { takeNamedChanges } from './by-hand';
import { assumedFacts } from './cluster-facts';
import { rejectOutdatedStacks } from './outdated-stacks';
import { withRunningState } from './running-state';

/** The options of `kvorum accept` that determine what is recorded in the lock. */
export interface AcceptOptions extends ClusterFiles {
  /** Whether to add clusters that the lock does not have. */
  readonly adopt?: boolean;
  /** The kubectl context from which an adopted cluster's values are read. */
  readonly context?: string;
  /** The journal that proves that the runbook is done. */
  readonly journal?: string;
  /** Why there is no journal. */
  readonly 'by-hand'?: string;
  /** The changes that were made by hand. */
  readonly only?: readonly string[];
  /** The program's single constructs, to record instead of the last synth's. */
  readonly constructs?: readonly SynthesizedCluster[];
}

/**
 * Rejects output that was synthesized without a lock and differs from the lock. The lock may have changed since, for
 * example through `--ordinary`, and accepting the old output would roll it back.
 */
export function rejectOutdatedSynth(lock: Lock, names: readonly string[], values: AcceptOptions): void {
  for (const cluster of synthesizedRecords(values, names)) {
    if (values.constructs?.includes(cluster) === true) continue;
    const compared = compareWithLock(lock, cluster);
    if (compared === undefined || compared.plan !== undefined || compared.changes.length === 0) continue;
    throw new CommandError(`the output of ${cluster.name} is older than the lock: run the program again`);
  }
}

/**
 * Archives a journal so that it counts only once. Scaling to three masters, back to one and to three again produces the
 * same plan twice.
 */
export function archiveJournal(journal: string): void {
  renameSync(journal, `${journal}.accepted`);
}

export function forgetClusters(lock: Lock | undefined, names: readonly string[]): Lock {
  const unknown = names.find((name) => lock?.cluster(name) === undefined);
  if (unknown !== undefined) throw new CommandError(`the lock has no cluster ${JSON.stringify(unknown)}`);
  return names.reduce((next, name) => next.without(name), lock!);
}

/**
 * @param journals Receives the journals that were consumed.
 * @param out Receives messages that the user should review.
 */
export function acceptChanges(
  lock: Lock | undefined,
  names: readonly string[],
  values: AcceptOptions,
  journals: string[],
  out: TextSink,
): Lock {
  if (lock === undefined && values.adopt !== true) {
    throw new CommandError(
      `there is no ${lockPath(values)}: run \`kvorum accept --adopt\` to create it from the running clusters`,
    );
  }
  const clusters = synthesizedRecords(values, names);
  if (clusters.some(({ folder }) => existsSync(join(folder, EMERGENCY_FILE)))) {
    throw new CommandError(
      `${outputPath(values)} was written for an emergency: fix the program's errors, and run it again`,
    );
  }
  const { context } = values;
  if (context !== undefined && clusters.length > 1) {
    throw new UsageError(
      `--context applies to a single cluster: name ${clusters.map(({ name }) => name).join(' or ')}`,
    );
  }
  const known = clusters.map((cluster) => [cluster, compareWithLock(lock ?? Lock.EMPTY, cluster)] as const);
  const fresh = known.find(([, change]) => change === undefined)?.[0];
  if (fresh !== undefined && values.adopt !== true) {
    throw new CommandError(
      `${fresh.name} is not in the lock: once it is running, run \`kvorum accept --adopt ${fresh.name}\``,
    );
  }
  const program = digestOfProgram(outputPath(values));
  return known.reduce((next, [{ name, folder, wanted }, change]) => {
    const { moved: _moved, defaulted: _defaulted, ...record } = wanted;
    const keys = keysIn(folder) ?? change?.deployed.keys;
    if (keys !== undefined) Object.assign(record, { keys });
    // The program's digest is not recorded with runbook changes: once their held values are accepted, the same program
    // writes different output.
    if (program !== undefined && runbooksIn(change?.changes ?? []).length === 0) Object.assign(record, { program });
    if (change === undefined && isOfConstructs(wanted))
      return next.with(name, adoptConstructs(name, record, context, out));
    if (change === undefined) {
      confirmAssumedZones(name, folder, wanted, context === undefined ? undefined : new Kubectl(context));
      // Nothing shows that the nested charts and the Pod network were ever applied.
      const assumed = withUnreadDefaults(withUnknown({ ...record, unsent: undefined }, ['unsent']), wanted);
      const adopted = adoptedRecord(name, assumed, context, out);
      return next.with(
        name,
        context === undefined ? adopted : withRunningState(name, adopted, new Kubectl(context), out),
      );
    }
    // --adopt only adds clusters that are not in the lock yet. For the others, it can read the values that the lock
    // assumed.
    if (values.adopt === true && context === undefined) return next;
    if (values.adopt === true) {
      const { formerly } = change;
      const read = adoptedRecord(formerly, withUnread(next.cluster(formerly)!, record), context, out);
      const known = withDefaultsRead(formerly, read, new Kubectl(context), out);
      // A revision keeps the former origins, but the cluster has shown where its jobs are.
      return next.with(formerly, withOrigins(next._revised(formerly, known).cluster(formerly)!, known));
    }
    rejectOutdatedStacks(name, folder);
    const byHand = values['by-hand'];
    const part = byHand === undefined ? undefined : takeNamedChanges(name, { ...change, wanted }, values.only ?? []);
    if (part !== undefined) {
      out.write(`${name}: ${describeRecorded({ ...change, changes: part.taken })}\n${describeLeft(part.left)}`);
      // Only a runbook changes the keys of a running cluster.
      const known = part.left.some(({ delivery }) => delivery === 'runbook') ? change.deployed.keys : keys;
      return next._revised(name, withoutAbsent({ ...part.record, keys: known, accepted: { byHand } }), change.formerly);
    }
    // Accepting nothing must not erase how the last change was made.
    const last = change.changes.length === 0 ? change.deployed.accepted : undefined;
    const accepted = acceptanceOf(change, folder, values, journals) ?? last;
    out.write(`${name}: ${describeRecorded(change)}\n`);
    if (change.changes.some(({ effect }) => effect === 'not compared')) reportAssumed(name, record, out);
    if (isOfConstructs(record) && Object.keys(record.objects).length === 0) return next.without(name);
    return next._revised(name, { ...record, ...(accepted && { accepted }) }, change.formerly);
  }, lock ?? Lock.EMPTY);
}

/** Single constructs have networks only if a module setting names them. */
function adoptConstructs(
  name: string,
  record: ClusterRecord,
  context: string | undefined,
  out: TextSink,
): ClusterRecord {
  out.write(`${name}: recorded ${counted(Object.keys(record.objects).length, 'object')} from the program\n`);
  const adopted = assumedFacts(record).length === 0 ? record : adoptedRecord(name, record, context, out);
  return context === undefined ? adopted : withRunningState(name, adopted, new Kubectl(context), out);
}

/** Describes what the lock records, and what the user still has to do. */
function describeRecorded({ changes, deployed }: ChangedCluster): string {
  const sentences = changes.filter(({ effect }) => effect !== 'held back').map(describeChange);
  if (sentences.length === 0) return 'nothing has changed';
  if (isOfConstructs(deployed)) return `recorded ${sentences.join('; ')}`;
  const isHeld = runbooksIn(changes).length > 0;
  const next = isHeld ? '\nRun the program again, and apply its output, which now includes the held-back changes.' : '';
  return `recorded ${sentences.join('; ')}${next}`;
}

function describeLeft(rows: readonly Change[]): string {
  const sentences = rows.filter(({ effect }) => effect !== 'held back').map(describeChange);
  return sentences.length === 0 ? '' : `These changes stay in the plan: ${sentences.join('; ')}\n`;
}

/** The evidence that a change is done. */
function acceptanceOf(
  { name, changes, deployed }: ChangedCluster,
  folder: string,
  values: AcceptOptions,
  journals: string[],
): Acceptance | undefined {
  const byHand = values['by-hand'];
  if (byHand !== undefined) return { byHand };
  const refused = changes.find(({ effect }) => effect === 'refused');
  if (refused !== undefined) {
    throw new CommandError(`${name} refuses the change: ${describeChange(refused)}. Run \`kvorum plan\` for details`);
  }
  const manual = changes.find(({ effect }) => effect === 'manual');
  if (manual !== undefined) {
    throw new CommandError(
      `no step makes the change ${describeChange(manual)} of ${name}: when it is done, use --by-hand with a reason`,
    );
  }
  const [runbook] = runbooksIn(changes);
  // Single constructs have no runbooks, and so no journals.
  if (runbook === undefined || isOfConstructs(deployed)) return undefined;
  const conflict = describeRunbookConflict(name, changes);
  if (conflict !== undefined) throw new CommandError(conflict);
  const plan = readPlan(folder);
  const hash = plan?.runbooks[runbook];
  if (typeof hash !== 'string') {
    throw new CommandError(`there is no script for ${runbook}: when the change is done, use --by-hand with a reason`);
  }
  const journal = values.journal ?? join(folder, 'runbooks', `${runbook}.journal`);
  if (!existsSync(journal)) {
    throw new CommandError(
      `${name} needs ${runbook}, and there is no ${journal}: run the runbook first, or use --by-hand with a reason if you ran its steps manually`,
    );
  }
  const last = readFileSync(journal, 'utf8').trimEnd().split('\n').at(-1) ?? '';
  const done = [hash, ...(plan?.earlier?.[runbook] ?? [])].find((known) => last === `END ${known}`);
  if (done !== undefined) {
    if (values.journal === undefined) journals.push(journal);
    return { plan: done };
  }
  throw new CommandError(
    last.startsWith('END ')
      ? `${journal} belongs to another plan: run ${join(folder, 'runbooks', runbook)}.sh again`
      : `${journal} is incomplete: run ${join(folder, 'runbooks', runbook)}.sh again to continue`,
  );
}

/**
 * The digests of a cluster's keys, which a synth writes next to the cluster's other files.
 *
 * @param folder The folder of the cluster.
 * @returns Undefined if the synth could not read the keys and wrote placeholders.
 */
export function keysIn(folder: string): ClusterRecord['keys'] {
  const path = join(folder, 'keys.json');
  if (!existsSync(path)) return undefined;
  try {
    const keys: unknown = JSON.parse(readFileSync(path, 'utf8'));
    const isWhole = isPlain(keys) && Object.values(keys).every((digest) => /^[0-9a-f]{12}$/.test(String(digest)));
    return isWhole ? (keys as ClusterRecord['keys']) : undefined;
  } catch {
    return undefined;
  }
}
