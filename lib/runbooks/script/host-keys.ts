import { withValues } from '../../core/output/bash-source';
import type { RunbookCluster } from '../cluster';
import type { Step } from '../step';
import source from './host-keys.sh';

/** The shell functions that ask the operator to trust a new machine. Empty if no step can meet one. */
export function hostKeyPrompts({ parts }: RunbookCluster, steps: readonly Step[]): string {
  const providing = steps.filter(({ effects }) => effects.some(({ type }) => type === 'provide'));
  if (providing.length === 0 && steps.every(({ interactive }) => interactive === undefined)) return '';
  return withValues(source.trimEnd(), {
    kinds: [...new Set(providing.map(({ kind }) => kind))].join(' '),
    find_masters: parts.itself === undefined ? '' : '    find_masters',
  });
}
