import { existsSync, readFileSync, renameSync } from 'node:fs';
import { join } from 'node:path';

import { isOutdated } from '../app/last-synth';
import type { ChangedCluster } from '../changes/change-report';
import { runbooksIn, sentenceOf } from '../changes/change-report';
import type { Acceptance } from '../changes/lock/cluster-record';
import { Lock } from '../changes/lock/lock';
import { acceptOrdinary } from './accept-ordinary';
import { adoptedRecord, reportAssumed, withUnread } from './adopted-record';
import { keysIn } from './cluster-keys';
import { CommandFault, UsageError } from './command-faults';
import { corrected } from './corrections';
import { changedCluster, lockPath, outputPath, readPlan, synthesizedClusters } from './deployed-clusters';
import { EXIT } from './exit-codes';
import { changeLock } from './locked-file';
import type { Given } from './parse';
import { digestOfProgram } from './program-digest';
import type { TextSink } from './text-sink';

type Values = Given<'accept'>['values'];

/** Moves the lock: the clusters are from now on as the program has them. */
export function accept(given: Given<'accept'>, out: TextSink, err: TextSink): number | Promise<number> {
  const { words, values } = given;
  const ways = ['journal', 'by-hand', 'forget', 'adopt', 'ordinary', 'correct'].filter(
    (name) => values[name as keyof Values] !== undefined,
  );
  if (ways.length > 1) throw new UsageError(`--${ways[0]} and --${ways[1]} exclude each other`);
  if (values['by-hand']?.trim() === '') throw new UsageError('--by-hand requires a reason');
  if (values.ordinary === true) return acceptOrdinary(given, out, err);
  if (values.context !== undefined && values.adopt !== true) throw new UsageError('--context requires --adopt');
  const isOld = values.forget !== true && values.correct === undefined && isOutdated(outputPath(values));
  if (isOld) {
    err.write(
      'The program has changed since its last synth that succeeded. The lock gets what that synth has written.\n',
    );
  }
  const journals: string[] = [];
  const isChanged = changeLock(lockPath(values), (lock) => {
    if (values.forget === true) return forgotten(lock, words);
    if (values.correct !== undefined) return corrected(lock ?? Lock.EMPTY, words, values.correct);
    if (isOld && lock !== undefined && values.adopt !== true) refuseEarlierSynth(lock, words, values);
    return accepted(lock, words, values, journals, out);
  });
  journals.forEach(putAside);
  out.write(`${lockPath(values)} ${isChanged ? 'is up to date. Commit it.' : 'stays as it is.'}\n`);
  return EXIT.fine;
}

/**
 * A synth that saw no lock cannot tell that the lock has moved on since, for example by `--ordinary`. If the program has, too, accepting
 * that output would take the lock back.
 */
function refuseEarlierSynth(lock: Lock, names: readonly string[], values: Values): void {
  for (const cluster of synthesizedClusters(values, names)) {
    const compared = changedCluster(lock, cluster);
    if (compared === undefined || compared.plan !== undefined || compared.changes.length === 0) continue;
    throw new CommandFault(`the output of ${cluster.name} is older than the lock: run the program again`);
  }
}

/** To three masters, back to one and to three again is the same plan twice. A journal counts for one of them only. */
function putAside(journal: string): void {
  renameSync(journal, `${journal}.accepted`);
}

function forgotten(lock: Lock | undefined, names: readonly string[]): Lock {
  if (names.length === 0) throw new UsageError('--forget requires names of clusters');
  const unknown = names.find((name) => lock?.cluster(name) === undefined);
  if (unknown !== undefined) throw new CommandFault(`the lock has no cluster ${JSON.stringify(unknown)}`);
  return names.reduce((next, name) => next.without(name), lock!);
}

/**
 * @param journals Takes the journals that are used up.
 * @param out Takes what somebody has to look at.
 */
function accepted(
  lock: Lock | undefined,
  names: readonly string[],
  values: Values,
  journals: string[],
  out: TextSink,
): Lock {
  if (lock === undefined && values.adopt !== true) {
    throw new CommandFault(
      `there is no ${lockPath(values)}: run \`kvorum accept --adopt\` to create it from the running clusters`,
    );
  }
  const clusters = synthesizedClusters(values, names);
  const { context } = values;
  if (context !== undefined && clusters.length > 1) {
    throw new UsageError(`--context is that of one cluster: name it, ${clusters.map(({ name }) => name).join(' or ')}`);
  }
  const known = clusters.map((cluster) => [cluster, changedCluster(lock ?? Lock.EMPTY, cluster)] as const);
  const fresh = known.find(([, change]) => change === undefined)?.[0];
  if (fresh !== undefined && values.adopt !== true) {
    throw new CommandFault(
      `the lock does not know ${fresh.name}: once it runs, run \`kvorum accept --adopt ${fresh.name}\``,
    );
  }
  const program = digestOfProgram(outputPath(values));
  return known.reduce((next, [{ name, folder, wanted }, change]) => {
    const { moved: _moved, ...record } = wanted;
    const keys = keysIn(folder) ?? change?.deployed.keys;
    if (keys !== undefined) Object.assign(record, { keys });
    // The same program writes other output once what was held back for a runbook is accepted.
    if (program !== undefined && runbooksIn(change?.changes ?? []).length === 0) Object.assign(record, { program });
    if (change === undefined) return next.with(name, adoptedRecord(name, record, context, out));
    // --adopt only adds clusters that are not in the lock yet. Of the others it can read what the lock took on trust.
    if (values.adopt === true && context === undefined) return next;
    if (values.adopt === true) {
      const { formerly } = change;
      return next.with(formerly, adoptedRecord(formerly, withUnread(next.cluster(formerly)!, record), context, out));
    }
    // Accepting nothing must not erase how the last change was made.
    const last = change.changes.length === 0 ? change.deployed.accepted : undefined;
    const accepted = acceptanceOf(change, folder, values, journals) ?? last;
    out.write(`${name}: ${recorded(change)}\n`);
    if (change.changes.some(({ effect }) => effect === 'not compared')) reportAssumed(name, record, out);
    return next.without(change.formerly).with(name, { ...record, ...(accepted && { accepted }) });
  }, lock ?? Lock.EMPTY);
}

/** What the lock gets, and what somebody has to do for it. */
function recorded({ changes }: ChangedCluster): string {
  const sentences = changes.filter(({ effect }) => effect !== 'held back').map(sentenceOf);
  if (sentences.length === 0) return 'nothing has changed';
  const isHeld = runbooksIn(changes).length > 0;
  const next = isHeld ? '\nRun the program again, and apply its output: what was held back is in it.' : '';
  return `recorded ${sentences.join('; ')}${next}`;
}

/** Why a change counts as done. */
function acceptanceOf(
  { name, changes }: ChangedCluster,
  folder: string,
  values: Values,
  journals: string[],
): Acceptance | undefined {
  const byHand = values['by-hand'];
  if (byHand !== undefined) return { byHand };
  const refused = changes.find(({ effect }) => effect === 'refused');
  if (refused !== undefined) {
    throw new CommandFault(`${name} refuses the change: ${sentenceOf(refused)}. Run \`kvorum plan\` for details`);
  }
  const [runbook, another] = runbooksIn(changes);
  if (runbook === undefined) return undefined;
  if (another !== undefined) {
    throw new CommandFault(`${name} needs ${runbook} and ${another}: make these changes one after the other`);
  }
  const plan = readPlan(folder);
  const hash = plan?.runbooks[runbook];
  if (typeof hash !== 'string') {
    throw new CommandFault(`there is no script for ${runbook}: when the change is done, use --by-hand with a reason`);
  }
  const journal = values.journal ?? join(folder, 'runbooks', `${runbook}.journal`);
  if (!existsSync(journal)) {
    throw new CommandFault(
      `${name} needs ${runbook}, and there is no ${journal}: carry it out first, or use --by-hand with a reason if you have typed its steps`,
    );
  }
  const last = readFileSync(journal, 'utf8').trimEnd().split('\n').at(-1) ?? '';
  const done = [hash, ...(plan?.earlier?.[runbook] ?? [])].find((known) => last === `END ${known}`);
  if (done !== undefined) {
    if (values.journal === undefined) journals.push(journal);
    return { plan: done };
  }
  throw new CommandFault(
    last.startsWith('END ')
      ? `${journal} belongs to another plan: run ${join(folder, 'runbooks', runbook)}.sh again`
      : `${journal} is incomplete: run ${join(folder, 'runbooks', runbook)}.sh again to continue`,
  );
}
