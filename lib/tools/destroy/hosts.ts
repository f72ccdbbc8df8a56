import { join } from 'node:path';

import type { ApplyRun } from '../apply/apply-run';
import type { ClusterOutput } from '../apply/cluster-output';
import { CREATION_FILE, readCreationRecord } from '../apply/creation/creation-record';
import { runCommand } from '../apply/tasks/run-command';
import { sshTarget } from '../kubeconfig/api-addresses';
import { describeCopiedLock, describeOtherMasters } from '../project/other-cluster';
import { CommandError, suggestSimilar, UsageError } from '../system/errors';
import { rootScriptCommand, sshReason } from '../system/ssh';

/** A host of the lock or of the program. */
export interface ClusterHost {
  /** The name in the lock, if it has a host at this address. */
  readonly name: string;
  readonly role: string;
  readonly address: string | undefined;
}

/** The result of a script on a host. */
export interface HostResult {
  readonly host: ClusterHost;
  readonly output: string;
  /** Why the script or the login failed. */
  readonly error?: string;
}

/** By default, the sshd of a jump host drops connections once more than 10 are logging in. */
const MAX_PARALLEL = 10;

/** All hosts that may have a part of the cluster. One that has left the program may still be a node, and a new one may have begun to join. */
export function hostsOf(
  { deployed, wanted, folder }: ClusterOutput,
  except: readonly ClusterHost[] = [],
): readonly ClusterHost[] {
  const all = [deployed ?? readCreationRecord(folder) ?? wanted, wanted].flatMap(({ hosts }) =>
    Object.entries(hosts).map(([name, { role, address }]) => ({ name, role, address })),
  );
  const keyOf = ({ name, address }: ClusterHost): string => address ?? name;
  return [...Map.groupBy(all, keyOf)].flatMap(([key, [first]]) => (except.map(keyOf).includes(key) ? [] : first!));
}

/** @throws CommandError if the record whose hosts `hostsOf` includes has none of the program's masters. */
export function rejectOtherMasters(cluster: ClusterOutput): void {
  const problem = cluster.deployed === undefined ? describeOtherCreation(cluster) : describeCopiedLock(cluster);
  if (problem === undefined) return;
  throw new CommandError(
    `nothing was changed: ${problem}\nTo destroy the recorded cluster, put its masters back into the program.`,
  );
}

function describeOtherCreation({ folder, wanted }: ClusterOutput): string | undefined {
  const began = readCreationRecord(folder);
  const difference = began && describeOtherMasters(join(folder, CREATION_FILE), began, wanted);
  return difference && `${difference}. If that unfinished creation is another cluster's, remove the file.`;
}

/**
 * The host with a name or an address.
 *
 * @throws UsageError unless there is exactly one. A host that is moving has two addresses.
 */
export function findHost(cluster: ClusterOutput, given: string): ClusterHost {
  const all = hostsOf(cluster);
  const [host, another] = all.filter(({ name, address }) => given === name || given === address);
  if (host === undefined) {
    throw new UsageError(
      `${cluster.name} has no host ${JSON.stringify(given)}${suggestSimilar(
        given,
        all.map(({ name }) => name),
      )}`,
    );
  }
  if (another !== undefined)
    throw new UsageError(`${given} has two addresses; name one: ${host.address}, ${another.address}`);
  return host;
}

/** Runs a bash script as root on several hosts at a time. The results are in the order of the hosts. */
export async function runOnHosts(
  run: ApplyRun,
  hosts: readonly ClusterHost[],
  scriptFor: (host: ClusterHost) => string,
  seconds: number,
): Promise<readonly HostResult[]> {
  const results: HostResult[] = [];
  const queue = hosts.entries();
  const work = async (): Promise<void> => {
    for (const [i, host] of queue) results[i] = await runOnHost(run, host, scriptFor(host), seconds);
  };
  await Promise.all(Array.from({ length: MAX_PARALLEL }, work));
  return results;
}

async function runOnHost(
  { cluster, log, locks }: ApplyRun,
  host: ClusterHost,
  script: string,
  seconds: number,
): Promise<HostResult> {
  if (host.address === undefined) return { host, output: '', error: 'the program has no address for it' };
  const target = sshTarget(cluster, host.address);
  const command = { words: rootScriptCommand(target, seconds), input: { title: 'a script', text: () => script } };
  const { status, stdout, output } = await runCommand(command, { keepsOpen: locks.connections });
  if (status === 0) return { host, output: stdout };
  log.note(`${host.name}:\n${output}`);
  return { host, output: stdout, error: sshReason(target, output, status ?? undefined) || `exit code ${status}` };
}
