import type { TerraformMetaArguments } from 'cdktf';
import type { Construct } from 'constructs';

import { integer, list, object, required, text } from '../../core/schema/schema';
import type { OwnProperties } from '../../terraform/check-config';
import { defineResource } from '../../terraform/check-config';
import type { Timeouts } from '../../terraform/fields';
import { TIMEOUTS_FIELD } from '../../terraform/fields';
import { YandexResource } from './resource';
import { ID } from './terms';

/** The config of DNS records with the same name. */
export interface DnsRecordsetConfig extends TerraformMetaArguments {
  /** ID of the zone. */
  readonly zoneId: string;
  /** The name: relative to the zone, or full with a trailing dot. */
  readonly name: string;
  /** The type of the records, for example `A`. */
  readonly type: string;
  /** Time to live, in seconds. */
  readonly ttl: number;
  /** The values of the records, 1 to 100. */
  readonly data: readonly string[];
  /**
   * How long Terraform waits.
   *
   * @default - some minutes
   */
  readonly timeouts?: Timeouts;
}

const REPLACES = { change: 'replaces' } as const;

/** The schema of a DNS record set. */
export const DNS_RECORDSET = defineResource(
  'yandex_dns_recordset',
  object<OwnProperties<DnsRecordsetConfig>>({
    zoneId: required(ID, REPLACES),
    name: required(text({ minLength: 1, maxLength: 254 }), REPLACES),
    type: required(text({ minLength: 1, maxLength: 20 }), REPLACES),
    ttl: required(integer({ min: 0, max: 2147483647, unit: 's' })),
    data: required(list(text({ minLength: 1, maxLength: 1024 }), { minItems: 1, maxItems: 100, unique: true })),
    timeouts: TIMEOUTS_FIELD,
  }),
);

/** DNS records with the same name: `yandex_dns_recordset`. */
export class DnsRecordset extends YandexResource {
  /** Its type in Terraform. */
  public static readonly tfResourceType = DNS_RECORDSET.type;

  /** @throws KV12xx with all problems in one error. */
  public constructor(scope: Construct, id: string, config: DnsRecordsetConfig) {
    super(scope, id, DNS_RECORDSET, config);
  }
}
