import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';

import type { StepPhase } from '../../app/synth/step-phases';
import { quoteBashWord } from '../../core/output/bash-word';
import type { StepDelivery, StepWord } from '../../topology/cluster-step';
import { kubectlCommand } from '../system/kubectl';
import type { ClusterOutput, ManifestFile } from './cluster-output';
import { idOf } from './cluster-output';
import { isEncrypted } from './manifest-objects';

/** A program and its arguments. */
export interface CommandLine {
  readonly words: readonly string[];
  /** Whether it needs a kubeconfig. */
  readonly usesApi?: boolean;
  /** Whether it applies secrets, so that only its results may be shown. */
  readonly appliesSecrets?: boolean;
}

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
  const own = run === undefined ? [] : [{ ...resolve(run), ...(needs.includes('kubectl') && { usesApi: true }) }];
  const commands = where === 'host' ? [] : [...own, ...manifests.filter(hasObjects).map(applyManifests)];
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
    until: until && { title: until.title, command: until.run && resolve(until.run) },
    delivers: manifests.length > 0 ? 'manifest' : step.delivers,
    once,
    creates,
  };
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

/** Replaces `kubectl` with the operator's command for it. */
export function commandLine(words: readonly string[]): CommandLine {
  return words[0] === 'kubectl' ? { words: [...kubectlCommand(), ...words.slice(1)], usesApi: true } : { words };
}

/** The command as one types it in a shell. */
export function formatCommand({ words }: CommandLine): string {
  return words.map(quoteBashWord).join(' ');
}

function applyManifests(file: ManifestFile): CommandLine {
  if (!isEncrypted(file)) {
    return { ...commandLine(['kubectl', 'apply', '--filename', file.path]), appliesSecrets: file.isSecret };
  }
  const pipe = [{ words: ['sops', 'decrypt', file.path] }, commandLine(['kubectl', 'apply', '--filename', '-'])];
  const words = ['bash', '-o', 'pipefail', '-c', pipe.map(formatCommand).join(' | ')];
  return { words, usesApi: true, appliesSecrets: true };
}

/** kubectl rejects a file without objects. */
function hasObjects({ path }: ManifestFile): boolean {
  return /^[^#\s-]/m.test(readFileSync(path, 'utf8'));
}
