import { existsSync } from 'node:fs';

import { isOutdated } from '../../app/last-synth';
import type { Change } from '../../changes/change';
import type { ChangedCluster } from '../../changes/change-report';
import { runbooksIn } from '../../changes/change-report';
import type { ClusterRecord } from '../../changes/lock/cluster-record';
import { Lock } from '../../changes/lock/lock';
import { isInScopes, isOfConstructs } from '../../changes/lock/record-parts';
import { quoteBashWord } from '../../core/output/bash-word';
import { PLAIN, styleOf } from '../../core/terminal/style';
import { rejectSharedEntries } from '../../tools/accept/single-constructs';
import { describeOutsideCharts } from '../../tools/apply/review/outside-charts';
import type { ComparedCluster } from '../../tools/project/deployed-clusters';
import {
  compareWithLock,
  lockPath,
  outputPath,
  recordsBelow,
  selectClusters,
  synthesizedRecords,
} from '../../tools/project/deployed-clusters';
import type { EarlierClusters } from '../../tools/project/earlier-program';
import { clustersOfOutput, clustersSince } from '../../tools/project/earlier-program';
import { isProgramOfLock, markAsUpdate, updateOf } from '../../tools/project/library-updates';
import { programOf } from '../../tools/project/output-places';
import type { PlannedApp, ProgramPlaces } from '../../tools/project/planned-apps';
import { appsOf, parseTimeout } from '../../tools/project/planned-apps';
import type { Program } from '../../tools/project/program';
import { digestOfProgram } from '../../tools/project/program-digest';
import type { AppPlan } from '../../tools/project/run-program';
import { planProgram } from '../../tools/project/run-program';
import { compareWithLastSynth, describeMismatches } from '../../tools/project/synth-mismatch';
import { CommandError } from '../../tools/system/errors';
import type { TextSink } from '../../tools/system/text-sink';
import { printableSink } from '../../tools/system/text-sink';
import type { Args } from '../args/parse';
import { EXIT } from '../exit-codes';
import { describeNewCluster } from '../output/new-cluster';
import type { PlacedCluster } from '../output/next-steps';
import { acceptCommand, acceptConstructsCommand } from '../output/next-steps';
import type { DividedCluster } from '../output/plan-page';
import { dividedClusters, planPage } from '../output/plan-page';

type Values = Args<'plan'>['values'];

/** The clusters of a program, split by whether they are in a lock. */
interface Compared {
  readonly known: readonly PlacedCluster[];
  readonly unknown: readonly {
    readonly name: string;
    readonly places: ProgramPlaces;
    readonly wanted: ClusterRecord;
  }[];
  /** Clusters that are in a lock but in no app. */
  readonly missing: readonly string[];
}

/** Prints what the program changes in the running clusters. */
export function plan({ positionals, values }: Args<'plan'>, out: TextSink, err: TextSink): number | Promise<number> {
  const seconds = parseTimeout(values.timeout);
  const program = programOf(values);
  if (program !== undefined) return planOfProgram(program, seconds, positionals, values, out, err);
  if (values.output === undefined && existsSync('cdk8s.yaml')) {
    err.write(
      'cdk8s.yaml has no `app` with a command, so the program is not run. Add one, such as `app: node main.js`, or pass --app.\n',
    );
  }
  const earlier = values.since === undefined ? undefined : clustersOfOutput(values.since);
  if (values.since !== undefined && earlier === undefined) {
    throw new CommandError(
      '--since requires an output folder, not a branch or commit, when the command does not run the program',
    );
  }
  const places = { lock: lockPath(values), output: outputPath(values) };
  const lock = Lock.read(places.lock);
  if (lock === undefined) throw noLock(places);
  const clusters = synthesizedRecords(values, positionals);
  if (
    isOutdated(
      places.output,
      clusters.map(({ name }) => name),
    )
  ) {
    err.write(
      'The program has changed since its last successful synth: run it again. This is the plan of that synth.\n',
    );
  }
  const compared = compareApps([{ places, lock, clusters, isOfLock: true }], positionals, places.output);
  return show({ ...compared, missing: [] }, earlier, { ...values, since: undefined }, out, err);
}

async function planOfProgram(
  program: Program,
  seconds: number,
  positionals: readonly string[],
  values: Values,
  out: TextSink,
  err: TextSink,
): Promise<number> {
  const { compared, mismatches } = await planProgram(program, { folder: '.', seconds }, err, (planned) => {
    const apps = appsOf(planned, values.lock);
    err.write(describeOutsideCharts(planned.flatMap(listUnplannedCharts)));
    if (values.json !== true) showNewClusters(apps, positionals, values, out);
    return { compared: compareApps(apps, positionals), mismatches: compareWithLastSynth(apps, positionals) };
  });
  const { since, ...others } = values;
  const output = since === undefined ? undefined : clustersOfOutput(since);
  const code =
    since === undefined || output !== undefined
      ? show(compared, output, others, out, err)
      : show(compared, await clustersSince(since, program, seconds, values.app), values, out, err);
  if (mismatches.length === 0) return code;
  err.write(`${describeMismatches(mismatches)}\n`);
  // A pipeline applies the output of the last synth, so its changes count, too.
  const codes = [code, exitCode(mismatches.flatMap(({ changes }) => changes))];
  return [EXIT.failure, EXIT.runbookNeeded].find((grave) => codes.includes(grave)) ?? EXIT.differences;
}

/** In an app without clusters, nobody expects a plan for the charts that kvorum has no part in. */
function listUnplannedCharts({ folder, outsideCharts }: AppPlan): readonly string[] {
  const records = recordsBelow(folder).map(({ wanted }) => wanted);
  if (records.length > 0 && records.every(isOfConstructs)) return [];
  return outsideCharts.filter((chart) => !records.some((record) => isInScopes(record, chart)));
}

function showNewClusters(apps: readonly PlannedApp[], names: readonly string[], values: Values, out: TextSink): void {
  const texts = apps.flatMap(({ lock, clusters, steps = [] }) =>
    clusters
      .filter(({ name }) => names.length === 0 || names.includes(name))
      .filter(({ name, wanted }) => lock?._moved(name, wanted.moved ?? {}).record === undefined)
      .map((cluster) => describeNewCluster(cluster, steps, values.markdown === true ? PLAIN : styleOf(out))),
  );
  for (const text of texts.filter((one) => one !== '')) {
    printableSink(out).write(`${values.markdown === true ? text.replace(/^(?=.)/gm, '    ') : text}\n`);
  }
}

function describeAdoption(places: ProgramPlaces, ...names: readonly string[]): string {
  return `once the cluster has the program's objects, run ${acceptConstructsCommand(places, '--adopt', ...names)}`;
}

function noLock(places: ProgramPlaces): CommandError {
  // `accept` reads the output of the last synth, which a new checkout does not have.
  const how = `${existsSync(places.output) ? '' : 'the program, and then '}${acceptCommand(places, '--adopt')}`;
  return new CommandError(
    `there is no ${places.lock} to compare with: \`npx kvorum apply\` writes it with a new cluster; for one that is running, run ${how} to create it`,
  );
}

/**
 * @param output The folder of the last synth, if the program was not run.
 * @throws CommandError if there is no lock at all, or a requested cluster does not exist.
 */
function compareApps(apps: readonly PlannedApp[], names: readonly string[], output?: string): Compared {
  const all = apps.flatMap(({ clusters, ...app }) => clusters.map((cluster) => ({ name: cluster.name, cluster, app })));
  if (apps.every(({ lock }) => lock === undefined)) {
    const [first] = all;
    if (first === undefined)
      throw new CommandError(
        'the program has neither a MultiMasterCluster nor Deckhouse constructs, so there is nothing to plan',
      );
    if (!all.every(({ cluster }) => isOfConstructs(cluster.wanted))) throw noLock(apps[0]!.places);
    const { places } = first.app;
    throw new CommandError(`there is no ${places.lock} to compare with: ${describeAdoption(places)}`);
  }
  const known: PlacedCluster[] = [];
  const unknown: Compared['unknown'][number][] = [];
  const claimed = new Set<string>();
  let digest: { readonly value: string | undefined } | undefined;
  const program = (): string | undefined => (digest ??= { value: digestOfProgram(output) }).value;
  for (const { cluster, app } of selectClusters(all, names)) {
    const changed = compareWithLock(app.lock ?? Lock.EMPTY, cluster, app.isOfLock);
    if (changed === undefined) unknown.push({ ...cluster, places: app.places });
    else {
      known.push({
        ...attributeToUpdate(changed, app.places, program),
        canApply: output === undefined && app.isOfLock,
      });
      claimed.add(changed.formerly);
    }
  }
  rejectSharedEntries(known.map(({ places, ...one }) => ({ ...one, lock: places.lock })));
  const missing = apps.flatMap(({ lock }) => lock?.clusters ?? []).filter((name) => !claimed.has(name));
  return { known, unknown, missing: names.length > 0 ? [] : [...new Set(missing)] };
}

/**
 * Attributes the rows to the library update if the program is unchanged since the lock was written. Fields that the
 * lock lacks then get no row, because the program cannot have changed them.
 *
 * @param program Returns the digest of the program. It reads every file, so it is only called after an update.
 */
function attributeToUpdate(
  cluster: ComparedCluster,
  places: ProgramPlaces,
  program: () => string | undefined,
): Omit<PlacedCluster, 'canApply'> {
  const update = updateOf(cluster.deployed, cluster.wanted);
  if (update === undefined || cluster.changes.length === 0 || !isProgramOfLock(cluster, places.lock, program())) {
    return { ...cluster, places, hasNewFields: false };
  }
  const compared = cluster.changes.filter(({ effect }) => effect !== 'not compared');
  return {
    ...cluster,
    places,
    changes: markAsUpdate(compared, update),
    hasNewFields: compared.length < cluster.changes.length,
  };
}

function show(
  { known, unknown, missing }: Compared,
  earlier: EarlierClusters | undefined,
  values: Values,
  out: TextSink,
  err: TextSink,
): number {
  const parts = earlier === undefined ? undefined : dividedClusters(known, earlier);
  const json = known.map((one, i) => asJson(one, parts?.[i]));
  if (values.json === true) out.write(`${JSON.stringify(json, undefined, 2)}\n`);
  else if (known.length > 0 || unknown.length === 0)
    printableSink(out).write(planPage(known, parts, values, styleOf(out)));
  for (const { name, places, wanted } of unknown) {
    const how = isOfConstructs(wanted)
      ? describeAdoption(places, name)
      : `create it with \`npx kvorum apply ${quoteBashWord(name)}\` or, once it is running, run ${acceptCommand(places, '--adopt', name)}`;
    err.write(`${name} is not in the lock: ${how}\n`);
  }
  if (missing.length > 0) {
    const hint =
      unknown.length === 0 ? '' : ' If you have moved the construct of one, set its `name` to that in the lock.';
    err.write(
      `The lock also has ${missing.join(', ')}: these belong to other programs, or no longer exist (\`kvorum accept --forget\`).${hint}\n`,
    );
  }
  return exitCode([...known, ...(parts ?? []).map(({ since }) => since)].flatMap(({ changes }) => changes));
}

function asJson({ name, changes }: ChangedCluster, parts: DividedCluster | undefined): object {
  if (parts === undefined) return { cluster: name, changes };
  return { cluster: name, changes, since: parts.since.changes, before: parts.before.changes };
}

function exitCode(changes: readonly Change[]): number {
  if (changes.some(({ effect }) => effect === 'refused')) return EXIT.failure;
  if (runbooksIn(changes).length > 0 || changes.some(({ effect }) => effect === 'manual')) return EXIT.runbookNeeded;
  return changes.length > 0 ? EXIT.differences : EXIT.ok;
}
