import { accessSync, constants, statSync } from 'node:fs';

import { downgradeConsent } from '../../tools/accept/newer-release';
import { ApplyRun, NO_CHOICES } from '../../tools/apply/apply-run';
import { synthesizeInEmergency } from '../../tools/apply/cluster-output';
import { reportStatus } from '../../tools/apply/health';
import { rejectNewerCluster } from '../../tools/apply/review/newer-cluster';
import { runTasks } from '../../tools/apply/tasks/run-tasks';
import { runbookTask } from '../../tools/apply/tasks/tasks';
import { adoptionCommands } from '../../tools/kubeconfig/identity';
import { validateServer } from '../../tools/kubeconfig/save-kubeconfig';
import { parseTimeout } from '../../tools/project/planned-apps';
import { requireProgram } from '../../tools/project/program';
import { restoreCluster } from '../../tools/restore/restore-cluster';
import { CommandError, UsageError } from '../../tools/system/errors';
import { formatKvorum, invocationOf } from '../../tools/system/invocation';
import { readLine, terminalQuestion } from '../../tools/system/question';
import { ACCEPT_HOST_KEYS } from '../../tools/system/ssh';
import type { TextSink } from '../../tools/system/text-sink';
import type { Args } from '../args/parse';
import { exitCodeOfStatus } from '../exit-codes';

/** Restores a cluster from a snapshot, also after the loss of all masters. It does not change the lock. */
export async function restore({ positionals, values }: Args<'restore'>, out: TextSink, err: TextSink): Promise<number> {
  const isFromDisk = values['from-disk'] === true;
  const [snapshot, name, another] = isFromDisk ? [undefined, ...positionals] : positionals;
  if (isFromDisk && (another !== undefined || (name !== undefined && isReadableFile(name))))
    throw new UsageError('with --from-disk, name no snapshot, and at most one cluster');
  if ((snapshot === undefined && !isFromDisk) || another !== undefined)
    throw new UsageError('name one snapshot, and at most one cluster');
  const { context, server, round } = values;
  if (round !== undefined && !/^\d+$/.test(round))
    throw new UsageError(`--round ${JSON.stringify(round)} is not a number`);
  validateServer(server);
  const seconds = parseTimeout(values.timeout);
  const waitSeconds = values.wait === undefined ? undefined : parseTimeout(values.wait, '--wait');
  if (snapshot !== undefined && !isReadableFile(snapshot))
    throw new CommandError(`the snapshot ${snapshot} is not a file that can be read`);
  const program = requireProgram(values.app);
  const synthesize = (): ReturnType<typeof synthesizeInEmergency> => synthesizeInEmergency(program, seconds, name, err);
  if (values['accept-host-keys'] === true) process.env[ACCEPT_HOST_KEYS] = '1';

  const invocation = invocationOf(['restore', ...positionals], values, name);
  const options = {
    ...NO_CHOICES,
    ...downgradeConsent(values),
    context,
    server,
    waitSeconds,
    ask: terminalQuestion(),
    invocation,
    synthesize,
  };
  const run = new ApplyRun(await synthesize(), options, out, 'restore');
  return run.perform(async () => {
    rejectNewerCluster(run);
    await restoreCluster(run, {
      snapshot,
      isForeign: values.foreign === true,
      round,
      replacesMachines: values['replace-machines'] === true,
      setsDataAside: values['set-data-aside'] === true,
      fromDiskCommand: formatKvorum(['restore', ...positionals.slice(1)], { ...values, 'from-disk': true }),
      readLine,
    });
    return checkResult(run);
  });
}

/** A cluster with problems is not backed up, because that snapshot would become the newest one. */
async function checkResult(run: ApplyRun): Promise<number> {
  const { name, lockPath, deployed, rows } = run.cluster;
  const status = await reportStatus(run);
  const backup = runbookTask(run.cluster, 'back-up', 'Back up the restored cluster');
  if (status === 0 && backup !== undefined) await runTasks(run, [backup]);
  run.journal.remove();
  run.log.write(
    `${name} is restored${status === 0 ? '' : ', but has the problems above'}.${run.api.describeKubeconfig()}\n`,
  );
  run.log.write(
    'It has the objects of the snapshot. To deliver those that the program has added or changed since, run: kvorum apply\n',
  );
  if (deployed === undefined) run.log.write(`It is not in ${lockPath}. To record it, run: kvorum apply --adopt\n`);
  const { identity = deployed?.identity } = await run.api.connect();
  if (deployed?.identity !== undefined && identity !== deployed.identity) {
    run.log.write(`It now has the identity of the snapshot's cluster. To record that, run ${adoptionCommands(name)}\n`);
  }
  if (rows.length > 0) run.log.write('The program has changes that are not applied yet: see kvorum plan\n');
  return exitCodeOfStatus(status);
}

function isReadableFile(path: string): boolean {
  try {
    accessSync(path, constants.R_OK);
    return statSync(path).isFile();
  } catch {
    return false;
  }
}
