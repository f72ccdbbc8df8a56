import { closest } from '../../core/errors/format';
import { hasMark } from '../../core/mark';

// Commands that have a file of their own in the package have their own copies of these classes.
const USAGE_ERROR = Symbol.for('kvorum/UsageError');
const COMMAND_ERROR = Symbol.for('kvorum/CommandFault');

/** Words on the command line that make no sense. */
export class UsageError extends Error {
  public static isUsageError(x: unknown): x is UsageError {
    return hasMark(x, USAGE_ERROR);
  }

  public readonly [USAGE_ERROR] = true;
}

/** The reason why a command cannot do its work, in one line: a file that cannot be read, a folder that is taken. */
export class CommandError extends Error {
  public static isCommandError(x: unknown): x is CommandError {
    return hasMark(x, COMMAND_ERROR);
  }

  public readonly [COMMAND_ERROR] = true;
}

/** `; did you mean check?` when a known word is near; else nothing. */
export function meant(word: string, known: readonly string[], prefix = ''): string {
  const guess = closest(word, known);
  return guess === undefined ? '' : `; did you mean ${prefix}${guess}?`;
}

/**
 * The only word that a command takes.
 *
 * @param what What it is, for errors: `file`, `folder`.
 * @param owner Whose it is: `policy`.
 * @throws UsageError when there is none, or another one.
 */
export function onlyWord(words: readonly string[], what: string, owner: string): string {
  const [word, more] = words;
  if (word === undefined || word === '') throw new UsageError(`the ${what} of the ${owner} is missing`);
  if (more !== undefined)
    throw new UsageError(`only one ${what} can be given: ${JSON.stringify(more)} is one too many`);
  return word;
}
