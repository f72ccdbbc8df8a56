import type { IResolvable } from 'cdktf';
import type { Construct } from 'constructs';

import type { Diagnostic } from '../../../core/errors/diagnostic';
import { object, optional, required } from '../../../core/schema/schema';
import { isPlain } from '../../../core/schema/type-guards';
import type { OwnProperties } from '../../../terraform/check-config';
import { defineResource } from '../../../terraform/check-config';
import { blocks } from '../../../terraform/fields';
import { YandexResource } from '../resource';
import type { CommonConfig } from '../terms';
import { commonFields, ID, LABELS, VPC_NAME } from '../terms';
import { checkNetworkCount, checkRuleCount } from './security-group-limits';
import type { SecurityRuleProtocol, VpcSecurityRule } from './vpc-security-rule';
import { PROTOCOL, RULE_CHOICES, RULE_FIELDS, validatePort } from './vpc-security-rule';

/** A rule in the config of its group. */
export interface VpcSecurityGroupIngress extends VpcSecurityRule {
  /** The protocol. */
  readonly protocol: SecurityRuleProtocol;
}

/** The config of a security group. A group without rules allows no traffic. */
export interface VpcSecurityGroupConfig extends CommonConfig {
  /** ID of the network. */
  readonly networkId: string;
  /**
   * Inbound rules. Do not use them if the rules of the group are separate resources.
   *
   * @default - none
   */
  readonly ingress?: readonly VpcSecurityGroupIngress[] | IResolvable;
  /**
   * Outbound rules. Do not use them if the rules of the group are separate resources.
   *
   * @default - none
   */
  readonly egress?: readonly VpcSecurityGroupIngress[] | IResolvable;
}

const RULES = blocks(object<VpcSecurityGroupIngress>({ ...RULE_FIELDS, protocol: required(PROTOCOL) }, RULE_CHOICES));

/** The schema of a security group. */
export const VPC_SECURITY_GROUP = defineResource(
  'yandex_vpc_security_group',
  object<OwnProperties<VpcSecurityGroupConfig>>({
    networkId: required(ID, { change: 'replaces' }),
    ingress: optional(RULES),
    egress: optional(RULES),
    ...commonFields(VPC_NAME, LABELS),
    folderId: optional(ID),
  }),
  ({ ingress, egress }) => [...validateRules(ingress, 'ingress'), ...validateRules(egress, 'egress')],
);

/** A security group: `yandex_vpc_security_group`. */
export class VpcSecurityGroup extends YandexResource {
  /** Its type in Terraform. */
  public static readonly tfResourceType = VPC_SECURITY_GROUP.type;

  /** @throws KV12xx, KV7007 with all problems in one error. */
  public constructor(scope: Construct, id: string, config: VpcSecurityGroupConfig) {
    super(scope, id, VPC_SECURITY_GROUP, config);
    const { ingress = [], egress = [] } = this.synthesizeAttributes();
    const rules = [ingress, egress].flat();
    checkRuleCount(this, () => rules.length);
    for (const rule of rules) checkNetworkCount(this, rule);
  }

  /** Creation time. */
  public get createdAt(): string {
    return this.getStringAttribute('created_at');
  }

  /** State of the group. */
  public get status(): string {
    return this.getStringAttribute('status');
  }
}

function validateRules(rules: unknown, at: string): readonly Diagnostic[] {
  if (!Array.isArray(rules)) return [];
  return rules.flatMap((rule: unknown, i) => (isPlain(rule) ? validatePort(rule, `${at}[${i}]`) : []));
}
