import { statSync } from 'node:fs';
import { join } from 'node:path';

import type { ClusterRecord } from '../../changes/lock/cluster-record';
import { readLock } from '../../changes/lock/lock';
import { isOfConstructs } from '../../changes/lock/record-parts';
import { contradicts, describeOwner, ownerOf, readOwner } from '../../changes/owner';
import { lockFiles } from '../../core/project-folders';
import { formatAge } from '../system/age';
import { CommandError } from '../system/errors';
import type { SynthesizedCluster } from './deployed-clusters';
import type { LockedCluster } from './other-cluster';
import { describeCopiedLock } from './other-cluster';

/** The output that a command uses for a cluster. */
export interface UsableOutput extends SynthesizedCluster {
  /** Why the operator may mean another cluster. */
  readonly doubt?: string | undefined;
  /** The identity in its lock, if that is known. */
  readonly identity?: string | undefined;
  /** The path of its lock, if that is known. */
  readonly lockPath?: string;
}

/**
 * Compares an output with the lock entry of its program, or else with the program.
 *
 * @throws CommandError if it is another cluster's.
 */
export function checkOutput(output: SynthesizedCluster, meant: LockedCluster): UsableOutput {
  const { lockPath, deployed, wanted } = meant;
  const [actual, expected] = [readOwner(output.folder), ownerOf(deployed ?? wanted)];
  if (!contradicts(actual, expected))
    return { ...output, lockPath, identity: expected.identity, doubt: describeCopiedLock(meant) };
  throw new CommandError(
    `${output.folder} was written for another cluster: it has ${describeOwner(actual)}, but ` +
      `${deployed === undefined ? 'the program' : lockPath} has ${describeOwner(expected)}. ` +
      'Run the program with its secrets, or choose an output folder with --output',
  );
}

/**
 * Compares an output with the locks in the working folder, if the program cannot tell which one it uses.
 *
 * @throws CommandError if all that have its name are of other clusters.
 */
export function checkWithoutProgram(output: SynthesizedCluster): UsableOutput {
  const owner = readOwner(output.folder);
  const entries = lockFiles().flatMap((lockPath) => {
    const deployed = readEntry(lockPath, output);
    return deployed === undefined ? [] : { ...output, lockPath, deployed };
  });
  const others = entries.filter(({ deployed }) => contradicts(owner, ownerOf(deployed)));
  const [other] = others;
  const entry = entries.find((one) => !others.includes(one)) ?? other;
  if (entry === undefined) return output;
  const checked = checkOutput(output, entry);
  if (other === undefined) return checked;
  const doubt = `the output is for ${entry.lockPath}, but ${other.lockPath} has another ${output.name}, with ${describeOwner(ownerOf(other.deployed))}`;
  return { ...checked, doubt };
}

/** Says that a lock in the working folder has only clusters without output, which the operator may mean instead. */
export function describeOtherLock(outputs: readonly SynthesizedCluster[]): string | undefined {
  for (const file of lockFiles()) {
    const lock = readLock(file);
    const names = lock?.clusters.filter((name) => !isOfConstructs(lock.cluster(name)!)) ?? [];
    if (names.length === 0 || outputs.some((output) => readEntry(file, output) !== undefined)) continue;
    return `the output is for ${outputs.map(({ name }) => name).join(', ')}, but ${file} has ${names.join(', ')}. Name the cluster that you mean`;
  }
  return undefined;
}

/** The line that tells the operator where the scripts of an earlier synth lead. */
export function describeLastOutput({ name, folder }: SynthesizedCluster): string {
  const age = formatAge(Date.now() - statSync(join(folder, 'shape.json')).mtimeMs);
  return `Using the last output of ${name}, written ${age} for ${describeOwner(readOwner(folder))}.\n`;
}

/** A cluster's record in a lock. Undefined if there is none, or the lock cannot be read. */
export function readEntry(file: string, { name, wanted }: SynthesizedCluster): ClusterRecord | undefined {
  return readLock(file)?._moved(name, wanted.moved ?? {}).record;
}
