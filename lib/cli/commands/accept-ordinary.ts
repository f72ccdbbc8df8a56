import { join, relative } from 'node:path';

import { describeChange } from '../../changes/change-report';
import { Lock } from '../../changes/lock/lock';
import { takeOrdinaryChanges } from '../../plan/delivered-changes';
import { changeLock, reportAfterwards } from '../../tools/accept/locked-file';
import type { DowngradeConsent } from '../../tools/accept/newer-release';
import { downgradeConsent, rejectNewerLock } from '../../tools/accept/newer-release';
import { rejectSharedEntries } from '../../tools/accept/single-constructs';
import type { SynthesizedCluster } from '../../tools/project/deployed-clusters';
import {
  compareWithLock,
  lockPath,
  outputPath,
  selectClusters,
  synthesizedRecords,
} from '../../tools/project/deployed-clusters';
import { isProgramOfLock, updateOf } from '../../tools/project/library-updates';
import { programOf } from '../../tools/project/output-places';
import { appsOf, parseTimeout } from '../../tools/project/planned-apps';
import { rejectOutdatedStacks } from '../../tools/accept/outdated-stacks';
import { digestOfProgram } from '../../tools/project/program-digest';
import { planProgram } from '../../tools/project/run-program';
import { compareWithLastSynth, describeMismatches } from '../../tools/project/synth-mismatch';
import { CommandError } from '../../tools/system/errors';
import type { TextSink } from '../../tools/system/text-sink';
import type { Args } from '../args/parse';
import { EXIT } from '../exit-codes';

/** A lock, and the clusters whose changes it has to record. */
interface LockedClusters {
  readonly path: string;
  readonly clusters: readonly SynthesizedCluster[];
  /** Whether the synth has compared them with this lock. */
  readonly isOfLock: boolean;
}

/**
 * Records the ordinary changes of a program in its locks, after an apply. Changes that need a runbook, a host update or a
 * person stay pending.
 *
 * It runs the program as `kvorum plan` does, so that a pipeline needs neither secrets nor the output.
 */
export function acceptOrdinary(
  { positionals, values }: Args<'accept'>,
  out: TextSink,
  err: TextSink,
): number | Promise<number> {
  const consent = downgradeConsent(values);
  const program = programOf(values);
  if (program === undefined) {
    const clusters = synthesizedRecords({ output: outputPath(values) }, positionals);
    for (const { name, folder } of clusters) rejectOutdatedStacks(name, folder);
    return acceptIn(
      [{ path: lockPath(values), clusters, isOfLock: true }],
      digestOfProgram(outputPath(values)),
      consent,
      out,
    );
  }
  const options = { folder: '.', seconds: parseTimeout(undefined) };
  return planProgram(program, options, err, (apps) => {
    const planned = appsOf(apps, values.lock);
    // The lock must record what was applied, which is the output of the last synth.
    const mismatches = compareWithLastSynth(planned, positionals).filter(
      ({ differences }) => differences !== undefined,
    );
    if (mismatches.length > 0) throw new CommandError(`nothing was accepted.\n${describeMismatches(mismatches)}`);
    const locked = planned.map(({ places, clusters, isOfLock }) => ({
      path: relative('.', places.lock),
      clusters,
      isOfLock,
    }));
    selectClusters(
      locked.flatMap(({ clusters }) => clusters),
      positionals,
    );
    const isAsked = ({ name }: SynthesizedCluster): boolean => positionals.length === 0 || positionals.includes(name);
    for (const { places, clusters } of planned) {
      for (const { name } of clusters.filter(isAsked)) rejectOutdatedStacks(name, join(places.output, name));
    }
    return acceptIn(
      locked.map((one) => ({ ...one, clusters: one.clusters.filter(isAsked) })),
      digestOfProgram(),
      consent,
      out,
    );
  });
}

/** @param program The digest of the program that produced the clusters. */
function acceptIn(
  locked: readonly LockedClusters[],
  program: string | undefined,
  consent: DowngradeConsent,
  out: TextSink,
): number {
  rejectSharedEntries(
    locked.flatMap(({ path, clusters }) =>
      clusters
        .filter(({ name }) => Lock.read(path)?.cluster(name) !== undefined)
        .map((one) => ({ ...one, lock: path })),
    ),
  );
  const paths = [...new Set(locked.map(({ path }) => path))];
  for (const path of paths) rejectNewerLock(Lock.read(path), path, consent);
  const changed = paths.filter((path) =>
    reportAfterwards(out, (held) =>
      changeLock(path, (before) => {
        if (before === undefined) throw new CommandError(`there is no ${path}: run \`kvorum accept --adopt\` first`);
        return locked
          .filter((one) => one.path === path)
          .reduce((lock, one) => withOrdinary(lock, before, one, program, held), before);
      }),
    ),
  );
  out.write(changed.length === 0 ? 'There is nothing to commit.\n' : `Commit ${changed.join(' and ')}.\n`);
  return EXIT.ok;
}

/** @param before The lock with which the synth has compared its clusters. */
function withOrdinary(
  lock: Lock,
  before: Lock,
  { path, clusters, isOfLock }: LockedClusters,
  program: string | undefined,
  out: TextSink,
): Lock {
  return clusters.reduce((next, cluster) => {
    const { name } = cluster;
    const compared = compareWithLock(before, cluster, isOfLock);
    if (compared === undefined) {
      out.write(`${name}: not in the lock yet\n`);
      return next;
    }
    const { deployed, wanted } = compared;
    const isUpdate = updateOf(deployed, wanted) !== undefined && isProgramOfLock(compared, path, program);
    const { record, taken, left } = takeOrdinaryChanges(deployed, { ...wanted, program }, isUpdate);
    if (taken.length > 0) out.write(`${name}: accepted ${taken.map(describeChange).join('; ')}\n`);
    if (left.length > 0) out.write(`${name}: left ${left.map(describeChange).join('; ')}\n`);
    return taken.length === 0 ? next : next._revised(name, { keys: deployed.keys, ...record }, compared.formerly);
  }, lock);
}
