import { findClosest } from '../../core/errors/format';

/** Invalid command-line arguments. */
export class UsageError extends Error {}

/** Why a command failed, in one line: for example an unreadable file, or a folder that is already in use. */
export class CommandError extends Error {}

/** This process got a termination signal while a command was running. */
export class InterruptedError extends Error {
  public constructor(public readonly signal: NodeJS.Signals) {
    super(`interrupted by ${signal}`);
  }
}

/** Returns `; did you mean check?` if a known word is similar, otherwise an empty string. */
export function suggestSimilar(word: string, known: readonly string[], prefix = ''): string {
  const guess = findClosest(word, known);
  return guess === undefined ? '' : `; did you mean ${prefix}${guess}?`;
}

/**
 * Returns a command's only positional argument.
 *
 * @param what What it is, for errors: `file`, `folder`.
 * @param owner What it belongs to: `policy`.
 * @throws UsageError unless there is exactly one.
 */
export function requireOneArgument(positionals: readonly string[], what: string, owner: string): string {
  const [word, more] = positionals;
  if (word === undefined || word === '') throw new UsageError(`the ${what} of the ${owner} is missing`);
  if (more !== undefined)
    throw new UsageError(`only one ${what} can be given: ${JSON.stringify(more)} is one too many`);
  return word;
}
