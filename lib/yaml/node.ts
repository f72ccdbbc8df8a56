import type { Tape } from './tape';
import { ANCHORED, FLOW, LIST, MAP, SCALAR } from './tape';
import type { ScalarStyle } from './token';

/** A range of offsets in the text. The end is exclusive. */
export interface Span {
  readonly start: number;
  readonly end: number;
}

// The nodes of a parsed document are stored on a tape of numbers, and objects are created on demand. Their type is not
// a field, because there may be a million of them.
/* eslint-disable @typescript-eslint/class-literal-property-style */

/** A scalar as it is written. Its span includes its anchor or tag. */
export class RawScalar implements Span {
  /**
   * @param value Its text, with quotes, escapes and line folding resolved.
   * @param style How it is written.
   * @param tag The full tag, with its handle expanded. Empty if there is none.
   * @param start Where it starts. Past the end of the text if YAML puts an empty scalar on a separate line there.
   * @param end Where it ends.
   */
  public constructor(
    public readonly value: string,
    public readonly style: ScalarStyle,
    public readonly tag: string,
    public readonly start: number,
    public readonly end: number,
  ) {}

  public get type(): 'scalar' {
    return 'scalar';
  }
}

/** Properties that lists and objects share. */
abstract class RawParent implements Span {
  private made: readonly RawNode[] | undefined;

  /**
   * @param flow Whether it is in brackets, or is a single pair in a list in brackets.
   * @param tag As for a scalar.
   * @param anchored Whether an alias may refer to it.
   * @param start Where it starts: its anchor, its tag, its bracket, its first `-` or its first key.
   * @param end Where it ends.
   * @param nodes The source of its children. If omitted, the children are set directly.
   * @param at Its index in `nodes`.
   */
  public constructor(
    public readonly flow: boolean,
    public readonly tag: string,
    public readonly anchored: boolean,
    public readonly start: number,
    public end: number,
    private readonly nodes?: RawNodes,
    private readonly at = 0,
  ) {}

  /** The items of a list, or the alternating keys and values of an object. They are created on first use and then cached. */
  public get children(): readonly RawNode[] {
    return (this.made ??= this.nodes?.childrenOf(this.at) ?? []);
  }

  public set children(children: readonly RawNode[]) {
    this.made = children;
  }
}

/** A list as it is written. */
export class RawList extends RawParent {
  public get type(): 'list' {
    return 'list';
  }
}

/** An object as it is written. A key may occur twice. */
export class RawMap extends RawParent {
  public get type(): 'map' {
    return 'map';
  }
}

/** A reference to another node, which may contain this alias. */
export class RawAlias implements Span {
  /**
   * @param target The anchored node.
   * @param name The anchor's name.
   * @param start Where it starts.
   * @param end Where it ends.
   */
  public constructor(
    public readonly target: RawNode,
    public readonly name: string,
    public readonly start: number,
    public readonly end: number,
  ) {}

  public get type(): 'alias' {
    return 'alias';
  }
}

/** A list or an object. */
export type RawCollection = RawList | RawMap;

/** Any node of a document. */
export type RawNode = RawScalar | RawCollection | RawAlias;

/** The first document of the input. */
export interface RawDocument {
  /** Undefined if the input has no document. */
  readonly root: RawNode | undefined;
  /** The start of the unread rest, such as a second document; undefined if there is none. */
  readonly rest: number | undefined;
}

/** Creates the nodes of a tape. */
class RawNodes {
  private readonly anchored = new Map<number, RawNode>();

  public constructor(private readonly tape: Tape) {}

  public node(at: number): RawNode {
    const { tape } = this;
    if (!tape.has(at, ANCHORED)) return this.make(at);
    // An alias resolves to the same object.
    const known = this.anchored.get(at);
    if (known !== undefined) return known;
    const node = this.make(at);
    this.anchored.set(at, node);
    return node;
  }

  public childrenOf(at: number): readonly RawNode[] {
    return this.tape.childrenOf(at).map((child) => this.node(child));
  }

  private make(at: number): RawNode {
    const { tape } = this;
    const kind = tape.kindOf(at);
    const start = tape.startOf(at);
    const end = tape.endOf(at);
    if (kind === SCALAR) return new RawScalar(tape.valueOf(at), tape.styleOf(at), tape.tagOf(at), start, end);
    if (kind !== LIST && kind !== MAP) return new RawAlias(this.node(tape.targetOf(at)), tape.nameOf(at), start, end);
    const Collection = kind === LIST ? RawList : RawMap;
    return new Collection(tape.has(at, FLOW), tape.tagOf(at), tape.has(at, ANCHORED), start, end, this, at);
  }
}

/** The first node of a tape. */
export function rootOf(tape: Tape): RawNode {
  return new RawNodes(tape).node(0);
}
