import type { IConstruct } from 'constructs';

/**
 * Creates the parts of a construct. If that fails, the construct is removed from the tree, so that a program that
 * catches the error sees no half-built construct and can retry with the same id.
 *
 * @param construct The construct whose constructor is running.
 * @param make Creates its parts.
 */
export function orRollback<T>(construct: IConstruct, make: () => T): T {
  try {
    return make();
  } catch (e) {
    construct.node.scope?.node.tryRemoveChild(construct.node.id);
    throw e;
  }
}
