import type { ApiObject } from 'cdk8s';

/**
 * Whether an object, or its `Manifests`, has the construct ID that `kvorum import` gives it. Where a record does not
 * know its imported objects, nothing else distinguishes such a project from a handwritten one, whose objects
 * `kvorum apply --yes` must still deliver.
 */
export function hasImportedId({ node, kind, name }: ApiObject): boolean {
  return node.id === `${kind}-${name}` || node.scope?.node.id === 'Manifests';
}
