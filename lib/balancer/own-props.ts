import type { Diagnostic } from '../core/errors/diagnostic';
import { refuse } from '../core/errors/diagnostic';
import { checkedProps } from '../core/schema/props';
import type { Schema } from '../core/schema/schema';

const own = new WeakSet();

/**
 * Marks props that a class of this module has made of values that it has checked: a table does not look at them again.
 */
export function ownProps<T extends object>(props: T): T {
  own.add(props);
  return props;
}

/**
 * Like `checkedProps`, but only `validate` looks at props that are the module's own. The tables would take longer than
 * all the rest.
 *
 * @throws KV12xx, and the faults of `validate`.
 */
export function checkedOnce<T extends object>(
  table: Schema<T>,
  props: T,
  validate: (props: T) => readonly Diagnostic[],
): T {
  if (!own.has(props)) return checkedProps('', table, props, validate);
  refuse('', validate(props));
  return props;
}
