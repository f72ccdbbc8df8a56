import type { IResolvable } from 'cdktf';
import type { Construct } from 'constructs';

import { exactlyOneOf, object, optional } from '../../core/schema/schema';
import type { OwnProperties } from '../../terraform/check-config';
import { defineResource } from '../../terraform/check-config';
import type { Timeouts } from '../../terraform/fields';
import { TIMEOUTS_FIELD } from '../../terraform/fields';
import { YandexDataSource } from './resource';
import type { ExistingConfig } from './terms';
import { EXISTING_FIELDS, ID } from './terms';

/** The config of an existing DNS zone. Identify it by `dnsZoneId` or `name`. */
export interface DataYandexDnsZoneConfig extends ExistingConfig {
  /**
   * ID of the zone.
   *
   * @default - `name`
   */
  readonly dnsZoneId?: string;
  /**
   * How long Terraform waits.
   *
   * @default - some minutes
   */
  readonly timeouts?: Timeouts;
}

/** The schema of the DNS zone data source. */
export const DATA_DNS_ZONE = defineResource(
  'yandex_dns_zone',
  object<OwnProperties<DataYandexDnsZoneConfig>>(
    {
      dnsZoneId: optional(ID),
      ...EXISTING_FIELDS,
      timeouts: TIMEOUTS_FIELD,
    },
    [exactlyOneOf('dnsZoneId', 'name')],
  ),
);

/** An existing DNS zone: `yandex_dns_zone`. */
export class DataYandexDnsZone extends YandexDataSource {
  /** Its type in Terraform. */
  public static readonly tfResourceType = DATA_DNS_ZONE.type;

  /** @throws KV12xx with all problems in one error. */
  public constructor(scope: Construct, id: string, config?: DataYandexDnsZoneConfig) {
    super(scope, id, DATA_DNS_ZONE, config);
  }

  /** Creation time. */
  public get createdAt(): string {
    return this.getStringAttribute('created_at');
  }

  /** Description of the zone. */
  public get description(): string {
    return this.getStringAttribute('description');
  }

  /** Domain of the zone. */
  public get zone(): string {
    return this.getStringAttribute('zone');
  }

  /** Whether the zone is public. */
  public get public(): IResolvable {
    return this.getBooleanAttribute('public');
  }

  /** IDs of the networks that can resolve names in the zone. */
  public get privateNetworks(): string[] {
    return this.getListAttribute('private_networks');
  }

  /** Whether the zone is protected from deletion. */
  public get deletionProtection(): IResolvable {
    return this.getBooleanAttribute('deletion_protection');
  }
}
