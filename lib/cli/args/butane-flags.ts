import type { Option } from './command';
import type { Flag } from './go-flags';

/** A butane flag, as butane's own help shows it. */
interface ButaneFlag extends Option {
  /** The default value, if the value may be omitted: `[="always"]`. */
  readonly alone?: string;
}

/** The butane release whose messages the command reproduces. */
export const BUTANE = 'v0.29.0';

/** The flags that help shows. */
export const BUTANE_FLAGS = {
  check: { type: 'boolean', short: 'c', description: 'check config without producing output' },
  color: {
    type: 'string',
    value: 'string',
    alone: 'always',
    choices: ['auto', 'always', 'never'],
    description: 'control color output: "auto", "always", or "never" (default "auto")',
  },
  compat: { type: 'boolean', description: `report exactly what butane ${BUTANE} reports` },
  compress: {
    type: 'string',
    value: 'string',
    choices: ['auto', 'never'],
    description: 'compress contents if that is shorter: "auto" or "never" (default "auto")',
  },
  'files-dir': {
    type: 'string',
    value: 'string',
    short: 'd',
    description: 'allow embedding local files from this directory',
  },
  help: { type: 'boolean', short: 'h', description: 'show usage and exit' },
  ignition: {
    type: 'string',
    value: 'string',
    description:
      'reject what the Ignition in the image cannot read; give its version, such as 2.14, or its newest spec, such as 3.3.0',
  },
  output: {
    type: 'string',
    value: 'string',
    short: 'o',
    description: 'write to output file instead of stdout; the folder for several input files',
  },
  pedantic: { type: 'boolean', description: 'fail on any warning, and on notes, which butane does not have' },
  pretty: { type: 'boolean', short: 'p', description: 'output formatted json' },
  raw: { type: 'boolean', short: 'r', description: 'never wrap in a MachineConfig; force Ignition output' },
  'raw-errors': { type: 'boolean', description: 'show raw errors, rather than pretty printing them' },
  strict: { type: 'boolean', short: 's', description: 'fail on any warning' },
  version: { type: 'boolean', short: 'V', description: 'print the version and exit' },
} as const satisfies Readonly<Record<string, ButaneFlag>>;

const shown = Object.entries<ButaneFlag>(BUTANE_FLAGS).map(([name, flag]) => ({ name, ...flag }));

/** Every accepted flag, including those that butane's help hides. */
export const FLAGS: Readonly<Record<string, Flag>> = {
  ...Object.fromEntries(
    shown.map(({ name, type, short, alone }): [string, Flag] => [
      name,
      {
        isText: type === 'string',
        ...(short !== undefined && { short }),
        ...(alone !== undefined && { alone }),
      },
    ]),
  ),
  colour: { isText: true, alone: 'always', as: 'color' },
  debug: { short: 'D' },
  input: { isText: true, deprecated: 'specify filename directly on command line' },
};

/** The help text, in butane's format. */
export function butaneUsage(): string {
  const rows = shown.map(({ name, short, value, alone, description }): readonly [string, string] => {
    const letter = short === undefined ? '   ' : `-${short},`;
    const type = value === undefined ? '' : ` ${value}${alone === undefined ? '' : `[="${alone}"]`}`;
    return [`  ${letter} --${name}${type}`, description];
  });
  const width = Math.max(...rows.map(([flag]) => flag.length));
  const lines = rows.map(([flag, description]) => `${flag.padEnd(width)}   ${description}\n`);
  return `Usage: kvorum butane [options] [input-file...]\nOptions:\n${lines.join('')}`;
}
