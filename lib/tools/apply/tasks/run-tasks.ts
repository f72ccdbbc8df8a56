import type { StartupError } from '../../../changes/compare/platform-rules';
import { PLATFORMS } from '../../../plan/compare-clusters';
import { CommandError } from '../../system/errors';
import type { ApplyRun } from '../apply-run';
import { recordHostUpdate, recordMissedUpdates } from '../record/record-changes';
import { elapsedSince } from '../run-log';
import type { CommandLine } from './command-line';
import { formatCommand } from './command-line';
import { objectsIn } from './manifest-objects';
import type { Outcome } from './run-command';
import { lastLines, pause, runCommand } from './run-command';
import type { Task } from './tasks';
import { deliversObjects } from './tasks';

const ADD_ONS = PLATFORMS.flatMap(({ addOns }) => addOns ?? []);
const MISSING_DEPENDENCIES = ADD_ONS.map(({ missingDependency }) => missingDependency);

const STARTING: readonly StartupError[] = [
  ...MISSING_DEPENDENCIES,
  { error: /failed calling webhook|conversion webhook for .* failed/, seconds: 300, title: 'a webhook answers' },
  // `kubectl wait` fails on a CRD that has no conditions yet.
  { error: /no matches for kind|\.status\.conditions accessor error/, seconds: 60, title: 'the cluster serves a kind' },
];

/** How often a wait may report a new reason. Errors of kubectl differ in their time stamps. */
const NEWS_MS = 30_000;

/** Lists tasks with their commands. */
export function formatTasks(tasks: readonly Task[]): string {
  const lines = tasks.flatMap(({ title, hosts, isManual, commands, hints, until }, i) => [
    `  ${i + 1}. ${title}${isManual && hosts.length > 0 ? ` (${hosts.join(', ')})` : ''}`,
    ...[...commands.map(formatCommand), ...hints].map((line) => `       ${line}`),
    ...(until === undefined ? [] : [`       wait until ${until.title}`]),
  ]);
  return lines.map((line) => `${line}\n`).join('');
}

/** Callbacks of `runTasks`. */
export interface TaskHooks {
  /** Runs before a task, and may throw to prevent it. */
  readonly before?: (task: Task, remaining: readonly Task[]) => Promise<void> | void;
  /** The commands of a task, if they depend on the results of earlier tasks. */
  readonly commandsOf?: (task: Task) => Promise<readonly CommandLine[]>;
  readonly after?: (task: Task, remaining: readonly Task[]) => Promise<void> | void;
}

/**
 * Runs tasks in order.
 *
 * @throws CommandError at the first one that fails.
 */
export async function runTasks(run: ApplyRun, tasks: readonly Task[], hooks: TaskHooks = {}): Promise<void> {
  const { log, journal } = run;
  for (const [i, task] of tasks.entries()) {
    const start = Date.now();
    run.checkOutput(task.id);
    await run.holdMasters();
    await hooks.before?.(task, tasks.slice(i + 1));
    const label = run.steps.begin(task);
    run.hasStarted = true;
    journal.set('todo', task.id);
    await recordHostUpdate(run, task, 'todo');
    if (task.isManual) instruct(run, task);
    await log.during(label, task.hosts, async () => {
      await runCommands(run, task, (await hooks.commandsOf?.(task)) ?? task.commands);
    });
    await log.during(`${label}: waiting until ${task.until?.title}`, [], () => waitUntilDone(run, task));
    await recordMissedUpdates(run, run.skippedHosts.withUnplannedWork(task));
    await hooks.after?.(task, tasks.slice(i + 1));
    await recordHostUpdate(run, task, 'done');
    journal.set('done', task.id);
    log.write(`${label}: done in ${elapsedSince(start)}\n`);
  }
}

async function runCommands(run: ApplyRun, task: Task, commands: readonly CommandLine[]): Promise<void> {
  const { log, locks, cluster } = run;
  const isNew = cluster.deployed === undefined;
  const safeToShow = MISSING_DEPENDENCIES.map(({ error }) => error);
  const queue = commands.map((command) => ({ command, attempts: 0, deadlines: new Map<RegExp, number>() }));
  for (let next = queue.shift(); next !== undefined; next = queue.shift()) {
    const { command, deadlines } = next;
    if (command.usesApi === true) await run.api.connect(isNew);
    log.write(`$ ${formatCommand(command)}\n`);
    const start = Date.now();
    const outcome = await runCommand(command, { echo: log, asks: true, keepsOpen: locks.connections, safeToShow });
    if (outcome.status === 0) continue;
    const cause = deliversObjects(task) ? STARTING.find(({ error }) => error.test(outcome.output)) : undefined;
    // A new cluster gets its own custom resources and webhooks long after its API answers.
    const seconds = isNew ? run.waitLimit() : run.waitLimit(cause?.seconds);
    // One wait may follow another: an add-on serves its kinds only after its own dependencies have started.
    const deadline = (cause && deadlines.get(cause.error)) ?? start + seconds * 1000;
    if (cause === undefined || Date.now() > deadline) {
      const how = outcome.status === null ? 'did not finish' : `exited with ${outcome.status}`;
      throw stepError(run, task, `\`${formatCommand(command)}\` ${how}`, outcome);
    }
    deadlines.set(cause.error, deadline);
    log.write(`Trying again until ${cause.title}, for at most ${seconds} s\n`);
    if (mayNeedLaterFile(task, outcome)) queue.push(next);
    else queue.unshift(next);
    await pause(next.attempts++);
  }
}

/** Objects with secrets have a file of their own, so no order of the files is right for all add-ons. */
function mayNeedLaterFile({ manifests }: Task, { output }: Outcome): boolean {
  return ADD_ONS.some(
    ({ kind, missingDependency }) =>
      (missingDependency.error.test(output) || output.includes('no matches for kind')) &&
      manifests.some((file) => objectsIn(file).some((object) => object.kind === kind)),
  );
}

/** Says what a person has to do. If no command can tell when that is done, the person has to say so. */
function instruct(run: ApplyRun, task: Task): void {
  const { id, hosts, hints, until } = task;
  const lines = [...(hosts.length === 0 ? [] : [`hosts: ${hosts.join(', ')}`]), ...hints];
  run.log.write(lines.map((line) => `  ${line}\n`).join(''));
  if (until?.command !== undefined || run.options.done.includes(id)) return;
  if (run.agrees(until === undefined ? 'Have you done this?' : `Is it true that ${until.title}?`)) return;
  throw new CommandError(
    `the step ${id} needs a person: ${task.title}.\nWhen it is done, run the same command with --done ${id}`,
  );
}

async function waitUntilDone(run: ApplyRun, task: Task): Promise<void> {
  const { title, command } = task.until ?? {};
  if (command === undefined) return;
  const deadline = Date.now() + run.waitLimit() * 1000;
  const skipped = run.skippedHosts.names.join(', ');
  run.log.write(`Waiting until ${title}${skipped === '' ? '' : ` (without ${skipped})`}\n`);
  let shown = { reason: '', time: -Infinity };
  for (let attempt = 0; ; attempt++) {
    const outcome = await tryCondition(run, command);
    if (outcome.status === 0) return;
    const reason = `Not yet:\n${lastLines(outcome, 3)}\n`;
    if (reason !== shown.reason && Date.now() - shown.time > NEWS_MS) {
      run.log.write(reason);
      shown = { reason, time: Date.now() };
    }
    if (Date.now() > deadline) {
      throw stepError(
        run,
        task,
        `it timed out: after ${run.waitLimit()} s (--wait) it is still not true that ${title}`,
        outcome,
      );
    }
    await pause(attempt);
  }
}

/** While hosts are booting, there is no kubeconfig to fetch yet. */
async function tryCondition(run: ApplyRun, command: CommandLine): Promise<Pick<Outcome, 'status' | 'output'>> {
  try {
    if (command.usesApi === true) await run.api.connect(run.cluster.deployed === undefined);
  } catch (e) {
    if (!(e instanceof CommandError)) throw e;
    return { status: null, output: e.message };
  }
  return runCommand(run.skippedHosts.narrowCondition(command));
}

function stepError(
  { log, options }: ApplyRun,
  { id, title }: Task,
  what: string,
  outcome: Pick<Outcome, 'output'>,
): CommandError {
  const lines = [
    `the step ${id} (${title}) has failed: ${what}`,
    `No later step was run. The log is ${log.file}.`,
    lastLines(outcome),
    `Fix the cause, and run the same command again to continue:\n  ${options.invocation.command}`,
  ];
  return new CommandError(lines.filter((line) => line !== '').join('\n'));
}
