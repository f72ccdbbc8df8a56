import type { Construct } from 'constructs';

import { exactlyOneOf, object, optional } from '../../../core/schema/schema';
import type { OwnProperties } from '../../../terraform/check-config';
import { defineResource } from '../../../terraform/check-config';
import { YandexDataSource } from '../resource';
import type { ExistingConfig } from '../terms';
import { EXISTING_FIELDS, ID } from '../terms';

/** The config of an existing subnet. Identify it by `subnetId` or `name`. */
export interface DataYandexVpcSubnetConfig extends ExistingConfig {
  /**
   * ID of the subnet.
   *
   * @default - `name`
   */
  readonly subnetId?: string;
}

/** The schema of the subnet data source. */
export const DATA_VPC_SUBNET = defineResource(
  'yandex_vpc_subnet',
  object<OwnProperties<DataYandexVpcSubnetConfig>>(
    {
      subnetId: optional(ID),
      ...EXISTING_FIELDS,
    },
    [exactlyOneOf('subnetId', 'name')],
  ),
);

/** An existing subnet: `yandex_vpc_subnet`. */
export class DataYandexVpcSubnet extends YandexDataSource {
  /** Its type in Terraform. */
  public static readonly tfResourceType = DATA_VPC_SUBNET.type;

  /** @throws KV12xx with all problems in one error. */
  public constructor(scope: Construct, id: string, config?: DataYandexVpcSubnetConfig) {
    super(scope, id, DATA_VPC_SUBNET, config);
  }

  /** Creation time. */
  public get createdAt(): string {
    return this.getStringAttribute('created_at');
  }

  /** Description of the subnet. */
  public get description(): string {
    return this.getStringAttribute('description');
  }

  /** ID of its network. */
  public get networkId(): string {
    return this.getStringAttribute('network_id');
  }

  /** Zone of the subnet. */
  public get zone(): string {
    return this.getStringAttribute('zone');
  }

  /** IPv4 ranges of the subnet. */
  public get v4CidrBlocks(): string[] {
    return this.getListAttribute('v4_cidr_blocks');
  }

  /** IPv6 ranges of the subnet. */
  public get v6CidrBlocks(): string[] {
    return this.getListAttribute('v6_cidr_blocks');
  }

  /** ID of its route table. */
  public get routeTableId(): string {
    return this.getStringAttribute('route_table_id');
  }
}
