import { isBlank, isBreak } from './characters';
import type { Cursor } from './cursor';

// The distance within which yaml.v3 looks for the next comment.
const FAR = 512;

/**
 * Skips a comment and, as yaml.v3 does, the comments on the following lines.
 *
 * That parser collects comments. It finds the next one after any kind of white space, so a tab before a comment is not
 * an error there.
 *
 * @returns The offset up to which it looked ahead.
 */
export function skipComments(cursor: Cursor): number {
  for (;;) {
    cursor.passLine();
    let ahead = 1;
    // The line break that ends the comment is not checked, and the LF of a CRLF counts as a line break too.
    let c = cursor.ahead(ahead);
    while (ahead < FAR && (isBlank(c) || c === 0x0a || c === 0x0d)) {
      ahead += 1;
      c = cursor.ahead(ahead);
    }
    if (ahead >= FAR || c !== 0x23) return cursor.at + ahead + 1;
    skipTo(cursor, cursor.at + ahead);
  }
}

/**
 * Skips a comment that follows a token on its line, after any spaces or tabs.
 *
 * @returns The offset up to which it looked ahead.
 */
export function skipLineComment(cursor: Cursor): number {
  let ahead = 0;
  while (ahead < FAR && isBlank(cursor.ahead(ahead))) ahead += 1;
  if (ahead < FAR && cursor.ahead(ahead) === 0x23) {
    cursor.at += ahead;
    cursor.passLine();
    return cursor.at + 1;
  }
  return cursor.at + ahead + 1;
}

function skipTo(cursor: Cursor, at: number): void {
  while (cursor.at < at) {
    if (isBreak(cursor.peek())) cursor.passBreak();
    else cursor.at += 1;
  }
}
