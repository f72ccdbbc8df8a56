import { ANY_LABEL_PATTERN } from '../../../core/schema/patterns';
import type { FieldsOf } from '../../../core/schema/schema';
import { integer, list, map, object, oneOf, optional, required, secret, text } from '../../../core/schema/schema';
import type { SecretValue } from '../../../core/secrets/secret-value';
import { IPV4_FORM, NETWORK_FORM } from '../../../core/values/ip';
import type { YandexZone } from '../../../yandex/facts/zones';
import type { KindTable } from '../kind';
import type { NodeTemplate } from '../node-group-instances';
import { NODE_TEMPLATE } from '../node-group-instances';
import type { YandexMasterInstanceClass, YandexPermanentInstanceClass } from './yandex-cluster-instance-class';
import {
  YANDEX_MASTER_INSTANCE_CLASS,
  YANDEX_PERMANENT_INSTANCE_CLASS,
  YANDEX_ZONE,
} from './yandex-cluster-instance-class';

/** The machines of the NodeGroup `master`. */
export interface YandexMasterNodeGroup {
  /** Number of masters, from 1. Odd, or 2 with an etcd arbiter. */
  readonly replicas: number;
  /** Size, image and disks of each master. */
  readonly instanceClass: YandexMasterInstanceClass;
  /**
   * Zones of the masters, which are distributed over them in alphabetical order.
   *
   * @default - the cluster's zones
   */
  readonly zones?: readonly YandexZone[];
}

/** Additional machines that dhctl creates. They become a NodeGroup of type CloudPermanent with the same name. */
export interface YandexPermanentNodeGroup {
  /** Name of the group. */
  readonly name: string;
  /** Number of machines. */
  readonly replicas: number;
  /** Size, image and disks of each machine. */
  readonly instanceClass: YandexPermanentInstanceClass;
  /**
   * Zones of the machines, which are distributed over them in alphabetical order.
   *
   * @default - the cluster's zones
   */
  readonly zones?: readonly YandexZone[];
  /**
   * Labels, annotations and taints of the nodes.
   *
   * @default - none
   */
  readonly nodeTemplate?: NodeTemplate;
}

/** Access of Deckhouse to the cloud. */
export interface YandexProvider {
  /** Id of the cloud. It cannot be changed later. */
  readonly cloudID: string;
  /** Id of the folder. It cannot be changed later. */
  readonly folderID: string;
  /** Key of a service account: the JSON text that the cloud's command line creates. */
  readonly serviceAccountJSON: SecretValue | string;
}

/** Options of DHCP. After a change, nodes may lose their connection. */
export interface YandexDhcpOptions {
  /**
   * Search domain.
   *
   * @default - the cloud's
   */
  readonly domainName?: string;
  /**
   * IPv4 addresses of DNS servers.
   *
   * @default - the cloud's
   */
  readonly domainNameServers?: readonly string[];
}

/** Size of the NAT machine. */
export interface YandexNatInstanceResources {
  /**
   * Number of cores.
   *
   * @default 2
   */
  readonly cores?: number;
  /**
   * Memory, in MB.
   *
   * @default 2048
   */
  readonly memory?: number;
  /**
   * The cloud's processor platform.
   *
   * Since 1.76.
   *
   * @default 'standard-v2'
   */
  readonly platform?: string;
}

/** The NAT machine of layout WithNATInstance. Set `internalSubnetCIDR` or `internalSubnetID`. */
export interface YandexNatInstance {
  /**
   * Network to create for its internal interface. It takes precedence over `internalSubnetID`. Since 1.69.
   *
   * @default - none
   */
  readonly internalSubnetCIDR?: string;
  /**
   * ID of an existing subnet for its internal interface.
   *
   * @default - none
   */
  readonly internalSubnetID?: string;
  /**
   * ID of a subnet for an external interface.
   *
   * @default - none
   */
  readonly externalSubnetID?: string;
  /**
   * The reserved public address of the machine; with `externalSubnetID`, its address in that subnet.
   *
   * @default - assigned by the cloud
   */
  readonly natInstanceExternalAddress?: string;
  /**
   * Deprecated: the internal address of the machine.
   *
   * @default - chosen
   */
  readonly natInstanceInternalAddress?: string;
  /**
   * Key for the exporter of the cloud's metrics; with `Auto`, Deckhouse creates one.
   *
   * @default - no exporter
   */
  readonly exporterAPIKey?: SecretValue | string;
  /**
   * Size of the NAT machine.
   *
   * @default - 2 cores, 2048 MB
   */
  readonly natInstanceResources?: YandexNatInstanceResources;
}

/**
 * The fields of a YandexClusterConfiguration.
 *
 * @see https://deckhouse.io/modules/cloud-provider-yandex/cluster_configuration.html
 */
export interface YandexClusterConfigurationFields {
  /** How nodes reach the Internet: a NAT gateway of the cloud, public addresses, or a NAT machine. */
  readonly layout: 'Standard' | 'WithoutNAT' | 'WithNATInstance';
  /** Access of Deckhouse to the cloud. */
  readonly provider: YandexProvider;
  /** Number, zones and size of the masters. */
  readonly masterNodeGroup: YandexMasterNodeGroup;
  /** Network of the nodes. It is split into four equal parts, one per zone. It cannot be changed later. */
  readonly nodeNetworkCIDR: string;
  /** Public SSH key for the machines, one line in OpenSSH format. */
  readonly sshPublicKey: string;
  /**
   * Zones of the cluster.
   *
   * @default - all
   */
  readonly zones?: readonly YandexZone[];
  /**
   * Additional machines that dhctl creates.
   *
   * @default - none
   */
  readonly nodeGroups?: readonly YandexPermanentNodeGroup[];
  /**
   * Id of an existing network.
   *
   * @default - one is created
   */
  readonly existingNetworkID?: string;
  /**
   * Ids of existing subnets by zone.
   *
   * @default - they are created from `nodeNetworkCIDR`
   */
  readonly existingZoneToSubnetIDMap?: Readonly<Record<string, string>>;
  /**
   * Labels of all cloud resources. After a change the machines must be replaced to get them.
   *
   * @default - none
   */
  readonly labels?: Readonly<Record<string, string>>;
  /**
   * Options of DHCP.
   *
   * @default - the cloud's
   */
  readonly dhcpOptions?: YandexDhcpOptions;
  /**
   * The NAT machine. Required with layout WithNATInstance.
   *
   * @default - none
   */
  readonly withNATInstance?: YandexNatInstance;
}

const ID = text({ minLength: 1 });

const ZONES = list(YANDEX_ZONE, { unique: true });
const PLACES = { change: 'places machines' } as const;

export const YANDEX_CLUSTER_CONFIGURATION_FIELDS: FieldsOf<YandexClusterConfigurationFields> = {
  layout: required(oneOf(['Standard', 'WithoutNAT', 'WithNATInstance'])),
  provider: required(
    object<YandexProvider>({
      cloudID: required(ID, { change: 'refused' }),
      folderID: required(ID, { change: 'refused' }),
      serviceAccountJSON: required(secret(serviceAccountProblem)),
    }),
  ),
  masterNodeGroup: required(
    object<YandexMasterNodeGroup>({
      replicas: required(integer({ min: 1 }), { change: 'scales masters' }),
      zones: optional(ZONES, PLACES),
      instanceClass: required(YANDEX_MASTER_INSTANCE_CLASS),
    }),
  ),
  nodeNetworkCIDR: required(text(NETWORK_FORM), { change: 'refused' }),
  sshPublicKey: required(text({ minLength: 1 }), { change: 'new machines only' }),
  zones: optional(ZONES, PLACES),
  nodeGroups: optional(
    list(
      object<YandexPermanentNodeGroup>({
        name: required(
          text({
            ...ANY_LABEL_PATTERN,
            maxLength: 42,
          }),
        ),
        replicas: required(integer({ min: 0 }), { change: 'adds or removes nodes' }),
        zones: optional(ZONES, PLACES),
        nodeTemplate: optional(NODE_TEMPLATE, { change: 'in place' }),
        instanceClass: required(YANDEX_PERMANENT_INSTANCE_CLASS),
      }),
    ),
  ),
  existingNetworkID: optional(ID),
  existingZoneToSubnetIDMap: optional(map(ID)),
  labels: optional(map(text()), { change: 'in place' }),
  dhcpOptions: optional(
    object<YandexDhcpOptions>({ domainName: optional(ID), domainNameServers: optional(list(text(IPV4_FORM))) }),
  ),
  withNATInstance: optional(
    object<YandexNatInstance>({
      // In the schemas of 1.76 and later, this field has no type.
      internalSubnetCIDR: optional(text(NETWORK_FORM), { since: '1.69', instead: 'use internalSubnetID' }),
      internalSubnetID: optional(ID),
      externalSubnetID: optional(ID),
      natInstanceExternalAddress: optional(text(IPV4_FORM)),
      natInstanceInternalAddress: optional(text(IPV4_FORM)),
      exporterAPIKey: optional(secret()),
      natInstanceResources: optional(
        object<YandexNatInstanceResources>({
          cores: optional(integer({ min: 1 }), { platformDefault: '2', change: 'stops' }),
          memory: optional(integer({ min: 1, unit: 'MB' }), { platformDefault: '2048', change: 'stops' }),
          platform: optional(ID, { since: '1.76', platformDefault: 'standard-v2', change: 'stops' }),
        }),
      ),
    }),
  ),
};

export const YANDEX_CLUSTER_CONFIGURATION: KindTable = {
  kind: 'YandexClusterConfiguration',
  change: 'unknown',
  apiVersions: [{ since: '1.66', apiVersion: 'deckhouse.io/v1' }],
  fields: YANDEX_CLUSTER_CONFIGURATION_FIELDS,
};

function serviceAccountProblem(value: string): string | undefined {
  try {
    const key: unknown = JSON.parse(value);
    return typeof key === 'object' && key !== null && !Array.isArray(key)
      ? undefined
      : 'a JSON object: the key of a service account';
  } catch {
    return 'JSON text: the key of a service account, as `yc iam key create` writes it';
  }
}
