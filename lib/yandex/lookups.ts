import type { TerraformResource } from 'cdktf';
import { Token } from 'cdktf';

import { fieldsAt } from '../core/schema/fields-at';
import type { Lookup } from '../terraform/stack-resources';
import { VpcSecurityGroupRule } from './bindings/vpc/vpc-security-group-rule';

/**
 * How to find one of a cluster's resources in its folder. Each type has a data source that finds it by name, except
 * for a security rule, which is found in its group. Undefined if only Terraform knows the name.
 */
export function findLookup(resource: TerraformResource): Lookup | undefined {
  const { terraformResourceType: type, friendlyUniqueId, node } = resource;
  const { name, direction, description } = fieldsAt(resource.toTerraform(), 'resource', type, friendlyUniqueId);
  if (type !== VpcSecurityGroupRule.tfResourceType) {
    return typeof name === 'string' && !Token.isUnresolved(name) ? { type, name, id: '${self.id}' } : undefined;
  }
  const group = node.scope?.node.defaultChild as TerraformResource | undefined;
  const lookup = group && findLookup(group);
  const rules = `[for rule in self.${String(direction)} : rule.id if rule.description == ${JSON.stringify(description)}]`;
  return lookup && { ...lookup, id: `${lookup.id}:\${${rules}[0]}` };
}
