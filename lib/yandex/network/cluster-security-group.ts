import { Construct } from 'constructs';

import { checkProps } from '../../core/schema/props';
import type { Schema } from '../../core/schema/schema';
import { instance, object, oneOf, optional, required, text } from '../../core/schema/schema';
import { setStateAddress } from '../../terraform/state-address';
import { checkRuleCount } from '../bindings/vpc/security-group-limits';
import { VpcSecurityGroup } from '../bindings/vpc/vpc-security-group';
import { VpcSecurityGroupRule } from '../bindings/vpc/vpc-security-group-rule';
import type { VpcSecurityRule } from '../bindings/vpc/vpc-security-rule';
import type { Labels } from '../cloud-labels';
import type { SecurityRule } from './security-rule';
import { SecurityRuleTarget, TARGET } from './security-rule';

type Ports = number | readonly [first: number, last: number];

const isPort = (value: unknown): boolean => Number.isInteger(value) && Number(value) > 0 && Number(value) < 65536;
const PORTS: Schema<Ports> = instance('a port from 1 to 65535, or the first and the last one', (value) =>
  Array.isArray(value) ? value.length === 2 && value.every(isPort) : isPort(value),
);

export const RULE = object<SecurityRule>({
  name: required(text({ pattern: /^[a-z][-a-z0-9]{0,40}$/, form: 'lower-case letters, digits and hyphens' })),
  from: required(TARGET),
  protocol: required(oneOf<'ANY' | 'TCP' | 'UDP' | 'ICMP'>(['ANY', 'TCP', 'UDP', 'ICMP'])),
  ports: optional(PORTS),
});

/**
 * A security group for a cluster's machines. It allows all outbound traffic; rules define the inbound traffic.
 *
 * It creates a VpcSecurityGroup, and a VpcSecurityGroupRule for each rule, so that a plan shows only the rules that
 * change.
 */
export class ClusterSecurityGroup extends Construct {
  /** ID of the group in the cloud. */
  public readonly id: string;
  private readonly inbound: SecurityRule[] = [];

  /** @internal */
  public constructor(
    scope: Construct,
    id: string,
    private readonly props: { readonly name: string; readonly networkId: string; readonly labels: Labels },
  ) {
    super(scope, id);
    const { name, networkId, labels } = props;
    const group = new VpcSecurityGroup(this, 'Resource', { name, networkId, labels });
    setStateAddress(group, name);
    this.id = group.id;
    checkRuleCount(this, () => this.node.children.filter((child) => child !== group).length);
    this.add('egress', { name: 'everybody', from: SecurityRuleTarget.networks('0.0.0.0/0'), protocol: 'ANY' });
  }

  /**
   * Adds a rule for inbound traffic.
   *
   * @throws KV12xx, KV7007 with all problems in one error, KV7101 if the group already has a rule with this name.
   */
  public allow(rule: SecurityRule): void {
    const checked = checkProps(this.node.path, RULE, rule);
    this.add('ingress', checked);
    this.inbound.push(checked);
  }

  /**
   * Whether a rule opens a port, or without one a whole protocol, to something other than the group itself.
   *
   * @internal
   */
  public _isOpen(wanted: SecurityRule['protocol'], port?: number): boolean {
    return this.inbound.some(({ from, protocol, ports = [1, 65535] }) => {
      const [first, last] = typeof ports === 'number' ? [ports, ports] : ports;
      const isExternal = from._fields().predefinedTarget === undefined;
      return (
        isExternal && (protocol === wanted || protocol === 'ANY') && first <= (port ?? 1) && (port ?? 65535) <= last
      );
    });
  }

  private add(direction: 'ingress' | 'egress', { name, from, protocol, ports }: SecurityRule): void {
    const made = new VpcSecurityGroupRule(this, `${direction}-${name}`, {
      securityGroupBinding: this.id,
      direction,
      protocol,
      description: name,
      labels: this.props.labels,
      ...from._fields(),
      ...portsOf(ports),
    });
    setStateAddress(made, `${this.props.name}-${direction}-${name}`);
  }
}

/** A range of one port is written as a single port, because the provider reads it back that way. */
function portsOf(ports: Ports | undefined): Partial<VpcSecurityRule> {
  if (ports === undefined) return {};
  if (typeof ports === 'number') return { port: ports };
  const [fromPort, toPort] = ports;
  return fromPort === toPort ? { port: fromPort } : { fromPort, toPort };
}
