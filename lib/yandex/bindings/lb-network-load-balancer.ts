import type { IResolvable } from 'cdktf';
import type { Construct } from 'constructs';

import { exactlyOneOf, integer, object, oneOf, optional, required, text } from '../../core/schema/schema';
import { IPV4_FORM } from '../../core/values/ip';
import type { OwnProperties } from '../../terraform/check-config';
import { defineResource } from '../../terraform/check-config';
import { blocks, FLAG } from '../../terraform/fields';
import { checkBalancer } from './lb-rules';
import { YandexResource } from './resource';
import type { CommonConfig } from './terms';
import { BALANCER_NAME, commonFields, ID, PLAIN_LABELS } from './terms';

/** The version of an IP address. */
export type IpVersion = 'ipv4' | 'ipv6';

/** A public address of a listener. */
export interface LbNetworkLoadBalancerListenerExternalAddressSpec {
  /**
   * The address, a reserved one.
   *
   * @default - any
   */
  readonly address?: string;
  /**
   * The version of the address.
   *
   * @default 'ipv4'
   */
  readonly ipVersion?: IpVersion;
}

/** An internal address of a listener. */
export interface LbNetworkLoadBalancerListenerInternalAddressSpec {
  /** ID of the subnet. */
  readonly subnetId: string;
  /**
   * The address in the subnet.
   *
   * @default - any
   */
  readonly address?: string;
  /**
   * The version of the address.
   *
   * @default 'ipv4'
   */
  readonly ipVersion?: IpVersion;
}

/** A port on which the load balancer accepts connections. */
export interface LbNetworkLoadBalancerListener {
  /** Name of the listener, at least 3 characters. */
  readonly name: string;
  /** Port for clients, 1 to 32767. */
  readonly port: number;
  /**
   * Port of the targets to which connections are forwarded.
   *
   * @default - `port`
   */
  readonly targetPort?: number;
  /**
   * The protocol, in lower case. UDP has to be enabled by Yandex Cloud support.
   *
   * @default - `tcp`
   */
  readonly protocol?: 'tcp' | 'udp';
  /**
   * A public address. Cannot be combined with `internalAddressSpec`.
   *
   * @default - an internal address
   */
  readonly externalAddressSpec?: LbNetworkLoadBalancerListenerExternalAddressSpec;
  /**
   * An internal address. Cannot be combined with `externalAddressSpec`.
   *
   * @default - a public address
   */
  readonly internalAddressSpec?: LbNetworkLoadBalancerListenerInternalAddressSpec;
}

/** A check that only connects. */
export interface LbNetworkLoadBalancerAttachedTargetGroupHealthcheckTcpOptions {
  /** Port of the check, 1 to 32767. */
  readonly port: number;
}

/** A check with plain HTTP. Only status 200 counts as healthy. */
export interface LbNetworkLoadBalancerAttachedTargetGroupHealthcheckHttpOptions {
  /** Port of the check, 1 to 32767. */
  readonly port: number;
  /**
   * Path of the check.
   *
   * @default - `/`
   */
  readonly path?: string;
}

/** The health check of the targets. */
export interface LbNetworkLoadBalancerAttachedTargetGroupHealthcheck {
  /** Name of the check, at least 3 characters. */
  readonly name: string;
  /**
   * A check that only connects. Cannot be combined with `httpOptions`.
   *
   * @default - an HTTP check
   */
  readonly tcpOptions?: LbNetworkLoadBalancerAttachedTargetGroupHealthcheckTcpOptions;
  /**
   * A check with plain HTTP. Cannot be combined with `tcpOptions`.
   *
   * @default - a TCP check
   */
  readonly httpOptions?: LbNetworkLoadBalancerAttachedTargetGroupHealthcheckHttpOptions;
  /**
   * Interval of the checks, in seconds.
   *
   * @default 2
   */
  readonly interval?: number;
  /**
   * Time limit of a check, in seconds.
   *
   * @default 1
   */
  readonly timeout?: number;
  /**
   * Number of successful checks after which a target gets connections, 2 to 10.
   *
   * @default 2
   */
  readonly healthyThreshold?: number;
  /**
   * Number of failed checks after which a target gets no connections, 2 to 10.
   *
   * @default 2
   */
  readonly unhealthyThreshold?: number;
}

/** The targets of a load balancer. */
export interface LbNetworkLoadBalancerAttachedTargetGroup {
  /** ID of the target group. */
  readonly targetGroupId: string;
  /** The health check of the targets. Exactly one. */
  readonly healthcheck: readonly LbNetworkLoadBalancerAttachedTargetGroupHealthcheck[] | IResolvable;
}

/** The config of a load balancer. */
export interface LbNetworkLoadBalancerConfig extends CommonConfig {
  /**
   * Whether it has public or internal addresses. The cloud rejects a change of the type.
   *
   * @default 'external'
   */
  readonly type?: 'external' | 'internal';
  /**
   * Ports on which it accepts connections.
   *
   * @default - none
   */
  readonly listener?: readonly LbNetworkLoadBalancerListener[] | IResolvable;
  /**
   * Target groups.
   *
   * @default - none
   */
  readonly attachedTargetGroup?: readonly LbNetworkLoadBalancerAttachedTargetGroup[] | IResolvable;
  /**
   * Whether the load balancer is protected from deletion.
   *
   * @default false
   */
  readonly deletionProtection?: boolean | IResolvable;
  /**
   * Whether the cloud can remove a failed zone from it.
   *
   * @default false
   */
  readonly allowZonalShift?: boolean | IResolvable;
  /**
   * The region.
   *
   * @default - as in the provider
   */
  readonly regionId?: string;
}

const NETWORK_PORT = integer({ min: 1, max: 32767 });
const SECONDS = integer({ min: 1, max: 60, unit: 's' });
const THRESHOLD = integer({ min: 2, max: 10 });
const VERSION = oneOf<IpVersion>(['ipv4', 'ipv6']);
const IPV4 = { platformDefault: 'ipv4' };

const LISTENER = object<LbNetworkLoadBalancerListener>(
  {
    name: required(BALANCER_NAME),
    port: required(NETWORK_PORT),
    targetPort: optional(integer({ min: 1, max: 65535 })),
    protocol: optional(oneOf(['tcp', 'udp'])),
    externalAddressSpec: optional(
      object<LbNetworkLoadBalancerListenerExternalAddressSpec>({
        address: optional(ID),
        ipVersion: optional(VERSION, IPV4),
      }),
    ),
    internalAddressSpec: optional(
      object<LbNetworkLoadBalancerListenerInternalAddressSpec>({
        subnetId: required(ID),
        address: optional(text(IPV4_FORM)),
        ipVersion: optional(VERSION, IPV4),
      }),
    ),
  },
  [exactlyOneOf('externalAddressSpec', 'internalAddressSpec')],
);

const HEALTHCHECK = object<LbNetworkLoadBalancerAttachedTargetGroupHealthcheck>(
  {
    name: required(BALANCER_NAME),
    tcpOptions: optional(
      object<LbNetworkLoadBalancerAttachedTargetGroupHealthcheckTcpOptions>({ port: required(NETWORK_PORT) }),
    ),
    httpOptions: optional(
      object<LbNetworkLoadBalancerAttachedTargetGroupHealthcheckHttpOptions>({
        port: required(NETWORK_PORT),
        path: optional(text({ pattern: /^\//, form: 'a path, for example /healthz' })),
      }),
    ),
    interval: optional(SECONDS, { platformDefault: '2' }),
    timeout: optional(SECONDS, { platformDefault: '1' }),
    healthyThreshold: optional(THRESHOLD, { platformDefault: '2' }),
    unhealthyThreshold: optional(THRESHOLD, { platformDefault: '2' }),
  },
  [exactlyOneOf('tcpOptions', 'httpOptions')],
);

/** The schema of a load balancer. */
export const LB_NETWORK_LOAD_BALANCER = defineResource(
  'yandex_lb_network_load_balancer',
  object<OwnProperties<LbNetworkLoadBalancerConfig>>({
    type: optional(oneOf(['external', 'internal']), { platformDefault: 'external' }),
    listener: optional(blocks(LISTENER)),
    attachedTargetGroup: optional(
      blocks(
        object<LbNetworkLoadBalancerAttachedTargetGroup>({
          targetGroupId: required(ID),
          healthcheck: required(blocks(HEALTHCHECK, { minItems: 1, maxItems: 1 })),
        }),
      ),
    ),
    deletionProtection: optional(FLAG, { platformDefault: 'false' }),
    allowZonalShift: optional(FLAG, { platformDefault: 'false' }),
    regionId: optional(ID),
    ...commonFields(BALANCER_NAME, PLAIN_LABELS),
  }),
);

/** A load balancer for TCP and UDP: `yandex_lb_network_load_balancer`. */
export class LbNetworkLoadBalancer extends YandexResource {
  /** Its type in Terraform. */
  public static readonly tfResourceType = LB_NETWORK_LOAD_BALANCER.type;

  /** @throws KV12xx with all problems in one error. */
  public constructor(scope: Construct, id: string, config?: LbNetworkLoadBalancerConfig) {
    super(scope, id, LB_NETWORK_LOAD_BALANCER, config);
    checkBalancer(this, this.synthesizeAttributes());
  }

  /** Creation time. */
  public get createdAt(): string {
    return this.getStringAttribute('created_at');
  }
}
