import type { Construct } from 'constructs';

import { exactlyOneOf, object, optional } from '../../../core/schema/schema';
import type { OwnProperties } from '../../../terraform/check-config';
import { defineResource } from '../../../terraform/check-config';
import { YandexDataSource } from '../resource';
import type { ExistingConfig } from '../terms';
import { EXISTING_FIELDS, ID } from '../terms';

/** The config of an existing security group. Identify it by `securityGroupId` or `name`. */
export interface DataYandexVpcSecurityGroupConfig extends ExistingConfig {
  /**
   * ID of the group.
   *
   * @default - `name`
   */
  readonly securityGroupId?: string;
}

/** The schema of the security group data source. */
export const DATA_VPC_SECURITY_GROUP = defineResource(
  'yandex_vpc_security_group',
  object<OwnProperties<DataYandexVpcSecurityGroupConfig>>(
    {
      securityGroupId: optional(ID),
      ...EXISTING_FIELDS,
    },
    [exactlyOneOf('securityGroupId', 'name')],
  ),
);

/** An existing security group: `yandex_vpc_security_group`. */
export class DataYandexVpcSecurityGroup extends YandexDataSource {
  /** Its type in Terraform. */
  public static readonly tfResourceType = DATA_VPC_SECURITY_GROUP.type;

  /** @throws KV12xx with all problems in one error. */
  public constructor(scope: Construct, id: string, config?: DataYandexVpcSecurityGroupConfig) {
    super(scope, id, DATA_VPC_SECURITY_GROUP, config);
  }

  /** Creation time. */
  public get createdAt(): string {
    return this.getStringAttribute('created_at');
  }

  /** Description of the group. */
  public get description(): string {
    return this.getStringAttribute('description');
  }

  /** ID of its network. */
  public get networkId(): string {
    return this.getStringAttribute('network_id');
  }

  /** State of the group. */
  public get status(): string {
    return this.getStringAttribute('status');
  }
}
