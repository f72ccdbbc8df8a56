import { readSync } from 'node:fs';

import { isCi } from '../../core/ci';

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
    for (;;) {
      const among = choices === undefined ? '' : ` ${choices.join(', ')}`;
      process.stderr.write(`${question}${among} [${usual}] `);
      const answer = readLine();
      if (answer === undefined || answer === '') return usual;
      if (choices?.includes(answer) !== false) return answer;
    }
  };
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
