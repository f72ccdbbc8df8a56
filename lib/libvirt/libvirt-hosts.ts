import { Construct } from 'constructs';

import type { FindingDetails } from '../core/errors/error';
import { digestOfKey } from '../core/key-digest';
import { Findings } from '../core/errors/findings';
import { FileContent, OutputFile } from '../core/output/output-file';
import { toYaml } from '../core/output/yaml';
import { checkProps } from '../core/schema/props';
import type { SecretValue } from '../core/secrets/secret-value';
import { bindUserData, validateLogins } from '../machine/cloud-init/user-data';
import type { MachineConfig } from '../machine/config/machine-config';
import { checkMasterCount, HostProblems } from '../roles/check-hosts';
import type { ClusterContext } from '../roles/cluster-context';
import type { ClusterDescription } from '../roles/cluster-description';
import { etcdDiskAdvice } from '../roles/etcd-disk';
import type { MachineChanges } from '../roles/machine-changes';
import type { HostPlan, MachineInput, MachinePlan, PlannedHost } from '../roles/plans';
import type { ClusterChoice, IInfrastructure } from '../roles/roles';
import type { SettingsSource } from '../roles/settings';
import { readSettings } from '../roles/settings';
import { safeClusterName } from '../topology/cluster-name';
import type { ClusterStep } from '../topology/cluster-step';
import { HostAddress } from '../topology/host-address';
import { mergeNodeOptions } from '../topology/node-options';
import { bootNotes } from './boot-notes';
import { describeDomains, waitingDomains } from './changes/describe-domains';
import type { Domain } from './domain';
import { ETCD_DISK_SIZE, planDomains } from './domain';
import { renderDomainXml } from './domain-xml';
import { containerDisk, guestParts, INTERFACE } from './guest-parts';
import type { LibvirtHostsProps, LibvirtNodeOptions, Settings } from './libvirt-hosts-props';
import { LIBVIRT_HOSTS, withDefaults } from './libvirt-hosts-props';
import type { LibvirtHostsSettings } from './libvirt-settings';
import { libvirtSettings } from './libvirt-settings';
import { changeMachines } from './runbooks/change-machines';
import { applyScript, lockedMacs, machineTable } from './scripts/apply';
import { renderHypervisorScript } from './scripts/prepare-hypervisor';
import { validateDisk, validateDomain, validateEndpoint, validatePlacement, validateProps } from './validate';

/**
 * Virtual machines on libvirt hypervisors, for distributions that write machine configs, such as `Kubeadm`.
 *
 * It writes the folder `libvirt/` of the cluster: the XML of a domain for each host, `prepare-hypervisor.sh`, and
 * `apply.sh`, which creates the machines that are missing. The `zone` of a host is the name of its hypervisor.
 * Debian and Ubuntu boot from a cloud image, and get only their users and network from cloud-init.
 */
export class LibvirtHosts implements IInfrastructure {
  /** The name of the network interface of every machine, for `interface` of a `KeepalivedEndpoint`. */
  public static readonly INTERFACE: string = INTERFACE;

  /** `libvirt`. */
  public readonly name = 'libvirt';
  private readonly props: LibvirtHostsProps;
  private settingsSource: SettingsSource<LibvirtHostsSettings>;
  /** The configs of the machines that boot with cloud-init. */
  private seeded: readonly MachineConfig[] = [];

  /** @throws KV12xx for invalid props, KV7503 to KV7507 for sizes, addresses and hypervisors that cannot work. */
  public constructor(props: LibvirtHostsProps) {
    this.props = checkProps('', LIBVIRT_HOSTS, props, (given) => [...validateProps(given)]);
  }

  /**
   * The settings with their defaults, for policies and tests: a frozen copy without secrets.
   *
   * @throws KV2215 if no cluster uses it yet.
   */
  public get settings(): LibvirtHostsSettings {
    return readSettings(this, this.settingsSource);
  }

  /** Rejects Deckhouse, which writes no machine configs. */
  public conflicts({ distribution }: ClusterChoice): readonly FindingDetails[] {
    if (distribution.name !== 'Deckhouse') return [];
    const message =
      'Deckhouse cannot run on libvirt: the machines are set up from machine configs, and Deckhouse writes none';
    const fix = 'use distribution: new Kubeadm({ ... }), or create the machines yourself and use ExistingHosts';
    return [{ message, property: 'infrastructure', given: this.name, fix }];
  }

  /**
   * The hosts, spread over the hypervisors.
   *
   * @throws KV2002 if there is not one address for each master, KV7505 for a MAC address that two hosts have, KV7507 and
   * KV7508 for a host that cannot be configured, replaced or retired, KV7509 for a hypervisor that only the lock has.
   */
  public bindHosts(context: ClusterContext): HostPlan {
    const { settings, domains } = this.planOf(context);
    const problems = new HostProblems(context.chart);
    checkMasterCount(context, settings.masters.addresses.length, problems);
    for (const { type, details } of validateDomain(settings, domains, context.deployed)) problems.add(type, details);
    problems.throwAll();
    this.settingsSource = () => libvirtSettings(settings, domains);
    const platform = settings.os.setup === 'ignition' ? ({ platform: 'qemu' } as const) : {};
    const hosts = domains.map((domain): PlannedHost => ({
      name: domain.host,
      role: domain.role,
      address: HostAddress.fixed(domain.address),
      zone: domain.hypervisor,
      ...nodeOptions(settings[`${domain.role}s`]!, settings.hosts?.[domain.host] ?? {}),
      machine: { os: settings.os, ...platform, parts: guestParts(domain, settings) },
    }));
    return { hosts };
  }

  /** The domains, and the scripts that create them. */
  public bindMachines(context: ClusterContext, { machines, endpoint, distribution }: MachineInput): MachinePlan {
    const { chart, folder } = context;
    const { settings, domains } = this.planOf(context);
    const configs = new Map(machines.map(({ host, config }) => [host.name, config]));
    for (const config of configs.values()) config.add(containerDisk(config));
    this.seeded = [...configs.values()].filter(({ os }) => os.setup === 'installer');
    Findings.of(chart).addCheck(() =>
      [
        ...validateLogins(this.seeded),
        ...validatePlacement(settings, domains),
        ...validateEndpoint(settings, endpoint),
        ...etcdDiskAdvice(distribution, settings.masters.etcdDiskSize ?? ETCD_DISK_SIZE),
        ...domains.flatMap((domain) => [...validateDisk(domain, configs.get(domain.host)!)]),
      ].map((found) => ({ ...found, scope: chart })),
    );

    const scope = new Construct(chart, 'libvirt');
    const write = (name: string, content: string | SecretValue | FileContent): void => {
      const mode = name.endsWith('.sh') ? { mode: 0o755 } : {};
      new OutputFile(scope, name.replace('/', '-'), { path: `${folder}/libvirt/${name}`, content, ...mode });
    };
    for (const domain of domains) write(`${domain.host}.xml`, renderDomainXml(domain, settings));
    for (const config of this.seeded) {
      const files = seedFiles(
        domains.find(({ host }) => host === config.host)!,
        config,
      );
      for (const [name, content] of Object.entries(files)) write(`${config.host}/${name}`, content);
    }
    write('prepare-hypervisor.sh', renderHypervisorScript(settings));
    write('apply.sh', applyScript(settings, domains));
    const macs = context.deployed === undefined ? '' : lockedMacs(context.deployed, domains);
    if (macs !== '') write('locked-macs.txt', macs);
    if (distribution.ca !== undefined) {
      write('ca.crt', distribution.ca);
      write(
        'identity',
        distribution.ca.transformed('key-digest', (pem) => digestOfKey(pem, 64)),
      );
    }
    return steps(`files/${folder}/libvirt`, settings);
  }

  /** Describes the effect of changes to the machines, their disks and their hypervisors. */
  public describe(context: ClusterContext): ClusterDescription {
    const { settings, domains } = this.planOf(context);
    return describeDomains(settings, domains, context.deployed, this.seeded);
  }

  /** @internal */
  public _machineChanges(context: ClusterContext): MachineChanges {
    const { settings, domains } = this.planOf(context);
    const deployed = context.deployed!;
    const changed = waitingDomains('change-machines', settings, domains, deployed);
    const moving = changed.filter(({ host, hypervisor }) => deployed.hosts[host]?.zone !== hypervisor);
    const machines = {
      hosts: changed.map(({ host }) => host),
      moves: new Map(moving.map(({ host, hypervisor }) => [host, hypervisor])),
      table: machineTable(settings, changed),
    };
    return {
      hasLostMasters: waitingDomains('replace-master', settings, domains, deployed).length > 0,
      procedures: (cluster) => (changed.length === 0 ? [] : [changeMachines(cluster, machines)]),
    };
  }

  /** @internal */
  public _bootNotes(context: ClusterContext): readonly string[] {
    const { settings, domains } = this.planOf(context);
    return bootNotes(settings, domains);
  }

  private planOf(context: ClusterContext): { readonly settings: Settings; readonly domains: readonly Domain[] } {
    const settings = withDefaults(this.props, safeClusterName(context.folder));
    return { settings, domains: planDomains(settings, context.deployed) };
  }
}

/** A node's options. Unset options are left out, so that the lock does not record them. */
function nodeOptions(ofRole: LibvirtNodeOptions, own: LibvirtNodeOptions): LibvirtNodeOptions {
  const taints = own.taints ?? ofRole.taints;
  return { ...mergeNodeOptions(ofRole, own), ...(taints && { taints }) };
}

function steps(folder: string, { os, prefix }: Settings): MachinePlan {
  const apply = { file: `${folder}/apply.sh` };
  // It has no `delivers`: a new machine is a change of the infrastructure, but joins only after that and its runbook.
  const erase: ClusterStep = {
    id: 'erase-configs',
    title: 'Wait until the hosts have joined, and erase their Ignition configs from the hypervisors',
    where: 'workstation',
    run: [apply, '--erase-configs'],
  };
  const prepare: ClusterStep = {
    id: 'prepare-hypervisors',
    title: 'Run prepare-hypervisor.sh as root on each hypervisor',
    where: 'workstation',
    files: [{ file: `${folder}/prepare-hypervisor.sh` }],
    once: true,
    check: [apply, '--check-access'],
    until: { title: 'the hypervisors are prepared', run: [apply, '--check-hypervisors'] },
  };
  const create: ClusterStep = {
    id: 'create-machines',
    title: 'Create and start the missing machines',
    where: 'workstation',
    run: [apply],
    delivers: 'stack',
    needs: ['curl'],
    check: [apply, '--check'],
    _teardown: { type: 'machines', list: [apply, '--list-machines'], run: [apply, '--destroy', prefix] },
  };
  return { steps: [prepare, create], lastSteps: os.setup === 'ignition' ? [erase] : [] };
}

/** The files of a machine's NoCloud seed, by name. They contain no secret. `apply.sh` builds an ISO image from them. */
function seedFiles(domain: Domain, config: MachineConfig): Readonly<Record<string, string | FileContent>> {
  return {
    'user-data': bindUserData(config),
    'meta-data': toYaml({ 'instance-id': domain.name, 'local-hostname': domain.host }),
    'network-config': FileContent.lazy(() => config._networkConfig()),
  };
}
