import { propertyPath } from '../errors/format';
import { onceFor } from '../once-for';
import { hasPlaceholder } from '../secrets/secret-value';
import type { AnyField, AnySchema, FieldChange, ObjectSchema, Schema } from './schema';
import { json, openObject, optional } from './schema';
import { isPlain } from './type-guards';

/** A field whose change has side effects beyond updating the object. */
export interface GuardedField {
  /** Its path in the object, for example `spec.kubelet.maxPods`. */
  readonly property: string;
  /** Its value, without secrets. */
  readonly value: unknown;
  /** The effect of a change to this value. */
  readonly change: FieldChange;
}

/**
 * Lists the fields of an object whose change has side effects, according to the object's schema.
 *
 * A field with the platform's default value is omitted, as if it were absent. A field that can only be set once is
 * listed as `null` until it is set. Secrets are never listed.
 *
 * @param otherwise The effect for fields that have none in the schema. Without it, those fields and the fields that
 * change in place are omitted.
 */
export function listGuardedFields(
  shape: ObjectSchema,
  values: unknown,
  otherwise?: FieldChange,
): readonly GuardedField[] {
  return collectObjectFields(shape, values, '', otherwise, otherwise !== undefined);
}

/**
 * The paths that `listGuardedFields` tracks, whether or not an object has them: `spec.kubelet` includes everything below
 * it, `!spec.kubelet.x` excludes a part, and `nodeGroups.*.replicas` matches every list entry. Secrets are never
 * tracked.
 *
 * @param otherwise As for `listGuardedFields`.
 */
export function guardedPaths(shape: ObjectSchema, otherwise?: FieldChange): readonly string[] {
  return [
    ...(otherwise === undefined ? [] : ['*']),
    ...pathsOf(shape, '', otherwise !== undefined, otherwise !== undefined),
  ];
}

function pathsOf({ fields }: ObjectSchema, at: string, isAround: boolean, all: boolean): readonly string[] {
  return Object.entries(fields).flatMap(([key, { change, shape }]) => {
    const path = propertyPath(at, key);
    const hasEffect = change === undefined ? isAround : all || change !== 'in place';
    const isLookedAt = hasEffect && shape.type !== 'secret';
    const own = isLookedAt === isAround ? [] : [isLookedAt ? path : `!${path}`];
    const [inner, below] = shape.type === 'list' ? [shape.item, `${path}.*`] : [shape, path];
    return inner.type === 'object' ? [...own, ...pathsOf(inner, below, isLookedAt, all)] : own;
  });
}

function collectObjectFields(
  shape: ObjectSchema,
  values: unknown,
  at: string,
  around: FieldChange | undefined,
  all: boolean,
): readonly GuardedField[] {
  if (!isPlain(values)) return [];
  // Most schemas have few guarded fields, and a fleet has many objects.
  const fields = around === undefined ? guardedEntries(shape.fields) : Object.entries(shape.fields);
  const others =
    shape.isOpen === true ? Object.entries(values).filter(([key]) => !Object.hasOwn(shape.fields, key)) : [];
  return [...fields, ...others.map(([key, value]) => [key, optional(inferJsonSchema(value))] as const)].flatMap(
    ([key, field]) => {
      const value = Object.hasOwn(values, key) ? values[key] : undefined;
      const { change, platformDefault, shape: inner } = field;
      if (change === 'refused once set') return [{ property: propertyPath(at, key), value: value ?? null, change }];
      if (value === undefined || value === null || isDefault(value, platformDefault)) return [];
      return collectValueFields(inner, value, propertyPath(at, key), changeOf(field, value, around, all), all);
    },
  );
}

/** Objects are compared field by field, and everything else as a whole. */
function inferJsonSchema(value: unknown): Schema<never> {
  return (isPlain(value) ? openObject({}) : json()) as Schema<never>;
}

/** The fields of a schema that are guarded or contain guarded fields. */
const guardedEntries = onceFor((fields: ObjectSchema['fields']): readonly (readonly [string, AnyField])[] =>
  Object.entries(fields).filter(([, { change, shape }]) => change !== undefined || hasGuardedFields(shape)),
);

function hasGuardedFields(shape: AnySchema): boolean {
  if (shape.type === 'list') return hasGuardedFields(shape.item);
  return shape.type === 'object' && guardedEntries(shape.fields).length > 0;
}

/** Schemas store defaults as they are written in the platform's documentation. */
function isDefault(value: NonNullable<unknown>, platformDefault: string | undefined): boolean {
  return typeof value !== 'object' && `${value as string | number | boolean}` === platformDefault;
}

/** The effect of a change to a value, or undefined if the field is omitted. */
function changeOf(
  { change, changeTo = {} }: AnyField,
  value: unknown,
  around: FieldChange | undefined,
  all: boolean,
): FieldChange | undefined {
  if (typeof value === 'string' && Object.hasOwn(changeTo, value)) return changeTo[value];
  return change === 'in place' && !all ? undefined : (change ?? around);
}

function collectValueFields(
  shape: AnySchema,
  value: unknown,
  property: string,
  change: FieldChange | undefined,
  all: boolean,
): readonly GuardedField[] {
  if (shape.type === 'object') return collectObjectFields(shape, value, property, change, all);
  if (shape.type === 'secret') return [];
  if (shape.type === 'list' && shape.item.type === 'object' && Array.isArray(value)) {
    const { item } = shape;
    // Entries are identified by name, because an index shifts when earlier entries change.
    return value.flatMap((entry: unknown, i) => {
      const name = isPlain(entry) && typeof entry.name === 'string' ? entry.name : undefined;
      return collectObjectFields(
        item,
        entry,
        name === undefined ? `${property}[${i}]` : propertyPath(property, name),
        change,
        all,
      );
    });
  }
  return change === undefined || hasPlaceholder(JSON.stringify(value)) ? [] : [{ property, value, change }];
}
