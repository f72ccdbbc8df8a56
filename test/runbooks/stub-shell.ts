/** The environment of scripts that run against stubs: a fake clock, and a record of commands that no stub knows. */
import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';

const recordIn = (folder: string): string => join(folder, 'unknown-commands');

/** The variables that load `stub-shell.sh` into every bash, with the record in a folder of the test. */
export function stubShellEnv(folder: string): Readonly<Record<string, string>> {
  // Progress lines follow the real clock, so they would make the output depend on the machine's speed.
  return {
    KVORUM_PROGRESS_SECONDS: '3600',
    BASH_ENV: join(__dirname, 'stub-shell.sh'),
    UNKNOWN_COMMANDS: recordIn(folder),
  };
}

/** Throws if a stub was called with a command that it does not know. */
export function assertNoUnknownCommands(folder: string): void {
  if (!existsSync(recordIn(folder))) return;
  const commands = new Set(readFileSync(recordIn(folder), 'utf8').trim().split('\n'));
  throw new Error(`the stubs do not know these commands:\n${[...commands].join('\n')}`);
}
