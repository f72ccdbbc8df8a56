import type { ClusterContext } from '../roles/cluster-context';
import type { ClusterDescription } from '../roles/cluster-description';
import { membersOf } from '../topology/cluster-mark';
import { CheckedResource } from './resource';

/** Describes the effects of changing a cluster's resources, based on their schemas. Values that Terraform resolves are omitted. */
export function describeStacks({ chart }: ClusterContext): ClusterDescription {
  const fields: Record<string, NonNullable<ClusterDescription['fields']>[string]> = {};
  for (const resource of membersOf(chart).flatMap((member) => member.node.findAll())) {
    if (!(resource instanceof CheckedResource)) continue;
    for (const { property, value, change } of resource._guardedFields()) {
      fields[`resource/${resource.terraformResourceType}.${resource.friendlyUniqueId} ${property}`] = { value, change };
    }
  }
  return { fields };
}
