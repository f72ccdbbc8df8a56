import { OutputFile } from '../core/output/output-file';
import type { SecretValue } from '../core/secrets/secret-value';
import type { ClusterContext } from '../roles/cluster-context';
import { recordedHosts } from '../roles/runbook-hosts';
import type { ClusterStep } from '../topology/cluster-step';
import type { MachineResource } from './apply-script';
import { applyScript } from './apply-script';
import type { ClusterStack } from './cluster-stacks';

/** Hosts that have been removed from the program. They belong to the cluster until their runbook is done and accepted. */
export function leavingHosts(
  { deployed }: ClusterContext,
  role: 'master' | 'worker',
  hosts: readonly string[],
): ReturnType<typeof recordedHosts> {
  if (deployed === undefined) return [];
  return recordedHosts(deployed, role).filter(({ name }) => !hosts.includes(name));
}

/**
 * Writes the script that applies the stacks, and the certificate with which it verifies the API servers.
 *
 * @param machine The resources for machines.
 * @param stacks The stacks, in order.
 * @param leaving Masters that no longer have a stack but are still etcd members.
 * @param ca The cluster's CA certificate; undefined if the distribution has none.
 * @returns The cluster's steps that run the script.
 */
export function writeApplyScript(
  { chart, folder }: ClusterContext,
  machine: MachineResource,
  stacks: readonly ClusterStack[],
  leaving: ReturnType<typeof recordedHosts>,
  ca: SecretValue | undefined,
): readonly ClusterStep[] {
  // A distribution with an installer writes this file for its own script.
  if (ca !== undefined && machine.setup === 'ignition') {
    new OutputFile(chart, 'ca.crt', { path: `${folder}/ca.crt`, content: ca });
  }
  const addresses = leaving.map(({ address }) => address);
  const content = applyScript(machine, folder, stacks, addresses);
  new OutputFile(chart, 'apply.sh', { path: `${folder}/apply.sh`, content, mode: 0o755 });
  if (machine.setup === 'installer') return applySteps(folder, stacks, false).map(({ until: _, ...step }) => step);
  const erase: ClusterStep = {
    id: 'erase-configs',
    title: 'Wait until the hosts have joined, and erase their Ignition configs from the metadata',
    where: 'workstation',
    run: [{ file: `files/${folder}/apply.sh` }, '--erase-configs'],
  };
  return [...applySteps(folder, stacks, ca !== undefined), erase];
}

/** The steps that create or change the machines: one per stack, and after each master a wait for its API server. */
function applySteps(folder: string, stacks: readonly ClusterStack[], hasCa: boolean): readonly ClusterStep[] {
  const script = { file: `files/${folder}/apply.sh` };
  return stacks.map(({ id, path, hosts, master, formerly = master }): ClusterStep => {
    const url = `https://${formerly}:6443/readyz`;
    const run = ['curl', '--fail', '--silent', '--show-error', '--cacert', { file: `files/${folder}/ca.crt` }, url];
    return {
      id: `apply-${id}`,
      title: `Apply the stack ${id}`,
      where: 'workstation',
      hosts,
      run: [script, '--only', id],
      applies: [path],
      ...(master === undefined ? {} : { until: { title: `${url} answers 200`, ...(hasCa ? { run } : {}) } }),
    };
  });
}
