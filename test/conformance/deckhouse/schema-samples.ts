// Settings that are derived from a module's own schema, without the library's help.

/** A part of an OpenAPI schema. */
export type Schema = Readonly<Record<string, any>>;

/** A place in a schema. */
export interface Place {
  readonly path: string;
  readonly schema: Schema;
  /** Settings that have a value at this place, and the required fields on the way to it. */
  readonly wrap: (value: unknown) => unknown;
}

/** Every place of a schema, starting with its root. */
export function placesOf(schema: Schema, path = '', wrap = (value: unknown): unknown => value): readonly Place[] {
  const fields = Object.entries<Schema>(schema.properties ?? {});
  if (typeof schema.additionalProperties === 'object') fields.push(['key', schema.additionalProperties]);
  return [
    { path, schema, wrap },
    ...(schema.items === undefined ? [] : placesOf(schema.items, `${path}[0]`, (value) => wrap([value]))),
    ...fields.flatMap(([name, field]) =>
      placesOf(field, `${path}.${name}`, (value) => wrap({ ...requiredOf(schema), [name]: value })),
    ),
  ];
}

/** The examples that a schema gives for its own value. */
export function examplesOf(schema: Schema): readonly unknown[] {
  const lists = ['x-examples', 'x-doc-examples', 'examples'].flatMap((key) => schema[key] ?? []);
  return [...lists, ...['example', 'x-example'].map((key) => schema[key])].filter(
    (value) => value !== undefined && value !== null,
  );
}

/** A value that probably matches a schema. */
export function sampleOf(schema: Schema): unknown {
  if (schema.type === 'object') return requiredOf(schema);
  const [known] = [...(schema.enum ?? []), schema.default, ...examplesOf(schema)].filter(
    (value) => value !== undefined && value !== null,
  );
  if (schema.type === 'array' && !(known?.length > 0)) return [sampleOf(schema.items ?? {})];
  if (known !== undefined) return known;
  if (schema.type === 'boolean') return true;
  return schema.type === 'string' ? '1' : (schema.minimum ?? 1);
}

function requiredOf({ required = [], properties = {} }: Schema): object {
  return Object.fromEntries(required.map((name: string) => [name, sampleOf(properties[name] ?? {})]));
}
