import { readFileSync, statSync } from 'node:fs';

import type Ignore from 'ignore';

/** Patterns in the syntax of .gitignore. */
export type IgnoreRules = ReturnType<typeof Ignore>;

/** Parses patterns, one per line. */
export function parseIgnoreRules(text: string): IgnoreRules {
  // Few runs need it.
  // eslint-disable-next-line @typescript-eslint/no-require-imports
  const ignore = require('ignore') as typeof Ignore;
  return ignore({ ignorecase: false, allowRelativePaths: true }).add(text);
}

/** The patterns in a file; undefined if it cannot be read. */
export function readIgnoreRules(file: string): IgnoreRules | undefined {
  const text = readOptionalFile(file);
  return text === undefined ? undefined : parseIgnoreRules(text);
}

/** The text of a regular file; undefined if it cannot be read. */
export function readOptionalFile(file: string): string | undefined {
  try {
    // Reading a pipe would block until something is written to it.
    return statSync(file, { throwIfNoEntry: false })?.isFile() === true ? readFileSync(file, 'utf8') : undefined;
  } catch {
    return undefined;
  }
}
