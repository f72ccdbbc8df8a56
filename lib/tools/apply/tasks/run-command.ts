import { spawn } from 'node:child_process';
import type { Stream } from 'node:stream';

import { InterruptedError } from '../../system/errors';
import type { TextSink } from '../../system/text-sink';
import type { CommandLine } from './command-line';

/** The result of a command. */
export interface Outcome {
  /** Its exit code; null if it was killed, or could not be started. */
  readonly status: number | null;
  /** Its standard output and error, as they arrived. */
  readonly output: string;
  readonly stdout: string;
}

/** Options of `runCommand`. */
export interface CommandOptions {
  /**
   * Receives the output as it arrives.
   *
   * @default - it is only returned
   */
  readonly echo?: TextSink;
  /**
   * Whether it reads this process's standard input, so that it can ask the operator.
   *
   * @default false
   */
  readonly asks?: boolean;
  /**
   * Whether it writes directly to this process's output and error, so that it can tell a terminal. Nothing is returned then.
   *
   * @default false
   */
  readonly inheritsOutput?: boolean;
  /**
   * Variables in addition to those of this process.
   *
   * @default - none
   */
  readonly env?: NodeJS.ProcessEnv;
  /**
   * Streams that stay open as long as the command runs, even if this process is killed.
   *
   * @default - none
   */
  readonly keepsOpen?: readonly Stream[];
  /**
   * More parts of the output that quote no secret, for a command that applies secrets.
   *
   * @default - only the names of objects and the kinds of errors are shown
   */
  readonly safeToShow?: readonly RegExp[];
}

const MOST_KEPT = 2 ** 26;
/** Processes that a command leaves behind may keep its output open. */
const PATIENCE_MS = 500;
const SIGNALS = ['SIGINT', 'SIGTERM', 'SIGHUP'] as const;
/** The parts of kubectl's output that quote no secret. */
const APPLIED =
  /^\S+ (?:created|configured|unchanged|serverside-applied)$|^Error from server \(\w+\)|no matches for kind|failed calling webhook/;

/**
 * Runs a command in this process's group, so that it can use the terminal.
 *
 * @throws InterruptedError once it has exited, if this process got a termination signal meanwhile.
 */
export async function runCommand(command: CommandLine, options: CommandOptions = {}): Promise<Outcome> {
  if (command.appliesSecrets !== true) return spawnCommand(command, options);
  const { echo, safeToShow = [], ...silent } = options;
  const safe = new RegExp([APPLIED, ...safeToShow].map(({ source }) => source).join('|'), 'g');
  const { status, output: whole } = await spawnCommand(command, silent);
  const lines = whole.split('\n').flatMap((line) => line.match(safe)?.join(': ') ?? []);
  if (status !== 0) lines.push('The details may quote secrets. To see them, run the command yourself.');
  const output = lines.map((line) => `${line}\n`).join('');
  echo?.write(output);
  return { status, output, stdout: output };
}

function spawnCommand({ words, input }: CommandLine, options: CommandOptions): Promise<Outcome> {
  const { echo, asks, inheritsOutput, env, keepsOpen = [] } = options;
  const [program = '', ...args] = words;
  const inputText = input?.text();
  return new Promise((resolve, reject) => {
    const stdin = input !== undefined ? 'pipe' : asks === true ? 'inherit' : 'ignore';
    const sink = inheritsOutput === true ? 'inherit' : 'pipe';
    const child = spawn(program, args, { env: { ...process.env, ...env }, stdio: [stdin, sink, sink, ...keepsOpen] });
    // A command that exits without reading its input reports the reason itself.
    child.stdin?.on('error', () => undefined).end(inputText);
    let output = '';
    let stdout = '';
    let signalled: NodeJS.Signals | undefined;
    const hear = (text: string): void => {
      output = (output + text).slice(-MOST_KEPT);
      echo?.write(text);
    };
    const forward = (signal: NodeJS.Signals): void => {
      signalled = signal;
      child.kill(signal);
    };
    for (const signal of SIGNALS) process.on(signal, forward);
    child.stdout?.setEncoding('utf8').on('data', (text: string) => {
      stdout = (stdout + text).slice(-MOST_KEPT);
      hear(text);
    });
    child.stderr?.setEncoding('utf8').on('data', hear);
    let patience: NodeJS.Timeout | undefined;
    child.on('error', (e) => hear(`${e.message}\n`));
    child.on('exit', () => {
      // A busy machine may not have delivered the output yet, so the pipes are read once more before they are closed.
      const close = (): void => [child.stdout, child.stderr].forEach((stream) => stream?.destroy());
      patience = setTimeout(() => setImmediate(close), PATIENCE_MS);
    });
    child.on('close', (code) => {
      clearTimeout(patience);
      for (const signal of SIGNALS) process.off(signal, forward);
      if (signalled === undefined) resolve({ status: code === null || code < 0 ? null : code, output, stdout });
      else reject(new InterruptedError(signalled));
    });
  });
}

/** The last lines of a command's output, indented. Warnings are not the cause of a failure, and are not repeated. */
export function lastLines({ output }: Pick<Outcome, 'output'>, count = 12): string {
  const lines = output.split(/\r?\n/).filter((line) => line.trim() !== '' && !line.startsWith('warning: '));
  return lines
    .slice(-count)
    .map((line) => `  ${line}`)
    .join('\n');
}

/** Waits before another attempt: briefly at first, and at most five seconds. */
export function pause(attempt: number): Promise<void> {
  return new Promise((resolve) => setTimeout(resolve, Math.min(250 * 2 ** attempt, 5000)));
}
