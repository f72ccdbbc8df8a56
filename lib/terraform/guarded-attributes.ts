import type { TerraformResourceLifecycle } from 'cdktf';

import { onceFor } from '../core/once-for';
import type { GuardedField } from '../core/schema/guarded-fields';
import { listGuardedFields } from '../core/schema/guarded-fields';
import type { AnyField, AnySchema, FieldChange, ObjectSchema } from '../core/schema/schema';
import { snakeCase } from './render';

/** A guarded resource is not destroyed: the Terraform plan fails instead. */
const WHERE_GUARDED: Partial<Readonly<Record<FieldChange, FieldChange>>> = {
  replaces: 'refused by Terraform',
  // A stored identifier: the machine keeps running.
  'replaces when smaller': 'grows while it is off',
};

/**
 * The attributes of a resource whose change stops or replaces it. Values that Terraform resolves are omitted.
 *
 * @param attributes The rendered attributes, with names in snake case.
 */
export function guardedAttributes(
  shape: ObjectSchema,
  attributes: Readonly<Record<string, unknown>>,
  { preventDestroy = false, ignoreChanges = [] }: TerraformResourceLifecycle = {},
): readonly GuardedField[] {
  const isIgnored = (property: string): boolean =>
    ignoreChanges === 'all' ||
    ignoreChanges.some((path) => `${property}.`.startsWith(`${String(path).replace(/\[\d+\]/g, '')}.`));
  return listGuardedFields(written(shape), attributes)
    .filter(({ value }) => !JSON.stringify(value).includes('TfToken['))
    .map((field) => {
      if (isIgnored(field.property.replace(/\[\d+\]/g, ''))) return { ...field, change: 'new machines only' };
      return preventDestroy ? { ...field, change: WHERE_GUARDED[field.change] ?? field.change } : field;
    });
}

/** The same schema with Terraform's field names. */
const written = onceFor((shape: ObjectSchema): ObjectSchema => {
  const fields = Object.entries(shape.fields).map(([key, field]): [string, AnyField] => [
    snakeCase(key),
    { ...field, shape: writtenSchema(field.shape) },
  ]);
  return { type: 'object', fields: Object.fromEntries(fields) };
});

function writtenSchema(shape: AnySchema): AnySchema {
  if (shape.type === 'object') return written(shape);
  return shape.type === 'list' ? { ...shape, item: writtenSchema(shape.item) } : shape;
}
