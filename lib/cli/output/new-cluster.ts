import type { StepPhase } from '../../app/synth/step-phases';
import { describeShape } from '../../changes/change-report';
import { kindOf, nameOf } from '../../changes/lock/object-keys';
import { isKubernetesObject, RESOURCE } from '../../changes/lock/tracked-fields';
import { quoteBashWord } from '../../core/output/bash-word';
import { paint, PLAIN } from '../../core/terminal/style';
import { stepsOf } from '../../tools/apply/cluster-output';
import type { SynthesizedCluster } from '../../tools/project/deployed-clusters';

/**
 * What `kvorum apply` would create for a cluster that is not in the lock. Empty if no step creates it.
 *
 * @param steps The steps of all clusters of its app.
 */
export function describeNewCluster(
  { name, wanted }: SynthesizedCluster,
  steps: readonly StepPhase[],
  style = PLAIN,
): string {
  const own = stepsOf(name, steps);
  if (!own.some(({ creates }) => creates)) return '';
  const keys = Object.keys(wanted.objects);
  const objects = [...Object.keys(wanted.network ?? {}), ...keys.filter((key) => isKubernetesObject(wanted, key))];
  const parts = [
    ...keys.filter((key) => kindOf(key) === RESOURCE).map(nameOf),
    ...Object.entries(wanted.hosts).map(([host, { role, address = '' }]) => `${role} ${host}  ${address}`.trimEnd()),
    ...objects.map((key) => key.replace('/', ' ')),
  ];
  return [
    `${name} (${describeShape(wanted)}) is not in the lock. \`kvorum apply\` would create:`,
    ...parts.map((part) => `  ${paint(`+ ${part}`, 'green', style)}`),
    '',
    'To create it:',
    ...own.map(({ title }, i) => `  ${i + 1}. ${title}`),
    `For the commands and the final checks, run \`npx kvorum apply ${quoteBashWord(name)} --dry-run\`.\n`,
  ].join('\n');
}
