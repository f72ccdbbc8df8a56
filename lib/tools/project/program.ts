import { existsSync, readdirSync, readFileSync, statSync } from 'node:fs';
import { delimiter, dirname, join, resolve } from 'node:path';

import { decodeLoosely } from '../../yaml/bytes';
import { YamlError } from '../../yaml/error';
import { CommandError, UsageError } from '../system/errors';
import { readYamlString } from '../../yaml/read-string';

/** The start of the `app` that `kvorum init` writes. */
const COMPILE_STEP = 'npx --no tsc >&2 && ';

/** How a program is run. */
export interface Program {
  /** The command from `cdk8s.yaml`, without the step that `compiler` replaces. */
  readonly command: string;
  /** The command that compiles it first; undefined if none is needed. */
  readonly compiler: string | undefined;
  /** The environment, with its packages' commands in `PATH`. */
  readonly env: NodeJS.ProcessEnv;
}

/**
 * Reads a folder's program from its `cdk8s.yaml`. Undefined if the file is missing or has no `app`.
 *
 * @param given The value of `--app`, which replaces the file.
 * @throws CommandError if the file cannot be read.
 */
export function readProgram(folder: string, given?: string): Program | undefined {
  if (given?.trim() === '') throw new UsageError('--app requires a command, such as "npx tsx main.ts"');
  const path = join(folder, 'cdk8s.yaml');
  const app = given ?? (existsSync(path) ? appOf(path) : undefined);
  if (app === undefined) return undefined;
  const commands = commandFolders(folder);
  const hasCompiler = commands.some((at) => existsSync(join(at, 'tsc')));
  // Running the compiler directly saves the start of npx, and a failure names the step that failed.
  // Without a compiler, as after `npm ci --omit=dev`, the step can only be left out if it has nothing to do.
  const command =
    app.startsWith(COMPILE_STEP) && (hasCompiler || isUpToDate(folder)) ? app.slice(COMPILE_STEP.length) : app;
  const isCompiled = hasCompiler && (command !== app || needsCompiler(command, join(folder, 'tsconfig.json')));
  return {
    command,
    compiler: isCompiled ? 'tsc' : undefined,
    env: { ...process.env, PATH: [...commands, process.env.PATH ?? ''].join(delimiter) },
  };
}

/**
 * The program of the working folder.
 *
 * @param given The value of `--app`.
 * @throws CommandError if there is none.
 */
export function requireProgram(given: string | undefined): Program {
  const program = readProgram('.', given);
  if (program !== undefined) return program;
  throw new CommandError(
    'there is no cdk8s.yaml with an `app`: run the command in the folder of the program, or name its command with --app',
  );
}

function appOf(path: string): string | undefined {
  try {
    return readYamlString(decodeLoosely(readFileSync(path)), 'app');
  } catch (e) {
    const { code } = e as NodeJS.ErrnoException;
    if (code === undefined && !(e instanceof YamlError)) throw e;
    throw new CommandError(`${path} cannot be read: ${code ?? (e as Error).message}`);
  }
}

/** Whether there are TypeScript sources, and each has a JavaScript file next to it that is not older. */
function isUpToDate(folder: string): boolean {
  const modified = (path: string): number => statSync(path, { throwIfNoEntry: false })?.mtimeMs ?? NaN;
  const sources = listSources(folder);
  return sources.length > 0 && sources.every((source) => modified(source.replace(/ts$/, 'js')) >= modified(source));
}

function listSources(folder: string): readonly string[] {
  return readdirSync(folder, { withFileTypes: true }).flatMap((entry) => {
    const path = join(folder, entry.name);
    if (entry.isDirectory()) return /^(?:\.|node_modules$)/.test(entry.name) ? [] : listSources(path);
    return /(?<!\.d|\.test)\.[cm]?ts$/.test(entry.name) ? path : [];
  });
}

const TYPESCRIPT = /\.[cm]?tsx?(?:\s|$)/;
const LOADER = /\b(?:ts-node|tsx|swc|esbuild|jiti)\b/;

/**
 * Whether the program must be compiled first: the command runs Node, and names neither the TypeScript source nor a
 * loader that compiles it.
 */
function needsCompiler(command: string, options: string): boolean {
  if (!/^(?:\S*\/)?node\s/.test(command) || TYPESCRIPT.test(command) || LOADER.test(command)) return false;
  return existsSync(options) && !/"noEmit"\s*:\s*true/.test(readFileSync(options, 'utf8'));
}

/** The folders with package commands, nearest first, as npm sets them for scripts. */
function commandFolders(folder: string): readonly string[] {
  const found: string[] = [];
  for (let at = resolve(folder); ; at = dirname(at)) {
    const commands = join(at, 'node_modules/.bin');
    if (existsSync(commands)) found.push(commands);
    if (at === dirname(at)) return found;
  }
}
