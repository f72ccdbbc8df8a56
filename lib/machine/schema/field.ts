// These schemas are separate from those of core/schema/schema.ts, which define the values that a program may pass.
// These describe how Butane reads and Ignition writes: the JSON field order, the keys by which lists are merged, and
// Go's type names. A field may also have another type in an older spec, which a schema with one entry per name cannot
// express.

/** The type of a single value. */
export type ScalarType = 'string' | 'int' | 'bool';

/**
 * The schema of one Butane and Ignition object. It defines how Butane's YAML is read, the order and names of the fields
 * in Ignition's JSON, the first spec that has each field, and the key that identifies list entries.
 *
 * A config is kept under Butane's names even if it was read from Ignition, so one set of checks serves both.
 */
export interface Struct {
  /** The type name in type error messages. */
  readonly go: string;
  /** Whether it belongs to one Butane variant rather than to the base that all variants share. */
  readonly ofVariant?: boolean;
  /** Whether it is independent of the version. */
  readonly isOfAll?: boolean;
  /** In the order of Ignition's JSON. */
  readonly fields: readonly Field[];
}

/** The key of the entries of a list, for merging two configs and for finding duplicates. */
export interface ListRule {
  /** The field that identifies an entry, by Butane's name. A string entry is its own key. */
  readonly key?: string;
  /** Lists that share their keys: files, directories and links are all nodes of the filesystem. */
  readonly shared?: string;
  /** Nothing is merged: the child's entries follow the parent's, and an entry may repeat. */
  readonly concat?: true;
}

/** One field of an object. Two fields with the same name describe the same field in different specs. */
export interface Field {
  /** Butane's name. */
  readonly name: string;
  /** Ignition's name; undefined for Butane-only fields. */
  readonly json: string | undefined;
  /** The type of the field or of its list entries. */
  readonly type: ScalarType | Struct;
  /**
   * For a list of strings with a named Go type: that name in messages, and the last spec in which Butane has it.
   * Ignition always has it.
   */
  readonly alias?: { readonly go: string; readonly until: number };
  /** The type name of the whole list in messages. */
  readonly listGo?: string;
  /** The name of the embedded type that declares the field, if any. JSON error messages include it. */
  readonly part?: string;
  /** Set for lists. */
  readonly list?: ListRule;
  /** Written even when it is not set, a string as an empty string. */
  readonly required?: true;
  /** Written even when it is not set, as null. */
  readonly nullable?: true;
  /** Zero, or an empty string, is the same as not set. */
  readonly zeroIsUnset?: true;
  /** An object that is kept, and written, when it is empty. */
  readonly pointer?: true;
  /** Only Ignition has it; it is not a Butane key. */
  readonly ignitionOnly?: true;
  /** The first spec that has it, by its minor number: 2 is 3.2.0. */
  readonly since: number;
  /** The last spec that has it. */
  readonly until: number;
  /** For an fcos-only field, the first fcos release that has it. */
  readonly fcos?: number;
}

/** Options of a field beyond its name and type. */
export type FieldOptions = Partial<Omit<Field, 'name' | 'type'>>;

declare const NAME: unique symbol;
declare const OF: unique symbol;

/** A field for a property of an interface, typed with the property's name and value type. */
export interface FieldOf<N extends string, V> extends Field {
  readonly name: N;
  readonly [NAME]?: V;
}

/** The schema of an interface. The type is invariant: a schema with other fields, or other field types, is not assignable. */
export type StructOf<T> = Struct & { readonly [OF]?: (value: T) => T };

type AnyFieldOf = Field & { readonly [NAME]?: unknown };

// For a union, such as a resource, the properties of all members are included.
type NamesIn<T> = T extends unknown ? Extract<keyof T, string> : never;
type ValueIn<T, N> = T extends unknown ? (N extends keyof T ? Exclude<T[N], undefined> : never) : never;

type NameOf<F> = F extends FieldOf<infer N, unknown> ? N : never;
type Holds<T, V> = [T] extends [V]
  ? [V] extends [string | number | boolean | readonly string[]]
    ? true
    : [V] extends [T]
      ? true
      : false
  : false;
type WrongType<T, F> =
  F extends FieldOf<infer N, infer V> ? (Holds<ValueIn<T, N>, Exclude<V, undefined>> extends true ? never : N) : never;

/** Fields that an interface lacks, or has with another type. There must be none. */
type Strange<T, F> = Exclude<NameOf<F>, NamesIn<T>> | WrongType<T, F>;

type Table<F> = Omit<Struct, 'fields'> & { readonly fields: readonly F[] };
type Refused<N> = [N] extends [never] ? unknown : { readonly 'does not agree with the interface': N };

/**
 * Defines the schema of a Butane interface. The compiler compares the two: a field that only one of them has, or that
 * has another type, is a compile error.
 */
export function struct<T>(): <F extends AnyFieldOf>(
  table: Table<F> & Refused<Strange<T, F> | Exclude<NamesIn<T>, NameOf<F>>>,
) => StructOf<T> {
  return (table) => table;
}

/** Like `struct`, for a schema with only some of the interface's fields: an old spec, or the fields that all versions share. */
export function partOfStruct<T>(): <F extends AnyFieldOf>(table: Table<F> & Refused<Strange<T, F>>) => StructOf<T> {
  return (table) => table;
}

const NEVER = Number.POSITIVE_INFINITY;

/** Ignition's name of a field, derived from Butane's. */
export function camelCase(name: string): string {
  return name.replace(/_mib$/, 'MiB').replace(/_([a-z])/g, (_, letter: string) => letter.toUpperCase());
}

function field<N extends string>(name: N, type: ScalarType | Struct, options: FieldOptions = {}): FieldOf<N, never> {
  return { name, type, json: camelCase(name), since: 0, until: NEVER, ...options };
}

/** A string. */
export function text<N extends string>(name: N, options?: FieldOptions): FieldOf<N, string> {
  return field(name, 'string', options);
}

/** An integer. */
export function int<N extends string>(name: N, options?: FieldOptions): FieldOf<N, number> {
  return field(name, 'int', options);
}

/** A boolean. */
export function bool<N extends string>(name: N, options?: FieldOptions): FieldOf<N, boolean> {
  return field(name, 'bool', options);
}

/** An object. */
export function object<N extends string, T>(name: N, type: StructOf<T>, options?: FieldOptions): FieldOf<N, T> {
  return field(name, type, options);
}

/** A list of objects. */
export function objects<N extends string, T>(
  name: N,
  type: StructOf<T>,
  list: ListRule,
  options?: FieldOptions,
): FieldOf<N, readonly T[]> {
  return field(name, type, { ...options, list });
}

/** A list of strings. By default, equal strings count as one entry. */
export function texts<N extends string>(name: N, options?: FieldOptions): FieldOf<N, readonly string[]> {
  return field(name, 'string', { list: {}, ...options });
}

/** A field that only Ignition has: it is not a Butane key. */
export function onlyInIgnition(inJson: Field): FieldOf<never, never> {
  return { ...inJson, ignitionOnly: true } as FieldOf<never, never>;
}
