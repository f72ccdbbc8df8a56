import { quoteBashWord } from '../../core/output/bash-word';
import type { HostsTeardown, Teardown, TeardownWord } from '../../topology/cluster-step';
import type { ClusterOutput } from '../apply/cluster-output';
import { cloudCommand, isInCloud } from '../apply/tasks/cloud-commands';
import type { CommandLine } from '../apply/tasks/command-line';
import { formatCommand } from '../apply/tasks/command-line';
import { CommandError } from '../system/errors';
import { section } from '../system/section';

/** How the command destroys a cluster. */
export interface Destruction {
  readonly hosts: HostsTeardown;
  /** Undefined if the hosts stay. */
  readonly machines: { readonly list: CommandLine; readonly run: CommandLine } | undefined;
}

/** The commands for a cluster that only a person can destroy. Undefined for any other. */
export function describeManualTeardown(cluster: ClusterOutput): string | undefined {
  const { name, deployed } = cluster;
  const teardowns = teardownsOf(cluster);
  if (!teardowns.some(({ type }) => type === 'manual')) return undefined;
  const format = (words: readonly TeardownWord[]): string => formatCommand(resolve(cluster, words));
  return [
    `# Nothing was changed. These commands destroy ${name} with all its data.\n`,
    isInCloud(cluster) ? '# To let kvorum do that, with its checks and a last backup, add --delete-resources.\n' : '',
    section('# Take a last backup:', deployed === undefined ? [] : [`npx kvorum backup ${quoteBashWord(name)}`]),
    ...teardowns.map((teardown) => {
      if (teardown.type === 'manual') return section(`# ${teardown.title}:`, teardown.commands.map(format));
      return teardown.type === 'machines' ? section('# Destroy the machines:', [format(teardown.run)]) : '';
    }),
    deployed === undefined
      ? section('# Forget the unfinished creation:', [format(['rm', '-f', `${cluster.folder}/apply.journal`])])
      : section('# Remove it from the lock:', [`npx kvorum accept --forget ${quoteBashWord(name)}`]),
  ].join('');
}

/** @throws CommandError if kvorum has not installed the cluster. */
export function destructionOf(cluster: ClusterOutput): Destruction {
  const teardowns = teardownsOf(cluster);
  const hosts = teardowns.find((teardown) => teardown.type === 'hosts');
  const machines = teardowns.find((teardown) => teardown.type === 'machines');
  if (hosts === undefined) {
    throw new CommandError(
      `kvorum has not installed ${cluster.name}, so it does not destroy it. Use the tool that has, ` +
        `and then run: npx kvorum accept --forget ${quoteBashWord(cluster.name)}`,
    );
  }
  if (isInCloud(cluster))
    return { hosts, machines: { list: cloudCommand(cluster, 'list'), run: cloudCommand(cluster, 'destroy') } };
  return {
    hosts,
    machines: machines && { list: resolve(cluster, machines.list), run: resolve(cluster, machines.run) },
  };
}

/** What was created last goes first. */
function teardownsOf({ steps }: ClusterOutput): readonly Teardown[] {
  return steps.flatMap(({ teardown }) => teardown ?? []).reverse();
}

function resolve(cluster: ClusterOutput, words: readonly TeardownWord[]): CommandLine {
  return {
    words: words.map((word) => {
      if (typeof word === 'string') return word;
      return (word.option === undefined ? '' : `${word.option}=`) + cluster.pathOf(word.file);
    }),
  };
}
