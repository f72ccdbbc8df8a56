import { existsSync } from 'node:fs';
import { join } from 'node:path';

import type { StepPhase } from '../../../app/synth/step-phases';
import type { StepDelivery, StepWord } from '../../../topology/cluster-step';
import type { Namespaces } from '../../drift/object-namespaces';
import type { ClusterOutput, ManifestFile } from '../cluster-output';
import { idOf } from '../cluster-output';
import type { CommandLine } from './command-line';
import { commandLine, formatCommand } from './command-line';
import { manifestCommands } from './manifest-commands';
import { isEncrypted, objectsIn, selectObjects } from './manifest-objects';

/** A step or a runbook, with the real paths of its files. */
export interface Task {
  readonly id: string;
  readonly title: string;
  readonly hosts: readonly string[];
  /** Whether a person, or the cluster itself, does it. Then `apply` only waits. */
  readonly isManual: boolean;
  readonly commands: readonly CommandLine[];
  /** The files whose objects it sends to the cluster. */
  readonly manifests: readonly ManifestFile[];
  /** What a person needs for it: a command to run on a host, or files. */
  readonly hints: readonly string[];
  readonly needs: readonly string[];
  readonly check?: CommandLine | undefined;
  readonly listChanges?: CommandLine | undefined;
  readonly listMasters?: CommandLine | undefined;
  readonly until?: { readonly title: string; readonly command: CommandLine | undefined } | undefined;
  readonly delivers?: StepDelivery | undefined;
  readonly once?: boolean;
  readonly creates?: boolean | undefined;
}

/** The steps of a cluster, in order. */
export function tasksOf(cluster: ClusterOutput): readonly Task[] {
  return cluster.steps.map((step) => taskOf(cluster, step));
}

function taskOf(cluster: ClusterOutput, step: StepPhase): Task {
  const { title, hosts, where, run, check, until, once, creates, needs = [] } = step;
  const resolve = (words: readonly StepWord[]): CommandLine =>
    commandLine(words.map((word) => (typeof word === 'string' ? word : cluster.pathOf(word.file))));
  const manifests = run === undefined ? cluster.manifestsOf(step) : [];
  const withApi = (words: readonly StepWord[]): CommandLine => ({
    ...resolve(words),
    ...(needs.includes('kubectl') && { usesApi: true }),
  });
  const own = run === undefined ? [] : [withApi(run)];
  const commands = where === 'host' ? [] : [...own, ...manifestCommands(manifests, cluster.deployed?.namespaces)];
  return {
    id: idOf(step),
    title,
    hosts,
    isManual: where === 'host' || (run === undefined && manifests.length === 0),
    commands,
    manifests: where === 'host' ? [] : manifests.filter(hasObjects),
    hints: commands.length > 0 ? [] : [...own.map(formatCommand), ...step.files.map((file) => cluster.pathOf(file))],
    needs: [
      ...needs.map((program) => commandLine([program]).words[0]!),
      ...(manifests.some(isEncrypted) ? ['sops'] : []),
    ],
    check: check && resolve(check),
    listChanges: step.listChanges && resolve(step.listChanges),
    listMasters: step.listMasters && resolve(step.listMasters),
    until: until && { title: until.title, command: until.run && withApi(until.run) },
    delivers: manifests.length > 0 && step.delivers !== 'network' ? 'manifest' : step.delivers,
    once,
    creates,
  };
}

/** Whether a task delivers Kubernetes objects, and so changes no machine. */
export function deliversObjects({ delivers }: Task): boolean {
  return delivers === 'manifest' || delivers === 'network';
}

/** Narrows a task to some of its objects. Undefined if none is left. A task that sends no files stays as it is. */
export function narrowTask(
  task: Task,
  namespaces: Namespaces | undefined,
  isSelected: (key: string) => boolean,
): Task | undefined {
  if (task.manifests.length === 0) return task;
  const manifests = task.manifests.flatMap((file) => selectObjects(file, isSelected) ?? []);
  return manifests.length === 0 ? undefined : { ...task, manifests, commands: manifestCommands(manifests, namespaces) };
}

/** Turns a task that applies manifests into one that waits until somebody else has. */
export function waitForManifests(cluster: ClusterOutput, task: Task): Task {
  const step = cluster.steps.find((one) => idOf(one) === task.id)!;
  const files = cluster.manifestsOf(step).filter((file) => !file.isSecret && !isEncrypted(file) && hasObjects(file));
  const options = files.flatMap(({ path }) => ['--filename', path]);
  const command = files.length === 0 ? undefined : commandLine(['kubectl', 'get', '--output', 'name', ...options]);
  const until = { title: 'the objects exist', command };
  return {
    ...task,
    title: 'Apply the objects with GitOps',
    isManual: true,
    commands: [],
    manifests: [],
    needs: [],
    until,
  };
}

/** Runs a script of the cluster's runbooks. Undefined if the cluster has no such script. */
export function runbookTask(
  { folder }: ClusterOutput,
  name: string,
  title: string,
  args: readonly string[] = [],
): Task | undefined {
  const script = join(folder, 'runbooks', `${name}.sh`);
  if (!existsSync(script)) return undefined;
  const commands = [{ words: [script, ...args], usesApi: true }];
  return { id: name, title, hosts: [], isManual: false, commands, manifests: [], hints: [], needs: ['bash'] };
}

/** kubectl rejects a file without objects. */
function hasObjects(file: ManifestFile): boolean {
  return objectsIn(file).length > 0;
}
