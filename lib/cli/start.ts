import { reasonOf } from '../core/errors/format';
import { run } from './run';

const FAILURE = 1;

/**
 * Runs the command as a process.
 *
 * A closed pipe (`kvorum explain | head -1`) is not an error, but any other failure to write the output is.
 */
export function start(): void {
  const failed = (e: unknown): void => {
    const { signal } = e as { readonly signal?: NodeJS.Signals };
    // Re-raises the signal, so that the sender sees that it terminated the command.
    if (signal !== undefined) {
      process.kill(process.pid, signal);
      return;
    }
    const { code, syscall, stack } = e as NodeJS.ErrnoException;
    if (code === 'EPIPE') return;
    process.exitCode = FAILURE;
    if (syscall === undefined) printToStderr(`kvorum: internal error; please report it: ${stack ?? reasonOf(e)}\n`);
    else printToStderr(`kvorum: the output cannot be written: ${reasonOf(e)}\n`);
  };
  process.stdout.on('error', failed);
  process.stderr.on('error', () => (process.exitCode = FAILURE));
  const ended = (code: number): void => {
    process.exitCode = code;
  };
  try {
    const code = run(process.argv.slice(2), process.stdout, process.stderr);
    if (typeof code === 'number') ended(code);
    else code.then(ended).catch(failed);
  } catch (e) {
    // File streams fail synchronously.
    failed(e);
  }
}

function printToStderr(text: string): void {
  try {
    process.stderr.write(text);
  } catch {
    // There is no output left to report to.
  }
}
