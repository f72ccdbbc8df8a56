/** One run of a program that ends by itself. */
import { spawn } from 'node:child_process';
import { once } from 'node:events';

export interface Outcome {
  /** The exit code; null when a signal ended it. */
  readonly code: number | null;
  readonly stdout: string;
  readonly stderr: string;
}

// Just below the timeout of a test, so that the error says what it was waiting for.
/** After this many ms a program counts as hung. It is below the limit of a test, so that the failure names the program. */
export const LIMIT = 540_000;

/** Runs a program to its end, and kills it after a time. */
export async function run(
  command: string,
  args: readonly string[],
  options: { readonly env?: Readonly<Record<string, string>>; readonly limit?: number; readonly cwd?: string } = {},
): Promise<Outcome> {
  const { limit = LIMIT, cwd, env = {} } = options;
  const child = spawn(command, args, {
    cwd,
    env: { PATH: process.env.PATH, ...env },
    stdio: ['ignore', 'pipe', 'pipe'],
    timeout: limit,
    killSignal: 'SIGKILL',
  });
  let [stdout, stderr] = ['', ''];
  child.stdout.setEncoding('utf8').on('data', (text: string) => (stdout += text));
  child.stderr.setEncoding('utf8').on('data', (text: string) => (stderr += text));
  const [code] = (await once(child, 'close')) as [number | null];
  return { code, stdout, stderr };
}

/** Runs a program that has to succeed; its output. */
export async function must(command: string, args: readonly string[], options: Parameters<typeof run>[2] = {}) {
  const { code, stdout, stderr } = await run(command, args, options);
  if (code !== 0) throw new Error(`${command} ${args.join(' ')}: exit code ${code}\n${stdout}${stderr}`);
  return stdout;
}

/** Waits until a condition holds. */
export async function until(what: string, condition: () => boolean | Promise<boolean>, limit = LIMIT): Promise<void> {
  const end = Date.now() + limit;
  while (!(await condition())) {
    if (Date.now() > end) throw new Error(`${what}: not within ${limit / 1000} s`);
    await new Promise((resolve) => setTimeout(resolve, 100));
  }
}
