import type { FindingDetails } from '../core/errors/error';
import { stringAt, withoutAbsent } from '../core/schema/fields-at';
import type { IMachinePart } from '../machine/config/machine';
import { BlockDevice } from '../machine/entries/block-device';
import { DataDisk } from '../machine/parts/data-disk';
import { Hostname } from '../machine/parts/hostname';
import type { ClusterContext } from '../roles/cluster-context';
import type { PlannedHost } from '../roles/plans';
import { leavingHosts } from '../terraform/apply-steps';
import { HostAddress } from '../topology/host-address';
import { INSTANCE } from './changes/recorded-resources';
import { ANY_ADDRESS } from './machine-props';
import { MasterInstance } from './master-instance';
import type { IYandexNetwork } from './network/yandex-network';
import type { YandexSubnet } from './network/yandex-subnet';
import type { YandexCloudProps, YandexMachines } from './yandex-cloud-props';
import type { ClusterZones } from './zones-of-hosts';
import { hostNames } from './zones-of-hosts';

/** A location in the network. */
export interface MachinePlace {
  readonly subnet: YandexSubnet;
  readonly address: string;
}

/** A host and its location in the network. */
export interface PlannedMachine extends MachinePlace {
  readonly host: PlannedHost;
  /**
   * Its location in the lock, from which a runbook will move it; undefined if it stays. An existing network may lack
   * that subnet.
   */
  readonly formerly: { readonly subnet: YandexSubnet | undefined; readonly address: string } | undefined;
}

/** A worker that has been removed from the program but is still in the lock. */
export interface LeavingMachine extends MachinePlace {
  readonly name: string;
}

// Indexes in a subnet's range. There are at most seven masters.
const FIRST_MASTER = 10;
const FIRST_WORKER = 20;

/**
 * The etcd disk. It is not wiped: a replacement machine finds its predecessor's data, and an operator decides what to
 * do with it.
 */
const ETCD_DISK = new DataDisk({
  name: 'etcd',
  device: BlockDevice.byId(MasterInstance.etcdDevice.replace('/dev/disk/by-id/', '')),
  mountPoint: '/var/lib/etcd',
  neededBy: ['kubelet.service'],
});

/**
 * The machines of a cluster. Their addresses are fixed, because certificates and balancers contain them before the
 * first machine is created.
 *
 * @param masters The number of masters.
 */
export function plannedMachines(
  props: YandexCloudProps,
  network: IYandexNetwork,
  masters: number,
  { ofHosts }: ClusterZones,
  deployed: ClusterContext['deployed'],
): readonly PlannedMachine[] {
  const { os, parts = [], workers, addressOffset = 0 } = props;
  const plan = (
    role: 'master' | 'worker',
    count: number,
    first: number,
    own: YandexMachines,
  ): readonly PlannedMachine[] => {
    const { nodeLabels: labels, taints, kubelet, packages, containerd } = own;
    const options = withoutAbsent({ labels, taints, kubelet, packages, containerd });
    const disks = role === 'master' ? [ETCD_DISK] : [];
    const platform = os.setup === 'ignition' ? ({ platform: 'yandex' } as const) : {};
    const given = [...parts, ...(own.parts ?? [])];
    const machine = { os, ...platform, parts: [...disks, ...hostnameParts(props, given), ...given] };
    return hostNames(role, count).map((name, i) => {
      const subnet = network.subnet(ofHosts.get(name)!);
      const address = subnet.address(addressOffset + first + i);
      return {
        host: {
          name,
          role,
          address: HostAddress.fixed(address),
          zone: subnet.zone,
          machine,
          ...options,
        },
        subnet,
        address,
        formerly: placeBefore(name, subnet, network, deployed),
      };
    });
  };
  return [
    ...plan('master', masters, FIRST_MASTER, props.masters),
    ...(workers === undefined ? [] : plan('worker', workers.count, FIRST_WORKER, workers)),
  ];
}

/** The prefix of a cluster whose program sets none: its name if it is new, and otherwise that of its machines in the lock. */
export function defaultHostnamePrefix({ name, deployed }: ClusterContext): string {
  if (deployed === undefined) return name;
  const hostname = stringAt(deployed.fields, `${INSTANCE}master_0 hostname`, 'value');
  return /^(.+)-master-0$/.exec(hostname ?? '')?.[1] ?? '';
}

/** The name of a host's machine in the cloud's DNS. */
export function cloudHostname({ hostnamePrefix }: YandexCloudProps, host: string): string {
  return hostnamePrefix ? `${hostnamePrefix}-${host}` : host;
}

/** A system that boots from Ignition would take the prefixed name from the cloud. cloud-init gets the host's own name. */
function hostnameParts(
  { os, hostnamePrefix }: YandexCloudProps,
  given: readonly IMachinePart[],
): readonly IMachinePart[] {
  if (os.setup !== 'ignition' || !hostnamePrefix) return [];
  const part = new Hostname();
  return given.some(({ name }) => name === part.name) ? [] : [part];
}

/** The current location of a host that has to leave its zone. */
function placeBefore(
  name: string,
  { zone }: YandexSubnet,
  { subnets }: IYandexNetwork,
  deployed: ClusterContext['deployed'],
): PlannedMachine['formerly'] {
  const known = deployed !== undefined && Object.hasOwn(deployed.hosts, name) ? deployed.hosts[name] : undefined;
  if (known?.zone === undefined || known.address === undefined || known.zone === zone) return undefined;
  return { subnet: subnets.find((one) => one.zone === known.zone), address: known.address };
}

/**
 * The machines of the workers that are leaving, each at its current location.
 *
 * @param workers The names of the workers that stay.
 * @throws KV7103 if an existing network has no subnet in the zone of one of them.
 */
export function leavingMachines(
  { ofHosts, ofNetwork }: ClusterZones,
  network: IYandexNetwork,
  context: ClusterContext,
  workers: readonly string[],
): readonly LeavingMachine[] {
  return leavingHosts(context, 'worker', workers).map(({ name, address }) => ({
    name,
    address,
    subnet: network.subnet(ofHosts.get(name) ?? ofNetwork[0]!),
  }));
}

/** Returns advice about hosts that would move only because the lock does not record their zones; undefined if there are none. */
export function movedForNoReason(
  machines: readonly PlannedMachine[],
  deployed: ClusterContext['deployed'],
): FindingDetails | undefined {
  const moved = machines.filter(({ host: { name }, address }) => {
    const known = deployed !== undefined && Object.hasOwn(deployed.hosts, name) ? deployed.hosts[name] : undefined;
    return known?.address !== undefined && known.zone === undefined && known.address !== address;
  });
  if (moved.length === 0) return undefined;
  const names = moved.map(({ host }) => host.name).join(', ');
  return { message: `${names} would move`, property: 'infrastructure.zones' };
}

/** The public address of a host, if it has one. Its name ends with its index. */
export function publicAddressOf({ publicAddresses = false }: YandexMachines, host: string): string | undefined {
  if (typeof publicAddresses === 'boolean') return publicAddresses ? ANY_ADDRESS : undefined;
  return publicAddresses[Number(host.split('-').at(-1))];
}
