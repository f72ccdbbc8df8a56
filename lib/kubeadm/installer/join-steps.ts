import type { ClusterContext } from '../../roles/cluster-context';
import type { ClusterStep, StepCondition, Teardown } from '../../topology/cluster-step';
import type { ClusterPlan } from '../props/cluster-plan';
import { hasApplyScript, usesInstaller } from '../props/installed-hosts';
import { recordedNetwork } from '../props/network/recorded-network';
import { applyScriptPath, createsMachines } from './apply-script';
import { applyObjectsStep } from './apply-step';
import { hostsTeardown } from './teardown';

/** `kvorum apply` repeats it for as long as `--wait` allows. */
const READY = ['kubectl', 'wait', '--for=condition=Ready', '--timeout=30s'];

/** The steps that create the cluster: the hosts boot or are installed, and join. Then its objects are applied, if it has any. */
export function joinSteps(
  context: ClusterContext,
  plan: ClusterPlan,
  afterJoin: readonly ClusterStep[],
): readonly ClusterStep[] {
  const folder = `files/${context.folder}`;
  const teardown = hostsTeardown(context, plan);
  const added = addedHosts(context, plan);
  return [
    ...(hasApplyScript(plan)
      ? scriptSteps(plan, folder, teardown, added)
      : [{ ...bootStep(plan, folder, nodesAreReady(plan, added)), _teardown: teardown }]),
    ...afterJoin,
    ...networkSteps(context, plan),
    applyObjectsStep(context),
  ];
}

/** The machines that a running cluster lacks. Only they have to boot, so a worker that is down holds up nothing. */
function addedHosts({ deployed }: ClusterContext, { hosts }: ClusterPlan): readonly string[] {
  if (deployed === undefined) return [];
  return hosts.flatMap(({ name, address }) =>
    Object.hasOwn(deployed.hosts, name) && deployed.hosts[name]!.address === address.ifFixed ? [] : name,
  );
}

function everyHost(added: readonly string[]): string {
  return added.length === 0 ? 'every host' : 'every new host';
}

/** A new cluster gets its Pod network from the first master, because no node becomes Ready without one. */
function networkSteps(
  { deployed, folder }: ClusterContext,
  { props: { network } }: ClusterPlan,
): readonly ClusterStep[] {
  if (deployed === undefined || network.text === undefined || Object.keys(recordedNetwork(network)).length === 0)
    return [];
  const files = [{ file: `files/${folder}/create/network.yaml` }];
  return [{ id: 'network', title: 'Apply the Pod network', where: 'workstation', files, delivers: 'network' }];
}

function scriptSteps(
  plan: ClusterPlan,
  folder: string,
  teardown: Teardown,
  added: readonly string[],
): readonly ClusterStep[] {
  const script = { file: `${folder}/${applyScriptPath(plan)}` };
  const hasInstaller = usesInstaller(plan);
  const booted = { title: `${everyHost(added)} answers over SSH`, run: [script, '--check-boot', ...added] };
  const create: ClusterStep = {
    id: 'create',
    title: 'Create the cluster over SSH',
    where: 'workstation',
    run: [script, '--create-cluster'],
    check: [script, '--create-cluster', '--check'],
    needs: ['ssh'],
    once: true,
    creates: true,
  };
  const join: ClusterStep = {
    id: hasInstaller ? 'install' : 'join',
    title: hasInstaller ? 'Install and join the hosts over SSH' : 'Join new hosts over SSH',
    where: 'workstation',
    run: [script],
    // `--check` would fail before the cluster exists, and before a runbook has run.
    check: [script, '--check-hosts'],
    ...(hasInstaller && { listChanges: [script, '--list-changes'] }),
    needs: ['ssh'],
    delivers: 'host update',
    until: nodesAreReady(plan),
    _teardown: teardown,
  };
  return [
    ...(hasInstaller || createsMachines(plan) ? [] : [bootStep(plan, folder, booted)]),
    ...(plan.props.phase === 'steady' ? [] : [create]),
    join,
  ];
}

function bootStep({ hosts, props }: ClusterPlan, folder: string, until: StepCondition): ClusterStep {
  return {
    id: 'boot',
    title: 'Boot each host with its own Ignition config, in any order',
    where: 'host',
    hosts: hosts.map(({ name }) => name),
    files: hosts.map(({ name }) => ({ file: `${folder}/hosts/${name}/${name}.ign` })),
    once: true,
    ...(props.phase === 'bootstrap' && { creates: true }),
    delivers: 'host update',
    until,
  };
}

function nodesAreReady({ hosts, props: { network } }: ClusterPlan, added: readonly string[] = []): StepCondition {
  const names = added.length === 0 ? hosts.map(({ name }) => name) : added;
  return network.path === undefined && network.text === undefined
    ? { title: 'every host is a node; they become Ready once you have installed a Pod network' }
    : { title: `${everyHost(added)} is a node, and Ready`, run: waitForNodes(names) };
}

/** The command that succeeds once these nodes are Ready. */
export function waitForNodes(names: readonly string[]): readonly string[] {
  return [...READY, ...names.map((name) => `node/${name}`)];
}
