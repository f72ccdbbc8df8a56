// Fields that the resource schemas of all providers share.
import type { IResolvable } from 'cdktf';

import type { AnySchema, FieldsOf, ListSchema, Schema } from '../core/schema/schema';
import { list, object, optional, text } from '../core/schema/schema';

/** Terraform's timeouts for cloud operations: a number with a unit, for example `10m`. */
export interface Timeouts {
  /**
   * Time limit for creating the resource.
   *
   * @default - the provider's, some minutes
   */
  readonly create?: string;
  /**
   * Time limit for deleting the resource.
   *
   * @default - the provider's, some minutes
   */
  readonly delete?: string;
  /**
   * Time limit for updating the resource.
   *
   * @default - the provider's, some minutes
   */
  readonly update?: string;
}

/** A boolean, or a token that Terraform resolves to one. */
export const FLAG: Schema<boolean | IResolvable> = { type: 'boolean' };

export const DURATION = text({
  pattern: /^(\d+(\.\d+)?(h|m|s))+$/,
  form: 'numbers with units, for example 10m or 1h30m',
});

/** The three usual timeouts. */
const TIMEOUTS: FieldsOf<Timeouts> = {
  create: optional(DURATION),
  delete: optional(DURATION),
  update: optional(DURATION),
};

export const TIMEOUTS_FIELD = optional(object<Timeouts>(TIMEOUTS));

/** Blocks that may be repeated, or come from a cdktf iterator. */
export function blocks<T>(
  item: Schema<T>,
  options: Omit<ListSchema, 'type' | 'item'> = {},
): Schema<readonly T[] | IResolvable> {
  const shape: AnySchema = list(item, options);
  return shape;
}
