import type { ChangeEffect } from '../../changes/change';
import { hostOfTarget } from '../../changes/compare/platform-rules';
import type { Row } from '../../changes/target';
import { PLATFORMS } from '../../plan/compare-clusters';
import type { ApplyRun } from './apply-run';
import type { ClusterOutput } from './cluster-output';
import { changesEtcdQuota, QUOTA_FINDINGS } from './review/etcd-quota';
import { isAboutNodeChange } from './review/node-changes';
import { isAboutReplacedSecret } from './secrets/host-secrets';
import type { StatusFinding } from './status-findings';
import { describeFinding, formatFinding, parseFindings } from './status-findings';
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
/** The findings about Pods that may have no other node to run on while a worker is down. */
const LOST_PODS = ['api-service-unavailable', 'dns-down', 'webhook-unavailable'];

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

const firstStatus = new WeakMap<ApplyRun, Outcome | undefined>();

/** The script takes seconds, so the checks before a run's first step share one result. */
async function statusBeforeChange(run: ApplyRun): Promise<Outcome | undefined> {
  if (run.hasStarted || !firstStatus.has(run)) firstStatus.set(run, await askStatus(run, '--json'));
  return firstStatus.get(run);
}

/** The findings of `status.sh`. Empty if the cluster has no runbooks. */
export async function findingsBeforeChange(run: ApplyRun): Promise<readonly StatusFinding[]> {
  return parseFindings((await statusBeforeChange(run))?.stdout ?? '');
}

/** The findings of `status.sh` as a problem, unless the cluster is healthy or the plan repairs it. */
export async function healthProblems(run: ApplyRun): Promise<readonly string[]> {
  const outcome = await statusBeforeChange(run);
  if (outcome === undefined || outcome.status === 0) return [];
  const findings = parseFindings(outcome.stdout);
  const problems = problemsIn(outcome);
  const isTolerated = (finding: StatusFinding): boolean =>
    isBackupProblem(finding) ||
    // Only a host update gives a worker the flags that it has missed.
    finding.id === 'kubelet-flags-differ' ||
    [isAboutSilentWorker, isAboutNodeChange, isAboutReplacedSecret].some((isAbout) => isAbout(run, finding));
  const replacesCapacity = addsWorker(run.cluster) && problems.some((finding) => isAboutSilentWorker(run, finding));
  const blocking = problems.filter(
    (finding) => !isTolerated(finding) && !(replacesCapacity && LOST_PODS.includes(finding.id)),
  );
  if (problems.length > 0 && blocking.length === 0) {
    run.log.write(problems.map((finding) => `warning: ${describeFinding(finding)}\n`).join(''));
    return [];
  }
  // The first finding may be the reason of the others. A runbook checks for itself what else it needs.
  const causes = [findings.find((finding) => !isBackupProblem(finding)), blocking[0]];
  const repaired = causes.find((cause) => cause !== undefined && run.cluster.rows.some((row) => repairs(row, cause)));
  if (repaired !== undefined) {
    run.log.write(`The cluster is not healthy, and this change repairs it:\n  ${formatFinding(repaired)}\n`);
    return [];
  }
  const advice = findings.length > 0 ? findings.map(formatFinding).join('\n') : outcome.output.trim();
  return [
    `the change is risky, and the cluster is not healthy. In ${run.cluster.folder}/runbooks, status.sh says:\n${advice}`,
  ];
}

/** Whether a runbook of the plan ends one of these problems. */
export function plansRepair({ rows }: ClusterOutput, findings: readonly StatusFinding[]): boolean {
  return findings.some((finding) => finding.severity !== 'note' && rows.some((row) => repairs(row, finding)));
}

/** Whether the runbook of a row ends a finding. */
function repairs(row: Row, { id, repair, hosts }: StatusFinding): boolean {
  const { runbook, target, effect } = row;
  if (QUOTA_FINDINGS.includes(id) && changesEtcdQuota(row)) return true;
  if (runbook === undefined || effect !== 'needs a runbook') return false;
  const host = hostOfTarget(target, PLATFORMS);
  return repair.runbooks.includes(runbook) || (hosts.length === 1 && hosts[0] === host);
}

/** A failing backup does not make the cluster fragile, and only its next run clears the finding. */
function isBackupProblem({ id }: StatusFinding): boolean {
  return id === 'scheduled-backup-failed' || id === 'scheduled-backup-missed';
}

/** Whether a finding is about a worker that does not answer, and that the plan can do without. */
function isAboutSilentWorker({ cluster, skippedHosts }: ApplyRun, { id, hosts }: StatusFinding): boolean {
  const isSkipped = hosts.length > 0 && hosts.every((host) => skippedHosts.names.includes(host));
  return (
    (id === 'worker-unreachable' || isSkipped) &&
    PLATFORMS.some((platform) => platform.canSkipWorkers?.(cluster.wanted, cluster.rows))
  );
}

function addsWorker({ deployed, wanted }: ClusterOutput): boolean {
  return Object.entries(wanted.hosts).some(
    ([name, { role }]) => role === 'worker' && !Object.hasOwn(deployed?.hosts ?? {}, name),
  );
}

/** The problems in the output of `status.sh --json`. Empty unless everything could be checked. */
function problemsIn(outcome: Outcome | undefined): readonly StatusFinding[] {
  if (outcome?.status !== PROBLEMS_FOUND) return [];
  return parseFindings(outcome.stdout).filter(({ severity }) => severity !== 'note');
}

/** The result of `reportStatus`. Undefined if the cluster has problems that waiting may end. */
async function settledStatus(run: ApplyRun, { status }: Outcome): Promise<number | undefined> {
  if (status !== PROBLEMS_FOUND) return status === 0 ? 0 : undefined;
  const { cluster, skippedHosts } = run;
  const problems = problemsIn(await askStatus(run, '--json'));
  const serious = problems.filter((finding) => !isBackupProblem(finding));
  if (problems.length === 0 || !serious.every((finding) => isAboutSilentWorker(run, finding))) return undefined;
  return serious.length === 0 || cluster.rows.some((row) => skippedHosts.holdsUp(row)) ? 0 : PROBLEMS_FOUND;
}

/**
 * Prints the verdict of `status.sh`. After a change, the cluster gets some time to settle.
 *
 * @returns The script's exit code. 0 if the cluster has no runbooks, or if the only problems are scheduled backups and
 * skipped workers, for whose open rows the command has another code.
 */
export async function reportStatus(run: ApplyRun): Promise<number | null> {
  const task = statusTask(run.cluster);
  if (task === undefined) return 0;
  run.steps.begin(task);
  const seconds = run.hasStarted ? run.waitLimit(SETTLE_SECONDS) : 0;
  const deadline = Date.now() + seconds * 1000;
  for (let attempt = 0; ; attempt++) {
    const outcome = (await askStatus(run))!;
    const settled = await settledStatus(run, outcome);
    if (settled !== undefined || Date.now() >= deadline) {
      run.log.write(`$ ${formatCommand(task.commands[0]!)}\n${outcome.output}`);
      return settled ?? outcome.status;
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
