import { isUtf8 } from 'node:buffer';
import type * as ChildProcess from 'node:child_process';

/** The output of a command, or the reason why there is none. The reason never quotes the output. */
export type CommandResult = { readonly output: string } | { readonly failure: string };

const LIMIT_SECONDS = 120;
const MOST_BYTES = 64 * 1024 * 1024;

const FAILURES: Readonly<Record<string, string>> = {
  ENOENT: 'it is not installed',
  ETIMEDOUT: `it did not finish within ${LIMIT_SECONDS} seconds`,
  ENOBUFS: 'it printed more than 64 MiB',
};

/**
 * Runs a command that the program specifies, without a shell. The command inherits the standard error, where it may
 * prompt for a login. Nothing else in the library starts a process.
 */
export function runNamedCommand(
  [program = '', ...args]: readonly string[],
  input = '',
  env = process.env,
): CommandResult {
  // eslint-disable-next-line @typescript-eslint/no-require-imports -- few programs need it, and all would wait for it
  const { spawnSync } = require('node:child_process') as typeof ChildProcess;
  const limits = { timeout: LIMIT_SECONDS * 1000, killSignal: 'SIGKILL', maxBuffer: MOST_BYTES } as const;
  const { status, signal, stdout, error } = spawnSync(program, args, {
    input,
    env,
    stdio: ['pipe', 'pipe', 'inherit'],
    ...limits,
  });
  if (status !== null && status !== 0) return { failure: `it ended with exit code ${status}` };
  const cause: NodeJS.ErrnoException | undefined = error;
  const code = cause?.code;
  if (code !== undefined) return { failure: FAILURES[code] ?? code };
  if (signal !== null) return { failure: `it was ended by ${signal}` };
  return isUtf8(stdout) ? { output: stdout.toString('utf8') } : { failure: 'its output is not UTF-8' };
}
