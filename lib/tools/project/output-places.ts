import { relative } from 'node:path';

import { CommandError, UsageError } from '../system/errors';
import type { TextSink } from '../system/text-sink';
import type { ClusterFiles, SynthesizedCluster } from './deployed-clusters';
import {
  clustersBelow,
  constructsBelow,
  lockPath,
  outputPath,
  recordsBelow,
  synthesizedRecords,
} from './deployed-clusters';
import type { ProgramPlaces } from './planned-apps';
import type { Program } from './program';
import { readProgram } from './program';
import type { AppPlan } from './run-program';
import { planProgram } from './run-program';

/** An output folder and its lock, with the clusters that a command is to use there. */
export interface ClusterPlaces extends ProgramPlaces {
  /** Empty for all clusters in the folder. */
  readonly names: readonly string[];
  /** The program's single constructs, if it was run. Their synth may have stopped, so the output folder can be older. */
  readonly constructs?: readonly SynthesizedCluster[];
  /** The names of the program's clusters, if it was run. A command for one of them writes no output for the others. */
  readonly planned?: readonly string[];
}

/** The program that tells where the clusters are. Undefined if `--output` does, or there is no `cdk8s.yaml`. */
export function programOf({ output, app }: ClusterFiles): Program | undefined {
  if (output !== undefined && app !== undefined) throw new UsageError('--app and --output exclude each other');
  return output === undefined ? readProgram('.', app) : undefined;
}

/** These commands can do without the program, so they wait less for it than `kvorum plan`. */
export const PROGRAM_SECONDS = 120;
const SILENT: TextSink = { write: () => undefined };

/**
 * Finds the output of the last synth and the locks, by running the program as `kvorum plan` does. If there is no program,
 * or it cannot run, they are where the options say, or in their default places.
 *
 * @param names The requested clusters. Empty for all.
 */
export function withClusterPlaces(
  files: ClusterFiles,
  names: readonly string[],
  err: TextSink,
  action: (places: readonly ClusterPlaces[]) => number | Promise<number>,
): number | Promise<number> {
  const given = { output: outputPath(files), lock: lockPath(files), names };
  const withoutProgram = (e: unknown): readonly ClusterPlaces[] => {
    if (!(e instanceof CommandError)) throw e;
    err.write(`The program cannot run here (\`kvorum plan\` shows why), so its output is read from ${given.output}.\n`);
    return [given];
  };
  let program: Program | undefined;
  try {
    program = (process.env.KVORUM_OUTDIR ?? '') === '' ? programOf(files) : undefined;
  } catch (e) {
    return action(withoutProgram(e));
  }
  if (program === undefined) return action([given]);
  return planProgram(program, { folder: '.', seconds: PROGRAM_SECONDS, progress: err }, SILENT, (apps) =>
    placesOf(apps, given, files.lock),
  )
    .catch(withoutProgram)
    .then(action);
}

/** The requested clusters, as the last synth wrote them. */
export function clustersAt(places: readonly ClusterPlaces[]): readonly SynthesizedCluster[] {
  return places.flatMap((one) => synthesizedRecords(one, one.names));
}

/** @param lock A lock to use instead. If it belongs to some of the apps, the others are omitted. */
function placesOf(apps: readonly AppPlan[], given: ClusterPlaces, lock: string | undefined): readonly ClusterPlaces[] {
  const all = apps
    .map((app) => ({
      output: app.output,
      lock: app.lock === null ? given.lock : relative('.', app.lock),
      names: recordsBelow(app.folder).map(({ name }) => name),
      constructs: constructsBelow(app.folder),
      planned: clustersBelow(app.folder).map(({ name }) => name),
    }))
    .filter(({ names }) => names.length > 0);
  const ofLock = all.filter((one) => lock === undefined || one.lock === relative('.', lock));
  const places = (ofLock.length > 0 ? ofLock : all).map((one) => ({ ...one, lock: lock ?? one.lock }));
  const [first = given] = places;
  // A program may be run once for each cluster, so its output can have more clusters than this run.
  if (places.every((one) => one.output === first.output && one.lock === first.lock)) {
    return [{ ...first, names: given.names, planned: places.flatMap(({ planned }) => planned) }];
  }
  if (given.names.length === 0) return places;
  const unknown = given.names.filter((name) => !places.some(({ names }) => names.includes(name)));
  return [
    ...places.map((one) => ({ ...one, names: one.names.filter((name) => given.names.includes(name)) })),
    { ...given, names: unknown },
  ].filter(({ names }) => names.length > 0);
}
