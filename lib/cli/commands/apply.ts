import { Lock } from '../../changes/lock/lock';
import type { TerminalStyle } from '../../core/terminal/style';
import { styleOf } from '../../core/terminal/style';
import { downgradeConsent, rejectNewerLock } from '../../tools/accept/newer-release';
import type { ApplyOptions } from '../../tools/apply/apply-run';
import { ApplyRun } from '../../tools/apply/apply-run';
import { changeCluster } from '../../tools/apply/change-cluster';
import { ChartHooks } from '../../tools/apply/charts/chart-hooks';
import { findGenerated } from '../../tools/apply/charts/find-generated';
import type { ClusterOutput } from '../../tools/apply/cluster-output';
import { idOf, synthesizeAgain, synthesizeCluster } from '../../tools/apply/cluster-output';
import { createOrAdopt, describeCreation } from '../../tools/apply/creation/create-cluster';
import { reportStatus } from '../../tools/apply/health';
import { Journal } from '../../tools/apply/journal';
import { describeOpenRows, describeSkippedRows, recordWorkOfPeople } from '../../tools/apply/record/open-rows';
import { describeUnsent, describeWithheld, isWithheldIn } from '../../tools/apply/review/first-deliveries';
import { describeOutsideCharts } from '../../tools/apply/review/outside-charts';
import { describePreparations } from '../../tools/apply/review/preparation';
import { plannedCaDelivery } from '../../tools/apply/review/renewed-ca';
import { plannedRollback, rejectAbandonedRuns } from '../../tools/apply/review/unfinished-changes';
import { describePlan, describeSteps, schedule } from '../../tools/apply/tasks/schedule';
import { validateAssumedRelease } from '../../tools/deckhouse/assumed-release';
import { DECKHOUSE_CHECKS } from '../../tools/deckhouse/checks';
import { validateServer } from '../../tools/kubeconfig/save-kubeconfig';
import { describeCopiedLock } from '../../tools/project/other-cluster';
import { parseTimeout } from '../../tools/project/planned-apps';
import { requireProgram } from '../../tools/project/program';
import { CommandError, suggestSimilar, UsageError } from '../../tools/system/errors';
import { invocationOf } from '../../tools/system/invocation';
import type { Ask } from '../../tools/system/question';
import { terminalQuestion } from '../../tools/system/question';
import { section } from '../../tools/system/section';
import { ACCEPT_HOST_KEYS } from '../../tools/system/ssh';
import type { TextSink } from '../../tools/system/text-sink';
import { printableSink } from '../../tools/system/text-sink';
import type { Args } from '../args/parse';
import { EXIT, exitCodeOfStatus } from '../exit-codes';

/**
 * Makes a cluster match the program, and records in the lock what has happened.
 *
 * @param ask Asks the operator. Undefined if the run is not interactive.
 */
export async function apply(
  { positionals, values }: Args<'apply'>,
  out: TextSink,
  err: TextSink,
  ask: Ask | undefined = terminalQuestion(),
): Promise<number> {
  const [name, another] = positionals;
  if (another !== undefined) throw new UsageError('apply changes one cluster at a time');
  validateServer(values.server);
  const seconds = parseTimeout(values.timeout);
  const waitSeconds = values.wait === undefined ? undefined : parseTimeout(values.wait, '--wait');
  const program = requireProgram(values.app);
  const first = await synthesizeCluster(program, seconds, name, err);
  const { cluster, synthesize } = await findGenerated(first, (env) =>
    synthesizeAgain({ ...program, env: { ...program.env, ...env } }, seconds, first.name, err),
  );
  const options: ApplyOptions = {
    ...downgradeConsent(values),
    yes: values.yes === true,
    adopts: values.adopt === true,
    overwritesEdits: values['overwrite-edits'] === true,
    replacesCredentials: values['replace-credentials'] === true,
    skipsManifests: values['skip-manifests'] === true,
    skipsServerCheck: values['skip-server-check'] === true,
    runsAll: values['all-steps'] === true,
    done: knownSteps(cluster, values.done ?? []),
    context: values.context,
    server: values.server,
    waitSeconds,
    ask,
    invocation: invocationOf(['apply', ...positionals], values, name),
    synthesize,
  };
  if (!options.skipsManifests) rejectSharedFiles(cluster);
  if (values['dry-run'] === true) {
    rejectNewerLock(Lock.read(cluster.lockPath), cluster.lockPath, options);
    printableSink(out).write(
      describeRun(cluster, options, styleOf(out)) + describeOutsideCharts(cluster.outsideCharts),
    );
    const doubt = describeCopiedLock(cluster);
    if (doubt !== undefined) err.write(`warning: ${doubt}\n`);
    return EXIT.ok;
  }
  if (values['accept-host-keys'] === true) process.env[ACCEPT_HOST_KEYS] = '1';
  const run = new ApplyRun(cluster, options, out);
  return run.perform(() => applyCluster(run));
}

async function applyCluster(run: ApplyRun): Promise<number> {
  const { name, deployed } = run.cluster;
  const outcome = deployed === undefined ? await createOrAdopt(run, DECKHOUSE_CHECKS) : 'known';
  if (outcome === 'adopted' || outcome === 'edited') await run.synthesize();
  if (outcome !== 'created') await changeCluster(run, DECKHOUSE_CHECKS);
  run.journal.remove();
  if (run.hasRecorded) await run.synthesize();
  if (await recordWorkOfPeople(run)) await run.synthesize();

  const status = await reportStatus(run);
  const { rows } = run.cluster;
  const isWithheld = isWithheldIn(run);
  const skipped = rows.filter((row) => run.skippedHosts.holdsUp(row));
  const open = rows.filter((row) => !skipped.includes(row) && (row.delivery === 'deletion' || !isWithheld(row)));
  run.log.write(describeOpenRows(name, open) + describeSkippedRows(skipped) + describeWithheld(run.firstDeliveries));
  run.log.write(describeOutsideCharts(run.cluster.outsideCharts));
  if (outcome === 'created' || outcome === 'edited')
    run.log.write(`${name} is running.${run.api.describeKubeconfig()}\n`);
  if (status !== 0) return exitCodeOfStatus(status);
  if (run.firstDeliveries.withheld.size > 0) return EXIT.differences;
  const isLeftOnPurpose = run.options.skipsManifests && rows.every(({ delivery }) => delivery === 'manifest');
  return rows.length === 0 || isLeftOnPurpose ? EXIT.ok : EXIT.differences;
}

function describeRun(cluster: ClusterOutput, options: ApplyOptions, style: TerminalStyle): string {
  if (cluster.deployed === undefined) return describeCreation(cluster, options.skipsManifests);
  rejectAbandonedRuns(cluster);
  const { unfinished } = new Journal(cluster);
  const found = [plannedCaDelivery(cluster, unfinished), plannedRollback(cluster, unfinished)];
  const preparations = found.filter((preparation) => preparation !== undefined);
  const undelivered = ['deletion', 'person', ...(options.ask === undefined ? ['interactive'] : [])];
  const manual = cluster.rows.filter(({ delivery }) => undelivered.includes(delivery));
  const steps = describeSteps(cluster, schedule(new ChartHooks(cluster).select(cluster), { ...options, unfinished }));
  return (
    (preparations.length === 0 ? '' : `${describePreparations(cluster, preparations)}\n`) +
    describePlan(cluster, steps !== '' || preparations.length > 0, style) +
    describeUnsent(cluster, options.skipsManifests) +
    section('apply stops unless the cluster already runs this release:', validateAssumedRelease(cluster)) +
    steps +
    describeOpenRows(cluster.name, manual, true)
  );
}

function rejectSharedFiles({ name, sharedFiles }: ClusterOutput): void {
  if (sharedFiles.length === 0) return;
  throw new CommandError(
    `${sharedFiles.join(', ')} would give ${name} the objects of another cluster: choose a \`yamlOutputType\` with separate files, such as FILE_PER_CHART`,
  );
}

function knownSteps({ name, steps }: ClusterOutput, given: readonly string[]): readonly string[] {
  const ids = steps.map(idOf);
  const unknown = given.find((id) => !ids.includes(id));
  if (unknown === undefined) return given;
  throw new UsageError(`${name} has no step ${JSON.stringify(unknown)}${suggestSimilar(unknown, ids)}`);
}
