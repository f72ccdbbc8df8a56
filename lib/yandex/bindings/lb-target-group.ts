import type { IResolvable } from 'cdktf';
import type { Construct } from 'constructs';

import { object, optional, required, text } from '../../core/schema/schema';
import { IPV4_FORM } from '../../core/values/ip';
import type { OwnProperties } from '../../terraform/check-config';
import { defineResource } from '../../terraform/check-config';
import { blocks } from '../../terraform/fields';
import { YandexResource } from './resource';
import type { CommonConfig } from './terms';
import { BALANCER_NAME, commonFields, ID, PLAIN_LABELS } from './terms';

/** A machine that gets connections. */
export interface LbTargetGroupTarget {
  /** ID of the subnet. All targets of a zone must be in the same subnet. */
  readonly subnetId: string;
  /** Address of the machine. */
  readonly address: string;
}

/** The config of a target group. */
export interface LbTargetGroupConfig extends CommonConfig {
  /**
   * The targets, at most 254.
   *
   * @default - none
   */
  readonly target?: readonly LbTargetGroupTarget[] | IResolvable;
  /**
   * The region.
   *
   * @default - as in the provider
   */
  readonly regionId?: string;
}

/** The schema of a target group. */
export const LB_TARGET_GROUP = defineResource(
  'yandex_lb_target_group',
  object<OwnProperties<LbTargetGroupConfig>>({
    target: optional(
      blocks(object<LbTargetGroupTarget>({ subnetId: required(ID), address: required(text(IPV4_FORM)) }), {
        maxItems: 254,
      }),
    ),
    regionId: optional(ID),
    ...commonFields(BALANCER_NAME, PLAIN_LABELS),
  }),
);

/** Machines behind a load balancer: `yandex_lb_target_group`. */
export class LbTargetGroup extends YandexResource {
  /** Its type in Terraform. */
  public static readonly tfResourceType = LB_TARGET_GROUP.type;
  private reference: string | undefined;

  /** @throws KV12xx with all problems in one error. */
  public constructor(scope: Construct, id: string, config?: LbTargetGroupConfig) {
    super(scope, id, LB_TARGET_GROUP, config);
  }

  /** The ID that the provider assigns. */
  public override get id(): string {
    // Always return the same token, so that two load balancers can be recognized as sharing the group.
    return (this.reference ??= super.id);
  }

  /** Creation time. */
  public get createdAt(): string {
    return this.getStringAttribute('created_at');
  }
}
