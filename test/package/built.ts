import { spawnSync } from 'node:child_process';
import { join } from 'node:path';

/** The checkout. The JavaScript in its `build/` is up to date: build-once.cjs has run before the tests. */
export const checkout = join(__dirname, '../..');

let archive: string | undefined;

/** The path of the packed package. The first test that asks packs it, and all share it: do not change or remove the file. */
export function packedArchive(): string {
  return (archive ??= runScript('pack.mjs'));
}

/** Adds the declarations to `build/`, for a test that compiles a program against the checkout. */
export function buildDeclarations(): void {
  runScript('build.mjs');
}

function runScript(name: string): string {
  const { status, stdout, stderr } = run(process.execPath, [join(checkout, 'scripts', name)], checkout);
  if (status !== 0) throw new Error(`the package could not be built:\n${stdout}${stderr}`);
  return stdout.trim();
}

/** What a command came to. */
export interface Outcome {
  readonly status: number | null;
  readonly stdout: string;
  readonly stderr: string;
}

/** Runs a command to its end. */
export function run(command: string, args: readonly string[], cwd: string, env: NodeJS.ProcessEnv = {}): Outcome {
  const { status, stdout, stderr } = spawnSync(command, args, {
    cwd,
    env: { ...process.env, ...env },
    encoding: 'utf8',
  });
  return { status, stdout, stderr };
}
