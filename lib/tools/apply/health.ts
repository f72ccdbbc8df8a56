import type { ChangeEffect } from '../../changes/change';
import { hostOfTarget } from '../../changes/compare/platform-rules';
import type { Row } from '../../changes/target';
import { PLATFORMS } from '../../plan/compare-clusters';
import type { ApplyRun } from './apply-run';
import type { ClusterOutput } from './cluster-output';
import type { StatusFinding } from './status-findings';
import { formatFinding, parseFindings } from './status-findings';
import { formatCommand } from './tasks/command-line';
import type { Outcome } from './tasks/run-command';
import { pause, runCommand } from './tasks/run-command';
import type { Task } from './tasks/tasks';
import { runbookTask } from './tasks/tasks';

const HARMLESS: readonly ChangeEffect[] = ['in place', 'new machines only', 'not compared'];
/** How long components may take to come back after a change, without `--wait`. */
const SETTLE_SECONDS = 120;
/** The exit code of `status.sh` if everything could be checked, and there are problems. */
const PROBLEMS_FOUND = 4;

/** The task that checks the cluster. Undefined if it has no runbooks. */
function statusTask(cluster: ClusterOutput): Task | undefined {
  return runbookTask(cluster, 'status', 'Check the cluster');
}

/** The steps as the operator is shown them: the tasks, and the final check. */
export function withStatusTask(cluster: ClusterOutput, tasks: readonly Task[]): readonly Task[] {
  const status = statusTask(cluster);
  return status === undefined ? tasks : [...tasks, status];
}

/** Whether a row can cost an unhealthy cluster more. Joining a new worker cannot. */
export function isRisky({ effect, delivery }: Pick<Row, 'effect' | 'delivery'>): boolean {
  return !HARMLESS.includes(effect) && !(effect === 'adds or removes nodes' && delivery === 'host update');
}

/** The findings of `status.sh` as a problem, unless the cluster is healthy or the plan repairs it. */
export async function healthProblems(run: ApplyRun): Promise<readonly string[]> {
  const outcome = await askStatus(run, '--json');
  if (outcome === undefined || outcome.status === 0) return [];
  const findings = parseFindings(outcome.stdout);
  if (hasOnlyBackupProblems(outcome)) {
    run.log.write(
      findings
        .filter(isBackupProblem)
        .map(({ message }) => `warning: ${message}\n`)
        .join(''),
    );
    return [];
  }
  // The first finding may be the reason of the others. A runbook checks for itself what else it needs.
  const first = findings.find((finding) => !isBackupProblem(finding));
  if (first !== undefined && run.cluster.rows.some((row) => repairs(row, first))) {
    run.log.write(`The cluster is not healthy, and this change repairs it:\n  ${formatFinding(first)}\n`);
    return [];
  }
  const advice = findings.length > 0 ? findings.map(formatFinding).join('\n') : outcome.output.trim();
  return [
    `the change is risky, and the cluster is not healthy. In ${run.cluster.folder}/runbooks, status.sh says:\n${advice}`,
  ];
}

function repairs({ runbook, target, effect }: Row, { repair, hosts }: StatusFinding): boolean {
  if (runbook === undefined || effect !== 'needs a runbook') return false;
  const host = hostOfTarget(target, PLATFORMS);
  return repair?.runbooks.includes(runbook) === true || (hosts.length === 1 && hosts[0] === host);
}

/** A failing backup does not make the cluster fragile, and only its next run clears the finding. */
function isBackupProblem({ id }: StatusFinding): boolean {
  return id === 'scheduled-backup-failed' || id === 'scheduled-backup-missed';
}

function hasOnlyBackupProblems(outcome: Outcome | undefined): boolean {
  if (outcome?.status !== PROBLEMS_FOUND) return false;
  const problems = parseFindings(outcome.stdout).filter(({ severity }) => severity !== 'note');
  return problems.length > 0 && problems.every(isBackupProblem);
}

/**
 * Prints the verdict of `status.sh`. After a change, the cluster gets some time to settle.
 *
 * @returns The script's exit code. 0 if the cluster has no runbooks, or if only its scheduled backups have problems.
 */
export async function reportStatus(run: ApplyRun): Promise<number | null> {
  const task = statusTask(run.cluster);
  if (task === undefined) return 0;
  run.steps.begin(task);
  const seconds = run.hasStarted ? run.waitLimit(SETTLE_SECONDS) : 0;
  const deadline = Date.now() + seconds * 1000;
  for (let attempt = 0; ; attempt++) {
    const outcome = (await askStatus(run))!;
    const isHealthy =
      outcome.status === 0 ||
      (outcome.status === PROBLEMS_FOUND && hasOnlyBackupProblems(await askStatus(run, '--json')));
    if (isHealthy || Date.now() >= deadline) {
      run.log.write(`$ ${formatCommand(task.commands[0]!)}\n${outcome.output}`);
      return isHealthy ? 0 : outcome.status;
    }
    if (attempt === 0) run.log.write(`Waiting until the cluster has settled, for at most ${seconds} s\n`);
    await run.log.during('waiting until the cluster has settled', [], () => pause(attempt));
  }
}

async function askStatus({ cluster, api, log }: ApplyRun, ...options: readonly string[]): Promise<Outcome | undefined> {
  const command = statusTask(cluster)?.commands[0];
  if (command === undefined) return undefined;
  api.choose();
  return log.during('checking the cluster', [], () =>
    runCommand({ ...command, words: [...command.words, ...options] }),
  );
}
