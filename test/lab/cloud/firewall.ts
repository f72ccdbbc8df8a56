/** The state of the fake cloud as the settings of its router. */
import type { Instance, Resource, World } from '../../judges/fake-cloud/world';
import { subnetOf } from './subnet';

/** The router's link to the operator. */
export const OPERATOR_PORT = 'operator';

/** A rule of a security group, as the cloud's API has it. */
interface Rule {
  readonly direction: 'INGRESS' | 'EGRESS';
  readonly protocolName?: string;
  readonly ports?: { readonly fromPort?: string; readonly toPort?: string };
  readonly cidrBlocks?: { readonly v4CidrBlocks?: readonly string[] };
  readonly securityGroupId?: string;
  readonly predefinedTarget?: 'self_security_group' | 'loadbalancer_healthchecks';
}

/**
 * Renders the nftables rules for public addresses, security groups, and access to the servers. They replace the earlier
 * rules in one step.
 */
export function renderFirewall(world: World, servers: string): string {
  const { instances } = world;
  const exposed = instances.filter(({ publicAddress }) => publicAddress !== undefined);
  const offline = instances.filter((one) => one.publicAddress === undefined && !subnetOf(world, one).hasNatGateway);
  const listeners = world.all('NetworkLoadBalancer').flatMap(publicListenersOf);
  const reachable = [servers, ...exposed.map((one) => one.publicAddress), ...listeners.map((one) => one.address)];
  const fromOperator = `iifname "${OPERATOR_PORT}"`;
  const chains = [
    renderChain('outside', 'filter hook prerouting priority raw', [
      `${fromOperator} ip daddr != { ${reachable.join(', ')} } drop`,
    ]),
    renderChain(
      'public_addresses',
      'nat hook prerouting priority dstnat',
      exposed.map((one) => `${fromOperator} ip daddr ${one.publicAddress} dnat to ${one.privateAddress}`),
    ),
    renderChain('security_groups', 'filter hook forward priority filter', [
      'ct state established,related accept',
      ...instances.flatMap((instance) => renderIngress(world, instance)),
      'drop',
    ]),
    renderChain('internet', 'filter hook input priority filter', [
      // Health checks come from the servers' address, too.
      'ct direction reply accept',
      ...offline.map(({ privateAddress }) => `ip saddr ${privateAddress} ip daddr ${servers} drop`),
    ]),
  ];
  return `table ip cloud\ndelete table ip cloud\ntable ip cloud {\n${chains.join('')}}\n`;
}

/** Renders the input of health-checks.sh. It omits the targets whose security groups block the check. */
export function renderBalancerTargets(world: World): string {
  const lines = world.all('NetworkLoadBalancer').flatMap((balancer) => {
    const [group] = balancer.attachedTargetGroups ?? [];
    if (group === undefined) return [];
    const { tcpOptions, httpOptions } = group.healthChecks[0];
    const checkPort = Number((tcpOptions ?? httpOptions).port);
    const members: readonly { address: string }[] = world.find('TargetGroup', group.targetGroupId).targets ?? [];
    const targets = world.instances
      .filter(({ privateAddress }) => members.some(({ address }) => address === privateAddress))
      .filter((instance) => allowsHealthChecks(world, instance, checkPort))
      .map(({ privateAddress }) => privateAddress);
    return publicListenersOf(balancer).map(({ address, port, targetPort = port }) =>
      [address, port, targetPort, checkPort, ...targets].join(' '),
    );
  });
  return lines.map((line) => `${line}\n`).join('');
}

function renderChain(name: string, type: string, rules: readonly string[]): string {
  return `  chain ${name} {\n${[`type ${type};`, ...rules].map((line) => `    ${line}\n`).join('')}  }\n`;
}

function publicListenersOf(balancer: Resource): readonly { address: string; port: string; targetPort?: string }[] {
  return balancer.type === 'EXTERNAL' ? (balancer.listeners ?? []) : [];
}

function renderIngress(world: World, instance: Instance): readonly string[] {
  return ingressRulesOf(world, instance).flatMap((rule) => {
    const sources =
      rule.cidrBlocks?.v4CidrBlocks ??
      world.instances
        .filter(({ securityGroupIds }) => securityGroupIds.some((id) => id === rule.securityGroupId))
        .map(({ privateAddress }) => privateAddress);
    const protocol = protocolOf(rule);
    const service = [
      ...(protocol === 'any' ? [] : [`meta l4proto ${protocol}`]),
      ...(rule.ports === undefined || protocol === 'icmp' ? [] : [`th dport ${portsOf(rule).join('-')}`]),
    ];
    return sources.map((source) =>
      [`ip daddr ${instance.privateAddress} ip saddr ${source}`, ...service, 'accept'].join(' '),
    );
  });
}

function allowsHealthChecks(world: World, instance: Instance, port: number): boolean {
  return ingressRulesOf(world, instance).some((rule) => {
    const [first, last] = portsOf(rule);
    const isForChecks =
      rule.predefinedTarget === 'loadbalancer_healthchecks' || rule.cidrBlocks?.v4CidrBlocks?.includes('0.0.0.0/0');
    return isForChecks === true && ['any', 'tcp'].includes(protocolOf(rule)) && first <= port && port <= last;
  });
}

/** A rule for its own group gets that group's ID. A machine without groups is open, like one in a network's default group. */
function ingressRulesOf(world: World, { securityGroupIds }: Instance): readonly Rule[] {
  if (securityGroupIds.length === 0) return [{ direction: 'INGRESS', cidrBlocks: { v4CidrBlocks: ['0.0.0.0/0'] } }];
  return securityGroupIds.flatMap((id) => {
    const rules: readonly Rule[] = world.find('SecurityGroup', id).rules ?? [];
    return rules
      .filter(({ direction }) => direction === 'INGRESS')
      .map((rule) => (rule.predefinedTarget === 'self_security_group' ? { ...rule, securityGroupId: id } : rule));
  });
}

const protocolOf = ({ protocolName = 'ANY' }: Rule): string => protocolName.toLowerCase();

function portsOf({ ports }: Rule): readonly [first: number, last: number] {
  return [Number(ports?.fromPort ?? 0), Number(ports?.toPort ?? 65535)];
}
