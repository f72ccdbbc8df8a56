import type { JsonProblem } from '../../yaml/json-tokens';
import { JsonTokens, NotJson } from '../../yaml/json-tokens';
import { quote } from '../syntax/quote';

/** A JSON syntax error, as Go's decoder words it. */
export interface GoJsonProblem {
  readonly message: string;
  /** The offset in bytes. */
  readonly offset: number;
}

/** The error of Go's decoder for bytes that are not JSON. Each non-ASCII byte counts as one character. */
export function jsonProblem(bytes: Uint8Array): GoJsonProblem | undefined {
  const text = Buffer.from(bytes.buffer, bytes.byteOffset, bytes.byteLength).toString('latin1');
  const tokens = new JsonTokens(text);
  try {
    while (tokens.next() !== 'end');
    return undefined;
  } catch (e) {
    if (!(e instanceof NotJson)) throw e;
    return inWordsOfGo(e.problem, text);
  }
}

function inWordsOfGo({ problem, context, at }: JsonProblem, text: string): GoJsonProblem {
  // At the end of the input Go feeds its scanner a space, which is accepted as white space or inside a string.
  if (problem === 'end') {
    const isBroken = /numeric literal|escape|^in literal/.test(context);
    const message = isBroken ? `invalid character ' ' ${context}` : 'unexpected end of JSON input';
    return { message, offset: text.length };
  }
  if (problem === 'depth') return { message: 'exceeded max depth', offset: 0 };
  const char = text[at] ?? '';
  const shown = char === "'" ? "'\\''" : char === '"' ? `'"'` : `'${quote(char).slice(1, -1)}'`;
  return { message: `invalid character ${shown} ${context}`, offset: at + 1 };
}
