import { spawn } from 'node:child_process';

import { InterruptedError } from './errors';
import { MAX_SILENCE_MS } from './progress';
import type { TextSink } from './text-sink';

/** The result of a command. */
export interface Ended {
  /** Its exit code; null when it was killed. */
  readonly status: number | null;
  /** Whether it timed out. */
  readonly isLate: boolean;
  /** The end of what it printed to the standard output. */
  readonly printed: string;
}

/** Options of `runShell`. */
export interface ShellOptions {
  /** The folder in which it runs. */
  readonly folder: string;
  /** Its environment. */
  readonly env: NodeJS.ProcessEnv;
  /** The timeout, in seconds. */
  readonly seconds: number;
  /**
   * Receives a line now and then while the command is running.
   *
   * @default - the sink of its standard error
   */
  readonly progress?: TextSink;
}

const MOST_PRINTED = 20_000;
/** Processes that a command leaves behind may keep its output open. */
const PATIENCE_MS = 500;
const SIGNALS = ['SIGINT', 'SIGTERM', 'SIGHUP'] as const;

/**
 * Runs a shell command line. Kills it and all its children on a timeout, or when this process gets a termination
 * signal.
 *
 * @param err Receives its standard error as it is printed.
 */
export function runShell(line: string, options: ShellOptions, err: TextSink): Promise<Ended> {
  const { folder, env, seconds, progress = err } = options;
  return new Promise((resolve, reject) => {
    // A separate process group can be killed as a whole.
    const child = spawn(line, { cwd: folder, env, shell: true, detached: true, stdio: ['ignore', 'pipe', 'pipe'] });
    let printed = '';
    let isLate = false;
    let asked: NodeJS.Signals | undefined;
    const endAll = (): void => {
      try {
        process.kill(-child.pid!, 'SIGKILL');
      } catch {
        // The processes have already exited.
      }
    };
    const hint = setInterval(
      () => progress.write(`Waiting for \`${line}\`, for at most ${seconds} s\n`),
      MAX_SILENCE_MS,
    );
    const limit = setTimeout(() => {
      isLate = true;
      endAll();
    }, seconds * 1000);
    const onSignal = (signal: NodeJS.Signals): void => {
      asked = signal;
      endAll();
    };
    for (const signal of SIGNALS) process.on(signal, onSignal);
    const settle = (): void => {
      clearTimeout(limit);
      clearInterval(hint);
      for (const signal of SIGNALS) process.off(signal, onSignal);
    };
    child.stdout.setEncoding('utf8').on('data', (text: string) => {
      printed = (printed + text).slice(-MOST_PRINTED);
    });
    child.stderr.setEncoding('utf8').on('data', (text: string) => err.write(text));
    child.on('error', (e) => {
      settle();
      reject(e);
    });
    child.on('exit', (status) => {
      const left = setTimeout(() => {
        endAll();
        child.stdout.destroy();
        child.stderr.destroy();
      }, PATIENCE_MS);
      child.on('close', () => {
        clearTimeout(left);
        settle();
        if (asked === undefined) resolve({ status, isLate, printed });
        else reject(new InterruptedError(asked));
      });
    });
  });
}
