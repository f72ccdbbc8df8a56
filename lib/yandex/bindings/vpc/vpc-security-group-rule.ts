import type { TerraformMetaArguments } from 'cdktf';
import type { Construct } from 'constructs';

import { object, oneOf, optional, required } from '../../../core/schema/schema';
import type { OwnProperties } from '../../../terraform/check-config';
import { defineResource } from '../../../terraform/check-config';
import type { Timeouts } from '../../../terraform/fields';
import { TIMEOUTS_FIELD } from '../../../terraform/fields';
import { YandexResource } from '../resource';
import { ID } from '../terms';
import { checkNetworkCount } from './security-group-limits';
import type { SecurityRuleProtocol, VpcSecurityRule } from './vpc-security-rule';
import { PROTOCOL, RULE_CHOICES, RULE_FIELDS, validatePort } from './vpc-security-rule';

/** The config of a rule as a separate resource, so that a plan shows each changed rule separately. */
export interface VpcSecurityGroupRuleConfig extends TerraformMetaArguments, VpcSecurityRule {
  /** ID of the group. The group must not have rules in its own config. */
  readonly securityGroupBinding: string;
  /** Whether the rule allows inbound or outbound traffic. */
  readonly direction: 'ingress' | 'egress';
  /**
   * The protocol.
   *
   * @default - `ANY`
   */
  readonly protocol?: SecurityRuleProtocol;
  /**
   * How long Terraform waits.
   *
   * @default - some minutes
   */
  readonly timeouts?: Timeouts;
}

const REPLACES = { change: 'replaces' } as const;

export const VPC_SECURITY_GROUP_RULE = defineResource(
  'yandex_vpc_security_group_rule',
  object<OwnProperties<VpcSecurityGroupRuleConfig>>(
    {
      ...RULE_FIELDS,
      securityGroupBinding: required(ID, REPLACES),
      direction: required(oneOf(['ingress', 'egress']), REPLACES),
      protocol: optional(PROTOCOL),
      timeouts: TIMEOUTS_FIELD,
    },
    RULE_CHOICES,
  ),
  (config) => validatePort(config, ''),
);

/** A rule of a security group: `yandex_vpc_security_group_rule`. */
export class VpcSecurityGroupRule extends YandexResource {
  /** Its type in Terraform. */
  public static readonly tfResourceType = VPC_SECURITY_GROUP_RULE.type;

  /** @throws KV12xx, KV7007 with all problems in one error. */
  public constructor(scope: Construct, id: string, config: VpcSecurityGroupRuleConfig) {
    super(scope, id, VPC_SECURITY_GROUP_RULE, config);
    checkNetworkCount(this, this.synthesizeAttributes());
  }
}
