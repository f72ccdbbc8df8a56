import { isCompared } from '../../changes/compare/recorded-fields';
import { quoteBashWord } from '../../core/output/bash-word';
import { readRunningVersion } from '../accept/running-state';
import type { ClusterOutput } from '../apply/cluster-output';
import type { Kubectl } from '../system/kubectl';

/**
 * An import from files may only assume the Deckhouse release. Another one in the program is then a correction or an
 * upgrade, and gets no runbook. So its settings may only be sent to a cluster that already runs it.
 *
 * @param kubectl Undefined in a dry run.
 */
export function validateAssumedRelease(
  { name, deployed, wanted }: ClusterOutput,
  kubectl?: Kubectl,
): readonly string[] {
  if (deployed === undefined || deployed.version === wanted.version || isCompared(deployed, wanted, 'release'))
    return [];
  const running = kubectl && readRunningVersion(kubectl, wanted);
  if (running === wanted.version) return [];
  const known = running === undefined ? `the lock only assumes ${deployed.version}` : `the cluster runs ${running}`;
  return [
    `the program has Deckhouse ${wanted.version}, but ${known}. Set the release that runs, synthesize, and run ` +
      `\`kvorum accept ${quoteBashWord(name)}\`. After that, a newer release gets the runbook upgrade-deckhouse`,
  ];
}
