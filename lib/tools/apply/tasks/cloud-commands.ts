import type { CloudCommands } from '../../../topology/cluster-step';
import type { ClusterOutput } from '../cluster-output';
import type { CommandLine } from './command-line';

/** The journal entry of a run that has changed security rules ahead of their stack. */
export const OPEN_ACCESS = 'open-access';

/** Whether kvorum manages the cluster's resources in a cloud. */
export function isInCloud({ steps }: ClusterOutput): boolean {
  return steps.some(({ cloud }) => cloud !== undefined);
}

/** A command for the resources of a cluster that is in a cloud. */
export function cloudCommand(cluster: ClusterOutput, name: keyof CloudCommands): CommandLine {
  const words = cluster.steps.find(({ cloud }) => cloud !== undefined)!.cloud![name];
  return { words: words.map((word) => (typeof word === 'string' ? word : cluster.pathOf(word.file))) };
}
