import type { YandexZone } from '../../yandex/facts/zones';
import type { CommonCloudFields } from '../kinds/dhctl/cloud-configuration';
import type { CloudProvider } from '../kinds/dhctl/cluster-configuration';
import type { YandexMasterNodeGroup, YandexPermanentNodeGroup } from '../kinds/dhctl/yandex-cluster-configuration';
import type { DhctlProviderPlan } from './dhctl-infrastructure';

/** A group of machines that dhctl creates. */
export interface DhctlGroupSettings {
  /** The name of the group. */
  readonly name: string;
  /** The number of its machines. */
  readonly replicas: number;
}

/** The settings of `DhctlCloud`: the fields that all clouds have. The others may hold credentials. */
export interface DhctlCloudSettings {
  /** The provider, for example `OpenStack`. */
  readonly provider: CloudProvider;
  /** The prefix of the names of machines and disks. */
  readonly prefix: string;
  /** The zones of the masters; undefined if the configuration lists none. */
  readonly masterZones: readonly string[] | undefined;
  /** The groups other than the masters. */
  readonly nodeGroups: readonly DhctlGroupSettings[];
}

/** The settings of `DhctlYandexCloud`. */
export interface DhctlYandexCloudSettings {
  /** The ID of the cloud. */
  readonly cloudID: string;
  /** The ID of the folder. */
  readonly folderID: string;
  /** The prefix of the names of machines and disks. */
  readonly prefix: string;
  /** How machines reach the Internet. */
  readonly layout: 'Standard' | 'WithoutNAT' | 'WithNATInstance';
  /** The network of the machines. */
  readonly nodeNetworkCIDR: string;
  /** The ID of an existing network; undefined if dhctl creates one. */
  readonly existingNetworkID: string | undefined;
  /** The zones of the cluster, or `all` that dhctl knows. */
  readonly zones: readonly YandexZone[] | 'all';
  /** The masters. Their memory is in MB. */
  readonly masters: YandexMasterNodeGroup;
  /** The other groups as they are written for dhctl, including that of the arbiter. */
  readonly nodeGroups: readonly YandexPermanentNodeGroup[];
  /** The labels of the cloud resources. */
  readonly labels: Readonly<Record<string, string>>;
}

export function dhctlCloudSettings({ provider, prefix, cloud }: DhctlProviderPlan): DhctlCloudSettings {
  const { masterNodeGroup, zones, nodeGroups = [] } = cloud as unknown as CommonCloudFields;
  return {
    provider,
    prefix,
    masterZones: masterNodeGroup.zones ?? zones,
    nodeGroups: nodeGroups.map(({ name, replicas }) => ({ name, replicas })),
  };
}

export function dhctlYandexSettings({ prefix, yandex }: DhctlProviderPlan): DhctlYandexCloudSettings {
  const { provider, layout, nodeNetworkCIDR, existingNetworkID, masterNodeGroup: masters } = yandex!;
  const { zones = 'all', nodeGroups = [], labels = {} } = yandex!;
  const { cloudID, folderID } = provider;
  return { cloudID, folderID, prefix, layout, nodeNetworkCIDR, existingNetworkID, zones, masters, nodeGroups, labels };
}
