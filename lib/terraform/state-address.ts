import type { TerraformElement } from 'cdktf';
import type { IConstruct } from 'constructs';

import { isAttached } from '../core/construct-path';
import { KvorumError, raise } from '../core/errors/error';
import { onceFor } from '../core/once-for';
import { TERRAFORM } from './codes';

/** The resources of a stack, by their addresses. */
const taken = onceFor<IConstruct, Map<string, IConstruct>>(() => new Map());

/**
 * Gives a resource an address in the state that follows its name, and not its place in the program: moving its construct
 * changes nothing in the cloud.
 *
 * @param resource A resource that nothing refers to yet.
 * @param name For example `master-0`, which becomes `yandex_compute_instance.master_0`.
 * @throws KV7101 when a resource of the stack has the address.
 */
export function setStateAddress(
  resource: TerraformElement & { readonly terraformResourceType: string },
  name: string,
): void {
  const stack = resource.cdktfStack;
  const id = stateId(name);
  const address = `${resource.terraformResourceType}.${id}`;
  const addresses = taken(stack);
  const other = addresses.get(address);
  if (other !== undefined && isAttached(other)) {
    const message = `${other.node.path} has the address ${address}`;
    raise(new KvorumError(TERRAFORM.sameAddress, resource, { message, given: name }));
  }
  addresses.set(address, resource);
  resource.overrideLogicalId(id);
}

/** A name as a part of addresses in the state: `master-0` is `master_0`. */
export function stateId(name: string): string {
  return name.replace(/[^A-Za-z0-9]+/g, '_').replace(/^(?=\d)/, '_');
}
