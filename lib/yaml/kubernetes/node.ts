import type { Span } from '../node';

/** A string, a number, a boolean or null. */
export interface ScalarNode extends Span {
  readonly type: 'scalar';
  readonly value: string | number | boolean | null;
  /** Whether a number is accepted in an integer field. */
  readonly isInteger: boolean;
}

/** A list. */
export interface ListNode extends Span {
  readonly type: 'list';
  readonly items: readonly SourceNode[];
}

/** A key and its value. */
export interface Entry {
  readonly key: string;
  readonly keySpan: Span;
  readonly value: SourceNode;
}

/** An object. */
export interface MapNode extends Span {
  readonly type: 'map';
  /**
   * The entries as the parser sees them, in order. JSON keeps repeated keys, because its parser merges one value into
   * the other.
   */
  readonly entries: readonly Entry[];
  /** Duplicate keys, and keys that a merged map replaces. */
  readonly repeated: readonly Entry[];
  /** Whether it has a merge key, `<<`. */
  readonly isMerged?: boolean;
}

/** The content of a file as the API server's parser understands it. */
export type SourceNode = ScalarNode | ListNode | MapNode;

/** The values in a node that are strings. */
export function stringsIn(node: SourceNode | undefined): ScalarNode[] {
  if (node === undefined) return [];
  if (node.type === 'scalar') return typeof node.value === 'string' ? [node] : [];
  return node.type === 'list' ? node.items.flatMap(stringsIn) : node.entries.flatMap(({ value }) => stringsIn(value));
}
