import type { CloudCommands } from '../../../topology/cluster-step';
import { CommandError } from '../../system/errors';
import type { ApplyRun } from '../apply-run';
import type { ClusterOutput } from '../cluster-output';
import type { CommandLine } from './command-line';
import { formatCommand } from './command-line';
import { lastLines, runCommand } from './run-command';

/** The journal entry of a run that has changed security rules ahead of their stack. */
export const OPEN_ACCESS = 'open-access';

/** Whether kvorum manages the cluster's resources in a cloud. */
export function isInCloud({ steps }: ClusterOutput): boolean {
  return steps.some(({ cloud }) => cloud !== undefined);
}

/** A command for the resources of a cluster that is in a cloud. */
export function cloudCommand(cluster: ClusterOutput, name: keyof CloudCommands): CommandLine {
  const words = cluster.steps.find(({ cloud }) => cloud !== undefined)!.cloud![name];
  return { words: words.map((word) => (typeof word === 'string' ? word : cluster.pathOf(word.file))) };
}

/** @throws CommandError if it fails. */
export async function runCloudCommand(
  { cluster, log, locks, options }: ApplyRun,
  name: keyof CloudCommands,
  ...args: readonly string[]
): Promise<void> {
  const command = { words: [...cloudCommand(cluster, name).words, ...args] };
  log.write(`$ ${formatCommand(command)}\n`);
  const outcome = await log.during('waiting for the cloud', [], () =>
    runCommand(command, { echo: log, keepsOpen: locks.connections }),
  );
  if (outcome.status === 0) return;
  throw new CommandError(
    `\`${formatCommand(command)}\` has failed:\n${lastLines(outcome)}\n` +
      `Fix the cause, and run the same command again:\n  ${options.invocation.command}`,
  );
}
