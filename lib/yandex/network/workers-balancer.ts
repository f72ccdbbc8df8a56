import { ref, Token } from 'cdktf';
import type { Construct } from 'constructs';

import { CORE } from '../../core/errors/codes';
import type { Diagnostic } from '../../core/errors/diagnostic';
import { problem } from '../../core/errors/diagnostic';
import { flag, integer, list, object, optional, required, text } from '../../core/schema/schema';
import { NETWORK_FORM } from '../../core/values/ip';
import { setStateAddress } from '../../terraform/state-address';
import { LbNetworkLoadBalancer } from '../bindings/lb-network-load-balancer';
import { LbTargetGroup } from '../bindings/lb-target-group';
import type { Labels } from '../cloud-labels';
import type { ClusterSecurityGroup } from './cluster-security-group';
import { RESERVED_ADDRESS } from './reserved-address';
import { SecurityRuleTarget } from './security-rule';
import type { YandexSubnet } from './yandex-subnet';

/** A TCP port of the load balancer in front of the workers. */
export interface YandexBalancedPort {
  /** The port for clients, for example 443. */
  readonly port: number;
  /** The port on the workers: a NodePort, or a port of the host. */
  readonly targetPort: number;
}

/** A load balancer with a public address in front of the workers, for example for an ingress controller. */
export interface YandexWorkersBalancer {
  /** The ports. A worker gets connections as long as it accepts them on the first `targetPort`. */
  readonly ports: readonly YandexBalancedPort[];
  /** The clients' networks; `0.0.0.0/0` means everybody. The target ports are opened to them. */
  readonly clients: readonly string[];
  /**
   * The public address: a reserved one, or a token for one.
   *
   * @default - the cloud chooses one
   */
  readonly publicAddress?: string;
  /**
   * Whether the network's stack has the Terraform output `workers_address`, with the address of the first port.
   *
   * @default false
   */
  readonly addressOutput?: boolean;
}

const PORT = required(integer({ min: 1, max: 32767 }));

export const WORKERS_BALANCER = object<YandexWorkersBalancer>({
  ports: required(list(object<YandexBalancedPort>({ port: PORT, targetPort: PORT }), { minItems: 1, maxItems: 10 })),
  clients: required(list(text(NETWORK_FORM), { minItems: 1 })),
  publicAddress: optional(RESERVED_ADDRESS),
  addressOutput: optional(flag()),
});

/** Reports ports that two listeners use. */
export function validateBalancer(balancer: YandexWorkersBalancer | undefined): readonly Diagnostic[] {
  return (balancer?.ports ?? []).flatMap((one, i, all) =>
    (['port', 'targetPort'] as const)
      .filter((key) => all.findIndex((other) => other[key] === one[key]) < i)
      .map((key) =>
        problem(CORE.wrongFormat, `workers.balancer.ports[${i}].${key}`, 'the port is listed twice', {
          given: `${one[key]}`,
          fix: 'choose another port',
        }),
      ),
  );
}

/**
 * Creates the load balancer, and allows its clients and health checks in the workers' security group.
 *
 * @returns A token for the public address of the first port.
 */
export function balanceWorkers(
  stack: Construct,
  { cluster, labels }: { readonly cluster: string; readonly labels: Labels },
  { ports, clients, publicAddress }: YandexWorkersBalancer,
  workers: readonly { readonly subnet: YandexSubnet; readonly address: string }[],
  group: ClusterSecurityGroup,
): string {
  const name = `${cluster}-workers`;
  const checked = ports[0]!.targetPort;
  const target = workers.map(({ subnet, address }) => ({ subnetId: subnet.id, address }));
  const targets = new LbTargetGroup(stack, 'workers-targets', { name, target, labels });
  setStateAddress(targets, name);
  const balancer = new LbNetworkLoadBalancer(stack, 'workers-balancer', {
    name,
    labels,
    type: 'external',
    listener: ports.map((one) => ({
      name: `port-${one.port}`,
      ...one,
      protocol: 'tcp',
      externalAddressSpec: { address: publicAddress },
    })),
    attachedTargetGroup: [
      { targetGroupId: targets.id, healthcheck: [{ name: 'workers', tcpOptions: { port: checked } }] },
    ],
  });
  setStateAddress(balancer, name);
  group.allow({ name: 'health-checks', from: SecurityRuleTarget.healthChecks(), protocol: 'TCP', ports: checked });
  // The load balancer preserves source addresses.
  const from = SecurityRuleTarget.networks(...clients);
  for (const { targetPort } of ports)
    group.allow({ name: `balanced-${targetPort}`, from, protocol: 'TCP', ports: targetPort });
  const listeners = `${balancer.terraformResourceType}.${balancer.friendlyUniqueId}.listener`;
  const address = `one([for l in ${listeners} : one(l.external_address_spec).address if l.port == ${ports[0]!.port}])`;
  return Token.asString(ref(address, balancer.cdktfStack));
}
