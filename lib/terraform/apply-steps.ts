import { FileContent, OutputFile } from '../core/output/output-file';
import type { ClusterContext } from '../roles/cluster-context';
import type { DistributionPlan, MachinePlan } from '../roles/plans';
import { recordedHosts } from '../roles/runbook-hosts';
import { membersOf } from '../topology/cluster-mark';
import type { CloudCommands, ClusterStep, StepFile, Teardown } from '../topology/cluster-step';
import { ROUTES_FILE } from '../topology/machine-list';
import type { CloudFacts, MachineResource } from './apply-script';
import { applyScript, routesScript } from './apply-script';
import type { ClusterStack, ClusterStacks } from './cluster-stacks';
import { trackResources } from './stack-resources';

/** The path of the script in the cluster's folder. */
export const APPLY_SCRIPT = 'apply.sh';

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
 * @param leaving Masters that no longer have a stack but are still etcd members.
 * @returns The cluster's steps that run the script.
 */
export function writeApplyScript(
  { name, chart, folder }: ClusterContext,
  machine: Omit<MachineResource, 'joinsAtBoot'>,
  cloud: CloudFacts,
  all: ClusterStacks,
  leaving: ReturnType<typeof recordedHosts>,
  { ca, steps = [] }: DistributionPlan,
): MachinePlan {
  // A distribution with a script of its own has written this file for it.
  const path = `${folder}/ca.crt`;
  if (ca !== undefined && !chart.node.findAll().some((one) => OutputFile.isOutputFile(one) && one.path === path)) {
    new OutputFile(chart, 'ca.crt', { path, content: ca });
  }
  const stacks = all.made;
  const applied = { name, folder, stacks, leaving: leaving.map(({ address }) => address) };
  const listResources = trackResources(
    membersOf(chart).filter(({ node }) => stacks.some((one) => one.path === node.path)),
    cloud.findLookup,
  );
  const joinsAtBoot =
    machine.setup === 'ignition' && !steps.some(({ creates, run }) => creates === true && run !== undefined);
  const content = FileContent.lazy(() =>
    applyScript({ ...machine, joinsAtBoot }, cloud, {
      ...applied,
      requiredStacks: all.foreignDependencies(),
      ...listResources(),
    }),
  );
  new OutputFile(chart, APPLY_SCRIPT, { path: `${folder}/${APPLY_SCRIPT}`, content, mode: 0o755 });
  if (cloud.hasGateways) {
    new OutputFile(chart, ROUTES_FILE, { path: `${folder}/${ROUTES_FILE}`, content: routesScript(cloud) });
  }
  const script = { file: `files/${folder}/${APPLY_SCRIPT}` };
  // It has no `delivers`: a new machine is a change of a stack, but joins only after the stacks and their runbook.
  const erase: ClusterStep = {
    id: 'erase-configs',
    title: 'Wait until the hosts have joined, and erase their Ignition configs from the metadata',
    where: 'workstation',
    run: [script, '--erase-configs'],
    needs: ['kubectl'],
  };
  return {
    steps: stacks.map((stack, i) => ({
      ...applyStep(script, stack, joinsAtBoot),
      // Only the first stack can be planned in advance: the others read what it creates.
      ...(i === 0 && { check: [script, '--check'], _cloud: cloudCommands(script, name) }),
    })),
    lastSteps: machine.setup === 'ignition' ? [erase] : [],
  };
}

function cloudCommands(script: StepFile, cluster: string): CloudCommands {
  return {
    refresh: [script, '--refresh'],
    openAccess: [script, '--open-access'],
    replaceLost: [script, '--lost', '--replace'],
    list: [script, '--list-resources'],
    destroy: [script, '--destroy-cluster', cluster],
  };
}

/** The step that applies one stack. */
function applyStep(script: StepFile, stack: ClusterStack, joinsAtBoot: boolean): ClusterStep {
  const { id, path, hosts, master, formerly = master } = stack;
  const until = { title: `https://${formerly}:6443/readyz answers 200`, run: [script, '--is-ready', id] };
  return {
    id: `apply-${id}`,
    title: `Apply the stack ${id}`,
    where: 'workstation',
    hosts,
    run: [script, '--only', id],
    applies: [path],
    delivers: 'stack',
    ...(master === undefined ? {} : { listMasters: [script, '--list-masters', '--only', id] }),
    ...(joinsAtBoot && master !== undefined ? { until } : {}),
    _teardown: destroyStack(id),
  };
}

function destroyStack(id: string): Teardown {
  const folder = { file: `terraform/stacks/${id}` };
  const unprotect = 's/"prevent_destroy": true/"prevent_destroy": false/';
  return {
    type: 'manual',
    title: `Lift the protection of the stack ${id}, and destroy it`,
    commands: [
      ['sed', '-i.orig', unprotect, { file: `${folder.file}/cdk.tf.json` }],
      ['terraform', { ...folder, option: '-chdir' }, 'init'],
      ['terraform', { ...folder, option: '-chdir' }, 'destroy'],
    ],
  };
}
