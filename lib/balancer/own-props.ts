import type { Diagnostic } from '../core/errors/diagnostic';
import { throwIfProblems } from '../core/errors/diagnostic';
import { checkProps } from '../core/schema/props';
import type { Schema } from '../core/schema/schema';

const own = new WeakSet();

/** Marks props that this module has built from validated values, so that they are not checked against the schema again. */
export function markOwnProps<T extends object>(props: T): T {
  own.add(props);
  return props;
}

/**
 * Like `checkProps`, but for props marked by `markOwnProps` only `validate` runs. The schema check would take longer than
 * everything else.
 *
 * @throws KV12xx, and the problems that `validate` reports.
 */
export function checkedOnce<T extends object>(
  table: Schema<T>,
  props: T,
  validate: (props: T) => readonly Diagnostic[],
): T {
  if (!own.has(props)) return checkProps('', table, props, validate);
  throwIfProblems('', validate(props));
  return props;
}
