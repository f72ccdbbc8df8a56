import { HARMLESS_STEP_IDS } from '../runbooks/step';

/**
 * Whether a runbook run has started to change the cluster and has not finished.
 *
 * @param journal The text of its journal, in which each run ends with `END` and the digest of its plan.
 */
export function isOpenRun(journal: string): boolean {
  const lines = journal.trimEnd().split('\n');
  const ended = lines.findLastIndex((line) => line.startsWith('END '));
  return lines.slice(ended + 1).some((line) => {
    const step = / begins (\S+)$/.exec(line)?.[1];
    return step !== undefined && !HARMLESS_STEP_IDS.test(step);
  });
}
