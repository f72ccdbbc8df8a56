import { globSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';

import { ClusterApp, KvorumError } from 'kvorum';

import { kvorum } from '../cli/kvorum';

/** A program: it makes clusters in an app. */
export type Program = (app: ClusterApp) => void;

/** The result of a changed program. */
export interface ChangeResult {
  /** The exit code of `kvorum plan`; 1 where the program itself is refused. */
  readonly code: number;
  /** The output of `kvorum plan`, or the errors of the synth. */
  readonly text: string;
  /** The app after its synth, for its files. */
  readonly app: ClusterApp;
}

/** The lock that `kvorum accept --adopt` makes of a program. */
export function adopted(program: Program, folder: string): string {
  const app = ClusterApp.forTesting();
  program(app);
  app.synth();
  // The cluster was created from this output, so it has the zones that the output assumes.
  for (const file of globSync('**/assumed-zones.txt', { cwd: app.kvorumOutdir })) rmSync(join(app.kvorumOutdir, file));
  const lock = join(folder, 'kvorum.lock.json');
  expect(kvorum('accept', '--adopt', '--lock', lock, '--output', app.kvorumOutdir)).toMatchObject({ code: 0 });
  return lock;
}

/** Runs a program against a lock. */
export function changed(program: Program, lock: string): ChangeResult {
  const app = ClusterApp.forTesting({ lock });
  try {
    program(app);
    app.synth();
  } catch (e) {
    if (!KvorumError.isKvorumError(e)) throw e;
    return { code: 1, text: e.message, app };
  }
  const { code, out, err } = kvorum('plan', '--lock', lock, '--output', app.kvorumOutdir);
  return { code, text: out + err, app };
}

/** The text of a file in the folder of the other output. */
export function outputOf(app: ClusterApp, path: string): string {
  return readFileSync(join(app.kvorumOutdir, path), 'utf8');
}

/** Changes a text of a file. */
export function edit(file: string, change: (text: string) => string): void {
  writeFileSync(file, change(readFileSync(file, 'utf8')));
}
