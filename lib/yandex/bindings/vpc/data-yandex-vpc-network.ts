import type { Construct } from 'constructs';

import { exactlyOneOf, object, optional } from '../../../core/schema/schema';
import type { OwnProperties } from '../../../terraform/check-config';
import { defineResource } from '../../../terraform/check-config';
import { YandexDataSource } from '../resource';
import type { ExistingConfig } from '../terms';
import { EXISTING_FIELDS, ID } from '../terms';

/** The config of an existing network. Identify it by `networkId` or `name`. */
export interface DataYandexVpcNetworkConfig extends ExistingConfig {
  /**
   * ID of the network.
   *
   * @default - `name`
   */
  readonly networkId?: string;
}

/** The schema of the network data source. */
export const DATA_VPC_NETWORK = defineResource(
  'yandex_vpc_network',
  object<OwnProperties<DataYandexVpcNetworkConfig>>(
    {
      networkId: optional(ID),
      ...EXISTING_FIELDS,
    },
    [exactlyOneOf('networkId', 'name')],
  ),
);

/** An existing network: `yandex_vpc_network`. */
export class DataYandexVpcNetwork extends YandexDataSource {
  /** Its type in Terraform. */
  public static readonly tfResourceType = DATA_VPC_NETWORK.type;

  /** @throws KV12xx with all problems in one error. */
  public constructor(scope: Construct, id: string, config?: DataYandexVpcNetworkConfig) {
    super(scope, id, DATA_VPC_NETWORK, config);
  }

  /** Creation time. */
  public get createdAt(): string {
    return this.getStringAttribute('created_at');
  }

  /** Description of the network. */
  public get description(): string {
    return this.getStringAttribute('description');
  }

  /** ID of the security group for interfaces without one. */
  public get defaultSecurityGroupId(): string {
    return this.getStringAttribute('default_security_group_id');
  }

  /** IDs of its subnets. */
  public get subnetIds(): string[] {
    return this.getListAttribute('subnet_ids');
  }
}
