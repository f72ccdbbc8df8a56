import { decodeLoosely, startsWithMark } from '../../yaml/bytes';
import type { JsonToken } from '../../yaml/json-tokens';
import { JsonTokens, NotJson } from '../../yaml/json-tokens';
import type { RawNode } from '../../yaml/node';
import { RawList, RawMap, RawScalar } from '../../yaml/node';
import type { DialectStruct } from '../schema/dialect-struct';
import { encodeText } from '../text-bytes';
import type { ConfigObject } from '../value';
import { JsonConfigReader } from './json-config';
import { jsonProblem } from './json-problem';

/** The JSON of a config whose spec is not known yet. */
export interface JsonDocument {
  readonly text: string;
  readonly root: RawNode;
  /** Go's syntax error message; undefined for valid JSON. */
  readonly problem: string | undefined;
  /** The offset of the error, in characters. */
  readonly problemAt: number;
}

/** Reads JSON. */
export function readDocument(input: string | Uint8Array): JsonDocument {
  const bytes = typeof input === 'string' ? undefined : input;
  // A byte order mark is an error, so it is not skipped.
  const text =
    bytes === undefined ? (input as string) : `${startsWithMark(bytes) ? '\ufeff' : ''}${decodeLoosely8(bytes)}`;
  const nothing = new RawScalar('null', 'plain', '', 0, 0);
  try {
    return { text, root: readJson(text), problem: undefined, problemAt: 0 };
  } catch (e) {
    if (!(e instanceof NotJson)) throw e;
    const whole = bytes ?? encodeText(text);
    const problem = jsonProblem(whole) ?? { message: 'unexpected end of JSON input', offset: whole.length };
    const problemAt = Math.max(0, decodeLoosely8(whole.subarray(0, problem.offset)).length - 1);
    return { text, root: nothing, problem: problem.message, problemAt };
  }
}

// JSON is always decoded as UTF-8, regardless of its first bytes.
function decodeLoosely8(bytes: Uint8Array): string {
  const isWide = (bytes[0] === 0xff && bytes[1] === 0xfe) || (bytes[0] === 0xfe && bytes[1] === 0xff);
  return isWide ? Buffer.from(bytes).toString('utf8') : decodeLoosely(bytes);
}

/** A config read from JSON. */
export interface ReadConfig {
  readonly config: ConfigObject;
  /** Go's error message for the first value of a wrong type; undefined if there is none. */
  readonly problem: string | undefined;
  /** The offset of that value, in characters. */
  readonly problemAt: number;
}

/** Decodes a document into a config, using the schema of a spec. */
export function readConfig({ root }: JsonDocument, struct: DialectStruct): ReadConfig {
  const reader = new JsonConfigReader();
  const config = reader.root(root, struct);
  return { config, problem: reader.problem, problemAt: reader.problemAt };
}

/** Whether any number is too large for a 64-bit float. */
export function hasHugeNumber(node: RawNode): boolean {
  if (node.type === 'scalar') return node.style === 'plain' && Math.abs(Number(node.value)) === Infinity;
  return node.type !== 'alias' && node.children.some(hasHugeNumber);
}

/**
 * Parses JSON into nodes with positions. Strings become double-quoted scalars, and other values become plain scalars
 * with their source text.
 *
 * @throws NotJson
 */
export function readJson(text: string): RawNode {
  const tokens = new JsonTokens(text);
  const node = readRawNode(tokens, tokens.next());
  tokens.next();
  return node;
}

function readRawNode(tokens: JsonTokens, token: JsonToken): RawNode {
  const { start, end } = tokens;
  if (token === 'text' || token === 'key') {
    // A lone surrogate is not a character in Go.
    const value = tokens.hasEscapes ? tokens.textValue.replace(/\p{Cs}/gu, '\ufffd') : tokens.textValue;
    return new RawScalar(value, 'double', '', start, end);
  }
  if (token !== '{' && token !== '[') return new RawScalar(tokens.text.slice(start, end), 'plain', '', start, end);
  const node = new (token === '{' ? RawMap : RawList)(true, '', false, start, start);
  const children: RawNode[] = [];
  for (let next = tokens.next(); next !== '}' && next !== ']'; next = tokens.next())
    children.push(readRawNode(tokens, next));
  node.children = children;
  node.end = tokens.end;
  return node;
}
