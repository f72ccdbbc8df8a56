import type { MastersOfCluster } from '../changes/compare/changed-masters';
import { hasOtherMasters, movedMasters } from '../changes/compare/changed-masters';
import type { ClusterRecord } from '../changes/lock/cluster-record';
import { fieldAt, stringAt, withoutAbsent } from '../core/schema/fields-at';
import type { ClusterContext } from '../roles/cluster-context';
import type { DistributionInput } from '../roles/roles';
import { plannedHosts, recordedHosts } from '../roles/runbook-hosts';
import { OPERATIONS } from '../runbooks/codes';
import type { RunbookFile } from '../runbooks/file';
import type { RunbookHost } from '../runbooks/host';
import type { Plan } from '../runbooks/plan';
import type { Refusal } from '../runbooks/refusal';
import { isRefusal } from '../runbooks/refusal';
import { safeClusterName } from '../topology/cluster-name';
import type { Host } from '../topology/host';
import { groupOf } from '../topology/host';
import { isResized } from './changes/extra-field-effects';
import { findMachineChange } from './changes/machine-change';
import type { DeckhouseCluster } from './deckhouse-cluster';
import type { DhctlDocument } from './dhctl/dhctl-document';
import { InstallerRegistry } from './dhctl/installer-registry';
import { machineZones } from './dhctl/machine-zones';
import { cloudMasterNames } from './kinds/dhctl/cloud-configuration';
import type { ModuleSettings } from './modules/module-settings';
import { ARBITER } from './nodes/arbiter';
import { joinsByScript } from './nodes/managed-hosts';
import type { StaticNode } from './nodes/static-node';
import { DeckhouseRelease } from './release';
import type { YandexClusterConfigurationProps } from './resources/dhctl-documents';
import type { CloudScaleMastersProps, RebuildMastersProps } from './runbooks/cloud/cloud-deckhouse-runbooks';
import { CloudDeckhouseRunbooks } from './runbooks/cloud/cloud-deckhouse-runbooks';
import type { DeckhouseRunbooksProps } from './runbooks/cluster';
import type { DeckhouseRunbooks } from './runbooks/deckhouse-runbooks';
import { StaticDeckhouseRunbooks } from './runbooks/static/static-deckhouse-runbooks';

/**
 * The runbooks of a cluster. Until a change is accepted, they describe the cluster as recorded in the lock. There are
 * none if the program does not define the hosts.
 */
export function clusterRunbooks(
  context: ClusterContext,
  input: DistributionInput,
  cluster: DeckhouseCluster,
): readonly RunbookFile[] {
  const runbooks = deployedRunbooks(context, input, cluster)?.runbooks;
  if (runbooks === undefined) return [];
  return [...runbooks.files(), ...(runbooks instanceof StaticDeckhouseRunbooks ? scriptRunbook(runbooks, input) : [])];
}

/** The runbook for hosts that join by script. It uses the program's hosts, because new hosts are not in the lock yet. */
function scriptRunbook(runbooks: StaticDeckhouseRunbooks, { hosts: plan }: DistributionInput): readonly RunbookFile[] {
  const hosts = plan.hosts.filter((host) => joinsByScript(plan, host) && host.address.ifFixed !== undefined);
  const groups = [...new Set(hosts.map(groupOf))].map(
    (name) => [name, plannedHosts(hosts.filter((host) => groupOf(host) === name))] as const,
  );
  const runbook = runbooks.addNodes({ groups: Object.fromEntries(groups) });
  return isRefusal(runbook) ? [] : runbook.files();
}

/**
 * The runbooks that bring a cluster to the release and masters set in the program, if Deckhouse can make the change
 * automatically.
 */
export function changePlans(
  context: ClusterContext,
  input: DistributionInput,
  cluster: DeckhouseCluster,
): readonly (Plan | Refusal)[] {
  const deployed = deployedRunbooks(context, input, cluster);
  if (deployed === undefined) return [];
  const { runbooks, props } = deployed;
  const machines = findMachineChange(context.deployed, cluster.dhctl);
  const plans =
    runbooks instanceof CloudDeckhouseRunbooks
      ? [
          ...cloudPlans(runbooks, props, scalingOf(cluster, context), rebuildOf(cluster, context.deployed)),
          ...(machines === undefined ? [] : [runbooks._changeMachines(machines)]),
        ]
      : [
          ...staticPlans(runbooks, props, context, input, managedHosts(cluster)),
          ...nodePlans(runbooks, props, input.hosts.hosts, cluster.staticNodes, context.deployed),
        ];
  return [
    ...releasePlans(runbooks, props.release, cluster),
    // A change that no runbook supports must be made by hand.
    ...plans.filter((plan) => !isRefusal(plan) || plan.code !== OPERATIONS.notServed.code),
  ];
}

function releasePlans(
  runbooks: DeckhouseRunbooks,
  deployed: string,
  { release, modules, dhctl, controlPlaneManager }: DeckhouseCluster,
): readonly (Plan | Refusal)[] {
  if (release.version === deployed) return [];
  const [oldestKubernetes = ''] = release.kubernetesVersions;
  const chosen =
    stringAt(controlPlaneManager.resource._document(), 'spec', 'settings', 'kubernetesVersion') ??
    stringAt(dhctl?.cluster._document(), 'kubernetesVersion');
  const kubernetes = release.defaultKubernetesVersion;
  const isUpgraded =
    chosen?.startsWith('1.') !== true &&
    dhctl !== undefined &&
    kubernetes !== DeckhouseRelease.of(deployed).defaultKubernetesVersion;
  const plan = runbooks.upgradeDeckhouse({
    ...(isUpgraded ? { kubernetes } : {}),
    to: release.version,
    oldestKubernetes,
    ...(modules.some(isOnLts) ? { channel: 'LTS' as const } : {}),
  });
  // The comparison with the lock has already rejected these releases.
  return isRefusal(plan) ? [] : [plan];
}

/** Whether this is the `deckhouse` module on the LTS channel, which skips releases. */
function isOnLts({ resource }: ModuleSettings): boolean {
  const { spec } = resource._document() as {
    readonly spec?: { readonly settings?: { readonly releaseChannel?: string } };
  };
  return resource.name === 'deckhouse' && spec?.settings?.releaseChannel === 'LTS';
}

function membersOf(masters: readonly RunbookHost[], arbiter: RunbookHost | undefined): MastersOfCluster {
  return {
    count: masters.length,
    masters: new Map(masters.map(({ name, address }) => [name, address])),
    arbiter: arbiter === undefined ? undefined : [arbiter.name, arbiter.address],
  };
}

/** The runbook that adds or removes master StaticInstances. */
function staticPlans(
  runbooks: StaticDeckhouseRunbooks,
  deployed: DeckhouseRunbooksProps,
  { masters, arbiter: hasArbiter }: ClusterContext,
  input: DistributionInput,
  managed: readonly string[],
): readonly (Plan | Refusal)[] {
  const to = mastersOf(input);
  const arbiter = arbiterOf(input);
  if (to.length !== masters || hasArbiter !== (arbiter !== undefined)) return [];
  const before = membersOf(deployed.masters, deployed.arbiter);
  const after = membersOf(to, arbiter);
  if (!hasOtherMasters(before, after) || movedMasters(before, after).length > 0) return [];
  const known = [...deployed.masters, ...(deployed.arbiter === undefined ? [] : [deployed.arbiter])];
  const coming = [...to, ...(arbiter === undefined ? [] : [arbiter])].filter(
    ({ name }) => !known.some((host) => host.name === name),
  );
  // Hosts that Deckhouse does not set up must be made masters by hand.
  if (coming.some(({ name }) => !managed.includes(name))) return [];
  return [runbooks.scaleMasters({ to, ...(arbiter === undefined ? {} : { arbiter }) })];
}

/** The runbooks that change the number or the image of masters created by dhctl. */
function cloudPlans(
  runbooks: CloudDeckhouseRunbooks,
  deployed: DeckhouseRunbooksProps,
  scaling: CloudScaleMastersProps,
  rebuild: RebuildMastersProps | undefined,
): readonly (Plan | Refusal)[] {
  const from = deployed.masters.length;
  const { to } = scaling;
  // No runbook adds or removes an arbiter in a cloud.
  if (deployed.arbiter !== undefined || to.length % 2 === 0) return [];
  return [
    ...(to.length === from ? [] : [runbooks.scaleMasters(scaling)]),
    // A single master must be scaled to three before it can be rebuilt.
    ...(from === 1 || rebuild === undefined ? [] : [runbooks.rebuildMasters(rebuild)]),
  ];
}

/**
 * The runbooks that remove workers, turn masters into workers, and hand nodes over to Deckhouse.
 *
 * @param hosts The program's hosts.
 * @param staticNodes The program's hosts that have a StaticInstance.
 */
function nodePlans(
  runbooks: StaticDeckhouseRunbooks,
  props: DeckhouseRunbooksProps,
  hosts: readonly Host[],
  staticNodes: readonly StaticNode[],
  deployed: ClusterRecord | undefined,
): readonly (Plan | Refusal)[] {
  const planned = new Map(hosts.map((host) => [host.name, host]));
  const nodes = (props.workers ?? []).map(({ name }) => name).filter((name) => !planned.has(name));
  return [
    ...(nodes.length === 0 ? [] : [runbooks.removeNodes({ nodes })]),
    ...planDismissals(runbooks, props, planned),
    ...(deployed === undefined ? [] : planAdoptions(runbooks, deployed, planned, staticNodes)),
  ];
}

/** Masters without a StaticInstance become workers in place. The others are removed, and set up again once that change is accepted. */
function planDismissals(
  runbooks: StaticDeckhouseRunbooks,
  { masters, bootstrapped = [] }: DeckhouseRunbooksProps,
  planned: ReadonlyMap<string, Host>,
): readonly (Plan | Refusal)[] {
  const former = masters.flatMap(({ name }) => {
    const host = planned.get(name);
    return host?.role === 'worker' && bootstrapped.includes(name) ? [host] : [];
  });
  const [first] = former;
  const to = [...planned.values()].filter(({ role }) => role === 'master').map(({ name }) => name);
  const isAlone = to.every((name) => masters.some((host) => host.name === name));
  if (first === undefined || !isAlone || former.some((host) => groupOf(host) !== groupOf(first))) return [];
  return [runbooks.scaleMasters({ to, former: 'workers', group: groupOf(first) })];
}

/** Plans the adoption of existing nodes that get a StaticInstance. All nodes in one run must use the same SSHCredentials. */
function planAdoptions(
  runbooks: StaticDeckhouseRunbooks,
  { hosts, objects }: ClusterRecord,
  planned: ReadonlyMap<string, Host>,
  staticNodes: readonly StaticNode[],
): readonly (Plan | Refusal)[] {
  const coming = staticNodes.filter(({ node }) => {
    const isSame = hosts[node.id] !== undefined && hosts[node.id]?.role === planned.get(node.id)?.role;
    return isSame && !Object.hasOwn(objects, `StaticInstance/${node.id}`);
  });
  const [credentials, another] = new Set(coming.map(credentialsOf));
  if (credentials === undefined || another !== undefined) return [];
  return [runbooks.adoptNodes({ nodes: coming.map(({ node }) => node.id), credentials })];
}

function credentialsOf({ resource }: StaticNode): string {
  const { spec } = resource._document() as { readonly spec: { readonly credentialsRef: { readonly name: string } } };
  return spec.credentialsRef.name;
}

/** The runbooks of the deployed cluster, and the cluster data that they use. */
interface DeployedRunbooks {
  readonly runbooks: StaticDeckhouseRunbooks | CloudDeckhouseRunbooks;
  readonly props: DeckhouseRunbooksProps;
}

function deployedRunbooks(
  { deployed, folder, arbiter: isPlanned, masters: replicas }: ClusterContext,
  input: DistributionInput,
  cluster: DeckhouseCluster,
): DeployedRunbooks | undefined {
  // A cluster deployed with another distribution is not converted.
  if (deployed !== undefined && deployed.platform !== 'Deckhouse') return undefined;
  const inCloud = mastersInCloud(cluster, deployed?.masters ?? replicas);
  const masters = inCloud ?? (deployed === undefined ? mastersOf(input) : recordedHosts(deployed, 'master'));
  // A cluster with two masters always has an arbiter.
  const hasArbiter = deployed === undefined ? isPlanned : deployed.masters === 2;
  const arbiter = hasArbiter
    ? (arbiterInCloud(cluster) ?? (deployed === undefined ? arbiterOf(input) : recordedHosts(deployed, 'arbiter')[0]))
    : undefined;
  const members = arbiter === undefined ? masters : [...masters, arbiter];
  const isKnown = masters.length > 0 && members.every(({ address }) => !address.includes(':'));
  if (!isKnown || members.length % 2 === 0 || members.length > 7) return undefined;
  const release = deployed?.version === undefined ? cluster.release : DeckhouseRelease.of(deployed.version);
  if (arbiter !== undefined && !release.has('etcdArbiter')) return undefined;
  const managed = deployed === undefined ? managedHosts(cluster) : managedInRecord(deployed);
  const props: DeckhouseRunbooksProps = {
    name: safeClusterName(folder),
    release: release.version,
    etcd: release.etcdVersion,
    masters,
    ...(arbiter === undefined ? {} : { arbiter }),
    workers:
      deployed === undefined
        ? plannedHosts(input.hosts.hosts.filter(({ role }) => role === 'worker'))
        : recordedHosts(deployed, 'worker'),
    bootstrapped: members.map(({ name }) => name).filter((name) => !managed.includes(name)),
    ...(inCloud && installerOf(cluster)),
  };
  const runbooks = inCloud === undefined ? new StaticDeckhouseRunbooks(props) : new CloudDeckhouseRunbooks(props);
  return { runbooks, props };
}

function mastersOf({ hosts }: DistributionInput): readonly RunbookHost[] {
  return plannedHosts(hosts.hosts.filter(({ role }) => role === 'master'));
}

function arbiterOf({ hosts }: DistributionInput): RunbookHost | undefined {
  return plannedHosts(hosts.hosts.filter(({ role }) => role === 'arbiter'))[0];
}

/** The masters that dhctl creates, with the names it gives them; undefined if the user provides the machines. */
function mastersInCloud(cluster: DeckhouseCluster, count: number): readonly RunbookHost[] | undefined {
  const prefix = prefixOf(cluster);
  if (prefix === undefined) return undefined;
  return cloudMasterNames(prefix, count).map((name) => ({ name, address: name }));
}

/** The arbiter that dhctl creates. */
function arbiterInCloud(cluster: DeckhouseCluster): RunbookHost | undefined {
  const prefix = prefixOf(cluster);
  if (prefix === undefined) return undefined;
  const name = `${prefix}-${ARBITER}-0`;
  return { name, address: name };
}

function prefixOf({ dhctl }: DeckhouseCluster): string | undefined {
  const { cloud } = (dhctl?.cluster._document() ?? {}) as { readonly cloud?: { readonly prefix: string } };
  return cloud?.prefix;
}

/** What scripts need to run the installer. A program without a registry says nothing about the edition of its cluster. */
function installerOf({
  dhctl,
  _registry,
}: DeckhouseCluster): Pick<DeckhouseRunbooksProps, 'repository' | 'sshPublicKey'> {
  const { repository, isDefault } = new InstallerRegistry(dhctl!, _registry);
  const sshPublicKey = stringAt((dhctl!.yandex ?? dhctl!.cloud)?._document(), 'sshPublicKey');
  return { ...(!isDefault && { repository }), ...(sshPublicKey !== undefined && { sshPublicKey }) };
}

function yandexConfigurationOf({ dhctl }: DeckhouseCluster): DhctlDocument | undefined {
  return [dhctl?.yandex, dhctl?.cloud].find((one) => one?.kind === 'YandexClusterConfiguration');
}

/** The masters that the program has in a cloud, with their public addresses if that list only follows their number. */
function scalingOf(cluster: DeckhouseCluster, { masters, deployed }: ClusterContext): CloudScaleMastersProps {
  const to = mastersInCloud(cluster, masters)!;
  const property = 'masterNodeGroup.instanceClass.externalIPAddresses';
  const addresses = fieldAt(yandexConfigurationOf(cluster)?._document(), ...property.split('.'));
  const before = deployed?.fields[`YandexClusterConfiguration ${property}`]?.value;
  return isResized(before, addresses) ? { to, externalIPAddresses: addresses as readonly string[] } : { to };
}

/**
 * What changed in the master machines that dhctl creates: their image, or the zones of some masters. Undefined outside
 * Yandex Cloud, because the library has no schemas for the other clouds' fields.
 */
function rebuildOf(cluster: DeckhouseCluster, deployed: ClusterRecord | undefined): RebuildMastersProps | undefined {
  const yandex = yandexConfigurationOf(cluster);
  if (yandex === undefined) return undefined;
  const document = yandex._document();
  const { masterNodeGroup } = document as unknown as YandexClusterConfigurationProps;
  const now = machineZones(prefixOf(cluster)!, document);
  const moving = Object.entries(now).filter(([key, { value, change }]) => {
    const before = deployed?.fields[key];
    return change === 'moves masters' && before !== undefined && before.value !== value;
  });
  const zones = Object.fromEntries(moving.map(([key, { value }]) => [/^master\/(\S+)/.exec(key)![1]!, String(value)]));
  const fields = new Map(yandex._guardedFields().map(({ property, value }) => [property, value]));
  const changed = (['imageID', 'diskSizeGB', 'diskType'] as const).filter((field) => {
    const property = `masterNodeGroup.instanceClass.${field}`;
    return deployed?.fields[`YandexClusterConfiguration ${property}`]?.value !== fields.get(property);
  });
  const { instanceClass: wanted } = masterNodeGroup;
  const values = Object.fromEntries(changed.map((field) => [field, wanted[field]]));
  const instanceClass = withoutAbsent({ imageID: wanted.imageID, ...values });
  return {
    ...(moving.length > 0 && changed.length === 0 ? {} : { image: wanted.imageID, instanceClass }),
    ...(moving.length === 0 ? {} : { zones }),
  };
}

/** The hosts that have a StaticInstance. */
function managedHosts({ staticNodes }: DeckhouseCluster): readonly string[] {
  return staticNodes.map(({ node }) => node.id);
}

function managedInRecord({ held }: ClusterRecord): readonly string[] {
  return Object.keys(held['scale-masters'] ?? {}).flatMap((key) => /^StaticInstance\/(.+)$/.exec(key)?.[1] ?? []);
}
