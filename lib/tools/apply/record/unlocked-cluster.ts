import { copyFileSync, cpSync, existsSync } from 'node:fs';
import { join, relative } from 'node:path';

import { PLAN_WITHOUT_LOCK } from '../../../app/planned-app';
import { salvageLock } from '../../accept/damaged-lock';
import type { Program } from '../../project/program';
import { planProgram } from '../../project/run-program';
import { CommandError } from '../../system/errors';
import type { TextSink } from '../../system/text-sink';
import type { ClusterOutput } from '../cluster-output';
import { selectOneCluster } from '../cluster-output';

/**
 * Runs the program without its lock, for just enough to reach a cluster. It writes no output, in which nothing would be
 * held back. What is left of the lock still tells the cluster from others.
 *
 * @param folder An empty folder, which replaces the cluster's output.
 * @throws CommandError if the program fails, or has no such cluster.
 */
export function planWithoutLock(
  program: Program,
  seconds: number,
  selected: string | undefined,
  folder: string,
  err: TextSink,
): Promise<ClusterOutput> {
  const env = { ...program.env, [PLAN_WITHOUT_LOCK]: '1' };
  return planProgram({ ...program, env }, { folder: '.', seconds }, err, (apps) => {
    const { name, wanted, app, folder: planned } = selectOneCluster(apps, selected);
    if (app.lock === null) throw new CommandError(`the app of ${name} has \`lock: false\``);
    cpSync(planned, folder, { recursive: true });
    const ca = join(app.output, name, 'ca.crt');
    if (existsSync(ca)) copyFileSync(ca, join(folder, 'ca.crt'));
    const lockPath = relative('.', app.lock);
    const deployed = salvageLock(lockPath).lock?._moved(name, wanted.moved ?? {}).record;
    const noSteps = {
      rows: [],
      steps: [],
      sharedFiles: [],
      pathOf: String,
      outsideCharts: [],
      constructs: new Map(),
      manifestsOf: () => [],
    };
    return { name, wanted, folder, output: app.output, lockPath, deployed, ...noSteps };
  });
}
