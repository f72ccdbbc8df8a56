import type { Construct } from 'constructs';

import { object } from '../../../core/schema/schema';
import type { OwnProperties } from '../../../terraform/check-config';
import { defineResource } from '../../../terraform/check-config';
import { YandexResource } from '../resource';
import type { CommonConfig } from '../terms';
import { commonFields, PLAIN_LABELS, VPC_NAME } from '../terms';

/** The config of a network. */
export type VpcNetworkConfig = CommonConfig;

export const VPC_NETWORK = defineResource(
  'yandex_vpc_network',
  object<OwnProperties<VpcNetworkConfig>>({
    ...commonFields(VPC_NAME, PLAIN_LABELS),
  }),
);

/** A network: `yandex_vpc_network`. */
export class VpcNetwork extends YandexResource {
  /** Its type in Terraform. */
  public static readonly tfResourceType = VPC_NETWORK.type;

  /** @throws KV12xx with all problems in one error. */
  public constructor(scope: Construct, id: string, config?: VpcNetworkConfig) {
    super(scope, id, VPC_NETWORK, config);
  }

  /** Creation time. */
  public get createdAt(): string {
    return this.getStringAttribute('created_at');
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
