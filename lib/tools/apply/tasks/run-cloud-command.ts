import type { CloudCommands } from '../../../topology/cluster-step';
import { CommandError } from '../../system/errors';
import type { ApplyRun } from '../apply-run';
import { cloudCommand } from './cloud-commands';
import { formatCommand } from './command-line';
import { lastLines, runCommand } from './run-command';

/**
 * Runs a command for the cluster's resources in a cloud, and logs its output.
 *
 * @throws CommandError if it fails.
 */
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
