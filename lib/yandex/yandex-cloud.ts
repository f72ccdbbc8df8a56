import type { TerraformStack } from 'cdktf';
import { TerraformOutput } from 'cdktf';

import { throwIfProblems } from '../core/errors/diagnostic';
import type { FindingDetails } from '../core/errors/error';
import { Findings } from '../core/errors/findings';
import { checkProps } from '../core/schema/props';
import { writeAssumedZones } from '../roles/assumed-zones';
import type { ClusterContext } from '../roles/cluster-context';
import type { ClusterDescription } from '../roles/cluster-description';
import { etcdDiskAdvice } from '../roles/etcd-disk';
import type { ConfiguredHost, HostPlan, MachineInput, MachinePlan } from '../roles/plans';
import type { ClusterChoice, IInfrastructure } from '../roles/roles';
import type { SettingsSource } from '../roles/settings';
import { readSettings } from '../roles/settings';
import { APPLY_SCRIPT, leavingHosts, writeApplyScript } from '../terraform/apply-steps';
import { ClusterStacks } from '../terraform/cluster-stacks';
import { setStateAddress } from '../terraform/state-address';
import { writeConfigOf, writeEmptyConfig } from '../terraform/user-data';
import { claimName, cloudFolderClaim } from '../topology/cluster-name';
import { ComputeDisk } from './bindings/compute/compute-disk';
import { ComputeInstance } from './bindings/compute/compute-instance';
import { ComputePlacementGroup } from './bindings/compute/compute-placement-group';
import { DataYandexComputeImage } from './bindings/compute/data-yandex-compute-image';
import { YandexProvider } from './bindings/yandex-provider';
import { bootNotes } from './boot-notes';
import { cloudFacts } from './cloud-facts';
import type { Labels } from './cloud-labels';
import { planLabels } from './cloud-labels';
import { CLOUD } from './codes';
import { describeCloud } from './describe-cloud';
import { excludeFromZoneCheck, reportFullZone } from './full-zone';
import { WITHOUT_USER_DATA } from './machine';
import type { YandexMachineProps } from './machine-props';
import { etcdDiskSizeOf, MasterInstance } from './master-instance';
import { validateDisks } from './missing-disks';
import { reportQuotas } from './needed-quotas';
import { validateAccess, validatePodTraffic } from './network/access-checks';
import type { ClusterAccess } from './network/cluster-access';
import { addAccess, allowMetrics } from './network/cluster-access';
import { validateInternetAccess } from './network/internet-access';
import type { SecurityGroups } from './network/security-groups';
import { compareNetworkUsers } from './network/shared-network';
import type { IYandexNetwork } from './network/yandex-network';
import { YandexNetwork } from './network/yandex-network';
import type { LeavingMachine, MachinePlace, PlannedMachine } from './planned-machines';
import {
  cloudHostname,
  defaultHostnamePrefix,
  leavingMachines,
  movedForNoReason,
  plannedMachines,
  publicAddressOf,
} from './planned-machines';
import { RetiredMasterInstance } from './retired-master-instance';
import { locksStates, lockState } from './state-lock';
import { validateAddress, validateCloud, validateHost } from './validate-cloud';
import { WorkerInstance } from './worker-instance';
import type { YandexCloudProps, YandexMachines } from './yandex-cloud-props';
import { isExisting, YANDEX_CLOUD } from './yandex-cloud-props';
import type { YandexCloudSettings } from './yandex-cloud-settings';
import { yandexCloudSettings } from './yandex-cloud-settings';
import { planZones } from './zones-of-hosts';

/** Results of the first step that the last one needs. */
interface Planned extends ClusterAccess {
  readonly stacks: ClusterStacks;
  readonly network: IYandexNetwork;
  readonly masters: readonly PlannedMachine[];
  readonly workers: readonly PlannedMachine[];
  /** Workers that are being removed. Their machines stay until they have left the cluster. */
  readonly leaving: readonly LeavingMachine[];
  readonly placementGroupId: string | undefined;
}

/** Describes the machines for `apply.sh`. The values that can change only on a stopped machine appear in every plan. */
const MACHINE = {
  type: ComputeInstance.tfResourceType,
  disk: ComputeDisk.tfResourceType,
  stopsToSwitch: '"preemptible":true',
  stops: ['"platform_id":"[^"]*"', '"resources":\\[[^]]*"cores":[^]]*]'],
  withoutConfig: WITHOUT_USER_DATA,
} as const;

// A placement group that puts each machine on its own server holds at most five.
const MOST_IN_GROUP = 5;

/**
 * Machines in Yandex Cloud, for distributions that write machine configs, such as `Kubeadm`. It creates Terraform
 * stacks: `CLUSTER-network`, one per master, and `CLUSTER-workers`. The script `apply.sh` in the folder of the cluster
 * applies them in order, one master at a time.
 */
export class YandexCloud implements IInfrastructure {
  /** `Yandex Cloud`. */
  public readonly name = 'Yandex Cloud';
  /** From `bindHosts` on, it has the defaults that depend on the cluster. */
  private props: YandexCloudProps;
  private planned: Planned | undefined;
  private settingsSource: SettingsSource<YandexCloudSettings>;

  /** @throws KV12xx with all problems in one error. */
  public constructor(props: YandexCloudProps) {
    this.props = checkProps('', YANDEX_CLOUD, props, validateCloud);
  }

  /**
   * The settings with their defaults, for policies and tests: a frozen copy without secrets.
   *
   * @throws KV2215 if no cluster uses it yet.
   */
  public get settings(): YandexCloudSettings {
    return readSettings(this, this.settingsSource);
  }

  /** The security groups, whose IDs can be used in the rules of other resources. Undefined until the cluster is created. */
  public get securityGroups(): SecurityGroups | undefined {
    return this.planned?.groups;
  }

  /**
   * The public address of the API's load balancer, as a token for any stack of the app. Undefined without `publicApi`,
   * and until the cluster is created.
   */
  public get apiAddress(): string | undefined {
    return this.planned?.apiAddress;
  }

  /**
   * The public address of the first port of `workers.balancer`, as a token for any stack of the app. Undefined without
   * that balancer, and until the cluster is created.
   */
  public get workersAddress(): string | undefined {
    return this.planned?.workersAddress;
  }

  /** Rejects Deckhouse, whose installer creates the machines. */
  public conflicts({ distribution }: ClusterChoice): readonly FindingDetails[] {
    if (distribution.name !== 'Deckhouse') return [];
    const message = 'Deckhouse cannot use this infrastructure: the installer of Deckhouse creates the machines itself';
    const fix = 'use infrastructure: new DhctlYandexCloud({ ... }) of kvorum/deckhouse';
    return [{ message, property: 'infrastructure', given: this.name, fix }];
  }

  /**
   * The hosts, with fixed addresses, and the stack with the shared resources.
   *
   * @throws KV7113 for a host that cannot be replaced or retired, KV2203 when cdktf is not installed.
   */
  public bindHosts(context: ClusterContext): HostPlan {
    this.props = { ...this.props, hostnamePrefix: this.props.hostnamePrefix ?? defaultHostnamePrefix(context) };
    const { network } = this.props;
    const { name: cluster, deployed } = context;
    claimName(context.chart, () => cloudFolderClaim(this.props.folderId, cluster));
    const zones = planZones(this.props, context.masters, deployed);
    if (this.props.zones === undefined && deployed === undefined) writeAssumedZones(context, zones.ofNetwork);
    const hasStateLock = locksStates(deployed);
    const stacks = new ClusterStacks(context, (stack) => {
      excludeFromZoneCheck(stack);
      new YandexProvider(stack, 'yandex', { folderId: this.props.folderId });
      this.props.backend?.(stack);
      if (hasStateLock) lockState(stack);
    });
    const hasBalancer = this.props.publicApi === true || this.props.workers?.balancer !== undefined;
    const labels = planLabels(context.chart, this.props.labels, hasBalancer || !isExisting(network));
    const stack = stacks.add('network');
    const own = isExisting(network)
      ? network
      : new YandexNetwork(stack, 'network', {
          name: cluster,
          zones: zones.ofNetwork,
          labels: labels.plain,
          ...network,
        });
    const all = plannedMachines(this.props, own, context.masters, zones, deployed);
    throwIfProblems(context.chart, [...validateHost(this.props, all), ...validateAddress(this.props, context.masters)]);
    reportFullZone(context, all, this.props.zones);
    const unknown = movedForNoReason(all, deployed);
    if (unknown !== undefined) Findings.of(context.chart).report(CLOUD.unknownZones, unknown);
    const masters = all.filter(({ host }) => host.role === 'master');
    const workers = all.filter(({ host }) => host.role === 'worker');
    const access = addAccess(stack, this.props, { cluster, networkId: own.networkId, labels }, all);
    compareNetworkUsers(context, own.networkId, this.props, all);
    const placementGroupId =
      masters.length > MOST_IN_GROUP ? undefined : spreadGroup(stack, `${cluster}-masters`, labels.all);
    const staying = workers.map(({ host }) => host.name);
    const leaving = leavingMachines(zones, own, context, staying);
    this.settingsSource = () => yandexCloudSettings(this.props, all);
    this.planned = { ...access, stacks, network: own, masters, workers, leaving, placementGroupId };
    return { hosts: all.map(({ host }) => host), _machineScript: APPLY_SCRIPT };
  }

  /** Describes the effects of changing the machines, disks and networks. */
  public describe(context: ClusterContext): ClusterDescription {
    return describeCloud(context, this.props);
  }

  /** A stack for each master, one for all workers, and the script that applies them. */
  public bindMachines(context: ClusterContext, { machines, distribution }: MachineInput): MachinePlan {
    const { planned, props } = this;
    if (planned === undefined) return {};
    const { stacks, masters, groups, placementGroupId } = planned;
    allowMetrics(groups, distribution);
    reportQuotas(context, props, distribution);
    for (const { type, details } of etcdDiskAdvice(distribution, etcdDiskSizeOf(props.masters))) {
      Findings.of(context.chart).report(type, details);
    }
    const shared = { cluster: context.name, labels: props.labels, serialConsole: props.serialConsole };
    for (const { host, subnet, address, formerly } of masters) {
      const { name } = host;
      const isReplaced = name === props.replacing;
      const destroys = isReplaced ? name : undefined;
      const stack = stacks.add(name, { hosts: [name], master: address, formerly: formerly?.address, destroys });
      const master = new MasterInstance(stack, name, {
        ...{
          ...shared,
          imageId: imageIdIn(stack, props),
          ...sizeOf(props.masters),
          host: name,
          hostname: cloudHostname(props, name),
          subnet,
          address,
          replacing: isReplaced,
          // A single master has the only copy of the data.
          replacingDisk: isReplaced && masters.length > 1,
          keepsPlace: formerly !== undefined,
          placementGroupId,
          publicAddress: publicAddressOf(props.masters, name),
          serviceAccountId: props.masters.serviceAccountId,
        },
        securityGroupIds: [groups.masters.id],
        etcdDiskSize: props.masters.etcdDiskSize,
        userDataFile: writeConfigOf(stack, name, machines),
      });
      if (publicAddressOf(props.masters, name) !== undefined)
        this.addOutput(stack, 'public_address', master._publicAddress);
    }
    if (props.workers !== undefined) this.addWorkers(planned, { ...shared, ...sizeOf(props.workers) }, machines);
    else if (planned.leaving.length > 0) {
      const given = planned.leaving.map(({ name }) => name).join(', ');
      const details = {
        message: '`workers` was removed, but the lock still has workers',
        property: 'infrastructure.workers',
        given,
      };
      Findings.of(context.chart).report(CLOUD.abandonedWorkers, details);
    }
    const leaving = leavingHosts(
      context,
      'master',
      masters.map(({ host }) => host.name),
    );
    for (const host of props.retired ?? []) {
      new RetiredMasterInstance(stacks.add(host, { hosts: [], destroys: host }), host, { host });
      if (!leaving.some(({ name }) => name === host)) continue;
      const details = {
        message: 'the host is retired, but is still a master in the lock',
        property: 'infrastructure.retired',
        given: host,
      };
      Findings.of(context.chart).report(CLOUD.stillMaster, details);
    }
    Findings.of(context.chart).addCheck(() =>
      [
        ...validateAccess(context, props, machines, groups),
        ...validatePodTraffic(props, distribution, groups),
        ...validateDisks(machines),
        ...validateInternetAccess(props, planned.network, machines),
      ].map((found) => ({ ...found, scope: context.chart })),
    );
    const machine = { ...MACHINE, setup: props.os.setup };
    const facts = cloudFacts(context.name, props, [...masters, ...planned.workers]);
    return writeApplyScript(context, machine, facts, stacks, leaving, distribution);
  }

  /** @internal */
  public _bootNotes(): readonly string[] {
    return bootNotes(this.props);
  }

  /** Adds a Terraform output for an address that the operator needs to install the machines. */
  private addOutput(stack: TerraformStack, name: string, value: string): void {
    if (this.props.os.setup === 'installer') new TerraformOutput(stack, name, { value }).overrideLogicalId(name);
  }

  /** Adds the workers' stack. */
  private addWorkers(
    { stacks, workers, leaving, groups }: Planned,
    shared: Omit<YandexMachineProps, 'host' | 'subnet' | 'address' | 'imageId'>,
    machines: readonly ConfiguredHost[],
  ): void {
    const own = this.props.workers!;
    const names = workers.map(({ host }) => host.name);
    const replaced = names.find((name) => name === this.props.replacing);
    const stack = stacks.add('workers', { hosts: names, destroys: replaced });
    const imageId = imageIdIn(stack, this.props);
    const add = (name: string, place: MachinePlace, userDataFile: string | undefined, keepsPlace = false): void => {
      const { subnet, address } = place;
      new WorkerInstance(stack, name, {
        ...shared,
        imageId,
        host: name,
        hostname: cloudHostname(this.props, name),
        subnet,
        address,
        replacing: name === replaced,
        keepsPlace,
        securityGroupIds: [groups.workers.id],
        userDataFile,
        serviceAccountId: own.serviceAccountId,
        coreFraction: own.coreFraction,
        preemptible: own.preemptible,
        publicAddress: publicAddressOf(own, name),
      });
    };
    for (const { host, formerly, ...place } of workers) {
      add(host.name, place, writeConfigOf(stack, host.name, machines), formerly !== undefined);
    }
    for (const { name, ...place } of leaving) add(name, place, writeEmptyConfig(stack, name, this.props.os.setup));
  }
}

function imageIdIn(stack: TerraformStack, { imageId, imageFamily }: YandexCloudProps): string {
  return imageId ?? new DataYandexComputeImage(stack, 'image', { family: imageFamily, folderId: 'standard-images' }).id;
}

function spreadGroup(stack: TerraformStack, name: string, labels: Labels): string {
  // The provider neither imports nor updates the strategy, so an imported group would fail every apply.
  const lifecycle = { ignoreChanges: ['placement_strategy_spread'] };
  const group = new ComputePlacementGroup(stack, 'masters', { name, labels, placementStrategySpread: true, lifecycle });
  setStateAddress(group, name);
  return group.id;
}

type Size = Pick<YandexMachineProps, 'cores' | 'memory' | 'platform' | 'bootDiskSize' | 'diskType'>;

function sizeOf({ cores, memory, platform, bootDiskSize, diskType }: YandexMachines): Size {
  return { cores, memory, platform, bootDiskSize, diskType };
}
