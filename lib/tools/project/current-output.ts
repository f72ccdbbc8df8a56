import { existsSync } from 'node:fs';
import { join, relative, resolve } from 'node:path';

import { isOutdated } from '../../app/last-synth';
import type { OutputRequest } from '../../app/planned-app';
import { openRuns } from '../../changes/journal';
import { digestOfCluster } from '../../changes/lock/revision';
import { readOwner } from '../../changes/owner';
import { CommandError } from '../system/errors';
import { APPLY_PID_FILE, findHolder } from '../system/pid-file';
import type { TextSink } from '../system/text-sink';
import type { ClusterFiles, SynthesizedCluster } from './deployed-clusters';
import {
  clustersBelow,
  constructsBelow,
  lockPath,
  MissingOutput,
  NoCluster,
  outputPath,
  readPlan,
  selectClusters,
  synthesizedClusters,
} from './deployed-clusters';
import type { UsableOutput } from './last-output';
import { checkOutput, checkWithoutProgram, describeLastOutput, describeOtherLock, readEntry } from './last-output';
import { PROGRAM_SECONDS, programOf } from './output-places';
import type { PlannedOutput } from './planned-output';
import { plannedOutputs } from './planned-output';
import type { Program } from './program';
import { findProjectFolder } from './project-folder';
import type { AppPlan, ProgramOptions } from './run-program';
import { EMERGENCY_NOTE, planProgram } from './run-program';

/**
 * Finds the output that matches the program and the lock, and synthesizes it if necessary. If that is impossible, it
 * takes the last output, because a broken program must not stop a repair. It also works in a subfolder of the project.
 *
 * @param names The requested clusters. Empty for all.
 * @returns Clusters whose folders are relative to the working folder.
 * @throws CommandError if one of them has no output, or only that of another cluster.
 */
export async function findCurrentOutput(
  files: ClusterFiles,
  names: readonly string[],
  err: TextSink,
): Promise<readonly UsableOutput[]> {
  const start = resolve('.');
  const project = files.app === undefined && files.output === undefined ? findProjectFolder() : start;
  if (project === start) return new OutputSearch(files, names, err).find();
  err.write(`Using the project in ${project}.\n`);
  process.chdir(project);
  try {
    const outputs = await new OutputSearch(files, names, err).find();
    return outputs.map((output) => ({ ...output, folder: relative(start, output.folder) || '.' }));
  } finally {
    process.chdir(start);
  }
}

/** What a run of the program has told. */
interface ProgramPlan {
  readonly program: Program;
  readonly apps: readonly AppPlan[];
  readonly clusters: readonly PlannedOutput[];
  readonly hasConstructs: boolean;
}

const ERROR_CODE = /(?<!warning )\bKV\d{4}\b/;
const CANNOT_RUN = 'The program cannot run here (`kvorum plan` shows why).';

/** The search in the project's folder. */
class OutputSearch {
  /** The messages of the program's last run. They are shown only if the command cannot do without it. */
  private messages = '';

  public constructor(
    private readonly files: ClusterFiles,
    private readonly names: readonly string[],
    private readonly err: TextSink,
  ) {}

  public async find(): Promise<readonly UsableOutput[]> {
    const plan = await this.plan().catch((e: unknown) => this.noteFailure(e, CANNOT_RUN));
    try {
      return typeof plan === 'object' ? await this.withProgram(plan) : this.withoutProgram(plan);
    } catch (e) {
      const { messages } = this;
      const outputs =
        e instanceof MissingOutput && ERROR_CODE.test(messages) ? await this.writeForEmergency() : undefined;
      if (outputs !== undefined) return outputs;
      this.err.write(messages);
      throw e;
    }
  }

  private get requested(): OutputRequest {
    return this.names.length === 0 ? 'all' : this.names;
  }

  /** Without an earlier output, as in a new checkout, only the program can write the scripts. Undefined if it fails again. */
  private async writeForEmergency(): Promise<readonly UsableOutput[] | undefined> {
    const read = (apps: readonly AppPlan[]): readonly UsableOutput[] | undefined => {
      if (apps.some(({ errors }) => errors.length > 0)) return undefined;
      return selectClusters(apps.flatMap(plannedOutputs), this.names).map((cluster) => checkOutput(cluster, cluster));
    };
    const outputs = await this.run(programOf(this.files)!, { writes: this.requested, isEmergency: true }, read).catch(
      (e: unknown) => void this.noteFailure(e, ''),
    );
    if (outputs !== undefined) this.err.write(EMERGENCY_NOTE);
    return outputs;
  }

  /** Undefined if there is no program to run. */
  private async plan(): Promise<ProgramPlan | undefined> {
    const program = programOf(this.files);
    if (program === undefined) return undefined;
    return this.run(program, { allowsErrors: true }, (apps) => ({
      program,
      apps,
      hasConstructs: apps.some(({ folder }) => constructsBelow(folder).length > 0),
      clusters: apps.flatMap(plannedOutputs),
    }));
  }

  private async withProgram(plan: ProgramPlan): Promise<readonly UsableOutput[]> {
    const { names, err } = this;
    if (plan.hasConstructs && plan.clusters.length + otherClusters(plan).length === 0) throw new NoCluster();
    const requested = plan.clusters.filter(({ name }) => names.length === 0 || names.includes(name));
    const hasErrors = plan.apps.some(({ errors }) => errors.length > 0);
    let obstacle = hasErrors ? CANNOT_RUN : undefined;
    if (!hasErrors && !requested.every(({ isCurrent }) => isCurrent)) obstacle = await this.synthesize(plan);
    if (obstacle === undefined) this.messages = '';
    else err.write(`${obstacle}\n`);

    const missing = requested.find(({ folder }) => !existsSync(join(folder, 'shape.json')));
    if (missing !== undefined)
      throw new MissingOutput(`${missing.name} has no earlier output in ${missing.folder}: run the program first`);
    const others = otherClusters(plan);
    if (plan.clusters.length + others.length === 0) return this.withoutProgram(undefined);
    const outputs = selectClusters([...plan.clusters, ...others], names).map((cluster) => {
      const planned = requested.find((one) => one === cluster);
      const output = planned === undefined ? checkWithoutProgram(cluster) : checkOutput(cluster, planned);
      if (planned === undefined || (obstacle !== undefined && !planned.isCurrent))
        err.write(describeLastOutput(output));
      return output;
    });
    // The program has not got to the apps after the one that failed.
    return hasErrors ? this.withOtherLocks(outputs) : outputs;
  }

  /** @param obstacle Why the program cannot tell. Undefined if it was not run. */
  private withoutProgram(obstacle: string | undefined): readonly UsableOutput[] {
    const { files, names, err } = this;
    const changed = isOutdated(outputPath(files), names)
      ? 'The program has changed since its last successful synth.'
      : undefined;
    const reason = obstacle ?? changed;
    if (reason !== undefined) err.write(`${reason}\n`);
    const clusters = synthesizedClusters(files, names);
    // A folder that the operator names may be another project's on purpose.
    const isChosen = files.output !== undefined;
    const outputs = isChosen
      ? clusters.map((cluster) => ({
          ...cluster,
          identity: readOwner(cluster.folder).identity ?? readEntry(lockPath(files), cluster)?.identity,
        }))
      : this.withOtherLocks(clusters.map(checkWithoutProgram));
    const hasOlderLock = !isChosen && existsSync(lockPath(files)) && !clusters.every(isForDefaultLock);
    if (reason !== undefined || hasOlderLock) err.write(outputs.map(describeLastOutput).join(''));
    return outputs;
  }

  private withOtherLocks(outputs: readonly UsableOutput[]): readonly UsableOutput[] {
    const doubt = this.names.length === 0 ? describeOtherLock(outputs) : undefined;
    return outputs.map((output) => ({ ...output, doubt: output.doubt ?? doubt }));
  }

  /** Returns why the output could not be written, or undefined if it was. */
  private async synthesize(plan: ProgramPlan): Promise<string | undefined> {
    const { program, clusters } = plan;
    const others = otherClusters(plan);
    const begun = others.find(({ folder }) => openRuns(folder).length > 0);
    if (begun !== undefined)
      return `The output is outdated, but a synth could remove the script of an unfinished runbook in ${begun.folder}.`;
    if ([...clusters, ...others].some(({ folder }) => findHolder(join(folder, APPLY_PID_FILE)) !== undefined)) {
      return 'The output is outdated, but another kvorum command is using it.';
    }
    // The plan has compiled it.
    return this.run({ ...program, compiler: undefined }, { writes: this.requested }, () => undefined).catch(
      (e: unknown) => {
        const summary = this.noteFailure(e, 'The output is outdated, and the synth fails:');
        const lines = this.messages.trimEnd().split('\n');
        return `${summary} ${lines.find((line) => ERROR_CODE.test(line)) ?? lines.at(-1)}`;
      },
    );
  }

  private run<T>(
    program: Program,
    options: Partial<ProgramOptions>,
    read: (apps: readonly AppPlan[]) => T,
  ): Promise<T> {
    this.messages = '';
    const sink: TextSink = { write: (text) => (this.messages += text) };
    return planProgram(program, { folder: '.', seconds: PROGRAM_SECONDS, progress: this.err, ...options }, sink, read);
  }

  private noteFailure(error: unknown, summary: string): string {
    if (!(error instanceof CommandError)) throw error;
    this.messages ||= `${error.message}\n`;
    return summary;
  }
}

/** A program may be run once for each cluster, so its folders can have more clusters than this run. */
function otherClusters({ apps, clusters }: ProgramPlan): readonly SynthesizedCluster[] {
  return [...new Set(apps.map(({ output }) => output))]
    .flatMap((output) => unlessDamaged(() => clustersBelow(output)) ?? [])
    .filter(({ name }) => !clusters.some((planned) => planned.name === name));
}

function isForDefaultLock(cluster: SynthesizedCluster): boolean {
  const deployed = readEntry(lockPath({}), cluster);
  if (deployed === undefined || deployed.identity !== readOwner(cluster.folder).identity) return false;
  return unlessDamaged(() => readPlan(cluster.folder))?.deployed === digestOfCluster(deployed);
}

/** A damaged record must not stop the synth that replaces it. */
export function unlessDamaged<T>(read: () => T): T | undefined {
  try {
    return read();
  } catch (e) {
    if (e instanceof CommandError) return undefined;
    throw e;
  }
}
