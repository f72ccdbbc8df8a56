import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';

import type { ChangedCluster } from '../../changes/change-report';
import { CHANGES } from '../../changes/codes';
import type { ClusterRecord } from '../../changes/lock/cluster-record';
import { Lock } from '../../changes/lock/lock';
import { isOfConstructs } from '../../changes/lock/record-parts';
import { toChange } from '../../changes/target';
import type { WrittenPlan } from '../../changes/written-plan';
import { PLAN_VERSION, planOf } from '../../changes/written-plan';
import { KvorumError } from '../../core/errors/error';
import { findClosest } from '../../core/errors/format';
import { digestOfCluster } from '../../changes/lock/revision';
import { LIBRARY_VERSION } from '../../core/version';
import { compareClusters } from '../../plan/compare-clusters';
import { CommandError } from '../system/errors';

/** The options that tell the commands where to find the clusters. */
export interface ClusterFiles {
  /** The command that runs the program. */
  readonly app?: string;
  /** The lock. */
  readonly lock?: string;
  /** The folder that a synth has written. */
  readonly output?: string;
}

/** A cluster that a synth has written. */
export interface SynthesizedCluster {
  /** Its name: the path of its construct. */
  readonly name: string;
  /** Its folder. */
  readonly folder: string;
  /** The cluster as the program describes it. */
  readonly wanted: ClusterRecord;
}

export function lockPath({ lock = 'kvorum.lock.json' }: ClusterFiles): string {
  return lock;
}

/**
 * The clusters that the last synth wrote, by name.
 *
 * @param names The requested clusters. Empty for all.
 * @throws CommandError if there are none, or a requested one is missing.
 */
export function synthesizedClusters(files: ClusterFiles, names: readonly string[]): readonly SynthesizedCluster[] {
  const output = outputPath(files);
  const found = clustersBelow(output);
  if (found.length === 0) {
    rejectOnlyConstructs([output]);
    throw new MissingOutput(
      `${output} holds no clusters: run the program first, or name its output folder with --output`,
    );
  }
  return selectClusters(found, names);
}

/**
 * Like `synthesizedClusters`, but with the records of single constructs.
 *
 * @param constructs Those of the program, to use instead of the last synth's.
 */
export function synthesizedRecords(
  files: ClusterFiles & { readonly constructs?: readonly SynthesizedCluster[] },
  names: readonly string[],
): readonly SynthesizedCluster[] {
  const output = outputPath(files);
  const { constructs = constructsBelow(output) } = files;
  if (constructs.length === 0) return synthesizedClusters(files, names);
  return selectClusters([...clustersBelow(output), ...constructs], names);
}

/** @throws CommandError if these folders have records of single constructs, but no cluster. */
export function rejectOnlyConstructs(folders: readonly string[]): void {
  const records = folders.flatMap((folder) => recordsBelow(folder));
  if (records.length > 0 && records.every(({ wanted }) => isOfConstructs(wanted))) throw new NoCluster();
}

/** A command that needs a whole cluster was started for single constructs. */
export class NoCluster extends CommandError {
  public constructor() {
    super(
      'this command needs a MultiMasterCluster, but the program has only single constructs. ' +
        'They have `kvorum plan`, `accept` and `diff`; apply their manifests with kubectl or GitOps',
    );
  }
}

/** No synth has written the cluster that a command needs. */
export class MissingOutput extends CommandError {}

/** The folder that a synth has written. */
export function outputPath({ output }: ClusterFiles): string {
  const { KVORUM_OUTDIR: setting = '' } = process.env;
  return output ?? (setting === '' ? 'kvorum.out' : setting);
}

/** The clusters whose records are in a folder, or below it. */
export function clustersBelow(output: string): readonly SynthesizedCluster[] {
  return recordsBelow(output).filter(({ wanted }) => !isOfConstructs(wanted));
}

/** The records of single constructs in a folder. */
export function constructsBelow(output: string): readonly SynthesizedCluster[] {
  return recordsBelow(output).filter(({ wanted }) => isOfConstructs(wanted));
}

/** All records in a folder, or below it: those of clusters and those of single constructs. */
export function recordsBelow(output: string): readonly SynthesizedCluster[] {
  return findClusterFolders(output, 0).flatMap((folder): readonly SynthesizedCluster[] => {
    const path = join(folder, 'shape.json');
    const lock = readDeployedRecord(path);
    return lock.clusters.map((name) => ({ name, folder, wanted: lock.cluster(name)! }));
  });
}

/**
 * Selects the requested clusters.
 *
 * @param names Their names. Empty for all.
 * @throws CommandError for an unknown name.
 */
export function selectClusters<T extends { readonly name: string }>(
  found: readonly T[],
  names: readonly string[],
): readonly T[] {
  const known = found.map(({ name }) => name);
  const unknown = names.find((name) => !known.includes(name));
  if (unknown !== undefined) {
    const guess = findClosest(unknown, known) ?? known.join(', ');
    throw new MissingOutput(`the program has no cluster ${JSON.stringify(unknown)}; it has ${guess}`);
  }
  return found.filter(({ name }) => names.length === 0 || names.includes(name));
}

/** `shape.json` has the lock format, but it is not committed, so a new synth fixes any problem in it. */
function readDeployedRecord(path: string): Lock {
  try {
    return Lock.parse(readFileSync(path, 'utf8'), path);
  } catch (e) {
    if (!KvorumError.isKvorumError(e)) throw e;
    if (e.code === CHANGES.newerLock.code) throw new CommandError(`${path} ${BY_NEWER}`);
    throw new CommandError(`${path} cannot be read: run the program again\n${e.message}`);
  }
}

/** Clusters can be nested in other constructs, and their folders are then nested too. */
const DEEPEST = 10;

function findClusterFolders(folder: string, depth: number): readonly string[] {
  if (depth > DEEPEST || !existsSync(folder)) return [];
  const entries = readdirSync(folder, { withFileTypes: true }).sort((a, b) => (a.name < b.name ? -1 : 1));
  if (entries.some((entry) => entry.name === 'shape.json' && entry.isFile())) return [folder];
  return entries
    .filter((entry) => entry.isDirectory())
    .flatMap(({ name }) => findClusterFolders(join(folder, name), depth + 1));
}

/** A cluster together with its record in the lock. */
export interface ComparedCluster extends ChangedCluster {
  /** Its name in the lock. */
  readonly formerly: string;
  /** The cluster as the program describes it. */
  readonly wanted: ClusterRecord;
  /** The plan that the synth has written; undefined when it ran without a lock. */
  readonly plan: WrittenPlan | undefined;
}

/**
 * Compares a cluster with the lock.
 *
 * @param isOfLock Whether the synth also compared it with this lock.
 * @returns Undefined if the cluster is not in the lock.
 * @throws CommandError if the lock has changed since the synth, as it does in a migration.
 */
export function compareWithLock(
  lock: Lock,
  { name, folder, wanted }: SynthesizedCluster,
  isOfLock = true,
): ComparedCluster | undefined {
  const { name: formerly, record: deployed } = lock._moved(name, wanted.moved ?? {});
  if (deployed === undefined) return undefined;
  const plan = isOfLock ? readPlan(folder) : undefined;
  const isStale =
    plan !== undefined && (plan.deployed !== digestOfCluster(deployed) || plan.wanted !== digestOfCluster(wanted));
  // The lock already matches the output, as on a second accept, so there is nothing to record.
  if (isStale && digestOfCluster(deployed) === digestOfCluster(wanted)) {
    return { name, formerly, deployed, wanted, plan: undefined, changes: [] };
  }
  if (isStale) {
    const why =
      wanted.library === LIBRARY_VERSION
        ? `the lock has changed since ${name} was synthesized`
        : `the output of ${name} is from kvorum ${wanted.library}`;
    throw new CommandError(`${why}: run the program again`);
  }
  const changes = plan?.changes ?? compareClusters(deployed, wanted).map(toChange);
  return { name, formerly, deployed, wanted, plan, changes };
}

const BY_NEWER = 'was written by a newer version of the library: use its `kvorum`, or run the program again';

/** The plan that the synth has written for a cluster; undefined when it ran without a lock. */
export function readPlan(folder: string): WrittenPlan | undefined {
  const path = join(folder, 'plan.json');
  if (!existsSync(path)) return undefined;
  const plan = planOf(readFileSync(path, 'utf8'));
  if (plan === undefined) throw new CommandError(`${path} cannot be read: run the program again`);
  if ((plan.version ?? 1) > PLAN_VERSION) throw new CommandError(`${path} ${BY_NEWER}`);
  return plan;
}
