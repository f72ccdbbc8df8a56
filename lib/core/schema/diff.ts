import { fieldAt, fieldsAt } from './fields-at';

/** A path at which two values differ. A side is undefined if it has nothing there. */
export interface Difference {
  readonly path: readonly string[];
  readonly before: unknown;
  readonly after: unknown;
}

/** How two values are compared. */
export interface DiffPolicy {
  /** Whether two values count as equal. */
  readonly isEqual: (before: unknown, after: unknown) => boolean;
  /** Whether a difference is split into the differences of its fields. */
  readonly shouldSplit: (difference: Difference) => boolean;
}

/** Lists the differences between the fields of two objects, in the order of their keys. */
export function diffFields({ path, before, after }: Difference, policy: DiffPolicy): readonly Difference[] {
  return Object.keys({ ...fieldsAt(before), ...fieldsAt(after) }).flatMap((key) => {
    const field = { path: [...path, key], before: fieldAt(before, key), after: fieldAt(after, key) };
    if (policy.isEqual(field.before, field.after)) return [];
    return policy.shouldSplit(field) ? diffFields(field, policy) : [field];
  });
}
