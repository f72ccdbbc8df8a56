import { CommandError } from '../../system/errors';
import type { MasterStates } from '../access/master-locks';
import type { ApplyRun } from '../apply-run';
import { formatCommand } from '../tasks/command-line';
import { lastLines, runCommand } from '../tasks/run-command';
import { tasksOf } from '../tasks/tasks';

/**
 * The masters that the infrastructure has already, and that may run a cluster. An interrupted creation explains those
 * whose step is in the journal, and those that answer and have no data.
 *
 * @throws CommandError if the infrastructure cannot tell.
 */
export async function findUnexplainedMasters(
  { cluster, journal }: Pick<ApplyRun, 'cluster' | 'journal'>,
  states: MasterStates,
): Promise<readonly string[]> {
  const mayHaveData = (host: string): boolean => {
    const state = states.get(cluster.wanted.hosts[host]?.address ?? '');
    return state?.type !== 'held' || state.hasData;
  };
  const masters: string[] = [];
  for (const { id, listMasters } of tasksOf(cluster)) {
    if (listMasters === undefined || journal.has(id)) continue;
    const outcome = await runCommand(listMasters);
    if (outcome.status !== 0) {
      throw new CommandError(
        `nothing was changed, because \`${formatCommand(listMasters)}\` cannot tell whether the cluster exists:\n${lastLines(outcome)}`,
      );
    }
    masters.push(...outcome.stdout.split('\n').filter((host) => host !== '' && mayHaveData(host)));
  }
  return masters;
}
