import { TerraformResource } from 'cdktf';
import type { IConstruct } from 'constructs';

/** Resources as `STACK TYPE.NAME`. */
export interface StackResources {
  /** Those that the user has added to the cluster's stacks. */
  readonly ofUser: readonly string[];
  /** The cluster's own that have `prevent_destroy`. */
  readonly protectedOnes: readonly string[];
}

/**
 * Notes which constructs a cluster has put into its stacks. Whatever is added below them later, such as a security rule,
 * is the cluster's too.
 *
 * @returns A function that lists the resources once the program is complete.
 */
export function trackResources(stacks: readonly IConstruct[]): () => StackResources {
  const own = new Set(stacks.flatMap(({ node }) => node.children));
  const list = (isOwn: boolean, matches: (resource: TerraformResource) => boolean): readonly string[] =>
    stacks.flatMap(({ node }) =>
      node.children
        .filter((child) => own.has(child) === isOwn)
        .flatMap((child) => child.node.findAll())
        .filter((one) => TerraformResource.isTerraformResource(one))
        .filter(matches)
        .map((resource) => `${node.id} ${resource.terraformResourceType}.${resource.friendlyUniqueId}`),
    );
  return () => ({
    ofUser: list(false, () => true),
    protectedOnes: list(true, ({ lifecycle }) => lifecycle?.preventDestroy === true),
  });
}
