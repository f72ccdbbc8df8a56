import type { Path } from '../report/path';
import type { DialectField, DialectStruct } from '../schema/dialect-struct';
import type { ConfigObject, Value } from '../value';
import { textsOf } from '../value';

/** Where an object of the result comes from. */
interface Origin {
  /** Its path in the source. */
  readonly path?: Path;
  /** Whether everything in the object comes from that one path. */
  readonly isWhole?: boolean;
  /** Fields that come from another path, together with their contents. */
  readonly fields?: ReadonlyMap<string | number, Path>;
  /** Fields that come from another path, while their contents do not. */
  readonly points?: ReadonlyMap<string | number, Path>;
}

/**
 * Tracks where the parts of a result come from. Anything not listed here has the same path in the source and the
 * result, except for the fields that Butane translates: contents, keys from files and unit contents.
 */
export class Origins {
  /** Whether the result is a merge of two configs. */
  public isMerged = false;
  private readonly known = new Map<object, Origin>();

  /** @param isKept Whether to record the origins of merged parts. They are only needed if there are findings. */
  public constructor(public readonly isKept: boolean) {}

  /** Records that everything in an object comes from one source path. */
  public setWhole(object: object, path: Path): void {
    this.known.set(object, { path, isWhole: true });
  }

  /** Records the source path of an object. Its fields come from below that path, unless they are listed in `fields`. */
  public set(object: object, path: Path | undefined, fields?: ReadonlyMap<string | number, Path>): void {
    this.known.set(object, { ...(path !== undefined && { path }), ...(fields !== undefined && { fields }) });
  }

  /** Records that one field of an object comes from another path. */
  public setField(object: object, field: string | number, path: Path): void {
    const before = this.known.get(object);
    this.known.set(object, { ...before, fields: new Map([...(before?.fields ?? []), [field, path]]) });
  }

  /** Records that one field of an object, but not its contents, comes from another path. */
  public setPoint(object: object, field: string | number, path: Path): void {
    const before = this.known.get(object);
    this.known.set(object, { ...before, points: new Map([...(before?.points ?? []), [field, path]]) });
  }

  /**
   * Maps a path in the result to a path in the source.
   *
   * A path that is missing in the result is returned unchanged, as upstream does. In a merged result, empty values
   * count as missing.
   */
  public inSource(root: ConfigObject, path: Path, rootShape: DialectStruct): Path {
    let at: Path = [];
    let value: Value | undefined = root;
    let struct: DialectStruct | undefined = rootShape;
    let saysNothing = false;
    for (const [i, step] of path.entries()) {
      const holder = value as ConfigObject;
      value = holder[step];
      if (value === undefined) return path;
      const known = this.known.get(holder);
      const field = known?.fields?.get(step) ?? (i === path.length - 1 ? known?.points?.get(step) : undefined);
      if (field !== undefined) at = field;
      else if (known?.isWhole !== true) at = translatedField(holder, step, at);
      const own = typeof value === 'object' ? this.known.get(value)?.path : undefined;
      if (own !== undefined) at = own;
      const its: DialectField | undefined = typeof step === 'string' ? struct?.byName.get(step) : undefined;
      if (typeof step === 'string') struct = its?.struct;
      // A merged list counts as set, regardless of its items.
      if (typeof step === 'number') saysNothing = isSilentItem(value, struct);
      else saysNothing = its !== undefined && !(its.list !== undefined && field !== undefined) && isSilent(value, its);
    }
    return this.isMerged && saysNothing ? path : at;
  }
}

/** Whether a field only has default values. */
function isSilent(value: Value, field: DialectField): boolean {
  const { list, struct, required, zeroIsUnset } = field;
  if (list !== undefined) return (value as readonly Value[]).every((item) => isSilentItem(item, struct));
  if (struct !== undefined) return isSilentItem(value, struct);
  return (required || zeroIsUnset) && (value === '' || value === 0);
}

/** Like `isSilent`, for an object or the items of a list. */
function isSilentItem(value: Value, struct: DialectStruct | undefined): boolean {
  if (struct === undefined) return value === '';
  return struct.fields.every((field) => {
    const its = (value as ConfigObject)[field.name];
    return its === undefined || field.json === undefined || isSilent(its, field);
  });
}

/** The source field that a result field was generated from, if Butane names it differently. */
function translatedField(holder: ConfigObject, step: string | number, at: Path): Path {
  const isMade = (name: string): boolean => typeof holder[name] === 'string' && holder[name] !== '';
  switch (step) {
    case 'source':
      return [...at, 'inline' in holder ? 'inline' : 'local' in holder ? 'local' : 'source'];
    case 'compression':
      if (holder.userCompression === true) break;
      return [...at, 'inline' in holder ? 'inline' : 'local' in holder ? 'local' : 'compression'];
    case 'contents':
      if (isMade('contents_local')) return [...at, 'contents_local'];
      break;
    case 'ssh_authorized_keys':
      if (textsOf(holder, 'ssh_authorized_keys_local').length > 0) return [...at, 'ssh_authorized_keys_local'];
      break;
    default:
  }
  return [...at, step];
}
