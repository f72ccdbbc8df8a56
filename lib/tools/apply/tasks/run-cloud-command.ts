import type { CloudCommands } from '../../../topology/cluster-step';
import { CommandError } from '../../system/errors';
import type { ApplyRun } from '../apply-run';
import { cloudCommand } from './cloud-commands';
import type { CommandLine } from './command-line';
import { formatCommand } from './command-line';
import { lastLines, runCommand } from './run-command';

/**
 * Runs a command for the cluster's resources in a cloud, and logs its output.
 *
 * @throws CommandError if it fails.
 */
export function runCloudCommand(run: ApplyRun, name: keyof CloudCommands, ...args: readonly string[]): Promise<void> {
  return runInCloud(run, { words: [...cloudCommand(run.cluster, name).words, ...args] });
}

/** Like `runCloudCommand`, for any command of the infrastructure's script. */
export async function runInCloud({ log, locks, options }: ApplyRun, command: CommandLine): Promise<void> {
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
