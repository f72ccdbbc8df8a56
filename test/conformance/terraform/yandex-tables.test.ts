/** The tables of the bindings against the schema that the provider reports of itself, property by property. */
import { readFileSync } from 'node:fs';

import type { AnySchema, ObjectSchema } from '../../../lib/core/schema/schema';
import { snakeCase } from '../../../lib/terraform/render';
import { describeConformance, shared } from '../../judges/shared';
import type { Binding } from '../../yandex/bindings';
import { BINDINGS } from '../../yandex/bindings';

type SchemaType = string | readonly [string, SchemaType | Readonly<Record<string, SchemaType>>];

interface Attribute {
  readonly type: SchemaType;
  readonly required?: boolean;
  readonly optional?: boolean;
  readonly sensitive?: boolean;
}

interface Block {
  readonly attributes?: Readonly<Record<string, Attribute>>;
  readonly block_types?: Readonly<
    Record<
      string,
      { readonly nesting_mode: string; readonly min_items?: number; readonly max_items?: number; readonly block: Block }
    >
  >;
}

interface Provider {
  readonly provider: { readonly block: Block };
  readonly resource_schemas: Readonly<Record<string, { readonly block: Block }>>;
  readonly data_source_schemas: Readonly<Record<string, { readonly block: Block }>>;
}

/** What the tables leave out on purpose, and why. */
const LEFT_OUT: readonly RegExp[] = [
  // The cloud decides it. That it can be set is a habit of the library with which the provider is made.
  /^\w+ id:/,
  // 0.174.0 refuses it.
  /^ResourcemanagerFolderIamMember timeouts/,
  // The time to read something is never the one that is too short.
  /^KmsSymmetricKey timeouts\.read:/,
];

/** What the tables have beside the schema. */
const ADDED = new Set(['YandexProvider alias: string']);

const FILE = 'upstream/yandex/schema.json';

describeConformance('the Yandex Cloud bindings', { shared: [FILE] }, () => {
  const { provider_schemas } = JSON.parse(readFileSync(shared(FILE), 'utf8')) as {
    provider_schemas: Readonly<Record<string, Provider>>;
  };
  const schema = Object.values(provider_schemas)[0]!;

  const blockOf = ({ kind, table }: Binding): Block => {
    if (kind === 'provider') return schema.provider.block;
    return (kind === 'resource' ? schema.resource_schemas : schema.data_source_schemas)[table.type]!.block;
  };

  it.each(BINDINGS.map((binding) => [binding.name, binding] as const))(
    '%s has the settable properties',
    (name, binding) => {
      const ours = linesOf(binding.table.shape, '').map((line) => `${name} ${line}`);
      const theirs = schemaLines(blockOf(binding), '').map((line) => `${name} ${line}`);
      expect(ours.filter((line) => !ADDED.has(line)).sort()).toEqual(
        theirs.filter((line) => !LEFT_OUT.some((pattern) => pattern.test(line))).sort(),
      );
    },
  );

  it.each(BINDINGS.map((binding) => [binding.name, binding] as const))(
    '%s has the readable attributes',
    (_name, binding) => {
      const { attributes = {} } = blockOf(binding);
      const computed = Object.entries(attributes).filter(([, { required, optional }]) => !required && !optional);
      // Lists of objects, and maps: `getStringMapAttribute` reads them.
      const plain = computed.filter(([, { type }]) => typeof type === 'string' || typeof type[1] === 'string');
      const ofAll = new Set(['id']);
      const names = plain.filter(([name, { type }]) => type[0] !== 'map' && !ofAll.has(name)).map(([name]) => name);
      const getters = Object.entries(Object.getOwnPropertyDescriptors(binding.type.prototype))
        .filter(([, property]) => 'get' in property)
        .map(([getter]) => snakeCase(getter));
      expect(getters).toEqual(expect.arrayContaining(names));
    },
  );
});

/** Each property of a table with its type, as `name: type` with a star where it is required. */
function linesOf(shape: ObjectSchema, at: string): readonly string[] {
  return Object.entries(shape.fields).flatMap(([name, field]) => {
    const path = `${at}${snakeCase(name)}`;
    const inner = field.shape.type === 'list' ? field.shape.item : field.shape;
    const line = `${path}: ${typeOf(field.shape)}${field.required ? '*' : ''}`;
    return inner.type === 'object' ? [line, ...linesOf(inner, `${path}.`)] : [line];
  });
}

function typeOf(shape: AnySchema): string {
  if (shape.type === 'list') return shape.item.type === 'object' ? 'blocks' : `list of ${typeOf(shape.item)}`;
  if (shape.type === 'map') return `map of ${typeOf(shape.value)}`;
  if (shape.type === 'enum') return typeof shape.values[0];
  if (shape.type === 'opaque') return shape.fits(true) ? 'boolean' : 'string';
  return shape.type === 'object' ? 'block' : shape.type;
}

function schemaLines({ attributes = {}, block_types: blocks = {} }: Block, at: string): readonly string[] {
  const settable = Object.entries(attributes).filter(
    ([, { required, optional }]) => required === true || optional === true,
  );
  return [
    ...settable.flatMap(([name, { type, required }]) => {
      const line = `${at}${name}: ${schemaType(type)}${required ? '*' : ''}`;
      const fields = typeof type === 'string' ? undefined : type[1];
      if (!Array.isArray(fields) || fields[0] !== 'object') return [line];
      // An attribute whose objects have to be complete.
      const inner = Object.entries(fields[1] as Readonly<Record<string, SchemaType>>);
      return [line, ...inner.map(([key, each]) => `${at}${name}.${key}: ${schemaType(each)}*`)];
    }),
    ...Object.entries(blocks).flatMap(
      ([name, { nesting_mode: mode, min_items: least = 0, max_items: most, block }]) => {
        const type = mode === 'single' || most === 1 ? 'block' : 'blocks';
        return [`${at}${name}: ${type}${least > 0 ? '*' : ''}`, ...schemaLines(block, `${at}${name}.`)];
      },
    ),
  ];
}

function schemaType(type: SchemaType): string {
  if (typeof type === 'string') return type === 'bool' ? 'boolean' : type;
  const [outer, inner] = type;
  if (Array.isArray(inner) && inner[0] === 'object') return 'blocks';
  return `${outer === 'set' ? 'list' : outer} of ${schemaType(inner as SchemaType)}`;
}
