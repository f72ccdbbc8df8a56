import { throwYamlError } from '../error';
import type { JsonProblem, JsonToken } from '../json-tokens';
import { JsonTokens, NotJson } from '../json-tokens';
import type { ReadLimits } from '../read-limits';
import type { Entry, ListNode, MapNode, ScalarNode, SourceNode } from './node';

const WHOLE = /^-?\d+$/;
const WORDS: Readonly<Record<string, boolean | null>> = { true: true, false: false, null: null };

/**
 * Parses JSON, with the positions of all values.
 *
 * The API server treats a file whose first character is `{` as JSON, and does not fall back to YAML.
 */
export function parseJson(text: string): SourceNode {
  const tokens = new JsonTokens(text);
  try {
    const node = nodeOf(tokens, tokens.next(), undefined);
    tokens.next();
    return node;
  } catch (e) {
    if (!(e instanceof NotJson)) throw e;
    return rejectJson(e.problem, text);
  }
}

function nodeOf(tokens: JsonTokens, token: JsonToken, limits: ReadLimits | undefined): SourceNode {
  limits?.addValues(1, tokens.start);
  if (token === '{') return mapOf(tokens, limits);
  return token === '[' ? readList(tokens, limits) : scalarOf(tokens, token);
}

function scalarOf(tokens: JsonTokens, token: JsonToken): ScalarNode {
  const { start, end } = tokens;
  if (token === 'text') return { type: 'scalar', value: tokens.textValue, isInteger: false, start, end };
  const written = tokens.text.slice(start, end);
  if (token === 'word') return { type: 'scalar', value: WORDS[written] ?? null, isInteger: false, start, end };
  const isInteger = WHOLE.test(written) && BigInt(written) < 2n ** 63n && BigInt(written) >= -(2n ** 63n);
  return { type: 'scalar', value: Number(written), isInteger, start, end };
}

function readList(tokens: JsonTokens, limits: ReadLimits | undefined): ListNode {
  const { start } = tokens;
  const items: SourceNode[] = [];
  for (let token = tokens.next(); token !== ']'; token = tokens.next()) items.push(nodeOf(tokens, token, limits));
  return { type: 'list', items, start, end: tokens.end };
}

function mapOf(tokens: JsonTokens, limits: ReadLimits | undefined): MapNode {
  const { start } = tokens;
  const entries: Entry[] = [];
  const keys = new Set<string>();
  const repeated: Entry[] = [];
  while (tokens.next() !== '}') {
    const keySpan = { start: tokens.start, end: tokens.end };
    const key = tokens.textValue;
    limits?.addValues(1, tokens.start);
    const entry = { key, keySpan, value: nodeOf(tokens, tokens.next(), limits) };
    if (keys.has(key)) repeated.push(entry);
    keys.add(key);
    entries.push(entry);
  }
  return { type: 'map', entries, repeated, start, end: tokens.end };
}

function rejectJson({ problem, expected, start, at }: JsonProblem, text: string): never {
  if (problem === 'depth') return throwYamlError('the file is nested too deeply', at);
  if (expected === 'end') return throwYamlError('the JSON text ends here unexpectedly', at, text.length);
  if (expected === ':') return throwYamlError("this is not JSON: ':' is expected here", at);
  if (expected.startsWith(',')) return throwYamlError("this is not JSON: ',' is expected here", at);
  if (text[start] === '"') {
    return throwYamlError('this is not JSON: the string is not closed, or has invalid characters', start);
  }
  const what = expected.startsWith('key') ? 'a key in double quotes' : 'a value';
  return throwYamlError(`this is not JSON: ${what} is expected here`, start);
}

/** The JSON value at the start of a string; undefined if the string starts with something else. */
export function leadingJson(text: string, limits: ReadLimits): SourceNode | undefined {
  const tokens = new JsonTokens(text);
  try {
    return nodeOf(tokens, tokens.next(), limits);
  } catch (e) {
    if (!(e instanceof NotJson)) throw e;
    return undefined;
  }
}
