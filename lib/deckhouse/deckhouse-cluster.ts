import { Construct } from 'constructs';

import { ErrorCollector } from '../core/errors/error-collector';
import type { OutputFile } from '../core/output/output-file';
import { withoutAbsent } from '../core/schema/fields-at';
import type { ClusterContext } from '../roles/cluster-context';
import type { DistributionInput } from '../roles/roles';
import type { Host, SshAccess } from '../topology/host';
import { groupOf } from '../topology/host';
import { recordedSelector } from './changes/recorded-selectors';
import type { DeckhouseProps } from './deckhouse-props';
import { auditOf, initConfiguration, installOptions, withDefaults } from './defaults';
import { writeBootstrapScript } from './dhctl/bootstrap-script';
import { DhctlConfiguration } from './dhctl/dhctl-configuration';
import type { DhctlProviderPlan } from './dhctl/dhctl-infrastructure';
import { isDhctlInfrastructure } from './dhctl/dhctl-infrastructure';
import type { InstalledHost } from './dhctl/host-checks';
import { migratedInstances } from './dhctl/yandex-migration';
import { ExistingObjects } from './existing-objects';
import type { ModuleSettings } from './modules/module-settings';
import { ControlPlaneManager, GlobalSettings, NodeManager, tolerateDeployedGroups } from './modules/module-settings';
import { addModules } from './modules/platform-modules';
import { SchedulerExtenders } from './modules/scheduler-extenders';
import type { AddNodeGroupOptions } from './nodes/add-node-group';
import { describeHosts, makeNodeGroup, rejectDuplicateName } from './nodes/add-node-group';
import { ARBITER, ARBITER_TRAITS } from './nodes/arbiter';
import { CloudPermanentNodeGroup } from './nodes/cloud-node-group';
import { dhctlHost, hostsAfterDhctl, rejectHostSettings } from './nodes/cluster-hosts';
import { ManagedHosts } from './nodes/managed-hosts';
import { MasterNodeGroup } from './nodes/master-node-group';
import type { NodeGroupBase } from './nodes/node-group-options';
import { mergeTemplate } from './nodes/node-group-options';
import type { NodeSshAccess } from './nodes/node-ssh-access';
import { withoutLineBreak } from './nodes/node-ssh-access';
import { StaticNode } from './nodes/static-node';
import { StaticNodeGroup } from './nodes/static-node-group';
import type { DeckhouseRelease } from './release';
import type { SSHConfigProps } from './resources/dhctl-documents';
import { KNOWN_SIZE } from './rules/nodes/quorum';
import type { DeckhouseRegistry } from './settings/deckhouse-registry';

/** The objects and files of a Deckhouse cluster. */
export class DeckhouseCluster {
  /** ModuleConfig `global`. */
  public readonly globalSettings: GlobalSettings;
  /** ModuleConfig `control-plane-manager`. */
  public readonly controlPlaneManager: ControlPlaneManager;
  /** ModuleConfig `node-manager`; undefined if the program does not set it. */
  public readonly nodeManager: NodeManager | undefined;
  /** Settings of other modules that the program sets: CNI, deckhouse, user-authn, cert-manager. */
  public readonly modules: readonly ModuleSettings[];
  /** The scheduler extenders; undefined if there are none. */
  public readonly schedulerExtenders: SchedulerExtenders | undefined;
  /** NodeGroup `master`. */
  public readonly masterNodeGroup: MasterNodeGroup;
  /** The SSH credentials for hosts that have none of their own; undefined if there are none. */
  public readonly sshAccess: NodeSshAccess | undefined;
  /** The dhctl files; undefined if the infrastructure has neither hosts nor a cloud. */
  public readonly dhctl: DhctlConfiguration | undefined;
  /**
   * The script that runs dhctl; undefined if dhctl needs more than the program has.
   *
   * @internal
   */
  public readonly _bootstrapScript: OutputFile | undefined;
  /**
   * The registry in the settings of the module `deckhouse`.
   *
   * @internal
   */
  public readonly _registry: DeckhouseRegistry | undefined;
  /**
   * The addresses of the hosts that `dhctl destroy` does not clean: it knows only the masters, and the hosts that the
   * cluster has set up. A name stands for an address that the program does not know.
   *
   * @internal
   */
  public readonly _unmanagedWorkers: readonly string[];
  private readonly groups = new Map<string, NodeGroupBase>();
  /** Host groups that the program has not described yet. */
  private readonly undescribed = new Set<NodeGroupBase>();
  private readonly nodes: StaticNode[] = [];

  /** @internal */
  public constructor(
    private readonly context: ClusterContext,
    input: DistributionInput,
    props: DeckhouseProps,
    /** The release that the cluster runs. */
    public readonly release: DeckhouseRelease,
  ) {
    const chart: Construct = context.chart;
    const hosts = hostsAfterDhctl(input.hosts.hosts, context);
    const errors = new ErrorCollector();
    // A rejected part stays undefined but is never used, because the constructor throws at the end.
    const attempt = <T>(part: () => T): T => errors.attempt(part) as T;
    const { infrastructure } = input;
    const provider = isDhctlInfrastructure(infrastructure)
      ? errors.attempt(() => infrastructure.bindDhctl(context))
      : undefined;
    const settings = errors.attempt(() => withDefaults(context, release, props, input));
    const known = new ManagedHosts(context, { ...input.hosts, hosts }, props);
    known.checkGroups(errors);
    // Everything below depends on these parts.
    errors.throwAll();
    const { global, controlPlaneManager } = settings!;
    this.globalSettings = attempt(
      () =>
        new GlobalSettings(chart, 'global', {
          settings: global,
          newestVersion: controlPlaneManager.network !== undefined,
        }),
    );
    this.controlPlaneManager = attempt(
      () =>
        new ControlPlaneManager(chart, 'control-plane-manager', {
          settings: controlPlaneManager,
          ...auditOf(chart.node.path, props, input.audit),
        }),
    );
    const { nodeManager } = props;
    if (nodeManager !== undefined) {
      this.nodeManager = attempt(() => new NodeManager(chart, 'node-manager', { settings: nodeManager }));
    }
    this.modules = addModules(chart, props, (make) => errors.attempt(make));
    const { scheduler: extenders = [] } = input;
    if (extenders.length > 0) {
      this.schedulerExtenders = attempt(() => new SchedulerExtenders(chart, 'scheduler', { extenders }));
    }
    known.makeCredentials(errors);
    if (provider === undefined) known.reportUnreached();
    this.sshAccess = known.sharedCredentials;
    const masters = hosts.filter((h) => h.role === 'master');
    const managed = masters.filter((host) => known.isManaged(host));
    this.masterNodeGroup = attempt(
      () =>
        new MasterNodeGroup(chart, 'master', {
          ...known.traitsOf('master'),
          ...props.masters,
          nodeType: provider === undefined ? 'Static' : 'CloudPermanent',
          ...(provider === undefined && known.countOf('master', masters)),
          ...(managed.length === 0 ? {} : { bootstrapped: masters.length - managed.length }),
        }),
    );
    this.addGroup('master', this.masterNodeGroup, context.masters);
    if (context.deployed !== undefined) ExistingObjects.of(chart)._markDeployed();
    for (const { name, bootstrapped, address } of hosts) {
      if (address.ifFixed === undefined) continue;
      ExistingObjects.of(chart)._addHost({ name, address: address.ifFixed, cluster: chart });
      if (bootstrapped === true) ExistingObjects.of(chart).addNodeAddress(address.ifFixed);
    }
    if (context.arbiter && provider === undefined) attempt(() => this.addArbiter(known));
    for (const { name, options } of provider?.nodeGroups ?? []) {
      this.addGroup(
        name,
        attempt(() => new CloudPermanentNodeGroup(chart, name, options)),
      );
    }
    this.addGroupsOfHosts(known, errors);
    for (const host of [...managed, ...hosts.filter((h) => h.role !== 'master')]) {
      attempt(() => this.addStaticNode(known, host));
    }
    this._unmanagedWorkers = hosts
      .filter((host) => host.role !== 'master' && !known.isManaged(host))
      .map(({ name, address }) => address.ifFixed ?? name);
    if (provider !== undefined || hosts.length > 0) {
      const host = dhctlHost(hosts, context.firstMaster);
      const ssh = known.installerAccessTo(host);
      this.dhctl = attempt(() => this.makeDhctl(props, ssh, host?.address.ifFixed, provider));
      this._registry = props.deckhouse?.registry;
      const installation = {
        release,
        registry: this._registry,
        first: host && this.installedHost(host, ssh)[0],
        others: hosts.flatMap((one) => (one.bootstrapped === true ? [] : this.installedHost(one, known.sshOf(one)))),
        unmanagedWorkers: this._unmanagedWorkers,
        hasInstallerSsh: input.hosts.installerSsh !== undefined,
        isMigratedTooEarly: provider?.migratedClasses !== undefined && context.deployed === undefined,
      };
      this._bootstrapScript = attempt(
        () => this.dhctl && writeBootstrapScript(context, { ...installation, dhctl: this.dhctl }),
      );
    }
    rejectHostSettings(context, hosts, errors);
    errors.throwAll();
    if (context.deployed !== undefined) tolerateDeployedGroups(this.globalSettings, context.deployed);
    if (provider !== undefined) this.keepMigratedMachines(provider);
  }

  /** The node groups, masters first. */
  public get nodeGroups(): readonly NodeGroupBase[] {
    return [...this.groups.values()];
  }

  /** The hosts that the cluster sets up over SSH. */
  public get staticNodes(): readonly StaticNode[] {
    return [...this.nodes];
  }

  /**
   * Adds a node group, or describes an existing group of the program's hosts, which then gets the labels, taints and
   * other options given here. A group can be described only once.
   *
   * @param name The group's name.
   * @param options The node type, labels, taints and settings.
   * @throws KV3006 if the cluster already has a group with this name, KV1204 for an unknown node type, KV1201 for
   * options that hosts cannot have, and the errors of the group's class.
   */
  public addNodeGroup(name: string, options: AddNodeGroupOptions = {}): NodeGroupBase {
    const group = this.groups.get(name);
    if (group === undefined) {
      const made = makeNodeGroup(this.context.chart, name, options, recordedSelector(this.context.deployed, name));
      this.groups.set(name, made);
      return made;
    }
    if (!this.undescribed.has(group)) return rejectDuplicateName(this.context.chart, name);
    describeHosts(group, options);
    this.undescribed.delete(group);
    return group;
  }

  /** Runs last, because it needs a valid provider configuration. */
  private keepMigratedMachines({ yandex, migratedClasses }: DhctlProviderPlan): void {
    if (yandex === undefined || migratedClasses === undefined) return;
    for (const [name, cloudInstances] of migratedInstances(yandex, migratedClasses)) {
      const { kind, name: className } = cloudInstances.classReference;
      ExistingObjects.of(this.context.chart).addInstanceClass(kind, className);
      this.groups.get(name)?.resource._addToSpec({ cloudInstances });
    }
  }

  private addArbiter(known: ManagedHosts): void {
    const traits = known.traitsOf(ARBITER);
    const options = {
      disruptions: { approvalMode: 'Manual' } as const,
      ...traits,
      ...mergeTemplate(ARBITER_TRAITS, traits),
      ...known.countOf(ARBITER, known.arbiters),
    };
    this.groups.set(ARBITER, new StaticNodeGroup(this.context.chart, ARBITER, options));
  }

  private addGroupsOfHosts(known: ManagedHosts, errors: ErrorCollector): void {
    for (const [name, members] of known.workers) {
      const traits = known.traitsOf(name);
      const options = { ...traits, ...known.countOf(name, members) };
      const group = errors.attempt(() => new StaticNodeGroup(this.context.chart, name, options));
      this.addGroup(name, group, members.length);
      if (group !== undefined && Object.keys(traits).length === 0) this.undescribed.add(group);
    }
  }

  /** Records the group's node count for the rules, because the manifest does not always show it. */
  private addGroup(name: string, group: NodeGroupBase | undefined, size?: number): void {
    if (group === undefined) return;
    this.groups.set(name, group);
    if (size !== undefined) Object.defineProperty(group.resource, KNOWN_SIZE, { value: size });
  }

  // Hosts get their own scope, because a host may have the same name as a group.
  private hostScope(): Construct {
    return this.context.chart.node.tryFindChild('nodes') ?? new Construct(this.context.chart, 'nodes');
  }

  private addStaticNode(known: ManagedHosts, host: Host): void {
    const credentials = known.credentialsFor(host);
    if (credentials === undefined || host.bootstrapped === true) return;
    const address = this.context.fixedAddressOf(host, 'a StaticInstance');
    const labels = known.selectorOf(groupOf(host)).matchLabels ?? {};
    this.nodes.push(new StaticNode(this.hostScope(), host.name, { address, labels, credentials }));
  }

  /** Empty if the host's address is not known. */
  private installedHost(host: Host, ssh: SshAccess | undefined): readonly InstalledHost[] {
    const { name, role, address } = host;
    const group = this.groups.get(role === 'arbiter' ? ARBITER : groupOf(host));
    return address.ifFixed === undefined ? [] : [{ name, address: address.ifFixed, role, ssh, group }];
  }

  private makeDhctl(
    props: DeckhouseProps,
    ssh: SshAccess | undefined,
    host: string | undefined,
    provider: DhctlProviderPlan | undefined,
  ): DhctlConfiguration {
    const cloud = provider === undefined ? undefined : { provider: provider.provider, prefix: provider.prefix };
    const networks = props.internalNetworkCIDRs;
    const sshConfig = sshConfigOf(ssh, this.release);
    return new DhctlConfiguration(this.context.chart, 'dhctl', {
      path: `${this.context.folder}/dhctl/config.yml`,
      cluster: withoutAbsent({
        ...installOptions(props),
        clusterType: cloud === undefined ? ('Static' as const) : ('Cloud' as const),
        cloud,
      }),
      ...withoutAbsent({ init: initConfiguration(props, this.release), cloud: provider?.cloud }),
      ...(networks === undefined ? {} : { static: { internalNetworkCIDRs: networks } }),
      ...(provider?.yandex === undefined ? {} : { yandex: provider.yandex }),
      ...(sshConfig === undefined || host === undefined ? {} : { sshConfig, sshHosts: [{ host }] }),
    });
  }
}

/**
 * The SSHConfig that dhctl uses to log in to the first master.
 *
 * @returns Undefined if the release cannot log in with the given credentials. The operator then passes arguments to
 * dhctl.
 */
function sshConfigOf(ssh: SshAccess | undefined, release: DeckhouseRelease): SSHConfigProps | undefined {
  if (ssh === undefined) return undefined;
  const { user, privateKey, port, extraArgs } = ssh;
  // dhctl prompts for the password in releases whose file has no field for it.
  const sudoPassword = release.has('sudoPasswordInSshConfig') ? ssh.sudoPassword : undefined;
  if (privateKey === undefined && sudoPassword === undefined) return undefined;
  return withoutAbsent({
    sshUser: user,
    sshAgentPrivateKeys: privateKey && [{ key: privateKey }],
    sudoPassword: sudoPassword && withoutLineBreak(sudoPassword),
    sshPort: port,
    sshExtraArgs: extraArgs,
  });
}
