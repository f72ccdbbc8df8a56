import { readSync } from 'node:fs';

import { isCi } from '../../core/ci';
import type { TextSink } from './text-sink';

/**
 * Repeats a question until the answer is one of the choices.
 *
 * @param usual The default answer.
 * @param choices The valid answers. Undefined allows any.
 */
export type Ask = (question: string, usual: string, choices: readonly string[] | undefined) => string;

const INPUT = 0;
const PAUSE_MS = 20;

/** Asks on the terminal; undefined if there is none, and in CI. */
export function terminalQuestion(): Ask | undefined {
  if (isCi() || !process.stdin.isTTY || !process.stderr.isTTY) return undefined;
  return (question, usual, choices) => {
    const isYesOrNo = choices?.join() === 'yes,no';
    const among = choices === undefined ? '' : `${choices.join(', ')} `;
    const hint = isYesOrNo ? `[${usual === 'yes' ? 'Y/n' : 'y/N'}]` : `${among}[${usual}]`;
    for (;;) {
      process.stderr.write(`${question} ${hint} `);
      const typed = readLine() ?? '';
      if (typed === '') return usual;
      if (isYesOrNo) return /^y(?:es)?$/i.test(typed) ? 'yes' : 'no';
      if (choices?.includes(typed) !== false) return typed;
    }
  };
}

/** Asks the operator to type a word, as the scripts do before what cannot be undone. */
export function confirmByTyping(word: string, out: TextSink, read = readLine): boolean {
  out.write(`Type ${word} to continue: `);
  const typed = read();
  // A terminal has echoed the line end.
  if (!process.stdin.isTTY || typed === undefined) out.write('\n');
  return typed === word;
}

/** Reads a line from the standard input. Undefined at the end of input. */
export function readLine(): string | undefined {
  const bytes: number[] = [];
  const byte = Buffer.alloc(1);
  while (waitForByte(byte) === 1) {
    if (byte[0] === 0x0a) return Buffer.from(bytes).toString('utf8').trim();
    bytes.push(byte[0]!);
  }
  return undefined;
}

/** In Node, reading a terminal returns immediately if nothing has been typed yet. */
function waitForByte(byte: Buffer): number {
  for (;;) {
    try {
      return readSync(INPUT, byte);
    } catch (e) {
      if ((e as NodeJS.ErrnoException).code !== 'EAGAIN') throw e;
      Atomics.wait(new Int32Array(new SharedArrayBuffer(Int32Array.BYTES_PER_ELEMENT)), 0, 0, PAUSE_MS);
    }
  }
}
