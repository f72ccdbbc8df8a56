import { onceFor } from '../../core/once-for';
import type { AnySchema } from '../../core/schema/schema';
import { instance } from '../../core/schema/schema';
import { isPlain } from '../../core/schema/type-guards';
import { hasPlaceholder, SecretValue } from '../../core/secrets/secret-value';

/** The part of JSON Schema in which `kvorum import-modules` describes a module's settings. */
export interface ModuleSchema {
  /**
   * The type of the value. A `SecretValue` counts as a string.
   *
   * @default - any type
   */
  readonly type?: 'string' | 'number' | 'integer' | 'boolean' | 'array' | 'object';
  /**
   * The allowed values.
   *
   * @default - any value
   */
  readonly enum?: readonly (string | number)[];
  /**
   * Schemas of which the value must match one.
   *
   * @default - none
   */
  readonly anyOf?: readonly ModuleSchema[];
  /**
   * Whether a field may be null, which is then written.
   *
   * @default false
   */
  readonly nullable?: boolean;
  /**
   * The fields of an object.
   *
   * @default - any fields
   */
  readonly properties?: Readonly<Record<string, ModuleSchema>>;
  /**
   * The names of the fields that must be set.
   *
   * @default - none
   */
  readonly required?: readonly string[];
  /**
   * The schema of an object's other fields.
   *
   * @default - none are allowed if `properties` is set
   */
  readonly additionalProperties?: ModuleSchema;
  /**
   * The schema of a list's items.
   *
   * @default - any items
   */
  readonly items?: ModuleSchema;
  /**
   * The least number of items.
   *
   * @default 0
   */
  readonly minItems?: number;
  /**
   * The greatest number of items.
   *
   * @default - no limit
   */
  readonly maxItems?: number;
  /**
   * The lowest number.
   *
   * @default - no limit
   */
  readonly minimum?: number;
  /**
   * The highest number.
   *
   * @default - no limit
   */
  readonly maximum?: number;
  /**
   * A regular expression that a string must match. It is ignored if it has syntax that only Go knows.
   *
   * @default - any string
   */
  readonly pattern?: string;
  /**
   * The least number of characters.
   *
   * @default 0
   */
  readonly minLength?: number;
  /**
   * The greatest number of characters.
   *
   * @default - no limit
   */
  readonly maxLength?: number;
}

// A rendered object has placeholders for its secrets.
const SECRET = instance('a SecretValue', (value) =>
  typeof value === 'string' ? hasPlaceholder(value) : SecretValue.isSecretValue(value),
);

/** The same schema in the form that the checker reads. */
export const toCheckedSchema: (schema: ModuleSchema) => AnySchema = onceFor((schema): AnySchema => {
  if (schema.enum !== undefined) return { type: 'enum', values: schema.enum };
  if (schema.anyOf !== undefined) return { type: 'either', options: schema.anyOf.map(toCheckedSchema) };
  switch (schema.type) {
    case 'string': {
      const { pattern, minLength, maxLength } = schema;
      const form = `a string that matches ${pattern}`;
      const text: AnySchema = { type: 'string', pattern: compilePattern(pattern), form, minLength, maxLength };
      return { type: 'either', options: [text, SECRET] };
    }
    case 'number':
    case 'integer':
      return { type: 'number', integer: schema.type === 'integer', min: schema.minimum, max: schema.maximum };
    case 'boolean':
      return { type: 'boolean' };
    case 'array': {
      const { items = {}, minItems, maxItems } = schema;
      return { type: 'list', item: toCheckedSchema(items), minItems, maxItems };
    }
    case 'object':
      return toObjectSchema(schema);
    case undefined:
      return { type: 'json' };
  }
});

function toObjectSchema({ properties, required, additionalProperties }: ModuleSchema): AnySchema {
  if (properties === undefined) return { type: 'map', value: toCheckedSchema(additionalProperties ?? {}) };
  const names = new Set(required);
  const fields = Object.entries(properties).map(
    ([name, field]) => [name, { shape: toCheckedSchema(field), required: names.has(name) }] as const,
  );
  return { type: 'object', fields: Object.fromEntries(fields), isOpen: additionalProperties !== undefined };
}

function compilePattern(pattern: string | undefined): RegExp | undefined {
  try {
    // Without this flag, JavaScript would read Go's `\z` or `[[:alpha:]]` as something else.
    return pattern === undefined ? undefined : new RegExp(pattern, 'u');
  } catch {
    return undefined;
  }
}

/**
 * Finds the fields that are null and may be. Some modules give null a meaning, such as "remove this label".
 *
 * @param at The JSON pointer of the value.
 * @returns Their JSON pointers.
 */
export function findNullFields(schema: ModuleSchema, value: unknown, at: string): readonly string[] {
  const { properties = {}, additionalProperties, items } = schema;
  if (Array.isArray(value))
    return items === undefined ? [] : value.flatMap((item, i) => findNullFields(items, item, `${at}/${i}`));
  if (!isPlain(value)) return [];
  return Object.entries(value).flatMap(([key, inner]) => {
    const field = Object.hasOwn(properties, key) ? properties[key] : additionalProperties;
    if (field === undefined) return [];
    const pointer = `${at}/${key.replaceAll('~', '~0').replaceAll('/', '~1')}`;
    return inner === null && field.nullable === true ? [pointer] : findNullFields(field, inner, pointer);
  });
}
