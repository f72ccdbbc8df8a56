import type { IConstruct } from 'constructs';

import { CORE } from './errors/codes';
import { KvorumError, raise } from './errors/error';
import { show } from './errors/format';

/**
 * Refuses anything but a construct.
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

/** Whether a value has a place in a construct tree. */
export function isConstruct(scope: unknown): scope is IConstruct {
  try {
    return typeof (scope as Partial<IConstruct> | null | undefined)?.node?.tryFindChild === 'function';
  } catch {
    return false; // A proxy may throw when it is inspected.
  }
}

/**
 * The path that a construct will have.
 *
 * Computed before anything is constructed: errors of a constructor name the path, and a refused construct is not
 * added to the tree.
 *
 * @param scope The parent construct.
 * @param id Its id.
 * @throws KV1007 when the scope is not a construct, KV1008 when the id is not a string or is already used.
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
  // `constructs` counts properties that every object inherits as children.
  if (id in {}) refuseId('the id is the name of a property that every object inherits');
  const full = path === '' ? id : `${path}/${id}`;
  if (node.tryFindChild(id) !== undefined) refuseId('the scope already has a construct with this id', full);
  return full;
}

/** Whether a construct is still in its tree: one that was refused is not. */
export function isAttached(construct: IConstruct): boolean {
  const { scope, id } = construct.node;
  return scope === undefined || (scope.node.tryFindChild(id) === construct && isAttached(scope));
}
