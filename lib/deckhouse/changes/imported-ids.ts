import type { ApiObject } from 'cdk8s';

/**
 * Whether an object, or its `Manifests`, has the construct ID that `kvorum import` gives it. Nothing else distinguishes
 * a project that 0.3.0 has imported from a handwritten one, whose objects `kvorum apply --yes` must still deliver.
 */
export function hasImportedId({ node, kind, name }: ApiObject): boolean {
  return node.id === `${kind}-${name}` || node.scope?.node.id === 'Manifests';
}
