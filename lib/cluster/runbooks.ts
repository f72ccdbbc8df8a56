import { Construct } from 'constructs';

import type { FindingDetails } from '../core/errors/error';
import { Findings } from '../core/errors/findings';
import { FileContent, OutputFile } from '../core/output/output-file';
import type { ClusterContext } from '../roles/cluster-context';
import type { RunbookFile } from '../runbooks/file';
import type { Plan } from '../runbooks/plan';
import type { Refusal } from '../runbooks/refusal';
import { isRefusal } from '../runbooks/refusal';
import type { EarlierRuns } from './earlier-runs';
import { planModule } from './plan-module';

const EXECUTABLE = 0o755;
const READABLE = 0o644;

/**
 * Writes the runbooks of a cluster next to its other files. Their text is rendered when they are written.
 *
 * @param runbooks The runbooks for the current cluster.
 * @param plans The runbooks for a change. They replace others with the same name, because `kvorum accept` requires
 * them.
 * @param earlier Runs that were started. Their files are not changed, because a script from another library version may
 * finish the work differently, unless the new script can take over from any state.
 */
export function writeRunbooks(
  { chart, folder, deployed }: ClusterContext,
  runbooks: readonly RunbookFile[],
  plans: readonly (Plan | Refusal)[],
  earlier: EarlierRuns,
): void {
  const ofPlans = plans.flatMap((plan) => (isRefusal(plan) ? [] : plan.files()));
  const files = new Map([...runbooks, ...ofPlans].map((file) => [file.name, file]));
  for (const name of earlier.open) {
    const isTakenOver = files.get(`${name}.sh`)?._takesOver === true && earlier.isFor(name, deployed);
    if (!isTakenOver) for (const file of earlier.filesOf(name)) files.set(file.name, file);
    Findings.of(chart).report(planModule().CHANGES.openRun, describeOpenRun(name, earlier, isTakenOver));
  }
  if (files.size === 0) return;
  const scope = new Construct(chart, 'runbooks');
  for (const { name, text } of files.values()) {
    new OutputFile(scope, name, {
      path: `${folder}/runbooks/${name}`,
      content: FileContent.lazy(text),
      mode: name.endsWith('.sh') ? EXECUTABLE : READABLE,
    });
  }
}

function describeOpenRun(name: string, { shownFolder }: EarlierRuns, isTakenOver: boolean): FindingDetails {
  const [script, journal] = ['sh', 'journal'].map((kind) => `${shownFolder}/${name}.${kind}`);
  return isTakenOver
    ? {
        message: `${name} was started but not finished: the cluster may match neither the lock nor the program`,
        fix: 'run `kvorum apply`. It finishes the change, or rolls it back if you have reverted the program',
      }
    : {
        message: `${name} was started but not finished: its script is kept unchanged`,
        fix: `run ${script} again to continue. Reverting the program undoes nothing. If you have finished or undone the steps by hand, remove ${journal}`,
      };
}
