import { KvorumError, raise } from '../core/errors/error';
import { Findings } from '../core/errors/findings';
import { show, typeName } from '../core/errors/format';
import { hasMark } from '../core/mark';
import { fieldHint } from '../core/schema/field-hints';
import { snapshot } from '../core/schema/snapshot';
import { isPlain } from '../core/schema/type-guards';
import { Ipv4 } from '../core/values/ip';
import type { IMachinePart } from '../machine/config/machine';
import type { MachineOs } from '../machine/config/machine-os';
import type { MachinePlatform } from '../machine/config/platform';
import { TOPOLOGY } from '../topology/codes';
import type { Host, HostRole } from '../topology/host';
import { HostAddress } from '../topology/host-address';
import { NODE_OPTIONS } from '../topology/node-options';
import { tolerated } from '../topology/quorum';
import { checkGroups } from './check-groups';
import { checkAddress, checkHostFields, checkMasterCount, checkUnique, HostProblems } from './check-hosts';
import { checkAccess } from './check-ssh-access';
import type { ClusterContext } from './cluster-context';
import type { ExistingHostsProps, ExistingWorker } from './existing-hosts-props';
import type { ExistingHostsSettings } from './existing-hosts-settings';
import { existingHostsSettings } from './existing-hosts-settings';
import type { HostMachine, HostPlan, MachinePlan, PlannedHost } from './plans';
import type { IInfrastructure } from './roles';
import type { SettingsSource } from './settings';
import { readSettings } from './settings';

/** Existing machines: bare metal, or virtual machines that kvorum does not manage. */
export class ExistingHosts implements IInfrastructure {
  /** `existing hosts`. */
  public readonly name = 'existing hosts';
  /** The machines already exist. */
  public readonly createsMachines: boolean = false;
  private settingsSource: SettingsSource<ExistingHostsSettings>;

  public constructor(private readonly props: ExistingHostsProps) {}

  /**
   * The settings with their defaults, for policies and tests: a frozen copy without secrets.
   *
   * @throws KV2215 if no cluster uses it yet.
   */
  public get settings(): ExistingHostsSettings {
    return readSettings(this, this.settingsSource);
  }

  /**
   * Returns the hosts of the program.
   *
   * @throws KV2002 for the wrong number of masters, KV2003 for a duplicate name or address, KV2004 for a host without a
   * usable name or address, KV2006 for access without credentials.
   */
  public bindHosts(context: ClusterContext): HostPlan {
    const problems = new HostProblems(context.chart);
    const { masters, workers = [], arbiter, ssh, installerSsh, groups, ...others } = this.propsFor(context);
    const { os, platform, parts, ...unknown } = others;
    const all: MachineOfAll = { os, platform, parts };
    checkMachine(all, 'infrastructure', problems);
    const masterHosts = readHosts(masters, 'master', 'infrastructure.masters', all, problems);
    const workerHosts = readHosts(workers, 'worker', 'infrastructure.workers', all, problems);
    const arbiters =
      arbiter === undefined ? [] : [readHost(arbiter, 'arbiter', 'infrastructure.arbiter', all, problems)];
    checkCounts(context, masterHosts.length, arbiters.length, problems);
    const hosts = [...masterHosts, ...arbiters, ...workerHosts];
    checkUnique(hosts, problems);
    checkAccess(ssh, 'infrastructure.ssh', problems);
    checkAccess(installerSsh, 'infrastructure.installerSsh', problems);
    checkGroups(groups, hosts, problems);
    for (const key of Object.keys(unknown)) {
      const details = {
        message: 'the description of the hosts has an unknown property',
        property: `infrastructure.${key}`,
        allowed: 'masters, workers, arbiter, ssh, installerSsh, groups, os, platform, parts',
      };
      problems.add(TOPOLOGY.badHost, details);
    }
    problems.throwAll();
    warnOfSharedZones(context, [...masterHosts, ...arbiters]);
    this.settingsSource = () => existingHostsSettings(hosts);
    return {
      hosts,
      ...(ssh !== undefined && { ssh }),
      ...(installerSsh !== undefined && { installerSsh }),
      ...(groups !== undefined && { groups }),
    };
  }

  private propsFor(context: ClusterContext): ExistingHostsProps {
    const props = snapshot(this.props ?? {}, context.chart.node.path, 'infrastructure');
    if (isPlain(props)) return props as unknown as ExistingHostsProps;
    // A string might be a misplaced secret, so it is not shown.
    const details = {
      message: 'the description of the hosts is not an object',
      property: 'infrastructure',
      given: typeName(props),
    };
    return raise(new KvorumError(TOPOLOGY.badHost, context.chart, details));
  }

  /** Does nothing, because the machines exist. Any machine configs from the distribution are written as files. */
  public bindMachines(): MachinePlan {
    return {};
  }
}

/** The machine settings that all hosts share. */
interface MachineOfAll {
  readonly os: MachineOs | undefined;
  readonly platform: MachinePlatform | undefined;
  readonly parts: readonly IMachinePart[] | undefined;
}

function readHosts(
  given: unknown,
  role: HostRole,
  property: string,
  all: MachineOfAll,
  problems: HostProblems,
): readonly PlannedHost[] {
  if (Array.isArray(given)) {
    return given.map((host: unknown, i) => readHost(host, role, `${property}[${i}]`, all, problems));
  }
  problems.add(TOPOLOGY.badHost, { message: 'the hosts are not a list', property, given: show(given) });
  return [];
}

// Only workers have groups of their own.
const FIELDS = [
  'name',
  'address',
  'zone',
  'labels',
  ...Object.keys(NODE_OPTIONS),
  'bootstrapped',
  'ssh',
  'os',
  'parts',
];
const WORKER_FIELDS = [...FIELDS, 'group'];
// The fields that have a different form in a planned host.
const OWN_FIELDS = ['address', 'os', 'parts'];

const TOKEN_AS_ADDRESS = {
  message: 'the address is a Terraform token, whose value is known only after terraform apply',
  fix: 'apply that stack first and read the address from `terraform output -json`, or give the machine a fixed address',
};

function readHost(given: unknown, role: HostRole, at: string, all: MachineOfAll, problems: HostProblems): PlannedHost {
  const fields = (isPlain(given) ? given : {}) as Partial<ExistingWorker>;
  const known = role === 'worker' ? WORKER_FIELDS : FIELDS;
  checkHostFields(fields, at, problems);
  const { address, os = all.os, parts = [] } = fields;
  const isUsable = Ipv4.isValid(address);
  if (!isUsable) {
    const details = { message: 'the host has no usable address', property: `${at}.address`, given: show(address) };
    const isToken = typeof fields.address === 'string' && fields.address.includes('{TfToken[');
    problems.add(TOPOLOGY.badHost, {
      ...details,
      allowed: 'an IPv4 address such as 10.0.0.10',
      ...(isToken && TOKEN_AS_ADDRESS),
    });
  } else checkAddress(address, `${at}.address`, problems);
  checkMachine({ os: fields.os, parts: fields.parts }, at, problems);
  checkAccess(fields.ssh, `${at}.ssh`, problems);
  const rest: Record<string, unknown> = {};
  for (const [key, value] of Object.entries(fields)) {
    if (known.includes(key)) {
      if (!OWN_FIELDS.includes(key)) rest[key] = value;
      continue;
    }
    const details = { message: 'a host has an unknown property', property: `${at}.${key}`, given: show(value) };
    const fix = fieldHint(key, known);
    problems.add(TOPOLOGY.badHost, { ...details, allowed: known.join(', '), ...(fix !== undefined && { fix }) });
  }
  return {
    ...(rest as unknown as { readonly name: string }),
    role,
    address: isUsable ? HostAddress.fixed(address) : HostAddress.NONE,
    ...machineOf(all, os, parts),
  };
}

function machineOf(
  { platform = 'metal', parts = [] }: MachineOfAll,
  os: MachineOs | undefined,
  own: readonly IMachinePart[],
): { readonly machine?: HostMachine } {
  const all = [parts, own].flatMap((list: unknown) => (Array.isArray(list) ? (list as readonly IMachinePart[]) : []));
  if (os === undefined && all.length === 0) return {};
  return { machine: { ...(os === undefined ? {} : { os }), platform, parts: all } };
}

// Importing the class would load the machine module, which most programs do not need.
const MACHINE_OS = Symbol.for('kvorum/MachineOs');

function checkMachine({ os, parts, platform }: Partial<MachineOfAll>, at: string, problems: HostProblems): void {
  const report = (key: string, given: unknown, allowed: string): void =>
    problems.add(TOPOLOGY.badHost, {
      message: `the value is ${typeName(given)}`,
      property: `${at}.${key}`,
      given: show(given),
      allowed,
    });
  if (os !== undefined && !hasMark(os, MACHINE_OS)) {
    report('os', os, 'a MachineOs of kvorum/machine, for example MachineOs.altContainer()');
  }
  if (parts !== undefined && !Array.isArray(parts)) report('parts', parts, 'a list of parts');
  if (platform !== undefined && typeof platform !== 'string') report('platform', platform, 'the name of a platform');
}

function checkCounts(context: ClusterContext, masters: number, arbiters: number, problems: HostProblems): void {
  checkMasterCount(context, masters, problems);
  if (arbiters !== (context.arbiter ? 1 : 0)) {
    problems.add(TOPOLOGY.hostCount, {
      message: context.arbiter ? 'the arbiter has no host' : 'there is an arbiter host, but the cluster has no arbiter',
      property: 'infrastructure.arbiter',
      given: `replicas ${context.replicas}`,
      fix: context.arbiter ? 'add infrastructure.arbiter' : "remove it, or set replicas: '2+arbiter'",
    });
  }
}

function warnOfSharedZones(context: ClusterContext, members: readonly Host[]): void {
  const zones = members.map((m) => m.zone);
  if (members.length < 3 || zones.some((z) => z === undefined)) return;
  const largest = Math.max(...zones.map((z) => zones.filter((other) => other === z).length));
  if (largest <= tolerated(members.length)) return;
  Findings.of(context.chart).report(TOPOLOGY.oneZone, {
    message: 'the loss of one zone would stop etcd',
    property: 'infrastructure.masters',
    given: members.map((m) => `${m.name} in ${m.zone}`).join(', '),
    allowed: `at most ${tolerated(members.length)} of ${members.length} in a zone`,
  });
}
