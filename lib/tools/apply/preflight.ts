import { accessSync, constants } from 'node:fs';
import { delimiter, join } from 'node:path';

import { masterAddresses, sshTarget } from '../kubeconfig/api-addresses';
import { CommandError } from '../system/errors';
import { kubectlCommand } from '../system/kubectl';
import { sshCommand } from '../system/ssh';
import type { ApplyRun } from './apply-run';
import { formatCommand } from './tasks/command-line';
import { runCommand } from './tasks/run-command';
import type { Task } from './tasks/tasks';

/** One line for each program that the tasks call and that is not installed. */
export function missingPrograms({ cluster }: ApplyRun, tasks: readonly Task[]): readonly string[] {
  const users = new Map<string, string>([[kubectlCommand()[0]!, 'apply']]);
  const [master] = masterAddresses(cluster.wanted, cluster.name);
  if (master !== undefined) users.set(sshCommand(sshTarget(cluster, master), { isBatch: true })[0]!, 'apply');
  for (const { id, needs, commands, check, until } of tasks) {
    const called = [...commands, check, until?.command].flatMap((command) => command?.words[0] ?? []);
    for (const program of [...needs, ...called]) if (!users.has(program)) users.set(program, `the step ${id}`);
  }
  return [...users]
    .filter(([programs]) => !programs.split('|').some(isInstalled))
    .map(([programs, user]) => `${user} needs ${programs.replaceAll('|', ' or ')}: install it, or add it to PATH`);
}

function isInstalled(program: string): boolean {
  const folders = program.includes('/') ? [''] : (process.env.PATH ?? '').split(delimiter);
  return folders.some((folder) => {
    try {
      accessSync(join(folder, program), constants.X_OK);
      return true;
    } catch {
      return false;
    }
  });
}

/** Whether the hosts may not exist, or not run, before a task is done. */
export function providesHosts({ delivers, isManual, hints }: Task): boolean {
  return delivers === 'stack' || (isManual && hints.length > 0);
}

/** Runs the checks of the tasks whose hosts must exist already, and returns a problem for each one that fails. */
export async function failedChecks({ log }: ApplyRun, tasks: readonly Task[]): Promise<readonly string[]> {
  const provider = tasks.findIndex(providesHosts);
  const problems: string[] = [];
  let failedCreator: string | undefined;
  for (const { id, check, creates } of provider < 0 ? tasks : tasks.slice(0, provider + 1)) {
    // The script that creates a cluster has already reported the problems of its hosts.
    if (check === undefined || check.words[0] === failedCreator) continue;
    log.write(`$ ${formatCommand(check)}\n`);
    const outcome = await log.during(`checking the step ${id}`, [], () => runCommand(check, { echo: log, asks: true }));
    if (outcome.status === 0) continue;
    problems.push(`the check of the step ${id} has failed: see the output of \`${formatCommand(check)}\` above`);
    if (creates === true) failedCreator = check.words[0];
  }
  return problems;
}

/** The message of an expected error, as a problem. */
export async function problemOf(work: () => Promise<unknown>): Promise<readonly string[]> {
  try {
    await work();
    return [];
  } catch (e) {
    if (!(e instanceof CommandError)) throw e;
    return [e.message];
  }
}

/** @throws CommandError with all problems, if there are any. */
export function stopOnProblems(problems: readonly string[]): void {
  if (problems.length === 0) return;
  const list = problems.map((problem) => `- ${problem.replaceAll('\n', '\n  ')}`);
  throw new CommandError(['nothing was changed, because:', ...list].join('\n'));
}
