import { stableKeys } from '../../../changes/lock/generated-values';
import type { DraftRow, Row } from '../../../changes/target';
import { quorumOf } from '../../../topology/quorum';
import { masterAddresses } from '../../kubeconfig/api-addresses';
import { WrongClusterError } from '../../kubeconfig/identity';
import { CommandError } from '../../system/errors';
import { describeUnreachable } from '../access/master-locks';
import type { ApplyRun } from '../apply-run';
import { ChartHooks, hookKeys } from '../charts/chart-hooks';
import { KeptValues } from '../charts/keep-generated';
import type { ClusterOutput } from '../cluster-output';
import { assumeOrigins, undeliveredKeys } from '../cluster-output';
import { healthProblems, isRisky } from '../health';
import { OriginSurvey } from '../origins/origin-survey';
import { failedChecks, missingPrograms, providesHosts, stopOnProblems } from '../preflight';
import type { AppliedSecret } from '../record/applied-record';
import { APPLIED_SECRET } from '../record/applied-record';
import { updatesHosts } from '../secrets/host-secrets';
import { SecretHistory } from '../secrets/secret-history';
import { SecretReview } from '../secrets/secret-review';
import { keysOf, objectsOf } from '../tasks/manifest-objects';
import type { Schedule } from '../tasks/schedule';
import { allTasks, describePlan, describeSteps, schedule } from '../tasks/schedule';
import type { FirstDeliveries } from '../tasks/select-tasks';
import { objectTasks, waitsForJoin } from '../tasks/select-tasks';
import { deliversObjects, tasksOf } from '../tasks/tasks';
import { readAdoptedDefaults } from '../record/adopted-defaults';
import { openClosedAccess } from './closed-access';
import { reviewFirstDeliveries } from './first-deliveries';
import { hostComparer } from './host-changes';
import type { LiveChanges } from './live-changes';
import { compareLiveObjects, describeLiveChanges, narrowChanges } from './live-changes';
import { findLostChanges, NOTHING_LOST } from './lost-changes';
import { validateMasterCount } from './master-count';
import { findNodeChanges, reviewNodes } from './node-changes';
import type { PlatformChecks, PlatformReview } from './platform-review';
import type { Preparation } from './preparation';
import { describePreparations } from './preparation';
import { findRejectedObjects } from './rejected-objects';
import { findCaDelivery } from './renewed-ca';
import { rejectStaleLock } from './stale-lock';
import { startOnlyMaster } from './stopped-master';
import { findRollback, findUnfinishedElsewhere, rejectAbandonedRuns } from './unfinished-changes';

/** A change that has passed the checks, and has been shown. */
export interface ReviewedChange {
  readonly planned: Schedule;
  /** Set if runbooks must run first. Nothing else has been reviewed then. */
  readonly preparations?: readonly Preparation[];
  /** The IDs of the steps that bring back what the cluster has lost, or that another checkout has left unfinished. */
  readonly repeated: readonly string[];
  /** Whether the cluster's record is older than the lock, or the lock has no identity yet. */
  readonly isRecordBehind: boolean;
  /** Undefined if the API does not answer, or the user may not read it. */
  readonly secret?: AppliedSecret | undefined;
  /** Undefined if the API does not answer. */
  readonly platform?: PlatformReview;
  /** Undefined if the API does not answer. */
  readonly survey?: OriginSurvey;
  /** Undefined if the API does not answer. */
  readonly hooks?: ChartHooks;
  /** Undefined if the API does not answer. */
  readonly secrets?: SecretReview;
}

/**
 * Compares the lock and the program with the running cluster, and prints what the run would change. It changes nothing
 * in the cluster, except for security rules that keep the operator out, and an only master that is stopped.
 *
 * @throws CommandError if the lock is stale or belongs to another cluster, or a check fails.
 */
export async function reviewChange(run: ApplyRun, checks: PlatformChecks): Promise<ReviewedChange> {
  const { cluster, log } = run;
  rejectAbandonedRuns(cluster);
  await openClosedAccess(run);
  await startOnlyMaster(run);
  const planned = schedule(cluster, run.selection);
  const isIdle = allTasks(planned).length === 0;
  const problems = isIdle ? [] : await accessProblems(run, planned);
  const silence = await connect(run);
  if (silence === undefined) return reviewWithCluster(run, checks, planned, problems);
  const delivery = run.hasStarted ? undefined : await findCaDelivery(run);
  if (delivery !== undefined) return reviewPreparations(run, [delivery]);
  log.write(describePlan(cluster, !isIdle, log.style) + describeSteps(cluster, planned));
  if (!isIdle) stopOnProblems([...problems, silence, ...(await riskProblems(run, planned))]);
  // With nothing to deliver, status.sh explains an API that is down.
  log.write(`warning: the cluster's record, objects and secret values were not compared: ${silence}\n`);
  return { planned, repeated: [], isRecordBehind: false };
}

/** Returns why the API does not answer, or undefined if it does. */
async function connect({ api, log }: ApplyRun): Promise<string | undefined> {
  try {
    await log.during('connecting to the API', [], () => api.connect());
    return undefined;
  } catch (e) {
    if (e instanceof WrongClusterError || !(e instanceof CommandError)) throw e;
    return e.message;
  }
}

/** @param ofPlan The schedule that follows from the plan alone. */
async function reviewWithCluster(
  run: ApplyRun,
  checks: PlatformChecks,
  ofPlan: Schedule,
  problems: readonly string[],
): Promise<ReviewedChange> {
  const { log, selection } = run;
  const secret = run.readSecret();
  if (secret === undefined) log.write(`warning: you may not read ${APPLIED_SECRET}, so a stale lock is not noticed\n`);
  rejectStaleLock(run, secret?.applied);

  if (readAdoptedDefaults(run)) {
    await run.synthesize();
    return reviewChange(run, checks);
  }

  const found = run.hasStarted ? [] : [await findCaDelivery(run), await findRollback(run)];
  const preparations = found.filter((preparation) => preparation !== undefined);
  if (preparations.length > 0) {
    return reviewPreparations(run, preparations, allTasks(ofPlan).length === 0 ? undefined : problems);
  }

  const platform = checks.review(run);
  if (platform === 'lock revised') {
    await run.synthesize();
    return reviewChange(run, checks);
  }
  const survey = new OriginSurvey(
    run,
    run.cluster.deployed!,
    objectsOf(objectTasks(run.cluster, selection.skipsManifests)),
  );
  const { namespaces } = survey.origins;
  const kept = new KeptValues(run, platform.reviseManifests(assumeOrigins(run.cluster, survey.origins)), namespaces);
  const cluster = (run.cluster = kept.cluster);
  const senders = objectTasks(cluster, selection.skipsManifests);

  // A runbook changes objects even if GitOps applies the manifests.
  const withHooks = compareLiveObjects(run, secret?.applied, selection.skipsManifests && ofPlan.runbook === undefined);
  // A hook is not part of the cluster's state: it may be gone, or belong to an earlier version of its chart.
  const ofHooks = hookKeys(cluster);
  const live = narrowChanges(withHooks, (key) => !ofHooks.has(key));
  const offered = keysOf(senders);
  const unsent = undeliveredKeys(cluster);
  const sentBefore = narrowChanges(live, (key) => offered.has(key) && !unsent.has(key));
  const lost = secret ? await findLostChanges(run, secret, sentBefore) : NOTHING_LOST;
  const restoring = senders.flatMap((task) =>
    [...keysOf([task])].some((key) => lost.objects.includes(key) || platform.damaged.includes(key)) ? task.id : [],
  );
  const elsewhere = findUnfinishedElsewhere(run, secret);
  run.skippedHosts.addUnfinished(elsewhere);
  const repeated = [...restoring, ...elsewhere];
  const hasFirstDeliveries = live.changes.some(({ target }) => unsent.has(target.name));
  const nodes = await findNodeChanges(run);
  const findHostChanges = hostComparer(run);
  const secrets = await SecretReview.compare(run, {
    history: secret?.history ?? SecretHistory.unpack(''),
    senders,
    live,
    hooks: ofHooks,
    updatesHosts: allTasks(ofPlan).some(updatesHosts) || elsewhere.length > 0,
    findHostChanges,
  });
  const hasWork =
    nodes.length + allTasks(ofPlan).length + repeated.length > 0 || hasFirstDeliveries || secrets.hasChanges;
  log.write(describePlan(cluster, hasWork, log.style) + lost.description);
  if (elsewhere.length > 0) log.write('Another checkout has left a host update unfinished. This run repeats it.\n');
  const deliveries = secrets.decide(reviewNodes(run, nodes, reviewFirstDeliveries(run, live)));
  const changed = findProgramChanges(cluster, withHooks, deliveries).intersection(offered);
  const hooks = new ChartHooks(cluster, { kubectl: run.kubectl, namespaces, journal: run.journal, changed });
  run.cluster = hooks.select(cluster);
  run.firstDeliveries = { ...deliveries, approved: deliveries.approved.union(hooks.due) };
  const allowed = narrowChanges(withHooks, (key) =>
    ofHooks.has(key) ? hooks.due.has(key) : !deliveries.withheld.has(key),
  );
  const { changes } = allowed;
  const planned = schedule(
    run.cluster,
    { ...run.selection, unfinished: [...selection.unfinished, ...repeated] },
    platform.defersManifests(changes),
  );
  const tasks = allTasks(planned);
  const hosts = await findHostChanges(tasks);
  const differences = describeLiveChanges(
    run,
    narrowChanges(allowed, (key) => offered.has(key) && !ofHooks.has(key)),
    hosts,
    tasks,
    secrets.replaced,
  );
  const sent = keysOf(tasks);
  log.write(secrets.describe() + differences + kept.describe(sent) + survey.describe(sent) + hooks.describe(sent));
  log.write(describeSteps(cluster, planned));

  if (tasks.length > 0) {
    const made = changes.filter(({ target }) => planned.runbook !== undefined || sent.has(target.name));
    stopOnProblems([
      ...(allTasks(ofPlan).length === 0 ? await accessProblems(run, planned) : problems),
      ...hosts.problems,
      ...secrets.problems(tasks),
      ...kept.problems(sent),
      ...validateMasterCount(cluster, (await run.api.connect()).masters),
      ...checks.validate(cluster, made, run.kubectl),
      // What a runbook releases may be valid only after it.
      ...findRejectedObjects(run, planned.runbook === undefined ? planned.last : planned.first, allowed),
      ...(await riskProblems(run, planned, made)),
    ]);
  }
  const { identity, revision } = cluster.deployed!;
  const isRecordBehind =
    identity === undefined || revision === undefined || revision.number !== secret?.applied?.revision.number;
  return { planned, repeated, isRecordBehind, secret, platform, survey, hooks, secrets };
}

/** The keys of the objects that the run changes because the program has changed, and not to undo an edit in the cluster. */
function findProgramChanges(
  { rows, generated }: ClusterOutput,
  { changes, unseen, encrypted }: LiveChanges,
  { approved, withheld }: FirstDeliveries,
): ReadonlySet<string> {
  const stableKey = stableKeys(generated?.values ?? {});
  const planned = new Set(rows.map(({ target }) => target.name));
  const differing = [...[...changes, ...unseen].map(({ target }) => target.name), ...encrypted];
  return new Set(differing.filter((key) => !withheld.has(key) && (planned.has(stableKey(key)) || approved.has(key))));
}

/** @param problems Those that the checks of the plan have found, if they have run. */
async function reviewPreparations(
  run: ApplyRun,
  preparations: readonly Preparation[],
  problems?: readonly string[],
): Promise<ReviewedChange> {
  run.log.write(describePreparations(run.cluster, preparations));
  const planned = { first: [], runbook: undefined, last: preparations.map(({ task }) => task) };
  stopOnProblems(problems ?? (await accessProblems(run, planned)));
  return { planned, preparations, repeated: [], isRecordBehind: false };
}

async function accessProblems(run: ApplyRun, planned: Schedule): Promise<readonly string[]> {
  const missing = missingPrograms(run, allTasks(planned));
  // The steps after a runbook can only be checked once it is done.
  const checks = await failedChecks(run, planned.runbook === undefined ? planned.last : planned.first);
  return [...missing, ...(await hostProblems(run)), ...checks];
}

/** @param live The differences of live objects that the tasks would overwrite. They may have no row in the plan. */
async function riskProblems(
  run: ApplyRun,
  planned: Schedule,
  live: readonly DraftRow[] = [],
): Promise<readonly string[]> {
  const { cluster, journal, options } = run;
  const tasks = allTasks(planned);
  const isDelivered = ({ delivery }: Row): boolean =>
    tasks.some(({ delivers }) => delivers === delivery) || (delivery === 'runbook' && planned.runbook !== undefined);
  // A half-made change is often the reason for the findings, and its scripts check each host before they go on.
  const isResumed = tasks.some(
    (task) =>
      !deliversObjects(task) && task.delivers !== 'node' && !waitsForJoin(task) && journal.unfinished.includes(task.id),
  );
  const changes = [
    ...cluster.rows.filter(isDelivered),
    ...live.flatMap(({ property, effect }) =>
      property === undefined ? [] : { effect, delivery: 'manifest' as const },
    ),
  ];
  const needsHealth =
    !isResumed && (options.runsAll || run.firstDeliveries.hostSecrets !== undefined || changes.some(isRisky));
  return needsHealth ? healthProblems(run) : [];
}

/** Most masters must answer, or their locks would exclude nobody. So must new ones, unless a step provides them. */
async function hostProblems(run: ApplyRun): Promise<readonly string[]> {
  const { cluster, log } = run;
  const states = await run.holdMasters(true);
  const running = masterAddresses(cluster.deployed!, cluster.name);
  const old = describeUnreachable(new Map([...states].filter(([address]) => running.includes(address))));
  const added = describeUnreachable(new Map([...states].filter(([address]) => !running.includes(address))));
  const hasMajority = running.length === 0 || running.length - old.length >= quorumOf(running.length);
  if (hasMajority) log.write(old.map((problem) => `warning: ${problem}\n`).join(''));
  return [...(hasMajority ? [] : old), ...(tasksOf(cluster).some(providesHosts) ? [] : added)];
}
