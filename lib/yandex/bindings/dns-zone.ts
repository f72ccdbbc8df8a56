import type { IResolvable } from 'cdktf';
import type { Construct } from 'constructs';

import { list, object, optional, required, text } from '../../core/schema/schema';
import type { OwnProperties } from '../../terraform/check-config';
import { defineResource } from '../../terraform/check-config';
import { FLAG } from '../../terraform/fields';
import { YandexResource } from './resource';
import type { CommonConfig } from './terms';
import { commonFields, ID, LABELS, PLAIN_NAME } from './terms';

/** The config of a DNS zone. */
export interface DnsZoneConfig extends CommonConfig {
  /** Domain of the zone, with a trailing dot. */
  readonly zone: string;
  /**
   * Whether the zone is public.
   *
   * @default false
   */
  readonly public?: boolean | IResolvable;
  /**
   * IDs of the networks that can resolve names in the zone.
   *
   * @default - none
   */
  readonly privateNetworks?: readonly string[];
  /**
   * Whether the zone is protected from deletion.
   *
   * @default false
   */
  readonly deletionProtection?: boolean | IResolvable;
}

/** The schema of a DNS zone. */
export const DNS_ZONE = defineResource(
  'yandex_dns_zone',
  object<OwnProperties<DnsZoneConfig>>({
    zone: required(
      text({
        pattern: /^(\.|[a-z0-9][-a-z0-9.]*\.)$/,
        form: 'a domain in lower case with a dot at its end, for example lab.internal.',
        maxLength: 255,
      }),
      { change: 'replaces' },
    ),
    public: optional(FLAG, { platformDefault: 'false' }),
    privateNetworks: optional(list(ID, { unique: true })),
    deletionProtection: optional(FLAG, { platformDefault: 'false' }),
    ...commonFields(PLAIN_NAME, LABELS),
    folderId: optional(ID),
  }),
);

/** A DNS zone: `yandex_dns_zone`. */
export class DnsZone extends YandexResource {
  /** Its type in Terraform. */
  public static readonly tfResourceType = DNS_ZONE.type;

  /** @throws KV12xx with all problems in one error. */
  public constructor(scope: Construct, id: string, config: DnsZoneConfig) {
    super(scope, id, DNS_ZONE, config);
  }

  /** Creation time. */
  public get createdAt(): string {
    return this.getStringAttribute('created_at');
  }
}
