import { hasMark } from '../../core/mark';
import type { Schema } from '../../core/schema/schema';
import { instance } from '../../core/schema/schema';
import type { VpcSecurityRule } from '../bindings/vpc/vpc-security-rule';

const MARK = Symbol.for('kvorum/SecurityRuleTarget');

/** The source or destination of a security group rule: exactly one of these. */
export class SecurityRuleTarget {
  /** Networks, for example `10.0.0.0/8`. `0.0.0.0/0` means everybody. */
  public static networks(...networks: readonly string[]): SecurityRuleTarget {
    return new SecurityRuleTarget({ v4CidrBlocks: networks });
  }

  /** Members of another group, by their private addresses. */
  public static group(securityGroupId: string): SecurityRuleTarget {
    return new SecurityRuleTarget({ securityGroupId });
  }

  /** Members of the same group. */
  public static sameGroup(): SecurityRuleTarget {
    return new SecurityRuleTarget({ predefinedTarget: 'self_security_group' });
  }

  /** The health checks of the cloud's load balancers. */
  public static healthChecks(): SecurityRuleTarget {
    return new SecurityRuleTarget({ predefinedTarget: 'loadbalancer_healthchecks' });
  }

  private constructor(private readonly fields: Partial<VpcSecurityRule>) {
    Object.defineProperty(this, MARK, { value: true });
  }

  /** @internal */
  public _fields(): Partial<VpcSecurityRule> {
    return this.fields;
  }
}

/** The schema of a target. It also accepts one from another copy of the library. */
export const TARGET: Schema<SecurityRuleTarget> = instance('a SecurityRuleTarget', (value) => hasMark(value, MARK));

/** A rule of a security group. */
export interface SecurityRule {
  /** Name of the rule in its group. It determines the address of the rule in the state. */
  readonly name: string;
  /** The allowed source. */
  readonly from: SecurityRuleTarget;
  /** The protocol. `ANY` means all protocols and ports. */
  readonly protocol: 'ANY' | 'TCP' | 'UDP' | 'ICMP';
  /**
   * The port, or the first and the last port of a range.
   *
   * @default - all
   */
  readonly ports?: number | readonly [first: number, last: number];
}
