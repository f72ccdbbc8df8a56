import type { TerminalStyle } from '../../core/terminal/style';
import { formatTable, wrapWords } from '../../core/terminal/table';
import type { Command } from '../args/command';
import { ALL, GLOBAL_OPTIONS } from '../args/command-table';
import { EXIT, EXIT_CODES } from '../exit-codes';

const WIDTH = 100;
const HELP = { help: { type: 'boolean', short: 'h', description: 'show this help' } } as const;

/** The text of `kvorum --help`. */
export function renderOverview(style: TerminalStyle): string {
  const commands = ALL.map(
    ([name, { positionals, summary }]) => [`  ${name} ${positionals}`.trimEnd(), summary] as const,
  );
  return [
    'Usage: kvorum COMMAND [options]\n',
    `Commands:\n${renderTwoColumns(commands, style)}`,
    `Options:\n${renderTwoColumns(optionRows(GLOBAL_OPTIONS), style)}`,
    'Run `kvorum help COMMAND` for more about a command.\n',
  ].join('\n');
}

/** The text of `kvorum help COMMAND`, for one command or for all of a group such as `audit`. */
export function helpOf(commands: typeof ALL, style: TerminalStyle): string {
  return commands.map(([name, command]) => helpOfOne(name, command, style)).join('\n\n');
}

function helpOfOne(name: string, command: Command, style: TerminalStyle): string {
  const description = wrapWords(formatDescription(command), Math.min(WIDTH, style.width ?? WIDTH));
  const parts = [`Usage: ${formatUsage(name, command.positionals)}\n`, `${description.join('\n')}\n`];
  parts.push(`Options:\n${renderTwoColumns(optionRows({ ...command.options, ...HELP }), style)}`);
  const codes = Object.entries(EXIT_CODES).map(
    ([key, description]) => [`  ${EXIT[key as keyof typeof EXIT]}`, description] as const,
  );
  parts.push(`Exit codes:\n${renderTwoColumns(codes, style)}`);
  return parts.join('\n');
}

/** The description of a command, in full sentences. */
export function formatDescription({ summary, details }: Command): string {
  return `${summary.slice(0, 1).toUpperCase()}${summary.slice(1)}.${details === undefined ? '' : ` ${details}`}`;
}

/** The usage line of a command. */
export function formatUsage(name: string, positionals: string): string {
  return `kvorum ${name} ${positionals} [options]`.replace('  ', ' ');
}

/** The syntax and description of each option. */
export function optionRows(options: Command['options']): readonly (readonly [string, string])[] {
  return Object.entries(options).map(([name, { short, value, choices, description }]) => {
    const letter = short === undefined ? '   ' : `-${short},`;
    const among = choices === undefined || description.includes(choices.at(-1)!) ? '' : `: ${choices.join(', ')}`;
    return [`  ${letter} --${name}${value === undefined ? '' : ` ${value}`}`, `${description}${among}`];
  });
}

function renderTwoColumns(rows: readonly (readonly [string, string])[], style: TerminalStyle): string {
  const lines = formatTable(
    rows.map(([syntax, meaning]) => ({ cells: [`${syntax} `, meaning] })),
    style,
  );
  return `${lines.join('\n')}\n`;
}
