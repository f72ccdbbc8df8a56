import type { HostFacts } from '../../kubeadm/installer/destroy/host-scripts';
import { identifyScript, parseHostFacts } from '../../kubeadm/installer/destroy/host-scripts';
import type { KeyDigests } from '../../kubeadm/props/secrets/known-keys';
import { isClusterCa } from '../../kubeadm/props/secrets/known-keys';
import type { HostsTeardown } from '../../topology/cluster-step';
import { keysIn } from '../accept/accept-changes';
import type { ApplyRun } from '../apply/apply-run';
import type { ClusterOutput } from '../apply/cluster-output';
import { readCreationRecord } from '../apply/creation/creation-record';
import { stopOnProblems } from '../apply/preflight';
import { CommandError } from '../system/errors';
import type { ClusterHost } from './hosts';
import { runOnHosts } from './hosts';
import type { Destruction } from './teardowns';

const ANSWER_SECONDS = 120;

/** A host that has answered, and belongs to no other cluster. */
export interface IdentifiedHost extends ClusterHost, HostFacts {
  /** Whether it has the cluster's CA. Otherwise there is nothing to remove from it. */
  readonly isInCluster: boolean;
}

/**
 * Checks that each host belongs to this cluster, or to none. Two clusters may have the same names, addresses and keys.
 * A machine that does not answer is left out: its hypervisor knows whose it is, also if it has never booted.
 *
 * @throws CommandError with all problems.
 */
export async function identifyHosts(
  run: ApplyRun,
  { hosts: teardown, machines }: Destruction,
  hosts: readonly ClusterHost[],
): Promise<readonly IdentifiedHost[]> {
  const { cluster, log } = run;
  const keys = cluster.deployed?.keys ?? keysIn(cluster.folder);
  if (keys === undefined)
    throw new CommandError(`the hosts cannot be identified without the secrets of ${cluster.name}`);
  const script = identifyScript(teardown, cluster.deployed?.identity);
  const results = await log.during('identifying the hosts', [], () =>
    runOnHosts(run, hosts, () => script, ANSWER_SECONDS),
  );
  const answered = results.flatMap(({ host, output, error }) => {
    if (error !== undefined) return [];
    const facts = parseHostFacts(output);
    return { ...host, ...facts, isInCluster: facts.certificates.some((pem) => isClusterCa(pem, keys)) };
  });
  const masters = answered.filter(({ role }) => role === 'master');
  const fixFor = (name: string): string =>
    machines === undefined ? `To leave it as it is, add --skip-host ${name}` : 'Check where SSH leads';
  const problem = ({ name, address = 'no address' }: ClusterHost, reason: string | undefined): readonly string[] =>
    reason === undefined ? [] : [`${name} (${address}): ${reason.replace(/\.$/, '')}. ${fixFor(name)}`];
  stopOnProblems([
    ...(machines !== undefined ? [] : results.flatMap(({ host, error }) => problem(host, error))),
    ...answered.flatMap((host) =>
      problem(
        host,
        compareKeys(host, keys) ?? compareCluster(host, masters, cluster) ?? compareName(host, cluster, teardown),
      ),
    ),
    ...answered.flatMap(({ name, busyWith }) =>
      busyWith === undefined ? [] : `${name}: another operation is running: ${busyWith}`,
    ),
    ...validateUnrecorded(cluster, masters),
  ]);
  return answered;
}

function compareKeys(
  { certificates, isInCluster, isInstalled, hasData }: IdentifiedHost,
  keys: KeyDigests,
): string | undefined {
  if (certificates.some((pem) => isClusterCa(pem, keys) === false)) return 'it belongs to a cluster with another CA';
  if (hasData && !isInCluster) return "it has the data of a cluster, but not this cluster's CA";
  return isInCluster && !isInstalled ? 'kvorum has not installed it' : undefined;
}

function compareCluster(
  { identity, api }: IdentifiedHost,
  masters: readonly IdentifiedHost[],
  { deployed }: ClusterOutput,
): string | undefined {
  const expected = deployed?.identity ?? masters.find((master) => master.identity !== undefined)?.identity;
  if (identity !== undefined && identity !== expected) {
    return `it belongs to another cluster: its identity is ${identity}, not ${expected ?? 'that of the masters'}`;
  }
  if (api === undefined || api === masters.find((master) => master.api !== undefined)?.api) return undefined;
  return 'it is a node of a running cluster that is not the cluster of these masters';
}

/** Without an installer, a host's own hostname may name its node. */
function compareName(
  { name, address, nodeName = name }: IdentifiedHost,
  { wanted }: ClusterOutput,
  { hasInstaller }: HostsTeardown,
): string | undefined {
  const isPlanned = nodeName === name || wanted.hosts[nodeName]?.address === address;
  return isPlanned || !hasInstaller ? undefined : `it has joined as the node ${nodeName}`;
}

/** Without a lock entry, only an unfinished creation shows that a cluster comes from this program. */
function validateUnrecorded(
  { name, lockPath, deployed, folder, steps }: ClusterOutput,
  masters: readonly IdentifiedHost[],
): readonly string[] {
  const isComplete =
    masters.some(({ isMember, hasData }) => isMember && hasData) &&
    !masters.some(({ isBeingCreated }) => isBeingCreated);
  // Hosts that form the cluster when they boot get no mark.
  const isBooting =
    steps.some(({ creates, run }) => creates === true && run === undefined) && readCreationRecord(folder) !== undefined;
  if (deployed !== undefined || !isComplete || isBooting) return [];
  return [
    `the masters have a complete cluster, but ${name} is not in ${lockPath}. Pull the lock, or run: npx kvorum apply --adopt`,
  ];
}
