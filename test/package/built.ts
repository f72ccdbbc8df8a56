import { spawnSync } from 'node:child_process';
import { join } from 'node:path';

/** The checkout. Its `build/` is up to date: build-once.cjs has run before the tests. */
export const checkout = join(__dirname, '../..');

/** The path of the packed package, which all tests of a run share. Do not change or remove the file. */
export function packedArchive(): string {
  const path = process.env.KVORUM_TEST_ARCHIVE;
  if (path === undefined) throw new Error('build-once.cjs is not the globalSetup of this jest project');
  return path;
}

/** Whether `script` of util-linux is installed, which gives a command a terminal. */
export function hasScript(): boolean {
  return spawnSync('script', ['--version'], { encoding: 'utf8' }).stdout?.includes('util-linux') === true;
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
