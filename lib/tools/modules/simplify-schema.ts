// Reduces a module's OpenAPI schema to what both the types and the synth check. Only known keywords pass, so a schema
// cannot reach the generator's own, such as `tsType`. Conditions between fields are left to the cluster.
import { unescape } from 'node:querystring';

import { show } from '../../core/errors/format';
import type { Fields } from '../../core/schema/fields-at';
import { itemsAt } from '../../core/schema/fields-at';
import { LOST_KEY } from '../../core/schema/lost-text';
import { isPlain } from '../../core/schema/type-guards';
import type { ModuleSchema } from '../../deckhouse/settings/module-schema';
import { CommandError } from '../system/errors';
import type { ModuleSource, SchemaDocument } from './module-source';

/** A schema with the text for its comments. */
export interface DescribedSchema extends ModuleSchema {
  readonly anyOf?: readonly DescribedSchema[];
  readonly properties?: Readonly<Record<string, DescribedSchema>>;
  readonly additionalProperties?: DescribedSchema;
  readonly items?: DescribedSchema;
  readonly notes?: SchemaNotes;
}

/** What a field's comment says. */
export interface SchemaNotes {
  readonly description?: string;
  readonly default?: unknown;
  readonly deprecated?: boolean;
}

// References can multiply a small file. The largest schema of Deckhouse has a few hundred values.
const MOST_VALUES = 50_000;
const DEEPEST = 60;

const TYPES: readonly unknown[] = ['string', 'number', 'integer', 'boolean', 'array', 'object'];
const LIMITS = {
  string: ['minLength', 'maxLength'],
  number: ['minimum', 'maximum'],
  integer: ['minimum', 'maximum'],
  array: ['minItems', 'maxItems'],
} as const;

/**
 * Simplifies the schema of a module's settings.
 *
 * @param warn Receives each reference that cannot be followed. Its field takes any value.
 * @throws CommandError if the schema is not that of an object, is too large, or has a reference to nothing.
 */
export function simplifySchema(source: ModuleSource, warn: (message: string) => void): DescribedSchema {
  const { root } = source.document;
  const schema = new Simplifier(source.origin, warn).simplify({ type: 'object', ...root }, source.document, [root]);
  if (schema.type !== 'object') throw new CommandError(`${source.origin}: the settings are not an object`);
  const isBare =
    schema.properties === undefined &&
    !['additionalProperties', 'patternProperties', '$ref'].some((key) => key in root);
  return isBare ? { type: 'object', properties: {} } : { ...schema, notes: undefined };
}

class Simplifier {
  private count = 0;

  public constructor(
    private readonly origin: string,
    private readonly warn: (message: string) => void,
  ) {}

  /** @param above The schemas that contain this one. */
  public simplify(node: unknown, document: SchemaDocument, above: readonly unknown[]): DescribedSchema {
    if (++this.count > MOST_VALUES || above.length > DEEPEST)
      this.reject(`the schema has more than ${MOST_VALUES} values or ${DEEPEST} levels`);
    if (!isPlain(node)) return {};
    const inner = (child: unknown): DescribedSchema => this.simplify(child, document, [...above, node]);
    const parts = [
      ...(typeof node.$ref === 'string' ? [this.follow(node.$ref, document, [...above, node])] : []),
      ...itemsAt(node, 'allOf').map(inner),
      ownSchema(node, inner),
    ];
    const schema = parts.reduce(merge);
    const required = new Set([...(schema.required ?? []), ...itemsAt(node, 'required')]);
    const isRequired = ([name, field]: [string, DescribedSchema]): boolean =>
      required.has(name) && field.notes?.default === undefined && field.nullable !== true;
    const names = Object.entries(schema.properties ?? {}).filter(isRequired);
    return {
      ...schema,
      required: names.length === 0 ? undefined : names.map(([name]) => name),
      nullable: schema.nullable ?? (node.nullable === true || itemsAt(node, 'type').includes('null') || undefined),
      notes: { ...schema.notes, ...notesOf(node) },
    };
  }

  private follow(reference: string, from: SchemaDocument, above: readonly unknown[]): DescribedSchema {
    const [file = '', pointer = ''] = reference.split('#');
    const document = file === '' ? from : /^[a-z]+:|^\//i.test(file) ? undefined : from.open?.(file);
    if (document === undefined) {
      this.warn(
        `${this.origin}: the $ref ${show(reference)} is not a file next to the schema, so its field has no type`,
      );
      return {};
    }
    const target = pointer
      .split('/')
      .slice(1)
      .map((step) => unescape(step).replaceAll('~1', '/').replaceAll('~0', '~'))
      .reduce<unknown>(
        (at, step) => (Object.hasOwn(Object(at) as object, step) ? (at as Fields)[step] : undefined),
        document.root,
      );
    if (!isPlain(target)) this.reject(`the $ref ${show(reference)} leads to no schema`);
    // Where a schema contains itself, it takes any value.
    return above.includes(target) ? {} : this.simplify(target, document, above);
  }

  private reject(message: string): never {
    throw new CommandError(`${this.origin}: ${message}`);
  }
}

type Simplify = (child: unknown) => DescribedSchema;

function ownSchema(node: Fields, simplify: Simplify): DescribedSchema {
  const values = itemsAt(node, 'enum').filter((value) => value !== null);
  if (values.length > 0 && values.every((value) => typeof value === 'string' || Number.isFinite(value)))
    return { enum: [...new Set(values as (string | number)[])] };
  const types = typesOf(node).map((type) => schemaOfType(type, node, simplify));
  const branches = (): readonly DescribedSchema[] =>
    [...itemsAt(node, 'oneOf'), ...itemsAt(node, 'anyOf')].map(simplify);
  const [first] = types;
  // Next to a type, branches only add conditions, unless the object has no fields of its own.
  const isDescribed =
    first !== undefined && (first.type !== 'object' || isPlain(node.properties) || 'additionalProperties' in node);
  const options = isDescribed ? types : branches();
  if (options.length === 0 || options.some(isAnything)) return first ?? {};
  return options.length === 1 ? options[0]! : { anyOf: options };
}

function typesOf(node: Fields): readonly NonNullable<ModuleSchema['type']>[] {
  if (node['x-kubernetes-int-or-string'] === true) return ['integer', 'string'];
  const declared = [node.type].flat().filter((type) => TYPES.includes(type)) as NonNullable<ModuleSchema['type']>[];
  if (declared.length > 0) return declared;
  if ('properties' in node || 'additionalProperties' in node) return ['object'];
  return 'items' in node ? ['array'] : [];
}

function schemaOfType(type: NonNullable<ModuleSchema['type']>, node: Fields, simplify: Simplify): DescribedSchema {
  if (type === 'boolean') return { type };
  if (type === 'object') return objectSchema(node, simplify);
  const limits = LIMITS[type].filter((key) => Number.isFinite(node[key])).map((key) => [key, node[key]] as const);
  return {
    type,
    ...Object.fromEntries(limits),
    ...(type === 'string' && typeof node.pattern === 'string' ? { pattern: node.pattern } : {}),
    ...(type === 'array' ? { items: { ...simplify(node.items), nullable: undefined } } : {}),
  };
}

/** Deckhouse rejects the fields that an object's schema does not list, unless the schema allows others. */
function objectSchema(node: Fields, simplify: Simplify): DescribedSchema {
  const { properties, additionalProperties, patternProperties } = node;
  const others = [
    ...(additionalProperties === true || isPlain(additionalProperties) ? [additionalProperties] : []),
    ...(isPlain(patternProperties) ? Object.values(patternProperties) : []),
  ];
  const isOpen = others.length > 0 || node['x-kubernetes-preserve-unknown-fields'] === true;
  const fields = Object.entries(isPlain(properties) ? properties : {}).filter(([name]) => name !== LOST_KEY);
  if (fields.length === 0 && isOpen)
    return { type: 'object', additionalProperties: others.length === 1 ? simplify(others[0]) : {} };
  if (!isPlain(properties) && additionalProperties !== false) return { type: 'object' };
  return {
    type: 'object',
    properties: sortByName(fields.map(([name, field]) => [name, simplify(field)])),
    additionalProperties: isOpen ? {} : undefined,
  };
}

/** A cluster returns the fields sorted, and the output must not depend on where a schema was read. */
function sortByName(fields: readonly (readonly [string, DescribedSchema])[]): Record<string, DescribedSchema> {
  return Object.fromEntries(fields.toSorted(([a], [b]) => (a < b ? -1 : Number(a > b))));
}

function isAnything({ type, enum: values, anyOf }: DescribedSchema): boolean {
  return type === undefined && values === undefined && anyOf === undefined;
}

/** Combines schemas that all apply. The result may allow more than they do, but never less. */
function merge(a: DescribedSchema, b: DescribedSchema): DescribedSchema {
  if (isAnything(a)) return { ...b, notes: { ...a.notes, ...b.notes } };
  if (a.type !== 'object' || b.properties === undefined) return a;
  const fields = new Map(Object.entries(a.properties ?? {}));
  for (const [name, field] of Object.entries(b.properties)) fields.set(name, merge(fields.get(name) ?? {}, field));
  return {
    ...a,
    properties: sortByName([...fields]),
    additionalProperties: (a.additionalProperties ?? b.additionalProperties) && {},
    required: [...(a.required ?? []), ...(b.required ?? [])],
  };
}

function notesOf(node: Fields): SchemaNotes {
  const editions = itemsAt(node, 'x-doc-d8Editions').filter((edition) => typeof edition === 'string');
  const paragraphs = [
    ...(typeof node.description === 'string' ? [node.description.trim()] : []),
    ...(editions.length > 0 ? [`Only in the editions ${editions.join(', ')}.`] : []),
  ];
  return {
    ...(paragraphs.length > 0 ? { description: paragraphs.join('\n\n') } : {}),
    ...(node.default === undefined || node.default === null ? {} : { default: node.default }),
    ...(node.deprecated === true || node['x-doc-deprecated'] === true ? { deprecated: true } : {}),
  };
}
