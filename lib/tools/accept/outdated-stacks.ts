import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';

import { STACK_DIGEST_FILE, STACK_LIST_FILE } from '../../topology/stack-list';
import { CommandError } from '../system/errors';

/**
 * Rejects Terraform stacks that another synth has written than a cluster's other files. The lock would record a change
 * that Terraform has never seen. A pipeline that has no stacks here has applied them elsewhere.
 *
 * @param folder The cluster's output folder.
 */
export function rejectOutdatedStacks(name: string, folder: string): void {
  const [first = '', ...lines] = readText(join(folder, STACK_LIST_FILE)).split('\n');
  const stacks = join(folder, first.slice('# '.length));
  if (lines.length === 0 || !existsSync(stacks)) return;
  const outdated = lines
    .map((line) => line.split(' '))
    .filter(([id = '', digest]) => readText(join(stacks, id, STACK_DIGEST_FILE)) !== digest)
    .map(([id]) => id);
  if (outdated.length === 0) return;
  throw new CommandError(
    `nothing was accepted: in ${stacks}, these stacks of ${name} differ from the program's: ${outdated.join(', ')}. ` +
      'Run `cdk8s synth` or the program itself, so that it writes everything, and apply the stacks',
  );
}

function readText(path: string): string {
  return existsSync(path) ? readFileSync(path, 'utf8').trimEnd() : '';
}
