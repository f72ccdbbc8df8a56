import type { Construct } from 'constructs';

import type { Diagnostic } from '../../../core/errors/diagnostic';
import { problem } from '../../../core/errors/diagnostic';
import { list, object, optional, required, text } from '../../../core/schema/schema';
import { Cidr, IPV4_FORM, NETWORK_FORM } from '../../../core/values/ip';
import type { Judged, OwnProperties } from '../../../terraform/check-config';
import { defineResource } from '../../../terraform/check-config';
import { RESOURCE } from '../../codes';
import type { YandexZone } from '../../facts/zones';
import { YandexResource } from '../resource';
import type { CommonConfig } from '../terms';
import { commonFields, ID, PLAIN_LABELS, VPC_NAME, ZONE } from '../terms';

/** Settings that machines in a subnet get through DHCP. */
export interface VpcSubnetDhcpOptions {
  /**
   * The search domain.
   *
   * @default - the cloud's
   */
  readonly domainName?: string;
  /**
   * Addresses of DNS servers.
   *
   * @default - the second address of the subnet
   */
  readonly domainNameServers?: readonly string[];
  /**
   * Addresses of time servers.
   *
   * @default - none
   */
  readonly ntpServers?: readonly string[];
}

/** The config of a subnet. */
export interface VpcSubnetConfig extends CommonConfig {
  /** ID of the network. */
  readonly networkId: string;
  /** Address ranges, for example 10.0.0.0/24. The first address is the gateway, the second the DNS server. */
  readonly v4CidrBlocks: readonly string[];
  /**
   * Zone of the subnet.
   *
   * @default - as in the provider
   */
  readonly zone?: YandexZone;
  /**
   * ID of the route table.
   *
   * @default - none
   */
  readonly routeTableId?: string;
  /**
   * Settings that machines get through DHCP.
   *
   * @default - the cloud's
   */
  readonly dhcpOptions?: VpcSubnetDhcpOptions;
}

const ADDRESSES = list(text(IPV4_FORM));
const REPLACES = { change: 'replaces' } as const;

export const VPC_SUBNET = defineResource(
  'yandex_vpc_subnet',
  object<OwnProperties<VpcSubnetConfig>>({
    networkId: required(ID, REPLACES),
    v4CidrBlocks: required(list(text(NETWORK_FORM), { minItems: 1 })),
    zone: optional(ZONE, REPLACES),
    routeTableId: optional(ID),
    dhcpOptions: optional(
      object<VpcSubnetDhcpOptions>({
        domainName: optional(ID),
        domainNameServers: optional(ADDRESSES),
        ntpServers: optional(ADDRESSES),
      }),
    ),
    ...commonFields(VPC_NAME, PLAIN_LABELS),
  }),
  validateRange,
);

/** A subnet, in one zone: `yandex_vpc_subnet`. */
export class VpcSubnet extends YandexResource {
  /** Its type in Terraform. */
  public static readonly tfResourceType = VPC_SUBNET.type;

  /** @throws KV12xx, KV7005 with all problems in one error. */
  public constructor(scope: Construct, id: string, config: VpcSubnetConfig) {
    super(scope, id, VPC_SUBNET, config);
  }

  /** Creation time. */
  public get createdAt(): string {
    return this.getStringAttribute('created_at');
  }

  /** IPv6 ranges of the subnet. */
  public get v6CidrBlocks(): string[] {
    return this.getListAttribute('v6_cidr_blocks');
  }
}

function validateRange({ v4CidrBlocks }: Judged): readonly Diagnostic[] {
  if (!Array.isArray(v4CidrBlocks)) return [];
  return v4CidrBlocks.flatMap((range: unknown, i) =>
    typeof range !== 'string' || isRangeOfSubnet(range)
      ? []
      : [
          problem(RESOURCE.network, `v4CidrBlocks[${i}]`, 'a subnet cannot have this range', {
            given: range,
            allowed: RANGES,
          }),
        ],
  );
}

/** A description of the allowed subnet ranges, for messages. */
export const RANGES = 'private networks without host bits, /16 to /28, for example 10.0.0.0/24';

/** Whether a string is a range that a subnet can have. */
export function isRangeOfSubnet(text: string): boolean {
  if (!Cidr.isValid(text)) return false;
  const range = Cidr.parse(text);
  return range.prefix >= 16 && range.prefix <= 28 && isPrivate(range);
}

/** Whether a network is entirely within the private ranges of RFC 1918. */
export function isPrivate(network: Cidr): boolean {
  return ['10.0.0.0/8', '172.16.0.0/12', '192.168.0.0/16'].some((range) => Cidr.parse(range).contains(network));
}
