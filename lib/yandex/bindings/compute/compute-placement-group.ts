import type { Construct } from 'constructs';

import type { AnySchema, Schema } from '../../../core/schema/schema';
import { atMostOneOf, integer, object, optional } from '../../../core/schema/schema';
import type { OwnProperties } from '../../../terraform/check-config';
import { defineResource } from '../../../terraform/check-config';
import { YandexResource } from '../resource';
import type { CommonConfig } from '../terms';
import { commonFields, COMPUTE_NAME, LABELS } from '../terms';

/** The config of a placement group. */
export interface ComputePlacementGroupConfig extends CommonConfig {
  /**
   * Put each machine on a separate physical server. At most 5 machines. The only valid value is true.
   *
   * @default - true, without partitions
   */
  readonly placementStrategySpread?: true;
  /**
   * Number of partitions, 2 to 5. Machines in different partitions share no servers. Cannot be combined with
   * `placementStrategySpread`.
   *
   * @default - none
   */
  readonly placementStrategyPartitions?: number;
}

const TRUE: AnySchema = { type: 'opaque', allowed: 'true, or partitions', fits: (value) => value === true };
const SPREAD: Schema<true> = TRUE;

/** The schema of a placement group. */
export const COMPUTE_PLACEMENT_GROUP = defineResource(
  'yandex_compute_placement_group',
  object<OwnProperties<ComputePlacementGroupConfig>>(
    {
      placementStrategySpread: optional(SPREAD),
      placementStrategyPartitions: optional(integer({ min: 2, max: 5 })),
      ...commonFields(COMPUTE_NAME, LABELS),
    },
    [atMostOneOf('placementStrategySpread', 'placementStrategyPartitions')],
  ),
);

/** A placement group, which puts machines on separate physical servers: `yandex_compute_placement_group`. */
export class ComputePlacementGroup extends YandexResource {
  /** Its type in Terraform. */
  public static readonly tfResourceType = COMPUTE_PLACEMENT_GROUP.type;

  /** @throws KV12xx with all problems in one error. */
  public constructor(scope: Construct, id: string, config?: ComputePlacementGroupConfig) {
    super(scope, id, COMPUTE_PLACEMENT_GROUP, config);
  }

  /** Creation time. */
  public get createdAt(): string {
    return this.getStringAttribute('created_at');
  }
}
