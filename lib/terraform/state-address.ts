import type { TerraformElement } from 'cdktf';
import type { IConstruct } from 'constructs';

import { isAttached } from '../core/construct-path';
import { KvorumError, raise } from '../core/errors/error';
import { onceFor } from '../core/once-for';
import { TERRAFORM } from './codes';

/** The resources of a stack, by their addresses. */
const taken = onceFor<IConstruct, Map<string, IConstruct>>(() => new Map());

/**
 * Derives a resource's state address from its name instead of its construct path, so that moving the construct changes
 * nothing in the cloud.
 *
 * @param resource A resource that nothing refers to yet.
 * @param name For example `master-0`, which becomes `yandex_compute_instance.master_0`.
 * @throws KV7101 if another resource in the stack has the address.
 */
export function setStateAddress(
  resource: TerraformElement & { readonly terraformResourceType: string },
  name: string,
): void {
  const stack = resource.cdktfStack;
  const id = toStateId(name);
  const address = `${resource.terraformResourceType}.${id}`;
  const addresses = taken(stack);
  const other = addresses.get(address);
  if (other !== undefined && isAttached(other)) {
    const message = `${other.node.path} already has the address ${address} in the Terraform state`;
    raise(new KvorumError(TERRAFORM.sameAddress, resource, { message, given: name }));
  }
  addresses.set(address, resource);
  resource.overrideLogicalId(id);
}

/** Converts a name for use in state addresses: `master-0` becomes `master_0`. */
export function toStateId(name: string): string {
  return name.replace(/[^A-Za-z0-9]+/g, '_').replace(/^(?=\d)/, '_');
}
