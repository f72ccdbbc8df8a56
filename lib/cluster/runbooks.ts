import { Construct } from 'constructs';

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
 * finish the work differently.
 */
export function writeRunbooks(
  { chart, folder }: ClusterContext,
  runbooks: readonly RunbookFile[],
  plans: readonly (Plan | Refusal)[],
  earlier: EarlierRuns,
): void {
  const ofPlans = plans.flatMap((plan) => (isRefusal(plan) ? [] : plan.files()));
  const files = [...new Map([...runbooks, ...ofPlans, ...earlier.openFiles].map((file) => [file.name, file])).values()];
  if (files.length === 0) return;
  for (const name of earlier.open) {
    const [script, journal] = ['sh', 'journal'].map((kind) => `${earlier.shownFolder}/${name}.${kind}`);
    Findings.of(chart).report(planModule().CHANGES.openRun, {
      message: `${name} was started but not finished: its script is kept unchanged`,
      fix: `run ${script} again to continue. To abandon the run, remove ${journal}`,
    });
  }
  const scope = new Construct(chart, 'runbooks');
  for (const { name, text } of files) {
    new OutputFile(scope, name, {
      path: `${folder}/runbooks/${name}`,
      content: FileContent.lazy(text),
      mode: name.endsWith('.sh') ? EXECUTABLE : READABLE,
    });
  }
}
