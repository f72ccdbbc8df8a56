import { readFileSync, statSync } from 'node:fs';
import { homedir } from 'node:os';
import { isAbsolute, join } from 'node:path';

import { CORE } from '../errors/codes';
import { KvorumError, raise } from '../errors/error';
import { encodingOf } from '../values/saved-text';
import { HIDDEN, showPath } from './misplaced-secret';
import { runNamedCommand } from './named-command';

const LARGEST_FILE = 1024 * 1024;
const PASS_A_PATH = "pass a path, not the secret itself. If a variable holds the secret, use fromEnv('NAME')";

/**
 * Reads an environment variable.
 *
 * @param shown Its name in errors.
 * @throws KV1101 if it is unset or empty.
 */
export function fromEnvironment(name: string, shown: string): string {
  // `process.env` inherits toString and other names.
  const value = Object.hasOwn(process.env, name) ? process.env[name] : undefined;
  if (value === undefined || value.trim() === '') {
    raise(
      new KvorumError(CORE.secretMissing, undefined, {
        message: `the environment variable ${shown} is ${value === undefined ? 'not set' : 'empty'}`,
        fix: shown.includes(HIDDEN)
          ? "pass the variable's name, not its value. If it is the name, set that variable"
          : `set ${shown} in the environment of the synth`,
      }),
    );
  }
  return value;
}

/** Replaces a leading `~/` with the home folder. */
export function expandHome(path: string): string {
  return path.startsWith('~/') ? join(homedir(), path.slice(2)) : path;
}

/** The text of a secret file. */
export interface SecretFile {
  readonly value: string;
  /** Whether it has lost a byte order mark that other programs would take for a part of it. */
  readonly hasLostMark: boolean;
}

/**
 * Reads a text file, without its byte order mark.
 *
 * @param path `~/` means the home folder; other paths are relative to the working folder.
 * @param shown The path in errors.
 * @param fix What to do if the file does not exist.
 * @throws KV1101 if it does not exist or is empty, KV1102 if it cannot be read as text.
 */
export function fromFile(path: string, shown: string, fix = 'create the file, or name another one'): SecretFile {
  const home = expandHome(path);
  const full = isAbsolute(home) ? home : join(process.cwd(), home);
  let bytes: Buffer;
  let value: string;
  try {
    const stat = statSync(full);
    if (!stat.isFile()) raise(unreadableSecretError(shown, 'it is not a regular file'));
    if (stat.size > LARGEST_FILE) raise(unreadableSecretError(shown, 'it is larger than 1 MiB'));
    bytes = readFileSync(full);
    value = new TextDecoder(encodingOf(bytes), { fatal: true }).decode(bytes);
  } catch (e) {
    if (KvorumError.isKvorumError(e)) throw e;
    const code = (e as NodeJS.ErrnoException).code ?? 'unknown error';
    if (code === 'ERR_ENCODING_INVALID_ENCODED_DATA') raise(unreadableSecretError(shown, 'it is not text in UTF-8'));
    if (code === 'ENOENT') {
      raise(
        new KvorumError(CORE.secretMissing, undefined, {
          message: `the secret file ${shown} does not exist`,
          fix: shown.includes(HIDDEN) ? PASS_A_PATH : fix,
        }),
      );
    }
    raise(unreadableSecretError(shown, code));
  }
  if (value.trim() === '')
    raise(new KvorumError(CORE.secretMissing, undefined, { message: `the secret file ${shown} is empty` }));
  // In UTF-16, the mark only tells the encoding. Before PEM, it is never part of the key.
  return { value, hasLostMark: bytes.toString('utf8', 0, 3) === '\ufeff' && !value.includes('-----BEGIN ') };
}

/**
 * The output of a command.
 *
 * @throws KV1101 when it fails, or prints nothing.
 */
export function fromCommand(command: readonly string[]): string {
  const result = runNamedCommand(command);
  if ('output' in result && result.output.trim() !== '') return result.output;
  const message = `the command ${showPath(command[0]!)} gave no secret: ${'failure' in result ? result.failure : 'it printed nothing'}`;
  return raise(
    new KvorumError(CORE.secretMissing, undefined, {
      message,
      fix: 'run the command by hand: you may have to log in first',
    }),
  );
}

function unreadableSecretError(path: string, why: string): KvorumError {
  return new KvorumError(CORE.secretUnreadable, undefined, {
    message: `the secret file ${path} cannot be read: ${why}`,
    ...(path.includes(HIDDEN) && { fix: PASS_A_PATH }),
  });
}
