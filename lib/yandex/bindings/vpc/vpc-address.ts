import type { IResolvable } from 'cdktf';
import type { Construct } from 'constructs';

import { integer, object, oneOf, optional, required, text } from '../../../core/schema/schema';
import type { OwnProperties } from '../../../terraform/check-config';
import { defineResource } from '../../../terraform/check-config';
import { blocks, FLAG } from '../../../terraform/fields';
import type { YandexZone } from '../../facts/zones';
import { YandexResource } from '../resource';
import type { CommonConfig } from '../terms';
import { commonFields, ID, PLAIN_LABELS, VPC_NAME, ZONE } from '../terms';

/** A public address. */
export interface VpcAddressExternalIpv4Address {
  /**
   * Zone of the address.
   *
   * @default - chosen by the cloud
   */
  readonly zoneId?: YandexZone;
  /**
   * DDoS protection.
   *
   * @default - none
   */
  readonly ddosProtectionProvider?: 'qrator';
  /**
   * Permission to send mail.
   *
   * @default - none
   */
  readonly outgoingSmtpCapability?: string;
}

/** A DNS record for an address. */
export interface VpcAddressDnsRecord {
  /** The full name. */
  readonly fqdn: string;
  /** ID of the DNS zone. */
  readonly dnsZoneId: string;
  /**
   * Time to live, in seconds.
   *
   * @default - the default of the zone
   */
  readonly ttl?: number;
  /**
   * Whether to create a reverse record too.
   *
   * @default false
   */
  readonly ptr?: boolean | IResolvable;
}

/** The config of an address. */
export interface VpcAddressConfig extends CommonConfig {
  /**
   * A public address. Any change creates a different address.
   *
   * @default - none
   */
  readonly externalIpv4Address?: VpcAddressExternalIpv4Address;
  /**
   * DNS records for the address.
   *
   * @default - none
   */
  readonly dnsRecord?: readonly VpcAddressDnsRecord[] | IResolvable;
  /**
   * Whether the address is protected from deletion.
   *
   * @default false
   */
  readonly deletionProtection?: boolean | IResolvable;
}

/** A reserved address in the cloud. */
export interface VpcAddressExternalIpv4AddressOutputReference {
  /** The address. */
  readonly address: string;
}

const REPLACES = { change: 'replaces' } as const;

export const VPC_ADDRESS = defineResource(
  'yandex_vpc_address',
  object<OwnProperties<VpcAddressConfig>>({
    externalIpv4Address: optional(
      object<VpcAddressExternalIpv4Address>({
        zoneId: optional(ZONE, REPLACES),
        ddosProtectionProvider: optional(oneOf(['qrator']), REPLACES),
        outgoingSmtpCapability: optional(ID, REPLACES),
      }),
      REPLACES,
    ),
    dnsRecord: optional(
      blocks(
        object<VpcAddressDnsRecord>({
          fqdn: required(text({ minLength: 1 })),
          dnsZoneId: required(ID),
          ttl: optional(integer({ min: 0, unit: 's' })),
          ptr: optional(FLAG, { platformDefault: 'false' }),
        }),
      ),
    ),
    deletionProtection: optional(FLAG, { platformDefault: 'false' }),
    ...commonFields(VPC_NAME, PLAIN_LABELS),
  }),
);

/** A reserved address: `yandex_vpc_address`. */
export class VpcAddress extends YandexResource {
  /** Its type in Terraform. */
  public static readonly tfResourceType = VPC_ADDRESS.type;

  /** @throws KV12xx with all problems in one error. */
  public constructor(scope: Construct, id: string, config?: VpcAddressConfig) {
    super(scope, id, VPC_ADDRESS, config);
  }

  /** Creation time. */
  public get createdAt(): string {
    return this.getStringAttribute('created_at');
  }

  /** Whether the address is reserved, so that it is kept while it is unused. */
  public get reserved(): IResolvable {
    return this.getBooleanAttribute('reserved');
  }

  /** Whether the address is in use. */
  public get used(): IResolvable {
    return this.getBooleanAttribute('used');
  }

  /** The address. */
  public get externalIpv4Address(): VpcAddressExternalIpv4AddressOutputReference {
    return { address: this.getStringAttribute('external_ipv4_address[0].address') };
  }
}
