import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { basename, join } from 'node:path';

import { HARMLESS_STEP_IDS } from '../runbooks/step';

/** The files next to a cluster's runbooks, sorted. */
export function runbookFiles(folder: string): readonly string[] {
  const runbooks = join(folder, 'runbooks');
  return existsSync(runbooks) ? readdirSync(runbooks).sort() : [];
}

/** The runbooks in a cluster's folder that have started to change it, and have not finished. */
export function openRuns(folder: string): readonly string[] {
  return runbookFiles(folder)
    .filter((name) => name.endsWith('.journal') && isOpenRun(readFileSync(join(folder, 'runbooks', name), 'utf8')))
    .map((name) => basename(name, '.journal'));
}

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
