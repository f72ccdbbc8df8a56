import type { Field, ListRule, ScalarType, Struct } from './field';
import { COMMON, ROOT } from './root';
import type { Dialect } from './versions';
import { DIALECTS, isExperimental } from './versions';

/** A field in one dialect. */
export interface DialectField {
  /** Butane's name, under which the library stores the value. */
  readonly name: string;
  /** Ignition's name; undefined for Butane-only fields. */
  readonly json: string | undefined;
  /** The scalar type of the field or of its list entries. If `struct` is set, they are objects instead. */
  readonly scalar: ScalarType | undefined;
  /** The object type of the field or of its list entries. */
  readonly struct: DialectStruct | undefined;
  /** Set for lists. */
  readonly list: ListRule | undefined;
  /** Written even when it is not set. */
  readonly required: boolean;
  /** Written even when it is not set, as null. */
  readonly nullable: boolean;
  /** Zero, or an empty string, is the same as not set. */
  readonly zeroIsUnset: boolean;
  /** An object that is kept when it is empty. */
  readonly pointer: boolean;
  /** The type name in type error messages. */
  readonly go: string;
  /** The type name of a list entry in type error messages. */
  readonly goItem: string;
  /** The name of the embedded type that declares the field; undefined if the type declares it directly. */
  readonly part: string | undefined;
  /** The JSON prefix of this field. */
  readonly head: string;
}

/** An object in one dialect. */
export interface DialectStruct {
  /** The type of the object: File, Unit. */
  readonly name: string;
  /** The type name in type error messages. */
  readonly go: string;
  /** Its fields, in the order of Ignition's JSON. */
  readonly fields: readonly DialectField[];
  /** The fields that Butane has, by Butane's names. */
  readonly byName: ReadonlyMap<string, DialectField>;
  /** The fields that Ignition has, by Ignition's names. */
  readonly byJson: ReadonlyMap<string, DialectField>;
}

const structs = new Map<string, DialectStruct>();

/** The schema of a whole config in a dialect. Built on first use. */
export function rootStruct(dialect: Dialect): DialectStruct {
  const key = `${dialect.variant} ${dialect.version}`;
  const known = structs.get(key);
  if (known !== undefined) return known;
  const made = new Compiler(dialect).structOf(ROOT);
  structs.set(key, made);
  return made;
}

/** The fields that every Butane version has. They determine how the rest is read. */
export function commonStruct(): DialectStruct {
  common ??= new Compiler(DIALECTS[0]!).structOf(COMMON);
  return common;
}

let common: DialectStruct | undefined;

class Compiler {
  private readonly made = new Map<Struct, DialectStruct>();

  public constructor(private readonly dialect: Dialect) {}

  public structOf(struct: Struct): DialectStruct {
    const known = this.made.get(struct);
    if (known !== undefined) return known;
    const fields = struct.fields.filter((field) => this.has(field)).map((field) => this.fieldOf(field));
    const inDialect: DialectStruct = {
      name: struct.go,
      go: struct.isOfAll === true ? `config.${struct.go}` : this.typeName(struct.go, struct.ofVariant),
      fields,
      byName: new Map(
        struct.fields
          .filter((field) => this.has(field) && field.ignitionOnly === undefined)
          .map((field) => [field.name, fields.find(({ name }) => name === field.name)!]),
      ),
      byJson: new Map(fields.flatMap((field) => (field.json === undefined ? [] : [[field.json, field]]))),
    };
    this.made.set(struct, inDialect);
    return inDialect;
  }

  private has({ since, until, fcos, json }: Field): boolean {
    const { variant, spec, minor } = this.dialect;
    if (spec < since || spec > until) return false;
    if (fcos !== undefined && (variant !== 'fcos' || minor < fcos)) return false;
    return json !== undefined || variant !== 'ignition';
  }

  private fieldOf(field: Field): DialectField {
    const { name, json, type, list, alias, listGo } = field;
    const isObject = typeof type === 'object';
    const { spec, variant } = this.dialect;
    const hasAlias = alias !== undefined && (variant === 'ignition' || spec <= alias.until);
    const struct = isObject ? this.structOf(type) : undefined;
    const goItem = struct?.go ?? (hasAlias ? this.typeName(alias.go, false) : (type as string));
    const goList = listGo === undefined ? `[]${goItem}` : this.typeName(listGo, false);
    return {
      name,
      json,
      scalar: isObject ? undefined : type,
      struct,
      list,
      required: field.required === true,
      nullable: field.nullable === true,
      zeroIsUnset: field.zeroIsUnset === true,
      pointer: field.pointer === true,
      go: list === undefined ? goItem : goList,
      goItem,
      part: field.part,
      head: `${JSON.stringify(json ?? name)}:`,
    };
  }

  private typeName(name: string, ofVariant = false): string {
    const { variant, minor, spec } = this.dialect;
    if (variant === 'ignition') return `types.${name}`;
    const end = isExperimental(this.dialect) ? '_exp' : '';
    return ofVariant ? `v1_${minor}${end}.${name}` : `v0_${spec + 1}${end}.${name}`;
  }
}
