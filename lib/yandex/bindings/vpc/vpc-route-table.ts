import type { IResolvable } from 'cdktf';
import type { Construct } from 'constructs';

import type { Diagnostic } from '../../../core/errors/diagnostic';
import { problem } from '../../../core/errors/diagnostic';
import { exactlyOneOf, object, optional, required, text } from '../../../core/schema/schema';
import { isPlain } from '../../../core/schema/type-guards';
import { IPV4_FORM, NETWORK_FORM } from '../../../core/values/ip';
import type { Judged, OwnProperties } from '../../../terraform/check-config';
import { defineResource } from '../../../terraform/check-config';
import { blocks } from '../../../terraform/fields';
import { RESOURCE } from '../../codes';
import { YandexResource } from '../resource';
import type { CommonConfig } from '../terms';
import { commonFields, ID, PLAIN_LABELS, VPC_NAME } from '../terms';

/** A route with one next hop. */
export interface VpcRouteTableStaticRoute {
  /**
   * The destination network.
   *
   * @default - none
   */
  readonly destinationPrefix?: string;
  /**
   * ID of a gateway, for the destination 0.0.0.0/0. Cannot be combined with `nextHopAddress`.
   *
   * @default - a machine
   */
  readonly gatewayId?: string;
  /**
   * Address of a machine that forwards the traffic. Cannot be combined with `gatewayId`.
   *
   * @default - a gateway
   */
  readonly nextHopAddress?: string;
}

/** The config of a route table. */
export interface VpcRouteTableConfig extends CommonConfig {
  /** ID of the network. */
  readonly networkId: string;
  /**
   * The routes.
   *
   * @default - none
   */
  readonly staticRoute?: readonly VpcRouteTableStaticRoute[] | IResolvable;
}

const REPLACES = { change: 'replaces' } as const;

/** The schema of a route table. */
export const VPC_ROUTE_TABLE = defineResource(
  'yandex_vpc_route_table',
  object<OwnProperties<VpcRouteTableConfig>>({
    networkId: required(ID, REPLACES),
    staticRoute: optional(
      blocks(
        object<VpcRouteTableStaticRoute>(
          {
            destinationPrefix: optional(text(NETWORK_FORM)),
            gatewayId: optional(ID),
            nextHopAddress: optional(text(IPV4_FORM)),
          },
          [exactlyOneOf('gatewayId', 'nextHopAddress')],
        ),
      ),
    ),
    ...commonFields(VPC_NAME, PLAIN_LABELS),
  }),
  validateRoute,
);

/** A route table: `yandex_vpc_route_table`. */
export class VpcRouteTable extends YandexResource {
  /** Its type in Terraform. */
  public static readonly tfResourceType = VPC_ROUTE_TABLE.type;

  /** @throws KV12xx, KV7006 with all problems in one error. */
  public constructor(scope: Construct, id: string, config: VpcRouteTableConfig) {
    super(scope, id, VPC_ROUTE_TABLE, config);
  }

  /** Creation time. */
  public get createdAt(): string {
    return this.getStringAttribute('created_at');
  }
}

function validateRoute({ staticRoute }: Judged): readonly Diagnostic[] {
  if (!Array.isArray(staticRoute)) return [];
  return staticRoute.flatMap((route: unknown, i) => {
    const { gatewayId, destinationPrefix } = isPlain(route) ? route : {};
    if (gatewayId === undefined || typeof destinationPrefix !== 'string' || destinationPrefix === '0.0.0.0/0')
      return [];
    const details = { given: destinationPrefix, allowed: '0.0.0.0/0' };
    return [
      problem(
        RESOURCE.route,
        `staticRoute[${i}].destinationPrefix`,
        'the route leads to a gateway, but its destination is not 0.0.0.0/0',
        details,
      ),
    ];
  });
}
