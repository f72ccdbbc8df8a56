import { join } from 'node:path';

import type { ClusterRecord } from '../../changes/lock/cluster-record';
import type { Owner } from '../../changes/owner';
import { contradicts, describeOwner, ownerOf, readOwner } from '../../changes/owner';
import { quoteBashWord } from '../../core/output/bash-word';
import { cloudPrefix } from '../kubeconfig/api-addresses';
import { CommandError } from '../system/errors';
import { confirmByTyping } from '../system/question';
import type { TextSink } from '../system/text-sink';

/** A cluster in the program and in its lock. */
export interface LockedCluster {
  readonly name: string;
  readonly lockPath: string;
  readonly deployed: ClusterRecord | undefined;
  readonly wanted: ClusterRecord;
}

/** Why the lock may have been copied from another project. Undefined if nothing suggests that. */
export function describeCopiedLock({ name, lockPath, deployed, wanted }: LockedCluster): string | undefined {
  const difference = deployed && describeOtherMasters(lockPath, deployed, wanted);
  if (difference === undefined) return undefined;
  return (
    `${difference}. The lock may belong to another project. ` +
    `If it is a copy, run: npx kvorum accept --forget ${quoteBashWord(name)}`
  );
}

/** Says that the record in a file has none of the program's masters. Undefined if it may have one. */
export function describeOtherMasters(file: string, recorded: ClusterRecord, wanted: ClusterRecord): string | undefined {
  const [ofFile, ofProgram] = [mastersOf(recorded), mastersOf(wanted)];
  if (!contradicts(ofFile, ofProgram)) return undefined;
  return `${file} has ${describeOwner(ofFile)}, but the program has ${describeOwner(ofProgram)}`;
}

/** The machines that dhctl creates have names, but no planned addresses. */
export function mastersOf(record: ClusterRecord): Owner {
  const prefix = cloudPrefix(record);
  return { identity: undefined, masters: prefix === undefined ? ownerOf(record).masters : [`${prefix}-master-N`] };
}

/**
 * Asks whether to work on a cluster that the operator may not mean. The answer is an address, because both clusters may
 * have one name. No option replaces it.
 *
 * @throws CommandError unless the operator agrees.
 */
export function confirmCluster(doubt: string, owner: Owner, out: TextSink): void {
  out.write(`warning: ${doubt}\nThis command would work on the cluster with ${describeOwner(owner)}.\n`);
  if (confirmByTyping(owner.masters[0] ?? owner.identity ?? 'yes', out)) return;
  throw new CommandError(`nothing was changed: ${doubt}`);
}

/**
 * Checks a script before it starts. Clusters of one name may take turns in an output folder.
 *
 * @param runbook Its name, if it may be a runbook.
 * @throws CommandError if it was written for another cluster.
 */
export function rejectOtherOwner(folder: string, expected: Owner, runbook?: string): void {
  const [ofFolder, ofScript] = [readOwner(folder), readOwner(folder, runbook)];
  if (contradicts(ofFolder, expected)) {
    throw new CommandError(
      `another synth has filled ${folder} with the files for ${describeOwner(ofFolder)}. ` +
        'Give each cluster its own output folders, and run the same command again',
    );
  }
  if (contradicts(ofScript, expected)) {
    throw new CommandError(
      `${runbook} was started for ${describeOwner(ofScript)}, and keeps that script, but this cluster has ${describeOwner(expected)}. ` +
        `Finish that run with its own program and lock, or abandon it by removing ${join(folder, 'runbooks', `${runbook}.journal`)}`,
    );
  }
}
