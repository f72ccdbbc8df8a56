import type { Construct } from 'constructs';

import { object, optional } from '../../../core/schema/schema';
import type { OwnProperties } from '../../../terraform/check-config';
import { defineResource } from '../../../terraform/check-config';
import { YandexResource } from '../resource';
import type { CommonConfig } from '../terms';
import { commonFields, LABELS, PLAIN_NAME } from '../terms';

/** A NAT gateway that the whole network shares. It has no properties: write `{}`. */
export type VpcGatewaySharedEgressGateway = Readonly<Record<string, never>>;

/** The config of a gateway. */
export interface VpcGatewayConfig extends CommonConfig {
  /**
   * A NAT gateway: `{}`. There is no other type of gateway yet.
   *
   * @default - none
   */
  readonly sharedEgressGateway?: VpcGatewaySharedEgressGateway;
}

const REPLACES = { change: 'replaces' } as const;

export const VPC_GATEWAY = defineResource(
  'yandex_vpc_gateway',
  object<OwnProperties<VpcGatewayConfig>>({
    sharedEgressGateway: optional(object<VpcGatewaySharedEgressGateway>({}), REPLACES),
    ...commonFields(PLAIN_NAME, LABELS),
  }),
);

/** A gateway: `yandex_vpc_gateway`. */
export class VpcGateway extends YandexResource {
  /** Its type in Terraform. */
  public static readonly tfResourceType = VPC_GATEWAY.type;

  /** @throws KV12xx with all problems in one error. */
  public constructor(scope: Construct, id: string, config?: VpcGatewayConfig) {
    super(scope, id, VPC_GATEWAY, config);
  }

  /** Creation time. */
  public get createdAt(): string {
    return this.getStringAttribute('created_at');
  }
}
