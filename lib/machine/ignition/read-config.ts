import { decodeLoosely, startsWithMark } from '../../yaml/bytes';
import type { JsonToken } from '../../yaml/json-tokens';
import { JsonTokens, NotJson } from '../../yaml/json-tokens';
import type { RawNode } from '../../yaml/node';
import { RawList, RawMap, RawScalar } from '../../yaml/node';
import type { DialectStruct } from '../schema/dialect-struct';
import { bytesOfText } from '../text-bytes';
import type { ConfigObject } from '../value';
import { JsonConfigReader } from './json-config';
import { jsonProblem } from './json-problem';

/** The JSON of a config whose spec is not known yet. */
export interface JsonDocument {
  readonly text: string;
  readonly root: RawNode;
  /** Why it is not JSON, in the words of Go; undefined when it is JSON. */
  readonly problem: string | undefined;
  /** Where the fault is, in characters of the text. */
  readonly problemAt: number;
}

/** Reads JSON. */
export function readDocument(input: string | Uint8Array): JsonDocument {
  const bytes = typeof input === 'string' ? undefined : input;
  // A byte order mark is a fault, and is not skipped.
  const text =
    bytes === undefined ? (input as string) : `${startsWithMark(bytes) ? '\ufeff' : ''}${decodeLoosely8(bytes)}`;
  const nothing = new RawScalar('null', 'plain', '', 0, 0);
  try {
    return { text, root: readJson(text), problem: undefined, problemAt: 0 };
  } catch (e) {
    if (!(e instanceof NotJson)) throw e;
    const whole = bytes ?? bytesOfText(text);
    const problem = jsonProblem(whole) ?? { message: 'unexpected end of JSON input', offset: whole.length };
    const problemAt = Math.max(0, decodeLoosely8(whole.subarray(0, problem.offset)).length - 1);
    return { text, root: nothing, problem: problem.message, problemAt };
  }
}

// JSON is UTF-8 whatever its first bytes look like.
function decodeLoosely8(bytes: Uint8Array): string {
  const isWide = (bytes[0] === 0xff && bytes[1] === 0xfe) || (bytes[0] === 0xfe && bytes[1] === 0xff);
  return isWide ? Buffer.from(bytes).toString('utf8') : decodeLoosely(bytes);
}

/** A config read from JSON. */
export interface ReadConfig {
  readonly config: ConfigObject;
  /** The first value of a wrong type, in the words of Go; undefined when there is none. */
  readonly problem: string | undefined;
  /** Its place, in characters of the text. */
  readonly problemAt: number;
}

/** The config of a document, by the table of a spec. */
export function readConfig({ root }: JsonDocument, struct: DialectStruct): ReadConfig {
  const reader = new JsonConfigReader();
  const config = reader.root(root, struct);
  return { config, problem: reader.problem, problemAt: reader.problemAt };
}

/** Whether there is a number that is beyond a float of 64 bits. */
export function hasHugeNumber(node: RawNode): boolean {
  if (node.type === 'scalar') return node.style === 'plain' && Math.abs(Number(node.value)) === Infinity;
  return node.type !== 'alias' && node.children.some(hasHugeNumber);
}

/**
 * Reads a JSON text into nodes with their places. Texts are double-quoted scalars, everything else is a plain one, as it
 * is written.
 *
 * @throws NotJson
 */
export function readJson(text: string): RawNode {
  const tokens = new JsonTokens(text);
  const node = nodeOf(tokens, tokens.next());
  tokens.next();
  return node;
}

function nodeOf(tokens: JsonTokens, token: JsonToken): RawNode {
  const { start, end } = tokens;
  if (token === 'text' || token === 'key') {
    // Half a surrogate pair is not a character in Go.
    const value = tokens.hasEscapes ? tokens.textValue.replace(/\p{Cs}/gu, '\ufffd') : tokens.textValue;
    return new RawScalar(value, 'double', '', start, end);
  }
  if (token !== '{' && token !== '[') return new RawScalar(tokens.text.slice(start, end), 'plain', '', start, end);
  const node = new (token === '{' ? RawMap : RawList)(true, '', false, start, start);
  const children: RawNode[] = [];
  for (let next = tokens.next(); next !== '}' && next !== ']'; next = tokens.next())
    children.push(nodeOf(tokens, next));
  node.children = children;
  node.end = tokens.end;
  return node;
}
