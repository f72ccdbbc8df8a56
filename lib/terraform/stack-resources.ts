import { TerraformResource } from 'cdktf';
import type { IConstruct } from 'constructs';

/** How a data source finds a resource that is not in the state. */
export interface Lookup {
  /** The type of the data source. */
  readonly type: string;
  /** Its argument `name`. */
  readonly name: string;
  /** A Terraform template for the ID with which the resource is imported. `self` is the data source. */
  readonly id: string;
}

/** Resources as `STACK TYPE.NAME`. */
export interface StackResources {
  /** Those that the user has added to the cluster's stacks. */
  readonly ofUser: readonly string[];
  /** The cluster's own that have `prevent_destroy`. */
  readonly protectedOnes: readonly string[];
  /** The cluster's own, each followed by the fields of its `Lookup`. */
  readonly lookups: readonly string[];
}

/**
 * Notes which constructs a cluster has put into its stacks. Whatever is added below them later, such as a security rule,
 * is the cluster's too.
 *
 * @returns A function that lists the resources once the program is complete.
 */
export function trackResources(
  stacks: readonly IConstruct[],
  findLookup: (resource: TerraformResource) => Lookup | undefined,
): () => StackResources {
  const own = new Set(stacks.flatMap(({ node }) => node.children));
  const list = (isOwn: boolean): readonly { readonly line: string; readonly resource: TerraformResource }[] =>
    stacks.flatMap(({ node }) =>
      node.children
        .filter((child) => own.has(child) === isOwn)
        .flatMap((child) => child.node.findAll())
        .filter((one) => TerraformResource.isTerraformResource(one))
        .map((resource) => ({
          line: `${node.id} ${resource.terraformResourceType}.${resource.friendlyUniqueId}`,
          resource,
        })),
    );
  return () => {
    const ofCluster = list(true);
    return {
      ofUser: list(false).map(({ line }) => line),
      protectedOnes: ofCluster.flatMap(({ line, resource }) =>
        resource.lifecycle?.preventDestroy === true ? line : [],
      ),
      lookups: ofCluster.flatMap(({ line, resource }) => {
        const lookup = findLookup(resource);
        return lookup === undefined ? [] : `${line} ${lookup.type} ${lookup.name} ${lookup.id}`;
      }),
    };
  };
}
