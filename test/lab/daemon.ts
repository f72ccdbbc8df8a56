import { spawn } from 'node:child_process';
import type { ChildProcess } from 'node:child_process';
import { closeSync, openSync } from 'node:fs';
import { dirname } from 'node:path';

/** Starts a process that outlives this one, in the folder of its log. `Lab.down` ends it. */
export function startDaemon(command: string, args: readonly string[], log: string): ChildProcess {
  const output = openSync(log, 'a');
  const child = spawn(command, args, {
    cwd: dirname(log),
    env: { PATH: process.env.PATH },
    stdio: ['ignore', output, output],
    detached: true,
  });
  closeSync(output);
  child.unref();
  return child;
}
