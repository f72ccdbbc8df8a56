import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';

/**
 * The options without which a runbook of the plan does not start. `rebuild-masters` needs the time after which a machine
 * counts as new: that of its first run for this change, so that a second run skips the masters that are done.
 *
 * @param folder The output folder of the cluster.
 * @param plan The digest of the runbook's plan.
 */
export function runbookArguments(folder: string, name: string, plan: string, now = Date.now()): readonly string[] {
  if (name !== 'rebuild-masters') return [];
  const journal = join(folder, 'runbooks', `${name}.journal`);
  const lines = existsSync(journal) ? readFileSync(journal, 'utf8').split('\n') : [];
  const firstRun = lines.find((line) => line.includes(` ${name} ${plan} `)) ?? '';
  // A value such as `yesterday` means another time by now.
  const given = / --since (\d[\d-]*)(?: |$)/.exec(firstRun)?.[1];
  return ['--since', given ?? String(Math.floor((Date.parse(firstRun.split(' ')[0]!) || now) / 1000))];
}
