import { ref, Token } from 'cdktf';
import { Construct } from 'constructs';

import { pathOf } from '../../core/construct-path';
import type { Diagnostic } from '../../core/errors/diagnostic';
import { problem } from '../../core/errors/diagnostic';
import { orRollback } from '../../core/errors/rollback';
import { checkProps } from '../../core/schema/props';
import { integer, list, map, object, optional, required, text } from '../../core/schema/schema';
import { IPV4_FORM } from '../../core/values/ip';
import { setStateAddress } from '../../terraform/state-address';
import type { LbNetworkLoadBalancerListener } from '../bindings/lb-network-load-balancer';
import { LbNetworkLoadBalancer } from '../bindings/lb-network-load-balancer';
import { LbTargetGroup } from '../bindings/lb-target-group';
import { CLOUD } from '../codes';
import type { YandexSubnet } from './yandex-subnet';
import { SUBNET } from './yandex-subnet';

/**
 * A master behind a load balancer: subnet and address of a `MasterInstance`, which are known before the machine exists.
 */
export interface BalancedMaster {
  /** Subnet of the master. */
  readonly subnet: YandexSubnet;
  /** Address of the master in the subnet. */
  readonly address: string;
}

/** The address of an internal load balancer. */
export interface InternalAddress {
  /** The subnet of the address. */
  readonly subnet: YandexSubnet;
  /** The address. */
  readonly address: string;
  /**
   * The port on the masters to which connections are forwarded. That port then accepts no other connections, so it
   * cannot be 6443: forward another port to 6443 on the masters.
   */
  readonly targetPort: number;
}

/** Props of `ApiLoadBalancer`. */
export interface ApiLoadBalancerProps {
  /** Name of the cluster. The load balancer is called `CLUSTER-api`. */
  readonly cluster: string;
  /** The masters. */
  readonly masters: readonly BalancedMaster[];
  /**
   * The port for clients.
   *
   * @default 6443
   */
  readonly port?: number;
  /**
   * Makes the load balancer internal, with an address in the network.
   *
   * @default - a public address
   */
  readonly internal?: InternalAddress;
  /**
   * The public address, a reserved one. Cannot be combined with `internal`.
   *
   * @default - any
   */
  readonly publicAddress?: string;
  /**
   * Labels in the cloud.
   *
   * @default - none
   */
  readonly labels?: Readonly<Record<string, string>>;
}

const API_PORT = 6443;
const ADDRESS = text(IPV4_FORM);

const PROPS = object<ApiLoadBalancerProps>(
  {
    cluster: required(
      text({ pattern: /^[a-z][-a-z0-9]{0,57}[a-z0-9]$/, form: 'lower-case letters, digits and hyphens' }),
    ),
    masters: required(
      list(object<BalancedMaster>({ subnet: required(SUBNET), address: required(ADDRESS) }), { minItems: 1 }),
    ),
    port: optional(integer({ min: 1, max: 32767 })),
    internal: optional(
      object<InternalAddress>({
        subnet: required(SUBNET),
        address: required(ADDRESS),
        targetPort: required(integer({ min: 1, max: 32767 })),
      }),
    ),
    publicAddress: optional(text({ minLength: 1 })),
    labels: optional(map(text())),
  },
  [{ of: ['internal', 'publicAddress'], required: false }],
);

/**
 * A load balancer in front of the API servers, for clients outside the cluster. It creates an LbNetworkLoadBalancer and
 * an LbTargetGroup.
 *
 * The cluster's machines need a different path to the API, such as `NodeLocalEndpoint`, because a master cannot reach
 * itself through a Yandex Cloud load balancer.
 */
export class ApiLoadBalancer extends Construct {
  /** The address for clients. A public address is only known after the apply. */
  public readonly address: string;

  /** @throws KV12xx, KV7109 with all problems in one error. */
  public constructor(scope: Construct, id: string, props: ApiLoadBalancerProps) {
    const given = checkProps(pathOf(scope, id), PROPS, props, validateTarget);
    super(scope, id);
    this.address = orRollback(this, () => this.make(given));
  }

  private make(props: ApiLoadBalancerProps): string {
    const { cluster, masters, port = API_PORT, internal, publicAddress, labels } = props;
    const name = `${cluster}-api`;
    const target = masters.map(({ subnet, address }) => ({ subnetId: subnet.id, address }));
    const group = new LbTargetGroup(this, 'Targets', { name, target, labels });
    setStateAddress(group, name);
    const targetPort = internal?.targetPort ?? API_PORT;
    const listener: LbNetworkLoadBalancerListener = {
      name: 'api',
      port,
      targetPort,
      protocol: 'tcp',
      ...(internal === undefined
        ? { externalAddressSpec: { address: publicAddress } }
        : { internalAddressSpec: { subnetId: internal.subnet.id, address: internal.address } }),
    };
    const balancer = new LbNetworkLoadBalancer(this, 'Resource', {
      name,
      type: internal === undefined ? 'external' : 'internal',
      labels,
      listener: [listener],
      attachedTargetGroup: [
        { targetGroupId: group.id, healthcheck: [{ name: 'api', tcpOptions: { port: targetPort } }] },
      ],
    });
    setStateAddress(balancer, name);
    if (internal !== undefined) return internal.address;
    const listeners = `${balancer.terraformResourceType}.${balancer.friendlyUniqueId}.listener`;
    // Another stack that uses a reference gets only its value, not the whole resource.
    return Token.asString(ref(`one(one(${listeners}).external_address_spec).address`, balancer.cdktfStack));
  }
}

function validateTarget({ internal }: ApiLoadBalancerProps): readonly Diagnostic[] {
  if (internal?.targetPort !== API_PORT) return [];
  const message = 'the internal load balancer would block direct connections between the masters on port 6443';
  return [problem(CLOUD.balancedPort, 'internal.targetPort', message, { given: '6443', allowed: 'another port' })];
}
