import { readFileSync } from 'node:fs';
import { join, relative } from 'node:path';

import type { ObjectConstruct } from '../../app/planned-app';
import type { Phase } from '../../app/synth/phases';
import type { StepPhase } from '../../app/synth/step-phases';
import type { ClusterRecord } from '../../changes/lock/cluster-record';
import type { GeneratedValues } from '../../changes/lock/generated-values';
import { Lock } from '../../changes/lock/lock';
import { formatKey } from '../../changes/lock/object-keys';
import type { ObjectOrigins } from '../../changes/lock/object-origins';
import { withOrigins } from '../../changes/lock/object-origins';
import type { Row } from '../../changes/target';
import { compareClusters } from '../../plan/compare-clusters';
import type { SynthesizedCluster } from '../project/deployed-clusters';
import { clustersBelow, rejectOnlyConstructs, selectClusters } from '../project/deployed-clusters';
import type { Program } from '../project/program';
import type { AppPlan } from '../project/run-program';
import { EMERGENCY_NOTE, planProgram } from '../project/run-program';
import { CommandError, UsageError } from '../system/errors';
import type { ClusterObject } from '../system/kubectl';
import type { TextSink } from '../system/text-sink';

/** A file of manifests. */
export interface ManifestFile {
  readonly path: string;
  /** Whether it has secrets, which kubectl may quote in its errors. */
  readonly isSecret: boolean;
  /** Whether all its objects are applied on the server side. */
  readonly isServerSide?: boolean;
  /** The objects to send instead of the whole file. They are not encrypted. */
  readonly selected?: readonly ClusterObject[];
  /** The keys of the objects that are deleted before they are sent. */
  readonly replaced?: ReadonlySet<string>;
}

/** What differs between two runs of a program. */
export interface Generated {
  /** Unlike the lock, it also has the paths of secrets. */
  readonly values: GeneratedValues;
  /** The values that only differ because they contain other ones, such as a URL with a password: `KEY PATH`. */
  readonly derived: ReadonlySet<string>;
  /** The keys of the objects that could not be decrypted. */
  readonly unread: ReadonlySet<string>;
}

/** A cluster as a synth has just written it. All paths are relative to the project. */
export interface ClusterOutput extends SynthesizedCluster {
  readonly lockPath: string;
  /** The folder with the files of all clusters of its app. */
  readonly output: string;
  /** Its record in the lock; undefined if it is not there. */
  readonly deployed: ClusterRecord | undefined;
  /** The plan. Empty if the cluster is not in the lock. */
  readonly rows: readonly Row[];
  readonly steps: readonly StepPhase[];
  /** Its manifest files that also have objects of another cluster. */
  readonly sharedFiles: readonly string[];
  /** The paths of the charts of its app that belong to no cluster. */
  readonly outsideCharts: readonly string[];
  /** The constructs that write its objects, by key. An object that comes from a file has none. */
  readonly constructs: ReadonlyMap<string, ObjectConstruct>;
  /** Undefined unless two runs of the program have been compared. */
  readonly generated?: Generated;
  /** The path of a file that a step names. */
  pathOf(file: string): string;
  /** The files that a step applies, in order. */
  manifestsOf(step: StepPhase): readonly ManifestFile[];
}

/** The parts of `report.json` that are read here. */
interface Report {
  readonly files: readonly { readonly folder: string; readonly path: string; readonly secret?: boolean }[];
  readonly phases: readonly (Phase | StepPhase)[];
}

/**
 * Runs the program, and reads what it has written for one cluster.
 *
 * @param name Undefined if the program has only one cluster.
 * @throws CommandError if the program fails, or has no such cluster.
 */
export function synthesizeCluster(
  program: Program,
  seconds: number,
  name: string | undefined,
  err: TextSink,
  isEmergency = false,
): Promise<ClusterOutput> {
  const writes = name === undefined ? 'the only one' : [name];
  return planProgram(program, { folder: '.', seconds, writes, isEmergency }, err, (apps) => {
    const cluster = selectOneCluster(apps, name);
    return readOutput(cluster, cluster.app);
  });
}

/** Like `synthesizeCluster`, but errors that do not concern the scripts do not stop it. */
export async function synthesizeInEmergency(
  program: Program,
  seconds: number,
  name: string | undefined,
  err: TextSink,
): Promise<ClusterOutput> {
  try {
    return await synthesizeCluster(program, seconds, name, err);
  } catch (e) {
    // The first run has shown the errors.
    const output = await synthesizeCluster(program, seconds, name, { write: () => undefined }, true).catch(
      () => undefined,
    );
    if (output === undefined) throw e;
    err.write(EMERGENCY_NOTE);
    return output;
  }
}

/**
 * @param name Undefined if the program has only one cluster.
 * @throws CommandError if it has no such cluster.
 */
export function selectOneCluster(
  apps: readonly AppPlan[],
  name: string | undefined,
): SynthesizedCluster & { readonly app: AppPlan } {
  rejectOnlyConstructs(apps.map(({ folder }) => folder));
  const all = apps.flatMap((app) => clustersBelow(app.folder).map((cluster) => ({ ...cluster, app })));
  const [cluster, another] = selectClusters(all, name === undefined ? [] : [name]);
  if (cluster === undefined) throw new CommandError('the program has no MultiMasterCluster');
  if (another !== undefined) {
    throw new UsageError(`the program has several clusters; name one: ${all.map((one) => one.name).join(', ')}`);
  }
  return cluster;
}

/** Runs the program again. Its warnings have been printed once, so its messages are shown only if it fails. */
export async function synthesizeAgain(
  program: Program,
  seconds: number,
  name: string,
  err: TextSink,
): Promise<ClusterOutput> {
  const messages: string[] = [];
  try {
    return await synthesizeCluster(program, seconds, name, { write: (text) => messages.push(text) });
  } catch (e) {
    err.write(messages.join(''));
    throw e;
  }
}

/** Reads what a synth has written for one cluster of an app. */
export function readOutput({ name, wanted }: SynthesizedCluster, app: AppPlan): ClusterOutput {
  if (app.lock === null) throw new CommandError(`apply needs a lock, but the app of ${name} has \`lock: false\``);
  const lockPath = relative('.', app.lock);
  const deployed = Lock.read(lockPath)?._moved(name, wanted.moved ?? {}).record;
  const { files, phases } = JSON.parse(readFileSync(join(app.output, 'report.json'), 'utf8')) as Report;
  const secrets = new Set(files.flatMap(({ folder, path, secret }) => (secret === true ? `${folder}/${path}` : [])));
  const folders: Readonly<Record<string, string>> = { files: app.output, ...app.folders };
  const pathOf = (file: string): string => {
    const [folder = '', ...rest] = file.split('/');
    return relative('.', join(folders[folder] ?? folder, ...rest));
  };
  const ofNetwork = phases.flatMap((phase) =>
    phase.kind === 'step' && phase.delivers === 'network' ? phase.files : [],
  );
  const manifests = new Map(
    phases
      .flatMap((phase) => phase.files)
      .map((file) => [
        file,
        { path: pathOf(file), isSecret: secrets.has(file), isServerSide: ofNetwork.includes(file) },
      ]),
  );
  const steps = phases.filter((phase): phase is StepPhase => phase.kind === 'step');
  const filesOf = ({ applies, delivers, files: own }: StepPhase): readonly string[] =>
    delivers === 'network'
      ? own
      : phases.flatMap((chart) => (chart.kind === 'chart' && applies.includes(chart.path) ? chart.files : []));
  const ownSteps = stepsOf(name, steps);
  const ofOthers = new Set(steps.filter((step) => !ownSteps.includes(step)).flatMap(filesOf));
  return {
    name,
    wanted,
    folder: pathOf(`files/${name}`),
    output: app.output,
    lockPath,
    deployed,
    rows: deployed === undefined ? [] : compareClusters(deployed, wanted),
    steps: ownSteps,
    sharedFiles: [...new Set(ownSteps.flatMap(filesOf))].filter((file) => ofOthers.has(file)).map(pathOf),
    pathOf,
    outsideCharts: app.outsideCharts,
    constructs: new Map(app.constructs?.filter(({ cluster }) => cluster === name).map((one) => [formatKey(one), one])),
    manifestsOf: (step) => [...new Set(filesOf(step))].map((file) => manifests.get(file)!),
  };
}

/** A recorded cluster and its plan, as if the lock had these origins. */
export function assumeOrigins(cluster: ClusterOutput, origins: ObjectOrigins): ClusterOutput {
  const deployed = withOrigins(cluster.deployed!, origins);
  return { ...cluster, deployed, rows: compareClusters(deployed, cluster.wanted) };
}

/** The keys of the objects that wait for their first delivery. */
export function undeliveredKeys({ wanted: { unsent = [], imported = [] } }: ClusterOutput): ReadonlySet<string> {
  return new Set([...unsent, ...imported]);
}

/** The steps of one cluster, among those of its app. */
export function stepsOf(cluster: string, steps: readonly StepPhase[]): readonly StepPhase[] {
  return steps.filter((step) => step.path === `${cluster}:${idOf(step)}`);
}

/** The ID of a step within its cluster. */
export function idOf({ path }: Pick<StepPhase, 'path'>): string {
  return path.slice(path.lastIndexOf(':') + 1);
}
