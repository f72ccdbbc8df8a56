import type { OutputFile } from '../../core/output/output-file';
import { stringAt } from '../../core/schema/fields-at';
import type { ClusterContext } from '../../roles/cluster-context';
import type { HostPlan } from '../../roles/plans';
import type { ClusterStep, StepFile } from '../../topology/cluster-step';
import type { Host } from '../../topology/host';
import type { DeckhouseCluster } from '../deckhouse-cluster';
import { cloudMasterNames } from '../kinds/dhctl/cloud-configuration';
import { hostsAfterDhctl } from '../nodes/cluster-hosts';
import { joinsByScript } from '../nodes/managed-hosts';
import { writeCheckNodesScript } from './check-nodes-script';
import { abortInstallation, destroyByHand, destroyWithScript } from './destroy-commands';
import type { DhctlConfiguration } from './dhctl-configuration';

const READY = ['kubectl', 'wait', '--for=condition=Ready', '--timeout=30m'];

/**
 * The steps that install a Deckhouse cluster: dhctl sets up the first master, or all of them in a cloud; then the
 * objects are applied, and the cluster sets up the other hosts automatically.
 */
export function installSteps(
  context: ClusterContext,
  cluster: DeckhouseCluster,
  plan: HostPlan,
): readonly ClusterStep[] {
  const { dhctl, _bootstrapScript: script } = cluster;
  // A host that has joined needs no step, and may not be reachable from here.
  const isNew = ({ name, bootstrapped }: Host): boolean =>
    bootstrapped !== true && context.deployed?.hosts[name]?.role !== 'worker';
  const byScript = plan.hosts.filter((host) => joinsByScript(plan, host) && isNew(host));
  const master = plan.hosts.find(({ role }) => role === 'master');
  return [
    ...(dhctl === undefined ? [] : [bootstrap(context, dhctl, script)]),
    {
      id: 'apply',
      title: 'Apply the objects of the cluster',
      where: 'workstation',
      applies: [context.chart.node.path],
      delivers: 'manifest',
      _teardown:
        script === undefined ? destroyByHand(cluster, master) : destroyWithScript(cluster, fileOf(script.path)),
    },
    ...(dhctl === undefined ? [] : waitForNodes(context, cluster, dhctl, plan)),
    ...byScript.map((host, i) => joinByScript(context, host, i)),
  ];
}

function bootstrap(
  { firstMaster }: ClusterContext,
  { configFile, connectionFile }: DhctlConfiguration,
  script: OutputFile | undefined,
): ClusterStep {
  return {
    id: 'bootstrap',
    title:
      firstMaster === undefined
        ? 'Install Deckhouse: dhctl makes the masters'
        : `Install Deckhouse on ${firstMaster.name}`,
    where: 'workstation',
    ...(firstMaster === undefined ? {} : { hosts: [firstMaster.name] }),
    once: true,
    creates: true,
    files: [configFile, connectionFile].flatMap((file) => (file === undefined ? [] : [fileOf(file.path)])),
    ...(script && {
      run: [fileOf(script.path)],
      check: [fileOf(script.path), '--check'],
      needs: ['docker|podman'],
      _teardown: abortInstallation(fileOf(script.path)),
    }),
    until:
      firstMaster === undefined
        ? { title: 'all masters are Ready', run: [...READY, 'node', '-l', 'node-role.kubernetes.io/control-plane='] }
        : { title: `${firstMaster.name} is Ready`, run: [...READY, `node/${firstMaster.name}`] },
  };
}

/** The steps in which Deckhouse sets up the other hosts, and then the control plane of each master. */
function waitForNodes(
  context: ClusterContext,
  { release, staticNodes }: DeckhouseCluster,
  dhctl: DhctlConfiguration,
  plan: HostPlan,
): readonly ClusterStep[] {
  const prefix = stringAt(dhctl.cluster._document(), 'cloud', 'prefix');
  const masters =
    prefix === undefined
      ? plan.hosts.flatMap(({ name, role }) => (role === 'master' ? name : []))
      : cloudMasterNames(prefix, context.masters);
  const hosts = hostsAfterDhctl(plan.hosts, context).filter(
    (host) => host.bootstrapped !== true && !joinsByScript(plan, host),
  );
  const instances = new Set(staticNodes.map(({ node }) => node.id));
  const planned = { release, masters, hosts, instances, isInCloud: prefix !== undefined };
  const check = fileOf(writeCheckNodesScript(dhctl, context.folder, planned).path);
  const join: ClusterStep = {
    id: 'nodes',
    title: 'The cluster sets up its other hosts over SSH',
    where: 'host',
    hosts: hosts.map(({ name }) => name),
    delivers: 'host update',
    needs: ['kubectl'],
    until: { title: 'every host runs as a node', run: [check] },
  };
  const controlPlane: ClusterStep = {
    id: 'masters',
    title: 'The cluster sets up the control plane of each master',
    where: 'workstation',
    once: true,
    needs: ['kubectl'],
    until: { title: 'every master works', run: [check, '--masters'] },
  };
  return hosts.length === 0 ? [controlPlane] : [join, controlPlane];
}

/** The ID has a number and not the host name, which may be too long for it. */
function joinByScript({ folder, _hasRunbooks }: ClusterContext, { name, address }: Host, index: number): ClusterStep {
  const hasRunbook = _hasRunbooks !== false && address.ifFixed !== undefined;
  return {
    id: index === 0 ? 'script-nodes' : `script-nodes-${index + 1}`,
    title: `Run the bootstrap script of its node group on ${name}`,
    where: 'workstation',
    hosts: [name],
    ...(hasRunbook ? { run: [fileOf(`${folder}/runbooks/add-nodes.sh`), '--node', name] } : {}),
    delivers: 'host update',
    needs: ['kubectl'],
    until: { title: `${name} is Ready`, run: [...READY, `node/${name}`] },
  };
}

function fileOf(path: string): StepFile {
  return { file: `files/${path}` };
}
