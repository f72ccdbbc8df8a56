import type { LineBreaks } from '../../yaml/line-map';
import { LineMap } from '../../yaml/line-map';
import type { RawMap, RawNode } from '../../yaml/node';
import type { Path } from './path';
import { onceFor } from '../../core/once-for';

/** A line and column, both 1-based. */
export interface Place {
  readonly line: number;
  readonly column: number;
}

/** Maps paths to positions in the source text. */
export class SourceMap {
  private readonly map: LineMap;

  /**
   * @param root The root of the parsed text; undefined for an empty string.
   * @param text The text.
   * @param breaks Where its lines end.
   */
  public constructor(
    private readonly root: RawNode | undefined,
    text: string,
    breaks: LineBreaks = 'yaml',
  ) {
    this.map = new LineMap(text, breaks);
  }

  /** The 1-based line of an offset. */
  public lineOf(offset: number): number {
    return this.map.lineOf(offset);
  }

  /** The line and column of an offset. */
  public placeOf(offset: number): Place {
    return { line: this.map.lineOf(offset), column: this.map.columnOf(offset) };
  }

  /** The position of the deepest existing node on a path. Aliases are not followed. */
  public place(path: Path, isKey = false): Place | undefined {
    return this.root === undefined ? undefined : this.placeOf(offsetOf(this.root, path, isKey));
  }

  /** The path of the node that starts at an offset, or whose key starts there; empty past the end of the document. */
  public pathTo(offset: number): Path {
    const path: (string | number)[] = [];
    let node = this.root;
    if (node !== undefined && offset >= node.end) return path;
    while (node !== undefined && (node.type === 'map' || node.type === 'list')) {
      const { children } = node;
      const step: number = node.type === 'map' ? 2 : 1;
      // Find the last item or pair that starts at or before the offset.
      let low = 0;
      let high = children.length / step;
      while (low < high) {
        const middle = (low + high) >> 1;
        if (children[middle * step]!.start > offset) high = middle;
        else low = middle + 1;
      }
      if (low === 0) break;
      const at = (low - 1) * step;
      path.push(step === 2 ? keyText(children[at]!) : at);
      const child: RawNode = children[at + step - 1]!;
      node = child.start <= offset ? child : undefined;
    }
    return path;
  }
}

/** The offset of the deepest existing node on a path. Aliases are not followed. */
export function offsetOf(root: RawNode, path: Path, isKey = false): number {
  let node = root;
  for (let i = 0; i < path.length; i++) {
    const step = path[i]!;
    if (isKey && i === path.length - 1 && node.type === 'map') {
      const key = keyIndex(node, String(step));
      return (key === undefined ? node : node.children[key]!).start;
    }
    const next = childOf(node, step);
    if (next === undefined) break;
    node = next;
  }
  return node.start;
}

/** A child node by key or index. */
export function childOf(node: RawNode, step: string | number): RawNode | undefined {
  if (node.type === 'list') return typeof step === 'number' ? node.children[step] : undefined;
  if (node.type !== 'map') return undefined;
  const at = keyIndex(node, String(step));
  return at === undefined ? undefined : node.children[at + 1];
}

// Objects with up to this many keys and values are searched linearly; larger objects get an index.
const FEW = 32;

/** The index of a key. If the key is repeated, the last one wins. */
function keyIndex(node: RawMap, name: string): number | undefined {
  const { children } = node;
  if (children.length > FEW) return indexOf(node).get(name);
  for (let i = children.length - 2; i >= 0; i -= 2) if (keyText(children[i]!) === name) return i;
  return undefined;
}

const indexOf = onceFor((node: RawMap): ReadonlyMap<string, number> => {
  const index = new Map<string, number>();
  for (let i = 0; i < node.children.length; i += 2) index.set(keyText(node.children[i]!), i);
  return index;
});

export function keyText(key: RawNode): string {
  return key.type === 'scalar' ? key.value : key.type === 'alias' ? key.name : '';
}
