import type { IConstruct } from 'constructs';

import { CORE } from './errors/codes';
import { KvorumError, raise } from './errors/error';
import { show } from './errors/format';

/**
 * Rejects anything that is not a construct.
 *
 * @throws KV1007
 */
export function requireConstruct(scope: unknown): IConstruct {
  if (isConstruct(scope)) return scope;
  const details = {
    message: 'the scope is not a construct',
    given: show(scope),
    allowed: 'an app, a chart, or another construct',
  };
  return raise(new KvorumError(CORE.badScope, undefined, details));
}

/** Whether a value is part of a construct tree. */
export function isConstruct(scope: unknown): scope is IConstruct {
  try {
    return typeof (scope as Partial<IConstruct> | null | undefined)?.node?.tryFindChild === 'function';
  } catch {
    return false; // A proxy may throw when it is inspected.
  }
}

/**
 * Returns the path that a construct will have.
 *
 * It is computed before construction, because constructor errors include the path and a rejected construct is not added
 * to the tree.
 *
 * @param scope The parent construct.
 * @param id The id of the new construct.
 * @throws KV1007 if the scope is not a construct, KV1008 if the id is not a string or is already used.
 */
export function pathOf(scope: IConstruct, id: string): string {
  const { node } = requireConstruct(scope);
  const { path } = node;
  const refuseId = (message: string, place = path): never =>
    raise(
      new KvorumError(CORE.badId, place, {
        message,
        property: 'id',
        given: show(id),
        allowed: 'a string that no sibling uses',
      }),
    );
  if (typeof id !== 'string' || id === '') refuseId('the id is not a string');
  // `constructs` mistakes inherited object properties for children.
  if (id in {}) refuseId('the id is the name of a property that every object inherits');
  const full = path === '' ? id : `${path}/${id}`;
  if (node.tryFindChild(id) !== undefined) refuseId('the scope already has a construct with this id', full);
  return full;
}

/** Whether a construct is still in its tree. Rejected constructs are removed from it. */
export function isAttached(construct: IConstruct): boolean {
  const { scope, id } = construct.node;
  return scope === undefined || (scope.node.tryFindChild(id) === construct && isAttached(scope));
}
