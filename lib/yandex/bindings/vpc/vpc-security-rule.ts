import type { Diagnostic } from '../../../core/errors/diagnostic';
import { problem } from '../../../core/errors/diagnostic';
import type { FieldChoice } from '../../../core/schema/schema';
import { atMostOneOf, exactlyOneOf, integer, list, oneOf, optional, text } from '../../../core/schema/schema';
import { NETWORK_FORM } from '../../../core/values/ip';
import type { Judged } from '../../../terraform/check-config';
import { RESOURCE } from '../../codes';
import { DESCRIPTION, ID, LABELS } from '../terms';

/** A protocol, in capitals: the provider reads other spellings back differently, and the apply fails. */
export type SecurityRuleProtocol = 'ANY' | 'TCP' | 'UDP' | 'ICMP' | 'IPV6_ICMP';

/** `self_security_group` for the same group, `loadbalancer_healthchecks` for the health checks of load balancers. */
export type SecurityRulePredefinedTarget = 'self_security_group' | 'loadbalancer_healthchecks';

/**
 * The source or destination of a rule, its protocol and its ports. A rule has exactly one source or destination:
 * networks, a group or a predefined one.
 */
export interface VpcSecurityRule {
  /**
   * A single port. Cannot be combined with `fromPort` and `toPort`.
   *
   * @default - all
   */
  readonly port?: number;
  /**
   * The first port of a range.
   *
   * @default - all
   */
  readonly fromPort?: number;
  /**
   * The last port of a range.
   *
   * @default - all
   */
  readonly toPort?: number;
  /**
   * IPv4 networks.
   *
   * @default - another target
   */
  readonly v4CidrBlocks?: readonly string[];
  /**
   * IPv6 networks, in addition to the IPv4 networks.
   *
   * @default - none
   */
  readonly v6CidrBlocks?: readonly string[];
  /**
   * ID of a group whose members are allowed, by their private addresses.
   *
   * @default - another target
   */
  readonly securityGroupId?: string;
  /**
   * The same group, or the health checks of load balancers.
   *
   * @default - another target
   */
  readonly predefinedTarget?: SecurityRulePredefinedTarget;
  /**
   * Description of the rule.
   *
   * @default - none
   */
  readonly description?: string;
  /**
   * Labels in the cloud.
   *
   * @default - none
   */
  readonly labels?: Readonly<Record<string, string>>;
}

export const PROTOCOL = oneOf<SecurityRuleProtocol>(['ANY', 'TCP', 'UDP', 'ICMP', 'IPV6_ICMP']);

const PORT = integer({ min: -1, max: 65535 });
const NETWORKS = list(text(NETWORK_FORM), { minItems: 1 });

/** The fields of a rule, whether it is inline or a separate resource. */
export const RULE_FIELDS = {
  port: optional(PORT),
  fromPort: optional(PORT),
  toPort: optional(PORT),
  v4CidrBlocks: optional(NETWORKS),
  v6CidrBlocks: optional(list(ID, { minItems: 1 })),
  securityGroupId: optional(ID),
  predefinedTarget: optional(oneOf<SecurityRulePredefinedTarget>(['self_security_group', 'loadbalancer_healthchecks'])),
  description: optional(DESCRIPTION),
  labels: optional(LABELS),
};

/** With two targets, the provider silently keeps only one of them. */
export const RULE_CHOICES: readonly FieldChoice<keyof VpcSecurityRule>[] = [
  exactlyOneOf('v4CidrBlocks', 'securityGroupId', 'predefinedTarget'),
  atMostOneOf('v6CidrBlocks', 'securityGroupId', 'predefinedTarget'),
  atMostOneOf('port', 'fromPort'),
  atMostOneOf('port', 'toPort'),
];

/** Validates the ports of a rule. */
export function validatePort({ protocol, port, fromPort, toPort }: Judged, at: string): readonly Diagnostic[] {
  const property = (name: string): string => (at === '' ? name : `${at}.${name}`);
  const given = [port, fromPort, toPort].filter((each) => each !== undefined);
  if ((protocol === 'ICMP' || protocol === 'IPV6_ICMP') && given.some((each) => each !== -1)) {
    return [
      problem(RESOURCE.ports, property('protocol'), 'ports are set, but the protocol has no ports', {
        given: protocol,
      }),
    ];
  }
  if ((fromPort === undefined) !== (toPort === undefined)) {
    const missing = fromPort === undefined ? 'fromPort' : 'toPort';
    return [
      problem(RESOURCE.ports, property(missing), 'only one end of the port range is set', { fix: `add ${missing}` }),
    ];
  }
  if (typeof fromPort !== 'number' || typeof toPort !== 'number' || fromPort < toPort) return [];
  const message = fromPort === toPort ? 'the range consists of one port' : 'the range ends before it begins';
  const fix = fromPort === toPort ? `write port: ${fromPort}` : 'give the lower port first';
  return [problem(RESOURCE.ports, property('toPort'), message, { given: `${fromPort} to ${toPort}`, fix })];
}
