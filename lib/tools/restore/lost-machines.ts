import type { MasterStates } from '../apply/access/master-locks';
import { waitForMasters } from '../apply/access/wait-for-masters';
import type { ApplyRun } from '../apply/apply-run';
import { stopOnProblems } from '../apply/preflight';
import { runCloudCommand } from '../apply/tasks/run-cloud-command';
import type { Task } from '../apply/tasks/tasks';
import { API_SERVER_PORT } from '../kubeconfig/api-addresses';
import { readKnownMachines } from '../project/known-machines';
import { CommandError } from '../system/errors';
import { isListening } from '../system/listening';
import { confirmByTyping } from '../system/question';
import { section } from '../system/section';
import { masterNames, validateProgram } from './validate-restore';

/** The operator's consent to the deletion of machines. */
export interface DeletionConsent {
  /** Whether it was given with `--replace-machines`. */
  readonly replacesMachines: boolean;
  /** Reads a line that the operator types. Undefined at the end of input. */
  readonly readLine: () => string | undefined;
}

/**
 * In a cloud, gives new machines to the masters that do not answer, and waits until they have booted. It does nothing
 * while a master has a control plane, because that one is the better source of data.
 *
 * @throws CommandError if the cluster still runs, the operator declines, or the cloud fails.
 */
export async function replaceLostMachines(run: ApplyRun, install: Task, consent: DeletionConsent): Promise<void> {
  if (findLostMasters(run, await run.holdMasters()).size === 0) return;
  // A master that has restarted has another public address.
  await runCloudCommand(run, 'refresh');
  const lost = findLostMasters(run, await run.holdMasters());
  if (lost.size === 0) return;
  const { machines, apiAddress } = readKnownMachines(run.cluster.folder);
  const isServing = apiAddress !== undefined && (await isListening(apiAddress, API_SERVER_PORT));
  stopOnProblems([
    ...validateProgram(run.cluster),
    ...(isServing ? [`the API answers at ${apiAddress}, so not all masters are lost. Check \`sshClients\``] : []),
  ]);
  const existing = machines.filter(({ host }) => lost.has(host));
  const lines = existing.map(({ host, id, status }) => `${host} (${id}), ${status} in the cloud: ${lost.get(host)}`);
  run.log.write(section('These masters do not answer:', lines));
  if (existing.length > 0) {
    confirmDeletion(
      run,
      existing.map(({ host }) => host),
      consent,
    );
  }
  for (const host of lost.keys()) await runCloudCommand(run, 'replaceLost', host);
  await waitForMasters(run, install, 'restored');
}

/** Why each master does not answer, by name. Empty if another one has a control plane. */
function findLostMasters({ cluster: { wanted } }: ApplyRun, states: MasterStates): ReadonlyMap<string, string> {
  const hasSurvivor = [...states.values()].some(
    (state) => state.type === 'held' && state.hasData && !state.hasKeptData && state.installingFor === '',
  );
  return new Map(
    masterNames(wanted).flatMap((name) => {
      const state = states.get(wanted.hosts[name]!.address ?? '');
      return !hasSurvivor && state?.type === 'unreachable' && state.isSilent?.() === true ? [[name, state.reason]] : [];
    }),
  );
}

function confirmDeletion({ log, options }: ApplyRun, hosts: readonly string[], consent: DeletionConsent): void {
  log.write(
    'If they are only stopped, or SSH is closed for your address, fix that instead: nothing is lost then.\n' +
      'To go on, kvorum deletes these machines with their boot disks, and creates new ones. The etcd disks stay.\n',
  );
  if (consent.replacesMachines || confirmByTyping(`delete ${hosts.join(' ')}`, log, consent.readLine)) return;
  const hint = options.ask === undefined ? '. To go on without a terminal, add --replace-machines' : '';
  throw new CommandError(`it was not confirmed, and nothing was changed${hint}`);
}
