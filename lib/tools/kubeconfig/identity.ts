import { toPrintable } from '../../core/errors/printable';
import { quoteBashWord } from '../../core/output/bash-word';
import { CommandError } from '../system/errors';

/** The API or a master answers, but belongs to another cluster. */
export class WrongClusterError extends CommandError {}

export const UNCHECKED_IDENTITY =
  "warning: you may not read the namespace kube-system, so the cluster's identity was not checked\n";

/** The commands that give the lock another identity. */
export function adoptionCommands(cluster: string): string {
  const name = quoteBashWord(cluster);
  return `\`kvorum accept --forget ${name}\`, then \`kvorum apply ${name} --adopt\``;
}

/**
 * @param shown What leads to the cluster, such as a kube context.
 * @param fix How to reach the right one.
 * @throws WrongClusterError if both identities are known, and differ.
 */
export function rejectOtherIdentity(
  cluster: string,
  { expected, actual }: Readonly<Record<'expected' | 'actual', string | undefined>>,
  shown: string,
  fix: string,
): void {
  if (expected === undefined || actual === undefined || expected === actual) return;
  throw new WrongClusterError(
    toPrintable(
      `${shown} is not the cluster ${cluster}: its identity is ${actual}, but the lock has ${expected}. ${fix}. ` +
        `If ${cluster} was rebuilt on purpose, restore its snapshot, or run ${adoptionCommands(cluster)}`,
    ),
  );
}
