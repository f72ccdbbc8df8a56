import type { ClusterRecord } from '../changes/lock/cluster-record';
import { CORE } from '../core/errors/codes';
import type { Diagnostic } from '../core/errors/diagnostic';
import { problem } from '../core/errors/diagnostic';
import { Cidr, Ipv4 } from '../core/values/ip';
import { INSTALLER } from '../machine/codes/installer';
import type { MachineConfig } from '../machine/config/machine-config';
import type { EndpointPlan } from '../roles/plans';
import { tolerated } from '../topology/quorum';
import { LIBVIRT } from './codes';
import type { Domain } from './domain';
import { deviceOf, INTERFACE } from './guest-parts';
import { activeHypervisors, bridgeAddress, serverOf } from './hypervisors';
import type { LibvirtHostsProps } from './libvirt-hosts-props';

const SMALLEST_MASTER = [
  ['memory', 2048],
  ['cores', 2],
] as const;

/** Validates the props on their own. */
export function* validateProps(props: LibvirtHostsProps): Iterable<Diagnostic> {
  for (const [key, least] of SMALLEST_MASTER) {
    if (props.masters[key] >= least) continue;
    const more = { given: `${props.masters[key]}`, allowed: `at least ${least}` };
    yield problem(LIBVIRT.smallMaster, `masters.${key}`, 'kubeadm would reject the masters as too small', more);
  }
  if (props.os.setup === 'installer' && props.fwCfgName !== undefined) {
    const message = `${props.os.toString()} has no Ignition config`;
    yield problem(INSTALLER.noIgnition, 'fwCfgName', message, { given: props.fwCfgName });
  }
  yield* validateHypervisor(props);
  if (Cidr.isValid(props.subnet)) {
    yield* validateAddress(props);
  } else {
    const more = { given: props.subnet, allowed: 'a network such as 10.150.0.0/24' };
    yield problem(CORE.badCidr, 'subnet', 'the value is not the address of a network', more);
  }
}

function* validateHypervisor(props: LibvirtHostsProps): Iterable<Diagnostic> {
  const { hypervisors, hosts = {}, bridge } = props;
  const active = activeHypervisors(props);
  if (active.length === 0) {
    yield problem(LIBVIRT.badHypervisors, 'hypervisors', 'no hypervisor can run machines: none of them is active', {
      fix: 'add a hypervisor',
    });
  }
  for (const [i, hypervisor] of hypervisors.entries()) {
    const at = `hypervisors[${i}]`;
    const twins = [
      ['name', 'has the same name', hypervisors.findIndex(({ name }) => name === hypervisor.name)],
      ['uri', 'is the same server', hypervisors.findIndex(({ uri }) => serverOf(uri) === serverOf(hypervisor.uri))],
    ] as const;
    for (const [key, what, first] of twins) {
      if (first === i) continue;
      const more = { given: hypervisor[key], fix: 'list each hypervisor once' };
      yield problem(LIBVIRT.badHypervisors, `${at}.${key}`, `hypervisors[${first}] ${what}`, more);
    }
    if (hypervisor.nat === true && (hypervisors.length > 1 || hypervisor.uplink !== undefined)) {
      const more = { allowed: 'a single hypervisor without `uplink`', fix: 'remove `nat`' };
      yield problem(LIBVIRT.badHypervisors, `${at}.nat`, 'a NAT network cannot reach beyond its hypervisor', more);
    }
    if (hypervisor.uplink === bridge) {
      const more = { given: bridge, fix: 'name the physical interface, or remove `uplink` if the bridge exists' };
      yield problem(LIBVIRT.badHypervisors, `${at}.uplink`, 'the bridge cannot be its own uplink', more);
    }
  }
  for (const [host, { hypervisor }] of Object.entries(hosts)) {
    if (hypervisor === undefined || active.includes(hypervisor)) continue;
    const more = { given: hypervisor, allowed: active.join(', ') };
    yield problem(LIBVIRT.unknownName, `hosts.${host}.hypervisor`, 'no active hypervisor has this name', more);
  }
}

/** An address on the bridge, and the property that sets it. */
type Claim = readonly [address: string, property: string];

function* validateAddress(props: LibvirtHostsProps, others: readonly Claim[] = []): Iterable<Diagnostic> {
  const { subnet, gateway, hypervisors } = props;
  const claims: readonly Claim[] = [
    [gateway, 'gateway'],
    ...hypervisors.flatMap((hypervisor, i): readonly Claim[] => {
      const address = bridgeAddress(hypervisor, subnet);
      // A hypervisor may be the router of its machines.
      return address === undefined || address === gateway ? [] : [[address, `hypervisors[${i}]`]];
    }),
    ...(['masters', 'workers'] as const).flatMap((role) =>
      (props[role]?.addresses ?? []).map((address, i): Claim => [address, `${role}.addresses[${i}]`]),
    ),
    ...others,
  ];
  const network = Cidr.parse(subnet);
  const owners = new Map<string, string>();
  for (const [given, property] of claims) {
    const offset = Ipv4.parse(given).toNumber() - network.network.toNumber();
    if (offset <= 0 || offset >= network.size - 1) {
      const more = { given, allowed: `a host address of ${subnet}` };
      yield problem(LIBVIRT.outsideSubnet, property, 'no machine on the bridge can have this address', more);
    }
    const owner = owners.get(given);
    if (owner === undefined) owners.set(given, property);
    else yield problem(LIBVIRT.addressTaken, property, `${owner} has the same address`, { given });
  }
}

/** Reports problems that appear once the hosts have names, or in comparison with the lock. */
export function* validateDomain(
  { hosts = {}, replacing, retired = [], hypervisors }: LibvirtHostsProps,
  domains: readonly Domain[],
  deployed: ClusterRecord | undefined,
): Iterable<Diagnostic> {
  const names = domains.map(({ host }) => host);
  const named = [...Object.keys(hosts).map((host) => [host, 'hosts'] as const), [replacing, 'replacing'] as const];
  for (const [given, property] of named) {
    if (given === undefined || names.includes(given)) continue;
    const more = { given, allowed: names.join(', ') };
    yield problem(LIBVIRT.unknownName, `infrastructure.${property}`, 'the cluster does not have this host', more);
  }
  const recorded = deployed?.hosts ?? {};
  for (const given of retired.filter((host) => names.includes(host) || Object.hasOwn(recorded, host))) {
    const message = `the host is retired, but is still in the ${names.includes(given) ? 'program' : 'lock'}`;
    yield problem(LIBVIRT.notRetired, 'infrastructure.retired', message, { given });
  }
  const owners = new Map<string, string>();
  for (const { host, mac } of domains) {
    const owner = owners.get(mac);
    owners.set(mac, host);
    if (owner === undefined) continue;
    const more = { given: mac, fix: 'set another `mac` for the newer of the two' };
    yield problem(LIBVIRT.addressTaken, `infrastructure.hosts.${host}.mac`, `${owner} has the same MAC address`, more);
  }
  for (const [host, { zone }] of Object.entries(recorded)) {
    if (zone === undefined || hypervisors.some(({ name }) => name === zone)) continue;
    yield problem(
      LIBVIRT.forgottenHypervisor,
      'infrastructure.hypervisors',
      `the lock has ${host} on ${zone}, but that hypervisor is missing from the program`,
    );
  }
}

/** Reports what would be lost with each hypervisor that runs several masters. */
export function* validatePlacement(
  { hypervisors }: LibvirtHostsProps,
  domains: readonly Domain[],
): Iterable<Diagnostic> {
  const masters = domains.filter(({ role }) => role === 'master');
  for (const { name, nat = false } of hypervisors) {
    const here = masters.filter(({ hypervisor }) => hypervisor === name).map(({ host }) => host);
    if (here.length < 2) continue;
    const left = masters.length - here.length;
    const spare = tolerated(masters.length) - here.length;
    const message = `the loss of ${name} would leave ${left} of ${masters.length} masters: ${costOfLoss(left, spare)}`;
    // A cluster behind NAT is only a trial setup, so it gets only the warning.
    const type = spare < 0 && !nat ? LIBVIRT.majorityOnOne : LIBVIRT.sharedHypervisor;
    const more = { given: `${here.join(', ')} on ${name}`, allowed: 'one master on each hypervisor' };
    yield problem(type, 'infrastructure.hypervisors', message, more);
  }
}

function costOfLoss(left: number, spare: number): string {
  if (left === 0) return 'only a backup could bring the cluster back';
  if (spare < 0) return 'the API would be down until it is back, or until you run recover-quorum';
  return spare === 0 ? 'no other could fail' : `only ${spare} more could fail`;
}

/** Validates the masters' virtual IP. */
export function* validateEndpoint(props: LibvirtHostsProps, endpoint: EndpointPlan | undefined): Iterable<Diagnostic> {
  if (endpoint?.virtualIp === undefined || endpoint.virtualIp.hosts.length === 0) return;
  const { address, interface: given } = endpoint.virtualIp;
  if (given !== undefined && given !== INTERFACE) {
    const more = { given, allowed: INTERFACE };
    yield problem(LIBVIRT.noSuchInterface, 'endpoint.interface', 'the masters have no such interface', more);
  } else {
    yield* validateAddress(props, [[address, 'endpoint.virtualIp']]);
  }
}

/** Reports disks that a machine config refers to by ID but that its domain lacks. */
export function* validateDisk({ host, role, disks }: Domain, config: MachineConfig): Iterable<Diagnostic> {
  const { disks: tables = [], filesystems = [], luks = [], raid = [] } = config.toButane().storage ?? {};
  const used = [...[...tables, ...filesystems, ...luks].map(({ device }) => device), ...raid.map((r) => r.devices)];
  const present = disks.map(({ serial }) => deviceOf(serial).path);
  for (const given of new Set(used.flat())) {
    // Other IDs are created at boot: dm-name-*, md-name-*, coreos-boot-disk.
    if (given === undefined || !/^\/dev\/disk\/by-id\/(?:virtio|scsi|ata|nvme|wwn|usb)-/.test(given)) continue;
    if (present.includes(given.replace(/-part\d+$/, ''))) continue;
    const more = { given, allowed: present.join(', ') };
    yield problem(LIBVIRT.noSuchDisk, `infrastructure.${role}s.extraDisks`, `${host} has no such disk`, more);
  }
}
