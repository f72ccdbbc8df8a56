import { BashFile } from '../bash-file';
import type { RunbookCluster } from '../cluster';
import type { Step } from '../step';
import source from './unused-space.sh';

const BASH = new BashFile(source);

/** The host function `unused_space`, which decides whether an etcd database is large and mostly unused. */
export const UNUSED_SPACE = BASH.lines('measure');

/** Code that warns of such a database before the first step. Empty if no step adds an etcd member. */
export function unusedSpaceWarning({ hasEtcd }: RunbookCluster, steps: readonly Step[]): string {
  const effects = steps.flatMap((step) => step.effects);
  const addsMember = hasEtcd && effects.some(({ type }) => type === 'join' || type === 'join as arbiter');
  return addsMember ? BASH.lines('warn', { measure: UNUSED_SPACE }) : '';
}
