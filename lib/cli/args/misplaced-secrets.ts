import { existsSync } from 'node:fs';
import { normalize } from 'node:path';
import { parseArgs } from 'node:util';

import { hasSecretForm, HIDDEN, isKnownSecret, showPath } from '../../core/secrets/misplaced-secret';
import { CommandError } from '../../tools/system/errors';
import type { TextSink } from '../../tools/system/text-sink';
import type { Command } from './command';
import type { CommandName } from './command-table';
import { ALL } from './command-table';

/** How the command table names a path. */
const PATH_ARGUMENT = /\b(?:FILE|DIR|SNAPSHOT|PARENT)\b/;
/** A kubeconfig in base64 is longer. */
const LONGEST_PATH = 255;
const PATH_VARIABLES = ['KUBECONFIG', 'KVORUM_CA', 'KVORUM_OUTDIR'];
/** These hold a command line or an ID, which may look as random as a password. */
const OTHER_VARIABLES = ['DHCTL', 'DOCKER', 'IDENTITY', 'KUBECTL', 'REACH', 'SSH', 'VIRSH'].map(
  (name) => `KVORUM_${name}`,
);
/** Their scripts write to the terminal themselves. */
const RUN_SCRIPTS: readonly string[] = [
  'apply',
  'backup',
  'destroy',
  'restore',
  'run',
  'status',
  'verify',
] satisfies CommandName[];

/**
 * Stops a command before another program can quote a secret.
 *
 * @throws CommandError if an argument is a secret by its form, or a script would get one in place of a path or a command.
 */
export function rejectMisplacedSecrets(args: readonly string[]): void {
  const position = args.findIndex((arg, i) => {
    // A program's command line may set its secrets.
    if (args[i - 1] === '--app' || arg.startsWith('--app=')) return false;
    const value = arg.replace(/^--\w[\w-]*=/, '');
    return hasSecretForm(value) && !existsSync(value);
  });
  if (position >= 0) {
    throw new CommandError(
      `argument ${position + 1} looks like a secret, so it is not shown. Save it in a file, and pass the path`,
    );
  }
  // An unusual path that does not exist yet is only hidden.
  const isSecret = (value = ''): boolean => isKnownSecret(value) || value.length > LONGEST_PATH;
  const suspects = RUN_SCRIPTS.includes(args[0] ?? '') ? findSuspectVariables() : [];
  const variable = suspects.find((name) => isSecret(process.env[name]));
  if (variable !== undefined) {
    const fix = PATH_VARIABLES.includes(variable) ? 'Set it to a path' : 'Correct or unset it';
    throw new CommandError(`the value of ${variable} looks like a secret, so it is not shown. ${fix}`);
  }
}

/** The paths among a command's arguments, and the values of its variables, that may be secrets. */
export function findPossibleSecrets(args: readonly string[]): readonly string[] {
  return [
    ...findPaths(args).filter((path) => showPath(path) === HIDDEN),
    ...findSuspectVariables().map((name) => process.env[name]!),
  ];
}

/** A sink that hides these values. One that only looks unusual is shown once the command has created that path. */
export function hidingSink(sink: TextSink, values: readonly string[]): TextSink {
  if (values.length === 0) return sink;
  const hide = (text: string): string =>
    values
      .filter((value) => isKnownSecret(value) || !existsSync(value))
      .flatMap(quotedForms)
      .reduce((rest, form) => rest.replaceAll(form, HIDDEN), text);
  return { isTTY: sink.isTTY, columns: sink.columns, write: (text) => sink.write(hide(text)) };
}

/** Its long words count too, because kubectl splits a path at each colon. */
function quotedForms(value: string): readonly string[] {
  return [value, JSON.stringify(value).slice(1, -1), normalize(value), ...(value.match(/[\w+/=.-]{16,}/g) ?? [])];
}

function findSuspectVariables(): readonly string[] {
  return [
    ...PATH_VARIABLES.filter((name) => showPath(process.env[name] ?? '') === HIDDEN),
    ...OTHER_VARIABLES.filter((name) => isKnownSecret(process.env[name] ?? '')),
  ];
}

/** It also reads arguments that the command will reject. */
function findPaths(args: readonly string[]): readonly string[] {
  const command: Command | undefined = ALL.find(([name]) => name.split(' ').every((word, i) => word === args[i]))?.[1];
  if (command === undefined) return [];
  const { options, positionals } = command;
  return parseArgs({ args: args.slice(1), options, strict: false, tokens: true }).tokens.flatMap((token) => {
    if (token.kind === 'option-terminator') return [];
    const meaning = token.kind === 'option' ? options[token.name]?.value : positionals;
    return PATH_ARGUMENT.test(meaning ?? '') ? (token.value ?? []) : [];
  });
}
