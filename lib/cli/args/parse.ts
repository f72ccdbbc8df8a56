import { parseArgs } from 'node:util';

import { suggestSimilar, UsageError } from '../../tools/system/errors';
import type { Command } from './command';
import type { CommandName } from './command-table';
import { COMMANDS } from './command-table';

/** The option values, typed from the command's definition. */
export type Values<N extends CommandName> = ReturnType<
  typeof parseArgs<{ args: string[]; allowPositionals: true; options: (typeof COMMANDS)[N]['options'] }>
>['values'];

/** The arguments after the command name. */
export interface Args<N extends CommandName> {
  /** The options. */
  readonly values: Values<N>;
  /** The positional arguments. */
  readonly positionals: readonly string[];
}

/**
 * Parses the arguments after a command name, using the command's definition. Undefined if they request help.
 *
 * @throws UsageError for unknown options and invalid values.
 */
export function parse<N extends CommandName>(name: N, args: readonly string[]): Args<N> | undefined {
  const { options, forwardsArguments }: Command = COMMANDS[name];
  const ownCount = forwardsArguments === true ? countOwnArguments(args, options) : args.length;
  let parsed;
  try {
    parsed = parseArgs({
      args: args.slice(0, ownCount),
      allowPositionals: true,
      options: { ...options, help: { type: 'boolean', short: 'h' } },
    });
  } catch (e) {
    throw new UsageError(optionProblem(name, e as Error));
  }
  const values: Readonly<Record<string, unknown>> = parsed.values;
  if (values.help === true) return undefined;
  for (const [option, { choices }] of Object.entries(options)) {
    const given = values[option];
    if (given === undefined || choices?.includes(given as string) !== false) continue;
    throw new UsageError(`--${option} is one of ${choices.join(', ')}, not ${JSON.stringify(given)}`);
  }
  return { values: values as Values<N>, positionals: [...parsed.positionals, ...args.slice(ownCount)] };
}

/** The number of arguments up to and including the first positional one. */
function countOwnArguments(args: readonly string[], options: Command['options']): number {
  const { tokens } = parseArgs({ args: [...args], options, strict: false, tokens: true });
  const first = tokens.find(({ kind }) => kind === 'positional');
  return first === undefined ? args.length : first.index + 1;
}

function optionProblem(name: CommandName, error: Error): string {
  const [, option] = /^Unknown option '(-[^']*)'/.exec(error.message) ?? [];
  // The other messages state what is missing, and end with advice about arguments that begin with a dash.
  if (option === undefined) return error.message.split('\n')[0]!.replace(/\.?$/, '');
  const known = Object.keys(COMMANDS[name].options).map((its) => `--${its}`);
  return `${name} has no option ${option}${suggestSimilar(option, known)}`;
}
